package kit

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
)

// CurrentModifiers returns the modifier keys that are held down.
func CurrentModifiers() fyne.KeyModifier {
	if d, ok := fyne.CurrentApp().Driver().(desktop.Driver); ok {
		return d.CurrentKeyModifiers()
	}
	return 0
}

// Clipboard is an in-memory fyne.Clipboard. It lets code replace a field's selection by simulating a paste.
type Clipboard struct{ Text string }

// The modifier keys. Ctrl is the Command key on macOS.
const (
	Ctrl  = fyne.KeyModifierShortcutDefault
	Alt   = fyne.KeyModifierAlt
	Shift = fyne.KeyModifierShift
)

// Content implements fyne.Clipboard.
func (c *Clipboard) Content() string { return c.Text }

// SetContent implements fyne.Clipboard.
func (c *Clipboard) SetContent(text string) { c.Text = text }
