package sim

import (
	"fmt"
	"slices"

	"tertulia/ordering"
	"tertulia/ordering/mutant"
	"tertulia/ordering/room"
)

// chooseOldVersions picks nodes to simulate an older version that ignores administrators' decisions. All nodes must
// still reach the same order and lose no messages.
func (w *World) chooseOldVersions() {
	r := newRand(w.opt.Seed, streamOldVersions)
	if !w.faults.Has(Admins) || w.faults.Has(Class) {
		return
	}
	if r.IntN(3) > 0 {
		return
	}
	for _, n := range w.nodes {
		n.oldVersion = !n.creator && r.IntN(3) == 0
	}
}

// injectedBug returns the deliberate bug injected into n's core, if any.
func (n *node) injectedBug() mutant.Mutant {
	if n.linksNoRemoved {
		return mutant.OffersRemoved
	}
	if n.oldVersion {
		return mutant.IgnoreDecisions
	}
	return n.w.opt.Mutant
}

// anyOldVersion reports whether any node simulates an older version.
func (w *World) anyOldVersion() bool {
	for _, n := range w.nodes {
		if n.oldVersion {
			return true
		}
	}
	return false
}

// admins returns the running nodes that are administrators according to their own graph.
func (w *World) admins() (list []*node) {
	for _, n := range w.nodes {
		if n.hasRunningCore() && !n.leaving && n.isAdmin(n) {
			list = append(list, n)
		}
	}
	return list
}

// isAdmin reports whether m is an administrator according to n's graph.
func (n *node) isAdmin(m *node) bool { return n.core.Graph().IsAdmin(m.self.Device) }

// isMember reports whether m is a member according to n's graph.
func (n *node) isMember(m *node) bool { return n.core.Graph().IsMember(m.self.Device) }

// decide makes n write an admin decision about target.
func (n *node) decide(action ordering.AdminAction, target *node) {
	n.postDecision(ordering.Decision{Deed: action, Device: target.self.Device, Name: target.name()})
}

// unlink makes n remove target as a linked device, using a consent that target signed for holder.
func (n *node) unlink(target, holder *node) {
	n.postDecision(ordering.Decision{
		Deed:    ordering.Expel,
		Device:  target.self.Device,
		Name:    target.name(),
		Consent: ordering.SignConsent(n.w.lab.devices[target.i], holder.self.Device),
	})
}

// postDecision makes n sign and post the admin decision d.
func (n *node) postDecision(d ordering.Decision) {
	n.w.messages++
	d.By = n.name()
	stamp := n.w.lab.stamp(n.w.room, n.self.Device, 0, fmt.Sprintf("decision %d", n.w.messages))
	label := fmt.Sprintf("decision %d about %s", d.Deed, n.w.deviceName(d.Device))
	n.post(label, room.Draft{Kind: ordering.LineDecision, Body: d.Encode(), Client: stamp})
}

// decide makes a random administrator take a random action.
func (s *injection) decide() {
	admins := s.admins()
	if len(admins) == 0 {
		return
	}
	admin := admins[s.variant%len(admins)]
	target := s.other
	if admin == target || target.core == nil || !admin.isMember(target) {
		return
	}
	switch s.variant / 16 % 8 {
	case 0, 1, 2, 3, 4:
		s.toggleAdmin(admin, target)
	case 5:
		s.expel(admin, target)
	case 6:
		if s.opt.Ordering == Mixed && !s.anyOldVersion() { // an older leader would ignore the mode change
			admin.postDecision(ordering.Decision{Deed: ordering.Reorder, Mode: ordering.Mode(1 + s.variant%2)})
		}
	case 7:
		if s.variant%2 == 0 {
			admin.setRule(ordering.Ask, s.variant%4 == 0)
		} else {
			admin.postDecision(ordering.Decision{Deed: ordering.Rename, Name: fmt.Sprintf("room %d", s.variant)})
		}
	}
}

// toggleAdmin makes admin appoint target, or demote target if it is an administrator already. Sometimes the
// demoted target concurrently demotes admin too, and appoints a third node.
func (s *injection) toggleAdmin(admin, target *node) {
	if !admin.isAdmin(target) {
		admin.decide(ordering.Appoint, target)
		return
	}
	admin.decide(ordering.Withdraw, target)

	canRetaliate := target.isRunning() && !target.oldVersion && target.isAdmin(admin)
	if !canRetaliate || s.variant%3 == 0 {
		return
	}
	target.decide(ordering.Withdraw, admin)
	third := pick(s.r, s.nodes)
	if target.core != nil && target.isMember(third) {
		target.decide(ordering.Appoint, third)
	}
}

// expel removes target, either through admin or through a linked device. If target is the creator, the linked
// device presents a consent issued to admin instead of to itself, which must have no effect.
func (s *injection) expel(admin, target *node) {
	linked := s.nodes[(target.i+1+s.variant%2)%len(s.nodes)]
	viaLinked := s.variant%3 == 0 && linked.canUnlink(target)
	if target.creator {
		if viaLinked && linked != admin {
			linked.unlink(target, admin)
		}
		return
	}
	if !target.isRunning() || !s.expendable(target) {
		return
	}
	if viaLinked {
		linked.unlink(target, linked)
	} else {
		admin.decide(ordering.Expel, target)
	}
	s.planDeparture(target)
}

// canUnlink reports whether n can act as a linked device that removes target.
func (n *node) canUnlink(target *node) bool {
	canDecide := n.hasRunningCore() && !n.oldVersion && !n.leaving
	if !canDecide || n == target {
		return false
	}
	return n.isMember(n) && n.isMember(target)
}

// readmitter returns the node that should readmit n: an administrator that has seen the removal, or else the
// creator. Older versions accept readmissions only from the creator.
func (w *World) readmitter(n *node) *node {
	admins := w.admins()
	if len(admins) > 0 && !w.anyOldVersion() {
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
	if n.oldVersion || !w.faults.Has(Admins) {
		return
	}
	decided := c.decisions(n)
	for _, m := range n.core.Graph().Known() {
		switch {
		case m.Removed && decided.consented(m.Device): // a device may always consent to its own removal
		case m.Removed && m.Creator:
			w.failf(n.i, "H6", "the creator is removed without its consent")
		case m.Creator && m.Admin != 1 && !m.Former:
			w.failf(n.i, "H6", "the creator is no administrator")
		case m.Admin > 0 && !m.Creator && !decided.justifies(m.Device, ordering.Appoint):
			w.failf(n.i, "H6", "%s is an administrator against the will of the creator", m.Name)
		case m.Removed && !decided.justifies(m.Device, ordering.Expel):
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

// decisionSet holds all admin decisions that one node has stored.
type decisionSet struct {
	all     []decisionEntry
	creator ordering.DeviceKey
}

// decisions returns the decisions about members on a node's disk.
func (c *canon) decisions(n *node) decisionSet {
	set := decisionSet{creator: n.w.creator().self.Device}
	for _, run := range n.disk.runs {
		for _, e := range run.Entries() {
			if d, ok := decisionOf(e); ok {
				set.all = append(set.all, decisionEntry{Decision: d, Entry: e, past: c.past(e)})
			}
		}
	}
	return set
}

// decisionOf returns the decision in e, if any. Every kind of removal is returned as a decision to expel.
func decisionOf(e *ordering.Entry) (d ordering.Decision, ok bool) {
	if removed, removes := e.Removes(); removes {
		return ordering.Decision{Deed: ordering.Expel, Device: removed}, true
	}
	if e.Kind != ordering.LineDecision {
		return d, false
	}
	d, err := ordering.DecodeDecision(e.Body)
	return d, err == nil
}

// concurrentWith reports whether d and other are different entries, and neither causally precedes the other.
func (d *decisionEntry) concurrentWith(other *decisionEntry) bool {
	ordered := other.past[d.Hash()] != nil || d.past[other.Hash()] != nil
	return !ordered && d.Hash() != other.Hash()
}

// overriddenByCreator reports whether the creator removed or demoted device concurrently with decision.
func (s *decisionSet) overriddenByCreator(device ordering.DeviceKey, decision *decisionEntry) bool {
	for _, x := range s.all {
		revokes := x.Deed == ordering.Expel || x.Deed == ordering.Withdraw
		byCreator := x.Origin.Device == s.creator
		if !revokes || !byCreator {
			continue
		}
		if x.Decision.Device == device && x.concurrentWith(decision) {
			return true
		}
	}
	return false
}

// justifies reports whether some decision applies action to device without being overridden by a concurrent
// decision of the creator.
func (s *decisionSet) justifies(device ordering.DeviceKey, action ordering.AdminAction) bool {
	for i := range s.all {
		x := &s.all[i]
		if x.Deed != action || x.Decision.Device != device {
			continue
		}
		authorOverridden := s.overriddenByCreator(x.Origin.Device, x)
		appointeeOverridden := action == ordering.Appoint && s.overriddenByCreator(device, x)
		if !authorOverridden && !appointeeOverridden {
			return true
		}
	}
	return false
}

// consented reports whether device was removed by a linked device holding its consent.
func (s *decisionSet) consented(device ordering.DeviceKey) bool {
	return slices.ContainsFunc(s.all, func(x decisionEntry) bool {
		return x.Decision.Device == device && x.Consented()
	})
}

// undisputed reports whether the creator appointed device, and there is no other decision about it.
func (s *decisionSet) undisputed(device ordering.DeviceKey) bool {
	appointed := false
	for _, x := range s.all {
		if x.Decision.Device != device {
			continue
		}
		if x.Deed != ordering.Appoint || x.Origin.Device != s.creator {
			return false
		}
		appointed = true
	}
	return appointed
}

// appointed reports whether device is the creator, or was made an administrator in a causal past.
func (c *canon) appointed(past map[ordering.Hash]*ordering.Entry, device ordering.DeviceKey) bool {
	for _, e := range past {
		if e.Kind == ordering.KindGenesis && e.Origin.Device == device {
			return true
		}
		if e.Kind != ordering.LineDecision {
			continue
		}
		d, err := ordering.DecodeDecision(e.Body)
		if err == nil && d.Deed == ordering.Appoint && d.Device == device {
			return true
		}
	}
	return false
}

// othersDecided reports whether device was removed by an administrator other than the creator, or was readmitted.
// The final list does not track such removals.
func (c *canon) othersDecided(device ordering.DeviceKey) bool {
	for _, e := range c.entries {
		removed, removes := e.Removes()
		expelled := removes && e.Kind == ordering.LineDecision && removed == device
		readmitted := isAdmitOf(e, device) && c.knowsRemoval(e, device)
		if expelled || readmitted {
			return true
		}
	}
	return false
}
