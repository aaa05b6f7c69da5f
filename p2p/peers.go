package p2p

import (
	"cmp"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/libp2p/go-libp2p/core/peer"

	"tertulia/ordering"
	"tertulia/p2p/internal/outbox"
	"tertulia/p2p/internal/wake"
	"tertulia/p2p/wire"
)

// link is what is known of one peer. peers.mu guards its fields, except for the last two.
type link struct {
	device    ordering.DeviceKey
	id        peer.ID
	member    bool
	near      bool        // a member with whom this node stays connected
	quick     atomic.Bool // its failure has to be noticed at once
	bootstrap bool
	nearby    bool        // a stranger on the local network that this node dialled
	greeting  bool        // keeper.greetNearby runs for it
	kept      bool        // keeper.keep runs for it
	cur       *session    // the one stream; the peer may not have said hello yet
	began     time.Time   // when cur became the one
	last      wire.Hello  // the latest
	replaced  uint64      // boot id of the program whose stream a later one took over
	returns   int         // how often that program came back
	twins     sighting    // that it did so again and again: two run with one identity
	abort     func()      // gives up the last dial; nil before the first
	retry     wake.Signal // the keeper is to dial at once

	// deliver is held while the Handler is told something of this peer, so that it hears
	// it in order.
	deliver sync.Mutex
	told    *session // the one that PeerUp announced, until PeerDown
}

func (l *link) wanted() bool { return l.near || l.bootstrap }

// calm reports whether few heartbeats are enough.
func (l *link) calm() bool { return !l.quick.Load() }

// session returns the session with a peer that has said hello, or nil.
func (l *link) session() *session {
	if l != nil && l.cur != nil && l.cur.status().hello != nil {
		return l.cur
	}
	return nil
}

// peers is the table of the other nodes.
type peers struct {
	*base
	hears atomic.Pointer[[]ordering.DeviceKey] // the members that this node hears; a new one also when shares changes

	mu       sync.Mutex
	links    map[ordering.DeviceKey]*link
	shares   map[ordering.DeviceKey][]ordering.RoomID // the rooms shared with each, connected or not
	welcomed map[ordering.DeviceKey]bool              // admitted by the Handler, not in Members yet
	found    map[ordering.DeviceKey]time.Time         // by mDNS, when last
}

func newPeers(b *base) *peers {
	p := &peers{
		base: b, links: map[ordering.DeviceKey]*link{}, shares: map[ordering.DeviceKey][]ordering.RoomID{},
		welcomed: map[ordering.DeviceKey]bool{}, found: map[ordering.DeviceKey]time.Time{},
	}
	p.renewHears()
	return p
}

// link returns the link of a device, a new one if there is none. mu is held.
func (p *peers) link(d ordering.DeviceKey) *link {
	l := p.links[d]
	if l == nil {
		l = &link{device: d, id: idOf(d), retry: wake.New()}
		p.links[d] = l
	}
	return l
}

// forget drops a link that nobody needs. mu is held.
func (p *peers) forget(l *link) {
	if !l.member && !l.wanted() && l.cur == nil && !l.kept && p.links[l.device] == l {
		delete(p.links, l.device)
	}
}

// count returns the number of links for which is holds. mu is held.
func (p *peers) count(is func(*link) bool) (n int) {
	for _, l := range p.links {
		if is(l) {
			n++
		}
	}
	return n
}

// access says what a peer may do. One that is known has places of its own (gate). One that
// may ask gets runs and keys.
func (p *peers) access(d ordering.DeviceKey) (known, mayAsk bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.mayDo(d)
}

// mayDo is access for callers that hold mu.
func (p *peers) mayDo(d ordering.DeviceKey) (known, mayAsk bool) {
	l := p.links[d]
	mayAsk = l != nil && l.member || len(p.shares[d]) > 0 || p.welcomed[d]
	return mayAsk || l != nil && l.bootstrap, mayAsk
}

func (p *peers) isMember(d ordering.DeviceKey) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	l := p.links[d]
	return l != nil && l.member
}

// welcome lets a device that was just admitted ask before Members names it.
func (p *peers) welcome(d ordering.DeviceKey) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if l := p.links[d]; (l == nil || !l.member) && len(p.welcomed) < maxRemembered {
		p.welcomed[d] = true
	}
}

// session returns the session with a device that has said hello, or nil.
func (p *peers) session(d ordering.DeviceKey) *session {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.links[d].session()
}

func (p *peers) sessions() (all []*session) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, l := range p.links {
		if l.cur != nil {
			all = append(all, l.cur)
		}
	}
	return all
}

// retry makes a resting keeper dial at once.
func (p *peers) retry(d ordering.DeviceKey) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if l := p.links[d]; l != nil {
		l.retry.Wake()
	}
}

// retryAll is retry for every peer.
func (p *peers) retryAll() {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, l := range p.links {
		l.retry.Wake()
	}
}

// retryMissing is retry for those of the devices that are not connected. A peer hears them,
// so they are up.
func (p *peers) retryMissing(devices []ordering.DeviceKey) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, d := range devices {
		if l := p.links[d]; l != nil && l.cur == nil {
			l.retry.Wake()
		}
	}
}

// shared tells a peer which rooms this node shares with it. One that shares some learns what the
// node is called, and its version.
func (p *peers) shared(rooms []ordering.RoomID) *wire.Rooms {
	if len(rooms) == 0 {
		return &wire.Rooms{}
	}
	return &wire.Rooms{IDs: rooms, Name: p.cfg.Name, Version: p.cfg.Version}
}

// heardWith returns the members that this node hears and that share a room with a peer.
func (p *peers) heardWith(d ordering.DeviceKey) (both []ordering.DeviceKey) {
	p.mu.Lock()
	defer p.mu.Unlock()
	in := map[ordering.RoomID]bool{}
	for _, r := range p.shares[d] {
		in[r] = true
	}
	for _, other := range *p.hears.Load() {
		if slices.ContainsFunc(p.shares[other], func(r ordering.RoomID) bool { return in[r] }) {
			both = append(both, other)
		}
	}
	return both
}

// renewHears lists the members that this node hears, for its heartbeats. mu is held.
func (p *peers) renewHears() {
	var hears []ordering.DeviceKey
	for d, l := range p.links {
		if s := l.session(); l.member && s != nil && !s.status().suspected && len(hears) < wire.MaxHears {
			hears = append(hears, d)
		}
	}
	slices.SortFunc(hears, ordering.DeviceKey.Compare)
	p.hears.Store(&hears)
	for _, l := range p.links {
		if l.cur != nil {
			l.cur.out.Ready.Wake()
		}
	}
}

// Send says something to a peer in a room. It never blocks, and does nothing if the peer
// is not up. Signals and relays overtake other messages. Of the messages that wait for a
// slow peer, the last Digest and Have of a room are kept, and the oldest pushes and signals
// are dropped, a Raft or Standing before others.
func (p *peers) Send(to ordering.DeviceKey, room ordering.RoomID, m ordering.Message) {
	if s := p.session(to); s != nil {
		if gone := s.out.Put(&wire.Room{Room: room, Msg: m}); gone != (outbox.Dropped{}) {
			p.log.Debug("peer is too slow for all messages", "peer", s.link.id, "dropped_pushes", gone.Hints, "dropped_signals", gone.Signals)
		}
	}
}

// RTT returns the round trip to a device that is up, or 0 if it is not known yet.
func (p *peers) RTT(d ordering.DeviceKey) time.Duration {
	if s := p.session(d); s != nil {
		return s.status().rtt
	}
	return 0
}

// Peers lists the members, connected or not, and the others that are connected, by name.
func (p *peers) Peers() []Peer {
	p.mu.Lock()
	defer p.mu.Unlock()
	list := []Peer{}
	for d, l := range p.links {
		x := Peer{Device: d, PeerID: l.id.String(), State: Away, Member: l.member, Name: l.last.Name, Version: l.last.Version}
		if s := l.session(); s != nil {
			s.describe(&x)
		} else if !l.member {
			continue
		}
		list = append(list, x)
	}
	slices.SortFunc(list, func(a, b Peer) int { return cmp.Or(cmp.Compare(a.Name, b.Name), a.Device.Compare(b.Device)) })
	return list
}
