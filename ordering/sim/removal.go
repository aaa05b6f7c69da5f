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
	if c := s.creator(); !n.creator && n.runs() && c.runs() && s.expendable(n) {
		c.removes(n)
		s.planDeparture(n)
	}
}

// handsOver is called when a leadership transfer begins. It triggers the fault in w.atHandOver, if any.
func (w *World) handsOver(to *node) {
	if strike := w.atHandOver; strike != nil {
		w.atHandOver = nil
		w.during(0, func() { strike(to) })
	}
}

// planDeparture chooses what the removed node n does next: keep running, stop soon, or stop and later be readmitted.
func (s *injection) planDeparture(n *node) {
	n.leaving = true
	if !s.faults.Has(Return) && s.k/256%4 > 0 {
		n.lingers, n.ignoresRemoval = true, s.k/256%4 > 1
		return
	}
	s.after(s.brief/2, n.vanish)
	if s.faults.Has(Return) {
		s.during(s.brief/2+within(s.r, time.Millisecond, 2*time.Second), func() { s.comeBack(n) })
	}
}

// lingering returns the removed members that are kept running.
func (w *World) lingering() []*node {
	return slices.DeleteFunc(w.staying(), func(n *node) bool { return !n.lingers })
}

// seesAsFormer reports whether peer has left or was removed according to n's graph.
func (n *node) seesAsFormer(peer *node) bool {
	if n.core != nil && peer.mailbox {
		_, removed := n.core.Graph().Removal(peer.self.Device)
		return removed
	}
	return n.core != nil && slices.ContainsFunc(n.core.Graph().Known(), func(m dag.Member) bool { return m.Former && m.Device == peer.self.Device })
}

// seatedFormerMembers returns the bit set of former members and mailboxes that still have a seat according to n.
func (n *node) seatedFormerMembers() (set uint32) {
	for _, m := range n.core.Graph().Known() {
		if m.Former && n.core.HasSeat(m.Device) {
			set |= 1 << n.w.find(m.Device).i
		}
	}
	for _, m := range n.core.Graph().Mailboxes() {
		if m.Former && n.core.HasSeat(m.Device) {
			set |= 1 << n.w.find(m.Device).i
		}
	}
	return set
}

// showRemoval schedules sending peer the entry that removed it, if n has one.
func (n *node) showRemoval(peer *node) {
	if !n.seesAsFormer(peer) {
		return
	}
	at, removed := n.core.Graph().Removal(peer.self.Device)
	w, session := n.w, n.peerStates[peer.i].session
	if run, written := w.runs[at.Hash]; removed && written {
		w.after(beatEvery, func() {
			if n.runs() && n.peerStates[peer.i].session == session && n.disk.have[at.Origin] >= at.Seq {
				n.transmit(peer, session, &ordering.Push{Run: run.Run()})
			}
		})
	}
}

// interceptRemoval intercepts a run that removes n if its causal past is missing or n ignores its removal. It
// returns true if the run must not be added to the graph.
func (n *node) interceptRemoval(r ordering.Run) bool {
	e, g := r.First(), n.core.Graph()
	if gone, removes := e.Excludes(); !removes || gone != n.self.Device || !g.IsAdmin(e.Origin.Device) && !e.Consented() {
		return false
	}
	if n.ignoresRemoval && (!n.mailbox || len(n.core.Order().Voters) > 2) { // with fewer voters, the quorum needs it (B13)
		return true
	}
	if g.Have()[e.Origin] >= e.Seq-1 && !slices.ContainsFunc(e.Deps, func(d ordering.Ref) bool { return !g.HoldsRef(d) }) {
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
