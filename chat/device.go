package chat

import (
	"slices"
	"time"
)

// Limits of linked devices.
const (
	MaxDevices   = 8                // of one person
	LinkCodeLife = 10 * time.Minute // a link code is good for so long, and once
)

// Device is one of the computers on which the person of a node has their conversations.
type Device struct {
	Name   string // its node id
	PeerID string
	Self   bool
	Online bool
	Linked time.Time // zero for a device that was never linked
}

// IsLastAdmin reports whether other people are among members, and none of them is an administrator while this node is.
// The person's linked devices do not count, because they leave a room together with this node.
func IsLastAdmin(members []Member) bool {
	persons := ByPerson(members)
	return len(persons) > 1 && !slices.ContainsFunc(persons, func(m Member) bool { return m.Self != (m.Admin > 0) })
}

// ByPerson returns members with the linked devices of each person as one. That one is online, or an
// administrator, if any of them is.
func ByPerson(members []Member) []Member {
	var list []Member
	for _, m := range members {
		i := slices.IndexFunc(list, func(first Member) bool { return m.LinkedTo != "" && first.PeerID == m.LinkedTo })
		if i < 0 {
			list = append(list, m)
			continue
		}
		first := &list[i]
		if m.Self { // it has only its own rights
			first.Self, first.Admin, first.Fingerprint = true, m.Admin, m.Fingerprint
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
