package sim

import (
	"slices"

	"tertulia/ordering/dag"
	"tertulia/ordering/room"
)

// checkResumed checks that a restarted core matches its disk.
func (c *canon) checkResumed(n *node) {
	o := n.core.Order()
	if o.FinalIndex != n.disk.finalCount {
		n.w.failf(n.i, "U6", "the core has %d finals after a restart, the disk has %d", o.FinalIndex, n.disk.finalCount)
	}
	if len(n.disk.runs) > 0 && n.core.Graph().Sync().Hash() != n.disk.have.Hash() {
		n.w.failf(n.i, "U7", "the graph differs from the disk after a restart")
	}
	n.leading = false
}

// noteCoreStopped records that n's core has stopped.
func (c *canon) noteCoreStopped(n *node) {
	n.leading = false
	n.quorumLostAt = -1
	n.w.topologyChanged = true
}

// checkEvent checks an event that the core reports.
func (c *canon) checkEvent(n *node, e room.Event) {
	w := n.w
	switch e.Kind {
	case room.LeaderChanged:
		w.note(n.i, "leader of term %d: %s", e.Term, w.originName(e.Leader))
	case room.EpochOpened:
		w.note(n.i, "epoch %d with %s", e.Epoch, w.originNames(e.View))
		w.checkView(n, e)
	case room.Diverged:
		anyDoomed := slices.ContainsFunc(w.nodes, func(m *node) bool { return m.doomed != nil })
		if !anyDoomed {
			w.failf(n.i, "U6", "reports that replicas differ at %d", e.Index)
		}
	case room.Forked:
		w.note(n.i, "%s has forked", w.originName(e.Origin))
		if !w.mayFork(e.Origin) && !w.nodeByDevice(e.Origin.Device).isLiar {
			w.failf(n.i, "U12", "reports that %s has forked", w.originName(e.Origin))
		}
	case room.RolledBack:
		expected := n.rolledBack || n.doomed != nil || w.hasForked(n.self) || n.isLiar
		if !expected {
			w.failf(n.i, "U12", "reports that its disk was set back, but it was not")
		}
		n.rolledBack = false
	}
}

// checkCore checks the leadership invariants and queue limits after n's core may have changed.
func (c *canon) checkCore(n *node) {
	w := n.w
	o := n.core.Order()
	if parked := n.core.Graph().Parked(); parked > dag.MaxParkedRuns {
		w.failf(n.i, "U14", "%d runs are parked", parked)
	}
	if o.Transferring != n.transferee {
		n.transferee = o.Transferring
		if to := w.nodeByOrigin(n.transferee); to != nil {
			c.checkTransfer(n, to)
			w.onTransferStart(to)
		}
	}
	n.wasUnfit = n.unfit
	n.checkedAt = w.now
	newTermAsLeader := o.Leading && o.Term != n.term
	if o.Leading == n.leading && !newTermAsLeader {
		return
	}
	n.leading = o.Leading
	n.term = o.Term
	w.note(n.i, "leads: %t, term %d", n.leading, n.term)
	if n.leading {
		c.checkNewLeader(n, o.Term)
	}
	w.topologyChanged = true
}

// checkNewLeader records n as the leader of term, and checks that the term has no other leader (P-1).
func (c *canon) checkNewLeader(n *node, term uint64) {
	w := n.w
	known := c.leaders[term]
	isOtherNode := known != nil && known != n
	if isOtherNode && known.doomed == n.doomed {
		w.failf(n.i, "P-1", "leads in term %d, as n%d does", term, known.i)
	}
	if known == nil && n.doomed == nil {
		w.stats.Leaders++
		w.checkReplaced(n, term)
	}
	c.leaders[term] = n
}
