// Package userinput parses dates, sizes and durations as people type them, in English and Portuguese. It
// reports ambiguous input as an error instead of guessing.
package userinput

import (
	"regexp"
	"strconv"
	"strings"

	"tertulia/chat"
)

// AmbiguousError is returned for input with two possible meanings. It wraps a [*chat.Error] that names both.
type AmbiguousError struct{ error }

// Unwrap returns the user-facing error.
func (e AmbiguousError) Unwrap() error { return e.error }

// ambiguous returns an AmbiguousError. one and other are unambiguous spellings of the two meanings.
func ambiguous(text, one, other string) error {
	return AmbiguousError{chat.Errorf(chat.CodeInvalid, "%q can mean %s or %s.", text, one, other).WithHint("Write the one that you mean.")}
}

var (
	commaGroups = regexp.MustCompile(`^[1-9]\d{0,2}(,\d{3})+(\.\d+)?$`)
	pointGroups = regexp.MustCompile(`^[1-9]\d{0,2}(\.\d{3})+(,\d+)?$`)
)

// number parses a number with a decimal point or comma, or with thousands separators. For ambiguous input
// such as "1,500", n is the decimal value and grouped the thousands value; otherwise grouped is 0. "1.500" is
// always decimal.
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

// spaced trims text and collapses its white space to single spaces.
func spaced(text string) string { return strings.Join(strings.Fields(text), " ") }

// byName expands a map whose keys are space-separated aliases into one entry per alias.
func byName[T any](values map[string]T) map[string]T {
	all := map[string]T{}
	for names, v := range values {
		for name := range strings.FieldsSeq(names) {
			all[name] = v
		}
	}
	return all
}
