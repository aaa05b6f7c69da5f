package dag

import (
	"slices"

	"tertulia/ordering"
)

// Member is a device that is a member, or was one.
type Member struct {
	Device  ordering.DeviceKey
	Name    string // its node id
	Creator bool
	Admin   int  // 1 for the eldest administrator, 2 for the next; 0 for other members
	Former  bool // it has left or was removed
	Removed bool // only an administrator can readmit it
	// Unlinked: it was Removed by another device of its person.
	Unlinked bool
	// LetIn is the administrator that let it in, by the rule Ask; zero if the room had no such rule.
	LetIn ordering.DeviceKey
}

// IsMember reports whether the device is a member, by all entries of the graph.
func (g *Graph) IsMember(d ordering.DeviceKey) bool { return g.members.isMember(g.members.all, d) }

// Members returns the members, in the tentative order of their Admit entries.
func (g *Graph) Members() []Member {
	return slices.DeleteFunc(slices.Clone(g.members.known()), func(m Member) bool { return m.Former })
}

// IsAdmin reports whether the device is an administrator, by all entries of the graph.
func (g *Graph) IsAdmin(d ordering.DeviceKey) bool { return g.members.isAdmin(g.members.all, d) }

// MemberCount returns the number of members.
func (g *Graph) MemberCount() int {
	n := 0
	for _, m := range g.members.known() {
		if !m.Former {
			n++
		}
	}
	return n
}

// Known returns all devices that were ever admitted, in the same order. The caller must not
// change the list.
func (g *Graph) Known() []Member { return g.members.known() }

// Creator returns the author of the genesis entry; zero if the graph is empty.
func (g *Graph) Creator() ordering.Origin { return g.members.creator }

// MembersVersion returns a number that changes whenever Members or Known may change.
func (g *Graph) MembersVersion() int { return len(g.members.list) }

// Admissions returns the Admit entries that introduce a member
// (docs/protocol.md#introductions), at most limit: its own is the last, before it stands that
// of the member who admitted it, and so on. The creator has none. For a mailbox, the last is the decision that added it.
func (g *Graph) Admissions(d ordering.DeviceKey, limit int) []ordering.Ref {
	if f := g.members.newest(g.members.all, ordering.Mailbox, d); f != nil && g.IsMailbox(d) {
		return append(g.members.admissions(f.author, limit-1), f.ref())
	}
	return g.members.admissions(d, limit)
}

// EverWent reports whether a device has left or was removed at some time.
func (g *Graph) EverWent(d ordering.DeviceKey) bool {
	return slices.ContainsFunc(g.members.about[d], func(i int) bool { return g.members.list[i].removes() || g.members.list[i].kind == ordering.KindLeave })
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

// Invite is an invite that was not ended and is not used up. Its time may be over.
type Invite struct {
	ordering.Invite
	By   ordering.DeviceKey
	Used uint32
}

// Invites returns the invites that were not ended and are not used up, also those whose time
// is over, in the tentative order of their entries.
func (g *Graph) Invites() []Invite { return g.members.openInvites() }

// InviteProblem says why a member may not admit a device by an invite.
type InviteProblem string

// The problems. They are also sent to joiners.
const (
	UnknownInvite InviteProblem = "unknown-invite"
	Revoked       InviteProblem = "revoked"
	Expired       InviteProblem = "expired"
	UsedUp        InviteProblem = "used-up"
	Removed       InviteProblem = "removed"       // the device was removed, and the creator has not made the invite after that
	NeedsCreator  InviteProblem = "needs-creator" // an administrator can admit the device by this invite, and nobody else
	Full          InviteProblem = "full"
	TooOften      InviteProblem = "too-often" // the device has left and returned MaxReturns times
)

// CheckInvite returns why a member may not admit a device by an invite now; "" if it may.
func (g *Graph) CheckInvite(key ordering.InviteKey, by, d ordering.DeviceKey, nowMS int64) InviteProblem {
	if p := g.members.checkInvite(g.members.all, key, by, d, nowMS); p != "" {
		return p
	}
	if g.members.bringsTooMany(g.members.all, key, by, d) {
		return UsedUp
	}
	return ""
}
