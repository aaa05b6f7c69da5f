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

// deviceRoles lists the mailboxes and designated voters that follow from a set of facts, ordered by the latest
// decision about each.
type deviceRoles struct {
	mailboxes []Mailbox
	settlers  []ordering.DeviceKey
}

// Mailboxes returns all devices that were ever mailboxes, unless they are members. The caller must not change the list.
func (g *Graph) Mailboxes() []Mailbox { return g.members.roles(g.members.all).mailboxes }

// Settlers returns the designated voters, to which administrators have restricted voting (M3). It is empty if
// there is no such restriction. The caller must not modify the list.
func (g *Graph) Settlers() []ordering.DeviceKey { return g.members.roles(g.members.all).settlers }

// IsMailbox reports whether a device is a mailbox now.
func (g *Graph) IsMailbox(d ordering.DeviceKey) bool { return g.members.roles(g.members.all).has(d) }

// Keeps reports whether a device is a member or a mailbox.
func (g *Graph) Keeps(d ordering.DeviceKey) bool { return g.IsMember(d) || g.IsMailbox(d) }

// MayRecover reports whether d may recover the control log without the lost voters (P11, M5).
func (g *Graph) MayRecover(d ordering.DeviceKey, lost []ordering.Origin) bool {
	if d == g.Founder() {
		return true
	}
	m := &g.members
	notRevoked := func(v ordering.Origin) bool {
		takenBack := slices.ContainsFunc(m.about[v.Device], func(i int) bool { return m.list[i].revokesSettler })
		return !takenBack || slices.Contains(g.Settlers(), v.Device)
	}
	if !m.hasRevokedSettler(d) {
		return false
	}
	managesRoles := g.IsAdmin(d) || m.pair && g.IsMember(d)
	return managesRoles && !slices.ContainsFunc(lost, notRevoked)
}

// TakenBack reports whether a designated voter has ever had that role revoked (M5).
func (g *Graph) TakenBack() bool {
	return slices.ContainsFunc(g.members.list, func(f fact) bool { return f.revokesSettler })
}

func (k *deviceRoles) has(d ordering.DeviceKey) bool {
	return slices.ContainsFunc(k.mailboxes, func(b Mailbox) bool { return b.Device == d && !b.Former })
}

func (f *fact) changesRoles() bool {
	return f.action == ordering.Mailbox || f.action == ordering.Settle
}

// endsRole reports whether f would end f.device's role as a designated voter.
func (f *fact) endsRole() bool {
	turnsRoleOff := f.changesRoles() && !f.on
	return turnsRoleOff || f.endsMembership()
}

func (m *membership) revokesSettler(seen *facts, f *fact) bool {
	return f.endsRole() && f.kind != ordering.KindLeave && slices.Contains(m.roles(seen).settlers, f.device)
}

func (m *membership) hasRevokedSettler(d ordering.DeviceKey) bool {
	isOwnRevocation := func(f fact) bool { return f.revokesSettler && f.author == d }
	return !m.mutantNoTakingBack() && slices.ContainsFunc(m.list, isOwnRevocation)
}

// newest returns the latest effective decision of the given kind about d, or nil.
func (m *membership) newest(set *facts, deed ordering.AdminAction, d ordering.DeviceKey) (newest *fact) {
	for i, f := range m.of(set, d) {
		if f.action != deed || !m.inEffect(set, i) {
			continue
		}
		if newest == nil || earlier(newest, f) {
			newest = f
		}
	}
	return newest
}

// mayChangeRoles reports whether a decision about a mailbox or designated voter is valid given its causal
// past seen. An existing mailbox may be added again to update its addresses.
func (m *membership) mayChangeRoles(seen *facts, f *fact) bool {
	k := m.roles(seen)
	if f.action == ordering.Settle {
		if slices.Contains(k.settlers, f.device) {
			return !f.on
		}
		return f.on && m.mayAddSettler(seen, k, f.device)
	}
	if k.has(f.device) {
		return true
	}
	present := slices.DeleteFunc(slices.Clone(k.mailboxes), func(b Mailbox) bool { return b.Former })
	return f.on && len(present) < ordering.MaxMailboxes && !m.isMember(seen, f.device)
}

// mayAddSettler reports whether k has a place for another designated voter, and d is a mailbox or a member.
func (m *membership) mayAddSettler(set *facts, k *deviceRoles, d ordering.DeviceKey) bool {
	return len(k.settlers) < ordering.MaxSettlers && (k.has(d) || m.isMember(set, d))
}

func (m *membership) roles(set *facts) *deviceRoles {
	if set == nil {
		return &deviceRoles{}
	}
	if set.roles != nil {
		return set.roles
	}
	var decided []*fact
	for _, f := range m.where(set, (*fact).changesRoles) {
		if m.newest(set, f.action, f.device) == f {
			decided = append(decided, f)
		}
	}
	slices.SortStableFunc(decided, func(a, b *fact) int { return a.at.Compare(b.at) })
	k := &deviceRoles{}
	for _, f := range decided {
		if f.action == ordering.Mailbox && !m.isMember(set, f.device) && !m.departedSince(set, f) {
			k.mailboxes = append(k.mailboxes, Mailbox{Device: f.device, Name: f.name, Addrs: f.addrs, Former: !f.on})
		}
	}
	for _, f := range decided {
		designates := f.action == ordering.Settle && f.on
		if designates && m.mayAddSettler(set, k, f.device) && !m.roleEnded(set, f) {
			k.settlers = append(k.settlers, f.device)
		}
	}
	set.roles = k
	return k
}

// departedSince reports whether a mailbox became a member and then left or was removed, outside the decision's
// causal past. Such a device is no longer a mailbox.
func (m *membership) departedSince(set *facts, decision *fact) bool {
	for i, f := range m.of(set, decision.device) {
		if f.endsMembership() && m.inEffect(set, i) && !decision.past.has(i) {
			return true
		}
	}
	return false
}

// roleEnded reports whether a device left or was removed after being designated a voter. Rejoining does not
// restore the role.
func (m *membership) roleEnded(set *facts, settle *fact) bool {
	for i, f := range m.of(set, settle.device) {
		departs := f.action != ordering.Settle && f.endsRole()
		if departs && m.inEffect(set, i) && !settle.past.has(i) {
			return true
		}
	}
	return false
}
