package fold

import (
	"cmp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Limits of a query. Anything beyond them is ignored.
const (
	maxQueryBytes = 1024
	maxPhrases    = 32
)

// Query is a parsed search query. A text matches if it contains all the phrases.
type Query []Phrase

// Phrase is one space-delimited part of a query, such as "soup", "12:30" or "用Python写". A text matches if it
// contains the phrase's words consecutively. The last word matches as a prefix, and in a script without
// spaces the match may start mid-word.
type Phrase struct {
	Typed string
	words string // folded words, in the format returned by cut
}

// ParseQuery splits a typed query into phrases. It drops parts that consist only of punctuation or emoji.
func ParseQuery(typed string) (q Query) {
	typed = strings.ToValidUTF8(typed[:min(len(typed), maxQueryBytes)], " ")
	for field := range strings.FieldsFuncSeq(typed, endsPhrase) {
		if words := cut(field, nil); words != "" && len(q) < maxPhrases {
			q = append(q, Phrase{field, words})
		}
	}
	return q
}

// endsPhrase reports whether r separates phrases. Chinese and Japanese commas and full stops count, because
// no space is typed after them.
func endsPhrase(r rune) bool {
	return unicode.IsSpace(r) || unicode.IsControl(r) || strings.ContainsRune("，、。", r)
}

// Tokens returns the sequence of index tokens that a matching text contains. If open is true, the last token
// is a prefix.
func (p Phrase) Tokens() (tokens []string, open bool) {
	words := strings.Fields(p.words)
	tokens = tokensOf(words)
	if last := words[len(words)-1]; beginsUnspaced(last) && utf8.RuneCountInString(last) > 1 {
		return tokens[:len(tokens)-1], false // the preceding bigram covers the last character
	}
	return tokens, true
}

// needle returns the substring to search for in the output of cut.
func (p Phrase) needle() string {
	if beginsUnspaced(p.words[1:]) {
		return p.words[1:]
	}
	return p.words
}

// In reports whether text contains all phrases of q.
func (q Query) In(text string) bool {
	words := cut(text, nil)
	return !slices.ContainsFunc(q, func(p Phrase) bool { return !strings.Contains(words, p.needle()) })
}

// Hits returns the sorted, non-overlapping ranges of text that match a phrase of q. A range never separates a
// letter from its combining marks.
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
