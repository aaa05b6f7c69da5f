package sim

import (
	"slices"

	"tertulia/ordering"
)

// forgeFor returns the message that n actually sends in place of m. A forking node signs a second run with
// the same seqs and sends it to half of its peers.
func (n *node) forgeFor(to *node, m ordering.Message) ordering.Message {
	w := n.w
	p, ok := m.(*ordering.Push)
	isOwnPush := ok && p.Run.Origin() == n.self
	if !isOwnPush || len(w.nodes) < 3 {
		return m
	}
	last := p.Run.Last()
	forkIsDue := n.forkPending && last.Kind == ordering.LineMessage && !w.hasForked(n.self)
	if forkIsDue && w.expendable(n) && !w.anyRolledBack() {
		n.forkPending = false
		n.rolledBack = true // cleared when n detects the fork
		w.forged[last.Hash()] = n.otherBranch(p.Run)
		w.forgers[n.self] = true
		w.note(n.i, "says %s in two ways", w.id(last.ID()))
	}
	run, forked := w.forged[last.Hash()]
	getsOtherBranch := (to.i+n.i)%2 == 0
	if forked && getsOtherBranch {
		w.runs[run.Run().Last().Hash()] = run
		return &ordering.Push{Run: run.Run()}
	}
	return m
}

// otherBranch returns a signed copy of run that conflicts with it by having different timestamps.
func (n *node) otherBranch(run ordering.Run) ordering.Verified {
	var entries []*ordering.Entry
	for i, e := range run.Entries {
		x := *e
		x.WallMS++
		if i > 0 {
			x.Prev = entries[i-1].Hash()
		}
		entries = append(entries, ordering.Seal(x))
	}
	return ordering.SignRun(n.w.lab.devices[n.i], entries...)
}

// anyRolledBack reports whether any node is rolled back or forked and has yet to restart as a new instance.
func (w *World) anyRolledBack() bool {
	return slices.ContainsFunc(w.nodes, func(n *node) bool { return n.rolledBack })
}

// hasForked reports whether an origin has forked because of the fault Fork.
func (w *World) hasForked(o ordering.Origin) bool { return w.forgers[o] }

// mayFork reports whether the chain of an origin may have two branches.
func (w *World) mayFork(o ordering.Origin) bool { return w.hasForked(o) || w.faults.Has(OldImage) }
