package sim

import (
	"math/rand/v2"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/room"
)

// maxInjections limits how often each fault class is injected in one world.
var maxInjections = [numFaults]int{
	Kill:     6,
	Boundary: 8,
	Freeze:   4,
	Sleep:    2,
	Drain:    3,
	Cut:      6,
	Shape:    4,
	Jam:      5,
	Loss:     3,
	Double:   2,
	Unruly:   2,
	Slow:     3,
	Nervous:  8,
	Stall:    4,
	Full:     3,
	OldImage: 1,
	Wipe:     2,
	Walls:    5,
	Drift:    1,
	Join:     2,
	Leave:    2,
	Remove:   2,
	Repeat:   0,
	Flap:     1,
	Fork:     3,
	Return:   0,
	Liar:     6,
	Lose:     0,
	Admins:   16,
	Class:    4,
}

// planFaults schedules the fault injections. The affected nodes are chosen only when a fault fires.
func (w *World) planFaults() {
	for _, x := range w.faults.Each() {
		r := newRand(w.opt.Seed, int(x))
		if maxInjections[x] == 0 {
			continue
		}
		for range 1 + r.IntN(maxInjections[x]) {
			w.afterInPhase(time.Duration(r.Int64N(int64(w.plan.faultTime))), func() { w.inject(x, r) })
		}
	}
}

// injection holds the random parameters of one fault injection.
type injection struct {
	*World
	r        *rand.Rand
	node     *node         // the node that the fault affects
	other    *node         // a second node, for faults that need two
	duration time.Duration // approximate duration of the fault
	variant  int           // random number for choosing a variant
}

// inject injects one fault of class x.
func (w *World) inject(x Fault, r *rand.Rand) {
	n := pick(r, w.nodes)
	if r.IntN(3) == 0 { // bias towards the leader
		if l := w.leader(); l != nil {
			n = l
		}
	}
	offset := 1 + r.IntN(len(w.nodes)-1)
	s := &injection{World: w, r: r, node: n, other: w.nodes[(n.i+offset)%len(w.nodes)]}
	s.duration = randomDuration(r, 50*time.Millisecond, 6*time.Second)
	if r.IntN(3) == 0 {
		s.duration = randomDuration(r, 10*time.Millisecond, 500*time.Millisecond)
	}
	s.variant = r.IntN(1 << 20)
	w.note(n.i, "fault: %s", faultNames[x])
	switch x {
	case Kill, Boundary, Freeze, Sleep, Drain:
		s.injectProcessFault(x)
	case Cut, Shape, Jam, Loss, Double, Unruly, Slow, Nervous, Flap:
		s.injectNetworkFault(x)
	case Stall, Full, OldImage, Wipe:
		s.injectDiskFault(x)
	case Walls, Drift:
		s.injectClockFault(x)
	case Join, Leave, Remove, Fork:
		s.changeMembers(x)
	case Liar:
		s.injectLie(r)
	case Admins:
		s.decide()
	case Class:
		s.changeClass()
	case Repeat, Return, Lose, numFaults:
	}
}

// injectProcessFault injects a fault that ends or suspends processes.
func (s *injection) injectProcessFault(x Fault) {
	n := s.node
	brief := s.duration
	//exhaustive:ignore
	switch x {
	case Kill:
		if s.variant%8 == 0 { // kill all nodes at once
			for _, n := range s.nodes {
				n.kill()
				stagger := time.Duration(n.i) * time.Duration(s.variant%100) * time.Millisecond
				s.afterInPhase(brief+stagger, n.revive)
			}
			return
		}
		n.kill()
		s.afterInPhase(brief, n.revive)
	case Boundary:
		n.crashAt = crashPoint(s.variant % int(numCrashPoints))
		n.crashCountdown = 1 + s.variant/16%20
		n.restartDelay = brief
	case Freeze:
		n.freeze()
		s.afterInPhase(brief, n.thaw)
	case Sleep:
		sleepers := []*node{n}
		if s.variant%4 == 0 {
			sleepers = s.nodes
		}
		for _, n := range sleepers {
			n.sleep()
			s.afterInPhase(brief, func() { n.wake(time.Duration(s.variant%10) * time.Hour) })
		}
	case Drain:
		n.drain(func() { s.afterInPhase(brief, n.revive) })
	}
}

// injectNetworkFault injects a fault of links or of the failure detector.
func (s *injection) injectNetworkFault(x Fault) {
	r := s.r
	n := s.node
	other := s.other
	brief := s.duration
	there, back := s.links[n.i][other.i], s.links[other.i][n.i]
	//exhaustive:ignore
	switch x {
	case Cut:
		s.cutFor(brief, [][2]int{{n.i, other.i}})
	case Shape:
		s.cutFor(brief+time.Second, s.randomTopologyCuts(r))
	case Jam:
		s.jam(n.i, other.i)
		s.afterInPhase(brief, func() { s.unjam(n.i, other.i) })
	case Loss:
		p := r.Float64() / 3
		there.loss, back.loss = p, p
		s.afterInPhase(2*brief, func() { there.loss, back.loss = 0, 0 })
	case Double:
		there.duplication = r.Float64() / 2
		back.duplication = r.Float64() / 2
	case Unruly:
		there.reorders, back.reorders = true, true
	case Slow:
		there.slow = randomDuration(r, time.Millisecond, 300*time.Millisecond)
		back.slow = randomDuration(r, time.Millisecond, 300*time.Millisecond)
		s.afterInPhase(2*brief, func() { there.slow, back.slow = 0, 0 })
	case Nervous:
		n.falseAlarm(other, brief/2)
	case Flap:
		s.flap(r, s.highestRanked())
	}
}

// injectDiskFault injects a fault of a disk. It destroys data only if the room can survive that.
func (s *injection) injectDiskFault(x Fault) {
	n := s.node
	//exhaustive:ignore
	switch x {
	case Stall:
		n.stallEnd = s.now + s.duration/2
	case Full:
		n.setDisk(s.variant%3 > 0, true)
		s.afterInPhase(s.duration, func() { n.setDisk(false, false) })
	case OldImage:
		if s.allConnected() && s.expendable(n) {
			n.rollBackLater(s.r)
		}
	case Wipe:
		if n.exists() && s.expendable(n) && !n.onlyHolder() {
			n.kill()
			n.renew()
		}
	}
}

// injectClockFault makes all monotonic clocks drift by up to 1 %, or sets all wall clocks wrong.
func (s *injection) injectClockFault(x Fault) {
	if x == Drift {
		for _, n := range s.nodes {
			n.clockBase = n.clock()
			n.clockBaseAt = s.now
			n.driftPPM = s.r.Int64N(20_000) - 10_000
		}
		return
	}
	for _, n := range s.nodes {
		n.wallError = randomDuration(s.r, -time.Hour, time.Hour)
	}
	if s.variant%2 == 0 {
		s.node.wallError = wallErrorTo1970()
	}
}

// changeMembers makes a member join, leave, get removed or fork its chain.
func (s *injection) changeMembers(x Fault) {
	n := s.node
	//exhaustive:ignore
	switch x {
	case Join:
		for _, n := range s.lateJoiners() {
			if n.state == notStarted {
				s.admit(n)
				n.start()
				return
			}
		}
	case Leave:
		mayLeave := !n.creator && !n.mailbox
		if mayLeave && n.isRunning() && s.expendable(n) {
			n.post("leave", room.Draft{Kind: ordering.KindLeave})
			n.leaving = true
			n.drain(n.stopPermanently)
		}
	case Remove:
		leader := s.leader()
		switch {
		case s.variant%4 == 0:
			s.atHandOver = s.remove
		case s.variant%4 == 1 && leader != nil:
			s.remove(leader)
		default:
			s.remove(n)
		}
	case Fork:
		n.forkPending = true
	}
}

// lateJoiners returns the nodes that join during the fault phase.
func (w *World) lateJoiners() (late []*node) {
	if !w.faults.Has(Join) {
		return nil
	}
	limit := min(2, len(w.nodes)-1)
	for _, n := range w.nodes {
		if !n.creator && len(late) < limit {
			late = append(late, n)
		}
	}
	return late
}

// revive restarts a process that was killed.
func (n *node) revive() {
	if n.state == dead {
		n.start()
	}
}

// stopPermanently stops n permanently.
func (n *node) stopPermanently() {
	n.kill()
	n.state = gone
}

// cutFor cuts the given {sender, receiver} links for the duration d.
func (w *World) cutFor(d time.Duration, links [][2]int) {
	for _, l := range links {
		w.cut(l[0], l[1])
	}
	w.afterInPhase(d, func() {
		for _, l := range links {
			w.uncut(l[0], l[1])
		}
	})
}

// topology is a shape that the fault Shape gives the network.
type topology int

const (
	twoHalves topology = iota
	oneIsolated
	bridgedHalves // two halves that are connected through one node
	chainOfNodes
	ringOfNodes
	starOfNodes
)

var topologyNames = [...]string{"split", "isolate", "bridge", "chain", "ring", "star"}

// connects reports whether the positions a < b are linked in a topology of n nodes. half is the size of the first
// half. The isolated node, the bridge and the center of the star are at position 0.
func (t topology) connects(a, b, half, n int) bool {
	switch t {
	case twoHalves:
		return (a < half) == (b < half)
	case oneIsolated:
		return a > 0
	case bridgedHalves:
		return a == 0 || (a <= half) == (b <= half)
	case chainOfNodes:
		return b == a+1
	case ringOfNodes:
		return b == a+1 || (a == 0 && b == n-1)
	case starOfNodes:
		return a == 0
	}
	return false
}

// randomTopologyCuts returns the links to cut to give the network a random topology.
func (w *World) randomTopologyCuts(r *rand.Rand) (cuts [][2]int) {
	n := len(w.nodes)
	nodeAt := r.Perm(n) // by position in the topology
	half := 1 + r.IntN(n-1)
	kind := topology(r.IntN(len(topologyNames)))
	w.note(-1, "shape %s of %v, %d", topologyNames[kind], nodeAt, half)
	for a := range n {
		for b := a + 1; b < n; b++ {
			if !kind.connects(a, b, half, n) {
				cuts = append(cuts, [2]int{nodeAt[a], nodeAt[b]}, [2]int{nodeAt[b], nodeAt[a]})
			}
		}
	}
	return cuts
}

// falseAlarm makes n wrongly suspect a live peer for the duration d.
func (n *node) falseAlarm(peer *node, d time.Duration) {
	s := &n.peerStates[peer.i]
	if !n.isRunning() || !s.trusted() {
		return
	}
	session := s.session
	incarnation := n.incarnation
	n.suspect(peer, true)
	var end func()
	end = func() {
		sameSession := n.incarnation == incarnation && s.session == session
		if !sameSession || !n.w.links[peer.i][n.i].heartbeatsPass {
			return // the real failure detector has taken over
		}
		switch {
		case !n.isRunning():
			n.w.after(hangUpAfter, end) // try again once n is running
		case d > hangUpAfter:
			n.hangUp(peer)
		default:
			n.suspect(peer, false)
		}
	}
	n.w.after(min(d, hangUpAfter), end)
}

// rollBackLater snapshots n's disk now and schedules a rollback to that snapshot.
func (n *node) rollBackLater(r *rand.Rand) {
	image := n.disk.image()
	instance := n.instance
	w := n.w
	w.afterInPhase(randomDuration(r, 500*time.Millisecond, 5*time.Second), func() {
		if !w.allConnected() || n.instance != instance || !w.expendable(n) {
			return
		}
		n.kill()
		w.note(n.i, "its disk is set back from %d entries to %d", n.disk.have.Count(), image.have.Count())
		w.afterInPhase(3*time.Second, func() { // let n's last messages propagate first
			n.disk = image
			n.rolledBack = true
			n.revive()
		})
	})
}

// flap repeatedly cuts and restores all of n's links until the phase ends.
func (w *World) flap(r *rand.Rand, n *node) {
	period := randomDuration(r, 500*time.Millisecond, 9*time.Second)
	var all [][2]int
	for j := range w.nodes {
		if j != n.i {
			all = append(all, [2]int{n.i, j}, [2]int{j, n.i})
		}
	}
	var again func()
	again = func() {
		w.cutFor(period, all)
		w.afterInPhase(2*period, again)
	}
	again()
}
