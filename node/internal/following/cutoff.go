package following

import (
	"context"
	"errors"
	"slices"

	"tertulia/node/internal/registry"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/ordering/dag"
)

// IsCutOff reports whether d is a member of a successor of old, and is no member of old only because of a device that was left
// behind. That device has removed d, or another device of d's owner before d was linked. It is also true if d was linked after the room was
// continued, and would need an administrator there, or is linked to this device, which is no longer a member of old.
// Such a d is still served the entries and the keys of old.
func IsCutOff(ctx context.Context, rooms *registry.Registry, old *replica.Room, d ordering.DeviceKey) bool {
	v := old.View()
	if v.HasLeftBehind(d) {
		return false
	}
	return slices.ContainsFunc(v.Followed, func(id ordering.RoomID) bool {
		successor := rooms.Room(id)
		if successor == nil {
			return false
		}
		if newest := rooms.Newest(successor); newest.View().Member[d] { // d may be cut off from the rooms in between too
			successor = newest
		}
		if !successor.View().Member[d] || successor.View().Bars(d) {
			return false
		}
		if v.Member[d] || v.Former(d) {
			return isRemovedByFinder(ctx, old, d)
		}
		if !v.Self && old.People.Linked.Has(d) { // this device cannot admit d, which is to show the same history
			return true
		}
		// Anybody else who was invited later gets no earlier messages.
		owner, hasOwner := successor.View().Authors.Owner(d)
		cannotAdmitIt := func(m dag.Member) bool {
			if !v.Authors.IsOwnDevice(m.Device, owner.Person) || v.HasLeftBehind(m.Device) {
				return false
			}
			return !m.Former && v.NeedsAdminToAdmit() || isRemovedByFinder(ctx, old, m.Device)
		}
		return hasOwner && slices.ContainsFunc(v.Members, cannotAdmitIt)
	})
}

// isRemovedByFinder reports whether a device that was left behind has removed d from old since its loss.
func isRemovedByFinder(ctx context.Context, old *replica.Room, d ordering.DeviceKey) bool {
	return !old.View().Legacy.HasRemoved(d) && old.WasRemovedByLeftBehind(ctx, d)
}

// fetchIn identifies the fetches of an earlier room from a member of a successor.
type fetchIn struct {
	old  ordering.RoomID
	from deviceIn
}

// fetchFrom identifies a fetch by the connection and the follower's instance, which is new after a restore.
type fetchFrom struct {
	session uint64
	origin  ordering.Origin
	// hasJoined is set once the follower has written in the successor. Before that, it may not know whom to serve.
	hasJoined bool
	entries   uint64 // the size of the old room on this device
}

// fetchIfCutOff fetches old from each connected follower, if that follower or this device is cut off from old. It does so once per
// connection, and again when old has grown. A follower that is cut off is also sent the offer, which makes it fetch in turn.
// successor is the first room after old in which this device takes part, or the newest one.
func (f *Follower) fetchIfCutOff(ctx context.Context, old, successor *replica.Room) {
	offer := old.View().OfferOf(successor.ID, successor.View().Creator())
	for _, follower := range successor.View().Order.Replicas {
		d := follower.Origin.Device
		at := fetchIn{old.ID, deviceIn{successor.ID, d}}
		_, hasJoined := successor.View().Authors.Owner(d)
		fetch := fetchFrom{f.host.Connections.SessionOf(d), follower.Origin, hasJoined, old.View().Entries}
		if fetch.session == 0 || f.fetched[at] == fetch {
			continue
		}
		isCutOffThere := IsCutOff(ctx, f.rooms, old, d)
		if !isCutOffThere && !asksFollower(old.View(), successor.View(), d) {
			continue
		}
		f.fetched[at] = fetch
		f.host.Go(func(ctx context.Context) {
			err := old.FetchFromFollower(ctx, d)
			if isCutOffThere && offer != nil {
				_, nudgeErr := f.host.Net.Mail(ctx, d, replica.OfferRequest(old.ID, offer))
				err = errors.Join(err, nudgeErr)
			}
			if err != nil {
				old.Log.Debug("the fetch from a follower ended early", "peer", f.rooms.NameOf(d), "err", err)
			}
		})
	}
}

// asksFollower reports whether this device takes no part in the exchange of old, and so fetches it from the member d of successor.
// That member decides what it serves.
func asksFollower(old, successor *roomview.View, d ordering.DeviceKey) bool {
	return (old.Removed || !old.Self) && successor.Member[d]
}
