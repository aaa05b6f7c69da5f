package chat

import (
	"slices"
	"time"
)

// Limits of linked devices.
const (
	MaxDevices   = 8                // per person
	LinkCodeLife = 10 * time.Minute // lifetime of a single-use link code
)

// Device is one of the local user's linked computers.
type Device struct {
	Name   string // its node id
	PeerID string
	Self   bool
	Online bool
	Linked time.Time // zero for a device that was never linked, or that this node knows only from a group
	// Groups says how many of the user's groups and notes the device has fetched, as far as this node knows. For this device,
	// Want also counts the direct conversations that are still loading. A group counts as fetched only with the rooms that it continues.
	Groups Progress
}

// LinkCandidate is a computer on the local network with which this one can be linked. The link is safe only if the user's
// other computer shows the same Number.
type LinkCandidate struct {
	PeerID string
	Name   string // the node id of a new computer, or the person's name on the other one; it is not verified
	Number string // six digits, with a space in the middle
	IsNew  bool   // the candidate is the new computer
}

// IsLastAdmin reports whether other people are among members, and none of them is an administrator while this node is.
// The person's linked devices do not count, because they leave a room together with this node.
func IsLastAdmin(members []Member) bool {
	persons := ByPerson(members)
	return len(persons) > 1 && !slices.ContainsFunc(persons, func(m Member) bool { return m.Self != (m.Admin > 0) })
}

// ByPerson merges each person's linked devices into one Member, which is online or an administrator if any of
// the devices is. The exception is the local node, which keeps its own rights.
func ByPerson(members []Member) []Member {
	var list []Member
	for _, m := range members {
		i := slices.IndexFunc(list, func(first Member) bool { return m.LinkedTo != "" && first.PeerID == m.LinkedTo })
		if i < 0 {
			list = append(list, m)
			continue
		}
		first := &list[i]
		if m.Self { // this node cannot use its linked devices' rights
			first.Self = true
			first.Admin = m.Admin
			first.Fingerprint = m.Fingerprint
		} else if !first.Self && m.Outranks(first) {
			first.Admin = m.Admin
		}
		if m.State == PeerConnected {
			first.State = PeerConnected
		}
		if m.Seen.After(first.Seen) {
			first.Seen = m.Seen
		}
		for _, p := range m.People {
			if !slices.ContainsFunc(first.People, func(known Person) bool { return known.ID == p.ID }) {
				first.People = append(slices.Clip(first.People), p)
			}
		}
	}
	return list
}
