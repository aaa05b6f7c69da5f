package following

import (
	"context"
	"slices"

	"tertulia/node/internal/registry"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
)

// IsCutOff reports whether d is a member of a successor of old, and a device that was left behind has removed it from old since
// its loss. Such a device is still served the entries and the keys of old.
func IsCutOff(ctx context.Context, rooms *registry.Registry, old *replica.Room, d ordering.DeviceKey) bool {
	v := old.View()
	keepsDevice := func(id ordering.RoomID) bool {
		successor := rooms.Room(id)
		if successor == nil || !successor.View().Member[d] {
			return false
		}
		offer := v.OfferOf(id, successor.View().Creator())
		isIncluded := offer != nil && slices.Contains(offer.Kept, d) // somebody who was invited later gets no earlier messages
		return isIncluded && (d == v.Origin.Device || !v.WasRemovedBefore(d, offer))
	}
	return slices.ContainsFunc(v.Followed, keepsDevice) && !v.HasLeftBehind(d) && old.WasRemovedByLeftBehind(ctx, d)
}

// fetchFrom identifies a fetch by the connection and the follower's instance, which is new after a restore.
type fetchFrom struct {
	session uint64
	origin  ordering.Origin
	// hasJoined is set once the follower has written in the successor. Before that, it may not know whom to serve.
	hasJoined bool
}

// fetchIfCutOff fetches old from each connected follower, once per connection, if that follower or this device is cut off from it.
func (f *Follower) fetchIfCutOff(ctx context.Context, old, successor *replica.Room) {
	for _, follower := range successor.View().Order.Replicas {
		d := follower.Origin.Device
		at := deviceIn{successor.ID, d}
		_, hasJoined := successor.View().Authors.Owner(d)
		fetch := fetchFrom{f.host.Connections.SessionOf(d), follower.Origin, hasJoined}
		if fetch.session == 0 || f.fetched[at] == fetch {
			continue
		}
		isCutOffHere := old.View().Removed && successor.View().Member[d] && IsCutOff(ctx, f.rooms, old, f.host.Device)
		if !isCutOffHere && !IsCutOff(ctx, f.rooms, old, d) {
			continue
		}
		f.fetched[at] = fetch
		f.host.Go(func(ctx context.Context) {
			if err := old.FetchFromFollower(ctx, d); err != nil {
				old.Log.Debug("the fetch from a follower ended early", "peer", f.rooms.NameOf(d), "err", err)
			}
		})
	}
}
