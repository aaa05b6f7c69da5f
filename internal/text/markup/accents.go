package markup

import (
	"iter"

	"golang.org/x/text/unicode/norm"

	"tertulia/chat"
)

// An accented letter can be one code point, or a letter followed by combining marks. Package chat compares code
// points, since it depends only on the standard library. The functions here first normalize texts and names to NFC.

// Mentioned is like [chat.MentionsAmong], but treats composed and decomposed accents as equal.
func Mentioned(text, name string, people iter.Seq[string]) bool {
	composedPeople := func(yield func(string) bool) {
		people(func(other string) bool { return yield(norm.NFC.String(other)) })
	}
	return chat.MentionsAmong(norm.NFC.String(text), norm.NFC.String(name), composedPeople)
}

// Addressed is like [chat.Addressed] with the limit MaxMentions, but treats composed and decomposed accents as equal.
// The offsets refer to text as it was given.
func Addressed(text string, names []string) iter.Seq2[int, int] {
	composed := make([]string, len(names))
	for i, name := range names {
		composed[i] = norm.NFC.String(name)
	}
	return func(yield func(from, to int) bool) {
		var segments norm.Iter
		segments.InitString(norm.NFC, text)
		passed := 0 // bytes of normalized text consumed so far
		// original converts an offset in the normalized text to one in text. The offsets must not decrease.
		original := func(offset int) int {
			for passed < offset && !segments.Done() {
				passed += len(segments.Next())
			}
			return segments.Pos()
		}
		for from, to := range chat.Addressed(norm.NFC.String(text), composed, MaxMentions) {
			if !yield(original(from), original(to)) {
				return
			}
		}
	}
}
