package host

import (
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"tertulia/chat"
	"tertulia/ordering"
	core "tertulia/ordering/room"
)

// Peer is a connected node.
type Peer struct {
	Session uint64    // unique for each connection
	Since   time.Time // when the connection began
	Name    string
	Rooms   map[ordering.RoomID]bool // rooms that the peer claims to share with us
	Vital   core.PeerHealth
	shown   int // number of Admit entries presented as proof of membership

	recognized []ordering.RoomID // rooms of which the peer has proved to hold a key

	Grace *time.Timer // set during the first chat.BriefSilence of being suspected
}

// Connections is the table of connected peers.
type Connections struct {
	Mu       sync.Mutex // guards the fields below; never held while sending or waiting
	Peers    map[ordering.DeviceKey]Peer
	sessions uint64 // last session number assigned

	Version atomic.Uint64 // incremented after each change to Peers
}

// Change updates a peer's record by calling note, and reports whether the peer is connected.
func (c *Connections) Change(d ordering.DeviceKey, note func(*Peer)) (p Peer, ok bool) {
	c.Mu.Lock()
	defer c.Mu.Unlock()
	p, ok = c.Peers[d]
	if ok {
		note(&p)
		c.Peers[d] = p
		c.Version.Add(1)
	}
	return p, ok
}

// Sharing returns the connected peers that claim to share a room.
func (c *Connections) Sharing(id ordering.RoomID) map[ordering.DeviceKey]Peer {
	return c.Where(func(p Peer) bool { return p.Rooms[id] })
}

// SessionOf returns the session of a peer, 0 if it is not connected.
func (c *Connections) SessionOf(d ordering.DeviceKey) uint64 {
	c.Mu.Lock()
	defer c.Mu.Unlock()
	return c.Peers[d].Session
}

// Age returns for how long a peer has been connected, or 0 if it is not.
func (c *Connections) Age(d ordering.DeviceKey) time.Duration {
	c.Mu.Lock()
	defer c.Mu.Unlock()
	p, ok := c.Peers[d]
	if !ok {
		return 0
	}
	return time.Since(p.Since)
}

// Unaware returns the connected peers that have sent a list of shared rooms without this room.
func (c *Connections) Unaware(id ordering.RoomID) map[ordering.DeviceKey]Peer {
	return c.Where(func(p Peer) bool { return p.Rooms != nil && !p.Rooms[id] })
}

// Where returns the connected peers that match.
func (c *Connections) Where(match func(Peer) bool) map[ordering.DeviceKey]Peer {
	c.Mu.Lock()
	defer c.Mu.Unlock()
	found := make(map[ordering.DeviceKey]Peer)
	for d, p := range c.Peers {
		if match(p) {
			found[d] = p
		}
	}
	return found
}

// SeemsOnline reports whether to display a peer as online: it is responding, or is still within its grace
// period.
func (c *Connections) SeemsOnline(d ordering.DeviceKey) bool {
	c.Mu.Lock()
	defer c.Mu.Unlock()
	p, ok := c.Peers[d]
	return ok && (!p.Vital.Suspected || p.Grace != nil)
}

// Silent reports whether a peer is disconnected or has stopped responding.
func (c *Connections) Silent(d ordering.DeviceKey) bool {
	c.Mu.Lock()
	defer c.Mu.Unlock()
	p, ok := c.Peers[d]
	return !ok || p.Vital.Suspected
}

// EndGrace cancels the peer's grace period. See StartGrace.
func (p *Peer) EndGrace() {
	if p.Grace != nil {
		p.Grace.Stop()
		p.Grace = nil
	}
}

// StartGrace keeps an unresponsive peer displayed as online for chat.BriefSilence, and then calls ended.
func (c *Connections) StartGrace(d ordering.DeviceKey, ended func()) {
	c.Change(d, func(p *Peer) {
		p.EndGrace()
		var timer *time.Timer // guarded by c.Mu
		timer = time.AfterFunc(chat.BriefSilence, func() {
			c.Change(d, func(p *Peer) {
				if p.Grace == timer {
					p.Grace = nil
				}
			})
			ended()
		})
		p.Grace = timer
	})
}

// EndGraces cancels the grace period of every peer. It reports whether any peer had one.
func (c *Connections) EndGraces() (ended bool) {
	c.Mu.Lock()
	defer c.Mu.Unlock()
	for d, p := range c.Peers {
		if p.Grace != nil {
			p.EndGrace()
			c.Peers[d] = p
			c.Version.Add(1)
			ended = true
		}
	}
	return ended
}

// Add records a newly connected peer.
func (c *Connections) Add(d ordering.DeviceKey, name string) {
	c.Mu.Lock()
	defer c.Mu.Unlock()
	c.sessions++
	c.Peers[d] = Peer{Session: c.sessions, Since: time.Now(), Name: name, Vital: core.PeerHealth{DiskOK: true}}
	c.Version.Add(1)
}

// Remove deletes a disconnected peer.
func (c *Connections) Remove(d ordering.DeviceKey) {
	c.Mu.Lock()
	defer c.Mu.Unlock()
	p := c.Peers[d]
	p.EndGrace()
	delete(c.Peers, d)
	c.Version.Add(1)
}

// NameOf returns the name that a connected peer announced.
func (c *Connections) NameOf(d ordering.DeviceKey) string {
	c.Mu.Lock()
	defer c.Mu.Unlock()
	return c.Peers[d].Name
}

// CountShown increments and returns the number of Admit entries that a peer has presented as proof of
// membership.
func (c *Connections) CountShown(d ordering.DeviceKey) int {
	c.Mu.Lock()
	defer c.Mu.Unlock()
	p := c.Peers[d]
	p.shown++
	c.Peers[d] = p
	return p.shown
}

// Recognize records that a connected peer has proved to hold one of a room's keys. That holds for its current session.
func (c *Connections) Recognize(d ordering.DeviceKey, room ordering.RoomID) {
	c.Change(d, func(p *Peer) {
		if !slices.Contains(p.recognized, room) {
			p.recognized = append(slices.Clip(p.recognized), room)
		}
	})
}

// IsRecognized reports whether [Connections.Recognize] was called for the current session of a peer.
func (c *Connections) IsRecognized(d ordering.DeviceKey, room ordering.RoomID) bool {
	c.Mu.Lock()
	defer c.Mu.Unlock()
	return slices.Contains(c.Peers[d].recognized, room)
}
