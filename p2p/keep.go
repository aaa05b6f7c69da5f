package p2p

import (
	"context"
	"fmt"
	"math/rand/v2"
	"sync/atomic"
	"time"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"

	"tertulia/ordering"
	"tertulia/p2p/discovery"
	"tertulia/p2p/wire"
)

// Dialling a wanted peer: at once, then after a pause that doubles. An attempt that hangs,
// because its packets go nowhere, is given up early and made anew: a peer that restarted
// answers only packets that are sent after its start.
const (
	redialFirst  = 100 * time.Millisecond
	redialMost   = 5 * time.Second
	redialTired  = 30 * time.Second // after tiredAfter without success
	tiredAfter   = 5 * time.Minute
	attemptShort = 500 * time.Millisecond // the first quickAttempts
	attemptLong  = 10 * time.Second
	// attemptBetween is for the first dial through members in between. It fails if the peer
	// has no place there yet, but libp2p waits for its other addresses. The time doubles.
	attemptBetween = time.Second
	quickAttempts  = 4
	lookupEvery    = 8                // failed attempts between two DHT lookups
	lookupWait     = 10 * time.Second // for one DHT lookup
	helloWait      = 5 * time.Second  // for a peer's hello; strangers have strangerWait

	crossing = 2 * time.Second // two streams that begin within this time were opened at once

	partAfter = 10 * time.Second // from when a member is distant until its session ends

	lostStreamRedial = 50 * time.Millisecond // or 2 round trips: the one redial of B1

	maxDials     = 16  // at a time
	maxHeld      = 64  // connections to members that this node dials for; more are accepted
	maxStrangers = 64  // long-lived streams of peers that are no members
	maxGuests    = 256 // the same at a bootstrap node
)

// memberTag protects a connection when libp2p closes some because there are too many.
const memberTag = "member"

// keeper keeps one session with each wanted peer.
type keeper struct {
	*base
	peers   *peers
	records *records
	places  *places
	hello   wire.Hello    // of this node
	dials   chan struct{} // one token per dial
	health  atomic.Pointer[Health]
}

// Tie says how closely this node is connected with a member.
type Tie int

// The ties, the loosest first.
const (
	Distant Tie = iota // it may connect, but is not dialled: others are between
	Calm               // it stays connected, with few heartbeats
	Quick              // its failure is noticed at once
)

// Members says who the members of all rooms are. It replaces those before. All but the distant ones
// are dialled until maxHeld are connected.
func (k *keeper) Members(ties map[ordering.DeviceKey]Tie) {
	var joined []ordering.DeviceKey
	k.peers.mu.Lock()
	for d, l := range k.peers.links {
		if _, is := ties[d]; l.member && !is {
			l.member, l.near = false, false
			l.setQuick(l.bootstrap)
			k.host.ConnManager().Unprotect(l.id, memberTag)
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
			k.host.ConnManager().Protect(l.id, memberTag)
			joined = append(joined, d)
		}
		l.member, l.near = true, tie != Distant
		if l.retry.Wake(); l.near {
			k.start(l)
		} else if !k.cfg.Mailbox {
			k.spawn(func() { k.part(l) })
		}
	}
	k.peers.renewHears()
	k.peers.mu.Unlock()
	for _, d := range joined {
		k.records.hold(d)
	}
}

// Meet connects with the devices of full multiaddrs, as those of an invite, and stays
// connected, members or not. Addresses that cannot be read are left out.
func (k *keeper) Meet(addrs []string) {
	infos := k.infos(addrs)
	discovery.Remember(k.host, infos...)
	k.seek(infos)
}

// seek stays connected with peers as with bootstrap nodes, and with the relays that their
// addresses name.
func (k *keeper) seek(infos []peer.AddrInfo) {
	relays := discovery.Relays(infos)
	discovery.Remember(k.host, relays...)
	infos = append(relays, infos...)
	k.peers.mu.Lock()
	defer k.peers.mu.Unlock()
	for _, i := range infos {
		if d, err := deviceOf(i.ID); err == nil && d != k.self {
			l := k.peers.link(d)
			if l.bootstrap = true; !l.member {
				l.setQuick(true) // it may be a relay, and dials hang at one that is gone
			}
			l.retry.Wake()
			k.start(l)
		}
	}
}

// Remember takes in addresses of a device from an earlier run. Addresses that cannot be
// read or belong to another device are left out.
func (k *keeper) Remember(d ordering.DeviceKey, addrs []string) {
	for _, i := range k.infos(addrs) {
		if i.ID == idOf(d) {
			discovery.Remember(k.host, i)
		}
	}
	k.peers.retry(d)
}

// FindPeers asks the DHT for devices in a room. Their addresses are remembered, so that
// Join and Members reach them.
func (k *keeper) FindPeers(ctx context.Context, room ordering.RoomID) (devices []ordering.DeviceKey, err error) {
	if k.cfg.NoDHT {
		return nil, errNoDHT
	}
	infos, err := k.dht.Find(ctx, room)
	if err != nil {
		return nil, fmt.Errorf("p2p: find peers: %w", err)
	}
	discovery.Remember(k.host, infos...)
	for _, i := range infos {
		if d, err := deviceOf(i.ID); err == nil && d != k.self {
			devices = append(devices, d)
			k.peers.retry(d)
		}
	}
	return devices, nil
}

// SetHealth says what heartbeats tell of this node. A change is told at once, so that peers
// know that a node drains before it stops.
func (k *keeper) SetHealth(diskOK, draining bool) {
	h := Health{diskOK, draining}
	if *k.health.Load() == h {
		return
	}
	k.health.Store(&h)
	for _, s := range k.peers.sessions() {
		s.out.Ready.Wake()
	}
}

// helloTo is what this node says first to a peer.
func (k *keeper) helloTo(d ordering.DeviceKey) *wire.Hello {
	hello := k.hello
	if _, member := k.peers.access(d); !member {
		hello.Name, hello.Version = "~"+ordering.Origin{Device: k.self}.Tag(), "" // earlier programs want a name
	}
	return &hello
}

// setQuick says whether the failure of a peer has to be noticed at once. peers.mu is held.
func (l *link) setQuick(quick bool) {
	if l.quick.Swap(quick) != quick && l.cur != nil {
		l.cur.out.Ready.Wake()
	}
}

// part ends the session with a member that is distant for a while. One that connects later may stay:
// it knows of fewer that are between.
func (k *keeper) part(l *link) {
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

// start has keep run for a wanted peer. peers.mu is held.
func (k *keeper) start(l *link) {
	if !l.kept {
		l.kept = k.spawn(func() { k.keep(l) })
	}
}

// keep dials a peer whenever there is no session with it, for as long as it is wanted.
func (k *keeper) keep(l *link) {
	fails, since := 0, time.Now()
	for {
		k.peers.mu.Lock()
		cur, held := l.cur, k.peers.count(func(l *link) bool { return l.member && l.cur != nil })
		l.kept = l.wanted() && k.ctx.Err() == nil
		k.peers.forget(l)
		kept := l.kept
		k.peers.mu.Unlock()
		if !kept {
			l.settle(k.cfg.Handler)
			return
		}
		if cur != nil {
			k.attend(l, cur)
			continue
		}
		if lost := l.lost(); lost != nil {
			fails, since = 0, time.Now()
			k.reopen(l, lost.status())
			continue
		}
		if held < maxHeld {
			if k.attempt(l, fails) == nil {
				continue
			}
			fails++
		}
		if k.rest(l, fails, since) {
			fails, since = 0, time.Now()
		}
	}
}

// reopen makes the one redial of B1 after a stream broke. If it succeeds in time, the
// Handler is not told that the peer was down.
func (k *keeper) reopen(l *link, lost status) {
	if lost.down != Left {
		wait := max(lostStreamRedial, 2*lost.rtt)
		ctx, cancel := context.WithTimeout(k.ctx, wait)
		defer cancel()
		if err := k.open(ctx, l.device, wait); err != nil {
			k.log.Debug("peer lost", "peer", l.id, "err", err)
		}
	}
	l.settle(k.cfg.Handler)
}

// attempt dials a peer. It gives up when the peer connects by itself: then the keeper has
// to watch that session.
func (k *keeper) attempt(l *link, fails int) error {
	abort, end := context.WithCancel(k.ctx)
	defer end()
	k.peers.mu.Lock()
	connected := l.cur != nil
	l.abort = end
	k.peers.mu.Unlock()
	if connected {
		return nil
	}
	if !k.cfg.NoDHT && fails%lookupEvery == lookupEvery-1 {
		k.lookup(abort, l.id)
	}
	wait := attemptShort
	if k.approach(abort, l) {
		wait = min(attemptBetween<<min(fails, quickAttempts), attemptLong)
	} else if fails >= quickAttempts {
		wait = attemptLong
	}
	err := k.open(abort, l.device, wait)
	if err != nil {
		k.log.Debug("peer not reached", "peer", l.id, "fails", fails, "err", err)
	}
	return err
}

// lookup asks the DHT for a peer's addresses. Usually there are none if the peer is off.
func (k *keeper) lookup(ctx context.Context, id peer.ID) {
	ctx, cancel := context.WithTimeout(ctx, lookupWait)
	defer cancel()
	if info, err := k.dht.FindPeer(ctx, id); err == nil {
		discovery.Remember(k.host, info)
	}
}

// rest waits before the next attempt, and reports whether there is news of the peer.
func (k *keeper) rest(l *link, fails int, since time.Time) (news bool) {
	pause := min(redialFirst<<min(max(fails-1, 0), 10), redialMost)
	if time.Since(since) > tiredAfter {
		pause = redialTired
	}
	pause += rand.N(pause / 4) // so that two peers do not always dial at the same time
	select {
	case <-time.After(pause):
	case <-l.retry:
		return true
	case <-k.ctx.Done():
	}
	return false
}

// open dials a peer and returns when both have said hello. It waits so long for a stream, and as
// long again for the hello: a peer that has ours believes that we are connected.
func (k *keeper) open(ctx context.Context, d ordering.DeviceKey, wait time.Duration) error {
	dial, stop := context.WithTimeout(ctx, wait)
	defer stop()
	if heard, _ := k.mdns.Heard(idOf(d)); time.Since(heard) > attemptLong { // a neighbour does not wait behind members that are off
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
	ctx, cancel := context.WithTimeout(ctx, min(wait, helloWait))
	defer cancel()
	s := k.newSession(d, stream, true)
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

// accept takes in a stream that a peer opened.
func (k *keeper) accept(stream network.Stream, d ordering.DeviceKey, wait time.Duration, release func()) {
	s := k.newSession(d, stream, false)
	hello, err := expect[*wire.Hello](s.conn, min(wait, helloWait))
	release()
	if err != nil {
		k.refuse(d, err)
		s.cancel()
		return
	}
	k.run(s, hello)
}

// run serves a session until it ends. hello is nil if the peer has not said it yet.
func (k *keeper) run(s *session, hello *wire.Hello) {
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
	}
	kept := l.wanted() && l.kept
	k.peers.forget(l)
	k.peers.renewHears()
	close(s.ended)
	k.peers.mu.Unlock()
	if !kept || s.status().down == Left {
		l.settle(k.cfg.Handler)
	}
}

// claim makes s the one session with its peer and reports whether it may be. If both sides
// open a stream at once, both keep the one that the smaller key opened. A peer that
// restarted has another boot id, and its new stream replaces the old one. So does the stream of a
// peer that has lost the old one, as in another network. If the program that was replaced comes back,
// two run as one device; then the one that came later stays.
func (k *keeper) claim(s *session, hello *wire.Hello) bool {
	k.peers.mu.Lock()
	defer k.peers.mu.Unlock()
	l := k.peers.link(s.device)
	s.link = l
	if k.ctx.Err() != nil {
		return false
	}
	if old := l.cur; old != nil {
		first := old.status().hello
		restarted := first != nil && !s.opened && first.BootID != hello.BootID
		returned := restarted && hello.BootID == l.replaced
		if returned {
			if l.returns++; l.returns >= twinReturns {
				l.twins.note()
			}
		}
		moved := first != nil && !restarted && time.Since(l.began) > crossing
		if s.opened || !restarted && !moved && old.opened && k.self.Compare(l.device) < 0 || returned {
			return false
		}
		old.cancel()
		if restarted {
			l.replaced, l.returns = first.BootID, 0
		}
		if restarted || moved {
			k.closeOthers(s)
		}
	} else if !s.opened && !l.member && !l.wanted() && !k.hasRoom() {
		return false
	}
	l.cur, l.began = s, time.Now()
	if !s.opened {
		l.retry.Wake()
		if l.abort != nil {
			l.abort()
		}
	}
	return true
}

// closeOthers closes the connections that a peer had before it restarted or moved.
func (k *keeper) closeOthers(s *session) {
	for _, c := range k.host.Network().ConnsToPeer(s.link.id) {
		if c != s.Conn() {
			k.spawn(func() { _ = c.Close() }) // its other end is gone already
		}
	}
}

// hasRoom reports whether one more stranger may connect. peers.mu is held.
func (k *keeper) hasRoom() bool {
	most := maxStrangers
	if k.cfg.Bootstrap {
		most = maxGuests
	}
	return k.peers.count(func(l *link) bool { return !l.member && !l.wanted() && l.cur != nil }) < most
}

// lost returns the session that ended without the Handler knowing it, or nil.
func (l *link) lost() *session {
	l.deliver.Lock()
	defer l.deliver.Unlock()
	if s := l.told; s != nil && s.over() {
		return s
	}
	return nil
}

// settle tells the Handler that a peer is down, if the session it was told of has ended.
func (l *link) settle(h Handler) {
	l.deliver.Lock()
	defer l.deliver.Unlock()
	if s := l.told; s != nil && s.over() {
		l.told = nil
		h.PeerDown(l.device, s.status().down)
	}
}
