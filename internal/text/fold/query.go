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
		words := cut(field, nil)
		if words != "" && len(q) < maxPhrases {
			q = append(q, Phrase{Typed: field, words: words})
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

// needle returns the substring to search for in the output of cut. Its leading space anchors the match at the start
// of a word, and is dropped for a script without spaces.
func (p Phrase) needle() string {
	if beginsUnspaced(p.words[1:]) {
		return p.words[1:]
	}
	return p.words
}

// In reports whether text contains all phrases of q.
func (q Query) In(text string) bool {
	words := cut(text, nil)
	for _, p := range q {
		if !strings.Contains(words, p.needle()) {
			return false
		}
	}
	return true
}

// Hits returns the sorted, non-overlapping ranges of text that match a phrase of q. A range never separates a
// letter from its combining marks.
func (q Query) Hits(text string) []Span {
	if len(q) == 0 {
		return nil
	}
	var sources, hits []Span
	words := cut(text, &sources)
	for _, p := range q {
		needle := p.needle()
		for at := 0; ; at++ { // advance by one byte, because matches can overlap
			ahead := strings.Index(words[at:], needle)
			if ahead < 0 {
				break
			}
			at += ahead
			first, last := sources[at], sources[at+len(needle)-1]
			hits = append(hits, Span{From: first.From, To: last.To})
		}
	}
	return mergeSpans(hits)
}

// mergeSpans sorts spans, and merges those that overlap or touch. It works in place.
func mergeSpans(spans []Span) []Span {
	slices.SortFunc(spans, func(a, b Span) int { return cmp.Compare(a.From, b.From) })
	merged := spans[:0]
	for _, s := range spans {
		last := len(merged) - 1
		if last >= 0 && s.From <= merged[last].To {
			merged[last].To = max(merged[last].To, s.To)
		} else {
			merged = append(merged, s)
		}
	}
	return merged
}
