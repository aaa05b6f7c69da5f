package following

import (
	"context"
	"slices"

	"tertulia/node/internal/host"
	"tertulia/node/internal/registry"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
)

// IsCutOff reports whether d is a member of a successor of old, and a device that was left behind has removed it from old. Such
// a device is still served the entries and the keys of old.
func IsCutOff(ctx context.Context, rooms *registry.Registry, old *replica.Room, d ordering.DeviceKey) bool {
	v := old.View()
	keepsDevice := func(id ordering.RoomID) bool {
		successor := rooms.Room(id)
		if successor == nil || !successor.View().Member[d] {
			return false
		}
		offer := v.OfferOf(id, successor.View().Creator())
		return offer != nil && slices.Contains(offer.Kept, d) // somebody who was invited later gets no earlier messages
	}
	return slices.ContainsFunc(v.Followed, keepsDevice) && !v.HasLeftBehind(d) && old.WasRemovedByLeftBehind(ctx, d)
}

// fetchIfCutOff fetches old from each connected follower, once per connection, if this device is cut off from it.
func (f *Follower) fetchIfCutOff(ctx context.Context, old, successor *replica.Room) {
	if !old.View().Removed {
		return
	}
	v := successor.View()
	for d, peer := range f.host.Connections.Where(func(host.Peer) bool { return true }) {
		_, hasFollowed := v.Chains[d]
		at := deviceIn{successor.ID, d}
		if !hasFollowed || !v.Member[d] || f.fetched[at] == peer.Session || !old.WasRemovedByLeftBehind(ctx, f.host.Device) {
			continue
		}
		f.fetched[at] = peer.Session
		f.host.Go(func(ctx context.Context) {
			if err := old.FetchFromFollower(ctx, d); err != nil {
				old.Log.Debug("the fetch from a follower ended early", "peer", f.rooms.NameOf(d), "err", err)
			}
		})
	}
}
