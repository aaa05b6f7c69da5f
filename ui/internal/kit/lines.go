package kit

import "fyne.io/fyne/v2"

// minLinesRows is the least height of a LinesEntry.
const minLinesRows = 4

// LinesEntry is a dialog field for several lines. Enter breaks the line, and Ctrl+Enter submits the dialog.
type LinesEntry struct{ WrappedEntry }

// NewLinesEntry returns a field with a text.
func NewLinesEntry(text string) *LinesEntry {
	e := &LinesEntry{}
	e.Init(e, minLinesRows, maxWrappedRows, maxCaptionBytes)
	e.OnSubmitted = func() { e.TypedRune('\n') }
	e.SetText(text)
	return e
}

// TypedKey implements fyne.Focusable.
func (e *LinesEntry) TypedKey(k *fyne.KeyEvent) {
	if k.Name == fyne.KeyEscape {
		ForwardKey(e, k)
		return
	}
	e.WrappedEntry.TypedKey(k)
}

// TypedShortcut implements fyne.Shortcutable.
func (e *LinesEntry) TypedShortcut(s fyne.Shortcut) {
	if isCtrlEnter(s) {
		ForwardKey(e, &fyne.KeyEvent{Name: fyne.KeyReturn})
		return
	}
	e.WrappedEntry.TypedShortcut(s)
}

// FocusGained implements fyne.Focusable.
func (e *LinesEntry) FocusGained() {
	e.Area.FocusGained()
	followFocus(e, labelHeight())
}

// Scrolled implements fyne.Scrollable, like [WrappedEntry.Scrolled].
func (e *LinesEntry) Scrolled(ev *fyne.ScrollEvent) { e.scrolled(e, ev) }
