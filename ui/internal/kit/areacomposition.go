package kit

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/theme"

	"tertulia/ui/internal/typeset"
)

// composition is the text that an input method has not finished. It is drawn in place of the selection, but is no part
// of Area.Text.
type composition struct {
	text  string
	caret int // in bytes
}

// SetComposition shows an input method's unfinished text, with the caret at a byte offset. "" removes it.
func (a *Area) SetComposition(text string, caret int) {
	a.composition = composition{text, caret}
	a.show()
}

// shownText returns the text as it is drawn, and the caret's offset in it.
func (a *Area) shownText() (text string, caret int) {
	if a.composition.text == "" {
		return a.Text, a.buffer.Caret()
	}
	from, to := a.Selection()
	return a.Text[:from] + a.composition.text + a.Text[to:], from + a.composition.caret
}

// CaretBox returns the position of the caret within the area, and its height.
func (a *Area) CaretBox() (at fyne.Position, height float32) {
	line, x := a.caret()
	pad, height := theme.InnerPadding(), TextHeight(TextSizeBody)
	return fyne.NewPos(pad+x, pad+float32(line-a.top)*height), height
}

// underlineComposition underlines the part of r that is unfinished. y is the baseline.
func (a *Area) underlineComposition(s *Sketch, r *typeset.Run, x, y float32) {
	from, _ := a.Selection()
	if left, width := a.draft.Part(r, from, from+len(a.composition.text)); width > 0 {
		s.Add(canvas.NewRectangle(theme.Color(theme.ColorNameForeground)), x+left, y+3, width, 1)
	}
}
