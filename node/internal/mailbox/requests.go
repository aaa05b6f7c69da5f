package mailbox

import (
	"context"
	"sync"
	"time"

	"tertulia/internal/async/backoff"
	"tertulia/internal/async/wake"
	"tertulia/node/internal/host"
	"tertulia/node/internal/registry"
	"tertulia/ordering"
	"tertulia/p2p/wire"
)

// Bounds of the retry backoff for forwarding a request to a connected device.
const (
	errandAgain   = time.Second // doubles on each retry
	errandSlowest = time.Hour
)

// Desk holds requests at a mailbox until their recipients connect: join requests for a room's members, and
// direct conversations for devices that have not received them. It does nothing on other nodes.
type Desk struct {
	host  *host.Host
	rooms *registry.Registry
	news  wake.Signal // wakes Run

	mu sync.Mutex // serializes changes to the stored join requests
}

// NewDesk returns a node's [Desk]. The caller must call Run.
func NewDesk(h *host.Host, rooms *registry.Registry) *Desk {
	return &Desk{host: h, rooms: rooms, news: wake.New()}
}

// errand identifies a request being forwarded over one connection to a device.
type errand struct {
	room     ordering.RoomID
	to       ordering.DeviceKey
	session  uint64
	newcomer ordering.DeviceKey // zero for a direct conversation request
	invite   ordering.InviteKey
	person   string // the newcomer's name, which a repeated request may add
}

// errands maps each pending request to a function that tries to forward it and reports success.
type errands map[errand]func(context.Context) bool

// Wake signals Run to check the requests again. It never blocks.
func (k *Desk) Wake() { k.news.Wake() }

// Run forwards requests until ctx is done.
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

// insist calls try with exponential backoff until it succeeds or ctx is done.
func insist(ctx context.Context, try func(context.Context) bool) {
	for pause := errandAgain; !try(ctx); pause = backoff.Double(pause, errandSlowest) {
		select {
		case <-ctx.Done():
			return
		case <-time.After(pause):
		}
	}
}

// planShowing schedules sending each private room's genesis entry to the connected members that do not list
// the room. They were admitted in advance and may never have received it.
func (k *Desk) planShowing(due errands) {
	for _, r := range k.rooms.All() {
		v := r.View()
		if !v.Private() || !v.IsMailbox(k.host.Device) || len(v.Member) < 2 || !v.Member[v.Founder] { // a room that its creator left is abandoned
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
