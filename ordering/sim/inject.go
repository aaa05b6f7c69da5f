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
			w.during(time.Duration(r.Int64N(int64(w.plan.safety))), func() { w.inject(x, r) })
		}
	}
}

// injection holds the random parameters of one fault injection.
type injection struct {
	*World
	r           *rand.Rand
	node, other *node
	brief       time.Duration // approximate duration of the fault
	k           int           // random number for choosing a variant
}

// inject injects one fault of class x.
func (w *World) inject(x Fault, r *rand.Rand) {
	n := w.nodes[r.IntN(len(w.nodes))]
	if r.IntN(3) == 0 { // bias towards the leader
		if l := w.leader(); l != nil {
			n = l
		}
	}
	s := &injection{World: w, r: r, node: n, other: w.nodes[(n.i+1+r.IntN(len(w.nodes)-1))%len(w.nodes)]}
	s.brief = within(r, 50*time.Millisecond, 6*time.Second)
	if r.IntN(3) == 0 {
		s.brief = within(r, 10*time.Millisecond, 500*time.Millisecond)
	}
	s.k = r.IntN(1 << 20)
	w.note(n.i, "fault: %s", faultNames[x])
	switch x {
	case Kill, Boundary, Freeze, Sleep, Drain:
		s.hitProcess(x)
	case Cut, Shape, Jam, Loss, Double, Unruly, Slow, Nervous, Flap:
		s.hitNetwork(x)
	case Stall, Full, OldImage, Wipe:
		s.hitDisk(x)
	case Walls, Drift:
		s.hitClocks(x)
	case Join, Leave, Remove, Fork:
		s.changeMembers(x)
	case Liar:
		s.lie(r)
	case Admins:
		s.decide()
	case Class:
		s.changeClass()
	case Repeat, Return, Lose, numFaults:
	}
}

func (s *injection) hitProcess(x Fault) {
	n, brief := s.node, s.brief
	//exhaustive:ignore
	switch x {
	case Kill:
		if s.k%8 == 0 { // kill all nodes at once
			for _, n := range s.nodes {
				n.kill()
				s.during(brief+time.Duration(n.i)*time.Duration(s.k%100)*time.Millisecond, n.revive)
			}
			return
		}
		n.kill()
		s.during(brief, n.revive)
	case Boundary:
		n.dieAt, n.dieIn, n.restartIn = boundary(s.k%int(boundaries)), 1+s.k/16%20, brief
	case Freeze:
		n.freeze()
		s.during(brief, n.thaw)
	case Sleep:
		sleepers := []*node{n}
		if s.k%4 == 0 {
			sleepers = s.nodes
		}
		for _, n := range sleepers {
			n.sleep()
			s.during(brief, func() { n.wake(time.Duration(s.k%10) * time.Hour) })
		}
	case Drain:
		n.drain(func() { s.during(brief, n.revive) })
	}
}

func (s *injection) hitNetwork(x Fault) {
	r, n, other, brief := s.r, s.node, s.other, s.brief
	there, back := s.links[n.i][other.i], s.links[other.i][n.i]
	//exhaustive:ignore
	switch x {
	case Cut:
		s.cutFor(brief, [][2]int{{n.i, other.i}})
	case Shape:
		s.cutFor(brief+time.Second, s.shape(r))
	case Jam:
		s.jam(n.i, other.i)
		s.during(brief, func() { s.unjam(n.i, other.i) })
	case Loss:
		p := r.Float64() / 3
		there.loss, back.loss = p, p
		s.during(2*brief, func() { there.loss, back.loss = 0, 0 })
	case Double:
		there.double, back.double = r.Float64()/2, r.Float64()/2
	case Unruly:
		there.reorders, back.reorders = true, true
	case Slow:
		there.slow = within(r, time.Millisecond, 300*time.Millisecond)
		back.slow = within(r, time.Millisecond, 300*time.Millisecond)
		s.during(2*brief, func() { there.slow, back.slow = 0, 0 })
	case Nervous:
		n.falseAlarm(other, brief/2)
	case Flap:
		s.flap(r, s.highest())
	}
}

func (s *injection) hitDisk(x Fault) {
	n := s.node
	//exhaustive:ignore
	switch x {
	case Stall:
		n.stall = s.now + s.brief/2
	case Full:
		n.setDisk(s.k%3 > 0, true)
		s.during(s.brief, func() { n.setDisk(false, false) })
	case OldImage:
		if s.allConnected() && s.expendable(n) {
			n.rollBackLater(s.r)
		}
	case Wipe:
		if n.state != gone && n.state != notStarted && s.expendable(n) && !n.onlyHolder() {
			n.kill()
			n.renew()
		}
	}
}

func (s *injection) hitClocks(x Fault) {
	if x == Drift {
		for _, n := range s.nodes {
			n.base, n.since = n.clock(), s.now
			n.ppm = s.r.Int64N(20_000) - 10_000
		}
		return
	}
	for _, n := range s.nodes {
		n.wall = within(s.r, -time.Hour, time.Hour)
	}
	if s.k%2 == 0 {
		s.node.wall = time.Unix(0, 0).Sub(time.Unix(1_700_000_000, 0)) // 1970
	}
}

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
		if !n.creator && !n.mailbox && n.runs() && s.expendable(n) {
			n.post("leave", room.Draft{Kind: ordering.KindLeave})
			n.leaving = true
			n.drain(n.vanish)
		}
	case Remove:
		switch l := s.leader(); {
		case s.k%4 == 0:
			s.atHandOver = s.remove
		case s.k%4 == 1 && l != nil:
			s.remove(l)
		default:
			s.remove(n)
		}
	case Fork:
		n.forge = true
	}
}

// lateJoiners returns the nodes that join during the fault phase.
func (w *World) lateJoiners() (late []*node) {
	if !w.faults.Has(Join) {
		return nil
	}
	for _, n := range w.nodes {
		if !n.creator && len(late) < 2 && len(late) < len(w.nodes)-1 {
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

// vanish stops n permanently.
func (n *node) vanish() {
	n.kill()
	n.state = gone
}

// cutFor cuts the given {sender, receiver} links for the duration d.
func (w *World) cutFor(d time.Duration, links [][2]int) {
	for _, l := range links {
		w.cut(l[0], l[1])
	}
	w.during(d, func() {
		for _, l := range links {
			w.uncut(l[0], l[1])
		}
	})
}

// shape returns the links to cut to give the network a random topology.
func (w *World) shape(r *rand.Rand) (cuts [][2]int) {
	n := len(w.nodes)
	at := r.Perm(n)
	half := 1 + r.IntN(n-1)
	kind := r.IntN(6)
	w.note(-1, "shape %s of %v, %d", [...]string{"split", "isolate", "bridge", "chain", "ring", "star"}[kind], at, half)
	joined := func(a, b int) bool { // positions in the topology, a < b
		switch kind {
		case 0: // two halves
			return (a < half) == (b < half)
		case 1: // one isolated node
			return a > 0
		case 2: // two halves bridged by one node
			return a == 0 || (a <= half) == (b <= half)
		case 3:
			return b == a+1
		case 4:
			return b == a+1 || a == 0 && b == n-1
		}
		return a == 0 // a star
	}
	for a := range n {
		for b := a + 1; b < n; b++ {
			if !joined(a, b) {
				cuts = append(cuts, [2]int{at[a], at[b]}, [2]int{at[b], at[a]})
			}
		}
	}
	return cuts
}

// falseAlarm makes n wrongly suspect a live peer for the duration d.
func (n *node) falseAlarm(peer *node, d time.Duration) {
	s := &n.peerStates[peer.i]
	if !n.runs() || s.session == 0 || s.suspected {
		return
	}
	session, life := s.session, n.life
	n.suspect(peer, true)
	var end func()
	end = func() {
		switch {
		case n.life != life || s.session != session || !n.w.links[peer.i][n.i].passes:
		case !n.runs():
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
	image, instance := n.disk.image(), n.instance
	w := n.w
	w.during(within(r, 500*time.Millisecond, 5*time.Second), func() {
		if !w.allConnected() || n.instance != instance || !w.expendable(n) {
			return
		}
		n.kill()
		w.note(n.i, "its disk is set back from %d entries to %d", n.disk.have.Count(), image.have.Count())
		w.during(3*time.Second, func() { // let n's last messages propagate first
			n.disk = image
			n.rolledBack = true
			n.revive()
		})
	})
}

// flap repeatedly cuts and restores all of n's links until the phase ends.
func (w *World) flap(r *rand.Rand, n *node) {
	period := within(r, 500*time.Millisecond, 9*time.Second)
	var all [][2]int
	for j := range w.nodes {
		if j != n.i {
			all = append(all, [2]int{n.i, j}, [2]int{j, n.i})
		}
	}
	var again func()
	again = func() {
		w.cutFor(period, all)
		w.during(2*period, again)
	}
	again()
}
