package rolltext

import (
	"encoding/csv"
	"errors"
	"io"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"tertulia/chat"
)

// This file splits text into rows and cells.

// Limits of a table. It may have headings and totals besides the entries of a full roll.
const (
	maxRows    = 2 * chat.MaxRoll
	maxColumns = 100
)

// row is a row that is not blank.
type row struct {
	number   int      // of its first line, counting from 1
	cells    []string // without the blank cells at the end
	afterGap bool     // a blank row precedes it
}

// cell returns "" for a column that the row does not have.
func (r row) cell(column int) string {
	if column < 0 || column >= len(r.cells) {
		return ""
	}
	return r.cells[column]
}

// filled returns the cells that are not blank.
func (r row) filled() []string {
	return slices.DeleteFunc(slices.Clone(r.cells), func(cell string) bool { return cell == "" })
}

func (r row) text() string { return strings.Join(r.filled(), ", ") }

// table is a text that has been split into rows and cells.
type table struct {
	rows      []row    // without the header and the rows above it, once findHeader has run
	header    row      // zero if there is none
	above     []Remark // about the header and the rows above it
	separator rune
	typed     bool // the cells are separated by a comma and a space, as in "Silva, Ana"
}

func (t *table) width() int {
	width := len(t.header.cells)
	for _, r := range t.rows {
		width = max(width, len(r.cells))
	}
	return width
}

var (
	quoted        = regexp.MustCompile(`"[^"]*"`)
	separatorLine = regexp.MustCompile(`^"?sep=."?\n`)        // names the separator, for Excel
	guardedSign   = regexp.MustCompile(`(^|[;,] ?)'([-=+@])`) // card.CSV adds the ' to prevent a formula
	listMarker    = regexp.MustCompile(`^(\d{1,3}[.)]|\d{1,3} [-–]|[-–•*·]) `)
	plainText     = strings.NewReplacer("\r\n", "\n", "\r", "\n", "\uFEFF", "", "\u200B", "")
)

// split normalizes text, detects its separator, and splits it into rows and cells.
func split(text string) (*table, error) {
	text = norm.NFC.String(plainText.Replace(text))
	text = separatorLine.ReplaceAllString(text, "\n")
	bare := quoted.ReplaceAllString(text, `""`)
	t := &table{separator: separatorOf(bare)}
	t.typed = t.separator == ',' && strings.Contains(bare, ", ")
	var err error
	t.rows, err = readRows(text, t.separator, false)
	if errors.Is(err, csv.ErrBareQuote) { // as in: Ana "Aninha" Silva
		t.rows, err = readRows(text, t.separator, true)
	}
	if bad, ok := errors.AsType[*csv.ParseError](err); ok {
		err = chat.Errorf(chat.CodeInvalid,
			"Row %d has a quotation mark that does not enclose a whole cell.", bad.StartLine)
	}
	if err == nil && t.width() > maxColumns {
		err = chat.Errorf(chat.CodeInvalid, "The table has more than %d columns.", maxColumns)
	}
	t.removeListMarkers()
	return t, err
}

// separatorOf returns the separator of a text without quoted cells. Names and numbers can have commas, so a semicolon
// or a tab is preferred unless it occurs in far fewer lines.
func separatorOf(text string) rune {
	linesWith := map[rune]int{}
	for line := range strings.Lines(text) {
		line = strings.TrimSpace(line) // a tab at the end of a typed line separates nothing
		for _, separator := range ",;\t" {
			if strings.ContainsRune(line, separator) {
				linesWith[separator]++
			}
		}
	}
	best := ','
	for _, other := range ";\t" {
		if 2*linesWith[other] > linesWith[best] {
			best = other
		}
	}
	return best
}

// readRows parses text as CSV, and returns the rows that are not blank. If lazy is set, a quotation mark may occur
// inside a cell.
func readRows(text string, separator rune, lazy bool) (rows []row, err error) {
	in := csv.NewReader(strings.NewReader(text))
	in.Comma = separator
	in.FieldsPerRecord = -1
	in.LazyQuotes = lazy
	in.TrimLeadingSpace = separator != '\t'
	nextLine := 1 // the line after the last row that was not blank
	for {
		cells, err := in.Read()
		if errors.Is(err, io.EOF) {
			return rows, nil
		}
		if err != nil {
			return nil, err
		}
		var r row
		r.number, _ = in.FieldPos(0)
		r.afterGap = len(rows) > 0 && r.number > nextLine
		lines := 1
		for i, cell := range cells {
			if lazy && strings.Contains(cell, "\n") { // an open quotation mark has swallowed the following rows
				return nil, &csv.ParseError{StartLine: r.number, Err: csv.ErrQuote}
			}
			lines += strings.Count(cell, "\n")
			oneLine := strings.Join(strings.Fields(cell), " ")
			cells[i] = guardedSign.ReplaceAllString(oneLine, "$1$2")
			if cells[i] != "" {
				r.cells = cells[:i+1]
			}
		}
		if len(r.cells) > 0 {
			rows = append(rows, r)
			nextLine = r.number + lines
		}
	}
}

// removeListMarkers removes the numbers or bullets of a list, if most rows begin with one.
func (t *table) removeListMarkers() {
	marked := 0
	for _, r := range t.rows {
		if listMarker.MatchString(r.cells[0]) {
			marked++
		}
	}
	if 2*marked <= len(t.rows) {
		return
	}
	for _, r := range t.rows {
		r.cells[0] = listMarker.ReplaceAllString(r.cells[0], "")
	}
}

// splitSingleLine makes a row of each name in a single typed line such as "Ana, Bo, Cy".
func (t *table) splitSingleLine() {
	const maxNameParts = 2
	if len(t.rows) != 1 || !t.typed || t.hasHeadings() {
		return
	}
	only := t.rows[0]
	isNotName := func(cell string) bool { return typeOf(cell) != words }
	if len(only.cells) <= maxNameParts || slices.ContainsFunc(only.cells, isNotName) {
		return
	}
	t.rows = nil
	for _, name := range only.cells {
		t.rows = append(t.rows, row{number: only.number, cells: []string{name}})
	}
}
