package composer

import (
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"

	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/kit"
)

// Limits of the composer.
const (
	MaxComposerBytes = 16 << 10 // limited because each keystroke lays out all lines
	maxComposerLines = 7        // visible lines; longer text scrolls
	nearComposerEnd  = 1 << 10  // the counter appears this many bytes before the limit
)

// Field is where a message is written. Enter sends, Shift+Enter breaks the line.
type Field struct {
	kit.Area

	// OnSend receives the trimmed text, which is never empty.
	OnSend func(text string)
	// OnTyped is called for every typed character.
	OnTyped func()
	// OnPage receives the keys that page the message list, step through hits or open a message's menu.
	OnPage func(*fyne.KeyEvent)
	// OnEscape is called for the Escape key.
	OnEscape func()
	// OnEditLast is called when Up is pressed in an empty field.
	OnEditLast func()
	// OnShortcut lets the window handle a shortcut before the text area does. It reports whether it handled
	// the shortcut.
	OnShortcut func(fyne.Shortcut) bool
	// OnCopy handles the copy shortcut when no text is selected in the field.
	OnCopy func(fyne.Clipboard) bool
	// OnPaste intercepts pasting, and calls field to paste text normally. It may be nil.
	OnPaste func(from fyne.Clipboard, field func(fyne.Shortcut))
	// OnLink is called to make a link of the selected text.
	OnLink func()

	Completion *completion

	onMention     func()      // called after "@" was typed; may be nil
	record        func()      // starts or stops a voice recording; may be nil
	sendRecording func() bool // sends the room's voice recording, if it has one; may be nil
	sending       bool        // the text is being removed in order to be sent

	isHolding bool // keys go to held; see Editor.HoldKeys
	held      kit.Typeahead
}

// newField returns an empty field.
func newField() *Field {
	c := &Field{}
	c.Init(c, 1, maxComposerLines, MaxComposerBytes)
	c.PlaceHolder, c.Completion = kit.Tr(phrase.Write), newCompletion(c)
	c.OnMoved, c.MoreItems = c.Completion.update, c.formatMenu
	return c
}

// TypedKey implements fyne.Focusable.
func (c *Field) TypedKey(e *fyne.KeyEvent) {
	if c.isHolding {
		c.held.AddKey(e)
		return
	}
	if (c.Modifiers() == 0 || e.Name == fyne.KeyTab) && c.Completion.List.handleKey(e.Name) {
		return
	}
	switch e.Name {
	case fyne.KeyReturn, fyne.KeyEnter:
		if c.Modifiers()&fyne.KeyModifierShift == 0 {
			c.send()
			return
		}
	case fyne.KeyPageUp, fyne.KeyPageDown, desktop.KeyMenu, fyne.KeyF10, fyne.KeyF3:
		c.OnPage(e)
		return
	case fyne.KeyEscape:
		c.OnEscape()
		return
	case fyne.KeyEnd:
		if c.Text == "" && c.OnPage != nil {
			c.OnPage(e)
			return
		}
	case fyne.KeyUp:
		if c.Text == "" && !c.Disabled() {
			c.OnEditLast()
			return
		}
	}
	c.Area.TypedKey(e)
}

// AcceptsTab implements fyne.Tabbable. The field consumes Tab only while suggestions are shown. Otherwise Tab
// moves the focus, so that keyboard users can leave the composer.
func (c *Field) AcceptsTab() bool { return c.Completion.List.Visible() }

// TypedRune implements fyne.Focusable.
func (c *Field) TypedRune(r rune) {
	if c.isHolding {
		c.held.AddRune(r)
		return
	}
	c.Area.TypedRune(r)
	c.Completion.typed(r)
	if r == '@' && c.onMention != nil {
		c.onMention()
	}
	if c.OnTyped != nil {
		c.OnTyped()
	}
}

// TypedShortcut implements fyne.Shortcutable.
func (c *Field) TypedShortcut(s fyne.Shortcut) {
	if c.isHolding {
		c.held.AddShortcut(s)
		return
	}
	key, ok := s.(*desktop.CustomShortcut)
	if from, _ := c.Selection(); ok && key.KeyName == fyne.KeyEnd && from < len(c.Text) { // move to the end of the text before scrolling the list
		c.Area.TypedShortcut(s)
		return
	}
	if ok && c.formatBy(*key) || c.OnShortcut(s) {
		return
	}
	switch s := s.(type) {
	case *fyne.ShortcutPaste:
		if c.OnPaste != nil {
			c.OnPaste(s.Clipboard, c.Area.TypedShortcut)
			return
		}
	case *fyne.ShortcutCopy:
		if c.SelectedText() == "" && c.OnCopy(s.Clipboard) {
			return
		}
	}
	c.Area.TypedShortcut(s)
}

// Fill replaces the text and puts the cursor at its end, without showing suggestions.
func (c *Field) Fill(text string) {
	c.SetText(text)
	c.Completion.List.set(nil)
}

func (c *Field) send() {
	c.EndWord()
	if c.sendRecording != nil && !c.Disabled() && c.sendRecording() {
		return
	}
	text := strings.TrimSpace(c.Text)
	if text == "" || c.Disabled() {
		return
	}
	c.sending = true
	c.SetText("")
	c.sending = false
	c.OnSend(text)
}
