package sim

import (
	"fmt"
	"slices"

	"tertulia/ordering"
	"tertulia/ordering/mutant"
	"tertulia/ordering/room"
)

// chooseOlder picks nodes to simulate an older version that ignores administrators' decisions. All nodes must
// still reach the same order and lose no messages.
func (w *World) chooseOlder() {
	r := newRand(w.opt.Seed, ofOlder)
	if !w.faults.Has(Admins) || w.faults.Has(Class) || r.IntN(3) > 0 {
		return
	}
	for _, n := range w.nodes {
		n.older = !n.creator && r.IntN(3) == 0
	}
}

// injectedBug returns the deliberate bug injected into n's core, if any.
func (n *node) injectedBug() mutant.Mutant {
	if n.older {
		return mutant.IgnoreDecisions
	}
	return n.w.opt.Mutant
}

// anyOlder reports whether any node simulates an older version.
func (w *World) anyOlder() bool {
	for _, n := range w.nodes {
		if n.older {
			return true
		}
	}
	return false
}

// admins returns the running nodes that are administrators according to their own graph.
func (w *World) admins() (list []*node) {
	for _, n := range w.nodes {
		if n.runs() && n.core != nil && !n.leaving && n.isAdmin(n) {
			list = append(list, n)
		}
	}
	return list
}

// isAdmin reports whether m is an administrator according to n's graph.
func (n *node) isAdmin(m *node) bool { return n.core.Graph().IsAdmin(m.self.Device) }

// decides makes n write an admin decision that targets the node about.
func (n *node) decides(deed ordering.AdminAction, about *node) {
	n.decidesOn(ordering.Decision{Deed: deed, Device: about.self.Device, Name: about.name()})
}

// unlinks makes n remove gone as a linked device, using a consent that gone signed for holder.
func (n *node) unlinks(gone, holder *node) {
	consent := ordering.SignConsent(n.w.lab.devices[gone.i], holder.self.Device)
	n.decidesOn(ordering.Decision{Deed: ordering.Expel, Device: gone.self.Device, Name: gone.name(), Consent: consent})
}

func (n *node) decidesOn(d ordering.Decision) {
	n.w.messages++
	d.By = n.name()
	stamp := n.w.lab.stamp(n.w.room, n.self.Device, 0, fmt.Sprintf("decision %d", n.w.messages))
	n.post(fmt.Sprintf("decision %d about %s", d.Deed, n.w.who(ordering.Origin{
		Device:   d.Device,
		Instance: ordering.Instance{1},
	})),
		room.Draft{Kind: ordering.LineDecision, Body: d.Encode(), Client: stamp})
}

// decide makes an administrator take a random action. Sometimes a demoted target concurrently demotes that
// administrator too.
func (s *injection) decide() {
	admins := s.admins()
	if len(admins) == 0 {
		return
	}
	n, m := admins[s.k%len(admins)], s.other
	if n == m || m.core == nil || !n.core.Graph().IsMember(m.self.Device) {
		return
	}
	switch s.k / 16 % 8 {
	case 0, 1, 2, 3, 4:
		if !n.isAdmin(m) {
			n.decides(ordering.Appoint, m)
			return
		}
		n.decides(ordering.Withdraw, m)
		if s.k%3 > 0 && m.runs() && !m.older && m.isAdmin(n) {
			m.decides(ordering.Withdraw, n)
			if third := s.nodes[s.r.IntN(len(s.nodes))]; m.core != nil && m.core.Graph().IsMember(third.self.Device) {
				m.decides(ordering.Appoint, third)
			}
		}
	case 5:
		s.expel(n, m)
	case 6:
		if s.opt.Ordering == Mixed && !s.anyOlder() { // an older leader would ignore the mode change
			n.decidesOn(ordering.Decision{Deed: ordering.Reorder, Mode: ordering.Mode(1 + s.k%2)})
		}
	case 7:
		if s.k%2 == 0 {
			n.decidesOn(ordering.Decision{Deed: ordering.Restrict, Rule: ordering.Ask, On: s.k%4 == 0})
		} else {
			n.decidesOn(ordering.Decision{Deed: ordering.Rename, Name: fmt.Sprintf("room %d", s.k)})
		}
	}
}

// expel removes m, either through the administrator n or through a linked device. If m is the creator, the
// linked device presents a consent issued to n instead of to itself.
func (s *injection) expel(n, m *node) {
	linked := s.nodes[(m.i+1+s.k%2)%len(s.nodes)]
	unlinks := s.k%3 == 0 && linked != m && linked.runs() && linked.core != nil && !linked.older && !linked.leaving &&
		linked.core.Graph().IsMember(linked.self.Device) && linked.core.Graph().IsMember(m.self.Device)
	switch {
	case m.creator && unlinks && linked != n:
		linked.unlinks(m, n)
	case m.creator || !m.runs() || !s.expendable(m):
	case unlinks:
		linked.unlinks(m, linked)
		s.planDeparture(m)
	default:
		n.decides(ordering.Expel, m)
		s.planDeparture(m)
	}
}

// readmitter returns the node that should readmit n: an administrator that has seen the removal, or else the
// creator. Older versions accept readmissions only from the creator.
func (w *World) readmitter(n *node) *node {
	if admins := w.admins(); len(admins) > 0 && !w.anyOlder() {
		a := admins[n.i%len(admins)]
		if _, removed := a.core.Graph().Removal(n.self.Device); removed {
			return a
		}
	}
	return w.creator()
}

// checkAdmins checks that the creator's decisions about administrators always prevail on n (H6).
func (c *canon) checkAdmins(n *node) {
	w := n.w
	if n.older || !w.faults.Has(Admins) {
		return
	}
	decided := c.decisions(n)
	for _, m := range n.core.Graph().Known() {
		switch {
		case m.Removed && decided.consented(m.Device):
		case m.Removed && m.Creator:
			w.failf(n.i, "H6", "the creator is removed without its consent")
		case m.Creator && m.Admin != 1 && !m.Former:
			w.failf(n.i, "H6", "the creator is no administrator")
		case m.Admin > 0 && !m.Creator && !decided.justify(m.Device, ordering.Appoint):
			w.failf(n.i, "H6", "%s is an administrator against the will of the creator", m.Name)
		case m.Removed && !decided.justify(m.Device, ordering.Expel):
			w.failf(n.i, "H6", "%s is removed against the will of the creator", m.Name)
		case m.Admin == 0 && !m.Former && decided.undisputed(m.Device):
			w.failf(n.i, "H6", "%s is no administrator, but the creator appointed it, and nobody objected", m.Name)
		}
	}
}

// decisionEntry is an admin decision with its entry and causal past. The creator's Remove entries are treated as
// decisions too.
type decisionEntry struct {
	ordering.Decision
	*ordering.Entry
	past map[ordering.Hash]*ordering.Entry
}

type decisionSet struct {
	all     []decisionEntry
	creator ordering.DeviceKey
}

// decisions returns the decisions about members on a node's disk.
func (c *canon) decisions(n *node) (r decisionSet) {
	r.creator = n.w.creator().self.Device
	for _, a := range n.disk.runs {
		for _, e := range a.Entries() {
			d, err := ordering.DecodeDecision(e.Body)
			if gone, removes := e.Removes(); removes {
				d, err = ordering.Decision{Deed: ordering.Expel, Device: gone}, nil
			} else if e.Kind != ordering.LineDecision {
				continue
			}
			if err == nil {
				r.all = append(r.all, decisionEntry{d, e, c.past(e)})
			}
		}
	}
	return r
}

// overriddenByCreator reports whether the creator removed or demoted d concurrently with the decision of.
func (r *decisionSet) overriddenByCreator(d ordering.DeviceKey, of *decisionEntry) bool {
	for _, x := range r.all {
		takes := x.Deed == ordering.Expel || x.Deed == ordering.Withdraw
		if takes && x.Decision.Device == d && x.Origin.Device == r.creator && of.past[x.Hash()] == nil && x.past[of.Hash()] == nil && x.Hash() != of.Hash() {
			return true
		}
	}
	return false
}

// justify reports whether some decision applies deed to d without being overridden by a concurrent decision
// of the creator.
func (r *decisionSet) justify(d ordering.DeviceKey, deed ordering.AdminAction) bool {
	for i := range r.all {
		x := &r.all[i]
		if x.Deed == deed && x.Decision.Device == d && !r.overriddenByCreator(x.Origin.Device, x) && (deed != ordering.Appoint || !r.overriddenByCreator(d, x)) {
			return true
		}
	}
	return false
}

// consented reports whether d was removed by a linked device holding its consent.
func (r *decisionSet) consented(d ordering.DeviceKey) bool {
	return slices.ContainsFunc(r.all, func(x decisionEntry) bool { return x.Decision.Device == d && x.Consented() })
}

// undisputed reports whether the creator appointed a device, and there is no other decision about it.
func (r *decisionSet) undisputed(d ordering.DeviceKey) bool {
	appointed := 0
	for _, x := range r.all {
		if x.Decision.Device == d {
			if x.Deed != ordering.Appoint || x.Origin.Device != r.creator {
				return false
			}
			appointed++
		}
	}
	return appointed > 0
}

// appointed reports whether a device is the creator, or was made an administrator in a causal past.
func (c *canon) appointed(past map[ordering.Hash]*ordering.Entry, d ordering.DeviceKey) bool {
	for _, x := range past {
		a, err := ordering.DecodeDecision(x.Body)
		if x.Kind == ordering.KindGenesis && x.Origin.Device == d || x.Kind == ordering.LineDecision && err == nil && a.Deed == ordering.Appoint && a.Device == d {
			return true
		}
	}
	return false
}

// othersDecided reports whether d was removed by an administrator other than the creator, or was readmitted.
// The final list does not track such removals.
func (c *canon) othersDecided(d ordering.DeviceKey) bool {
	for _, e := range c.entries {
		gone, removes := e.Removes()
		a, err := ordering.DecodeAdmit(e.Body)
		if removes && e.Kind == ordering.LineDecision && gone == d || e.Kind == ordering.KindAdmit && err == nil && a.Device == d && c.knowsRemoval(e, d) {
			return true
		}
	}
	return false
}
