package erasure

import (
	"context"
	"slices"
	"time"

	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/host"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/storage"
)

// An administrator may delete a message without knowing that an elder has removed them. The deletion is then void, but an
// erased text cannot come back. So the text stays on the disk, hidden, until the elders have been heard from.

const (
	// maxElderWait limits how long the erasure waits for an elder whose computer stays off.
	maxElderWait = 30 * host.Day
	// A node checks every catchUpPoll whether it has the entries of an elder, in the first catchUpTime of their connection.
	catchUpPoll = time.Second
	catchUpTime = time.Minute
)

// awaitsElder reports whether deletion is an administrator's, and an elder may have withdrawn that right before it.
func (x *Eraser) awaitsElder(ctx context.Context, r *replica.Room, deletion *storage.Row) bool {
	deletedAt := entrytext.WrittenAt(deletion.WallMS)
	if deletion.Deed != ordering.Delete || x.host.Since(deletedAt).Abs() >= maxElderWait {
		return false
	}
	v := r.View()
	author := slices.IndexFunc(v.Members, func(m dag.Member) bool { return m.Device == deletion.ID.Origin.Device })
	if author < 0 {
		return false
	}
	return slices.ContainsFunc(v.Members, func(m dag.Member) bool {
		isElder := m.Admin > 0 && m.Admin < v.Members[author].Admin && m.Device != x.host.Device
		return isElder && v.LastSeen(m.Device).Before(deletedAt) && !x.hasCaughtUpWith(ctx, r, m.Device)
	})
}

// hasCaughtUpWith reports whether d is connected, and this device has the entries that d had when it connected. While they
// are on their way, it makes the eraser check again.
func (x *Eraser) hasCaughtUpWith(ctx context.Context, r *replica.Room, d ordering.DeviceKey) bool {
	if x.host.Connections.SessionOf(d) == 0 {
		return false
	}
	age := x.host.Connections.Age(d)
	if age >= catchUpTime {
		return slices.Contains(r.View().Connected, d)
	}
	caughtUp, _ := r.CatchUp(ctx, []ordering.DeviceKey{d}, x.host.Now().Add(-age)) // empty while the room is stopping
	if len(caughtUp) == 0 {
		time.AfterFunc(catchUpPoll, x.Wake)
	}
	return len(caughtUp) > 0
}

// PeerUp repeats the erasures that may have waited for a newly connected peer.
func (x *Eraser) PeerUp() {
	isPending := func(r *replica.Room) bool { return r.Deletes.Load() > r.Erased.Load() }
	if slices.ContainsFunc(x.rooms.All(), isPending) {
		x.Wake()
	}
}
