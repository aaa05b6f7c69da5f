package mailboxes

import (
	"context"

	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
)

// AskMember asks before a member settles the order of a room, or does so no longer.
func (d *Dialogs) AskMember(room chat.Room, m *chat.Member) {
	b := chat.Mailbox{Name: m.Title, PeerID: m.PeerID, Online: m.Self || m.State == chat.PeerConnected, Settles: present.Settles(&room, m)}
	if b.Settles {
		d.askUnsettle(room.ID, b)
		return
	}
	d.askSettle(room.ID, b, kit.Tr(phrase.SettleAlwaysOn, named(b))+" "+kit.Tr(phrase.SettleCost))
}

func named(b chat.Mailbox) locale.Args { return locale.Args{"Name": markup.VisibleLine(b.Name)} }

// ask opens a question whose action runs once at a time.
func (d *Dialogs) ask(title, words, dismiss, act string, do func(*kit.Sheet)) *kit.Sheet {
	var s *kit.Sheet
	s = kit.NewSheet(d.Win, title, kit.Tr(dismiss), kit.Tr(act), kit.Paragraph(words, theme.SizeNameText, theme.ColorNameForeground, false), func() {
		if s.Begin() {
			do(s)
		}
	})
	s.First = s.Dismiss
	s.Show()
	return s
}

func (d *Dialogs) askSettle(room string, b chat.Mailbox, cost string) *kit.Sheet {
	return d.ask(kit.Tr(phrase.SettleAsk, named(b)), cost, phrase.Cancel, phrase.Settle, func(s *kit.Sheet) {
		d.insist(s, true, func(ctx context.Context, force bool) error {
			return d.Node.Settle(ctx, chat.SettleOptions{Room: room, Who: b.PeerID, On: true, Force: force})
		}, func() {})
	})
}

// insist makes the call of the sheet s, and calls answered. If the call settles and members must update first, it
// offers to make it again by force.
func (d *Dialogs) insist(s *kit.Sheet, settles bool, call func(ctx context.Context, force bool) error, answered func()) {
	d.Calls.Do(func(ctx context.Context) error { return call(ctx, false) }, func(err error) {
		if answered(); !settles || chat.CodeOf(err) != chat.CodeConflict {
			s.Done(err)
			return
		}
		s.Action.Enable()
		who, _ := kit.Lang().Explain(err) // the hint is for the terminal
		d.ask(kit.Tr(phrase.SettleOld), who+" "+kit.Tr(phrase.SettleOldAbout), phrase.Cancel, phrase.SettleAnyway, func(sure *kit.Sheet) {
			d.Calls.Do(func(ctx context.Context) error { return call(ctx, true) }, func(err error) {
				sure.Hide()
				s.Done(err)
			})
		})
	})
}

func (d *Dialogs) askUnsettle(room string, b chat.Mailbox) *kit.Sheet {
	return d.ask(kit.Tr(phrase.SettleStopAsk, named(b)), kit.Tr(phrase.SettleStopSure, named(b)), phrase.Cancel, phrase.SettleStop, func(s *kit.Sheet) {
		d.takeBack(s, room, b, func(ctx context.Context) error {
			return d.Node.Settle(ctx, chat.SettleOptions{Room: room, Who: b.PeerID})
		})
	})
}

func (d *Dialogs) askRemove(room string, b chat.Mailbox) *kit.Sheet {
	return d.AskSure(kit.Tr(phrase.MailboxRemove, named(b)), kit.Tr(phrase.MailboxRemoveSure), kit.Tr(phrase.Remove), func(s *kit.Sheet) {
		if s.Begin() {
			d.takeBack(s, room, b, func(ctx context.Context) error { return d.Node.RemoveMailbox(ctx, room, b.PeerID) })
		}
	})
}

// takeBack makes a call that ends the role of b. If b cannot hand over its votes, it offers to go on without it.
func (d *Dialogs) takeBack(s *kit.Sheet, room string, b chat.Mailbox, call func(context.Context) error) {
	rooms := d.Rooms() // a mailbox that is removed is not listed afterwards
	d.Calls.Do(call, func(err error) {
		if s.Done(err); err == nil && !b.Online && (b.Settles || b.Votes) && !d.offline() {
			d.askRecoverIn(rooms, room, b, nil)
		}
	})
}
