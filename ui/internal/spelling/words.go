package spelling

import (
	"regexp"
	"strings"
	"unicode/utf8"

	"tertulia/internal/text/markup"
)

// maxWordBytes is the length of the longest word that is checked.
const maxWordBytes = 80

var (
	fieldPattern = regexp.MustCompile(`[^\s\pZ]+`)
	wordPattern  = regexp.MustCompile(`\pL[\pL\p{Mn}\p{Mc}]*(?:['’·׳״-]\pL[\pL\p{Mn}\p{Mc}]*)*`)
	// technical matches numbers, addresses, tags, identifiers, paths, file names and emoji shortcodes.
	technical = regexp.MustCompile(`[\pN@#_\\]|^[/:]|/.*/|\pL\.\pL`)
)

// Word is a word and its byte offsets in a message.
type Word struct {
	Text     string
	From, To int
	hasDot   bool // a full stop follows
}

// Checked returns the form to pass to [Checker.Misspelt]. It has the following full stop, which an abbreviation needs.
func (w Word) Checked() string {
	if w.hasDot {
		return w.Text + "."
	}
	return w.Text
}

// Words returns the words of a message that should be checked. It omits links, code, mentions of the given
// names, single letters and technical text.
func Words(text string, names []string) (words []Word) {
	passages := markup.Parse(blankHidden(text))
	markup.Mentions{Names: strings.Join(names, "\n")}.Mark(passages)
	for _, p := range passages {
		for _, s := range p.Spans {
			if s.Manner == markup.MannerPlain && s.Mention == markup.MentionNone {
				words = appendWords(words, s)
			}
		}
	}
	return words
}

func appendWords(words []Word, s markup.Span) []Word {
	for _, f := range fieldPattern.FindAllStringIndex(s.Text, -1) {
		field, at := s.Text[f[0]:f[1]], s.At+f[0]
		if technical.MatchString(field) {
			continue
		}
		for _, w := range wordPattern.FindAllStringIndex(field, -1) {
			word := strings.TrimRight(field[w[0]:w[1]], "\ufe0f") // the selector makes an emoji of a letter such as U+2139
			if len(word) <= maxWordBytes && utf8.RuneCountInString(word) > 1 {
				words = append(words, Word{
					Text:   word,
					From:   at + w[0],
					To:     at + w[0] + len(word),
					hasDot: strings.HasPrefix(field[w[1]:], "."),
				})
			}
		}
	}
	return words
}

// blankHidden replaces invisible characters with spaces. Unlike markup.Visible, it keeps all offsets.
func blankHidden(text string) string {
	out := []byte(text)
	for i, r := range text {
		if r == '\t' || r != '\n' && markup.IsHidden(r) {
			copy(out[i:], strings.Repeat(" ", utf8.RuneLen(r)))
		}
	}
	return string(out)
}
