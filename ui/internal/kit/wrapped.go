package kit

import (
	"fyne.io/fyne/v2"

	"tertulia/ui/internal/textedit"
)

// maxWrappedRows is how high a WrappedEntry grows before it scrolls.
const maxWrappedRows = 8

// WrappedEntry is a dialog field for one long sentence. It wraps and grows with its text, and Enter submits
// instead of inserting a line break.
type WrappedEntry struct {
	Area
	OnSubmitted func() // called for Enter
}

// NewWrappedEntry returns a field with a text.
func NewWrappedEntry(text string) *WrappedEntry {
	e := &WrappedEntry{}
	e.Init(e, 1, maxWrappedRows, maxCaptionBytes)
	e.SetText(text)
	return e
}

// TypedRune implements fyne.Focusable. Emoticons stay as they are typed.
func (e *WrappedEntry) TypedRune(r rune) {
	from, to := e.Selection()
	e.write(from, to, string(r), textedit.Typed)
}

// TypedKey implements fyne.Focusable.
func (e *WrappedEntry) TypedKey(k *fyne.KeyEvent) {
	switch k.Name {
	case fyne.KeyReturn, fyne.KeyEnter:
		e.OnSubmitted()
	case fyne.KeyEscape, fyne.KeyPageUp, fyne.KeyPageDown:
		ForwardKey(e, k)
	default:
		e.Area.TypedKey(k)
	}
}

// FocusGained implements fyne.Focusable.
func (e *WrappedEntry) FocusGained() {
	e.Area.FocusGained()
	followFocus(e, labelHeight())
}

// Scrolled implements fyne.Scrollable. If all the text is visible, the wheel scrolls the enclosing dialog
// instead.
func (e *WrappedEntry) Scrolled(ev *fyne.ScrollEvent) { e.scrolled(e, ev) }

// scrolled implements Scrolled for the widget self, which is e or embeds it.
func (e *WrappedEntry) scrolled(self fyne.CanvasObject, ev *fyne.ScrollEvent) {
	if s := sheetOf(self); s != nil && len(e.lines().Lines) <= e.Rows {
		s.scroll.Scrolled(ev)
		return
	}
	e.Area.Scrolled(ev)
}
