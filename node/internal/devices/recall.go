package devices

import (
	"context"
	"encoding/hex"
	"errors"
	"slices"
	"time"

	"tertulia/node/devicebook"
	"tertulia/node/internal/host"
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

// recallClaimed adds the devices to the book that this device has linked since the backup from which it is restored, according to its own
// claims in the rooms. The person could otherwise neither see nor remove such a device.
func (ds *Devices) recallClaimed(ctx context.Context) (errs error) {
	for _, r := range ds.rooms.All() {
		v := r.View()
		for d, claimant := range v.Claimants {
			book := ds.Book()
			isInBook := book.NameOf(d) != "" || book.WasRemoved(d)
			isForgotten := claimant == ds.host.Device && !isInBook
			wasAdmitted := v.Names[d] != ""
			if isForgotten && wasAdmitted && v.Inside() {
				errs = errors.Join(errs, ds.linkAgain(ctx, d, v.Names[d]))
			}
		}
	}
	return errs
}

// linkAgain moves the value of host.SettingForgottenLink for d into the book, if there is one.
func (ds *Devices) linkAgain(ctx context.Context, d ordering.DeviceKey, name string) error {
	key := host.SettingForgottenLink + hex.EncodeToString(d[:])
	stored, err := ds.host.Store.Get(ctx, key)
	if err != nil || stored == nil || ds.Removed() {
		return err
	}
	in := ordering.Decoder{B: stored}
	linkedAt := time.UnixMilli(int64(in.U64()))
	var consent ordering.Consent
	in.Fill(consent[:])
	err = ds.Edit(ctx, func(b devicebook.Book, _ time.Time) {
		if len(b) == 0 {
			b.Link(ds.host.Device, ds.host.NodeID, linkedAt.Add(-time.Millisecond))
			ds.recordGroups(b, linkedAt)
		}
		b.Link(d, name, linkedAt)
		b.KeepConsent(d, ds.host.Device, consent, linkedAt)
	})
	if err != nil {
		return err
	}
	return ds.host.Store.Put(ctx, key, nil)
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

// knownOnlyFromGroups returns the members of the person's groups that have the person's key, and are missing from the book. Another
// device has linked them since the backup from which this one is restored, or since the two last met. The result also has the
// unlinked devices that stay members, because this device lacks their consent.
func (ds *Devices) knownOnlyFromGroups() (found []devicebook.Device) {
	book := ds.Book()
	for _, r := range ds.groups() {
		v := r.View()
		for _, m := range v.Members {
			d := m.Device
			_, mayRemove := book.Consent(d, ds.host.Device)
			isKnown := book.NameOf(d) != "" || book.WasRemoved(d) && mayRemove || ds.host.Unlinked.Has(d)
			isListed := slices.ContainsFunc(found, func(other devicebook.Device) bool { return other.Key == d })
			isCurrent := v.Member[d] && !v.IsContinued()
			if isCurrent && v.HasSameOwner(d) && !isKnown && !isListed {
				found = append(found, devicebook.Device{Key: d, Name: m.Name})
			}
		}
	}
	return found
}
