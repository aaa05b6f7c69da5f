// Package lineedit is a terminal line editor. It decodes bytes into key presses and applies them to a line of
// text. It does no drawing.
package lineedit

import (
	"slices"
	"strings"

	"github.com/clipperhouse/uax29/v2/graphemes"
)

// maxRecalled is the size of the input history, in lines.
const maxRecalled = 500

// Editor is the line being typed.
type Editor struct {
	Text []string // one grapheme cluster per element
	At   int      // cursor position, as an index into Text

	// Complete returns the possible completions of word, the text from the last space
	// to the cursor; before is the text in front of it.
	Complete func(before, word string) []string
	offered  []string // completions that Tab cycles through; the first is inserted

	lines []string // entered earlier, newest last
	back  int      // how many lines back the shown one is; 0 = it is new
	draft string   // the new line, while an older one is shown
}

// Press applies a key press. On Enter, it returns the line and true.
func (e *Editor) Press(k Key) (line string, entered bool) {
	if k.Press != PressTab {
		e.offered = nil
	}
	switch k.Press {
	case PressText:
		e.insert(k.text)
	case PressNewLine:
		e.insert("\n")
	case PressEnter:
		return e.enter(), true
	case PressTab:
		e.completeWord()
	case PressLeft:
		e.At = max(e.At-1, 0)
	case PressRight:
		e.At = min(e.At+1, len(e.Text))
	case PressWordLeft:
		e.At = e.wordLeft()
	case PressWordRight:
		e.At = e.wordRight()
	case PressHome:
		e.At = 0
	case PressEnd:
		e.At = len(e.Text)
	case PressUp:
		e.recall(e.back + 1)
	case PressDown:
		e.recall(e.back - 1)
	case PressBackspace:
		e.remove(max(e.At-1, 0), e.At)
	case PressDelete, PressClose:
		e.remove(e.At, min(e.At+1, len(e.Text)))
	case PressDeleteWord:
		e.remove(e.wordLeft(), e.At)
	case PressDeleteStart:
		e.remove(0, e.At)
	case PressDeleteEnd:
		e.remove(e.At, len(e.Text))
	case PressInterrupt:
		e.set("")
	case PressRedraw:
	}
	return "", false
}

func (e *Editor) set(text string) {
	e.Text = Characters(text)
	e.At = len(e.Text)
}

// insert puts text before the cursor. It may join the characters beside it, as an
// accent does.
func (e *Editor) insert(text string) {
	from, to := max(e.At-1, 0), min(e.At+1, len(e.Text))
	before := strings.Join(e.Text[from:e.At], "") + text
	after := strings.Join(e.Text[e.At:to], "")
	e.Text = slices.Replace(e.Text, from, to, Characters(before+after)...)
	e.At = from + len(Characters(before))
}

func (e *Editor) remove(from, to int) {
	e.Text = slices.Delete(e.Text, from, to)
	e.At = from
}

// enter returns the line, adds it to the history and clears the editor.
func (e *Editor) enter() string {
	line := strings.Join(e.Text, "")
	if strings.TrimSpace(line) != "" && (len(e.lines) == 0 || e.lines[len(e.lines)-1] != line) {
		e.lines = append(e.lines, line)
		e.lines = e.lines[max(0, len(e.lines)-maxRecalled):]
	}
	e.set("")
	e.back = 0
	return line
}

// recall shows the history entry from back lines ago. 0 restores the line being typed.
func (e *Editor) recall(back int) {
	if back < 0 || back > len(e.lines) {
		return
	}
	if e.back == 0 {
		e.draft = strings.Join(e.Text, "")
	}
	e.back = back
	if back == 0 {
		e.set(e.draft)
		return
	}
	e.set(e.lines[len(e.lines)-back])
}

// completeWord replaces the word before the cursor by its first completion, and
// by the next one each time it is called again.
func (e *Editor) completeWord() {
	if len(e.offered) > 1 {
		e.remove(e.At-len(Characters(e.offered[0])), e.At)
		e.offered = append(e.offered[1:], e.offered[0])
		e.insert(e.offered[0])
		return
	}
	begin := e.At
	for begin > 0 && !isSpace(e.Text[begin-1]) {
		begin--
	}
	e.offered = e.Complete(strings.Join(e.Text[:begin], ""), strings.Join(e.Text[begin:e.At], ""))
	if len(e.offered) > 0 {
		e.remove(begin, e.At)
		e.insert(e.offered[0])
	}
}

func (e *Editor) wordLeft() int {
	at := e.At
	for at > 0 && isSpace(e.Text[at-1]) {
		at--
	}
	for at > 0 && !isSpace(e.Text[at-1]) {
		at--
	}
	return at
}

func (e *Editor) wordRight() int {
	at := e.At
	for at < len(e.Text) && isSpace(e.Text[at]) {
		at++
	}
	for at < len(e.Text) && !isSpace(e.Text[at]) {
		at++
	}
	return at
}

func isSpace(character string) bool { return strings.TrimSpace(character) == "" }

// Characters splits text into what a person sees as one character each: a letter
// with its accents, or a whole emoji.
func Characters(text string) []string {
	var all []string
	for char := graphemes.FromString(text); char.Next(); {
		all = append(all, char.Value())
	}
	return all
}
