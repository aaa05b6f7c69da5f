package kit

import (
	"strings"
	"unicode"

	"tertulia/chat/emoji"
)

// swap records the automatic replacement of an emoticon by an emoji, so that Backspace can undo it.
type swap struct {
	from  int    // offset of the emoji, which precedes the caret
	typed string // the original text
}

// EndWord replaces an emoticon before the caret with its emoji. Call it just before sending the text.
func (a *Area) EndWord() { a.swapEmoticon("") }

// swapEmoticon replaces an emoticon with its emoji if the text before the caret is that emoticon followed by
// ending. The emoticon must be a separate word, which excludes URLs, and must not be in code.
func (a *Area) swapEmoticon(ending string) {
	caret, to := a.Selection()
	before, ended := strings.CutSuffix(a.Text[:caret], ending)
	if !ended || caret != to {
		return
	}
	if ending == "" && strings.TrimSpace(a.Text[caret:]) != "" {
		return
	}
	rest := strings.TrimRightFunc(before, func(r rune) bool { return !unicode.IsSpace(r) })
	word := before[len(rest):]
	if face := emoji.ForEmoticon(word); face != "" && !inCode(rest) {
		a.Replace(len(rest), caret, face+ending)
		a.swapped = swap{len(rest), word + ending}
	}
}

// inCode reports whether text ends inside a code span or block.
func inCode(text string) bool {
	parts := strings.Split(text, "```")
	last := parts[len(parts)-1]
	return len(parts)%2 == 0 || strings.Count(last[strings.LastIndex(last, "\n")+1:], "`")%2 == 1
}

// swapBack undoes the emoticon replacement that just happened, and reports whether there was one.
func (a *Area) swapBack() bool {
	was := a.swapped
	if was.typed != "" {
		a.Replace(was.from, a.buffer.Caret(), was.typed)
	}
	return was.typed != ""
}
