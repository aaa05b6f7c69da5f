// Package userinput reads days, sizes and lengths of time as people type them, in English and
// Portuguese. It never guesses between two readings. It does not know what a value is for.
package userinput

import (
	"regexp"
	"strconv"
	"strings"

	"tertulia/chat"
)

// AmbiguousError is the error for a text with two readings. It wraps a [*chat.Error] that names both.
type AmbiguousError struct{ error }

// Unwrap returns the error for people.
func (e AmbiguousError) Unwrap() error { return e.error }

// ambiguous takes both readings as they can be typed.
func ambiguous(text, one, other string) error {
	return AmbiguousError{chat.Errorf(chat.CodeInvalid, "%q can mean %s or %s.", text, one, other).WithHint("Write the one that you mean.")}
}

var (
	commaGroups = regexp.MustCompile(`^[1-9]\d{0,2}(,\d{3})+(\.\d+)?$`)
	pointGroups = regexp.MustCompile(`^[1-9]\d{0,2}(\.\d{3})+(,\d+)?$`)
)

// number reads a number with a decimal point or comma, or with groups of thousands. Only 1,500 and
// its like can be both: then n is the fraction, and grouped the other reading. 1.500 is a fraction.
func number(text string) (n, grouped float64, ok bool) {
	read := func(s string) (float64, bool) {
		f, err := strconv.ParseFloat(s, 64)
		return f, err == nil && f >= 0
	}
	n, ok = read(strings.Replace(text, ",", ".", 1))
	switch {
	case commaGroups.MatchString(text) && ok:
		grouped, _ = read(strings.ReplaceAll(text, ",", ""))
	case commaGroups.MatchString(text):
		n, ok = read(strings.ReplaceAll(text, ",", ""))
	case pointGroups.MatchString(text) && !ok:
		n, ok = read(strings.NewReplacer(".", "", ",", ".").Replace(text))
	}
	return n, grouped, ok
}

func ambiguousNumber(text string, n, grouped float64, unit string) error {
	return ambiguous(text, strconv.FormatFloat(n, 'f', -1, 64)+unit, strconv.FormatFloat(grouped, 'f', -1, 64)+unit)
}

// spaced returns text with one plain space between its words, and none around them.
func spaced(text string) string { return strings.Join(strings.Fields(text), " ") }

// byName returns the values by each of their names, which have spaces between them.
func byName[T any](values map[string]T) map[string]T {
	all := map[string]T{}
	for names, v := range values {
		for name := range strings.FieldsSeq(names) {
			all[name] = v
		}
	}
	return all
}
