package files

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/widget"

	"tertulia/ui/internal/kit"
)

// progress shows how far the files are sent. It has the focus meanwhile, because the toolkit pastes nothing into the
// disabled caption.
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
func (p *progress) TypedKey(e *fyne.KeyEvent) { kit.PassOn(p, e) }

// TypedShortcut implements fyne.Shortcutable.
func (p *progress) TypedShortcut(s fyne.Shortcut) { p.caption.TypedShortcut(s) }
