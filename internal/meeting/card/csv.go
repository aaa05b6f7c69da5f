package card

import (
	"encoding/csv"
	"io"
	"strings"
	"time"
	"unicode"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

// CSV writes a card's results as a table in the given language. It includes only the names that c contains;
// see [chat.CardQuery.Names]. If the language's decimal mark is the comma, the cells are separated by
// semicolons, as spreadsheets then expect.
func CSV(w io.Writer, c *chat.Card, language string) error {
	lang := locale.Match(language)
	out := csv.NewWriter(w)
	separators := ";\t\r\n" // characters at which a spreadsheet might split a cell
	if lang.DecimalMark() == "," {
		out.Comma = ';'
		separators += ","
	}
	translated := *c
	translated.Language = language
	translated.Items = itemsIn(c, language)
	var rows [][]string
	if t, known := Types[c.Type]; known {
		rows = t.table(&translated, lang)
	}
	for _, row := range rows {
		for i := range row {
			row[i] = plainCell(row[i], separators)
		}
	}
	// The byte order mark tells spreadsheets that the file is UTF-8.
	if _, err := io.WriteString(w, "\uFEFF"); err != nil {
		return err
	}
	out.UseCRLF = true
	return out.WriteAll(rows)
}

// pick returns a if first is true, and b otherwise. Both are always evaluated.
func pick[T any](first bool, a, b T) T {
	if first {
		return a
	}
	return b
}

// provisionalSuffix returns the remark that follows the result of a closed card until the close is final.
func provisionalSuffix(c *chat.Card, lang locale.Language) string {
	if c.State == chat.Final {
		return ""
	}
	return " (" + lang.Tr(phrase.TableProvisional) + ")"
}

// timeCell formats t in UTC. The zero time gives an empty cell.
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
	atCellStart := true // only ignorable characters have followed the start of text or the last separator
	for i, r := range text {
		isFormulaSign := strings.ContainsRune("=+-@＝＋－＠﹦﹢﹣﹫−", r)
		isLeadingControl := i == 0 && (r == '\t' || r == '\r')
		if atCellStart && (isFormulaSign || isLeadingControl) {
			cell.WriteByte('\'')
		}
		cell.WriteRune(r)

		isIgnorable := r == '"' || unicode.IsSpace(r) || !unicode.IsGraphic(r)
		if strings.ContainsRune(separators, r) {
			atCellStart = true
		} else if !isIgnorable {
			atCellStart = false
		}
	}
	return cell.String()
}
