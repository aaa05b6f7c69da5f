package ui

import (
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"
)

// Limits of the composer.
const (
	maxComposerBytes = 16 << 10 // the toolkit takes 86 ms a key at 64 KiB
	maxComposerLines = 7        // then it scrolls
	nearComposerEnd  = 1 << 10  // so many bytes before the limit it begins to count
)

// composer is where a message is written. Enter sends, Shift+Enter breaks the line.
type composer struct {
	widget.Entry

	// OnSend receives what was written, without space around it, never "".
	OnSend func(text string)
	// OnTyped is called for every key that writes.
	OnTyped func()
	// OnLeft is called with how many bytes still fit, near the limit; else -1.
	OnLeft func(bytes int)
	// OnTooLong is called when text beyond the limit was dropped.
	OnTooLong func()
	// OnGrow is called when the composer wants another height.
	OnGrow func()
	// OnPage receives the keys that page the message list or open a message's menu.
	OnPage func(*fyne.KeyEvent)
	// OnEscape is called for the Escape key.
	OnEscape func()
	// OnEditLast is called for the key up where nothing is written.
	OnEditLast func()
	// OnShortcut is offered every shortcut first; true means that it was one
	// of the window's.
	OnShortcut func(fyne.Shortcut) bool
	// OnCopy is called when nothing of the text is selected.
	OnCopy func(fyne.Clipboard) bool
	// OnPaste gets what is pasted, and hands text on to field. It may be nil.
	OnPaste func(from fyne.Clipboard, field func(fyne.Shortcut))

	modifiers  func() fyne.KeyModifier
	rows       int
	completion *completion
}

func newComposer() *composer {
	c := &composer{modifiers: currentModifiers, rows: 1}
	c.MultiLine = true
	c.Wrapping = fyne.TextWrapWord
	c.SetPlaceHolder(tr(textWrite))
	c.ExtendBaseWidget(c)
	c.SetMinRowsVisible(1)
	c.OnChanged = c.changed
	c.completion = newCompletion(c)
	c.OnCursorChanged = c.completion.follow
	return c
}

func currentModifiers() fyne.KeyModifier {
	if d, ok := fyne.CurrentApp().Driver().(desktop.Driver); ok {
		return d.CurrentKeyModifiers()
	}
	return 0
}

// TypedKey implements fyne.Focusable.
func (c *composer) TypedKey(e *fyne.KeyEvent) {
	if (c.modifiers() == 0 || e.Name == fyne.KeyTab) && c.completion.list.takes(e.Name) {
		return
	}
	switch e.Name {
	case fyne.KeyReturn, fyne.KeyEnter:
		if c.modifiers()&fyne.KeyModifierShift == 0 {
			c.send()
			return
		}
		if len(c.Text) >= maxComposerBytes {
			c.OnTooLong()
			return
		}
	case fyne.KeyPageUp, fyne.KeyPageDown, desktop.KeyMenu, fyne.KeyF10:
		c.OnPage(e)
		return
	case fyne.KeyEscape:
		c.OnEscape()
		return
	case fyne.KeyUp:
		if c.Text == "" && !c.Disabled() {
			c.OnEditLast()
			return
		}
	}
	c.Entry.TypedKey(e)
	c.grow()
}

// AcceptsTab implements fyne.Tabbable: Tab leads on from the composer, as from
// every other field; else nobody without a mouse would get out of it. Only a suggestion takes it.
func (c *composer) AcceptsTab() bool { return c.completion.list.Visible() }

// TypedRune implements fyne.Focusable.
func (c *composer) TypedRune(r rune) {
	c.Entry.TypedRune(r)
	c.completion.typed(r)
	if c.OnTyped != nil {
		c.OnTyped()
	}
}

// TypedShortcut implements fyne.Shortcutable.
func (c *composer) TypedShortcut(s fyne.Shortcut) {
	if c.OnShortcut(s) {
		return
	}
	switch s := s.(type) {
	case *desktop.CustomShortcut:
		if e := emphasisKeys[*s]; e != 0 {
			c.emphasize(e)
			return
		}
	case *fyne.ShortcutPaste:
		if c.OnPaste != nil {
			c.OnPaste(s.Clipboard, c.Entry.TypedShortcut)
			return
		}
	case *fyne.ShortcutCopy:
		if c.SelectedText() == "" && c.OnCopy(s.Clipboard) {
			return
		}
	}
	c.Entry.TypedShortcut(s)
}

// emphasisKeys make words stand out.
var emphasisKeys = map[desktop.CustomShortcut]emphasis{
	{KeyName: fyne.KeyB, Modifier: fyne.KeyModifierShortcutDefault}: bold,
	{KeyName: fyne.KeyI, Modifier: fyne.KeyModifierShortcutDefault}: italic,
}

// emphasize puts marks around the words that are selected, or takes them away.
// Where none are, the cursor then stands between two marks.
func (c *composer) emphasize(e emphasis) {
	if c.Disabled() {
		return
	}
	lines := strings.Split(c.SelectedText(), "\n")
	for i, line := range lines {
		if words := strings.TrimSpace(line); words != "" || len(lines) == 1 {
			lines[i] = strings.Replace(line, words, emphasized(words, e), 1)
		}
	}
	nothing := c.SelectedText() == ""
	c.insert(strings.Join(lines, "\n"))
	for range markLength(e) {
		if nothing {
			c.Entry.TypedKey(&fyne.KeyEvent{Name: fyne.KeyLeft})
		}
	}
}

// emphasized is words with the marks of e around them, or without.
func emphasized(words string, e emphasis) string {
	n := markLength(e)
	inner := strings.Trim(words, "*")
	stars := strings.Index(words, inner)
	if inner != "" && len(words) == len(inner)+2*stars && emphasisOf('*', stars)&e != 0 {
		return words[n : len(words)-n]
	}
	return strings.Repeat("*", n) + words + strings.Repeat("*", n)
}

// insert writes text at the cursor, in the place of what is selected.
func (c *composer) insert(text string) {
	c.Entry.TypedShortcut(&fyne.ShortcutPaste{Clipboard: &draftClip{text}})
}

// draftClip is a clipboard of our own: pasting is the only way to put text in the
// place of what is selected.
type draftClip struct{ text string }

// Content implements fyne.Clipboard.
func (c *draftClip) Content() string { return c.text }

// SetContent implements fyne.Clipboard.
func (c *draftClip) SetContent(text string) { c.text = text }

// fill puts in what was being written, with the cursor behind it.
func (c *composer) fill(text string) {
	c.SetText(text)
	c.Entry.TypedKey(&fyne.KeyEvent{Name: fyne.KeyPageDown})
	c.completion.list.set(nil)
}

func (c *composer) send() {
	text := strings.TrimSpace(c.Text)
	if text == "" || c.Disabled() {
		return
	}
	c.SetText("")
	c.OnSend(text)
}

func (c *composer) changed(text string) {
	if len(text) > maxComposerBytes {
		c.SetText(cut(text, maxComposerBytes))
		c.OnTooLong()
		return
	}
	c.grow()
	c.completion.follow()
	if c.OnLeft == nil {
		return
	}
	if left := maxComposerBytes - len(text); left <= nearComposerEnd {
		c.OnLeft(left)
	} else {
		c.OnLeft(-1)
	}
}

// Resize implements fyne.CanvasObject.
func (c *composer) Resize(size fyne.Size) {
	c.Entry.Resize(size)
	c.grow()
}

// grow makes room for the lines written, up to a limit.
func (c *composer) grow() {
	rows := 1
	if width := c.Size().Width - 2*theme.InnerPadding() - 4; width > 0 && c.Text != "" {
		// More text than this fills the composer at any width.
		lines, _ := wrap(cut(c.Text, 2048), width, textSizeBody)
		rows = min(max(len(lines), 1), maxComposerLines)
	}
	if rows == c.rows {
		return
	}
	c.rows = rows
	c.SetMinRowsVisible(rows)
	if c.OnGrow != nil {
		c.OnGrow()
	}
}
