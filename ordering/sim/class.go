package sim

import (
	"fmt"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/room"
)

// This file simulates "class" rooms, in which only administrators vote and are in the view (H5).

// setRule makes the administrator n turn a rule on or off.
func (n *node) setRule(r ordering.Rule, on bool) {
	n.decidesOn(ordering.Decision{Deed: ordering.Restrict, Rule: r, On: on})
}

// changeClass makes a random administrator turn the class rule on or off.
func (s *injection) changeClass() {
	if admins := s.admins(); len(admins) > 0 && !s.alwaysClass {
		admins[s.k%len(admins)].setRule(ordering.Class, s.k%3 > 0)
	}
}

// isClass reports whether the class rule is on according to n's graph.
func (n *node) isClass() bool { return n.core.Graph().HasRule(ordering.Class) }

// entitles reports whether m is eligible to vote according to n's graph.
func (n *node) entitles(m *node) bool {
	if len(n.core.Graph().Settlers()) > 0 {
		return n.settles(m)
	}
	return !m.mailbox && (!n.isClass() || n.isAdmin(m))
}

// entitled returns the number of nodes eligible to vote. known is false if the nodes disagree.
func (w *World) entitled() (k int, known bool) {
	k = -1
	for _, n := range w.staying() {
		if n.core == nil {
			continue
		}
		mine := 0
		for _, m := range w.staying() {
			if n.entitles(m) && !m.lingers && m.priority != room.NoSeat {
				mine++
			}
		}
		if k >= 0 && mine != k {
			return 0, false
		}
		k = mine
	}
	return k, k >= 0
}

// intruder describes a non-administrator that has a seat or is in the view of a class. It returns "" if there
// is none.
func (w *World) intruder(nodes []*node) string {
	for _, n := range nodes {
		if n.core == nil {
			return fmt.Sprintf("n%d has no core", n.i)
		}
		f := w.canon.newestConfs(1)[0]
		for _, list := range [][]ordering.Origin{f.voters, f.outgoing, f.learners, n.core.Order().View} {
			for _, o := range list {
				if n.isClass() && !n.core.Graph().IsAdmin(o.Device) && len(n.core.Graph().Settlers()) == 0 {
					return fmt.Sprintf("n%d is in a class with %s%s", n.i, w.who(o), w.describeNodes())
				}
			}
		}
	}
	return ""
}

// awaitClass waits, after all faults are healed, until only administrators take part in ordering a class.
func (w *World) awaitClass(all []*node) {
	if w.fail == nil {
		w.await("H5", 60*time.Second+2*w.hold()+2*w.stable(), func() string { return w.intruder(all) })
	}
}
