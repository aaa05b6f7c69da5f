package sheets

import (
	"slices"

	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/kit"
)

// KeepTimes returns the retention periods to offer, in days, including the current one. 0 means forever.
func KeepTimes(now int) []int { return Including(now, 0, 365, 90, 30, 7, 1) }

// Including returns the usual choices, with the current value appended if it is not among them.
func Including[T comparable](now T, usual ...T) []T {
	if slices.Contains(usual, now) {
		return usual
	}
	return append(usual, now)
}

// KeepName returns the label for a retention period.
func KeepName(days int) string {
	switch days {
	case 0:
		return kit.Tr(phrase.KeepForever)
	case 365:
		return kit.Tr(phrase.Year)
	}
	return kit.Lang().Days(days)
}
