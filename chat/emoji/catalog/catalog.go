// Package catalog has the emoji that people can choose, with their names. The table is read at its first use.
package catalog

import (
	_ "embed"
	"slices"
	"strings"
	"sync"
	"unicode"

	"tertulia/chat/search"
)

// make.py makes and describes the table.
//
//go:embed table.txt
var table string

// Emoji is an entry of the catalog.
type Emoji struct {
	Text                string
	Codes               []string // as "smile"; at least one
	English, Portuguese string

	named, words []string // of its codes and names; all by which it is found
}

// Groups returns all emoji in Unicode's groups and order. Nobody may change them.
var Groups = sync.OnceValue(func() (groups [][]*Emoji) {
	for lines := range strings.SplitSeq(strings.TrimSpace(table), "\n\n") {
		var group []*Emoji
		for line := range strings.SplitSeq(lines, "\n") {
			f := strings.Split(line, "\t")
			named := search.Words(strings.Join(f[1:4], " "))
			words := append(named, search.Words(strings.Join(f[4:], " "))...)
			group = append(group, &Emoji{f[0], strings.Fields(f[1]), f[2], f[3], words[:len(named)], words})
		}
		groups = append(groups, group)
	}
	return groups
})

// Lookup returns the entry of an emoji or of a code, nil if there is none.
func Lookup(s string) *Emoji {
	for _, group := range Groups() {
		for _, e := range group {
			if e.Text == s || slices.Contains(e.Codes, s) {
				return e
			}
		}
	}
	return nil
}

// Find returns the emoji with a code or with words that begin as typed, in either language, the best first.
func Find(typed string) []*Emoji {
	code, words := strings.ToLower(strings.Trim(typed, ": ")), search.Words(typed)
	var exact, coded, named, others []*Emoji
	for _, e := range slices.Concat(Groups()...) {
		switch {
		case e.Text == code || slices.Contains(e.Codes, code):
			exact = append(exact, e)
		case slices.ContainsFunc(e.Codes, func(c string) bool { return strings.HasPrefix(c, code) }):
			coded = append(coded, e)
		case len(words) == 0:
		case search.Begin(e.named, words):
			named = append(named, e)
		case search.Begin(e.words, words):
			others = append(others, e)
		}
	}
	return slices.Concat(exact, coded, named, others)
}

// Complete returns the emoji that a word such as ":smi" may stand for. Faces such as ":D" and ":-)" stand for none.
func Complete(word string) []*Emoji {
	const leastLetters = 2
	code, ok := strings.CutPrefix(word, ":")
	if !ok || len(code) < leastLetters {
		return nil
	}
	if !strings.ContainsFunc(code, func(r rune) bool { return !unicode.IsLetter(r) && r != '_' }) {
		return Find(code)
	}
	if e := Lookup(strings.TrimSuffix(code, ":")); e != nil { // as "+1"
		return []*Emoji{e}
	}
	return nil
}
