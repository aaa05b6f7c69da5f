// Package following does the work that keeps a successor and the room that it continues together, once this device is in both
// (docs/protocol/continuing.md#following). It passes the offer on, repeats the removals that the offer has missed, unlinks the
// user's own lost devices, and completes the old room for a member whom a lost computer has removed from it.
package following

import (
	"context"
	"errors"

	"tertulia/chat"
	"tertulia/node/devicebook"
	"tertulia/node/internal/host"
	"tertulia/node/internal/registry"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/storage"
)

// deviceIn identifies a device in a successor.
type deviceIn struct {
	successor ordering.RoomID
	device    ordering.DeviceKey
}

// node is the part of the node that manages rooms and linked devices.
type node interface {
	// Open persists a new room and starts it. The caller must hold the registry's Entering mutex.
	Open(context.Context, *storage.Write) (chat.Room, error)
	IsLinked(ordering.DeviceKey) bool
	Linked() []devicebook.Device
	RemoveDevice(ctx context.Context, peerID string) error
}

// Follower remembers what it has done for each successor. It is not safe for concurrent use.
type Follower struct {
	host  *host.Host
	rooms *registry.Registry
	node  node

	asked    map[deviceIn]uint64   // the connection on which each device was last asked for a missing old room
	informed map[deviceIn]uint64   // the connection on which each device was last sent the offer
	fetched  map[fetchIn]fetchFrom // the last fetch of the old room from each device
	removed  map[deviceIn]bool     // the attempted removals, so that a decision without effect is not repeated
}

// New returns a Follower for a node's rooms.
func New(h *host.Host, rooms *registry.Registry, n node) *Follower {
	return &Follower{
		host:     h,
		rooms:    rooms,
		node:     n,
		asked:    make(map[deviceIn]uint64),
		informed: make(map[deviceIn]uint64),
		fetched:  make(map[fetchIn]fetchFrom),
		removed:  make(map[deviceIn]bool),
	}
}

// Update does the work that is due for the successor of old. Call it after each change of the rooms or the connections.
func (f *Follower) Update(ctx context.Context, old, successor *replica.Room) error {
	if err := f.updateBars(ctx, old, successor); err != nil { // first, because the other steps rely on the bars
		return err
	}
	f.passOfferOn(old, successor)
	f.fetchIfCutOff(ctx, old, successor)
	return errors.Join(f.unlinkLost(ctx, old, successor), f.repeatRemovals(ctx, old, successor))
}

// UpdateEarlier is like Update, if this device takes no part in the successor of old, but in the newest room of that chain.
func (f *Follower) UpdateEarlier(ctx context.Context, old, newest *replica.Room) error {
	if err := f.updateBars(ctx, old, newest); err != nil {
		return err
	}
	f.fetchIfCutOff(ctx, old, newest)
	return nil
}
