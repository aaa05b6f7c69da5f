package kit

import (
	"strings"
	"unicode"

	"tertulia/chat/emoji"
)

// swap is an emoticon that has just become an emoji.
type swap struct {
	from  int    // where the emoji begins; the caret is behind it
	typed string // what stood there
}

// EndWord makes an emoji of an emoticon before the caret. It is for the moment before the text is sent.
func (a *Area) EndWord() { a.swapEmoticon("") }

// swapEmoticon makes an emoji of an emoticon that only ending separates from the caret. The emoticon must be a word of
// its own, so it is no part of an address, and must not be in code.
func (a *Area) swapEmoticon(ending string) {
	caret, to := a.Selection()
	before, ended := strings.CutSuffix(a.Text[:caret], ending)
	if !ended || caret != to || ending == "" && strings.TrimSpace(a.Text[caret:]) != "" {
		return
	}
	rest := strings.TrimRightFunc(before, func(r rune) bool { return !unicode.IsSpace(r) })
	word := before[len(rest):]
	if face := emoji.ForEmoticon(word); face != "" && !inCode(rest) {
		a.Replace(len(rest), caret, face+ending)
		a.swapped = swap{len(rest), word + ending}
	}
}

// inCode reports whether code is open at the end of a text.
func inCode(text string) bool {
	parts := strings.Split(text, "```")
	last := parts[len(parts)-1]
	return len(parts)%2 == 0 || strings.Count(last[strings.LastIndex(last, "\n")+1:], "`")%2 == 1
}

// swapBack brings back the emoticon that has just become an emoji, and reports whether there was one.
func (a *Area) swapBack() bool {
	was := a.swapped
	if was.typed != "" {
		a.Replace(was.from, a.buffer.Caret(), was.typed)
	}
	return was.typed != ""
}
