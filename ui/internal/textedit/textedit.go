// Package textedit implements an editable text buffer with a caret, a selection and undo. It edits whole
// grapheme clusters, called characters here, and all positions are byte offsets. It is independent of the
// toolkit, fonts and line wrapping.
package textedit

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"tertulia/internal/text/markup"
)

// maxUndoSteps is how far Undo goes back.
const maxUndoSteps = 200

// state is what Undo restores. The selection lies between anchor and caret, which are offsets in bytes.
type state struct {
	text          string
	anchor, caret int
}

// Gesture is the kind of an edit. Consecutive Typed or Erased edits are merged into one undo step.
type Gesture int

// The gestures.
const (
	Other Gesture = iota
	Typed
	Erased
)

// Buffer is a text with a caret and a selection, which are always on character boundaries.
type Buffer struct {
	state
	limitBytes int
	boundaries []int // character boundaries, including both ends of the text
	undo, redo []state
	last       Gesture // kind of the last edit; Other after a caret move
}

// New returns an empty buffer that can grow to limitBytes.
func New(limitBytes int) *Buffer { return &Buffer{limitBytes: limitBytes, boundaries: []int{0}} }

// Text returns the buffer's content.
func (b *Buffer) Text() string { return b.text }

// Caret returns the offset of the insertion point.
func (b *Buffer) Caret() int { return b.caret }

// Anchor returns the end of the selection that stays when the caret moves.
func (b *Buffer) Anchor() int { return b.anchor }

// Selection returns the ends of the selection in order. Both are the caret if nothing is selected.
func (b *Buffer) Selection() (from, to int) { return min(b.anchor, b.caret), max(b.anchor, b.caret) }

// Select sets the anchor and the caret. An offset inside a character is rounded up to its end.
func (b *Buffer) Select(anchor, caret int) {
	b.anchor = b.Next(anchor - 1)
	b.caret = b.Next(caret - 1)
	b.last = Other
}

// Reset replaces the text and clears the undo history. It reports whether all of text fitted.
func (b *Buffer) Reset(text string) (whole bool) {
	b.restore(state{})
	whole = b.Replace(0, 0, text, Other)
	b.undo, b.redo = nil, nil
	return whole
}

// Replace replaces the range [from, to) with as much of text as the limit allows, and puts the caret after
// it. It reports whether all of text fitted.
func (b *Buffer) Replace(from, to int, text string, how Gesture) (whole bool) {
	text = strings.ToValidUTF8(strings.ReplaceAll(text, "\r\n", "\n"), "\ufffd")
	fits := markup.Cut(text, b.limitBytes-len(b.text)+to-from)
	if !slices.Contains(append(markup.Characters(text[:min(len(text), len(fits)+utf8.UTFMax)]), len(text)), len(fits)) {
		fits = "" // not even the first character fits
	}
	if from == to && fits == "" {
		return text == ""
	}
	before, _ := utf8.DecodeLastRuneInString(b.text[:from])
	startsWord := how == Typed && unicode.IsSpace(before)
	if how == Other || how != b.last || startsWord {
		b.undo = append(b.undo[max(len(b.undo)+1-maxUndoSteps, 0):], b.state)
	}
	b.restore(state{text: b.text[:from] + fits + b.text[to:]})
	b.Select(from+len(fits), from+len(fits))
	b.redo, b.last = nil, how
	return fits == text
}

func (b *Buffer) restore(s state) {
	b.state, b.last = s, Other
	b.boundaries = append(markup.Characters(s.text), len(s.text))
}

// Typing reports whether the last change was typed or erased, and the caret has not moved since.
func (b *Buffer) Typing() bool { return b.last != Other }

// CanUndo reports whether Undo would change something.
func (b *Buffer) CanUndo() bool { return len(b.undo) > 0 }

// CanRedo reports whether Redo would change something.
func (b *Buffer) CanRedo() bool { return len(b.redo) > 0 }

// Undo reverts the last change.
func (b *Buffer) Undo() { b.popHistory(&b.undo, &b.redo) }

// Redo reverts the last Undo.
func (b *Buffer) Redo() { b.popHistory(&b.redo, &b.undo) }

func (b *Buffer) popHistory(from, to *[]state) {
	if n := len(*from) - 1; n >= 0 {
		*to = append(*to, b.state)
		b.restore((*from)[n])
		*from = (*from)[:n]
	}
}

// Next returns the first character boundary after at, or the end of the text.
func (b *Buffer) Next(at int) int {
	i, _ := slices.BinarySearch(b.boundaries, at+1)
	return b.boundaries[min(i, len(b.boundaries)-1)]
}

// Previous returns the last character boundary before at, or 0.
func (b *Buffer) Previous(at int) int {
	i, _ := slices.BinarySearch(b.boundaries, at)
	return b.boundaries[max(i-1, 0)]
}

// class is a category of characters. A word is a sequence of characters of one class.
type class int

const (
	space class = iota
	letter
	sign
)

// classAt returns the class of the character at an offset.
func (b *Buffer) classAt(at int) class {
	switch r, _ := utf8.DecodeRuneInString(b.text[at:]); {
	case unicode.IsSpace(r):
		return space
	case unicode.IsLetter(r) || unicode.IsNumber(r) || r == '\'' || r == '’':
		return letter
	}
	return sign
}

// end skips forward over characters of class c and returns the offset reached.
func (b *Buffer) end(at int, c class) int {
	for at < len(b.text) && b.classAt(at) == c {
		at = b.Next(at)
	}
	return at
}

// start skips backward over characters of class c and returns the offset reached.
func (b *Buffer) start(at int, c class) int {
	for at > 0 && b.classAt(b.Previous(at)) == c {
		at = b.Previous(at)
	}
	return at
}

// NextWord returns the end of the first word after at.
func (b *Buffer) NextWord(at int) int {
	at = b.end(at, space)
	return b.end(at, b.classAt(at))
}

// PreviousWord returns the start of the last word before at.
func (b *Buffer) PreviousWord(at int) int {
	at = b.start(at, space)
	return b.start(at, b.classAt(b.Previous(at)))
}

// Word returns the range of the word at an offset, or of the last word at the end of the text.
func (b *Buffer) Word(at int) (from, to int) {
	at = min(at, b.Previous(len(b.text)))
	return b.start(at, b.classAt(at)), b.end(at, b.classAt(at))
}

// Paragraph returns the range between the line breaks that surround at.
func (b *Buffer) Paragraph(at int) (from, to int) {
	rest, _, _ := strings.Cut(b.text[at:], "\n")
	return strings.LastIndexByte(b.text[:at], '\n') + 1, at + len(rest)
}
