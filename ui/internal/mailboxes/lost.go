package mailboxes

import (
	"context"
	"slices"
	"time"

	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/action"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
)

// shortOutage is how long a room's banner only advises waiting, before it offers recovery.
const shortOutage = 5 * time.Minute

// outage is a period during which a room is waiting for an unreachable computer.
type outage struct{ long bool }

func (d *Dialogs) offline() bool { return action.Offline(d.Warnings()) }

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
		longAway := w.Kind == chat.WarnMailboxAway && o != nil && o.long
		dropped := w.Kind == chat.WarnMailboxDropped && w.Enough > 0
		stuck := longAway || dropped
		canAct := w.Admin && len(w.Members) > 0
		return stuck && w.RoomID == room.ID && canAct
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

// askRecoverIn asks whether to recover room, one of rooms, without b. closed may be nil.
func (d *Dialogs) askRecoverIn(rooms []chat.Room, room string, b chat.Mailbox, closed func()) {
	present.Fetch(d.Calls, d.Actions().GoOnWithout(rooms, room, b).Load, func(form *action.Dialog, err error) {
		d.Notice.Fail(err)
		if err != nil {
			return
		}
		s := d.ask(form.Title, form.Text, kit.Tr(phrase.SettleLostWait), form.Submit.Label, func(s *kit.Sheet) {
			d.work(s, kit.Tr(phrase.SettleLostBusy, named(b)), func(ctx context.Context) error {
				_, err := form.Submit.Run(ctx, nil)
				return err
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
		s.Dismiss.Enable()
		if !s.Popup.Visible() { // the dialog was closed with Escape
			d.Notice.Fail(err)
		}
		s.Done(err)
	})
}
