package mailboxes

import (
	"context"

	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/action"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
)

// AskMember asks for confirmation to give a member the role of settling the room's order, or to take it away.
func (d *Dialogs) AskMember(room chat.Room, m *chat.Member) {
	b := action.AsSettler(&room, m)
	if b.Settles {
		d.askRevoke(room.ID, b, d.Actions().Unsettle(room.ID, b).Dialog)
		return
	}
	d.askSettle(room.ID, b, kit.Tr(phrase.SettleAlwaysOn, named(b))+" ")
}

func named(b chat.Mailbox) locale.Args { return locale.Args{"Name": markup.VisibleLine(b.Name)} }

// ask opens a confirmation dialog. Its action button is disabled when do starts, so that it cannot run twice
// at once.
func (d *Dialogs) ask(title, words, dismiss, act string, do func(*kit.Sheet)) *kit.Sheet {
	var s *kit.Sheet
	body := kit.Paragraph(words, theme.SizeNameText, theme.ColorNameForeground, false)
	s = kit.NewSheet(d.Win, title, dismiss, act, body, func() {
		if s.Begin() {
			do(s)
		}
	})
	s.First = s.Dismiss
	s.Show()
	return s
}

// askSettle asks whether b shall settle the order. warning precedes the dialog's text.
func (d *Dialogs) askSettle(room string, b chat.Mailbox, warning string) *kit.Sheet {
	form := d.Actions().Settle(room, b).Dialog
	return d.ask(form.Title, warning+form.Text, kit.Tr(phrase.Cancel), form.Submit.Label, func(s *kit.Sheet) {
		d.submitOrForce(s, form, action.Values{}, func() {})
	})
}

// submitOrForce submits form for the dialog s, and then calls answered. If the result offers [action.FieldForce], it asks
// for that field in a confirmation above s, and submits again.
func (d *Dialogs) submitOrForce(s *kit.Sheet, form *action.Dialog, values action.Values, answered func()) {
	submit := func(ctx context.Context) (action.Result, error) { return form.Submit.Run(ctx, values) }
	present.Fetch(d.Calls, submit, func(result action.Result, err error) {
		answered()
		offer := result.Dialog
		if offer == nil {
			s.Done(err)
			if err == nil {
				d.ShowResult(result)
			}
			return
		}
		s.Action.Enable()
		force := offer.Field(action.FieldForce)
		d.ask(offer.Title, offer.Text+" "+force.About, kit.Tr(phrase.Cancel), force.Label, func(sure *kit.Sheet) {
			values.SetChecked(force.ID, true)
			d.Run(form.Submit, values, func(err error) {
				sure.Hide()
				s.Done(err)
			})
		})
	})
}

// askRevoke opens a dialog that ends b's role. If b is offline and so cannot hand back its votes, askRevoke then offers
// to recover without it.
func (d *Dialogs) askRevoke(room string, b chat.Mailbox, dialog *action.Dialog) *kit.Sheet {
	rooms := d.Rooms() // capture the rooms now, while they still list the mailbox
	return d.ShowThen(dialog, func() {
		affectsOrder := b.Settles || b.Votes
		if !b.Online && affectsOrder && !d.offline() {
			d.askRecoverIn(rooms, room, b, nil)
		}
	})
}
