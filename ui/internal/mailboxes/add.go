package mailboxes

import (
	"context"
	"slices"
	"strings"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/action"
	"tertulia/internal/view/roomtext"
	"tertulia/node/invite"
	"tertulia/ui/internal/kit"
)

// AskAdd opens the dialog that adds a mailbox to a room by its link.
func (d *Dialogs) AskAdd(room string) *kit.Sheet { return d.askLink("", &room) }

// AskWhere asks whether to add the linked mailbox for the user or for a group that the user administers. It
// preselects the open room if that is such a group and lacks the mailbox. If the mailbox is already in use
// but unreachable, AskWhere offers to update its link instead.
func (d *Dialogs) AskWhere(link, open string) *kit.Sheet {
	rooms, ids := d.Rooms(), []string{""}
	if room, b, found := findUnreachable(rooms, link, open); found {
		return d.askMoved(room, b, link)
	}
	for i := range rooms {
		if r := &rooms[i]; action.MayChangeMailboxes(r) && !r.Private() {
			ids = append(ids, r.ID)
		}
	}
	if r, _ := roomtext.FindRoom(rooms, open); !slices.Contains(ids, open) || hasMailbox(&r, link) {
		open = ""
	}
	name := func(id string) string {
		if r, ok := roomtext.FindRoom(rooms, id); ok {
			return roomtext.QuotedName(r.Name)
		}
		return kit.Tr(phrase.MailboxForMe)
	}
	where := kit.Selection(ids, open, name, func(id string) { open = id })
	return d.askLink(link, &open, kit.Labelled(kit.Tr(phrase.MailboxFor), where))
}

// hasMailbox reports whether r has a mailbox with the name given in link.
func hasMailbox(r *chat.Room, link string) bool {
	l, err := invite.ParseMailbox(link)
	return err == nil && slices.ContainsFunc(r.Mailboxes, func(b chat.Mailbox) bool { return b.Name == l.Username })
}

// askLink opens the dialog that adds a mailbox. It reads *room only when the user submits.
func (d *Dialogs) askLink(link string, room *string, more ...fyne.CanvasObject) *kit.Sheet {
	var s *kit.Sheet
	settle := kit.NewToggle(kit.Tr(phrase.Settle), true)
	field, remark := kit.NewEntry(kit.Tr(phrase.MailboxHint)), kit.NewRemark()
	check := func() (good bool) {
		l, err := invite.ParseMailbox(field.Text)
		if err != nil {
			remark.Set(kit.Explain(err), strings.TrimSpace(field.Text) != "")
		} else {
			remark.Set(kit.Tr(phrase.MailboxGood, locale.Args{"Name": markup.VisibleLine(l.Username)}), false)
		}
		return err == nil
	}
	submit := func() {
		if !check() || !s.Begin() {
			return
		}
		o := chat.MailboxOptions{Link: field.Text, Room: *room, Settle: settle.Checked}
		remark.Set(kit.Tr(phrase.MailboxAsking), false)
		d.callOrForce(s, o.Settle, func(ctx context.Context, force bool) error {
			o.Force = force
			b, err := d.Node.AddMailbox(ctx, o)
			if err == nil {
				d.Calls.Post(func() {
					d.Notice.InfoBriefly(kit.Tr(phrase.YouAddedMailbox, named(b)), "", d.Calls.Post)
				})
			}
			return err
		}, func() { check() })
	}
	field.OnChanged = func(string) { check() }
	field.OnSubmitted = func(string) { submit() }
	about := kit.Small(kit.Tr(phrase.MailboxAbout))
	body := kit.Column(4, about, kit.FormField(kit.Tr(phrase.MailboxLink), field, nil, remark))
	if link == "" {
		body.Add(kit.Small(kit.Tr(phrase.MailboxHow)))
	}
	cost := kit.Padded(-10, 0, 28, 0, kit.Small(kit.Tr(phrase.SettleCost)))
	body.Objects = append(body.Objects, more...)
	body.Objects = append(body.Objects, settle, cost)
	title := kit.Tr(phrase.MailboxAdd)
	s = kit.NewSheet(d.Win, title, kit.Tr(phrase.Cancel), kit.Tr(phrase.MailboxAddNow), body, submit)
	s.First = field
	if link != "" {
		field.SetText(link)
		s.First = s.Action
	}
	remark.OnSize = s.Fit
	s.Show()
	return s
}
