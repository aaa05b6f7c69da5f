package composer

import (
	"slices"
	"strings"
	"testing"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/test"
)

func TestCtrlBAndCtrlIToggleMarkupAroundSelection(t *testing.T) {
	test.NewTempApp(t)
	c := newField()
	test.NewTempWindow(t, c).Resize(fyne.NewSize(400, 200))
	c.OnShortcut = func(fyne.Shortcut) bool { return false }
	key := func(name fyne.KeyName) {
		c.TypedShortcut(&desktop.CustomShortcut{KeyName: name, Modifier: fyne.KeyModifierShortcutDefault})
	}
	all := func(text string) {
		c.SetText(text)
		c.TypedShortcut(&fyne.ShortcutSelectAll{})
	}
	for _, step := range []struct {
		key        fyne.KeyName
		text, want string
	}{
		{fyne.KeyB, "words", "**words**"},
		{fyne.KeyB, "**words**", "words"},
		{fyne.KeyI, "**words**", "***words***"},
		{fyne.KeyI, "***words***", "**words**"},
		{fyne.KeyB, "***words***", "*words*"},
		{fyne.KeyI, " some words ", " *some words* "},
		{fyne.KeyB, "two\n\nlines", "**two**\n\n**lines**"},
	} {
		all(step.text)
		if key(step.key); c.Text != step.want {
			t.Errorf("Ctrl+%s makes %q of %q, want %q", step.key, c.Text, step.text, step.want)
		}
	}
	c.SetText("")
	key(fyne.KeyB)
	test.Type(c, "now")
	if c.Text != "**now**" {
		t.Errorf("typing after Ctrl+B gives %q", c.Text)
	}
}

func TestCopyUsesMessageListSelectionIfComposerHasNone(t *testing.T) {
	test.NewTempApp(t)
	c := newField()
	test.NewTempWindow(t, c).Resize(fyne.NewSize(400, 200))
	c.OnShortcut = func(fyne.Shortcut) bool { return false }
	asked := 0
	c.OnCopy = func(fyne.Clipboard) bool { asked++; return true }
	clipboard := fyne.CurrentApp().Clipboard()
	c.SetText("own words")
	c.TypedShortcut(&fyne.ShortcutCopy{Clipboard: clipboard})
	c.TypedShortcut(&fyne.ShortcutSelectAll{})
	c.TypedShortcut(&fyne.ShortcutCopy{Clipboard: clipboard})
	if asked != 1 || clipboard.Content() != "own words" {
		t.Errorf("the list was asked %d times, the clipboard has %q", asked, clipboard.Content())
	}
}

func TestComposerSendsOnEnterAndBreaksOnShiftEnter(t *testing.T) {
	test.NewTempApp(t)
	c := newField()
	var sent []string
	tooLong := 0
	c.OnSend = func(s string) { sent = append(sent, s) }
	c.OnTooLong = func() { tooLong++ }
	win := test.NewTempWindow(t, c)
	win.Resize(fyne.NewSize(400, 200))
	var held fyne.KeyModifier
	c.Modifiers = func() fyne.KeyModifier { return held }
	enter := &fyne.KeyEvent{Name: fyne.KeyReturn}
	c.TypedKey(enter)
	test.Type(c, "one")
	held = fyne.KeyModifierShift
	c.TypedKey(enter)
	test.Type(c, "two")
	if len(sent) != 0 || c.Text != "one\ntwo" {
		t.Fatalf("after Shift+Enter: sent %q, text %q", sent, c.Text)
	}
	if c.Rows != 2 {
		t.Errorf("composer shows %d lines, want 2", c.Rows)
	}
	held = 0
	c.TypedKey(enter)
	if !slices.Equal(sent, []string{"one\ntwo"}) || c.Text != "" || c.Rows != 1 {
		t.Errorf("after Enter: sent %q, text %q, %d lines", sent, c.Text, c.Rows)
	}
	c.SetText(strings.Repeat("é", MaxComposerBytes))
	if len(c.Text) != MaxComposerBytes || tooLong == 0 {
		t.Errorf("text of %d bytes, told %d times; want %d bytes, told", len(c.Text), tooLong, MaxComposerBytes)
	}
}
