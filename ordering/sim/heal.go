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
		if n.isRunning() && n.leading {
			return n
		}
	}
	return nil
}

// highestRanked returns the node of the highest rank.
func (w *World) highestRanked() *node {
	return slices.MaxFunc(w.nodes, func(a, b *node) int { return a.compareRank(b) })
}

// compareRank returns a positive number if n outranks m, and a negative one if m outranks n. It does not use
// election.Rank, which it helps to check.
func (n *node) compareRank(m *node) int {
	if n.priority != m.priority {
		return int(n.priority) - int(m.priority)
	}
	return n.number - m.number
}

// allConnected reports whether all nodes are running and connected, with none suspected.
func (w *World) allConnected() bool {
	for _, n := range w.nodes {
		if !n.hasRunningCore() {
			return false
		}
		for j := range w.nodes {
			if j != n.i && !n.peerStates[j].trusted() {
				return false
			}
		}
	}
	return true
}

// expendable reports whether the room keeps a majority of the voters if n loses its
// disk.
func (w *World) expendable(n *node) bool {
	mayBecomeSoleVoter := n.everSettler && !n.mailbox // a member that was designated as a voter (M3)
	if n.leaving || n.rolledBack || mayBecomeSoleVoter {
		return false
	}
	return w.isVoterMajority(func(m *node) bool { return m != n && !m.leaving && m.exists() })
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

// isVoterMajority reports whether the chosen nodes are a majority of the voters in every
// configuration that may hold now or soon: the newest ones, and those on the disks, each
// with and without its learners.
func (w *World) isVoterMajority(chosen func(*node) bool) bool {
	confs := w.canon.newestConfs(3)
	for _, n := range w.nodes {
		if n.state != notStarted {
			confs = append(confs, decodeConf(n.disk.control.Conf))
		}
	}
	isChosen := func(o ordering.Origin) bool {
		n := w.nodeByOrigin(o)
		return n != nil && chosen(n)
	}
	for _, c := range confs {
		if !c.majority(isChosen) || !isMajorityOf(slices.Concat(c.voters, c.learners), isChosen) {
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
		return w.canCloseEpochs(chosen) && w.isVoterMajority(func(m *node) bool { return slices.Contains(chosen, m) })
	}
	for _, i := range r.Perm(len(w.nodes)) {
		n := w.nodes[i]
		hasIntactDisk := !n.rolledBack && len(n.disk.have) > 0
		if !n.exists() || n.leaving || !hasIntactDisk {
			continue
		}
		chosen = append(chosen, n)
		if !w.seatsMayChange() && enough() && !slices.ContainsFunc(chosen, w.isProvenLiar) {
			break
		}
	}
	if len(chosen) > 1 { // drop isolated nodes, e.g. one that knows only the creator as a member
		isolated := func(n *node) bool { return !slices.ContainsFunc(chosen, n.canSyncWith) }
		chosen = slices.DeleteFunc(slices.Clone(chosen), isolated)
	}
	if !enough() {
		return nil
	}
	slices.SortFunc(chosen, func(a, b *node) int { return a.i - b.i })
	return chosen
}

// canSyncWith reports whether n would exchange entries with m once both are repaired.
func (n *node) canSyncWith(m *node) bool {
	if m == n || !n.connectsTo(m) {
		return false
	}
	if n.mailbox && m.oldVersion {
		return false // older versions do not use mailboxes
	}
	return n.core != nil || n.disk.admits(m)
}

// seatsMayChange reports whether the set of voters may still change: it does not have the size that the number
// of eligible nodes calls for, a change is in progress, or the leader may replace absent voters.
func (w *World) seatsMayChange() bool {
	want, known := w.eligibleVoters()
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
		if len(f.voters) != want || f.changing() {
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
		w.extraFaults = true
		cutOutgoing := r.IntN(2) == 0
		cutIncoming := r.IntN(2) == 0
		switch r.IntN(4) {
		case 0:
			n.kill()
		case 1:
			n.freeze()
			cutOutgoing, cutIncoming = false, false
		case 2:
			cutOutgoing, cutIncoming = true, true
		}
		for _, m := range healed {
			w.repairLink(n.i, m.i)
			w.repairLink(m.i, n.i)
			if cutOutgoing {
				w.cut(n.i, m.i)
			}
			if cutIncoming {
				w.cut(m.i, n.i)
			}
		}
	}
	w.heal(healed)
}

// repairLink ends all faults of a link.
func (w *World) repairLink(i, j int) {
	l := w.links[i][j]
	l.cuts = 0
	l.jams = 0
	l.loss = 0
	l.duplication = 0
	l.slow = 0
	l.reorders = false
	w.flushLink(l)
	w.refresh(i, j)
}

// heal ends all faults of the given nodes and of the links between them.
func (w *World) heal(nodes []*node) {
	for _, a := range nodes {
		for _, b := range nodes {
			if a != b {
				w.repairLink(a.i, b.i)
			}
		}
	}
	for _, n := range nodes {
		n.stallEnd = min(n.stallEnd, w.now) // keep the stall's end time for the checks
		n.crashCountdown = 0
		n.setDisk(false, false)
		if n.draining {
			n.draining = false
			n.queueHealthReport()
			n.scheduleHeartbeat()
		}
		n.thaw()
		n.wake(0)
		n.revive()
		n.dialAll()
	}
}

// isProvenLiar reports whether any node has proof that n lied, which excludes n from all views.
func (w *World) isProvenLiar(n *node) bool {
	hasProof := func(m *node) bool { return m.core != nil && slices.Contains(m.core.Order().Forks, n.self) }
	return n.isLiar && slices.ContainsFunc(w.nodes, hasProof)
}
