package sim

import (
	"slices"

	"tertulia/ordering/dag"
	"tertulia/ordering/room"
)

// resumed checks that a restarted core matches its disk.
func (c *canon) resumed(n *node) {
	o := n.core.Order()
	if o.FinalIndex != n.disk.index {
		n.w.failf(n.i, "U6", "the core has %d finals after a restart, the disk has %d", o.FinalIndex, n.disk.index)
	}
	if len(n.disk.runs) > 0 && n.core.Graph().Sync().Hash() != n.disk.have.Hash() {
		n.w.failf(n.i, "U7", "the graph differs from the disk after a restart")
	}
	n.leading = false
}

// ended records that n's core has stopped.
func (c *canon) ended(n *node) {
	n.leading, n.lostAt = false, -1
	n.w.topologyChanged = true
}

// event checks an event that the core reports.
func (c *canon) event(n *node, e room.Event) {
	w := n.w
	switch e.Kind {
	case room.LeaderChanged:
		w.note(n.i, "leader of term %d: %s", e.Term, w.who(e.Leader))
	case room.EpochOpened:
		w.note(n.i, "epoch %d with %s", e.Epoch, w.whoAll(e.View))
		w.checkView(n, e)
	case room.Diverged:
		if !slices.ContainsFunc(w.nodes, func(m *node) bool { return m.doomed != nil }) {
			w.failf(n.i, "U6", "reports that replicas differ at %d", e.Index)
		}
	case room.Forked:
		w.note(n.i, "%s has forked", w.who(e.Origin))
		if !w.mayFork(e.Origin) && !w.find(e.Origin.Device).lies {
			w.failf(n.i, "U12", "reports that %s has forked", w.who(e.Origin))
		}
	case room.RolledBack:
		if !n.rolledBack && n.doomed == nil && !w.forger(n.self) && !n.lies {
			w.failf(n.i, "U12", "reports that its disk was set back, but it was not")
		}
		n.rolledBack = false
	}
}

// checkCore checks the leadership invariants and queue limits after n's core may have changed.
func (c *canon) checkCore(n *node) {
	w := n.w
	o := n.core.Order()
	if p := n.core.Graph().Parked(); p > dag.MaxParkedRuns {
		w.failf(n.i, "U14", "%d runs are parked", p)
	}
	if o.Transferring != n.transferee {
		n.transferee = o.Transferring
		if to := w.owner(n.transferee); to != nil {
			c.checkTransfer(n, to)
			w.handsOver(to)
		}
	}
	n.wasUnfit, n.lookedAt = n.unfit, w.now
	if o.Leading == n.leading && (!o.Leading || o.Term == n.term) {
		return
	}
	n.leading, n.term = o.Leading, o.Term
	w.note(n.i, "leads: %t, term %d", n.leading, n.term)
	if n.leading {
		if other := c.leaders[o.Term]; other != nil && other != n && other.doomed == n.doomed {
			w.failf(n.i, "P-1", "leads in term %d, as n%d does", o.Term, other.i)
		}
		if c.leaders[o.Term] == nil && n.doomed == nil {
			w.stats.Leaders++
			w.checkReplaced(n, o.Term)
		}
		c.leaders[o.Term] = n
	}
	w.topologyChanged = true
}
