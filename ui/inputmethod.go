package ui

import (
	"image"

	"fyne.io/fyne/v2"

	"tertulia/internal/inputmethod"
	"tertulia/ui/internal/kit"
)

// textArea is a widget that embeds a kit.Area.
type textArea interface {
	fyne.CanvasObject
	CaretBox() (fyne.Position, float32)
	SetComposition(text string, caret int)
}

// textEntry is a widget that embeds the toolkit's entry.
type textEntry interface {
	fyne.CanvasObject
	CursorPosition() fyne.Position
}

// attachInputMethod calls Config.AttachInputMethod once.
func (w *Window) attachInputMethod() {
	if attach := w.config.AttachInputMethod; attach != nil && !w.unopened {
		w.config.AttachInputMethod = nil
		attach(w.win, w.textField)
	}
}

// textField implements inputmethod.Router.Field.
func (w *Window) textField(startsText bool) *inputmethod.Field {
	canvas := w.win.Canvas()
	typesIntoComposer := canvas.Focused() == nil || canvas.Focused() == w.room.List
	mayWrite := w.atRoom() && !w.room.Editor.Field.Disabled()
	if startsText && typesIntoComposer && mayWrite {
		canvas.Focus(w.room.Editor.Field)
	}
	switch focused := canvas.Focused().(type) {
	case textArea:
		at, height := focused.CaretBox()
		return &inputmethod.Field{
			Caret: w.pixelsOf(focused, at, height),
			Show:  func(c inputmethod.Composition) { focused.SetComposition(c.Text, c.Caret) },
		}
	case textEntry:
		if entry, isPlain := focused.(*kit.Entry); !isPlain || !entry.Password { // an input method may store what it sees
			height := kit.TextHeight(kit.TextSizeBody)
			return &inputmethod.Field{Caret: w.pixelsOf(focused, focused.CursorPosition(), height)}
		}
	}
	return nil
}

// pixelsOf returns the place of a caret in the window, given its position within a widget.
func (w *Window) pixelsOf(widget fyne.CanvasObject, at fyne.Position, height float32) image.Rectangle {
	top := w.app.Driver().AbsolutePositionForObject(widget).Add(at)
	canvas := w.win.Canvas()
	return image.Rectangle{
		Min: image.Pt(canvas.PixelCoordinateForPosition(top)),
		Max: image.Pt(canvas.PixelCoordinateForPosition(top.AddXY(1, height))),
	}
}
