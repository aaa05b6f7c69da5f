package host

import (
	"sync"
	"sync/atomic"
	"time"

	"tertulia/chat"
	"tertulia/ordering"
	core "tertulia/ordering/room"
)

// Peer is a connected node.
type Peer struct {
	Session uint64 // a new one each time it connects
	Name    string
	Rooms   map[ordering.RoomID]bool // those it says to share with us
	Vital   core.Vital
	shown   int // Admit entries by which it would be listened to

	Grace *time.Timer // runs for the first chat.BriefSilence of a suspicion; else nil
}

// Connections are the connected nodes.
type Connections struct {
	Mu       sync.Mutex // guards what follows; never held across a post or a wait
	Peers    map[ordering.DeviceKey]Peer
	sessions uint64 // that there were

	Version atomic.Uint64 // grows after each change of peers
}

// Change notes something of a peer, and reports whether it is connected.
func (c *Connections) Change(d ordering.DeviceKey, note func(*Peer)) (p Peer, ok bool) {
	c.Mu.Lock()
	defer c.Mu.Unlock()
	if p, ok = c.Peers[d]; ok {
		note(&p)
		c.Peers[d] = p
		c.Version.Add(1)
	}
	return p, ok
}

// Sharing returns the connected peers that say to share a room.
func (c *Connections) Sharing(id ordering.RoomID) map[ordering.DeviceKey]Peer {
	return c.Where(func(p Peer) bool { return p.Rooms[id] })
}

// SessionOf returns the session of a peer, 0 if it is not connected.
func (c *Connections) SessionOf(d ordering.DeviceKey) uint64 {
	c.Mu.Lock()
	defer c.Mu.Unlock()
	return c.Peers[d].Session
}

// Unaware returns the connected peers that told which rooms they share, and did not
// name this one.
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

// SeemsOnline reports whether people see a node online: it answers, or its silence is still brief.
func (c *Connections) SeemsOnline(d ordering.DeviceKey) bool {
	c.Mu.Lock()
	defer c.Mu.Unlock()
	p, ok := c.Peers[d]
	return ok && (!p.Vital.Suspected || p.Grace != nil)
}

// Silent reports whether a node does not answer: it has stopped to, or is not connected.
func (c *Connections) Silent(d ordering.DeviceKey) bool {
	c.Mu.Lock()
	defer c.Mu.Unlock()
	p, ok := c.Peers[d]
	return !ok || p.Vital.Suspected
}

// EndGrace stops the timer of a peer's silence.
func (p *Peer) EndGrace() {
	if p.Grace != nil {
		p.Grace.Stop()
		p.Grace = nil
	}
}

// StartGrace keeps a suspected peer online for people during chat.BriefSilence, and then calls ended.
func (c *Connections) StartGrace(d ordering.DeviceKey, ended func()) {
	c.Change(d, func(p *Peer) {
		p.EndGrace()
		var timer *time.Timer // guarded by connections.mu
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

// Add notes a node that has connected.
func (c *Connections) Add(d ordering.DeviceKey, name string) {
	c.Mu.Lock()
	defer c.Mu.Unlock()
	c.sessions++
	c.Peers[d] = Peer{Session: c.sessions, Name: name, Vital: core.Vital{DiskOK: true}}
	c.Version.Add(1)
}

// Remove forgets a node that is gone.
func (c *Connections) Remove(d ordering.DeviceKey) {
	c.Mu.Lock()
	defer c.Mu.Unlock()
	p := c.Peers[d]
	p.EndGrace()
	delete(c.Peers, d)
	c.Version.Add(1)
}

// NameOf returns what a connected node calls itself.
func (c *Connections) NameOf(d ordering.DeviceKey) string {
	c.Mu.Lock()
	defer c.Mu.Unlock()
	return c.Peers[d].Name
}

// CountShown counts an Admit entry that a node shows, and returns how many it has shown.
func (c *Connections) CountShown(d ordering.DeviceKey) int {
	c.Mu.Lock()
	defer c.Mu.Unlock()
	p := c.Peers[d]
	p.shown++
	c.Peers[d] = p
	return p.shown
}
