package erasure

import (
	"context"
	"slices"
	"time"

	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/host"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/storage"
)

// An administrator may delete a message without knowing that an elder has removed them. The deletion is then void, but an
// erased text cannot come back. So the text stays on the disk, hidden, until the elders have been heard from.

const (
	// maxElderWait limits how long the erasure waits for an elder whose computer stays off.
	maxElderWait = 30 * host.Day
	// syncTime is how long a connection lasts before this device is assumed to have the peer's decisions.
	syncTime = 10 * time.Second
)

// awaitsElder reports whether deletion is an administrator's, and an elder may have withdrawn that right before it.
func (x *Eraser) awaitsElder(v *roomview.View, deletion *storage.Row) bool {
	deletedAt := entrytext.WrittenAt(deletion.WallMS)
	if deletion.Deed != ordering.Delete || x.host.Since(deletedAt).Abs() >= maxElderWait {
		return false
	}
	author := slices.IndexFunc(v.Members, func(m dag.Member) bool { return m.Device == deletion.ID.Origin.Device })
	if author < 0 {
		return false
	}
	return slices.ContainsFunc(v.Members, func(m dag.Member) bool {
		isElder := m.Admin > 0 && m.Admin < v.Members[author].Admin && m.Device != x.host.Device
		isSynced := slices.Contains(v.Connected, m.Device) && x.host.Connections.Age(m.Device) >= syncTime
		return isElder && !isSynced && v.LastSeen(m.Device).Before(deletedAt)
	})
}

// PeerUp repeats the erasures that may have waited for a newly connected peer.
func (x *Eraser) PeerUp() {
	isPending := func(r *replica.Room) bool { return r.Deletes.Load() > r.Erased.Load() }
	x.host.Go(func(ctx context.Context) {
		select {
		case <-ctx.Done():
		case <-time.After(syncTime):
			if slices.ContainsFunc(x.rooms.All(), isPending) {
				x.Wake()
			}
		}
	})
}
