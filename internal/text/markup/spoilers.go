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
			switch {
			case s.Emphasis&Spoiler == 0:
				spans = append(spans, s)
			case len(spans) == 0 || spans[len(spans)-1].Emphasis != Spoiler:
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
	line, _, _ := strings.Cut(text[len(short):], "\n")
	var last Span
	if strings.Contains(short, "||") && strings.Count(short, fence)%2 == 0 {
		for _, p := range Parse(text[:len(short)+len(line)]) {
			for _, s := range p.Spans {
				if s.At < len(short) && strings.Trim(text[s.At:min(s.At+len(s.Text), len(short))], " |") != "" {
					last = s
				}
			}
		}
	}
	if last.Emphasis&Spoiler != 0 {
		return strings.TrimRightFunc(short[:min(last.At+len(last.Text), len(short))], func(r rune) bool { return r == '|' || unicode.IsSpace(r) }) + "||"
	}
	return CloseFence(short)
}
