package devices

import (
	"context"
	"errors"
	"slices"
	"time"

	"tertulia/node/devicebook"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	core "tertulia/ordering/room"
	"tertulia/p2p/wire"
)

// recallLink adopts the book of d if this device has forgotten that the two are linked, because it was restored from an older backup.
// It reports whether it did. The book must have a consent that this device has signed for d, and a group must list d as
// another device of the person.
func (ds *Devices) recallLink(ctx context.Context, d ordering.DeviceKey, facts []wire.Fact) bool {
	theirs := devicebook.Book{}
	theirs.Merge(facts, ds.host.Now())
	_, hasConsent := theirs.Consent(ds.host.Device, d)
	if !hasConsent || theirs.NameOf(d) == "" || theirs.NameOf(ds.host.Device) == "" || ds.Removed() {
		return false
	}
	isOwnMember := func(r *replica.Room) bool { return r.View().Inside() && r.View().Member[d] && r.View().HasSameOwner(d) }
	wasUnlinked := func(r *replica.Room) bool {
		_, isUnlinked := r.View().UnlinkedAtMS[d]
		return isUnlinked || r.View().HasLeftBehind(d)
	}
	if !slices.ContainsFunc(ds.rooms.All(), isOwnMember) || slices.ContainsFunc(ds.rooms.All(), wasUnlinked) {
		return false
	}
	err := ds.Edit(ctx, func(b devicebook.Book, now time.Time) { b.Merge(facts, now) })
	return err == nil && ds.Has(d)
}

// recallRemovals unlinks each device that is still in the book, although a room shows that this device or a linked one has removed it.
// A restored backup has forgotten the removal, and would otherwise give that device the person's notes and all later rooms.
func (ds *Devices) recallRemovals(ctx context.Context) (errs error) {
	for _, linked := range ds.Book().Linked() {
		for _, r := range ds.rooms.All() {
			_, isUnlinked := r.View().UnlinkedAtMS[linked.Key]
			if !isUnlinked || linked.Key == ds.host.Device {
				continue
			}
			remover, err := replica.Inspect(ctx, r, func(c *core.Core) ordering.DeviceKey {
				removal, _ := c.Graph().Removal(linked.Key)
				return removal.Origin.Device
			})
			if err == nil && ds.Book().NameOf(remover) != "" {
				err = ds.Edit(ctx, func(b devicebook.Book, now time.Time) { b.Remove(linked.Key, now) })
			}
			errs = errors.Join(errs, err)
		}
	}
	return errs
}
