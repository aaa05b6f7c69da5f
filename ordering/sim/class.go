package sim

import (
	"fmt"
	"slices"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/room"
)

// This file simulates "class" rooms, in which only administrators vote and are in the view (H5).

// setRule makes the administrator n turn a rule on or off.
func (n *node) setRule(r ordering.Rule, on bool) {
	n.postDecision(ordering.Decision{Deed: ordering.Restrict, Rule: r, On: on})
}

// changeClass makes a random administrator turn the class rule on or off.
func (s *injection) changeClass() {
	admins := s.admins()
	if len(admins) == 0 || s.alwaysClass {
		return
	}
	admin := admins[s.variant%len(admins)]
	admin.setRule(ordering.Class, s.variant%3 > 0)
}

// isClass reports whether the class rule is on according to n's graph.
func (n *node) isClass() bool { return n.core.Graph().HasRule(ordering.Class) }

// isEligibleVoter reports whether m is eligible to vote according to n's graph.
func (n *node) isEligibleVoter(m *node) bool {
	if len(n.core.Graph().Settlers()) > 0 {
		return n.isSettler(m)
	}
	return !m.mailbox && (!n.isClass() || n.isAdmin(m))
}

// eligibleVoters returns the number of nodes eligible to vote. known is false if the nodes disagree.
func (w *World) eligibleVoters() (count int, known bool) {
	for _, n := range w.staying() {
		if n.core == nil {
			continue
		}
		eligible := 0 // according to n
		for _, m := range w.staying() {
			if n.isEligibleVoter(m) && !m.lingers && m.priority != room.NoSeat {
				eligible++
			}
		}
		if known && eligible != count {
			return 0, false
		}
		count = eligible
		known = true
	}
	return count, known
}

// nonAdminInClass describes a non-administrator that has a seat or is in the view of a class. It returns "" if there
// is none.
func (w *World) nonAdminInClass(nodes []*node) string {
	for _, n := range nodes {
		if n.core == nil {
			return fmt.Sprintf("n%d has no core", n.i)
		}
		f := w.canon.newestConfs(1)[0]
		adminsOnly := n.isClass() && len(n.core.Graph().Settlers()) == 0
		if !adminsOnly {
			continue
		}
		for _, o := range slices.Concat(f.voters, f.outgoing, f.learners, n.core.Order().View) {
			if !n.core.Graph().IsAdmin(o.Device) {
				return fmt.Sprintf("n%d is in a class with %s%s", n.i, w.originName(o), w.describeNodes())
			}
		}
	}
	return ""
}

// awaitClass waits, after all faults are healed, until only administrators take part in ordering a class.
func (w *World) awaitClass(all []*node) {
	if w.fail == nil {
		w.await("H5", w.convergenceLimit(time.Minute), func() string { return w.nonAdminInClass(all) })
	}
}
