package composer

import (
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"

	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/ui/internal/kit"
)

// formats are the items of the Formatting menu, with the same shortcuts as in Telegram.
var formats = []struct {
	label  string
	format markup.Format
	key    desktop.CustomShortcut
}{
	{phrase.FormatBold, markup.FormatBold, desktop.CustomShortcut{KeyName: fyne.KeyB, Modifier: kit.Ctrl}},
	{phrase.FormatItalic, markup.FormatItalic, desktop.CustomShortcut{KeyName: fyne.KeyI, Modifier: kit.Ctrl}},
	{phrase.FormatStruck, markup.FormatStruck, desktop.CustomShortcut{
		KeyName:  fyne.KeyX,
		Modifier: kit.Ctrl | kit.Shift,
	}},
	{phrase.FormatQuote, markup.FormatQuote, desktop.CustomShortcut{
		KeyName:  fyne.KeyPeriod,
		Modifier: kit.Ctrl | kit.Shift,
	}},
	{phrase.FormatCode, markup.FormatCode, desktop.CustomShortcut{KeyName: fyne.KeyM, Modifier: kit.Ctrl | kit.Shift}},
	{phrase.FormatSpoiler, markup.FormatSpoiler, desktop.CustomShortcut{
		KeyName:  fyne.KeyP,
		Modifier: kit.Ctrl | kit.Shift,
	}},
}

// linkKey turns the selected text into a link. Without a selection, the window handles this shortcut.
var linkKey = desktop.CustomShortcut{KeyName: fyne.KeyK, Modifier: kit.Ctrl}

// formatMenu returns the Formatting submenu for the field's context menu.
func (c *Field) formatMenu() []*fyne.MenuItem {
	var items []*fyne.MenuItem
	for _, f := range formats {
		items = append(items, &fyne.MenuItem{
			Label:    kit.Tr(f.label),
			Shortcut: &f.key,
			Action:   func() { c.format(f.format) },
		})
	}
	items = append(items, fyne.NewMenuItemSeparator(), &fyne.MenuItem{
		Label:    kit.Tr(phrase.FormatLink),
		Shortcut: &linkKey,
		Action:   c.OnLink,
	})
	return []*fyne.MenuItem{
		{Label: kit.Tr(phrase.Formatting), Disabled: c.Disabled(), ChildMenu: fyne.NewMenu("", items...)},
		fyne.NewMenuItemSeparator(),
	}
}

// formatBy applies the formatting bound to key, and reports whether there is any.
func (c *Field) formatBy(key desktop.CustomShortcut) bool {
	if key == linkKey && c.SelectedText() != "" {
		c.OnLink()
		return true
	}
	for _, f := range formats {
		if f.key == key {
			c.format(f.format)
			return true
		}
	}
	return false
}

// format toggles the markup delimiters of f around the selection or the word at the caret. Between words, it
// inserts a pair of delimiters around the caret; a second call moves the caret past the closing one.
func (c *Field) format(f markup.Format) {
	from, to := c.Selection()
	mark, selected := string(f), from != to
	begin, end, with := f.Toggle(c.Text, from, to)
	switch ahead := strings.HasPrefix(c.Text[to:], mark); {
	case c.Disabled():
	case len(c.Text)-(end-begin)+max(len(with), 2*len(mark)) > MaxComposerBytes:
		c.OnTooLong()
	case selected:
		c.Replace(begin, end, with)
		c.Select(begin, begin+len(with))
	case f == markup.FormatQuote:
		c.Replace(begin, end, with)
	case ahead && strings.HasSuffix(c.Text[:from], mark):
		c.Replace(from-len(mark), to+len(mark), "")
	case ahead:
		words := len(strings.TrimRight(c.Text[:from], " ")) // a closing delimiter must not follow a space
		c.Replace(words, to+len(mark), mark+c.Text[words:from])
	case with == "":
		c.Insert(mark + mark)
		c.Select(from+len(mark), from+len(mark))
	default:
		c.Replace(begin, end, with)
	}
}

// askLink asks for a URL and turns the selected text into a link to it.
func (e *Editor) askLink() {
	var s *kit.Sheet
	room, text := e.shown.Room, e.Field.Text
	from, to := e.Field.Selection()
	words := strings.TrimSpace(text[from:to])
	from += strings.Index(text[from:to], words)
	name := kit.NewEntry("")
	address := kit.NewEntry("https://")
	remark := kit.NewRemark()
	name.SetText(strings.ReplaceAll(words, "\n", " "))
	submit := func() {
		link, ok := markup.NamedLink(name.Text, address.Text)
		if !ok {
			remark.Set(kit.Tr(phrase.LinkWrong), true)
			kit.Focus(address)
			return
		}
		s.Hide()
		if e.shown.Room == room && e.Field.Text == text {
			e.Field.Replace(from, from+len(words), link)
		}
	}
	name.OnSubmitted = func(string) { kit.Focus(address) }
	address.OnSubmitted = func(string) { submit() }
	nameField := kit.Labelled(kit.Tr(phrase.LinkName), name)
	addressField := kit.FormField(kit.Tr(phrase.LinkAddress), address, nil, remark)
	body := kit.Column(0, nameField, addressField)
	s = kit.NewSheet(e.Win, kit.Tr(phrase.FormatLink), kit.Tr(phrase.Cancel), kit.Tr(phrase.Start), body, submit)
	s.First = address
	remark.OnSize = s.Fit
	if words == "" {
		s.First = name
	}
	s.Show()
}
