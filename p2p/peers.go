package p2p

import (
	"cmp"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/libp2p/go-libp2p/core/peer"

	"tertulia/internal/async/wake"
	"tertulia/ordering"
	"tertulia/p2p/internal/outbox"
	"tertulia/p2p/internal/redial"
	"tertulia/p2p/wire"
)

// link is the state of one peer across sessions. peers.mu guards all its fields except the last two.
type link struct {
	device    ordering.DeviceKey
	id        peer.ID
	idText    string // id.String(), which is slow
	member    bool
	near      bool        // a member that this node keeps connected to
	fallback  bool        // a Distant member that is dialled because no hub of its room is connected
	quick     atomic.Bool // use fast failure detection
	bootstrap bool
	nearby    bool        // a non-member on the local network that this node dialled
	greeting  bool        // [connManager.greetNearby] is running for this peer
	kept      bool        // [connManager.keep] is running for this peer
	cur       *session    // current session; its handshake may be incomplete
	began     time.Time   // when cur was set
	ended     time.Time   // when cur was last cleared
	announced time.Time   // since when mDNS has shown the peer without a session resulting; zero if it has not
	last      wire.Hello  // the peer's latest hello
	replaced  uint64      // boot ID of the process whose session a newer process replaced
	returns   int         // how often the replaced process has reconnected
	twins     sighting    // set on repeated reconnects: two processes share one key
	abort     func()      // cancels the latest dial; nil before the first
	retry     wake.Signal // triggers an immediate dial

	lastRTT time.Duration // round-trip time of the last session; 0 if unknown

	// deliver serializes the Handler calls for this peer, to keep them in order.
	deliver sync.Mutex
	told    *session // the session reported by PeerUp; nil after PeerDown
}

func (l *link) wanted() bool { return l.near || l.fallback || l.bootstrap }

// calm reports whether infrequent heartbeats are enough for this peer.
func (l *link) calm() bool { return !l.quick.Load() }

// session returns the current session if its handshake is complete, or nil.
func (l *link) session() *session {
	if l != nil && l.cur != nil && l.cur.status().hello != nil {
		return l.cur
	}
	return nil
}

// peers is the table of the other nodes.
type peers struct {
	*base
	// reachable lists the members that are connected and responding. The pointer is also replaced when shares
	// changes.
	reachable atomic.Pointer[[]ordering.DeviceKey]
	redials   redial.Budget // limits the traffic of redialling absent peers
	checkHubs wake.Signal   // wakes [connManager.watchHubs]

	mu         sync.Mutex
	links      map[ordering.DeviceKey]*link
	companion  ordering.DeviceKey                       // see SetCompanion
	shares     map[ordering.DeviceKey][]ordering.RoomID // rooms shared with each device, connected or not
	welcomed   map[ordering.DeviceKey]bool              // admitted by the Handler, not in Members yet
	found      map[ordering.DeviceKey]time.Time         // when each node was last seen on mDNS
	largeRooms []LargeRoom
}

func newPeers(b *base) *peers {
	p := &peers{
		base:      b,
		checkHubs: wake.New(),
		links:     map[ordering.DeviceKey]*link{},
		shares:    map[ordering.DeviceKey][]ordering.RoomID{},
		welcomed:  map[ordering.DeviceKey]bool{},
		found:     map[ordering.DeviceKey]time.Time{},
	}
	p.updateReachable()
	return p
}

// link returns a device's link, creating it if necessary. The caller must hold p.mu.
func (p *peers) link(d ordering.DeviceKey) *link {
	l := p.links[d]
	if l == nil {
		id := idOf(d)
		l = &link{device: d, id: id, idText: id.String(), retry: wake.New()}
		p.links[d] = l
	}
	return l
}

// forget deletes l if it is no longer in use. The caller must hold p.mu.
func (p *peers) forget(l *link) {
	if l.member || l.wanted() {
		return
	}
	inUse := l.cur != nil || l.kept
	if !inUse && p.links[l.device] == l {
		delete(p.links, l.device)
	}
}

// count returns the number of links that satisfy the predicate. The caller must hold p.mu.
func (p *peers) count(is func(*link) bool) (n int) {
	for _, l := range p.links {
		if is(l) {
			n++
		}
	}
	return n
}

// access returns a peer's permissions. A known peer has its own request slots (see package gate). mayAsk
// allows it to request runs and keys.
func (p *peers) access(d ordering.DeviceKey) (known, mayAsk bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.mayDo(d)
}

// mayDo is the variant of the access method for callers that hold mu.
func (p *peers) mayDo(d ordering.DeviceKey) (known, mayAsk bool) {
	l := p.links[d]
	isMember := l != nil && l.member
	isBootstrap := l != nil && l.bootstrap
	mayAsk = isMember || len(p.shares[d]) > 0 || p.welcomed[d]
	return mayAsk || isBootstrap, mayAsk
}

func (p *peers) isMember(d ordering.DeviceKey) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	l := p.links[d]
	return l != nil && l.member
}

// welcome allows requests from a newly admitted device until Members lists it.
func (p *peers) welcome(d ordering.DeviceKey) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if l := p.links[d]; (l == nil || !l.member) && len(p.welcomed) < maxRemembered {
		p.welcomed[d] = true
	}
}

// session returns the session with d if its handshake is complete, or nil.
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

// retry ends the dial backoff for a device. If there is a connection to it, pending dials use that connection instead
// of waiting for stale addresses.
func (p *peers) retry(d ordering.DeviceKey) {
	if id := idOf(d); hasConn(p.host, id) {
		p.dialling.interrupt(id)
	}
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

// retryMissing ends the dial backoff for those devices that are not connected. Another peer has reported them
// as reachable.
func (p *peers) retryMissing(devices []ordering.DeviceKey) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, d := range devices {
		if l := p.links[d]; l != nil && l.cur == nil {
			l.retry.Wake()
		}
	}
}

// shared builds the frame that lists the rooms shared with a peer. It includes this node's name and version
// only if there are any.
func (p *peers) shared(rooms []ordering.RoomID) *wire.Rooms {
	if len(rooms) == 0 {
		return &wire.Rooms{}
	}
	return &wire.Rooms{IDs: rooms, Name: p.cfg.Name, Version: p.cfg.Version}
}

// reachableSharedWith returns the reachable members that share a room with d.
func (p *peers) reachableSharedWith(d ordering.DeviceKey) (both []ordering.DeviceKey) {
	p.mu.Lock()
	defer p.mu.Unlock()
	in := map[ordering.RoomID]bool{}
	for _, r := range p.shares[d] {
		in[r] = true
	}
	for _, other := range *p.reachable.Load() {
		if slices.ContainsFunc(p.shares[other], func(r ordering.RoomID) bool { return in[r] }) {
			both = append(both, other)
		}
	}
	return both
}

// reachesAll reports whether all the given members are connected and responding.
func (p *peers) reachesAll(members []ordering.DeviceKey) bool {
	for _, d := range members {
		if _, found := slices.BinarySearchFunc(*p.reachable.Load(), d, ordering.DeviceKey.Compare); !found {
			return false
		}
	}
	return true
}

// updateReachable recomputes the list of reachable members that heartbeats report. The caller must hold p.mu.
func (p *peers) updateReachable() {
	var hears []ordering.DeviceKey
	for d, l := range p.links {
		s := l.session()
		if s == nil || !l.member {
			continue
		}
		if !s.status().suspected && len(hears) < wire.MaxHears {
			hears = append(hears, d)
		}
	}
	slices.SortFunc(hears, ordering.DeviceKey.Compare)
	p.reachable.Store(&hears)
	if len(p.largeRooms) > 0 {
		p.checkHubs.Wake()
	}
	for _, l := range p.links {
		if l.cur != nil {
			l.cur.out.Ready.Wake()
		}
	}
}

// Send queues a room message for a peer. It never blocks, and does nothing if the peer is not connected.
// Signal and relay messages are sent ahead of others. For a slow peer, only the latest Digest and Have of
// each room are kept, and the oldest pushes and signals are dropped, starting with Raft and Standing
// messages.
func (p *peers) Send(to ordering.DeviceKey, room ordering.RoomID, m ordering.Message) {
	p.SendAll(to, room, m)
}

// SendAll is like Send for several messages, which share a packet if they fit.
func (p *peers) SendAll(to ordering.DeviceKey, room ordering.RoomID, messages ...ordering.Message) {
	s := p.session(to)
	if s == nil {
		return
	}
	frames := make([]*wire.Room, len(messages))
	for i, m := range messages {
		frames[i] = &wire.Room{Room: room, Msg: m}
	}
	gone := s.out.Put(frames...)
	if gone != (outbox.Dropped{}) {
		p.log.Debug("peer is too slow for all messages",
			"peer", s.link.id, "dropped_pushes", gone.Hints, "dropped_signals", gone.Signals)
	}
}

// RTT returns the round-trip time to a connected device, or 0 if it is unknown.
func (p *peers) RTT(d ordering.DeviceKey) time.Duration {
	if s := p.session(d); s != nil {
		return s.status().rtt
	}
	return 0
}

// SetCompanion names a node that runs in the same process, or none if d is zero. Peers and ConnectedMembers omit that node, because
// a connection to it says nothing about the network or the clock.
func (p *peers) SetCompanion(d ordering.DeviceKey) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.companion = d
}

// ConnectedMembers returns the members that have a connection, including suspected ones, in no particular order. It
// is much cheaper than Peers.
func (p *peers) ConnectedMembers() []ordering.DeviceKey {
	p.mu.Lock()
	defer p.mu.Unlock()
	var list []ordering.DeviceKey
	for d, l := range p.links {
		if l.member && l.session() != nil && d != p.companion {
			list = append(list, d)
		}
	}
	return list
}

// Peers lists all members and all connected non-members, sorted by name.
func (p *peers) Peers() []Peer {
	p.mu.Lock()
	defer p.mu.Unlock()
	list := make([]Peer, 0, len(p.links))
	for d, l := range p.links {
		if d == p.companion {
			continue
		}
		x := Peer{
			Device:  d,
			PeerID:  l.idText,
			State:   Away,
			Member:  l.member,
			Name:    l.last.Name,
			Version: l.last.Version,
			Ended:   l.ended,
		}
		if s := l.session(); s != nil {
			s.describe(&x)
		} else if !l.member {
			continue
		}
		list = append(list, x)
	}
	slices.SortFunc(list, func(a, b Peer) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), a.Device.Compare(b.Device))
	})
	return list
}
