package rolltext

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"tertulia/chat"
)

// This file decides what each column holds.

// chooseColumns returns the likeliest columns, unless choices overrides them. The error explains why a column that
// was inferred may be wrong; the columns are usable even then.
func (t *table) chooseColumns(choices Choices) (Columns, error) {
	c := Columns{Present: t.header.find(presentHeading), Proxy: t.header.find(proxyHeading)}
	var nameDoubt, weightDoubt error
	c.Name, nameDoubt = t.nameColumns(c)
	if choices.Name != nil {
		c.Name = choices.Name
		nameDoubt = nil
	}
	c.Weight, weightDoubt = t.weightColumn(c)
	if choices.Weight != nil {
		c.Weight = *choices.Weight
		weightDoubt = nil
	}
	return c, cmp.Or(nameDoubt, weightDoubt)
}

// missingColumn returns a column of c that the table does not have, or None.
func (t *table) missingColumn(c Columns) int {
	last := max(slices.Max(c.Name), c.Weight)
	if last >= max(t.width(), 1) {
		return last
	}
	return None
}

func (t *table) hasHeadings() bool { return len(t.header.cells) > 1 }

// nameColumns returns the columns that hold the parts of the names. It returns at least one column, even with an
// error, which reports a doubt.
func (t *table) nameColumns(c Columns) ([]int, error) {
	var candidates []int
	for column := range t.width() {
		isTaken := column == c.Present || column == c.Proxy
		if !isTaken && typeIn(t.rows, column) == words {
			candidates = append(candidates, column)
		}
	}
	switch {
	case len(t.rows) == 0, t.isExport():
		return []int{0}, nil
	case len(candidates) == 0 && t.header.find(nameHeading) >= 0:
		return []int{t.header.find(nameHeading)}, nil
	case len(candidates) == 0:
		return []int{0}, chat.Errorf(chat.CodeInvalid,
			"No column with names was found. The first column contains %q.", t.rows[0].cell(0))
	case t.hasHeadings():
		if known := t.knownNameColumns(candidates); known != nil {
			return known, nil
		}
	}
	return t.inferNameColumns(candidates)
}

// knownNameColumns returns the candidates whose headings say that they hold names, or nil.
func (t *table) knownNameColumns(candidates []int) []int {
	headed := func(heading *regexp.Regexp) int {
		for _, column := range candidates {
			if heading.MatchString(plain(t.header.cell(column))) {
				return column
			}
		}
		return None
	}
	first, name, last := headed(firstHeading), headed(nameHeading), headed(lastHeading)
	switch {
	case first >= 0 && last >= 0:
		return []int{first, last}
	case first >= 0 && name >= 0 && t.mostlyHas(name, isFullName):
		return []int{name}
	case first >= 0 && name >= 0: // the name is the surname
		return []int{first, name}
	case name >= 0 && last >= 0:
		return []int{name, last}
	case max(first, name, last) >= 0:
		return []int{max(first, name, last)}
	case headed(personHeading) >= 0:
		return []int{headed(personHeading)}
	}
	return nil
}

// inferNameColumns chooses among the columns of words by their content.
func (t *table) inferNameColumns(candidates []int) ([]int, error) {
	if len(candidates) == 1 {
		return candidates, nil
	}
	first, second := candidates[0], candidates[1]
	if t.areNameParts(first, second) {
		return []int{first, second}, nil
	}
	personal := slices.DeleteFunc(slices.Clone(candidates), t.isLabelColumn)
	if len(personal) > 1 {
		full := slices.DeleteFunc(slices.Clone(personal), func(column int) bool {
			return !t.mostlyHas(column, isFullName)
		})
		if len(full) == 1 {
			return full, nil
		}
	}
	if len(personal) == 1 {
		return personal, nil
	}
	labels := t.labels()
	return []int{first}, chat.Errorf(chat.CodeInvalid,
		"It is not clear whether the names are in column %d (%q) or %d (%q).",
		first+1, labels[first], second+1, labels[second])
}

// areNameParts reports whether two columns of a table without headings are adjacent and hold the two parts of each
// name, as in "Silva, Ana".
func (t *table) areNameParts(first, second int) bool {
	if t.hasHeadings() || second != first+1 {
		return false
	}
	if !t.typed && t.mostlyHas(first, isFullName) {
		return false
	}
	return !t.isLabelColumn(first) && !t.isLabelColumn(second)
}

// isLabelColumn reports whether a column of words has labels such as "Flat 12" or roles that repeat, instead of names.
func (t *table) isLabelColumn(column int) bool {
	cells := cellsIn(t.rows, column, words)
	return t.mostlyHas(column, hasDigit) || 2*countDistinct(cells) <= len(cells)
}

// mostlyHas reports whether more than half of the words in a column have a property.
func (t *table) mostlyHas(column int, has func(string) bool) bool {
	cells := cellsIn(t.rows, column, words)
	return 2*count(cells, has) > len(cells)
}

// count returns the number of elements for which has is true.
func count[T any](all []T, has func(T) bool) (n int) {
	for _, one := range all {
		if has(one) {
			n++
		}
	}
	return n
}

// weightCandidates returns the columns that may hold weights: those with a known heading for weights, and other
// columns of numbers whose meaning is unknown.
func (t *table) weightCandidates(c Columns) (known, unknown []int) {
	for column := range t.width() {
		heading := plain(t.header.cell(column))
		switch {
		case slices.Contains(c.Name, column), column == c.Present, column == c.Proxy:
		case weightHeading.MatchString(heading):
			known = append(known, column)
		case typeIn(t.rows, column) != number, otherHeading.MatchString(heading):
		case column < c.Name[0] && isNumbering(cellsIn(t.rows, column, number)):
		default:
			unknown = append(unknown, column)
		}
	}
	return known, unknown
}

// weightColumn returns the column of the weights, or None. The error reports a doubt.
func (t *table) weightColumn(c Columns) (int, error) {
	known, unknown := t.weightCandidates(c)
	switch {
	case len(known) > 1:
		return known[0], chat.Errorf(chat.CodeInvalid,
			"Row %d has two headings for the votes column: %q and %q.",
			t.header.number, t.header.cells[known[0]], t.header.cells[known[1]])
	case len(known) == 1:
		return known[0], nil
	case len(unknown) == 0:
		return None, nil
	}
	// Without a heading, a column is taken for weights only if its numbers could be nothing else.
	doubtful := unknown[0]
	numbers := cellsIn(t.rows, doubtful, number)
	if areShares(numbers) || (!t.hasHeadings() && areWeights(numbers)) {
		if len(unknown) == 1 {
			return doubtful, nil
		}
		doubtful = unknown[1]
	}
	heading := t.header.cell(doubtful)
	if t.hasHeadings() && heading != "" {
		return None, chat.Errorf(chat.CodeInvalid, "It is not clear whether the column %q holds votes.", heading)
	}
	firstNumber := slices.IndexFunc(t.rows, func(r row) bool { return typeOf(r.cell(doubtful)) == number })
	r := t.rows[firstNumber]
	return None, chat.Errorf(chat.CodeInvalid,
		"It is not clear whether %q in row %d is a number of votes.", r.cell(doubtful), r.number)
}

// isNumbering reports whether numbers are whole and increasing, as the numbers of rows or flats are.
func isNumbering(numbers []string) bool {
	var before string
	for _, n := range numbers {
		n = strings.TrimSuffix(n, ".")
		isWhole := strings.Trim(n, "0123456789") == ""
		isGreater := len(n) > len(before) || (len(n) == len(before) && n > before)
		if !isWhole || !isGreater {
			return false
		}
		before = n
	}
	return len(numbers) > 1
}

// areShares reports whether all numbers are per mille, or fractions of the same round whole such as 1000.
func areShares(numbers []string) bool {
	_, whole, _ := strings.Cut(numbers[0], "/")
	isShare := func(n string) bool {
		isRoundFraction := strings.HasSuffix(whole, "000") && strings.HasSuffix(n, "/"+whole)
		return strings.HasSuffix(n, "‰") || isRoundFraction
	}
	return count(numbers, isShare) == len(numbers)
}

var small = regexp.MustCompile(`^[1-9]\d?$`)

// areWeights reports whether numbers without a heading cannot be flat or membership numbers: one has decimals or a
// percent sign, or they are small and not all different.
func areWeights(numbers []string) bool {
	if slices.ContainsFunc(numbers, func(n string) bool { return strings.ContainsAny(n, ".,%") }) {
		return true
	}
	return countDistinct(numbers) < len(numbers) && count(numbers, small.MatchString) == len(numbers)
}

// nameIn joins the parts of the name in a row.
func (t *table) nameIn(r row, c Columns) string {
	var parts []string
	for _, column := range c.Name {
		if part := r.cell(column); part != "" {
			parts = append(parts, part)
		}
	}
	if t.typed && !t.hasHeadings() {
		return strings.Join(parts, ", ")
	}
	return strings.Join(parts, " ")
}
