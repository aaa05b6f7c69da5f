package dag

import (
	"slices"

	"tertulia/ordering"
)

// Mailbox is a current or former mailbox: a device that stores and forwards the room's entries without being
// a member (M1).
type Mailbox struct {
	Device ordering.DeviceKey
	Name   string
	Addrs  []string
	Former bool
}

// keepers lists the mailboxes and designated voters that follow from a set of facts, ordered by the latest
// decision about each.
type keepers struct {
	mailboxes []Mailbox
	settlers  []ordering.DeviceKey
}

// Mailboxes returns all devices that were ever mailboxes, unless they are members. The caller must not change the list.
func (g *Graph) Mailboxes() []Mailbox { return g.members.keepers(g.members.all).mailboxes }

// Settlers returns the designated voters, to which administrators have restricted voting (M3). It is empty if
// there is no such restriction. The caller must not modify the list.
func (g *Graph) Settlers() []ordering.DeviceKey { return g.members.keepers(g.members.all).settlers }

// IsMailbox reports whether a device is a mailbox now.
func (g *Graph) IsMailbox(d ordering.DeviceKey) bool { return g.members.keepers(g.members.all).has(d) }

// Keeps reports whether a device is a member or a mailbox.
func (g *Graph) Keeps(d ordering.DeviceKey) bool { return g.IsMember(d) || g.IsMailbox(d) }

// MayRecover reports whether d may recover the control log without the lost voters (P11, M5).
func (g *Graph) MayRecover(d ordering.DeviceKey, lost []ordering.Origin) bool {
	m := &g.members
	other := func(v ordering.Origin) bool {
		takenBack := slices.ContainsFunc(m.about[v.Device], func(i int) bool { return m.list[i].takesBack })
		return !takenBack || slices.Contains(g.Settlers(), v.Device)
	}
	return d == g.Founder() || m.tookBack(d) && (g.IsAdmin(d) || m.pair && g.IsMember(d)) && !slices.ContainsFunc(lost, other)
}

// TakenBack reports whether a designated voter has ever had that role revoked (M5).
func (g *Graph) TakenBack() bool {
	return slices.ContainsFunc(g.members.list, func(f fact) bool { return f.takesBack })
}

func (k *keepers) has(d ordering.DeviceKey) bool {
	return slices.ContainsFunc(k.mailboxes, func(b Mailbox) bool { return b.Device == d && !b.Former })
}

func (f *fact) ofMailboxes() bool { return f.deed == ordering.Mailbox || f.deed == ordering.Settle }

// endsRole reports whether f would end f.device's role as a designated voter.
func (f *fact) endsRole() bool {
	return f.ofMailboxes() && !f.on || f.removes() || f.kind == ordering.KindLeave
}

func (m *membership) takesBack(seen *facts, f *fact) bool {
	return f.endsRole() && f.kind != ordering.KindLeave && slices.Contains(m.keepers(seen).settlers, f.device)
}

func (m *membership) tookBack(d ordering.DeviceKey) bool {
	return !m.mutantNoTakingBack() && slices.ContainsFunc(m.list, func(f fact) bool { return f.takesBack && f.author == d })
}

// newest returns the latest effective decision of the given kind about d, or nil.
func (m *membership) newest(set *facts, deed ordering.Deed, d ordering.DeviceKey) (newest *fact) {
	for i, f := range m.of(set, d) {
		if f.deed == deed && m.counts(set, i) && (newest == nil || earlier(newest, f)) {
			newest = f
		}
	}
	return newest
}

// mayChangeKeepers reports whether a decision about a mailbox or designated voter is valid given its causal
// past seen. An existing mailbox may be added again to update its addresses.
func (m *membership) mayChangeKeepers(seen *facts, f *fact) bool {
	k := m.keepers(seen)
	if f.deed == ordering.Settle {
		settles := slices.Contains(k.settlers, f.device)
		return f.on != settles && (settles || len(k.settlers) < ordering.MaxSettlers && (k.has(f.device) || m.isMember(seen, f.device)))
	}
	present := slices.DeleteFunc(slices.Clone(k.mailboxes), func(b Mailbox) bool { return b.Former })
	return k.has(f.device) || f.on && len(present) < ordering.MaxMailboxes && !m.isMember(seen, f.device)
}

func (m *membership) keepers(set *facts) *keepers {
	if set == nil {
		return &keepers{}
	}
	if set.keepers != nil {
		return set.keepers
	}
	var decided []*fact
	for _, f := range m.where(set, (*fact).ofMailboxes) {
		if m.newest(set, f.deed, f.device) == f {
			decided = append(decided, f)
		}
	}
	slices.SortStableFunc(decided, func(a, b *fact) int { return a.at.Compare(b.at) })
	k := &keepers{}
	for _, f := range decided {
		if f.deed == ordering.Mailbox && !m.isMember(set, f.device) && !m.wentSince(set, f) {
			k.mailboxes = append(k.mailboxes, Mailbox{Device: f.device, Name: f.name, Addrs: f.addrs, Former: !f.on})
		}
	}
	for _, f := range decided {
		if f.deed == ordering.Settle && f.on && len(k.settlers) < ordering.MaxSettlers && (k.has(f.device) || m.isMember(set, f.device)) && !m.roleEnded(set, f) {
			k.settlers = append(k.settlers, f.device)
		}
	}
	set.keepers = k
	return k
}

// wentSince reports whether a mailbox became a member and then left or was removed, outside the decision's
// causal past. Such a device is no longer a mailbox.
func (m *membership) wentSince(set *facts, decision *fact) bool {
	for i, f := range m.of(set, decision.device) {
		if (f.removes() || f.kind == ordering.KindLeave) && m.counts(set, i) && !decision.past.has(i) {
			return true
		}
	}
	return false
}

// roleEnded reports whether a device left or was removed after being designated a voter. Rejoining does not
// restore the role.
func (m *membership) roleEnded(set *facts, settle *fact) bool {
	for i, f := range m.of(set, settle.device) {
		if f.deed != ordering.Settle && f.endsRole() && m.counts(set, i) && !settle.past.has(i) {
			return true
		}
	}
	return false
}
