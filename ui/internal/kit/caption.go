package kit

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/widget"

	"tertulia/internal/locale/phrase"
)

// CaptionEntry is where a caption is written. Enter sends, Shift+Enter breaks the line.
type CaptionEntry struct {
	widget.Entry
	OnPaste func(from fyne.Clipboard, field func(fyne.Shortcut))
}

// NewCaptionEntry returns a field with a text, and the cursor behind it.
func NewCaptionEntry(text string) *CaptionEntry {
	e := &CaptionEntry{}
	e.MultiLine, e.Wrapping, e.PlaceHolder = true, fyne.TextWrapWord, Tr(phrase.Caption)
	e.ExtendBaseWidget(e)
	e.SetMinRowsVisible(2)
	e.SetText(text)
	e.Entry.TypedKey(&fyne.KeyEvent{Name: fyne.KeyPageDown})
	return e
}

// AcceptsTab implements fyne.Tabbable.
func (e *CaptionEntry) AcceptsTab() bool { return false }

// TypedKey implements fyne.Focusable.
func (e *CaptionEntry) TypedKey(k *fyne.KeyEvent) {
	if enter := k.Name == fyne.KeyReturn || k.Name == fyne.KeyEnter; k.Name == fyne.KeyEscape || enter && CurrentModifiers()&Shift == 0 {
		PassOn(e, k)
		return
	}
	e.Entry.TypedKey(k)
}

// TypedShortcut implements fyne.Shortcutable.
func (e *CaptionEntry) TypedShortcut(s fyne.Shortcut) {
	if isCtrlEnter(s) {
		PassOn(e, &fyne.KeyEvent{Name: fyne.KeyReturn})
		return
	}
	if paste, ok := s.(*fyne.ShortcutPaste); ok {
		e.OnPaste(paste.Clipboard, e.Entry.TypedShortcut)
		return
	}
	e.Entry.TypedShortcut(s)
}
