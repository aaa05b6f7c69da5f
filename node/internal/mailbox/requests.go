package mailbox

import (
	"context"
	"sync"
	"time"

	"tertulia/node/internal/host"
	"tertulia/node/internal/registry"
	"tertulia/ordering"
	"tertulia/p2p/wire"
)

// Waits before a device is asked again, while it stays connected.
const (
	errandAgain   = time.Second // doubles
	errandSlowest = time.Hour
)

// Desk has the requests that wait at a mailbox: of newcomers for a member, and of direct conversations for a device
// that does not know of them yet. At other nodes it does nothing.
type Desk struct {
	host  *host.Host
	rooms *registry.Registry
	news  chan struct{} // one place: there may be something to pass on

	mu sync.Mutex // held while the newcomers on the disk change
}

// NewDesk returns the desk of a node. It is to run.
func NewDesk(h *host.Host, rooms *registry.Registry) *Desk {
	return &Desk{host: h, rooms: rooms, news: make(chan struct{}, 1)}
}

// errand is a request on its way to one session of a device.
type errand struct {
	room     ordering.RoomID
	to       ordering.DeviceKey
	session  uint64
	newcomer ordering.DeviceKey // zero: the room itself is shown
	invite   ordering.InviteKey
	person   string // a newcomer may give a name only when it asks again
}

// errands has an attempt for each errand, which reports whether that is done.
type errands map[errand]func(context.Context) bool

// Wake has Run look at the requests again.
func (k *Desk) Wake() {
	select {
	case k.news <- struct{}{}:
	default:
	}
}

// Run passes requests on until ctx ends.
func (k *Desk) Run(ctx context.Context) error {
	underWay := make(map[errand]func())
	for k.host.Mailbox {
		select {
		case <-ctx.Done():
			return nil
		case <-k.news:
		}
		due := make(errands)
		if err := k.planNewcomers(ctx, due); err != nil && ctx.Err() == nil {
			k.host.Log.Warn("could not look at the requests of newcomers", "err", err)
		}
		k.planShowing(due)
		for e, end := range underWay {
			if due[e] == nil {
				end()
				delete(underWay, e)
			}
		}
		for e, try := range due {
			if underWay[e] == nil {
				wanted, end := context.WithCancel(ctx)
				underWay[e] = end
				k.host.Go(func(context.Context) { insist(wanted, try) })
			}
		}
	}
	return nil
}

// insist tries until it works, or ctx ends.
func insist(ctx context.Context, try func(context.Context) bool) {
	for pause := errandAgain; !try(ctx); pause = min(2*pause, errandSlowest) {
		select {
		case <-ctx.Done():
			return
		case <-time.After(pause):
		}
	}
}

// planShowing shows each private room to its connected members that do not share it. They were admitted in advance,
// and may never have heard of it.
func (k *Desk) planShowing(due errands) {
	for _, r := range k.rooms.All() {
		v := r.View()
		if !v.Private() || !v.IsMailbox(k.host.Device) || len(v.Member) < 2 || !v.Member[v.Founder] { // without its maker it was given up
			continue
		}
		for d, p := range k.host.Connections.Unaware(r.ID) {
			if v.Member[d] {
				due[errand{room: r.ID, to: d, session: p.Session}] = func(ctx context.Context) bool {
					genesis, err := r.Founding(ctx)
					if err != nil || len(genesis.Entries) == 0 {
						return false
					}
					reply, err := k.host.Net.Direct(ctx, d, wire.DirectRequest{Genesis: genesis})
					return err == nil && reply.Taken
				}
			}
		}
	}
}
