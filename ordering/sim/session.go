package sim

import (
	"time"

	"tertulia/election"
	"tertulia/internal/lab/timeline"
	"tertulia/ordering"
	"tertulia/ordering/room"
)

// Timing of the modeled failure detector (B1) and connections.
const (
	heartbeatInterval = 100 * time.Millisecond // heartbeat interval
	minSuspectDelay   = 300 * time.Millisecond // minimum silence before a peer is suspected
	maxSuspectDelay   = 400 * time.Millisecond
	minResetDelay     = 60 * time.Millisecond // minimum time to detect a crash through a connection reset
	maxResetDelay     = 90 * time.Millisecond
	hangUpAfter       = time.Second // how long a peer is suspected before the session ends
	maxDialDelay      = 200 * time.Millisecond
)

// peerState is one node's view of its connection to a peer.
type peerState struct {
	session      int // 0: not connected
	suspected    bool
	since        time.Duration   // when suspected changed, or the session began
	reachableFor time.Duration   // how long the peer was reachable before it was suspected or lost
	lostAt       time.Duration   // when the peer was last suspected or lost
	health       room.PeerHealth // peer health from its last heartbeat
	timerVersion int             // incremented to cancel pending failure detector timers
}

// trusted reports whether the peer is connected and not suspected.
func (s *peerState) trusted() bool { return s.session != 0 && !s.suspected }

// refresh recomputes whether heartbeats from i reach j, which requires a session. If that has changed, it
// schedules the reaction of j's failure detector.
func (w *World) refresh(i, j int) {
	if i == j {
		return
	}
	l := w.links[i][j]
	from, to := w.nodes[i], w.nodes[j]
	usable := from.isRunning() && l.open()
	if usable && !l.usable {
		w.scheduleDial(i, j)
	}
	l.usable = usable
	sending, receiving := from.peerStates[j].session, to.peerStates[i].session
	inSession := sending != 0 && (receiving == sending || receiving == 0)
	passes := usable && inSession
	if passes == l.heartbeatsPass {
		return
	}
	l.heartbeatsPass = passes
	w.topologyChanged = true
	if passes {
		from.scheduleHeartbeat()
		to.scheduleTrust(from, w.transitTime(l)+time.Duration(w.netRand.Int64N(int64(heartbeatInterval))))
		return
	}
	least, most := minSuspectDelay, maxSuspectDelay
	reset := from.state == dead && l.open() && w.links[j][i].open()
	if reset {
		least, most = minResetDelay, maxResetDelay
	}
	to.scheduleSuspicion(from, randomDuration(w.netRand, least, most), reset)
}

// refreshAll refreshes all links from and to a node.
func (w *World) refreshAll(i int) {
	for j := range w.nodes {
		w.refresh(i, j)
		w.refresh(j, i)
	}
}

// scheduleSuspicion makes n suspect peer after the given delay and later close the session. reset means that the
// connection was reset, so the session closes almost immediately.
func (n *node) scheduleSuspicion(peer *node, after time.Duration, reset bool) {
	w := n.w
	s := &n.peerStates[peer.i]
	s.timerVersion++
	watch := s.timerVersion
	incarnation := n.incarnation
	stale := func() bool { return n.incarnation != incarnation || s.timerVersion != watch || !n.isRunning() }
	if reset {
		after += w.lagBetween(n.i, peer.i) // the reset arrives after the messages in flight
	} else {
		after += election.ReplyLag(w.measuredRTT(n.i, peer.i))
	}
	w.after(after, func() {
		if stale() || s.session == 0 {
			return
		}
		n.suspect(peer, true)
		wait := hangUpAfter
		if reset {
			wait = 10 * time.Millisecond
		}
		w.after(wait, func() {
			if !stale() && s.session != 0 {
				n.hangUp(peer)
			}
		})
	})
}

// scheduleTrust makes n stop suspecting peer after the given delay.
func (n *node) scheduleTrust(peer *node, after time.Duration) {
	s := &n.peerStates[peer.i]
	s.timerVersion++
	watch := s.timerVersion
	incarnation := n.incarnation
	n.w.after(after, func() {
		stale := n.incarnation != incarnation || s.timerVersion != watch
		if !stale && s.suspected && s.session != 0 {
			n.suspect(peer, false)
		}
	})
}

// suspect changes whether n suspects a peer, and tells the core and the other nodes.
func (n *node) suspect(peer *node, yes bool) {
	s := &n.peerStates[peer.i]
	if s.suspected == yes {
		return
	}
	if yes {
		s.reachableFor = n.w.now - s.since
		s.lostAt = n.w.now
	}
	s.suspected = yes
	s.since = n.w.now
	n.w.topologyChanged = true
	n.w.note(n.i, "suspects n%d: %t", peer.i, yes)
	n.observe(peer)
	n.scheduleHeartbeat()
}

// observe tells the core the state of a connected peer.
func (n *node) observe(peer *node) {
	n.input(func() {
		s := &n.peerStates[peer.i]
		if n.core == nil || s.session == 0 {
			return
		}
		health := s.health
		health.Suspected = s.suspected
		n.core.Observe(n.clock(), peer.self.Device, health)
	})
}

// scheduleDial schedules a connection attempt between nodes i and j.
func (w *World) scheduleDial(i, j int) {
	a, b := w.nodes[min(i, j)], w.nodes[max(i, j)]
	if a.dialing[b.i] {
		return
	}
	a.dialing[b.i] = true
	handshakes := 5*time.Millisecond + dialLags*w.lagBetween(i, j)
	w.after(handshakes+time.Duration(w.netRand.Int64N(int64(maxDialDelay))), func() {
		a.dialing[b.i] = false
		w.dial(a, b)
	})
}

// dial opens a new session between a and b, if they can connect and have none. b's side opens one transit time
// after a's.
func (w *World) dial(a, b *node) {
	there, back := w.links[a.i][b.i], w.links[b.i][a.i]
	bothRun := a.isRunning() && b.isRunning()
	linksOpen := there.open() && back.open()
	if !bothRun || !linksOpen {
		return
	}
	if !a.connectsTo(b) || !b.connectsTo(a) {
		return
	}
	sideA, sideB := &a.peerStates[b.i], &b.peerStates[a.i]
	if sideA.session != 0 && sideA.session == sideB.session {
		return
	}
	a.closeSession(b)
	b.closeSession(a)
	w.sessions++
	session := w.sessions
	a.openSession(b, session)
	w.after(w.transitTime(there), func() {
		if sideA.session != session || !b.isRunning() {
			return
		}
		if sideB.session == 0 {
			b.openSession(a, session)
		}
	})
}

// openSession begins n's side of a session.
func (n *node) openSession(peer *node, session int) {
	w := n.w
	s := &n.peerStates[peer.i]
	s.session = session
	s.suspected = false
	s.since = w.now
	w.topologyChanged = true
	// Re-evaluate [World.hasSteadyQuorum] once meetWait has passed.
	w.after(w.withReplyLag(meetWait), func() { w.topologyChanged = true })
	s.health = room.PeerHealth{DiskOK: true, RTT: w.measuredRTT(n.i, peer.i)}
	w.note(n.i, "connected with n%d", peer.i)
	w.refresh(n.i, peer.i)
	w.refresh(peer.i, n.i)
	n.input(func() {
		if n.core != nil && s.session == session {
			n.core.Connect(n.clock(), peer.self.Device)
		}
	})
	n.observe(peer)
	n.showRemoval(peer)
	n.scheduleHeartbeat()
	peer.scheduleHeartbeat()
	if !w.links[peer.i][n.i].heartbeatsPass {
		n.scheduleSuspicion(peer, maxSuspectDelay, false)
	}
}

// hangUp ends the session with a peer. The peer is told if the link is open.
func (n *node) hangUp(peer *node) {
	w := n.w
	session := n.peerStates[peer.i].session
	n.closeSession(peer)
	if w.links[n.i][peer.i].open() {
		w.after(w.transitTime(w.links[n.i][peer.i]), func() {
			if peer.peerStates[n.i].session == session && peer.isRunning() {
				peer.closeSession(n)
			}
		})
	}
	w.scheduleDial(n.i, peer.i)
}

// closeSession ends n's side of the session with a peer.
func (n *node) closeSession(peer *node) {
	s := &n.peerStates[peer.i]
	if s.session == 0 {
		return
	}
	if !s.suspected {
		s.reachableFor = n.w.now - s.since
		s.lostAt = n.w.now
	}
	s.session = 0
	s.suspected = false
	s.health = room.PeerHealth{}
	n.w.topologyChanged = true
	s.timerVersion++
	n.w.note(n.i, "disconnected from n%d", peer.i)
	device := peer.self.Device
	n.input(func() {
		if n.core != nil {
			n.core.Disconnect(n.clock(), device)
		}
	})
	n.scheduleHeartbeat()
	n.w.scheduleDial(n.i, peer.i)
}

// scheduleHeartbeat schedules a heartbeat because n's state has changed. Heartbeats without changes are not simulated.
func (n *node) scheduleHeartbeat() {
	if n.beatDue {
		return
	}
	n.beatDue = true
	incarnation := n.incarnation
	untilNextBeat := heartbeatInterval - (n.w.now+n.beatOffset)%heartbeatInterval
	n.w.after(untilNextBeat, func() {
		if n.incarnation != incarnation {
			return
		}
		n.beatDue = false
		if n.isRunning() {
			n.sendHeartbeats()
		}
	})
}

// outsider stands for the peers that a real node hears because of its other rooms.
var outsider = ordering.DeviceKey{0: 0xff}

// sendHeartbeats sends a heartbeat with n's health to each connected peer.
func (n *node) sendHeartbeats() {
	w := n.w
	common := room.PeerHealth{DiskOK: n.diskOK(), Draining: n.draining}
	for j, peer := range w.nodes {
		if n.peerStates[j].trusted() {
			common.Hears = append(common.Hears, peer.self.Device)
		}
	}
	common.Hears = append(common.Hears, outsider)
	for j, peer := range w.nodes {
		session := n.peerStates[j].session
		l := w.links[n.i][j]
		if session == 0 || !l.heartbeatsPass {
			continue
		}
		health := common
		health.RTT = w.measuredRTT(n.i, j)
		p := w.rec.send(n, peer, timeline.Packet{Type: "HEARTBEAT", Layer: timeline.Background, Fixed: true})
		w.after(w.transitTime(l), p.intercept(func() {
			if peer.peerStates[n.i].session != session || !peer.isRunning() {
				p.lose()
				return
			}
			p.receive(func() { peer.peerStates[n.i].health = health })
			peer.observe(n)
		}, nil))
	}
}

// measuredRTT returns the round-trip time that nodes i and j use for their timeouts. It includes a link's extra
// delay only in the lab, where that delay lasts long enough to be measured.
func (w *World) measuredRTT(i, j int) time.Duration {
	there, back := w.links[i][j], w.links[j][i]
	if w.rec == nil {
		return there.delay + back.delay
	}
	return there.delay + there.slow + back.delay + back.slow
}

// reaches reports whether a message of i can get to j, perhaps through others.
func (w *World) reaches(i, j int) bool {
	return w.reachableSet(i)&(1<<j) != 0
}

// reachableSet returns the nodes that a message of i can get to, as a set of bits.
func (w *World) reachableSet(i int) uint32 {
	seen := uint32(1 << i)
	next := []int{i}
	for len(next) > 0 {
		k := next[0]
		next = next[1:]
		for j := range w.nodes {
			if seen&(1<<j) == 0 && w.links[k][j].heartbeatsPass && w.nodes[j].isRunning() {
				seen |= 1 << j
				next = append(next, j)
			}
		}
	}
	return seen
}
