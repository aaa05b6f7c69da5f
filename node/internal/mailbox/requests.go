package mailbox

import (
	"context"
	"slices"
	"time"

	"tertulia/internal/async/backoff"
	"tertulia/internal/async/longlock"
	"tertulia/internal/async/wake"
	"tertulia/node/internal/host"
	"tertulia/node/internal/registry"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/p2p/wire"
)

// Bounds of the retry backoff for forwarding a request to a connected device.
const (
	minRetryDelay = time.Second // doubles on each retry
	maxRetryDelay = time.Hour
)

// RequestQueue holds requests at a mailbox until their recipients connect: join requests for a room's members, and
// direct conversations for devices that have not received them. It does nothing on other nodes.
type RequestQueue struct {
	host   *host.Host
	rooms  *registry.Registry
	wakeup wake.Signal // wakes Run

	mu longlock.Mutex // serializes changes to the stored join requests
}

// NewRequestQueue returns a node's [RequestQueue]. The caller must call Run.
func NewRequestQueue(h *host.Host, rooms *registry.Registry) *RequestQueue {
	return &RequestQueue{host: h, rooms: rooms, wakeup: wake.New()}
}

// delivery identifies a request being forwarded over one connection to a device.
type delivery struct {
	room     ordering.RoomID
	to       ordering.DeviceKey
	session  uint64
	newcomer ordering.DeviceKey // zero for a direct conversation request
	invite   ordering.InviteKey
	person   string // the newcomer's name, which a repeated request may add
}

// deliveries maps each pending request to a function that tries to forward it and reports success.
type deliveries map[delivery]func(context.Context) bool

// Wake signals Run to check the requests again. It never blocks.
func (k *RequestQueue) Wake() { k.wakeup.Wake() }

// Run forwards requests until ctx is done.
func (k *RequestQueue) Run(ctx context.Context) error {
	underWay := make(map[delivery]func())
	for k.host.Mailbox {
		select {
		case <-ctx.Done():
			return nil
		case <-k.wakeup:
		}
		due := make(deliveries)
		if err := k.planNewcomers(ctx, due); err != nil && ctx.Err() == nil {
			k.host.Log.Warn("could not look at the requests of newcomers", "err", err)
		}
		k.planDirectRequests(due)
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
				k.host.Go(func(context.Context) { retryWithBackoff(wanted, try) })
			}
		}
	}
	return nil
}

// retryWithBackoff calls try with exponential backoff until it succeeds or ctx is done.
func retryWithBackoff(ctx context.Context, try func(context.Context) bool) {
	for pause := minRetryDelay; !try(ctx); pause = backoff.Double(pause, maxRetryDelay) {
		select {
		case <-ctx.Done():
			return
		case <-time.After(pause):
		}
	}
}

// planDirectRequests schedules sending each private room's genesis entry to the connected members that do not list
// the room. They were admitted in advance and may never have received it.
func (k *RequestQueue) planDirectRequests(due deliveries) {
	for _, r := range k.rooms.All() {
		v := r.View()
		if !v.Private() || !v.IsMailbox(k.host.Device) {
			continue
		}
		if len(v.Member) < 2 || !v.Member[v.Founder] { // a room that its creator left is abandoned
			continue
		}
		for d, p := range k.host.Connections.Unaware(r.ID) {
			if v.Member[d] {
				due[delivery{room: r.ID, to: d, session: p.Session}] = func(ctx context.Context) bool {
					return k.offerDirect(ctx, r, d)
				}
			}
		}
	}
}

// offerDirect shows a device the genesis entry of r, and reports whether the device has taken the conversation. The device
// refuses a request from an unlinked device, so the offer is repeated with the backing of each other device of the requester.
func (k *RequestQueue) offerDirect(ctx context.Context, r *replica.Room, to ordering.DeviceKey) bool {
	genesis, err := r.GenesisRun(ctx)
	if err != nil || len(genesis.Entries) == 0 {
		return false
	}
	isTakenWith := func(backing ordering.Run) bool {
		reply, err := k.host.Net.Direct(ctx, to, wire.DirectRequest{Genesis: genesis, Backing: backing})
		return err == nil && reply.Taken
	}
	if isTakenWith(ordering.Run{}) {
		return true
	}
	g, err := ordering.DecodeGenesis(genesis.First().Body)
	if err != nil {
		return false
	}
	v, creator := r.View(), genesis.Origin().Device
	mayBack := func(d ordering.DeviceKey) bool { return v.Member[d] && d != creator }
	backings, _ := r.JoinedRuns(ctx, g.Pair.From, mayBack) // after an error, the caller retries
	return slices.ContainsFunc(backings, isTakenWith)
}
