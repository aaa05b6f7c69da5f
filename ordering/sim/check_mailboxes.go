package sim

import (
	"fmt"
	"slices"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/room"
)

// isMailbox reports whether an origin is that of a mailbox.
func (w *World) isMailbox(o ordering.Origin) bool {
	n := w.nodeByDevice(o.Device)
	return n != nil && n.mailbox
}

// checkView checks that no mailbox is in the view of a Lamport epoch (M4).
func (w *World) checkView(n *node, e room.Event) {
	if e.Mode == ordering.Lamport && slices.ContainsFunc(e.View, w.isMailbox) {
		w.failf(n.i, "M4", "a mailbox is in the view %s of the Lamport epoch %d", w.originNames(e.View), e.Epoch)
	}
}

// checkSeats checks that a mailbox is a voter or learner only if it was once designated as a settler (M3).
func (w *World) checkSeats(f conf) {
	for _, o := range slices.Concat(f.voters, f.learners) {
		if w.isMailbox(o) && !w.nodeByDevice(o.Device).everSettler {
			w.failf(-1, "M3", "the mailbox %s has a seat, but never settled", w.originName(o))
		}
	}
}

// wrongSeat describes a node that is a voter or learner although the designated settlers exclude it. It
// returns "" if there is none.
func (w *World) wrongSeat(all []*node) string {
	creator := w.creator()
	f := w.canon.newestConfs(1)[0]
	if creator.core == nil {
		return "the creator has no core"
	}
	settlerPresent := slices.ContainsFunc(all, func(n *node) bool {
		return creator.isSettler(n) && n.priority != room.NoSeat
	})
	if !settlerPresent && len(creator.core.Graph().Settlers()) > 0 {
		return "" // no settler is present, so the voters stay unchanged
	}
	for _, o := range slices.Concat(f.voters, f.outgoing, f.learners) {
		m := w.nodeByDevice(o.Device)
		mustBeSettler := settlerPresent || m.mailbox
		if mustBeSettler && !creator.isSettler(m) {
			return fmt.Sprintf("%s has a seat, but does not settle%s", w.originName(o), w.describeNodes())
		}
	}
	return ""
}

// awaitSettlers waits, after all faults are healed, until the voters match the designated settlers (M3).
func (w *World) awaitSettlers(all []*node) {
	if w.anySettled() && w.fail == nil {
		w.await("M3", w.convergenceLimit(time.Minute), func() string {
			return w.wrongSeat(all) + w.disagreement(all)
		})
	}
}

// ledByMailbox reports whether, according to n, a voting mailbox forces the room into leader mode (M4).
func (w *World) ledByMailbox(n *node) bool {
	return n.core != nil && slices.ContainsFunc(w.nodes, func(m *node) bool {
		return m.mailbox && (n.isSettler(m) || n.core.HasSeat(m.self.Device))
	})
}

// mailboxMismatch returns "" if n and mailbox hold the same entries, and otherwise describes the difference. Entries
// of departing members are ignored.
func (w *World) mailboxMismatch(n, mailbox *node) string {
	differs := func(o ordering.Origin) bool {
		return n.disk.have[o] != mailbox.disk.have[o] && !w.nodeByDevice(o.Device).leaving
	}
	origins := slices.Concat(n.disk.have.Origins(), mailbox.disk.have.Origins())
	if !n.allPersisted() || slices.ContainsFunc(origins, differs) {
		return fmt.Sprintf("n%d and the mailbox n%d hold different entries%s", n.i, mailbox.i, w.describeNodes())
	}
	return ""
}

// missingAttested returns "" if n's final list has reached the index attested, and otherwise describes the gap.
func (w *World) missingAttested(n *node, attested uint64) string {
	if n.disk.finalCount < attested {
		return fmt.Sprintf("n%d has %d finals, and %d were attested%s",
			n.i, n.disk.finalCount, attested, w.describeNodes())
	}
	return ""
}

// mayLag reports whether n is excused from learning the final order. That applies to mailboxes when older
// versions are present, since those send them no Acks.
func (n *node) mayLag() bool { return n.mailbox && n.w.anyOldVersion() }
