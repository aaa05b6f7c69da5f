package fold

import (
	"cmp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Limits of a query. The rest is left out.
const (
	maxQueryBytes = 1024
	maxPhrases    = 32
)

// Query is what a person searches for. A text must have all its phrases.
type Query []Phrase

// Phrase is what was typed without a space, such as "soup", "12:30" or "用Python写". A text has it if it has these
// words in a row. The last word may go on, and a first word of an unspaced script may begin earlier.
type Phrase struct {
	Typed string
	words string // as of cut
}

// ParseQuery returns the phrases of what a person typed. Signs and emoji alone make none.
func ParseQuery(typed string) (q Query) {
	typed = strings.ToValidUTF8(typed[:min(len(typed), maxQueryBytes)], " ")
	for field := range strings.FieldsFuncSeq(typed, endsPhrase) {
		if words := cut(field, nil); words != "" && len(q) < maxPhrases {
			q = append(q, Phrase{field, words})
		}
	}
	return q
}

// endsPhrase reports whether r is a space. Chinese and Japanese type none after a comma.
func endsPhrase(r rune) bool {
	return unicode.IsSpace(r) || unicode.IsControl(r) || strings.ContainsRune("，、。", r)
}

// Tokens returns the row of tokens that a text with p has. If open, the last one only begins a token.
func (p Phrase) Tokens() (tokens []string, open bool) {
	words := strings.Fields(p.words)
	tokens = tokensOf(words)
	if last := words[len(words)-1]; beginsUnspaced(last) && utf8.RuneCountInString(last) > 1 {
		return tokens[:len(tokens)-1], false // the pair before has the last character
	}
	return tokens, true
}

// needle returns what the cut words of a text with p contain.
func (p Phrase) needle() string {
	if beginsUnspaced(p.words[1:]) {
		return p.words[1:]
	}
	return p.words
}

// In reports whether text has all phrases of q.
func (q Query) In(text string) bool {
	words := cut(text, nil)
	return !slices.ContainsFunc(q, func(p Phrase) bool { return !strings.Contains(words, p.needle()) })
}

// Hits returns the parts of text that have a phrase of q, in order and apart from each other. They never part a letter from its marks.
func (q Query) Hits(text string) []Span {
	if len(q) == 0 {
		return nil
	}
	var sources, all []Span
	words := cut(text, &sources)
	for _, p := range q {
		needle := p.needle()
		for at := 0; ; at++ {
			ahead := strings.Index(words[at:], needle)
			if ahead < 0 {
				break
			}
			at += ahead
			all = append(all, Span{sources[at].From, sources[at+len(needle)-1].To})
		}
	}
	slices.SortFunc(all, func(a, b Span) int { return cmp.Compare(a.From, b.From) })
	hits := all[:0]
	for _, h := range all {
		if last := len(hits) - 1; last >= 0 && h.From <= hits[last].To {
			hits[last].To = max(hits[last].To, h.To)
		} else {
			hits = append(hits, h)
		}
	}
	return hits
}
