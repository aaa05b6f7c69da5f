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
	err := chat.Errorf(chat.CodeInvalid, "%q can mean %s or %s.", text, one, other).
		WithHint("Enter the value that you mean.")
	return AmbiguousError{err}
}

var (
	commaGroups = regexp.MustCompile(`^[1-9]\d{0,2}(,\d{3})+(\.\d+)?$`) // 1,234,567.8
	pointGroups = regexp.MustCompile(`^[1-9]\d{0,2}(\.\d{3})+(,\d+)?$`) // 1.234.567,8
)

// parseNumber parses a number with a decimal point or comma, or with thousands separators. For ambiguous input
// such as "1,500", n is the decimal value and grouped the thousands value; otherwise grouped is 0. "1.500" is
// always decimal.
func parseNumber(text string) (n, grouped float64, ok bool) {
	decimal, isDecimal := parseNonNegative(strings.Replace(text, ",", ".", 1))
	switch {
	case commaGroups.MatchString(text):
		n, ok = parseNonNegative(strings.ReplaceAll(text, ",", ""))
		if isDecimal {
			return decimal, n, true
		}
		return n, 0, ok
	case pointGroups.MatchString(text) && !isDecimal:
		n, ok = parseNonNegative(strings.NewReplacer(".", "", ",", ".").Replace(text))
		return n, 0, ok
	}
	return decimal, 0, isDecimal
}

func parseNonNegative(s string) (float64, bool) {
	f, err := strconv.ParseFloat(s, 64)
	return f, err == nil && f >= 0
}

// ambiguousNumber returns the error for a number that can mean n or grouped.
func ambiguousNumber(text string, n, grouped float64, unit string) error {
	withUnit := func(f float64) string { return strconv.FormatFloat(f, 'f', -1, 64) + unit }
	return ambiguous(text, withUnit(n), withUnit(grouped))
}

// collapseSpaces trims text and collapses its white space to single spaces.
func collapseSpaces(text string) string { return strings.Join(strings.Fields(text), " ") }

// expandAliases expands a map whose keys are space-separated aliases into one entry per alias.
func expandAliases[T any](values map[string]T) map[string]T {
	all := map[string]T{}
	for names, v := range values {
		for name := range strings.FieldsSeq(names) {
			all[name] = v
		}
	}
	return all
}
