package rooms

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
)

// ContactItem returns a person as an item of a picker.
func ContactItem(c *present.Contact) kit.PickItem {
	return kit.PickItem{Key: c.ID, Title: c.Title(), Text: c.Known(kit.Lang()), Who: c.ID, Face: true}
}

// WithContacts fetches the people in the given rooms in the background and passes them to use.
func WithContacts(
	calls *present.Calls,
	node present.MembersNode,
	rooms []chat.Room,
	use func([]present.Contact, error),
) {
	request := func(ctx context.Context) ([]present.Contact, error) { return present.ReadContacts(ctx, node, rooms) }
	present.Fetch(calls, request, use)
}

// TickedText lists the checked items by name, since a search may hide them. It returns "" if none is checked.
func TickedText(t *kit.MultiPicker) string {
	if len(t.Ticked) == 0 {
		return ""
	}
	names := make([]string, len(t.Ticked))
	for i := range t.Ticked {
		names[i] = t.Ticked[i].Title
	}
	return kit.Tr(phrase.Recipients, locale.Args{"Names": strings.Join(names, ", ")})
}

// inviteePicker is the picker for the contacts to invite.
type inviteePicker struct{ *kit.MultiPicker }

func newInviteePicker(inSight int) inviteePicker {
	return inviteePicker{kit.NewMultiPicker(kit.Tr(phrase.SearchPeople), inSight)}
}

// connect wires g to the dialog s. ticked is called whenever the selection changes.
func (g inviteePicker) connect(s *kit.Sheet, ticked func()) {
	names := kit.SmallLine(kit.Tr(phrase.InviteKnownChoose))
	about := kit.Column(-8, names, kit.Small(kit.Tr(phrase.InviteKnownHow)))
	g.Root.Add(about) // scrolls with the list, so that a short window still shows the buttons
	g.OnShortcut = s.CtrlEnter
	g.OnClose = s.Hide
	g.OnSize = s.Fit
	g.OnTick = func() {
		kit.SetParagraph(names, cmp.Or(TickedText(g.MultiPicker), kit.Tr(phrase.InviteKnownChoose)))
		ticked()
		s.Fit()
		s.Canvas.Focus(g.Entry)
	}
}

// offer lists the contacts who are not in the given room, and reports whether there are any.
func (g inviteePicker) offer(contacts []present.Contact, room string) bool {
	var items []kit.PickItem
	for i := range contacts {
		if !slices.Contains(contacts[i].In, room) {
			items = append(items, ContactItem(&contacts[i]))
		}
	}
	g.SetItems(items)
	return len(items) > 0
}

// people returns the checked people. If there are too many, it shows a notice in s and reports false.
func (g inviteePicker) people(s *kit.Sheet) (people []chat.Person, ok bool) {
	if len(g.Ticked) > present.MaxInvited {
		s.Notice.Info(kit.Tr(phrase.InviteKnownFull, locale.Args{"Count": present.MaxInvited}), "")
		return nil, false
	}
	for _, item := range g.Ticked {
		people = append(people, chat.Person{ID: item.Key, Name: item.Title})
	}
	return people, true
}

// AskPeople asks which contacts to invite to a room.
func (d *Dialogs) AskPeople(room chat.Room) {
	const inSight = 5 // visible rows
	back := func() { d.Members.OnInvite(room) }
	WithContacts(d.Calls, d.Node, d.Rooms(), func(contacts []present.Contact, err error) {
		g := newInviteePicker(inSight)
		switch {
		case err != nil:
			d.Notice.Fail(err)
			return
		case !g.offer(contacts, room.ID):
			none := kit.Paragraph(kit.Tr(phrase.InviteKnownNone), theme.SizeNameText, kit.ColorMuted, false)
			s := kit.NewSheet(d.Win, kit.Tr(phrase.InviteKnown), kit.Tr(phrase.Close), "", none, nil)
			s.OfferBack(back)
			s.Show()
			return
		}
		title := kit.Tr(phrase.InviteKnown)
		var s *kit.Sheet
		s = kit.NewSheet(d.Win, title, kit.Tr(phrase.Cancel), kit.Tr(phrase.InviteKnownSend), g.Root, func() {
			if people, ok := g.people(s); ok {
				s.Hide()
				d.invite(room.ID, people)
			}
		})
		g.connect(s, func() { kit.SetEnabled(s.Action, len(g.Ticked) > 0) })
		s.Action.Disable()
		s.OfferBack(back)
		s.First = g.Entry
		s.Show()
	})
}

// invite sends invites to people, and shows who received one, or who did not and why.
func (d *Dialogs) invite(room string, people []chat.Person) {
	missed := people
	d.Calls.Do(func(ctx context.Context) (err error) {
		missed, err = present.InviteAll(ctx, d.Node, room, people)
		return err
	}, func(err error) {
		names := func(of []chat.Person) locale.Args { return locale.Args{"Names": kit.Lang().Names(chat.NamesOf(of))} }
		if err != nil {
			d.Notice.Warn(kit.Tr(phrase.InviteKnownMissed, names(missed)), kit.Explain(err))
			return
		}
		sent := kit.Tr(phrase.InviteKnownSent, names(people))
		d.Notice.InfoBriefly(sent, kit.Tr(phrase.InviteKnownLater), d.Calls.Post)
	})
}
