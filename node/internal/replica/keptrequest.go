package replica

import (
	"context"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/devicebook"
	"tertulia/node/internal/host"
	"tertulia/node/internal/people"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/p2p/wire"
	"tertulia/storage"
)

// Once the members know of a newcomer, they can admit it while it is off. The newcomer must then keep asking after
// its invite has expired, and must tell them if its user cancels. Otherwise the room gains a member that never arrives.

func (j *joining) keptSetting() string { return host.SettingRequestKept + j.ID.String() }

func (j *joining) loadKept(ctx context.Context) error {
	stored, err := j.Host.Store.Get(ctx, j.keptSetting())
	j.state.requestKept = stored != nil
	var members []ordering.DeviceKey
	for key := range slices.Chunk(stored, len(ordering.DeviceKey{})) {
		if len(key) == len(ordering.DeviceKey{}) {
			members = append(members, ordering.DeviceKey(key))
		}
	}
	j.found.Store(&members)
	return err
}

// setKept persists whether a member or a mailbox has stored this device's join request. The setting has the keys of the unnamed
// members that were found so far, and one more byte, so that it is never empty.
func (j *joining) setKept(kept bool) {
	if j.state.requestKept == kept {
		return
	}
	j.state.requestKept = kept
	j.Host.Notify(chat.Changes{Node: true}) // the search through the internet depends on the flag
	var value []byte
	if kept {
		for _, d := range *j.found.Load() {
			value = append(value, d[:]...)
		}
		value = append(value, 1)
	}
	if err := j.Host.Store.Put(context.WithoutCancel(j.state.ctx), j.keptSetting(), value); err != nil {
		j.Log.Warn("could not store whether the members have the request to join", "err", err)
	}
}

// noteKept handles one member's reply while the attempt still waits for the members that are off, which can take many seconds.
func (j *joining) noteKept(reply wire.JoinReply) {
	v := j.View()
	if reply.Kept && !v.RequestKept {
		j.calls.post(j.state.ctx, func() { j.setKept(j.state.asking()) }) //nolint:errcheck // stopping
	}
	if isWithdrawn := reply.Refused == wire.RefusedDeclined && v.Leaving; isWithdrawn {
		j.calls.post(j.state.ctx, func() { j.setKept(false) }) //nolint:errcheck // stopping
	}
	awaitsApproval := reply.Kept && reply.Refused == wire.RefusedNeedsCreator && !v.Removed
	if awaitsApproval && v.Meta.Reason != string(chat.WaitApproval) {
		j.waitForApproval(j.state.ctx, reply)
	}
}

// isKnown reports whether the members have stored this device's request, or have admitted the device.
func isKnown(v *roomview.View) bool { return v.RequestKept || len(v.Meta.Target) > 0 }

// mustWithdraw reports whether the user cancels a join that the members know of. A device that only follows a linked
// device into the room is exempt, because its Leave entry would take that device out too.
func (r *Room) mustWithdraw() bool {
	v := r.View()
	book := r.People.Linked.Book()
	hasLinked := slices.ContainsFunc(book.Linked(), func(d devicebook.Device) bool { return d.Key != r.Host.Device })
	follows := hasLinked && book[people.ChoiceOf(people.ChoiceRoom, r.ID)].Value == people.Chosen
	return v.Meta.State == string(chat.Joining) && isKnown(v) && !r.leaving.exists() && !follows
}

// withdraw hides the room and makes a leave pending. The device's next requests tell the members to drop the stored
// request. If the device is admitted already, it completes the join and then leaves.
func (r *Room) withdraw(ctx context.Context) error {
	return r.calls.do(ctx, func() error {
		if err := r.leaving.commit(ctx, leaveHidden, &storage.Write{Room: r.ID}, r.Host.Store.Commit); err != nil {
			return err
		}
		r.views.publish()
		r.orphans.salvage() // the join may have been completed just now
		if interrupt := r.joining.interrupt.Load(); interrupt != nil && r.asking() {
			(*interrupt)()
		}
		return nil
	})
}

// endWithdrawal handles a member's confirmation of a withdrawal, which has the form of a refusal. It reports whether the
// join has ended. If the user has entered the invite again meanwhile, the device must send a new request instead.
func (j *joining) endWithdrawal(ctx context.Context) bool {
	ended, err := ask(ctx, j.calls, func() bool {
		isWanted := j.leaving.isHidden()
		if isWanted {
			j.fail(chat.WaitDeclined)
		}
		return isWanted
	})
	return ended || err != nil
}

// withdrawalLasts is how long a newcomer may take to fetch the history and leave, after it has withdrawn too late.
const withdrawalLasts = 10 * time.Minute

// lateWithdrawals holds the time at which each admitted newcomer withdrew its request. Such a device fetches the messages only
// in order to leave, so it does not count as their recipient.
type lateWithdrawals map[ordering.DeviceKey]time.Time

// note records whether the request of c is a withdrawal.
func (w *lateWithdrawals) note(c Joiner) {
	if !c.withdraws {
		delete(*w, c.Device)
		return
	}
	if *w == nil {
		*w = lateWithdrawals{}
	}
	(*w)[c.Device] = time.Now()
}

// unannounced returns the members that have withdrawn, and have not announced their owner since. A device does that if its user
// enters the invite again.
func (w *lateWithdrawals) unannounced(v *roomview.View) (devices []ordering.DeviceKey) {
	for d := range *w {
		if v.Member[d] && w.has(d) && len(v.Authors[d]) == 0 {
			devices = append(devices, d)
		}
	}
	slices.SortFunc(devices, ordering.DeviceKey.Compare)
	return devices
}

func (w *lateWithdrawals) has(d ordering.DeviceKey) bool {
	at, found := (*w)[d]
	return found && time.Since(at) < withdrawalLasts
}
