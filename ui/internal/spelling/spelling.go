// Package spelling checks words against the system's Hunspell dictionaries. It loads the Hunspell library at
// run time, so the program also starts without it. Only Linux is supported.
//
// The pure Go library gospell would work everywhere, but needs ten times the memory for Portuguese.
package spelling

import (
	"slices"
	"strings"
	"sync"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

const (
	maxSuggestions = 5   // corrections offered for a word
	maxRank        = 100 // more than the length of a list of Hunspell's suggestions
)

// Checker checks words in several languages at once. It is safe for concurrent use. Its dictionaries are
// loaded by the first check, and freed when the Checker is garbage collected.
type Checker struct {
	// Dictionaries returns one entry for each language, whether its dictionary is installed or not.
	Dictionaries func() []Dictionary

	loaded func() []*hunspell
}

// New returns a checker for languages such as "pt-BR" or "en_US.UTF-8", whose dictionaries lie in folders. If
// a language is listed twice, the first region is used. New reads no files.
func New(folders, languages []string) *Checker {
	found := sync.OnceValue(func() []Dictionary { return find(folders, languages) })
	return &Checker{Dictionaries: found, loaded: sync.OnceValue(func() (all []*hunspell) {
		for _, d := range found() {
			if d.Installed() && HasLibrary() {
				all = append(all, open(d))
			}
		}
		return all
	})}
}

// Misspelt reports whether word is missing from all dictionaries of its script. Without such a dictionary,
// every word is correct. The first call may take a second.
func (c *Checker) Misspelt(word string) (wrong bool) {
	if strings.EqualFold(strings.TrimSuffix(word, "."), "ok") { // common in every language, but dictionaries have at most "OK"
		return false
	}
	word = normalize(word)
	for _, h := range c.loaded() {
		if h.covers(word) {
			wrong = !h.has(word)
			if !wrong {
				break
			}
		}
	}
	return wrong
}

// Suggest returns corrections for word. Those that only swap letters or change accents come first, and
// otherwise the languages take turns. It may take a fraction of a second.
func (c *Checker) Suggest(word string) []string {
	word = normalize(word)
	var all []string
	rank := map[string]int{}
	for _, h := range c.loaded() {
		if !h.covers(word) {
			continue
		}
		list := h.suggest(word)
		for i, s := range list {
			if _, seen := rank[s]; seen {
				continue
			}
			all, rank[s] = append(all, s), i
			if slices.Equal(letters(s), letters(word)) {
				rank[s] -= maxRank
			}
		}
	}
	slices.SortStableFunc(all, func(a, b string) int { return rank[a] - rank[b] })
	return all[:min(len(all), maxSuggestions)]
}

// letters returns the characters of word in sorted order, in lower case and without accents.
func letters(word string) []rune {
	runes := []rune(norm.NFD.String(strings.ToLower(word)))
	slices.Sort(runes)
	return slices.DeleteFunc(runes, unicode.IsMark)
}

// normalize writes accents and apostrophes as the dictionaries do.
func normalize(word string) string { return strings.ReplaceAll(norm.NFC.String(word), "’", "'") }
