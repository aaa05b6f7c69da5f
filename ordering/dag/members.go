package dag

import (
	"slices"
	"sort"

	"tertulia/ordering"
)

// Member is a device that is a member, or was one.
type Member struct {
	Device  ordering.DeviceKey
	Name    string // the device's node id
	Creator bool
	Admin   int  // administrator seniority, from 1 (most senior); otherwise 0
	Former  bool // the device left or was removed
	Removed bool // the device was removed; only an administrator can readmit it
	// Unlinked is set if the device was removed by another device of the same person.
	Unlinked bool
	// LetIn is the administrator that approved the device under the Ask rule, or zero if the rule was off.
	LetIn ordering.DeviceKey
}

// IsMember reports whether the device is currently a member.
func (g *Graph) IsMember(d ordering.DeviceKey) bool { return g.members.isMember(g.members.all, d) }

// Members returns the members, in the tentative order of their Admit entries.
func (g *Graph) Members() []Member {
	return slices.DeleteFunc(slices.Clone(g.members.known()), func(m Member) bool { return m.Former })
}

// IsAdmin reports whether the device is currently an administrator.
func (g *Graph) IsAdmin(d ordering.DeviceKey) bool { return g.members.isAdmin(g.members.all, d) }

// MemberCount returns the number of members.
func (g *Graph) MemberCount() int {
	if len(g.members.known()) == 0 {
		return 0
	}
	return g.members.all.memberCount
}

// Known returns all devices that were ever admitted, ordered as in Members. The caller must not modify the
// list.
func (g *Graph) Known() []Member { return g.members.known() }

// Creator returns the author of the genesis entry; zero if the graph is empty.
func (g *Graph) Creator() ordering.Origin { return g.members.creator }

// MembersVersion returns a number that changes whenever Members or Known may change.
func (g *Graph) MembersVersion() int { return len(g.members.list) }

// Admissions returns a chain of up to limit Admit entries that proves d's membership
// (docs/protocol/members.md#introductions). The last entry admits d, the one before admits that entry's author, and
// so on. The chain is empty for the creator. For a mailbox it ends with the decision that added the mailbox.
func (g *Graph) Admissions(d ordering.DeviceKey, limit int) []ordering.Ref {
	if f := g.members.newest(g.members.all, ordering.Mailbox, d); f != nil && g.IsMailbox(d) {
		return append(g.members.admissions(g.members.all, f.author, limit-1), f.ref())
	}
	return g.members.admissions(g.members.all, d, limit)
}

// LastAdmissions is like [Graph.Admissions]. For a device that has left, it returns the chain that proved its membership
// until then.
func (g *Graph) LastAdmissions(d ordering.DeviceKey, limit int) []ordering.Ref {
	if !g.Keeps(d) {
		for _, i := range slices.Backward(g.members.about[d]) {
			if f := &g.members.list[i]; f.kind == ordering.KindLeave {
				return g.members.admissions(f.past, d, limit)
			}
		}
	}
	return g.Admissions(d, limit)
}

// AdmissionsUntilRemoval is like [Graph.Admissions]. For a device that was removed, it returns the chain that proved its
// membership until then.
func (g *Graph) AdmissionsUntilRemoval(d ordering.DeviceKey, limit int) []ordering.Ref {
	m := &g.members
	if removals, isOut := m.removals(m.all, d); isOut {
		return m.admissions(m.list[removals[0]].past, d, limit)
	}
	return g.Admissions(d, limit)
}

// NewestAdmission returns the effective entry with the highest timestamp that has admitted d, also if d has gone since. For
// the creator, that may be the genesis. The result is zero for an unknown device.
func (g *Graph) NewestAdmission(d ordering.DeviceKey) ordering.Ref {
	m := &g.members
	var newest *fact
	for i, f := range m.of(m.all, d) {
		isNewer := newest == nil || f.at.Compare(newest.at) > 0
		if admitting(f) && isNewer && m.inEffect(m.all, i) {
			newest = f
		}
	}
	if newest == nil {
		return ordering.Ref{}
	}
	return newest.ref()
}

// UnawareOf returns, for every chain, the number of its entries that do not have the given removal in their causal past.
func (g *Graph) UnawareOf(removal ordering.Ref) ordering.Vector {
	at := slices.IndexFunc(g.members.list, func(f fact) bool { return f.hash == removal.Hash })
	unaware := make(ordering.Vector, len(g.chains))
	for origin, chain := range g.chains {
		knows := func(i int) bool { return at >= 0 && chain[i].past != nil && chain[i].past.has(at) }
		unaware[origin] = uint64(sort.Search(len(chain), knows))
	}
	return unaware
}

// EverWent reports whether a device has left or was removed at some time.
func (g *Graph) EverWent(d ordering.DeviceKey) bool {
	return slices.ContainsFunc(g.members.about[d], func(i int) bool {
		return g.members.list[i].removes() || g.members.list[i].kind == ordering.KindLeave
	})
}

// WentAtMS returns the latest wall clock at which a device has left or was removed.
func (g *Graph) WentAtMS(d ordering.DeviceKey) (wallMS int64, hasGone bool) {
	for _, f := range g.members.of(g.members.all, d) {
		if f.removes() || f.kind == ordering.KindLeave {
			wallMS = max(wallMS, f.wallMS)
			hasGone = true
		}
	}
	return wallMS, hasGone
}

// RemovalID identifies the removal of a device. Concurrent entries that remove the same device share it.
type RemovalID struct {
	Device  ordering.DeviceKey
	Earlier int // how many removals of Device the entry has in its causal past
}

// RemovalIDs returns the id of each entry that removes a device, with or without effect.
func (g *Graph) RemovalIDs() (ids []RemovalID) {
	m := &g.members
	for _, removal := range m.where(m.all, (*fact).removes) {
		ids = append(ids, m.removalID(removal))
	}
	return ids
}

func (m *membership) removalID(removal *fact) RemovalID {
	id := RemovalID{Device: removal.device}
	for _, earlier := range m.of(removal.past, removal.device) {
		if earlier.removes() {
			id.Earlier++
		}
	}
	return id
}

// RepeatedUnlinkings returns the entries by which a person has removed one of their devices, if a concurrent entry that comes
// earlier in the tentative order does the same. Each of the person's other devices writes such an entry.
func (g *Graph) RepeatedUnlinkings() (repeated []ordering.EntryID) {
	m := &g.members
	isUnlinking := func(f *fact) bool { return f.removes() && f.consented }
	for _, removal := range m.where(m.all, isUnlinking) {
		for _, other := range m.of(m.all, removal.device) {
			if isUnlinking(other) && other.at.Compare(removal.at) < 0 && m.removalID(other) == m.removalID(removal) {
				repeated = append(repeated, removal.at.EntryID)
				break
			}
		}
	}
	return repeated
}

// AdmittedSinceLeave reports whether the member d was admitted after the first Leave that follows the entry from in its
// chain. If neither that Leave nor the Admit is in the causal past of the other, their wall clocks decide.
func (g *Graph) AdmittedSinceLeave(d ordering.DeviceKey, from ordering.EntryID) bool {
	m := &g.members
	admits, _ := m.admits(m.all, d)
	for i, leave := range m.of(m.all, from.Origin.Device) {
		if leave.kind != ordering.KindLeave || leave.at.Origin != from.Origin || leave.at.Seq < from.Seq {
			continue
		}
		return slices.ContainsFunc(admits, func(j int) bool {
			admit := &m.list[j]
			return admit.past.has(i) || !leave.past.has(j) && admit.wallMS > leave.wallMS
		})
	}
	return false
}

// PredatesReturnOf reports whether every admission of the member d is in the causal past of a Leave by the device returned.
func (g *Graph) PredatesReturnOf(d, returned ordering.DeviceKey) bool {
	m := &g.members
	admits, _ := m.admits(m.all, d)
	for _, leave := range m.of(m.all, returned) {
		if leave.kind == ordering.KindLeave && len(admits) > 0 && leave.past.hasAll(admits) {
			return true
		}
	}
	return false
}

// Departure returns the last Leave entry of a device that is no member; false if there is none.
func (g *Graph) Departure(d ordering.DeviceKey) (at ordering.Ref, left bool) {
	if g.IsMember(d) {
		return at, false
	}
	for _, i := range slices.Backward(g.members.about[d]) {
		if f := &g.members.list[i]; f.kind == ordering.KindLeave {
			return f.ref(), true
		}
	}
	return at, false
}

// Removal returns the entry that removed a member or a mailbox; false if there is none, or the device was
// readmitted.
func (g *Graph) Removal(d ordering.DeviceKey) (at ordering.Ref, removed bool) {
	for _, b := range g.Mailboxes() {
		switch {
		case b.Device != d:
		case b.Former:
			return g.members.newest(g.members.all, ordering.Mailbox, d).ref(), true
		default:
			return at, false
		}
	}
	list, out := g.members.removals(g.members.all, d)
	if !out {
		return at, false
	}
	return g.members.list[list[len(list)-1]].ref(), true
}

// LastRemoval returns the newest entry that has removed d, also if d was readmitted since.
func (g *Graph) LastRemoval(d ordering.DeviceKey) (at ordering.Ref, wasRemoved bool) {
	list, _ := g.members.removals(g.members.all, d)
	if len(list) == 0 {
		return at, false
	}
	return g.members.list[list[len(list)-1]].ref(), true
}

// RemovedAt returns the Lamport timestamp of the newest removal of d, or 0 if d was never removed or was readmitted.
func (g *Graph) RemovedAt(d ordering.DeviceKey) (ts uint64) {
	list, out := g.members.removals(g.members.all, d)
	if !out {
		return 0
	}
	for _, i := range list {
		ts = max(ts, g.members.list[i].at.TS)
	}
	return ts
}

// UnlinkedAtMS returns the wall clock at which another device of the same person removed d, if that is why d is no member.
func (g *Graph) UnlinkedAtMS(d ordering.DeviceKey) (wallMS int64, isUnlinked bool) {
	list, out := g.members.removals(g.members.all, d)
	if !out {
		return 0, false
	}
	removal := &g.members.list[list[len(list)-1]]
	return removal.wallMS, removal.consented
}

// Invite is an invite that is neither revoked nor used up. It may have expired.
type Invite struct {
	ordering.Invite
	By   ordering.DeviceKey
	Used uint32
}

// IsUsedUp reports whether the invite has admitted as many devices as it may.
func (i Invite) IsUsedUp() bool { return i.Uses > 0 && i.Used >= i.Uses }

// Invites returns the invites that are neither revoked nor used up, including expired ones, in the tentative
// order of their entries.
func (g *Graph) Invites() []Invite { return g.members.openInvites() }

// InviteProblem says why a member may not admit a device by an invite.
type InviteProblem string

// The invite problems. These values are also sent to joining devices.
const (
	UnknownInvite InviteProblem = "unknown-invite"
	Revoked       InviteProblem = "revoked"
	Expired       InviteProblem = "expired"
	UsedUp        InviteProblem = "used-up"
	Removed       InviteProblem = "removed"       // the device was removed and needs a newer administrator's invite
	NeedsCreator  InviteProblem = "needs-creator" // only an administrator may perform this admission
	Full          InviteProblem = "full"
	TooOften      InviteProblem = "too-often"   // the device has left and returned MaxReturns times
	GuestLimit    InviteProblem = "guest-limit" // the inviter, or a member who brought the inviter in, has 64 guests
)

// CheckInvite returns why the member "by" may not admit device d with the invite key at time nowMS, or "" if
// it may.
func (g *Graph) CheckInvite(key ordering.InviteKey, by, d ordering.DeviceKey, nowMS int64) InviteProblem {
	if p := g.members.checkInvite(g.members.all, key, by, d, nowMS); p != "" {
		return p
	}
	if g.members.exceedsGuestLimit(g.members.all, key, by, d) {
		return GuestLimit
	}
	return ""
}
