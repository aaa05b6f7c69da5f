package kit

import (
	"fyne.io/fyne/v2"

	"tertulia/internal/locale/phrase"
)

// maxCaptionBytes exceeds the message size limit, so that an overlong caption is rejected rather than
// truncated.
const maxCaptionBytes = 128 << 10

// CaptionEntry is where a caption is written. Enter sends, Shift+Enter breaks the line.
type CaptionEntry struct {
	Area
	OnPaste func(from fyne.Clipboard, field func(fyne.Shortcut))
}

// NewCaptionEntry returns a field that contains text, with the cursor at its end.
func NewCaptionEntry(text string) *CaptionEntry {
	e := &CaptionEntry{}
	e.Init(e, 2, 2, maxCaptionBytes)
	e.PlaceHolder = Tr(phrase.Caption)
	e.SetText(text)
	return e
}

// TypedKey implements fyne.Focusable.
func (e *CaptionEntry) TypedKey(k *fyne.KeyEvent) {
	enter := k.Name == fyne.KeyReturn || k.Name == fyne.KeyEnter
	submits := enter && CurrentModifiers()&Shift == 0
	if k.Name == fyne.KeyEscape || submits {
		ForwardKey(e, k)
		return
	}
	e.Area.TypedKey(k)
}

// TypedShortcut implements fyne.Shortcutable.
func (e *CaptionEntry) TypedShortcut(s fyne.Shortcut) {
	if isCtrlEnter(s) {
		ForwardKey(e, &fyne.KeyEvent{Name: fyne.KeyReturn})
		return
	}
	if paste, ok := s.(*fyne.ShortcutPaste); ok {
		e.OnPaste(paste.Clipboard, e.Area.TypedShortcut)
		return
	}
	e.Area.TypedShortcut(s)
}
