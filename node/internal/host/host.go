// Package host holds the resources shared by all parts of a node: identity, storage, network, connected
// peers, background tasks and change subscriptions. It has no state of rooms or people.
package host

import (
	"context"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"tertulia/chat"
	"tertulia/internal/async/longlock"
	"tertulia/internal/wallclock"
	"tertulia/node/internal/timerclock"
	"tertulia/node/signature"
	"tertulia/ordering"
	"tertulia/p2p"
	"tertulia/storage"
)

// Host holds the resources shared by all parts of a node.
type Host struct {
	identity
	Watchers
	refusals
	diskHealth
	wallclock.Clock

	ChosenPort  int      // the port that the user has configured, or 0
	Relays      []string // full addresses of the configured relays; set before Net
	Mailbox     bool     // the node is a mailbox, not a member of its rooms
	Dir         string   // data directory
	Store       *storage.Store
	Net         *p2p.Network // nil until the rooms are loaded
	Log         *slog.Logger
	Ctx         context.Context // canceled to stop the rooms and background tasks
	Connections Connections
	Unlinked    Unlinked
	Signatures  signature.Verifier
	TimerClock  *timerclock.Clock

	Instance atomic.Pointer[ordering.Instance] // current instance ID of the data directory
	Renewing longlock.Mutex                    // held while Instance is replaced or used to create a room
	Draining atomic.Bool                       // the node is about to stop

	internet internetChoice
	machines ownMachines

	tasks    sync.WaitGroup
	mu       sync.Mutex // guards stopping
	stopping bool       // no new tasks may start
}

// New returns a Host with the identity saved in store, creating an identity if necessary. nodeID is the node
// name that the user requested, or "". private reports whether a room is hidden from guests.
func New(
	ctx context.Context,
	dir, nodeID string,
	store *storage.Store,
	log *slog.Logger,
	private func(room string) bool,
) (*Host, error) {
	id, err := loadIdentity(ctx, dir, nodeID, store)
	if err != nil {
		return nil, err
	}
	h := &Host{
		identity:    id,
		Dir:         dir,
		Store:       store,
		Log:         log,
		Ctx:         ctx,
		Clock:       store.Clock,
		Connections: Connections{Peers: make(map[ordering.DeviceKey]Peer)},
		Watchers: Watchers{
			changes: make(map[chan chat.Changes]*subscriber),
			events:  make(map[chan chat.Event]*subscriber),
			private: private,
		},
	}
	h.Instance.Store(&h.Opened.Instance)
	if err := h.loadOwnMachines(ctx); err != nil {
		return nil, err
	}
	return h, h.loadTimerClock(ctx)
}

// WaitForTasks prevents new tasks from starting and waits for the running ones.
func (h *Host) WaitForTasks() {
	h.mu.Lock()
	h.stopping = true
	h.mu.Unlock()
	h.tasks.Wait()
}

// PeerID returns the libp2p peer id.
func (h *Host) PeerID() string { return p2p.PeerIDOf(h.Device) }

// Go runs task in a goroutine with the node's context, unless the node is stopping. WaitForTasks waits for
// it.
func (h *Host) Go(task func(context.Context)) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if !h.stopping {
		h.tasks.Go(func() { task(h.Ctx) })
	}
}

// Origin returns the default identity for writing entries: this device and its data directory's instance.
func (h *Host) Origin() ordering.Origin {
	return ordering.Origin{Device: h.Device, Instance: *h.Instance.Load()}
}

// OriginIn returns the origin under which this node writes in a room. A room may override the default
// instance.
func (h *Host) OriginIn(ctx context.Context, id ordering.RoomID) (ordering.Origin, error) {
	o := h.Origin()
	kept, err := h.Store.Get(ctx, SettingKept+id.String())
	if len(kept) == ordering.InstanceSize {
		copy(o.Instance[:], kept)
	}
	return o, err
}

// PredecessorIn returns the earlier instance whose vote this node may inherit in a room (P14), or zero.
func (h *Host) PredecessorIn(ctx context.Context, id ordering.RoomID) (ordering.Origin, error) {
	return h.storedInstance(ctx, SettingHeirOf+id.String())
}

// Original returns the default instance of the data directory of which this one is a copy, or zero.
func (h *Host) Original(ctx context.Context) (ordering.Origin, error) {
	return h.storedInstance(ctx, SettingOriginal)
}

func (h *Host) storedInstance(ctx context.Context, setting string) (ordering.Origin, error) {
	instance, err := h.Store.Get(ctx, setting)
	if len(instance) != ordering.InstanceSize {
		return ordering.Origin{}, err
	}
	return ordering.Origin{Device: h.Device, Instance: ordering.Instance(instance)}, nil
}

// HasDeleted reports whether this device has ever deleted a room. On a read error it returns true, which is
// the safe answer.
func (h *Host) HasDeleted(ctx context.Context, room ordering.RoomID) bool {
	deleted, err := h.Store.Get(ctx, SettingDeleted+room.String())
	return deleted != nil || err != nil
}

// Day is the unit of user-configured time limits.
const Day = 24 * time.Hour

// ErrStopping is returned by calls made while the node shuts down.
var ErrStopping = chat.Errorf(chat.CodeUnreachable, "The node is stopping.").WithHint("Start Tertulia again.")
