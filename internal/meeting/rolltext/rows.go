package rolltext

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"tertulia/chat"
)

// This file distinguishes the rows of voters from totals, headings and remarks.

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

// judge classifies each row of a table by comparing it with the other rows.
type judge struct {
	*table
	columns Columns
	names   []string // the name in each row
	// traits reports, for each of nameTraits, whether at most half of the names have that trait.
	traits []bool
	// weights has the approximate weight of each row, or 0. It is nil if the table has no weights.
	weights []chat.Weight
	// hasNumbers reports that most rows have a number in the same column.
	hasNumbers bool
	types      []cellType // of each column
}

// nameTraits test for properties that are common in headings and remarks, but rare in the names of people.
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
		if isMostlyNumbers && !slices.Contains(c.Name, column) {
			j.hasNumbers = true
		}
	}
	if c.Weight != None {
		j.weights = approximateValues(t.rows, c.Weight)
		j.hasNumbers = j.hasNumbers || slices.ContainsFunc(j.weights, isPositive)
	}
	return j
}

func isPositive(w chat.Weight) bool { return w > 0 }

// judge returns why row i is not a voter, or "" if it is a voter. doubtful reports that the evidence is not
// conclusive. The first case that applies decides.
func (j *judge) judge(i int) (reason Reason, doubtful bool) {
	if j.isExport() {
		return "", false
	}
	r := j.rows[i]
	name := j.names[i]
	saysTotal := slices.ContainsFunc(r.cells, hasTotalWord)
	isOdd := j.hasOddName(i)
	looksLikeTotal := saysTotal || isOdd || name == ""
	switch {
	case totalName.MatchString(plain(r.filled()[0])), totalName.MatchString(plain(name)):
		return Total, false
	case j.isIdentified(i) && !saysTotal:
		return "", false
	case j.isSumOfAll(i):
		return Total, !looksLikeTotal
	case j.isSumOfSection(i) && looksLikeTotal:
		return Total, false
	case saysTotal:
		return Total, !j.countsTheOthers(i)
	case j.isSumOfSection(i) && j.endsSection(i):
		return Total, true
	case j.lacksValues(i):
		mayLackOnlyWeight := j.columns.Weight != None && isFullName(name)
		return Unusual, !isOdd || mayLackOnlyWeight
	case isOdd && !j.hasOwnValues(i):
		return Unusual, true
	case j.standsOut(i):
		return Title, true
	}
	return "", false
}

// hasTotalWord reports whether a cell contains a word such as "total" or "sum".
func hasTotalWord(cell string) bool { return totalWord.MatchString(plain(cell)) }

// isIdentified reports whether row i has a name and, like the other rows, an identifier: either a number before the
// name, or a code such as an email address.
func (j *judge) isIdentified(i int) bool {
	for column, cell := range j.rows[i].cells {
		if !j.holdsIdentifiers(column) {
			continue
		}
		if typeOf(cell) == j.types[column] && !j.isSumIn(i, column) {
			return j.names[i] != ""
		}
	}
	return false
}

// holdsIdentifiers reports whether a column, other than that of the weights, has codes, or numbers before the names.
func (j *judge) holdsIdentifiers(column int) bool {
	if column == j.columns.Weight {
		return false
	}
	isNumberBeforeName := j.types[column] == number && column < j.columns.Name[0]
	return j.types[column] == code || isNumberBeforeName
}

// isSumIn reports whether row i is the last row, and its cell in column is the sum of the cells above.
func (j *judge) isSumIn(i, column int) bool {
	if i+1 < len(j.rows) {
		return false
	}
	values := approximateValues(j.rows, column)
	return addUpTo(values[:i], values[i]) && !isNumbering(cellsIn(j.rows, column, number))
}

// hasOddName reports whether the name in row i has one of the nameTraits that are unusual in this table.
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

// hasOwnValues reports whether row i has more than a name and a weight, such as a flat number or an address. It also
// reports true for a row with a weight in the middle of a section, where a total is unlikely.
func (j *judge) hasOwnValues(i int) bool {
	r := j.rows[i]
	for column, cell := range r.cells {
		isOther := column != j.columns.Weight && !slices.Contains(j.columns.Name, column)
		if !isOther || cell == "" {
			continue
		}
		if typeOf(cell) == j.types[column] {
			return true
		}
	}
	if i == 0 || r.cell(j.columns.Weight) == "" {
		return false
	}
	return !j.endsSection(i)
}

// isSumOfAll reports whether row i is the first or the last row with a weight, and that weight is the sum of all
// other weights, with or without the subtotals.
func (j *judge) isSumOfAll(i int) bool {
	values := j.weights
	if values == nil || values[i] == 0 {
		return false
	}
	before, after := values[:i], values[i+1:]
	if slices.ContainsFunc(before, isPositive) && slices.ContainsFunc(after, isPositive) {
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

// isSumOfSection reports whether the weight of row i is a subtotal: the sum of the rows above it, back to the start
// of their section.
func (j *judge) isSumOfSection(i int) bool {
	values := j.weights
	if values == nil || values[i] == 0 {
		return false
	}
	var sum chat.Weight
	for first := i - 1; first >= 0; first-- {
		if values[first] <= 0 || sum > values[i] {
			return false
		}
		sum += values[first]
		if j.startsSection(first) {
			return addUpTo(values[first:i], values[i])
		}
	}
	return false
}

// startsSection reports whether row i is the first row, or follows a gap, a heading or a total. The table must have
// weights.
func (j *judge) startsSection(i int) bool {
	if i == 0 || j.rows[i].afterGap {
		return true
	}
	above := i - 1
	if j.weights[above] == 0 || j.names[above] == "" {
		return true
	}
	return j.hasOddName(above) || hasTotalWord(j.names[above])
}

// addUpTo reports whether at least two values add up to total. Shares are often rounded, so it allows a small
// difference unless all values are whole.
func addUpTo(values []chat.Weight, total chat.Weight) bool {
	const roundingPart = 500 // the sum may differ from the total by one part in 500
	var sum, tolerance chat.Weight
	for _, v := range values {
		sum += v
		if v%chat.OneVote != 0 {
			tolerance = total / roundingPart
		}
	}
	difference := max(sum-total, total-sum)
	return count(values, isPositive) > 1 && difference <= tolerance
}

// endsSection reports whether the table ends after row i, or goes on with a gap, a heading or a total.
func (j *judge) endsSection(i int) bool {
	if i+1 == len(j.rows) {
		return true
	}
	return j.rows[i+1].afterGap || j.lacksValues(i+1) || hasTotalWord(j.names[i+1])
}

// countsTheOthers reports whether row i is a last row such as "Total: 12 members".
func (j *judge) countsTheOthers(i int) bool {
	if i+1 != len(j.rows) {
		return false
	}
	r := j.rows[i]
	return slices.ContainsFunc(r.cells, hasDigit) && r.cell(j.columns.Weight) == ""
}

// standsOut reports whether row i may be a title or a heading in a plain list: it is set off by blank rows, or it is
// a single word at the start of a list of full names.
func (j *judge) standsOut(i int) bool {
	const minOthers = 2
	if len(j.rows) <= minOthers || j.rows[i].hasSeveralCells() {
		return false
	}
	beginsTable := i == 0 && j.header.cells == nil
	if !beginsTable && !j.rows[i].afterGap {
		return false
	}
	fullNames := count(j.names, isFullName)
	if fullNames < minOthers {
		return false
	}
	gaps := count(j.rows, func(r row) bool { return r.afterGap })
	precedesGap := i+1 == len(j.rows) || j.rows[i+1].afterGap
	isSetOff := precedesGap && 2*gaps < len(j.rows)
	isOnlyWord := !isFullName(j.names[i]) && 2*fullNames > len(j.rows)
	return isSetOff || isOnlyWord
}

func hasDigit(name string) bool { return strings.ContainsFunc(name, unicode.IsDigit) }

func hasPunctuation(name string) bool { return strings.ContainsAny(name, ":=*#") }

func isUpperCase(name string) bool {
	const minLetters = 4
	return count([]rune(name), unicode.IsUpper) >= minLetters && !strings.ContainsFunc(name, unicode.IsLower)
}

// hasLowerCaseWord reports whether one of several words is all in lower case, apart from a particle such as "da" or
// "van".
func hasLowerCaseWord(name string) bool {
	const maxParticle = 3
	words := strings.Fields(name)
	return len(words) > 1 && slices.ContainsFunc(words, func(word string) bool {
		if utf8.RuneCountInString(word) <= maxParticle {
			return false
		}
		return !strings.ContainsFunc(word, unicode.IsUpper) && strings.ContainsFunc(word, unicode.IsLower)
	})
}

// isFullName reports whether a cell has several words that begin with capitals, and nothing unusual for a name.
func isFullName(cell string) bool {
	isCapitalized := func(word string) bool {
		first, _ := utf8.DecodeRuneInString(word)
		return unicode.IsUpper(first)
	}
	if count(strings.Fields(cell), isCapitalized) < 2 {
		return false
	}
	return !hasDigit(cell) && !hasLowerCaseWord(cell) && !hasPunctuation(cell)
}
