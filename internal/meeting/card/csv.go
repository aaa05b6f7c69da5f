package card

import (
	"encoding/csv"
	"io"
	"strings"
	"time"
	"unicode"

	"tertulia/chat"
)

// CSV writes the results of a card as one table for a spreadsheet, in the given language. It names the people that
// the card names: see chat.CardQuery.Names. In Portuguese, the comma is the decimal mark, so spreadsheets expect
// semicolons between cells.
func CSV(w io.Writer, c *chat.Card, language string) error {
	out, separators := csv.NewWriter(w), ";\t\r\n"
	if wordsOf(language) == &portuguese {
		out.Comma, separators = ';', separators+","
	}
	translated := *c
	translated.Language, translated.Items = language, itemsIn(c, language)
	var rows [][]string
	if t, known := Types[c.Type]; known {
		rows = t.table(&translated, In(language))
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

func pick(first bool, a, b string) string {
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

// plainCell puts an apostrophe wherever a formula could begin. A spreadsheet of another locale may split the text
// at any of the separators, so a formula could begin after those, too.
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
