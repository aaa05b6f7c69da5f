// Package host is what all parts of a node have in common: the identity, the disk, the network, the connected nodes, tasks,
// and those who wait for changes. It knows no room and no person.
package host

import (
	"context"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"tertulia/chat"
	"tertulia/node/signature"
	"tertulia/ordering"
	"tertulia/p2p"
	"tertulia/storage"
)

// Host is what all parts of a node have in common.
type Host struct {
	identity
	Watchers
	refusals
	diskHealth

	Mailbox     bool   // the node is one, and a member of none of its rooms
	Dir         string // of the data
	Store       *storage.Store
	Net         *p2p.Network // nil until the rooms are loaded
	Log         *slog.Logger
	Ctx         context.Context // ends the rooms and the tasks
	Connections Connections
	Signatures  signature.Verifier

	Instance atomic.Pointer[ordering.Instance] // of the directory
	Renewing sync.Mutex                        // held while another is drawn, or a room is made under it
	Draining atomic.Bool                       // the node is about to stop

	tasks    sync.WaitGroup
	mu       sync.Mutex // guards stopping
	stopping bool       // no more tasks
}

// New reads the identity in a store, or makes it. NodeID is the name that the user wants, or "". private reports
// whether the room with an id is kept from guests.
func New(ctx context.Context, dir, nodeID string, store *storage.Store, log *slog.Logger, private func(room string) bool) (*Host, error) {
	id, err := loadIdentity(ctx, dir, nodeID, store)
	if err != nil {
		return nil, err
	}
	h := &Host{
		identity: id, Dir: dir, Store: store, Log: log, Ctx: ctx,
		Connections: Connections{Peers: make(map[ordering.DeviceKey]Peer)},
		Watchers:    Watchers{changes: make(map[chan chat.Changes]*chat.Guest), events: make(map[chan chat.Event]*chat.Guest), private: private},
	}
	h.Instance.Store(&h.Opened.Instance)
	return h, nil
}

// WaitForTasks starts no more tasks, and waits for those that run.
func (h *Host) WaitForTasks() {
	h.mu.Lock()
	h.stopping = true
	h.mu.Unlock()
	h.tasks.Wait()
}

// PeerID returns the libp2p peer id.
func (h *Host) PeerID() string { return p2p.PeerIDOf(h.Device) }

// Go runs a task that ends with the node; Run waits for it.
func (h *Host) Go(task func(context.Context)) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if !h.stopping {
		h.tasks.Go(func() { task(h.Ctx) })
	}
}

// Origin is who writes here: this device, under the instance of its directory.
func (h *Host) Origin() ordering.Origin {
	return ordering.Origin{Device: h.Device, Instance: *h.Instance.Load()}
}

// OriginIn is who writes in a room.
func (h *Host) OriginIn(ctx context.Context, id ordering.RoomID) (ordering.Origin, error) {
	o := h.Origin()
	kept, err := h.Store.Get(ctx, SettingKept+id.String())
	if len(kept) == ordering.InstanceSize {
		copy(o.Instance[:], kept)
	}
	return o, err
}

// HasDeleted reports whether this device has ever deleted a room. If the disk does not tell, yes is the safe answer.
func (h *Host) HasDeleted(ctx context.Context, room ordering.RoomID) bool {
	deleted, err := h.Store.Get(ctx, SettingDeleted+room.String())
	return deleted != nil || err != nil
}

// Day is the unit of the limits that people choose.
const Day = 24 * time.Hour

// ErrStopping is the error of a call that the node does not answer any more.
var ErrStopping = chat.Errorf(chat.CodeUnreachable, "The node is stopping.").WithHint("Start it again.")
