package sim

import "tertulia/ordering"

// checkAdmit checks an Admit entry against H6: no removal in its causal past may have invalidated its invite.
// A device that the creator removed must be readmitted by an administrator, with an invite that an
// administrator made after the removal.
func (c *canon) checkAdmit(n *node, e *ordering.Entry) {
	a, err := ordering.DecodeAdmit(e.Body)
	if e.Kind != ordering.KindAdmit || err != nil || c.judged[e.Hash()] {
		return
	}
	c.judged[e.Hash()] = true
	w, past := n.w, c.past(e)
	var by *ordering.Entry // the first entry that made the invite
	for _, x := range past {
		i, err := ordering.DecodeInvite(x.Body)
		g, err2 := ordering.DecodeGenesis(x.Body)
		if x.Kind == ordering.KindInvite && err == nil && i.Key == a.Invite || x.Kind == ordering.KindGenesis && err2 == nil && g.Invite == a.Invite {
			if by == nil || x.Key().Compare(by.Key()) < 0 {
				by = x
			}
		}
	}
	if by == nil {
		w.failf(n.i, "H6", "%s uses an invite that nobody made", w.id(e.ID()))
		return
	}
	inviteKnew := c.past(by)
	for _, x := range past {
		r, err := ordering.DecodeRemove(x.Body)
		if x.Kind != ordering.KindRemove || err != nil {
			continue
		}
		if c.past(x)[by.Hash()] != nil || r.Device == by.Origin.Device && inviteKnew[x.Hash()] == nil {
			w.failf(n.i, "H6", "%s uses an invite that %s has ended", w.id(e.ID()), w.id(x.ID()))
		}
		if r.Device != a.Device || c.readmitted(past, x, a.Device) {
			continue
		}
		if !c.appointed(past, e.Origin.Device) || !c.appointed(past, by.Origin.Device) || inviteKnew[x.Hash()] == nil {
			w.failf(n.i, "H6", "%s readmits the device that %s removed", w.id(e.ID()), w.id(x.ID()))
		}
	}
}

// readmitted reports whether past contains an Admit of d that causally follows removal.
func (c *canon) readmitted(past map[ordering.Hash]*ordering.Entry, removal *ordering.Entry, d ordering.DeviceKey) bool {
	for _, x := range past {
		if a, err := ordering.DecodeAdmit(x.Body); x.Kind == ordering.KindAdmit && err == nil && a.Device == d && c.past(x)[removal.Hash()] != nil {
			return true
		}
	}
	return false
}

// knowsRemoval reports whether admit's causal past contains a removal of d by the creator, with no later
// readmission.
func (c *canon) knowsRemoval(admit *ordering.Entry, d ordering.DeviceKey) bool {
	past := c.past(admit)
	for _, x := range past {
		if r, err := ordering.DecodeRemove(x.Body); x.Kind == ordering.KindRemove && err == nil && r.Device == d && !c.readmitted(past, x, d) {
			return true
		}
	}
	return false
}

// past returns the causal past of an entry.
func (c *canon) past(e *ordering.Entry) map[ordering.Hash]*ordering.Entry {
	past := make(map[ordering.Hash]*ordering.Entry)
	for todo := []*ordering.Entry{e}; len(todo) > 0; {
		x := todo[len(todo)-1]
		todo = todo[:len(todo)-1]
		before := []ordering.Hash{x.Prev}
		for _, d := range x.Deps {
			before = append(before, d.Hash)
		}
		for _, h := range before {
			if y := c.entries[h]; y != nil && past[h] == nil {
				past[h] = y
				todo = append(todo, y)
			}
		}
	}
	return past
}

// checkMembers checks that the graph and the final list of n agree on who was removed, if only the
// creator decided about that (H6).
func (c *canon) checkMembers(n *node) {
	w, d := n.w, n.disk
	if d.admitted == nil || w.creator().instance > 0 { // a restored backup of the creator may have readmitted a device
		return
	}
	if w.forger(w.creator().self) && d.emitted[w.creator().self].Seq < d.have[w.creator().self] { // convergence does not wait for a forked chain
		return
	}
	for _, m := range n.core.Graph().Known() {
		if m.Former && !m.Removed || c.othersDecided(m.Device) { // leaving does not void a device's entries
			continue
		}
		if d.admitted[m.Device] == m.Removed {
			w.failf(n.i, "H6", "%s: removed is %t in the graph, but member is %t in the final list", m.Name, m.Removed, d.admitted[m.Device])
		}
	}
}
