package composer

import (
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/internal/locale/phrase"
	"tertulia/internal/markup"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/typeset"
)

// Limits of the composer.
const (
	MaxComposerBytes = 16 << 10 // the toolkit takes 86 ms a key at 64 KiB
	maxComposerLines = 7        // then it scrolls
	nearComposerEnd  = 1 << 10  // so many bytes before the limit it begins to count
)

// Field is where a message is written. Enter sends, Shift+Enter breaks the line.
type Field struct {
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
	Completion *completion
}

// newField returns an empty field.
func newField() *Field {
	c := &Field{modifiers: kit.CurrentModifiers, rows: 1}
	c.MultiLine = true
	c.Wrapping = fyne.TextWrapWord
	c.SetPlaceHolder(kit.Tr(phrase.Write))
	c.ExtendBaseWidget(c)
	c.SetMinRowsVisible(1)
	c.OnChanged = c.changed
	c.Completion = newCompletion(c)
	c.OnCursorChanged = c.Completion.follow
	return c
}

// TypedKey implements fyne.Focusable.
func (c *Field) TypedKey(e *fyne.KeyEvent) {
	if (c.modifiers() == 0 || e.Name == fyne.KeyTab) && c.Completion.List.takes(e.Name) {
		return
	}
	switch e.Name {
	case fyne.KeyReturn, fyne.KeyEnter:
		if c.modifiers()&fyne.KeyModifierShift == 0 {
			c.send()
			return
		}
		if len(c.Text) >= MaxComposerBytes {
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
func (c *Field) AcceptsTab() bool { return c.Completion.List.Visible() }

// TypedRune implements fyne.Focusable.
func (c *Field) TypedRune(r rune) {
	c.Entry.TypedRune(r)
	c.Completion.typed(r)
	if c.OnTyped != nil {
		c.OnTyped()
	}
}

// TypedShortcut implements fyne.Shortcutable.
func (c *Field) TypedShortcut(s fyne.Shortcut) {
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
var emphasisKeys = map[desktop.CustomShortcut]markup.Emphasis{
	{KeyName: fyne.KeyB, Modifier: fyne.KeyModifierShortcutDefault}: markup.Bold,
	{KeyName: fyne.KeyI, Modifier: fyne.KeyModifierShortcutDefault}: markup.Italic,
}

// emphasize puts marks around the words that are selected, or takes them away.
// Where none are, the cursor then stands between two marks.
func (c *Field) emphasize(e markup.Emphasis) {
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
	for range markup.MarkLength(e) {
		if nothing {
			c.Entry.TypedKey(&fyne.KeyEvent{Name: fyne.KeyLeft})
		}
	}
}

// emphasized is words with the marks of e around them, or without.
func emphasized(words string, e markup.Emphasis) string {
	n := markup.MarkLength(e)
	inner := strings.Trim(words, "*")
	stars := strings.Index(words, inner)
	if inner != "" && len(words) == len(inner)+2*stars && markup.EmphasisOf('*', stars)&e != 0 {
		return words[n : len(words)-n]
	}
	return strings.Repeat("*", n) + words + strings.Repeat("*", n)
}

// insert writes text at the cursor, in the place of what is selected.
func (c *Field) insert(text string) {
	c.Entry.TypedShortcut(&fyne.ShortcutPaste{Clipboard: &kit.Clipboard{Text: text}})
}

// Fill puts in what was being written, with the cursor behind it.
func (c *Field) Fill(text string) {
	c.SetText(text)
	c.Entry.TypedKey(&fyne.KeyEvent{Name: fyne.KeyPageDown})
	c.Completion.List.set(nil)
}

func (c *Field) send() {
	text := strings.TrimSpace(c.Text)
	if text == "" || c.Disabled() {
		return
	}
	c.SetText("")
	c.OnSend(text)
}

func (c *Field) changed(text string) {
	if len(text) > MaxComposerBytes {
		c.SetText(markup.Cut(text, MaxComposerBytes))
		c.OnTooLong()
		return
	}
	c.grow()
	c.Completion.follow()
	if c.OnLeft == nil {
		return
	}
	if left := MaxComposerBytes - len(text); left <= nearComposerEnd {
		c.OnLeft(left)
	} else {
		c.OnLeft(-1)
	}
}

// Resize implements fyne.CanvasObject.
func (c *Field) Resize(size fyne.Size) {
	c.Entry.Resize(size)
	c.grow()
}

// grow makes room for the lines written, up to a limit.
func (c *Field) grow() {
	rows := 1
	if width := c.Size().Width - 2*theme.InnerPadding() - 4; width > 0 && c.Text != "" {
		// More text than this fills the composer at any width.
		lines, _ := typeset.Wrap(markup.Cut(c.Text, 2048), width, kit.TextSizeBody)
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
