package files

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/widget"

	"tertulia/ui/internal/kit"
)

// progress is the progress bar shown while files are sent. It takes the focus and forwards shortcuts, because
// Fyne does not deliver a paste to the disabled caption field.
type progress struct {
	widget.ProgressBar
	caption *kit.CaptionEntry
}

// FocusGained implements fyne.Focusable.
func (*progress) FocusGained() {}

// FocusLost implements fyne.Focusable.
func (*progress) FocusLost() {}

// TypedRune implements fyne.Focusable.
func (*progress) TypedRune(rune) {}

// TypedKey implements fyne.Focusable.
func (p *progress) TypedKey(e *fyne.KeyEvent) { kit.ForwardKey(p, e) }

// TypedShortcut implements fyne.Shortcutable.
func (p *progress) TypedShortcut(s fyne.Shortcut) { p.caption.TypedShortcut(s) }
