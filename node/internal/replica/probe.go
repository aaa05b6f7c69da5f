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

// Probe opens a room to the tests of whole nodes, which play hostile members and move timers. Nothing else may use it, and
// tidy_test.go holds that. All but Do and Post belongs to the room's goroutine.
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
	Requests   *requests
	Served     *fetchlimit.Ration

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

// Probe opens the room to a test.
func (r *Room) Probe() Probe {
	return Probe{
		Do: r.do, Post: r.post, Keys: r.keys, Lines: r.lines, Outbox: r.outbox, Transfers: r.transfers, Strangers: r.strangers, Presence: r.presence,
		Separation: r.separation, Orphans: r.orphans, Views: r.views, Joining: r.joining, Requests: r.requests, Served: r.served,
		Core: func() *core.Core { return r.core }, Meta: &r.meta, View: &r.view, Peers: r.peers, Broken: &r.broken, ProbeAt: &r.probeAt,
		IsMember: r.isMember, SaveMeta: r.saveMeta, Deadline: r.deadline, Flush: r.flush, Persist: r.persist, Learn: r.learn,
	}
}
