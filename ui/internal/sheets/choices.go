package sheets

import (
	"slices"

	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/kit"
)

// KeepTimes are the choices of how many days something is kept; 0 is for ever.
func KeepTimes(now int) []int { return Including(now, 0, 365, 90, 30, 7, 1) }

// Including returns the usual choices, and the one that is in force now.
func Including[T comparable](now T, usual ...T) []T {
	if slices.Contains(usual, now) {
		return usual
	}
	return append(usual, now)
}

// KeepName names one of KeepTimes.
func KeepName(days int) string {
	switch days {
	case 0:
		return kit.Tr(phrase.KeepForever)
	case 365:
		return kit.Tr(phrase.Year)
	}
	return kit.Lang().Days(days)
}
