package markup

import (
	"strings"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// MaxMentions is the maximum number of "@" signs examined in one message, to bound the work.
const MaxMentions = 64

// Mention says whether a span mentions the reader, someone else or nobody.
type Mention uint8

// The kinds of mention.
const (
	MentionNone Mention = iota
	MentionOther
	MentionMe
)

// Mentions holds the names that a message mentions with "@". It uses no slice, so that it is comparable with
// ==.
type Mentions struct {
	Names string // newline-separated
	Me    string // the reader's name, if it is mentioned
}

// Has reports whether name is among the mentioned names.
func (m Mentions) Has(name string) bool {
	for line := range strings.Lines(m.Names) {
		if sameName(strings.TrimSuffix(line, "\n"), name) {
			return true
		}
	}
	return false
}

// sameName compares names, ignoring case and the encoding of accents.
func sameName(a, b string) bool { return strings.EqualFold(norm.NFC.String(a), norm.NFC.String(b)) }

// Mark splits the plain-text spans of passages so that each mention is a separate span.
func (m Mentions) Mark(passages []Passage) {
	if m.Names == "" {
		return
	}
	names := strings.Split(m.Names, "\n")
	for i := range passages {
		var spans []Span
		for _, s := range passages[i].Spans {
			spans = append(spans, m.split(s, names)...)
		}
		passages[i].Spans = spans
	}
}

// NameIn returns a mention without its first character, the "@".
func NameIn(mention string) string {
	_, size := utf8.DecodeRuneInString(mention) // the full-width "＠" has three bytes
	return mention[size:]
}

// split cuts a plain-text span before and after each mention of one of names. Other spans are returned whole.
func (m Mentions) split(s Span, names []string) (parts []Span) {
	if s.Manner != MannerPlain {
		return []Span{s}
	}
	done := 0 // bytes of s.Text that are in parts
	appendUpTo := func(end int, mention Mention) {
		if end > done {
			parts = append(parts, Span{
				Text:     s.Text[done:end],
				At:       s.At + done,
				Emphasis: s.Emphasis,
				Mention:  mention,
			})
		}
		done = end
	}
	for from, to := range Addressed(s.Text, names) {
		appendUpTo(from, MentionNone)
		if sameName(NameIn(s.Text[from:to]), m.Me) {
			appendUpTo(to, MentionMe)
		} else {
			appendUpTo(to, MentionOther)
		}
	}
	appendUpTo(len(s.Text), MentionNone)
	return parts
}
