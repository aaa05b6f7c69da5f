package mailboxes

import (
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
	"tertulia/ui/internal/sheets"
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

// askLink opens the dialog that adds a mailbox. *room may change until the user submits.
func (d *Dialogs) askLink(link string, room *string, more ...fyne.CanvasObject) *kit.Sheet {
	var s *kit.Sheet
	form := d.Actions().AddMailbox(*room).Dialog
	linkField, settleField := form.Field(action.FieldLink), form.Field(action.FieldSettle)
	settle := kit.NewToggle(settleField.Label, settleField.Value == action.Checked)
	field, remark := kit.NewEntry(linkField.About), kit.NewRemark()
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
		values := action.Values{linkField.ID: {field.Text}}
		values.SetChecked(settleField.ID, settle.Checked)
		remark.Set(kit.Tr(phrase.MailboxAsking), false)
		d.submitOrForce(s, d.Actions().AddMailbox(*room).Dialog, values, func() { check() })
	}
	field.OnChanged = func(string) { check() }
	field.OnSubmitted = func(string) { submit() }
	about := kit.Small(d.Actions().OwnMailboxes().About)
	body := kit.Column(4, about, kit.FormField(linkField.Label, field, nil, remark))
	if link == "" {
		sheets.AddNotes(body, form.Notes)
	}
	cost := kit.Padded(-10, 0, 28, 0, kit.Small(settleField.About))
	body.Objects = append(body.Objects, more...)
	body.Objects = append(body.Objects, settle, cost)
	s = kit.NewSheet(d.Win, form.Title, kit.Tr(phrase.Cancel), form.Submit.Label, body, submit)
	s.First = field
	if link != "" {
		field.SetText(link)
		s.First = s.Action
	}
	remark.OnSize = s.Fit
	s.Show()
	return s
}
