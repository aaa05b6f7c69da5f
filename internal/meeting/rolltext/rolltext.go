// Package rolltext reads the entries of a voter roll from text that was typed, pasted from a spreadsheet, or saved as CSV.
//
// It never guesses where a wrong guess would change a weight. It returns an error that names the row instead.
package rolltext

import (
	"encoding/csv"
	"errors"
	"io"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"tertulia/chat"
	"tertulia/internal/text/charset"
)

// MaxBytes limits the size of a text or a file.
const MaxBytes = 1 << 20

var errTooLong = chat.Errorf(chat.CodeInvalid, "A roll has at most %d entries.", chat.MaxRoll)

// Read is like [Parse] for a file in UTF-8, UTF-16 or Latin-1, in which Excel saves Western European names by default.
func Read(file io.Reader) ([]chat.RollEntry, error) {
	raw, err := io.ReadAll(io.LimitReader(file, MaxBytes+1))
	if err != nil {
		return nil, err
	}
	if len(raw) > MaxBytes {
		return nil, errTooLong
	}
	text, err := charset.Decode(raw)
	if err != nil {
		var ok bool
		if text, ok = latin1(raw); !ok {
			return nil, err
		}
	}
	return Parse(text)
}

// latin1 decodes raw, unless it looks like damaged UTF-8 or another encoding: it has control codes, or a run of
// letters that are all outside of ASCII, as Cyrillic and Greek names do.
func latin1(raw []byte) (string, bool) {
	const maxRun = 3
	text, run := make([]rune, len(raw)), 0
	for i, b := range raw {
		if run++; b < utf8.RuneSelf {
			run = 0
		}
		if _, size := utf8.DecodeRune(raw[i:]); size > 1 || b == 0 || b >= 0x80 && b < 0xa0 || run > maxRun {
			return "", false
		}
		text[i] = rune(b)
	}
	return string(text), true
}

// Parse returns one entry for each row of text, or none if text is blank. The weights are 0 if text has none.
//
// Cells are separated by tabs, semicolons or commas. A header row in English or Portuguese says which columns hold names,
// weights, attendance and proxies; other columns are skipped. A header is required if the numbers in a column could be
// something other than weights, such as flat numbers.
func Parse(text string) (entries []chat.RollEntry, err error) {
	if len(text) > MaxBytes {
		return nil, errTooLong
	}
	t, err := split(text)
	if err != nil || len(t.rows) == 0 {
		return nil, err
	}
	columns, err := t.layout()
	if err != nil {
		return nil, err
	}
	if len(t.rows) > chat.MaxRoll {
		return nil, errTooLong
	}
	weights, err := t.weights(columns)
	if err != nil {
		return nil, err
	}
	seen := map[string]bool{}
	for i, r := range t.rows {
		e := chat.RollEntry{Name: columns.nameIn(r), Weight: weights[i], Present: yes.MatchString(r.cell(columns.present)), Proxy: r.cell(columns.proxy)}
		switch key := strings.ToLower(e.Name); {
		case e.Name == "":
			return nil, chat.Errorf(chat.CodeInvalid, "Row %d has no name.", r.number)
		case seen[key]:
			return nil, chat.Errorf(chat.CodeInvalid, "Row %d repeats the name %q.", r.number, e.Name).WithHint("Make the names differ, or add up their votes in one row.")
		default:
			seen[key], entries = true, append(entries, e)
		}
	}
	return entries, nil
}

// row is a row that is not blank.
type row struct {
	number int      // of its first line, counting from 1
	cells  []string // without the blank cells at the end
}

// cell returns "" for a column that the row does not have.
func (r row) cell(column int) string {
	if column < 0 || column >= len(r.cells) {
		return ""
	}
	return r.cells[column]
}

type table struct {
	rows  []row
	typed bool // the cells are separated by a comma and a space, as in "Silva, Ana"
}

var (
	yes           = regexp.MustCompile(`(?i)^(✓|✔|x|y|yes|s|sim|true|verdadeiro|1|presente?)$`)
	quoted        = regexp.MustCompile(`"[^"]*"`)
	separatorLine = regexp.MustCompile(`^"?sep=."?\n`)        // Excel's hint
	guardedSign   = regexp.MustCompile(`(^|[;,] ?)'([-=+@])`) // see card.CSV
	plainText     = strings.NewReplacer("\r\n", "\n", "\r", "\n", "\uFEFF", "", "\u200B", "")
)

func split(text string) (t table, err error) {
	text = separatorLine.ReplaceAllString(norm.NFC.String(plainText.Replace(text)), "\n")
	separator, bare := ',', quoted.ReplaceAllString(text, "")
	for _, other := range ";\t" {
		// A tab at the end of a typed line separates nothing.
		if slices.ContainsFunc(strings.Split(bare, "\n"), func(line string) bool {
			return strings.ContainsRune(strings.TrimSpace(line), other) || strings.Contains(text, `"`+string(other))
		}) {
			separator = other
		}
	}
	t.typed = separator == ',' && strings.Contains(bare, ", ")
	if t.rows, err = readRows(text, separator, false); errors.Is(err, csv.ErrBareQuote) { // as in: Ana "Aninha" Silva
		t.rows, err = readRows(text, separator, true)
	}
	if bad, ok := errors.AsType[*csv.ParseError](err); ok {
		err = chat.Errorf(chat.CodeInvalid, "Row %d has a quotation mark that does not enclose a whole cell.", bad.StartLine)
	}
	return t, err
}

func readRows(text string, separator rune, lazy bool) (rows []row, err error) {
	in := csv.NewReader(strings.NewReader(text))
	in.Comma, in.FieldsPerRecord, in.LazyQuotes, in.TrimLeadingSpace = separator, -1, lazy, separator != '\t'
	for {
		cells, err := in.Read()
		if errors.Is(err, io.EOF) {
			return rows, nil
		} else if err != nil {
			return nil, err
		}
		var r row
		r.number, _ = in.FieldPos(0)
		for i, cell := range cells {
			if lazy && strings.Contains(cell, "\n") { // an open quotation mark has swallowed the following rows
				return nil, &csv.ParseError{StartLine: r.number, Err: csv.ErrQuote}
			}
			if cells[i] = guardedSign.ReplaceAllString(strings.Join(strings.Fields(cell), " "), "$1$2"); cells[i] != "" {
				r.cells = cells[:i+1]
			}
		}
		if len(r.cells) > 0 {
			rows = append(rows, r)
		}
	}
}
