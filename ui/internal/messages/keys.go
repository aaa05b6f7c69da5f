package messages

import (
	"fyne.io/fyne/v2"

	"tertulia/ui/internal/kit"
)

// FocusGained implements fyne.Focusable.
func (l *List) FocusGained() {}

// FocusLost implements fyne.Focusable.
func (l *List) FocusLost() {}

// TypedRune implements fyne.Focusable.
func (l *List) TypedRune(r rune) {
	if r == ' ' && l.Several.Active() {
		l.Several.toggleLit()
	} else if l.OnTyped != nil {
		l.OnTyped(r)
	}
}

// TypedShortcut implements fyne.Shortcutable.
func (l *List) TypedShortcut(s fyne.Shortcut) {
	if c, ok := s.(*fyne.ShortcutCopy); ok {
		l.Copy(c.Clipboard)
		return
	}
	if l.OnShortcut != nil {
		l.OnShortcut(s)
	}
}

// Copy copies the selection to the clipboard and reports whether there was anything to copy.
func (l *List) Copy(to fyne.Clipboard) bool {
	text := l.SelectedText()
	if l.Several.Active() {
		text = l.Several.text()
	}
	if text != "" {
		to.SetContent(text)
	}
	return text != ""
}

// TypedKey implements fyne.Focusable. Navigation keys scroll the list.
func (l *List) TypedKey(e *fyne.KeyEvent) {
	if l.Several.key(e.Name) {
		return
	}
	const line = 40
	page := l.Size().Height - line
	switch e.Name {
	case fyne.KeyUp:
		l.ScrollBy(line)
	case fyne.KeyDown:
		l.ScrollBy(-line)
	case fyne.KeyPageUp:
		l.ScrollBy(page)
	case fyne.KeyPageDown:
		l.ScrollBy(-page)
	case fyne.KeyHome:
		if l.Older && l.OnHome != nil {
			l.OnHome()
			return
		}
		l.Jump(0)
	case fyne.KeyEnd:
		if !l.newer {
			l.PinToEnd()
		}
		if l.OnEnd != nil {
			l.OnEnd()
		} else if l.newer {
			l.Jump(len(l.Rows) - 1)
		}
	case fyne.KeyF3:
		kit.ForwardKey(l, e)
	case fyne.KeyEscape:
		if l.OnEscape != nil {
			l.OnEscape()
		}
	}
}
