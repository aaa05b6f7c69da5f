package mailboxes

import (
	"context"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/action"
	"tertulia/internal/view/roomtext"
	"tertulia/node/invite"
	"tertulia/ui/internal/kit"
)

// findUnreachable returns a room that uses the linked mailbox but cannot reach it. It prefers the open room.
func findUnreachable(rooms []chat.Room, link, open string) (room string, b chat.Mailbox, found bool) {
	l, err := invite.ParseMailbox(link)
	if err != nil {
		return "", b, false
	}
	for _, r := range rooms {
		i := slices.IndexFunc(r.Mailboxes, func(b chat.Mailbox) bool { return b.PeerID == l.PeerID() && !b.Online })
		preferred := !found || r.ID == open
		if i >= 0 && roomtext.MayWrite(&r) && preferred {
			room = r.ID
			b = r.Mailboxes[i]
			found = true
		}
	}
	return room, b, found
}

// askMoved asks for a new link for one of a room's mailboxes, prefilled with link. Any member may update the
// link; the mailbox's role does not change.
func (d *Dialogs) askMoved(room string, b chat.Mailbox, link string) *kit.Sheet {
	var s *kit.Sheet
	linkField := d.Actions().AddMailbox(room).Dialog.Field(action.FieldLink)
	field, remark := kit.NewEntry(linkField.About), kit.NewRemark()
	check := func() (good bool) {
		switch l, err := invite.ParseMailbox(field.Text); {
		case err != nil:
			remark.Set(kit.Explain(err), strings.TrimSpace(field.Text) != "")
		case l.PeerID() != b.PeerID:
			remark.Set(kit.Tr(phrase.MailboxOther), true)
		default:
			remark.Set(kit.Tr(phrase.MailboxGood, named(b)), false)
			return true
		}
		return false
	}
	submit := func() {
		if !check() || !s.Begin() {
			return
		}
		o := chat.MailboxOptions{Link: field.Text, Room: room}
		remark.Set(kit.Tr(phrase.MailboxAsking), false)
		d.Calls.Do(func(ctx context.Context) error {
			_, err := d.Node.AddMailbox(ctx, o)
			return err
		}, func(err error) {
			check()
			s.Done(err)
			if err == nil {
				d.Notice.InfoBriefly(kit.Tr(phrase.MailboxFound, named(b)), "", d.Calls.Post)
			}
		})
	}
	field.OnChanged = func(string) { check() }
	field.OnSubmitted = func(string) { submit() }
	about := kit.Small(kit.Tr(phrase.MailboxMovedAbout, named(b)))
	body := kit.Column(4, about, kit.FormField(linkField.Label, field, nil, remark))
	title := kit.Tr(phrase.MailboxMoved)
	s = kit.NewSheet(d.Win, title, kit.Tr(phrase.Cancel), kit.Tr(phrase.MailboxMovedNow), body, submit)
	s.First = field
	if link != "" {
		field.SetText(link)
		s.First = s.Action
	}
	remark.OnSize = s.Fit
	s.Show()
	return s
}
