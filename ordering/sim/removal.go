package sim

import (
	"slices"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/dag"
)

// This file models removed members as the real node treats them. A removed member stays connected while it
// has a Raft seat, but is served no entries, so it may never receive the causal past of its own removal.

// remove makes the creator remove n, if the room keeps a quorum without it.
func (s *injection) remove(n *node) {
	creator := s.creator()
	bothRun := n.isRunning() && creator.isRunning()
	if !n.creator && bothRun && s.expendable(n) {
		creator.remove(n)
		s.planDeparture(n)
	}
}

// onTransferStart is called when a leadership transfer begins. It triggers the fault in w.atHandOver, if any.
func (w *World) onTransferStart(to *node) {
	if fault := w.atHandOver; fault != nil {
		w.atHandOver = nil
		w.afterInPhase(0, func() { fault(to) })
	}
}

// planDeparture chooses what the removed node n does next: keep running, stop soon, or stop and later be readmitted.
func (s *injection) planDeparture(n *node) {
	n.leaving = true
	variant := s.variant / 256 % 4
	if !s.faults.Has(Return) && variant > 0 {
		n.lingers = true
		n.ignoresRemoval = variant > 1
		return
	}
	s.after(s.duration/2, n.stopPermanently)
	if s.faults.Has(Return) {
		s.afterInPhase(s.duration/2+randomDuration(s.r, time.Millisecond, 2*time.Second), func() { s.rejoin(n) })
	}
}

// lingering returns the removed members that are kept running.
func (w *World) lingering() []*node {
	return slices.DeleteFunc(w.staying(), func(n *node) bool { return !n.lingers })
}

// seesAsFormer reports whether peer has left or was removed according to n's graph.
func (n *node) seesAsFormer(peer *node) bool {
	if n.core == nil {
		return false
	}
	if peer.mailbox {
		_, removed := n.core.Graph().Removal(peer.self.Device)
		return removed
	}
	return slices.ContainsFunc(n.core.Graph().Known(), func(m dag.Member) bool {
		return m.Former && m.Device == peer.self.Device
	})
}

// seatedFormerMembers returns the bit set of former members and mailboxes that still have a seat according to n.
func (n *node) seatedFormerMembers() (set uint32) {
	for _, m := range n.core.Graph().Known() {
		if m.Former && n.core.HasSeat(m.Device) {
			set |= 1 << n.w.nodeByDevice(m.Device).i
		}
	}
	for _, m := range n.core.Graph().Mailboxes() {
		if m.Former && n.core.HasSeat(m.Device) {
			set |= 1 << n.w.nodeByDevice(m.Device).i
		}
	}
	return set
}

// showRemoval schedules sending peer the entry that removed it, if n has one.
func (n *node) showRemoval(peer *node) {
	if !n.seesAsFormer(peer) {
		return
	}
	w := n.w
	removal, removed := n.core.Graph().Removal(peer.self.Device)
	run, written := w.runs[removal.Hash]
	if !removed || !written {
		return
	}
	session := n.peerStates[peer.i].session
	w.after(heartbeatInterval, func() {
		connected := n.isRunning() && n.peerStates[peer.i].session == session
		persisted := n.disk.have[removal.Origin] >= removal.Seq
		if connected && persisted {
			n.transmit(peer, session, &ordering.Push{Run: run.Run()})
		}
	})
}

// interceptRemoval intercepts a run that removes n if its causal past is missing or n ignores its removal. It
// returns true if the run must not be added to the graph.
func (n *node) interceptRemoval(r ordering.Run) bool {
	e := r.First()
	graph := n.core.Graph()
	removed, removes := e.Excludes()
	if !removes || removed != n.self.Device {
		return false
	}
	authorized := graph.IsAdmin(e.Origin.Device) || e.Consented()
	if !authorized {
		return false
	}
	// With up to two voters, the quorum needs a removed mailbox to hand over its vote (B13).
	if n.ignoresRemoval && (!n.mailbox || len(n.core.Order().Voters) > 2) {
		return true
	}
	hasCausalPast := graph.Have()[e.Origin] >= e.Seq-1 && n.holdsAll(e.Deps)
	if hasCausalPast {
		return false
	}
	n.w.note(n.i, "is shown its removal")
	n.disk.removal = e.Ref()
	if n.disk.synced != nil {
		n.disk.synced.removal = e.Ref()
	}
	n.core.ShowRemoval(n.clock(), e.Ref())
	return true
}
