package sheets

import (
	"strings"
	"unicode/utf8"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/rowview"
	"tertulia/node/invite"
	"tertulia/ui/internal/kit"
)

// NameField asks for a name, of a person or a room.
type NameField struct {
	OnSubmit func(name string) // receives the valid, trimmed name
	OnInvite func(text string) // receives text that contains an invite or mailbox link; may be nil

	Root   fyne.CanvasObject
	Entry  *kit.Entry
	Remark *kit.Remark
}

// NewNameField returns an empty field below a label.
func NewNameField(label, hint string) *NameField {
	f := &NameField{Entry: kit.NewEntry(hint), Remark: kit.NewRemark()}
	f.Entry.OnChanged = func(text string) {
		f.Remark.Set("", false)
		if f.OnInvite != nil && looksLikeInvite(text) {
			f.Entry.SetText("")
			f.OnInvite(text)
		}
	}
	f.Entry.OnSubmitted = func(string) { f.Submit() }
	f.Root = kit.FormField(label, f.Entry, nil, f.Remark)
	return f
}

// looksLikeInvite reports whether text seems to be an invite or a mailbox link, and not a name.
func looksLikeInvite(text string) bool {
	return strings.Contains(text, rowview.InviteScheme) ||
		rowview.InviteName(kit.Lang(), text) != "" ||
		IsMailboxLink(text)
}

// SelectAll selects the name, so that typing replaces it.
func (f *NameField) SelectAll() { f.Entry.TypedShortcut(&fyne.ShortcutSelectAll{}) }

// IsMailboxLink reports whether text has a mailbox link in it.
func IsMailboxLink(text string) bool {
	_, err := invite.ParseMailbox(text)
	return err == nil
}

// Submit validates the name, and either calls OnSubmit or shows the error.
func (f *NameField) Submit() {
	name := strings.TrimSpace(f.Entry.Text)
	var wrong string
	switch {
	case name == "":
		wrong = kit.Tr(phrase.NameNeeded)
	case utf8.RuneCountInString(name) > chat.MaxNameRunes:
		wrong = kit.Tr(phrase.NameLong, locale.Args{"Max": chat.MaxNameRunes})
	case strings.ContainsFunc(name, markup.IsHidden):
		wrong = kit.Tr(phrase.NameOdd)
	default:
		f.OnSubmit(name)
		return
	}
	f.Remark.Set(wrong, true)
	kit.Focus(f.Entry) // clicking the submit button took the focus away
}
