package rolltext

import (
	"slices"
	"strings"
	"sync"

	"tertulia/internal/locale"
	"tertulia/internal/meeting/card"
)

// This file finds the header of a table.

// maxTitleRows limits the rows above a header.
const maxTitleRows = 8

// exports maps the headers that card.CSV writes to their decimal marks. If languages share a header, the first one counts.
var exports = sync.OnceValue(func() map[string]string {
	marks := map[string]string{}
	for _, lang := range slices.Backward(locale.Languages()) {
		marks[strings.Join(card.RollHeader(lang), ",")] = lang.DecimalMark()
	}
	return marks
})

// decimalMark returns the decimal mark that the header implies, or "".
func (t *table) decimalMark() string { return exports()[strings.Join(t.header.cells, ",")] }

func (t *table) isExport() bool { return t.decimalMark() != "" }

// findHeader moves the header, the rows above it and its repetitions out of t.rows.
func (t *table) findHeader(choices Choices) {
	at, doubtful := t.headerIndex()
	if at < 0 {
		return
	}
	header := t.rows[at]
	isVoter, isChosen := choices.Voters[header.number]
	if isVoter {
		t.above = []Remark{{Row: header.number, Text: header.text(), Reason: Header, Kept: true}}
		return
	}
	for _, r := range t.rows[:at] {
		t.above = append(t.above, Remark{Row: r.number, Text: r.text(), Reason: Title})
	}
	t.above = append(t.above, Remark{
		Row:      header.number,
		Text:     header.text(),
		Reason:   Header,
		Doubtful: doubtful && !isChosen,
	})
	t.header = header
	t.rows = slices.DeleteFunc(t.rows[at+1:], func(other row) bool { return slices.Equal(other.cells, header.cells) })
}

// headerIndex returns the index of the header in t.rows, or -1. Of several rows with known headings, it takes the widest,
// because a title can be a word such as "Members". doubtful reports that the row could also be a voter.
func (t *table) headerIndex() (at int, doubtful bool) {
	top := t.rows[:min(len(t.rows), maxTitleRows+1)]
	at = -1
	for i, r := range top {
		if !r.hasKnownHeadings(t.rows[i+1:]) {
			continue
		}
		if at < 0 || len(r.filled()) > len(top[at].filled()) || i == at+1 && len(r.filled()) == 1 && len(top[at].filled()) == 1 {
			at = i
		}
	}
	if at >= 0 && len(top[at].filled()) > 1 {
		return at, false
	}
	for i := at + 1; i < len(top); i++ {
		if top[i].standsOverValues(t.rows[i+1:]) && !slices.ContainsFunc(top[at+1:i], row.hasSeveralCells) {
			return i, slices.ContainsFunc(top[i].cells, isFullName)
		}
	}
	return at, false
}

func (r row) hasSeveralCells() bool { return len(r.filled()) > 1 }

// hasKnownHeadings reports whether r names the columns of the rows below it in known words. A word such as "Owner" or "Cota"
// can also be a role or a surname, so it needs support.
func (r row) hasKnownHeadings(below []row) bool {
	if slices.ContainsFunc(r.cells, numeric.MatchString) {
		return false
	}
	weight, person := r.find(weightHeading), r.find(personHeading)
	switch {
	case r.find(nameHeading) >= 0, r.find(firstHeading) >= 0 && r.find(lastHeading) >= 0, person == 0:
		return true
	case weight >= 0 && person >= 0:
		return true
	case weight >= 0:
		return typeIn(below, weight) == number
	}
	return person >= 0 && r.standsOverValues(below)
}

// standsOverValues reports whether r has only words, although a column below it has numbers or codes.
func (r row) standsOverValues(below []row) bool {
	if !r.hasSeveralCells() {
		return false
	}
	contrasts := false
	for column, cell := range r.cells {
		switch typeOf(cell) {
		case blank:
		case number:
			return false
		case words, mark, code:
			of := typeIn(below, column)
			if typeOf(cell) == code && cell != "#" {
				return false
			}
			contrasts = contrasts || of == number || of == code
		}
	}
	return contrasts
}

// labels returns for each column its heading, or else its first filled cell.
func (t *table) labels() []string {
	labels := make([]string, t.width())
	for column := range labels {
		labels[column] = t.header.cell(column)
		for i := 0; i < len(t.rows) && labels[column] == ""; i++ {
			labels[column] = t.rows[i].cell(column)
		}
	}
	return labels
}
