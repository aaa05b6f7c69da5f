package mailboxes

import (
	"context"

	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/action"
	"tertulia/internal/view/roster"
	"tertulia/ui/internal/kit"
)

// AskMember asks for confirmation to give a member the role of settling the room's order, or to take it away.
func (d *Dialogs) AskMember(room chat.Room, m *chat.Member) {
	b := chat.Mailbox{
		Name:    m.Title,
		PeerID:  m.PeerID,
		Online:  m.Self || m.State == chat.PeerConnected,
		Settles: roster.Settles(&room, m),
	}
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
	s = kit.NewSheet(d.Win, title, kit.Tr(dismiss), kit.Tr(act), body, func() {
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
	return d.ask(form.Title, warning+form.Text, phrase.Cancel, phrase.Settle, func(s *kit.Sheet) {
		d.callOrForce(s, true, func(ctx context.Context, force bool) error {
			return d.Node.Settle(ctx, chat.SettleOptions{Room: room, Who: b.PeerID, On: true, Force: force})
		}, func() {})
	})
}

// callOrForce runs call for the dialog s, and then calls answered. If settles is set and the call fails because
// some members run an old version, it offers to retry with force.
func (d *Dialogs) callOrForce(
	s *kit.Sheet,
	settles bool,
	call func(ctx context.Context, force bool) error,
	answered func(),
) {
	d.Calls.Do(func(ctx context.Context) error { return call(ctx, false) }, func(err error) {
		answered()
		if !settles || chat.CodeOf(err) != chat.CodeConflict {
			s.Done(err)
			return
		}
		s.Action.Enable()
		who, _ := kit.Lang().Explain(err) // drop the hint, which applies to the command line
		about := who + " " + kit.Tr(phrase.SettleOldAbout)
		d.ask(kit.Tr(phrase.SettleOld), about, phrase.Cancel, phrase.SettleAnyway, func(sure *kit.Sheet) {
			d.Calls.Do(func(ctx context.Context) error { return call(ctx, true) }, func(err error) {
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
