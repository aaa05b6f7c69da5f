package mailboxes

import (
	"cmp"
	"context"
	"slices"
	"time"

	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
)

// shortOutage is how long a room's banner only advises waiting, before it offers recovery.
const shortOutage = 5 * time.Minute

// outage is a period during which a room is waiting for an unreachable computer.
type outage struct{ long bool }

// offline reports whether this computer has no network, in which case it cannot tell whether a peer is down.
func (d *Dialogs) offline() bool {
	return slices.ContainsFunc(d.Warnings(), func(w chat.Warning) bool { return w.Kind == chat.WarnNoNetwork })
}

// trackOutages starts a timer for each new outage and drops the outages that have ended.
func (d *Dialogs) trackOutages() {
	now := map[string]*outage{}
	for _, w := range d.Warnings() {
		if w.Kind != chat.WarnMailboxAway || d.offline() {
			continue
		}
		o := d.outages[w.RoomID]
		if o == nil {
			o = &outage{}
			d.Later(shortOutage, func() {
				o.long = true
				d.OnLongOutage()
			})
		}
		now[w.RoomID] = o
	}
	d.outages = now
}

// RecoveryAction returns an action that offers to recover room without the unreachable computer that settles its order.
// It returns nil if the room is not waiting for such a computer, the outage is still short, or the user lacks
// permission. Call it for every snapshot.
func (d *Dialogs) RecoveryAction(room *chat.Room) func() {
	d.trackOutages()
	warnings, o := d.Warnings(), d.outages[room.ID]
	i := slices.IndexFunc(warnings, func(w chat.Warning) bool {
		stuck := w.Kind == chat.WarnMailboxAway && o != nil && o.long || w.Kind == chat.WarnMailboxDropped && w.Enough > 0
		return stuck && w.RoomID == room.ID && w.Admin && len(w.Members) > 0
	})
	if i < 0 {
		return nil
	}
	lost := chat.Mailbox{Name: warnings[i].Members[0], PeerID: warnings[i].PeerID} // may also be a member or a removed mailbox
	return func() { d.askRecover(room.ID, lost, nil) }
}

func (d *Dialogs) askRecover(room string, b chat.Mailbox, closed func()) {
	d.askRecoverIn(d.Rooms(), room, b, closed)
}

// askRecoverIn asks whether to recover room, one of rooms, without b. If b is the user's personal mailbox,
// all direct chats and notes that depend on it are recovered too. closed may be nil.
func (d *Dialogs) askRecoverIn(rooms []chat.Room, room string, b chat.Mailbox, closed func()) {
	isLost := func(o chat.Mailbox) bool { return o.PeerID == b.PeerID }
	open, _ := present.FindRoom(rooms, room)
	present.Fetch(d.Calls, func(ctx context.Context) ([]chat.Mailbox, error) {
		if room != "" && !open.Private() {
			return nil, nil
		}
		return d.Node.Mailboxes(ctx, "")
	}, func(mine []chat.Mailbox, _ error) { // ignore the error: a guest has no mailboxes
		listed := slices.ContainsFunc(mine, isLost)
		own := room == "" || listed
		isMailbox := own || slices.ContainsFunc(open.Mailboxes, isLost)
		var freed, rest []string
		for _, r := range rooms {
			waits := slices.ContainsFunc(r.Mailboxes, func(o chat.Mailbox) bool { return isLost(o) && (o.Votes || o.Settles) })
			switch {
			case r.ID == room || waits && own && r.Private():
				freed = append(freed, r.ID)
			case waits && r.Kind == chat.Direct:
				rest = append(rest, kit.Tr(phrase.SettleLostWith, locale.Args{"Name": markup.VisibleLine(r.Name)}))
			case waits:
				rest = append(rest, present.QuotedName(r.Name))
			}
		}
		words := kit.Tr(phrase.SettleLostAbout, named(b))
		if isMailbox {
			words += " " + kit.Tr(phrase.SettleLostGone)
		}
		if own {
			words += " " + kit.Tr(phrase.SettleLostMine)
		}
		if len(rest) > 0 {
			words += " " + kit.Tr(phrase.SettleLostRest, locale.Args{"Names": kit.Lang().Names(rest)})
		}
		s := d.ask(kit.Tr(phrase.SettleLost, named(b)), words, phrase.SettleLostWait, phrase.SettleLostGo, func(s *kit.Sheet) {
			d.work(s, kit.Tr(phrase.SettleLostBusy, named(b)), func(ctx context.Context) (first error) {
				if listed {
					first = d.Node.RemoveMailbox(ctx, "", b.PeerID)
				}
				for _, id := range freed {
					first = cmp.Or(first, d.recoverWithout(ctx, id, b, isMailbox))
				}
				return first
			})
		})
		s.OnHide, s.Action.Importance = closed, widget.DangerImportance
		s.Action.Refresh()
	})
}

// work runs a slow call for the dialog s, and shows the text doing until it returns.
func (d *Dialogs) work(s *kit.Sheet, doing string, call func(context.Context) error) {
	s.Dismiss.Disable()
	s.Notice.Info(doing, kit.Tr(phrase.TakesLong))
	d.Calls.Do(call, func(err error) {
		if s.Dismiss.Enable(); !s.Popup.Visible() { // the dialog was closed with Escape
			d.Notice.Fail(err)
		}
		s.Done(err)
	})
}

// recoverWithout removes the mailbox b from a room, or ends the member b's settling role, and then recovers the room to
// reclaim b's votes.
func (d *Dialogs) recoverWithout(ctx context.Context, room string, b chat.Mailbox, isMailbox bool) (err error) {
	if isMailbox {
		err = d.Node.RemoveMailbox(ctx, room, b.PeerID)
	} else {
		err = d.Node.Settle(ctx, chat.SettleOptions{Room: room, Who: cmp.Or(b.PeerID, b.Name)})
	}
	if err != nil && chat.CodeOf(err) != chat.CodeNotFound { // CodeNotFound means that b was already removed
		return err
	}
	if err := d.Node.RecoverRoom(ctx, room); chat.CodeOf(err) != chat.CodeInvalid { // CodeInvalid means that the room needs no recovery
		return err
	}
	return nil
}
