package node

import (
	"context"
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"tertulia/chat"
	"tertulia/ordering"
	core "tertulia/ordering/room"
	"tertulia/p2p"
	"tertulia/p2p/wire"
)

// peer is a connected node.
type peer struct {
	session uint64 // a new one each time it connects
	name    string
	rooms   map[ordering.RoomID]bool // those it says to share with us
	vital   core.Vital
	shown   int // Admit entries by which it would be listened to

	grace *time.Timer // runs for the first chat.BriefSilence of a suspicion; else nil
}

// connections are the connected nodes.
type connections struct {
	mu       sync.Mutex // guards what follows; never held across a post or a wait
	peers    map[ordering.DeviceKey]peer
	sessions uint64 // that there were

	version atomic.Uint64 // grows after each change of peers
}

// change notes something of a peer, and reports whether it is connected.
func (c *connections) change(d ordering.DeviceKey, note func(*peer)) (p peer, ok bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if p, ok = c.peers[d]; ok {
		note(&p)
		c.peers[d] = p
		c.version.Add(1)
	}
	return p, ok
}

// sharing returns the connected peers that say to share a room.
func (c *connections) sharing(id ordering.RoomID) map[ordering.DeviceKey]peer {
	return c.where(func(p peer) bool { return p.rooms[id] })
}

// unaware returns the connected peers that told which rooms they share, and did not
// name this one.
func (c *connections) unaware(id ordering.RoomID) map[ordering.DeviceKey]peer {
	return c.where(func(p peer) bool { return p.rooms != nil && !p.rooms[id] })
}

func (c *connections) where(match func(peer) bool) map[ordering.DeviceKey]peer {
	c.mu.Lock()
	defer c.mu.Unlock()
	found := make(map[ordering.DeviceKey]peer)
	for d, p := range c.peers {
		if match(p) {
			found[d] = p
		}
	}
	return found
}

// seemsOnline reports whether people see a node online: it answers, or its silence is still brief.
func (c *connections) seemsOnline(d ordering.DeviceKey) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	p, ok := c.peers[d]
	return ok && (!p.vital.Suspected || p.grace != nil)
}

// silent reports whether a node does not answer: it has stopped to, or is not connected.
func (c *connections) silent(d ordering.DeviceKey) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	p, ok := c.peers[d]
	return !ok || p.vital.Suspected
}

// endGrace stops the timer of a peer's silence.
func (p *peer) endGrace() {
	if p.grace != nil {
		p.grace.Stop()
		p.grace = nil
	}
}

// startGrace keeps a suspected peer online for people during chat.BriefSilence.
func (n *Node) startGrace(d ordering.DeviceKey) {
	n.change(d, func(p *peer) {
		p.endGrace()
		var timer *time.Timer // guarded by connections.mu
		timer = time.AfterFunc(chat.BriefSilence, func() {
			n.change(d, func(p *peer) {
				if p.grace == timer {
					p.grace = nil
				}
			})
			n.reconcileAll()
			n.notify(chat.Changes{Node: true})
		})
		p.grace = timer
	})
}

// membersChanged tells the network whom to stay connected with, and each peer
// which rooms we believe to share with it.
func (n *Node) membersChanged() {
	if n.net == nil {
		return // still loading
	}
	n.telling.Lock()
	defer n.telling.Unlock()
	topics := map[ordering.RoomID][]ordering.DeviceKey{}
	ties := map[ordering.DeviceKey]p2p.Tie{}
	for _, r := range n.all() {
		v := r.view.Load()
		if v.meta.State != string(chat.Joined) && v.meta.State != string(chat.Joining) {
			continue
		}
		present := slices.Collect(maps.Keys(v.member))
		if via := v.meta.Via; via != (ordering.DeviceKey{}) && v.meta.State == string(chat.Joining) {
			present, ties[via] = append(present, via), max(ties[via], p2p.Calm)
		}
		if !v.private() { // all contacts see who has which topic
			topics[r.id] = present
		}
		for d := range n.directs.addressees(r) {
			ties[d] = max(ties[d], p2p.Calm)
		}
		for tie, devices := range [...][]ordering.DeviceKey{p2p.Distant: present, p2p.Calm: v.near, p2p.Quick: v.quick} {
			for _, d := range devices {
				ties[d] = max(ties[d], p2p.Tie(tie))
			}
		}
	}
	for _, d := range n.devices.book().Linked() {
		ties[d.Key] = max(ties[d.Key], p2p.Calm)
	}
	n.net.Members(ties)
	n.net.Topics(topics)
	n.directs.wake()

	for d := range n.where(func(peer) bool { return true }) {
		n.shareLocked(d)
	}
	n.reconcileAll()
}

// share tells a peer which rooms we believe to share with it.
func (n *Node) share(d ordering.DeviceKey) {
	n.telling.Lock()
	defer n.telling.Unlock()
	n.shareLocked(d)
}

// shareLocked is share for callers that hold telling.
func (n *Node) shareLocked(d ordering.DeviceKey) {
	var rooms []ordering.RoomID
	for _, r := range n.all() {
		if r.view.Load().eligible(d) {
			rooms = append(rooms, r.id)
		}
	}
	n.net.Share(d, rooms)
}

// reconcileAll has every room look again at whom it shares with.
func (g *registry) reconcileAll() {
	for _, r := range g.all() {
		select {
		case r.again <- struct{}{}:
		default:
		}
	}
}

// nameOf returns a device's name as far as it is known. What a stranger calls
// itself does not pass for a member's name.
func (n *Node) nameOf(d ordering.DeviceKey) string {
	n.connections.mu.Lock()
	said := n.peers[d].name
	n.connections.mu.Unlock()
	name := said
	for _, r := range n.all() {
		v := r.view.Load()
		if _, named := v.keepers[outlineOf(said)]; named {
			name = said + "~" + ordering.Origin{Device: d}.Tag()
		}
		for member, known := range v.names {
			if member == d {
				return known
			}
			if known == said {
				name = said + "~" + ordering.Origin{Device: d}.Tag()
			}
		}
	}
	if name == "" {
		return "~" + ordering.Origin{Device: d}.Tag()
	}
	return name
}

// handler is what the network tells a node. Its methods run on the network's
// goroutines, in order for one peer.
type handler struct{ *Node }

func (n handler) PeerUp(d ordering.DeviceKey, hello wire.Hello) {
	n.connections.mu.Lock()
	n.sessions++
	n.peers[d] = peer{session: n.sessions, name: shownName(hello.Name, ""), vital: core.Vital{DiskOK: true}}
	n.connections.version.Add(1)
	n.connections.mu.Unlock()
	n.share(d)
	n.tellPeer(d, n.nameOf(d), chat.PeerConnected)
	n.notify(chat.Changes{Node: true})
	n.cabinet.tryAgain()
	n.cabinet.lookAtLimits()
}

// tellPeer tells that a node is in another state.
func (n *Node) tellPeer(d ordering.DeviceKey, name string, state chat.PeerState) {
	e := chat.Event{Type: chat.EventPeer, NodeID: name, State: string(state)}
	if slices.ContainsFunc(n.all(), func(r *room) bool { return r.view.Load().member[d] }) {
		e.Title = n.titleOf(d)
	}
	n.emit(e)
}

// PeerAddrs notes where a member listens, for the next start.
func (n handler) PeerAddrs(d ordering.DeviceKey) {
	n.goFor(func(ctx context.Context) {
		name, addrs := n.nameOf(d), n.net.AddrsOf(d)
		if len(addrs) == 0 {
			return
		}
		if err := n.store.SavePeer(ctx, d, name, addrs, time.Now().UnixMilli()); err != nil {
			n.log.Warn("could not keep a peer's addresses", "peer", name, "err", err)
		}
	})
}

func (n handler) PeerDown(d ordering.DeviceKey, reason p2p.DownReason) {
	name := n.nameOf(d)
	n.connections.mu.Lock()
	p := n.peers[d]
	p.endGrace()
	delete(n.peers, d)
	n.connections.version.Add(1)
	n.connections.mu.Unlock()
	n.reconcileAll()
	n.directs.wake()
	n.tellPeer(d, name, chat.PeerLeft)
	n.log.Debug("peer down", "peer", name, "reason", reason)
	n.notify(chat.Changes{Node: true})
}

func (n handler) PeerSuspected(d ordering.DeviceKey, suspected bool) {
	state := chat.PeerConnected
	if suspected {
		state = chat.PeerSuspected
		n.startGrace(d)
	}
	n.observe(d, func(v *core.Vital) { v.Suspected = suspected })
	if !suspected { // only now, so that the peer is never silent without its grace
		n.change(d, (*peer).endGrace)
	}
	n.tellPeer(d, n.nameOf(d), state)
	n.notify(chat.Changes{Node: true})
}

func (n handler) PeerHears(d ordering.DeviceKey, hears []ordering.DeviceKey) {
	n.observe(d, func(v *core.Vital) { v.Hears = hears })
}

func (n handler) PeerMoved(ordering.DeviceKey) { n.notify(chat.Changes{Node: true}) }

func (n handler) TwinFound() {
	n.emit(chat.Event{Type: chat.EventTwin})
	n.notify(chat.Changes{Node: true})
}

func (n handler) PeerHealth(d ordering.DeviceKey, health p2p.Health) {
	n.observe(d, func(v *core.Vital) { v.DiskOK, v.Draining = health.DiskOK, health.Draining })
}

// observe notes what the failure detector found, and tells the rooms.
func (n *Node) observe(d ordering.DeviceKey, change func(*core.Vital)) {
	rtt := n.net.RTT(d)
	p, ok := n.change(d, func(p *peer) {
		change(&p.vital)
		p.vital.RTT = rtt
	})
	if !ok {
		return
	}
	for _, r := range n.all() {
		if r.view.Load().eligible(d) {
			r.hint(func() {
				now := time.Now()
				r.core.Observe(now, d, p.vital)
				r.separation.heard(now, d, !p.vital.Suspected)
			})
		}
	}
}

func (n handler) SharedRooms(d ordering.DeviceKey, rooms []ordering.RoomID, name string) {
	set := make(map[ordering.RoomID]bool, len(rooms))
	for _, id := range rooms {
		set[id] = true
	}
	name = shownName(name, "")
	named := false
	_, ok := n.change(d, func(p *peer) {
		p.rooms = set
		if named = name != "" && name != p.name; named {
			p.name = name
		}
	})
	if ok {
		n.reconcileAll()
		n.directs.wake()
	}
	if named {
		n.tellPeer(d, n.nameOf(d), chat.PeerConnected)
	}
}

func (n handler) Message(d ordering.DeviceKey, id ordering.RoomID, m ordering.Message) {
	r := n.room(id)
	if r == nil || !r.view.Load().eligible(d) {
		if push, ok := m.(*ordering.Push); r == nil || !ok || !n.meet(d, r, push.Run) {
			n.count(ordering.NotMember)
		}
		return
	}
	switch m := m.(type) {
	case *ordering.Push:
		v, err := r.transfers.verify(m.Run)
		if err != nil {
			r.refused(err)
			return
		}
		r.received(d, v)
	case *ordering.Ephemeral:
		r.presence.heard(d, m)
	case *ordering.Digest, *ordering.Have, *ordering.Relay, ordering.Signal:
		r.hint(func() {
			if r.broken {
				return
			}
			r.sharing.reconcileFor(d)
			r.refused(r.core.Hear(time.Now(), d, m))
		})
	}
}

func (n handler) Gossip(from ordering.DeviceKey, id ordering.RoomID, v ordering.Verified) {
	r := n.room(id)
	if r == nil || !r.view.Load().member[v.Run().Origin().Device] {
		return // a hint; what matters comes by anti-entropy
	}
	r.transfers.read(v)
	r.received(from, v)
}

func (n handler) Refused(d ordering.DeviceKey, reason ordering.Reason) {
	n.count(reason)
	n.log.Debug("refused a frame", "peer", n.nameOf(d), "reason", string(reason))
}

// bootstraps returns the addresses named in the invites that this node was
// started with or joined by.
func (n *Node) bootstraps() []string {
	var addrs []string
	links := append([]string(nil), n.cfg.Join...)
	for _, r := range n.all() {
		links = append(links, r.meta.Invite)
	}
	for _, s := range links {
		addrs = append(addrs, addrsOf(s)...)
	}
	return addrs
}

// withoutPeer cuts the peer's id off a multiaddr.
func withoutPeer(addr string) string {
	return addr[:max(0, strings.LastIndex(addr, "/p2p/"))] // an address by way of another node names that one before
}
