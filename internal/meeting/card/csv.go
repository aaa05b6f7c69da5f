package card

import (
	"encoding/csv"
	"io"
	"strings"
	"time"
	"unicode"

	"tertulia/chat"
	"tertulia/internal/locale"
)

// CSV writes a card's results as a table in the given language. It includes only the names that c contains;
// see [chat.CardQuery.Names]. If the language's decimal mark is the comma, the cells are separated by
// semicolons, as spreadsheets then expect.
func CSV(w io.Writer, c *chat.Card, language string) error {
	lang := locale.Match(language)
	out, separators := csv.NewWriter(w), ";\t\r\n"
	if lang.DecimalMark() == "," {
		out.Comma, separators = ';', separators+","
	}
	translated := *c
	translated.Language, translated.Items = language, itemsIn(c, language)
	var rows [][]string
	if t, known := Types[c.Type]; known {
		rows = t.table(&translated, lang)
	}
	for _, row := range rows {
		for i := range row {
			row[i] = plainCell(row[i], separators)
		}
	}
	if _, err := io.WriteString(w, "\uFEFF"); err != nil {
		return err
	}
	out.UseCRLF = true
	return out.WriteAll(rows)
}

func pick[T any](first bool, a, b T) T {
	if first {
		return a
	}
	return b
}

func timeCell(t time.Time) string { return pick(t.IsZero(), "", t.UTC().Format(time.DateTime)) }

func namesCell(people []chat.Person) string {
	names := make([]string, len(people))
	for i, p := range people {
		names[i] = p.Called()
	}
	return strings.Join(names, ", ")
}

// plainCell prevents formula injection by inserting an apostrophe wherever a formula could begin. That
// includes the position after any of the separators, where a spreadsheet with another locale might split the
// cell.
func plainCell(text, separators string) string {
	var cell strings.Builder
	begins := true
	for i, r := range text {
		if begins && (strings.ContainsRune("=+-@＝＋－＠﹦﹢﹣﹫−", r) || i == 0 && (r == '\t' || r == '\r')) {
			cell.WriteByte('\'')
		}
		cell.WriteRune(r)
		begins = strings.ContainsRune(separators, r) || begins && (r == '"' || unicode.IsSpace(r) || !unicode.IsGraphic(r))
	}
	return cell.String()
}
