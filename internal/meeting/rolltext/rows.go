package rolltext

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"tertulia/chat"
)

// This file tells voters from totals, headings and remarks.

// sortRows returns the rows that are voters, and the remarks on all others. A doubtful row is left out.
func (t *table) sortRows(c Columns, choices Choices) (voters []row, remarks []Remark) {
	remarks = t.above
	j := newJudge(t, c)
	for i, r := range t.rows {
		reason, doubtful := j.judge(i)
		isVoter, isChosen := choices.Voters[r.number]
		if !isChosen {
			isVoter = reason == ""
		}
		if isVoter {
			voters = append(voters, r)
		} else if reason == "" {
			reason = Chosen
		}
		if reason != "" {
			remarks = append(remarks, Remark{
				Row:      r.number,
				Text:     r.text(),
				Reason:   reason,
				Doubtful: doubtful && !isChosen,
				Kept:     isVoter,
			})
		}
	}
	return voters, remarks
}

// judge compares each row of a table with the others.
type judge struct {
	*table
	columns Columns
	names   []string
	// traits has, for each of nameTraits, whether it is unusual in this table.
	traits []bool
	// weights has the approximate weight of each row, or 0. It is nil if the table has no weights.
	weights []chat.Weight
	// hasNumbers reports that most rows have a number in the same column.
	hasNumbers bool
	types      []cellType // of each column
}

// nameTraits are what headings and remarks have, and the names of people usually lack.
var nameTraits = []func(string) bool{hasDigit, hasLowerCaseWord, isUpperCase, hasPunctuation}

func newJudge(t *table, c Columns) *judge {
	j := &judge{table: t, columns: c}
	for _, r := range t.rows {
		j.names = append(j.names, t.nameIn(r, c))
	}
	for _, has := range nameTraits {
		j.traits = append(j.traits, 2*count(j.names, has) <= len(j.names))
	}
	for column := range t.width() {
		j.types = append(j.types, typeIn(t.rows, column))
		isMostlyNumbers := 2*len(cellsIn(t.rows, column, number)) > len(t.rows)
		j.hasNumbers = j.hasNumbers || isMostlyNumbers && !slices.Contains(c.Name, column)
	}
	if c.Weight != None {
		j.weights = approximateValues(t.rows, c.Weight)
		j.hasNumbers = j.hasNumbers || slices.ContainsFunc(j.weights, func(w chat.Weight) bool { return w > 0 })
	}
	return j
}

// judge returns why row i is no voter, or "" if it is one. doubtful reports that the evidence is not conclusive.
func (j *judge) judge(i int) (reason Reason, doubtful bool) {
	if j.isExport() {
		return "", false
	}
	r, name := j.rows[i], j.names[i]
	saysTotal := slices.ContainsFunc(r.cells, func(cell string) bool { return totalWord.MatchString(plain(cell)) })
	isOdd := j.hasOddName(i)
	switch {
	case totalName.MatchString(plain(r.filled()[0])), totalName.MatchString(plain(name)):
		return Total, false
	case j.isIdentified(i) && !saysTotal:
		return "", false
	case j.isSumOfAll(i):
		return Total, !saysTotal && !isOdd && name != ""
	case j.isSumOfSection(i) && (saysTotal || isOdd || name == ""):
		return Total, false
	case saysTotal:
		return Total, !j.countsTheOthers(i)
	case j.isSumOfSection(i) && j.endsSection(i):
		return Total, true
	case j.lacksValues(i):
		return Unusual, !isOdd || j.columns.Weight != None && isFullName(name)
	case isOdd && !j.hasOwnValues(i):
		return Unusual, true
	case j.standsOut(i):
		return Title, true
	}
	return "", false
}

// isIdentified reports whether row i has a name and, like the other rows, a number before it or a code such as an address.
func (j *judge) isIdentified(i int) bool {
	for column, cell := range j.rows[i].cells {
		isKey := j.types[column] == code || j.types[column] == number && column < j.columns.Name[0]
		if isKey && column != j.columns.Weight && typeOf(cell) == j.types[column] && !j.isSumIn(i, column) {
			return j.names[i] != ""
		}
	}
	return false
}

// isSumIn reports whether row i is the last one, and has the sum of a column.
func (j *judge) isSumIn(i, column int) bool {
	if i+1 < len(j.rows) {
		return false
	}
	values := approximateValues(j.rows, column)
	return addUpTo(values[:i], values[i]) && !isNumbering(cellsIn(j.rows, column, number))
}

func (j *judge) hasOddName(i int) bool {
	for trait, has := range nameTraits {
		if j.traits[trait] && has(j.names[i]) {
			return true
		}
	}
	return false
}

// lacksValues reports whether row i has a single cell, although the other rows have numbers too.
func (j *judge) lacksValues(i int) bool {
	return j.hasNumbers && !j.rows[i].hasSeveralCells() && j.names[i] != ""
}

// hasOwnValues reports whether row i has more than a name and a weight, as a voter with a flat or an address does. It is also
// true for a weight in the middle of the table, where a total is unlikely.
func (j *judge) hasOwnValues(i int) bool {
	r := j.rows[i]
	for column, cell := range r.cells {
		isOther := column != j.columns.Weight && !slices.Contains(j.columns.Name, column)
		if isOther && cell != "" && typeOf(cell) == j.types[column] {
			return true
		}
	}
	return r.cell(j.columns.Weight) != "" && i > 0 && !j.endsSection(i)
}

// isSumOfAll reports whether row i is the first or the last one with a weight, and has that of all the others together.
func (j *judge) isSumOfAll(i int) bool {
	values := j.weights
	if values == nil || values[i] == 0 {
		return false
	}
	isFilled := func(v chat.Weight) bool { return v > 0 }
	before, after := values[:i], values[i+1:]
	if slices.ContainsFunc(before, isFilled) && slices.ContainsFunc(after, isFilled) {
		return false
	}
	var others, withoutSubtotals []chat.Weight
	for k, v := range values {
		if k == i {
			continue
		}
		others = append(others, v)
		if !j.isSumOfSection(k) {
			withoutSubtotals = append(withoutSubtotals, v)
		}
	}
	return addUpTo(others, values[i]) || addUpTo(withoutSubtotals, values[i])
}

// isSumOfSection reports whether the weight of row i is that of the rows above it, back to a gap, a heading or an earlier sum.
func (j *judge) isSumOfSection(i int) bool {
	values := j.weights
	if values == nil || values[i] == 0 {
		return false
	}
	var sum chat.Weight
	for first := i - 1; first >= 0 && values[first] > 0 && sum <= values[i]; first-- {
		sum += values[first]
		startsSection := first == 0 || values[first-1] == 0 || j.rows[first].afterGap || j.hasOddName(first-1) || j.names[first-1] == ""
		if startsSection || totalWord.MatchString(plain(j.names[first-1])) {
			return addUpTo(values[first:i], values[i])
		}
	}
	return false
}

// addUpTo reports whether at least two values add up to total. Shares are often rounded, so it allows a small difference
// unless all values are whole.
func addUpTo(values []chat.Weight, total chat.Weight) bool {
	const roundingPart = 500
	var sum, tolerance chat.Weight
	for _, v := range values {
		sum += v
		if v%chat.OneVote != 0 {
			tolerance = total / roundingPart
		}
	}
	return count(values, func(v chat.Weight) bool { return v > 0 }) > 1 && max(sum-total, total-sum) <= tolerance
}

// endsSection reports whether the table ends after row i, or goes on with a gap, a heading or a total.
func (j *judge) endsSection(i int) bool {
	if i+1 == len(j.rows) {
		return true
	}
	return j.rows[i+1].afterGap || j.lacksValues(i+1) || totalWord.MatchString(plain(j.names[i+1]))
}

// countsTheOthers reports whether row i is a last row such as "Total: 12 members".
func (j *judge) countsTheOthers(i int) bool {
	return i+1 == len(j.rows) && slices.ContainsFunc(j.rows[i].cells, hasDigit) && j.rows[i].cell(j.columns.Weight) == ""
}

// standsOut reports whether row i may be a title or a heading in a plain list: it is set off by blank rows, or it begins a
// list of full names with a single word.
func (j *judge) standsOut(i int) bool {
	const minOthers = 2
	if len(j.rows) <= minOthers || j.rows[i].hasSeveralCells() {
		return false
	}
	begins := i == 0 && j.header.cells == nil || j.rows[i].afterGap
	if !begins {
		return false
	}
	gaps := count(j.rows, func(r row) bool { return r.afterGap })
	isSetOff := (i+1 == len(j.rows) || j.rows[i+1].afterGap) && 2*gaps < len(j.rows)
	fullNames := count(j.names, isFullName)
	isOnlyWord := !isFullName(j.names[i]) && fullNames >= minOthers && 2*fullNames > len(j.rows)
	return isSetOff && fullNames >= minOthers || isOnlyWord
}

func hasDigit(name string) bool { return strings.ContainsFunc(name, unicode.IsDigit) }

func hasPunctuation(name string) bool { return strings.ContainsAny(name, ":=*#") }

func isUpperCase(name string) bool {
	const minLetters = 4
	return count([]rune(name), unicode.IsUpper) >= minLetters && !strings.ContainsFunc(name, unicode.IsLower)
}

// hasLowerCaseWord reports whether a word begins in lower case, apart from a particle such as "da" or "van".
func hasLowerCaseWord(name string) bool {
	const maxParticle = 3
	words := strings.Fields(name)
	return len(words) > 1 && slices.ContainsFunc(words, func(word string) bool {
		return utf8.RuneCountInString(word) > maxParticle && !strings.ContainsFunc(word, unicode.IsUpper) && strings.ContainsFunc(word, unicode.IsLower)
	})
}

// isFullName reports whether a cell has several words that begin with capitals, and nothing unusual for a name.
func isFullName(cell string) bool {
	isCapitalized := func(word string) bool {
		first, _ := utf8.DecodeRuneInString(word)
		return unicode.IsUpper(first)
	}
	return count(strings.Fields(cell), isCapitalized) > 1 && !hasDigit(cell) && !hasLowerCaseWord(cell) && !hasPunctuation(cell)
}
