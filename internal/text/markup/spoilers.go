package markup

import (
	"strings"
	"unicode"
)

// Covered replaces a spoiler where it cannot be revealed: in previews, excerpts and notifications.
const Covered = "•••••"

// Cover replaces each spoiler with [Covered], in place. Afterwards the spans no longer match the source text
// at their offsets.
func Cover(passages []Passage) []Passage {
	for i := range passages {
		spans := passages[i].Spans[:0]
		for _, s := range passages[i].Spans {
			if s.Emphasis&Spoiler == 0 {
				spans = append(spans, s)
				continue
			}
			// A spoiler with other markup inside has several spans, and gets only one cover.
			followsCover := len(spans) > 0 && spans[len(spans)-1].Emphasis == Spoiler
			if !followsCover {
				spans = append(spans, Span{Text: Covered, At: s.At, Emphasis: Spoiler})
			}
		}
		passages[i].Spans = spans
	}
	return passages
}

// Fold truncates the output of [Visible] to about limitBytes. If the cut falls inside a spoiler or code
// block, Fold closes it.
func Fold(text string, limitBytes int) string {
	short := Cut(text, limitBytes)
	if len(short) == len(text) {
		return text
	}
	endsInCodeBlock := strings.Count(short, fence)%2 == 1
	if endsInCodeBlock || !strings.Contains(short, "||") {
		return CloseFence(short)
	}
	last := lastSpanBefore(text, len(short))
	if last.Emphasis&Spoiler == 0 {
		return short
	}
	// A closing delimiter counts only directly after a word.
	end := min(last.At+len(last.Text), len(short))
	isBarOrSpace := func(r rune) bool { return r == '|' || unicode.IsSpace(r) }
	return strings.TrimRightFunc(short[:end], isBarOrSpace) + "||"
}

// lastSpanBefore returns the last span of text that has more than spaces and bars before the offset cut, or the zero
// Span. It parses up to the end of the line, because the delimiter that closes a spoiler may follow the cut.
func lastSpanBefore(text string, cut int) (last Span) {
	restOfLine, _, _ := strings.Cut(text[cut:], "\n")
	for _, p := range Parse(text[:cut+len(restOfLine)]) {
		for _, s := range p.Spans {
			if s.At >= cut {
				continue
			}
			kept := text[s.At:min(s.At+len(s.Text), cut)]
			if strings.Trim(kept, " |") != "" {
				last = s
			}
		}
	}
	return last
}
