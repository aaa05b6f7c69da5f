package sim

import (
	"math/rand/v2"
	"slices"

	"tertulia/ordering"
	"tertulia/ordering/control"
)

// leader returns a node that leads, or nil.
func (w *World) leader() *node {
	for _, n := range w.nodes {
		if n.runs() && n.leading {
			return n
		}
	}
	return nil
}

// highest returns the node of the highest rank.
func (w *World) highest() *node {
	return slices.MaxFunc(w.nodes, func(a, b *node) int { return a.rank(b) })
}

// rank compares two nodes by rank. It does not use election.Rank, which it helps to
// check.
func (n *node) rank(m *node) int {
	if n.priority != m.priority {
		return int(n.priority) - int(m.priority)
	}
	return n.number - m.number
}

// allConnected reports whether all nodes are running and connected, with none suspected.
func (w *World) allConnected() bool {
	for _, n := range w.nodes {
		if !n.runs() || n.core == nil {
			return false
		}
		for j := range w.nodes {
			if j != n.i && (n.peerStates[j].session == 0 || n.peerStates[j].suspected) {
				return false
			}
		}
	}
	return true
}

// expendable reports whether the room keeps a majority of the voters if n loses its
// disk.
func (w *World) expendable(n *node) bool {
	if n.leaving || n.rolledBack || n.settled && !n.mailbox { // a settler may be about to become the only voter (M3)
		return false
	}
	return w.majority(func(m *node) bool { return m != n && !m.leaving && m.state != gone && m.state != notStarted })
}

// onlyHolder reports whether no single other node has all of n's entries. Wiping n could then lose final
// entries, even though a majority once stored them.
func (n *node) onlyHolder() bool {
	for _, m := range n.w.nodes {
		if m != n && m.disk.have.Covers(n.disk.have) {
			return false
		}
	}
	return true
}

// majority reports whether the chosen nodes are a majority of the voters in every
// configuration that may hold now or soon: the newest ones, and those on the disks, each
// with and without its learners.
func (w *World) majority(chosen func(*node) bool) bool {
	confs := w.canon.newestConfs(3)
	for _, n := range w.nodes {
		if n.state != notStarted {
			confs = append(confs, decodeConf(n.disk.control.Conf))
		}
	}
	is := func(o ordering.Origin) bool {
		n := w.owner(o)
		return n != nil && chosen(n)
	}
	for _, c := range confs {
		if !c.majority(is) || !mostOf(slices.Concat(c.voters, c.learners), is) {
			return false
		}
	}
	return true
}

// chooseMajority returns nodes with a majority of the voters, or nil if there are none.
// While the seats may change it returns all nodes, since a leader may be about to promote
// any of them.
func (w *World) chooseMajority(r *rand.Rand) []*node {
	var chosen []*node
	enough := func() bool {
		return w.meetsViews(chosen) && w.majority(func(m *node) bool { return slices.Contains(chosen, m) })
	}
	for _, i := range r.Perm(len(w.nodes)) {
		if n := w.nodes[i]; n.state != gone && n.state != notStarted && !n.leaving && !n.rolledBack && len(n.disk.have) > 0 {
			chosen = append(chosen, n)
			if !w.seatsMayChange() && enough() && !slices.ContainsFunc(chosen, w.convicted) {
				break
			}
		}
	}
	if len(chosen) > 1 { // drop isolated nodes, e.g. one that knows only the creator as a member
		chosen = slices.DeleteFunc(slices.Clone(chosen), func(n *node) bool {
			return !slices.ContainsFunc(chosen, func(m *node) bool {
				return m != n && n.connectsTo(m) && (n.core != nil || n.disk.admits(m)) && (!n.mailbox || !m.older) // older versions do not use mailboxes
			})
		})
	}
	if !enough() {
		return nil
	}
	slices.SortFunc(chosen, func(a, b *node) int { return a.i - b.i })
	return chosen
}

func (w *World) seatsMayChange() bool {
	want, known := w.entitled()
	switch {
	case !known || w.anySettled():
		return true
	case want >= 5:
		want = 5
	case want >= 3:
		want = 3
	default:
		want = 1
	}
	for _, f := range w.canon.newestConfs(1) {
		if len(f.voters) != want || len(f.outgoing)+len(f.learners) > 0 {
			return true
		}
	}
	for _, n := range w.nodes {
		for _, x := range n.disk.control.Log {
			if x.Kind == control.KindConf && x.Index > n.disk.control.RaftApplied {
				return true
			}
		}
	}
	return w.plan.waits.Replace > 0
}

// isolate repairs the nodes in healed and gives the others random faults that last for the rest of the phase.
func (w *World) isolate(r *rand.Rand, healed []*node) {
	w.note(-1, "core %s is healed", names(healed))
	for _, n := range w.nodes {
		if slices.Contains(healed, n) {
			continue
		}
		w.troubled = true
		out, in := r.IntN(2) == 0, r.IntN(2) == 0
		switch r.IntN(4) {
		case 0:
			n.kill()
		case 1:
			n.freeze()
			out, in = false, false
		case 2:
			out, in = true, true
		}
		for _, m := range healed {
			w.clear(n.i, m.i)
			w.clear(m.i, n.i)
			if out {
				w.cut(n.i, m.i)
			}
			if in {
				w.cut(m.i, n.i)
			}
		}
	}
	w.heal(healed)
}

// clear ends all faults of a link.
func (w *World) clear(i, j int) {
	l := w.links[i][j]
	l.cuts, l.jams, l.loss, l.double, l.slow, l.reorders = 0, 0, 0, 0, 0, false
	w.release(l)
	w.refresh(i, j)
}

// heal ends all faults of the given nodes and of the links between them.
func (w *World) heal(nodes []*node) {
	for _, a := range nodes {
		for _, b := range nodes {
			if a != b {
				w.clear(a.i, b.i)
			}
		}
	}
	for _, n := range nodes {
		n.stall, n.dieIn = min(n.stall, w.now), 0 // keep the stall's end time for the checks
		n.setDisk(false, false)
		if n.draining {
			n.draining = false
			n.health()
			n.scheduleHeartbeat()
		}
		n.thaw()
		n.wake(0)
		n.revive()
		for j := range w.nodes {
			if j != n.i {
				w.scheduleDial(n.i, j)
			}
		}
	}
}

// convicted reports whether any node has proof that n lied, which excludes n from all views.
func (w *World) convicted(n *node) bool {
	return n.lies && slices.ContainsFunc(w.nodes, func(m *node) bool { return m.core != nil && slices.Contains(m.core.Order().Forks, n.self) })
}
