package devices

import (
	"context"
	"errors"

	"tertulia/ordering"
)

// expelRemoved expels the devices that the person has unlinked from all rooms, even if they have rejoined.
func (ds *Devices) expelRemoved(ctx context.Context) (errs error) {
	ds.expelling.Lock()
	defer ds.expelling.Unlock()
	b := ds.Book()
	for _, gone := range b.Removed() {
		consent, given := b.Consent(gone.Key, ds.host.Device)
		for _, r := range ds.rooms.All() {
			v := r.View()
			if !given || !v.Inside() || !v.Member[gone.Key] {
				continue
			}
			removal := r.OwnDeviceEntry(ordering.Decision{Deed: ordering.Expel, Device: gone.Key, Consent: consent})
			errs = errors.Join(errs, r.WriteAndWait(ctx, removal), r.Refresh(ctx))
		}
	}
	return errs
}

// recoverStranded starts recovery (P11) in rooms that have lost their quorum because voters were removed. It
// waits until all members are connected, so that no member's final messages are missed.
func (ds *Devices) recoverStranded() {
	for _, r := range ds.rooms.All() {
		v := r.View()
		if v.Inside() && v.Founder == v.Origin.Device && v.Stranded() && v.MembersAmong(v.Connected) == len(v.Member)-1 {
			r.TryRecover()
		}
	}
}
