package sim

import "tertulia/ordering"

// checkAdmit checks an Admit entry against H6: no removal in its causal past may have invalidated its invite.
// A device that the creator removed must be readmitted by an administrator, with an invite that an
// administrator made after the removal.
func (c *canon) checkAdmit(n *node, e *ordering.Entry) {
	a, err := ordering.DecodeAdmit(e.Body)
	if e.Kind != ordering.KindAdmit || err != nil || c.checkedAdmits[e.Hash()] {
		return
	}
	c.checkedAdmits[e.Hash()] = true
	w := n.w
	past := c.past(e)
	inviteEntry := firstInviteEntry(past, a.Invite)
	if inviteEntry == nil {
		w.failf(n.i, "H6", "%s uses an invite that nobody made", w.id(e.ID()))
		return
	}
	inviter := inviteEntry.Origin.Device
	invitePast := c.past(inviteEntry)
	for _, x := range past {
		removed, isRemove := removedBy(x)
		if !isRemove {
			continue
		}
		inviteBeforeRemoval := c.past(x)[inviteEntry.Hash()] != nil
		inviteAfterRemoval := invitePast[x.Hash()] != nil
		inviterRemoved := removed == inviter && !inviteAfterRemoval
		if inviteBeforeRemoval || inviterRemoved {
			w.failf(n.i, "H6", "%s uses an invite that %s has ended", w.id(e.ID()), w.id(x.ID()))
		}
		if removed != a.Device || c.readmitted(past, x, a.Device) {
			continue
		}
		byAdmins := c.appointed(past, e.Origin.Device) && c.appointed(past, inviter)
		if !byAdmins || !inviteAfterRemoval {
			w.failf(n.i, "H6", "%s readmits the device that %s removed", w.id(e.ID()), w.id(x.ID()))
		}
	}
}

// firstInviteEntry returns the entry in past that created the invite key, or nil. Of several, it returns the one
// that sorts first.
func firstInviteEntry(past map[ordering.Hash]*ordering.Entry, key ordering.InviteKey) *ordering.Entry {
	var first *ordering.Entry
	for _, e := range past {
		if !createsInvite(e, key) {
			continue
		}
		if first == nil || e.Key().Compare(first.Key()) < 0 {
			first = e
		}
	}
	return first
}

// createsInvite reports whether e is an Invite or Genesis entry with the given invite key.
func createsInvite(e *ordering.Entry, key ordering.InviteKey) bool {
	if e.Kind == ordering.KindInvite {
		i, err := ordering.DecodeInvite(e.Body)
		return err == nil && i.Key == key
	}
	if e.Kind == ordering.KindGenesis {
		g, err := ordering.DecodeGenesis(e.Body)
		return err == nil && g.Invite == key
	}
	return false
}

// isAdmitOf reports whether e is an Admit entry for device.
func isAdmitOf(e *ordering.Entry, device ordering.DeviceKey) bool {
	if e.Kind != ordering.KindAdmit {
		return false
	}
	a, err := ordering.DecodeAdmit(e.Body)
	return err == nil && a.Device == device
}

// removedBy returns the device that e removes, if e is a Remove entry. Only the creator writes those.
func removedBy(e *ordering.Entry) (device ordering.DeviceKey, ok bool) {
	if e.Kind != ordering.KindRemove {
		return device, false
	}
	r, err := ordering.DecodeRemove(e.Body)
	if err != nil {
		return device, false
	}
	return r.Device, true
}

// readmitted reports whether past contains an Admit of d that causally follows removal.
func (c *canon) readmitted(past map[ordering.Hash]*ordering.Entry, removal *ordering.Entry, d ordering.DeviceKey) bool {
	for _, x := range past {
		if isAdmitOf(x, d) && c.past(x)[removal.Hash()] != nil {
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
		removed, isRemove := removedBy(x)
		if isRemove && removed == d && !c.readmitted(past, x, d) {
			return true
		}
	}
	return false
}

// past returns the causal past of e by hash: all entries on which e depends, directly or indirectly.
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
	w := n.w
	d := n.disk
	if d.admitted == nil || w.creator().instance > 0 { // a restored backup of the creator may have readmitted a device
		return
	}
	creator := w.creator().self
	if w.hasForked(creator) && d.emitted[creator].Seq < d.have[creator] {
		return // convergence does not wait for a forked chain
	}
	for _, m := range n.core.Graph().Known() {
		left := m.Former && !m.Removed // leaving does not void a device's entries
		if left || c.othersDecided(m.Device) {
			continue
		}
		if d.admitted[m.Device] == m.Removed {
			w.failf(n.i, "H6", "%s: removed is %t in the graph, but member is %t in the final list",
				m.Name, m.Removed, d.admitted[m.Device])
		}
	}
}
