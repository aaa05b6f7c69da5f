package mailboxes

import (
	"cmp"
	"context"
	"slices"

	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/present"
	"tertulia/ui/internal/kit"
)

// GoOn returns what asks to go on without the computer that a room waits for. It is nil if the room waits for none
// that settles its order, or the person may not decide that.
func (d *Dialogs) GoOn(room *chat.Room, warnings []chat.Warning) func() {
	i := slices.IndexFunc(warnings, func(w chat.Warning) bool {
		return w.RoomID == room.ID && w.Admin && len(w.Members) > 0 && (w.Kind == chat.WarnMailboxAway || w.Kind == chat.WarnMailboxDropped && w.Enough > 0)
	})
	if i < 0 {
		return nil
	}
	lost := chat.Mailbox{Name: warnings[i].Members[0]} // a member, or a mailbox that was removed
	if k := slices.IndexFunc(room.Mailboxes, func(b chat.Mailbox) bool { return b.Name == lost.Name }); k >= 0 {
		lost = room.Mailboxes[k]
	}
	return func() { d.askRecover(room.ID, lost, nil) }
}

func (d *Dialogs) askRecover(room string, b chat.Mailbox, closed func()) {
	d.askRecoverIn(d.Rooms(), room, b, closed)
}

// askRecoverIn asks whether to go on without b in a room, which is one of rooms. Without the person's own mailbox,
// all direct conversations and notes go on. closed may be nil.
func (d *Dialogs) askRecoverIn(rooms []chat.Room, room string, b chat.Mailbox, closed func()) {
	isLost := func(o chat.Mailbox) bool { return o.PeerID == b.PeerID }
	open, _ := present.FindRoom(rooms, room)
	present.Fetch(d.Calls, func(ctx context.Context) ([]chat.Mailbox, error) {
		if room != "" && !open.Private() {
			return nil, nil
		}
		return d.Node.Mailboxes(ctx, "")
	}, func(mine []chat.Mailbox, _ error) { // a guest has none
		listed := slices.ContainsFunc(mine, isLost)
		own := room == "" || listed
		var freed, rest []string
		for _, r := range rooms {
			waits := slices.ContainsFunc(r.Mailboxes, func(o chat.Mailbox) bool { return isLost(o) && (o.Votes || o.Settles) })
			switch {
			case r.ID == room || waits && own && r.Private():
				freed = append(freed, r.ID)
			case waits:
				rest = append(rest, r.Name)
			}
		}
		words := kit.Tr(phrase.SettleLostAbout, named(b))
		if own {
			words += " " + kit.Tr(phrase.SettleLostMine)
		}
		if len(rest) > 0 {
			words += " " + kit.Tr(phrase.SettleLostRest, locale.Args{"Names": kit.Lang().Names(rest)})
		}
		s := d.ask(kit.Tr(phrase.SettleLost, named(b)), words, phrase.SettleLostWait, phrase.SettleLostGo, func(s *kit.Sheet) {
			d.Calls.Do(func(ctx context.Context) (first error) {
				if listed {
					first = d.Node.Settle(ctx, chat.SettleOptions{Who: b.PeerID})
				}
				for _, id := range freed {
					first = cmp.Or(first, d.goOn(ctx, id, b))
				}
				return first
			}, s.Done)
		})
		s.OnHide, s.Action.Importance = closed, widget.DangerImportance
		s.Action.Refresh()
	})
}

// goOn ends the role of b in a room, and takes its votes back.
func (d *Dialogs) goOn(ctx context.Context, room string, b chat.Mailbox) error {
	err := d.Node.Settle(ctx, chat.SettleOptions{Room: room, Who: cmp.Or(b.PeerID, b.Name)})
	if err != nil && chat.CodeOf(err) != chat.CodeNotFound { // which says that b was removed
		return err
	}
	if err := d.Node.RecoverRoom(ctx, room); chat.CodeOf(err) != chat.CodeInvalid { // which says that it goes on already
		return err
	}
	return nil
}
