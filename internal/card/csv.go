package card

import (
	"encoding/csv"
	"io"
	"strings"
	"time"
	"unicode"

	"tertulia/chat"
)

// CSV writes the results of a card as one table for a spreadsheet, in the card's language. It names the people that
// the card names: see chat.CardQuery.Names.
func CSV(w io.Writer, c *chat.Card) error {
	var rows [][]string
	if t, known := Types[c.Type]; known {
		rows = t.table(c, In(c.Language))
	}
	for _, row := range rows {
		for i := range row {
			row[i] = plainCell(row[i])
		}
	}
	if _, err := io.WriteString(w, "\uFEFF"); err != nil {
		return err
	}
	out := csv.NewWriter(w)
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

// plainCell puts an apostrophe wherever a formula could begin. A spreadsheet that parts cells by semicolons or tabs,
// as in Brazil, begins one behind those and behind line ends, too.
func plainCell(text string) string {
	var cell strings.Builder
	begins := true
	for i, r := range text {
		if begins && (strings.ContainsRune("=+-@＝＋－＠﹦﹢﹣﹫−", r) || i == 0 && (r == '\t' || r == '\r')) {
			cell.WriteByte('\'')
		}
		cell.WriteRune(r)
		begins = strings.ContainsRune(";\t\r\n", r) || begins && (r == '"' || unicode.IsSpace(r) || !unicode.IsGraphic(r))
	}
	return cell.String()
}
