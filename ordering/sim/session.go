package sim

import (
	"time"

	"tertulia/election"
	"tertulia/internal/lab/timeline"
	"tertulia/ordering/room"
)

// Timing of the modeled failure detector (B1) and connections.
const (
	beatEvery    = 100 * time.Millisecond // heartbeat interval
	suspectLeast = 300 * time.Millisecond // minimum silence before a peer is suspected
	suspectMost  = 400 * time.Millisecond
	resetLeast   = 60 * time.Millisecond // minimum time to detect a crash through a connection reset
	resetMost    = 90 * time.Millisecond
	hangUpAfter  = time.Second // how long a peer is suspected before the session ends
	dialMost     = 200 * time.Millisecond
)

// peerState is one node's view of its connection to a peer.
type peerState struct {
	session   int // 0: not connected
	suspected bool
	since     time.Duration   // when suspected changed, or the session began
	lasted    time.Duration   // how long the peer was reachable before it was suspected or lost
	lostAt    time.Duration   // when the peer was last suspected or lost
	health    room.PeerHealth // peer health from its last heartbeat
	watch     int             // incremented to cancel pending failure detector timers
}

// refresh recomputes whether heartbeats from i reach j, which requires a session. If that has changed, it
// schedules the reaction of j's failure detector.
func (w *World) refresh(i, j int) {
	if i == j {
		return
	}
	l := w.links[i][j]
	from, to := w.nodes[i], w.nodes[j]
	clear := from.runs() && l.open()
	if clear && !l.clear {
		w.scheduleDial(i, j)
	}
	l.clear = clear
	s := from.peerStates[j].session
	passes := clear && s != 0 && (to.peerStates[i].session == s || to.peerStates[i].session == 0)
	if passes == l.passes {
		return
	}
	l.passes = passes
	w.topologyChanged = true
	if passes {
		from.scheduleHeartbeat()
		to.regain(from, w.transitTime(l)+time.Duration(w.net.Int64N(int64(beatEvery))))
		return
	}
	least, most := suspectLeast, suspectMost
	reset := from.state == dead && l.open() && w.links[j][i].open()
	if reset {
		least, most = resetLeast, resetMost
	}
	to.scheduleSuspicion(from, least+time.Duration(w.net.Int64N(int64(most-least))), reset)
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
	w, s := n.w, &n.peerStates[peer.i]
	s.watch++
	watch, life := s.watch, n.life
	stale := func() bool { return n.life != life || s.watch != watch || !n.runs() }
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

// regain makes n stop suspecting peer after the given delay.
func (n *node) regain(peer *node, after time.Duration) {
	s := &n.peerStates[peer.i]
	s.watch++
	watch, life := s.watch, n.life
	n.w.after(after, func() {
		if n.life == life && s.watch == watch && s.suspected && s.session != 0 {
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
		s.lasted, s.lostAt = n.w.now-s.since, n.w.now
	}
	s.suspected, s.since = yes, n.w.now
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
		v := s.health
		v.Suspected = s.suspected
		n.core.Observe(n.clock(), peer.self.Device, v)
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
	w.after(handshakes+time.Duration(w.net.Int64N(int64(dialMost))), func() {
		a.dialing[b.i] = false
		w.dial(a, b)
	})
}

func (w *World) dial(a, b *node) {
	there, back := w.links[a.i][b.i], w.links[b.i][a.i]
	sa, sb := &a.peerStates[b.i], &b.peerStates[a.i]
	if !a.runs() || !b.runs() || !there.open() || !back.open() || !a.connectsTo(b) || !b.connectsTo(a) {
		return
	}
	if sa.session != 0 && sa.session == sb.session {
		return
	}
	a.closeSession(b)
	b.closeSession(a)
	w.sessions++
	session := w.sessions
	a.openSession(b, session)
	w.after(w.transitTime(there), func() {
		if sa.session != session || !b.runs() {
			return
		}
		if sb.session == 0 {
			b.openSession(a, session)
		}
	})
}

// openSession begins n's side of a session.
func (n *node) openSession(peer *node, session int) {
	w, s := n.w, &n.peerStates[peer.i]
	s.session, s.suspected, s.since = session, false, w.now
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
	if !w.links[peer.i][n.i].passes {
		n.scheduleSuspicion(peer, suspectMost, false)
	}
}

// hangUp ends the session with a peer. The peer is told if the link is open.
func (n *node) hangUp(peer *node) {
	w := n.w
	session := n.peerStates[peer.i].session
	n.closeSession(peer)
	if w.links[n.i][peer.i].open() {
		w.after(w.transitTime(w.links[n.i][peer.i]), func() {
			if peer.peerStates[n.i].session == session && peer.runs() {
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
		s.lasted, s.lostAt = n.w.now-s.since, n.w.now
	}
	s.session, s.suspected, s.health = 0, false, room.PeerHealth{}
	n.w.topologyChanged = true
	s.watch++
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
	life := n.life
	n.w.after(beatEvery-(n.w.now+n.phase)%beatEvery, func() {
		if n.life != life {
			return
		}
		n.beatDue = false
		if n.runs() {
			n.beat()
		}
	})
}

func (n *node) beat() {
	w := n.w
	v := room.PeerHealth{DiskOK: n.diskOK(), Draining: n.draining}
	for j := range w.nodes {
		if s := &n.peerStates[j]; s.session != 0 && !s.suspected {
			v.Hears = append(v.Hears, w.nodes[j].self.Device)
		}
	}
	for j, peer := range w.nodes {
		s, l := n.peerStates[j].session, w.links[n.i][j]
		if s == 0 || !l.passes {
			continue
		}
		v := v
		v.RTT = w.measuredRTT(n.i, j)
		p := w.rec.send(n, peer, timeline.Packet{Type: "HEARTBEAT", Layer: timeline.Background, Fixed: true})
		w.after(w.transitTime(l), p.intercept(func() {
			if peer.peerStates[n.i].session != s || !peer.runs() {
				p.lose()
				return
			}
			p.receive(func() { peer.peerStates[n.i].health = v })
			peer.observe(n)
		}, nil))
	}
}

// measuredRTT returns the round-trip time that nodes i and j use for their timeouts. The extra delays of random
// worlds are brief, so they take the nodes by surprise. Those of the lab last, so the nodes measure them.
func (w *World) measuredRTT(i, j int) time.Duration {
	there, back := w.links[i][j], w.links[j][i]
	if w.rec == nil {
		return there.delay + back.delay
	}
	return there.delay + there.slow + back.delay + back.slow
}

// reaches reports whether a message of i can get to j, perhaps through others.
func (w *World) reaches(i, j int) bool {
	return w.reach(i)&(1<<j) != 0
}

// reach returns the nodes that a message of i can get to, as a set of bits.
func (w *World) reach(i int) uint32 {
	seen, next := uint32(1<<i), []int{i}
	for len(next) > 0 {
		k := next[0]
		next = next[1:]
		for j := range w.nodes {
			if seen&(1<<j) == 0 && w.links[k][j].passes && w.nodes[j].runs() {
				seen |= 1 << j
				next = append(next, j)
			}
		}
	}
	return seen
}
