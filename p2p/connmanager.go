package p2p

import (
	"context"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"

	"tertulia/election"
	"tertulia/ordering"
	"tertulia/p2p/discovery"
	"tertulia/p2p/wire"
)

// Timeouts and limits of sessions. On a slow link, the timeouts grow with the round-trip time (roundtrip.go).
const (
	helloWait = 5 * time.Second // timeout for a peer's hello; unknown peers get strangerWait

	simultaneousOpenWindow = 2 * time.Second // streams opened within this time count as simultaneous

	partAfter = 10 * time.Second // delay before closing the session with a Distant member

	lostStreamRedial = 50 * time.Millisecond // timeout of the quick redial (B1), or 2 RTTs if longer

	maxDials     = 16  // concurrent dials
	maxHeld      = 64  // member sessions at which dialling stops; more are accepted
	maxStrangers = 64  // sessions with non-members
	maxGuests    = 256 // sessions with non-members at a bootstrap node
)

// connManager maintains one session with each peer that this node wants to stay connected to, redialling as
// needed.
type connManager struct {
	*base
	peers        *peers
	records      *records
	reservations *reservations
	hello        wire.Hello    // this node's handshake frame
	dials        chan struct{} // semaphore that limits concurrent dials
	health       atomic.Pointer[Health]
}

// LinkPriority is the priority of the connection to a member. It determines whether the member is dialled and how
// often heartbeats are sent.
type LinkPriority int

// Connection priorities, lowest first.
const (
	Distant LinkPriority = iota // accepted but not dialled; other members forward its messages
	Calm                        // kept connected, with infrequent heartbeats
	Quick                       // kept connected, with fast failure detection
)

// Members replaces the set of members of all rooms and their priorities. All but Distant members are dialled,
// until [maxHeld] are connected.
func (k *connManager) Members(ties map[ordering.DeviceKey]LinkPriority) {
	var joined []ordering.DeviceKey
	k.peers.mu.Lock()
	for d, l := range k.peers.links {
		if _, is := ties[d]; l.member && !is {
			l.member, l.near, l.fallback = false, false, false
			l.setQuick(l.bootstrap)
			k.host.ConnManager().Unprotect(l.id, discovery.MemberTag)
			l.retry.Wake()
			k.peers.forget(l)
		}
	}
	for d, tie := range ties {
		if d == k.self {
			continue
		}
		delete(k.peers.welcomed, d)
		l := k.peers.link(d)
		l.setQuick(tie == Quick)
		if l.member && l.near == (tie != Distant) {
			continue
		}
		if !l.member {
			k.host.ConnManager().Protect(l.id, discovery.MemberTag)
			joined = append(joined, d)
		}
		l.member, l.near = true, tie != Distant
		l.retry.Wake()
		if l.near {
			k.start(l)
		} else if !k.cfg.Mailbox {
			k.spawn(func() { k.closeIfDistant(l) })
		}
	}
	k.peers.updateReachable()
	k.peers.mu.Unlock()
	for _, d := range joined {
		k.records.hold(d)
	}
}

// Meet connects to the devices at the given full multiaddrs, such as those of an invite, and stays connected
// even if they are not members. Invalid addresses are skipped.
func (k *connManager) Meet(addrs []string) {
	infos := k.infos(addrs)
	discovery.Remember(k.host, infos...)
	k.seek(infos)
}

// seek keeps this node connected to the given peers and to the relays in their addresses, treating them as
// bootstrap nodes.
func (k *connManager) seek(infos []peer.AddrInfo) {
	relays := discovery.Relays(infos)
	discovery.Remember(k.host, relays...)
	infos = append(relays, infos...)
	k.peers.mu.Lock()
	defer k.peers.mu.Unlock()
	for _, i := range infos {
		if d, err := deviceOf(i.ID); err == nil && d != k.self {
			l := k.peers.link(d)
			l.bootstrap = true
			if !l.member {
				// Detect its failure quickly: it may be a relay, and dials through a dead relay hang.
				l.setQuick(true)
			}
			l.retry.Wake()
			k.start(l)
		}
	}
}

// Remember adds saved addresses of a device to the peerstore. It skips addresses that are invalid or belong
// to another device.
func (k *connManager) Remember(d ordering.DeviceKey, addrs []string) {
	for _, i := range k.infos(addrs) {
		if i.ID == idOf(d) && k.learnAddrs(i) {
			k.peers.retry(d)
		}
	}
}

// FindPeers asks the DHT for devices in a room. Their addresses are remembered, so that
// Join and Members reach them.
func (k *connManager) FindPeers(ctx context.Context, room ordering.RoomID) (devices []ordering.DeviceKey, err error) {
	if k.cfg.NoDHT {
		return nil, errNoDHT
	}
	infos, err := k.dht.Find(ctx, room)
	if err != nil {
		return nil, fmt.Errorf("p2p: find peers: %w", err)
	}
	for _, i := range infos {
		if d, err := deviceOf(i.ID); err == nil && d != k.self {
			devices = append(devices, d)
			if k.learnAddrs(i) {
				k.peers.retry(d)
			}
		}
	}
	return devices, nil
}

// SetHealth sets the health that this node's heartbeats report. A change is sent immediately, so that peers
// see that a node is draining before it stops.
func (k *connManager) SetHealth(diskOK, draining bool) {
	h := Health{diskOK, draining}
	if *k.health.Load() == h {
		return
	}
	k.health.Store(&h)
	for _, s := range k.peers.sessions() {
		s.out.Ready.Wake()
	}
}

// helloTo returns the handshake frame for a peer. Non-members are not given the node's name or version.
func (k *connManager) helloTo(d ordering.DeviceKey) *wire.Hello {
	hello := k.hello
	if _, member := k.peers.access(d); !member {
		hello.Name, hello.Version = "~"+ordering.Origin{Device: k.self}.Tag(), "" // older versions require a name
	}
	return &hello
}

// setQuick turns fast failure detection on or off for a peer. The caller must hold peers.mu.
func (l *link) setQuick(quick bool) {
	if l.quick.Swap(quick) != quick && l.cur != nil {
		l.cur.out.Ready.Wake()
	}
}

// closeIfDistant closes the session with a member that is still Distant after [partAfter]. If the member reconnects
// later, it may stay, because it evidently knows fewer members that forward messages.
func (k *connManager) closeIfDistant(l *link) {
	select {
	case <-time.After(partAfter):
	case <-k.ctx.Done():
		return
	}
	k.peers.mu.Lock()
	defer k.peers.mu.Unlock()
	if s := l.session(); s != nil && l.member && !l.wanted() {
		s.parting.Wake()
	}
}

// start launches the goroutine that keeps a peer connected, unless it is running. The caller must hold
// peers.mu.
func (k *connManager) start(l *link) {
	if !l.kept {
		l.kept = k.spawn(func() { k.keep(l) })
	}
}

// keep dials a peer whenever there is no session with it, for as long as it is wanted.
func (k *connManager) keep(l *link) {
	for {
		k.peers.mu.Lock()
		cur := l.cur
		l.kept = l.wanted() && k.ctx.Err() == nil
		k.peers.forget(l)
		kept := l.kept
		k.peers.mu.Unlock()
		if !kept {
			l.reportDown(k.cfg.Handler)
			return
		}
		if cur != nil {
			k.maintainSession(l, cur)
			continue
		}
		if lost := l.lost(); lost != nil {
			k.reopen(l, lost.status())
			k.yieldToElection(l)
			continue
		}
		k.search(l)
	}
}

// reopen makes a single quick redial after a stream broke (B1). If it succeeds in time, no PeerDown is
// reported to the Handler.
func (k *connManager) reopen(l *link, lost status) {
	if lost.down != Left {
		wait := max(lostStreamRedial, 2*min(lost.rtt, election.MaxRTT))
		ctx, cancel := context.WithTimeout(context.WithValue(k.ctx, noDialBack{}, true), wait)
		defer cancel()
		if err := k.open(ctx, l.device, wait); err != nil {
			k.log.Debug("peer lost", "peer", l.id, "err", err)
		}
	}
	l.reportDown(k.cfg.Handler)
}

// open dials a peer and returns when hellos have been exchanged. The timeout wait applies to the dial and
// then again to the hello, because a peer that has received our hello considers itself connected.
func (k *connManager) open(ctx context.Context, d ordering.DeviceKey, wait time.Duration) error {
	dial, stop := context.WithTimeout(ctx, wait)
	defer stop()
	// Peers that are connected or were recently seen on mDNS bypass the dial limit, so they do not queue behind
	// offline members.
	if heard, _ := k.mdns.Heard(idOf(d)); time.Since(heard) > attemptLong && !hasConn(k.host, idOf(d)) {
		select {
		case k.dials <- struct{}{}:
			defer func() { <-k.dials }()
		case <-dial.Done():
			return dial.Err()
		}
	}
	stream, err := k.dial(dial, d, protocolPeer)
	if err != nil {
		return err
	}
	s := k.newSession(d, stream, true)
	ctx, cancel := context.WithTimeout(ctx, min(wait, helloWait)+s.replyLag())
	defer cancel()
	if !k.spawn(func() { k.run(s, nil) }) {
		s.cancel()
		return k.ctx.Err()
	}
	select {
	case <-s.up:
		return nil
	case <-s.ended:
		return fmt.Errorf("p2p: %s broke off the stream, or has another one", PeerIDOf(d))
	case <-ctx.Done():
		s.cancel()
		return fmt.Errorf("p2p: %s does not say hello", PeerIDOf(d))
	}
}

// accept serves a session stream that a peer opened.
func (k *connManager) accept(stream network.Stream, d ordering.DeviceKey, wait time.Duration, release func()) {
	s := k.newSession(d, stream, false)
	hello, err := expect[*wire.Hello](s.conn, min(wait, helloWait+s.replyLag()))
	release()
	if err != nil {
		k.refuse(d, err)
		s.cancel()
		return
	}
	k.run(s, hello)
}

// run serves a session until it ends. hello is nil if the peer's hello has not been read yet.
func (k *connManager) run(s *session, hello *wire.Hello) {
	if k.claim(s, hello) {
		s.serve(hello)
	} else if hello != nil && s.link.twins.recent() {
		s.tellOfTwin()
	}
	s.cancel()
	k.peers.mu.Lock()
	l := s.link
	if l.cur == s {
		l.cur = nil
		l.ended = time.Now()
	}
	if state := s.status(); state.rtt > 0 {
		l.lastRTT = state.timeoutRTT
	}
	kept := l.wanted() && l.kept
	k.peers.forget(l)
	k.peers.updateReachable()
	close(s.ended)
	k.peers.mu.Unlock()
	if !kept || s.status().down == Left {
		l.reportDown(k.cfg.Handler)
	}
}

// claim tries to make s the only session with its peer, and reports whether it succeeded. If a session
// already exists:
//
//   - When both sides opened a stream simultaneously, both keep the one that the smaller key opened.
//   - When the peer restarted (its boot ID differs) or lost the old stream, for example by changing networks,
//     the new stream wins.
//   - When a replaced boot ID reconnects, two processes share one device key. The newer process keeps the
//     session.
func (k *connManager) claim(s *session, hello *wire.Hello) bool {
	k.peers.mu.Lock()
	defer k.peers.mu.Unlock()
	l := k.peers.link(s.device)
	s.link = l
	if k.ctx.Err() != nil {
		return false
	}
	if l.cur != nil {
		if !k.supersede(l.cur, s, hello) {
			return false
		}
	} else if !s.opened {
		isStranger := !l.member && !l.wanted()
		if isStranger && !k.acceptsStranger() {
			return false
		}
	}
	l.cur = s
	l.began = time.Now()
	l.announced = time.Time{}
	if !s.opened {
		l.retry.Wake()
		if l.abort != nil {
			l.abort()
		}
	}
	return true
}

// supersede cancels the session old if s wins by the rules of [connManager.claim], and reports whether it did.
// The caller must hold k.peers.mu.
func (k *connManager) supersede(old, s *session, hello *wire.Hello) bool {
	if s.opened {
		return false
	}
	l := s.link
	oldHello := old.status().hello
	restarted := oldHello != nil && oldHello.BootID != hello.BootID
	if restarted && hello.BootID == l.replaced {
		l.returns++
		if l.returns >= twinReturns {
			l.twins.note()
		}
		return false
	}
	moved := oldHello != nil && !restarted && time.Since(l.began) > simultaneousOpenWindow+old.replyLag()
	simultaneous := old.opened && !restarted && !moved
	if simultaneous && k.self.Compare(l.device) < 0 {
		return false
	}
	old.cancel()
	if restarted {
		l.replaced = oldHello.BootID
		l.returns = 0
	}
	if restarted || moved {
		k.closeOthers(s)
	}
	return true
}

// closeOthers closes the connections that a peer had before it restarted or moved.
func (k *connManager) closeOthers(s *session) {
	for _, c := range k.host.Network().ConnsToPeer(s.link.id) {
		if c != s.Conn() {
			k.spawn(func() { _ = c.Close() }) // its other end is gone already
		}
	}
}

// acceptsStranger reports whether another non-member may open a session. The caller must hold peers.mu.
func (k *connManager) acceptsStranger() bool {
	most := maxStrangers
	if k.cfg.Bootstrap {
		most = maxGuests
	}
	return k.peers.count(func(l *link) bool { return !l.member && !l.wanted() && l.cur != nil }) < most
}

// lost returns the session whose end has not been reported to the Handler yet, or nil.
func (l *link) lost() *session {
	l.deliver.Lock()
	defer l.deliver.Unlock()
	if s := l.told; s != nil && s.over() {
		return s
	}
	return nil
}

// reportDown calls PeerDown if the session last reported by PeerUp has ended.
func (l *link) reportDown(h Handler) {
	l.deliver.Lock()
	defer l.deliver.Unlock()
	if s := l.told; s != nil && s.over() {
		l.told = nil
		h.PeerDown(l.device, s.status().down)
	}
}
