package replica

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/ordering"
)

// Nobody searches for a removed device, so one at another home would never be shown its removal. The members leave the proof
// as a note instead, which has no address (docs/internet.md#protocol).

const (
	// RemovalNoticePeriod is how long after a removal its proof is left as a note, and the removed device waits for an offer.
	RemovalNoticePeriod = 30 * host.Day

	maxRemovalNotices = 8 // per room, the newest removals first
)

// RemovalNotice is the proof of a removal, for the removed device.
type RemovalNotice struct {
	Device  ordering.DeviceKey
	Runs    []ordering.Run // the appointments that gave the author its right, and then the removal
	Expires time.Time
}

// RemovalNotices returns the proofs of the recent removals and unlinkings that this device has written, or of all if it keeps
// the group going. It includes those that were pushed to the removed device, because nothing confirms that a push has arrived.
func (r *Room) RemovalNotices(ctx context.Context) ([]RemovalNotice, error) {
	v := r.View()
	if len(v.RemovedAtMS)+len(v.UnlinkedAtMS) == 0 || !v.Inside() {
		return nil, nil
	}
	dates := make(map[ordering.DeviceKey]int64)
	maps.Copy(dates, v.RemovedAtMS)
	maps.Copy(dates, v.UnlinkedAtMS)
	return ask(ctx, r.calls, func() (notices []RemovalNotice) {
		g := r.core.Graph()
		for d, atMS := range dates {
			removal, isRemoved := g.Removal(d)
			_, hasJoined := v.Authors.Owner(d)
			expires := time.UnixMilli(atMS).Add(RemovalNoticePeriod)
			isResponsible := removal.Origin.Device == r.device || v.IsKeptHere()
			isDue := r.Host.Now().Before(expires)
			if !isRemoved || !hasJoined || !isResponsible || !isDue {
				continue
			}
			notice := RemovalNotice{Device: d, Expires: expires}
			for _, at := range append(g.Appointments(removal, maxIntroduction), removal) {
				if run, isStored := r.strangers.readEntry(at); isStored {
					notice.Runs = append(notice.Runs, run)
				}
			}
			notices = append(notices, notice)
		}
		slices.SortFunc(notices, func(a, b RemovalNotice) int { return cmp.Or(b.Expires.Compare(a.Expires), a.Device.Compare(b.Device)) })
		return notices[:min(len(notices), maxRemovalNotices)]
	})
}

// TakeRemovalNotice examines the unverified runs of a [RemovalNotice]. If they prove the removal of this device, it honours that removal.
func (r *Room) TakeRemovalNotice(ctx context.Context, runs []ordering.Run) error {
	last := len(runs) - 1
	appointments := r.verifyIntroduction(runs[:last])
	removal, err := r.transfers.verify(runs[last])
	if err != nil {
		return err
	}
	return r.calls.do(ctx, func() error {
		if r.broken || r.meta.State != string(chat.Joined) || r.isRemoved() {
			return nil
		}
		for _, v := range appointments {
			r.strangers.noteAppointment(v)
		}
		if r.strangers.removes(ordering.DeviceKey{}, removal) && r.strangers.learnRemoval(removal) {
			r.sharing.reconcile()
			r.views.publish()
		}
		return nil
	})
}
