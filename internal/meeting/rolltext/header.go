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

// exports maps the header of an exported roll (see card.CSV) in each language to that language's decimal mark. If
// several languages have the same header, the first language counts.
var exports = sync.OnceValue(func() map[string]string {
	marks := map[string]string{}
	for _, lang := range slices.Backward(locale.Languages()) {
		header := strings.Join(card.RollHeader(lang), ",")
		marks[header] = lang.DecimalMark()
	}
	return marks
})

// decimalMark returns the decimal mark that the header implies, or "".
func (t *table) decimalMark() string { return exports()[strings.Join(t.header.cells, ",")] }

// isExport reports whether the table has the header of an exported roll.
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
		t.above = []Remark{{
			Row:    header.number,
			Text:   header.text(),
			Reason: Header,
			Kept:   true,
		}}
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

// headerIndex returns the index of the header in t.rows, or -1. doubtful reports that the row could also be a voter.
func (t *table) headerIndex() (at int, doubtful bool) {
	top := t.rows[:min(len(t.rows), maxTitleRows+1)]
	at = t.knownHeaderIndex(top)
	if at >= 0 && top[at].hasSeveralCells() {
		return at, false
	}
	// A single known word may be a title, so look below it for a header in unknown words.
	for i := at + 1; i < len(top); i++ {
		if top[i].standsOverValues(t.rows[i+1:]) && !slices.ContainsFunc(top[at+1:i], row.hasSeveralCells) {
			return i, slices.ContainsFunc(top[i].cells, isFullName)
		}
	}
	return at, false
}

// knownHeaderIndex returns the index of a row with known headings in top, the first rows of t, or -1. Of several such
// rows it takes the widest, because a title can be a word such as "Members".
func (t *table) knownHeaderIndex(top []row) int {
	best, bestWidth := -1, 0
	for i, r := range top {
		if !r.hasKnownHeadings(t.rows[i+1:]) {
			continue
		}
		width := len(r.filled())
		bothSingle := width == 1 && bestWidth == 1
		followsTitle := bothSingle && i == best+1
		if best < 0 || width > bestWidth || followsTitle {
			best = i
			bestWidth = width
		}
	}
	return best
}

func (r row) hasSeveralCells() bool { return len(r.filled()) > 1 }

// hasKnownHeadings reports whether r names the columns of the rows below it in known words. A word such as "Owner" or
// "Cota" can also be a role or a surname, so it counts only together with other evidence.
func (r row) hasKnownHeadings(below []row) bool {
	if slices.ContainsFunc(r.cells, numeric.MatchString) {
		return false
	}
	weight := r.find(weightHeading)
	person := r.find(personHeading)
	switch {
	case r.find(nameHeading) >= 0, person == 0:
		return true
	case r.find(firstHeading) >= 0 && r.find(lastHeading) >= 0:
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
			if typeOf(cell) == code && cell != "#" {
				return false
			}
			typeBelow := typeIn(below, column)
			if typeBelow == number || typeBelow == code {
				contrasts = true
			}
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
