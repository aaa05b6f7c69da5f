package kit

import (
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
)

// Typeahead holds keyboard input while it is unknown which widget must get it.
type Typeahead []keystroke

// keystroke has exactly one field set.
type keystroke struct {
	char     rune
	key      *fyne.KeyEvent
	shortcut fyne.Shortcut
	click    func()
}

// AddRune adds a character.
func (t *Typeahead) AddRune(r rune) { *t = append(*t, keystroke{char: r}) }

// AddShortcut adds a shortcut.
func (t *Typeahead) AddShortcut(s fyne.Shortcut) { *t = append(*t, keystroke{shortcut: s}) }

// AddClick adds what a click of the mouse does, so that it takes effect after the keys that came before it.
func (t *Typeahead) AddClick(do func()) { *t = append(*t, keystroke{click: do}) }

// ClickHolder is a widget that can delay its keys, such as the composer. A click must then wait behind those keys.
type ClickHolder interface {
	// AfterHeldKeys calls do once the held input has been handled, or at once if there is none.
	AfterHeldKeys(do func())
}

// AddKey adds a key. Shift+Enter becomes a line break, because Shift is not held any more when the key is replayed.
func (t *Typeahead) AddKey(e *fyne.KeyEvent) {
	driver, isDesktop := fyne.CurrentApp().Driver().(desktop.Driver)
	if isEnter(e) && isDesktop && driver.CurrentKeyModifiers()&fyne.KeyModifierShift != 0 {
		t.AddRune('\n')
		return
	}
	*t = append(*t, keystroke{key: e})
}

func isEnter(e *fyne.KeyEvent) bool { return e.Name == fyne.KeyReturn || e.Name == fyne.KeyEnter }

// Replay empties t, and passes each keystroke to the widget that has the focus at that moment.
func (t *Typeahead) Replay(focused func() fyne.Focusable) {
	all := *t
	*t = nil
	for _, k := range all {
		to := focused()
		takesShortcuts, _ := to.(fyne.Shortcutable)
		holder, _ := to.(ClickHolder)
		switch {
		case k.click != nil && holder != nil:
			holder.AfterHeldKeys(k.click)
		case k.click != nil:
			k.click()
		case to == nil:
		case k.key != nil:
			to.TypedKey(k.key)
		case k.shortcut == nil:
			to.TypedRune(k.char)
		case takesShortcuts != nil:
			takesShortcuts.TypedShortcut(k.shortcut)
		}
	}
}

// TakeText removes the keystrokes up to the first click. It returns their text as one line, with a leading space so that
// the caller can append it to other text.
func (t *Typeahead) TakeText() string {
	var text strings.Builder
	for len(*t) > 0 && (*t)[0].click == nil {
		k := (*t)[0]
		*t = (*t)[1:]
		if k.char != 0 {
			text.WriteRune(k.char)
		} else if k.key != nil && isEnter(k.key) {
			text.WriteByte(' ')
		}
	}
	if text.Len() == 0 {
		return ""
	}
	return " " + strings.Join(strings.Fields(text.String()), " ")
}
