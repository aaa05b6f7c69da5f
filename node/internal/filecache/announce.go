package filecache

import (
	"context"
	"slices"
	"sync"

	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/p2p/wire"
	"tertulia/storage/files"
)

// A node that completes a file announces it to the peers that asked for it in vain, so that they need not poll (F2). A node
// that evicts a carried file announces that to the file's sender (F4).

// askers remembers which peers have asked for files that are not complete here. It is safe for concurrent use.
type askers struct {
	mu sync.Mutex
	of map[files.ID][]asker // at most maxRemembered files
}

type asker struct {
	room   ordering.RoomID
	device ordering.DeviceKey
}

// noteAsker remembers a peer that asks for a file, unless the file is complete.
func (c *Cache) noteAsker(id files.ID, by asker) {
	a := &c.askers
	a.mu.Lock()
	defer a.mu.Unlock()
	if c.Store.Has(id) { // checked under the lock, so that the announcement cannot miss the peer
		return
	}
	if a.of == nil {
		a.of = make(map[files.ID][]asker)
	}
	if slices.Contains(a.of[id], by) {
		return
	}
	for other := range a.of { // map order varies the selection
		if len(a.of) < maxRemembered {
			break
		}
		delete(a.of, other)
	}
	a.of[id] = append(a.of[id], by)
}

// take returns and forgets the askers of a file.
func (a *askers) take(id files.ID) []asker {
	a.mu.Lock()
	defer a.mu.Unlock()
	list := a.of[id]
	delete(a.of, id)
	return list
}

// announce tells the connected askers that a file is complete. The others ask again when they reconnect.
func (c *Cache) announce(id files.ID) {
	for _, to := range c.askers.take(id) {
		if r := c.rooms.Room(to.room); r != nil {
			c.announceTo(r, to.device, id)
		}
	}
}

// announceEviction tells the connected devices of a file's sender that the carried copy is gone. The others ask when they
// reconnect.
func (c *Cache) announceEviction(f attachment) {
	for _, d := range f.room.View().DevicesWith(f.message.Origin.Device) {
		c.announceTo(f.room, d, f.id)
	}
}

// announceTo tells a peer, if it is connected, that the local copy of a file has changed.
func (c *Cache) announceTo(r *replica.Room, d ordering.DeviceKey, id files.ID) {
	if !r.View().Keeps(d) || c.host.Connections.SessionOf(d) == 0 {
		return
	}
	c.host.Go(func(ctx context.Context) {
		req := wire.FileRequest{Room: r.ID, File: ordering.Hash(id), First: wire.NowWhole}
		// An error means that the connection broke.
		_ = c.host.Net.File(ctx, d, req, func(int, []byte) error { return nil })
	})
}

// announced handles a peer's announcement that its copy of a file has changed.
func (c *Cache) announced(id files.ID) {
	if x := c.pendingFetch(id); x != nil {
		x.again.Wake()
	} else if !c.Store.Has(id) {
		c.ScheduleCarrying()
	}
}

// OnPeersChanged is called when other peers are reachable in a room. It retries the room's pending downloads, and looks
// for files to carry. It also asks again who has an undelivered file, because a peer answers only once it knows this
// device as a member.
func (c *Cache) OnPeersChanged(r *replica.Room) {
	c.ScheduleCarrying()
	if len(c.Deliveries.sentIn(r.ID)) > 0 {
		c.host.Go(func(ctx context.Context) { c.Deliveries.probeUndelivered(ctx, r) })
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	isAffected := func(cl claim) bool { return cl.room.ID == r.ID || slices.Contains(cl.room.View().Followed, r.ID) }
	for _, x := range c.fetches {
		if slices.ContainsFunc(x.claims, isAffected) {
			x.again.Wake()
		}
	}
}
