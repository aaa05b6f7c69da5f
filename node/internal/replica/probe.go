package replica

import (
	"context"
	"sync/atomic"
	"time"

	"tertulia/node/internal/fetchlimit"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	core "tertulia/ordering/room"
	"tertulia/storage"
)

// Probe exposes a room's internals to whole-node tests, which simulate hostile members and adjust timers.
// internal/repocheck enforces that nothing else uses it. Except for Do and Post, the fields may be used only on the
// room's goroutine.
type Probe struct {
	Do   func(context.Context, func() error) error
	Post func(context.Context, func()) error

	Keys       *keys
	Lines      *lines
	Outbox     *outbox
	Transfers  *transfers
	Strangers  *strangers
	Presence   *presence
	Separation *separation
	Orphans    *orphans
	Views      *views
	Joining    *joining
	Served     *fetchlimit.Limiter

	Core     func() *core.Core
	Meta     *storage.Room
	View     *atomic.Pointer[roomview.View]
	Peers    map[ordering.DeviceKey]uint64
	Broken   *bool
	ProbeAt  *time.Time
	IsMember func() bool
	SaveMeta func() error
	Deadline func() time.Time
	Flush    func()
	Persist  func(core.Ready) ([]ordering.RoomKey, error)
	Learn    func([]dag.Accepted, []ordering.RoomKey)
}

// Probe returns the room's internals, for tests only.
func (r *Room) Probe() Probe {
	return Probe{
		Do:         r.calls.do,
		Post:       r.calls.post,
		Keys:       r.keys,
		Lines:      r.lines,
		Outbox:     r.outbox,
		Transfers:  r.transfers,
		Strangers:  r.strangers,
		Presence:   r.presence,
		Separation: r.separation,
		Orphans:    r.orphans,
		Views:      r.views,
		Joining:    r.joining,
		Served:     r.served,
		Core:       func() *core.Core { return r.core },
		Meta:       &r.meta,
		View:       &r.view,
		Peers:      r.peers,
		Broken:     &r.broken,
		ProbeAt:    &r.probeAt,
		IsMember:   r.isMember,
		SaveMeta:   r.saveMeta,
		Deadline:   r.deadline,
		Flush:      r.flush,
		Persist:    r.persist,
		Learn:      r.afterPersist,
	}
}
