package room

import (
	"cmp"
	"slices"

	"tertulia/ordering"
	"tertulia/ordering/dag"
)

// A mailbox is a replica that stores and forwards entries but writes none. It can be designated as a voter
// (docs/protocol/mailboxes.md#mailboxes).

// isReplica reports whether d is a member or mailbox, and so should receive the room's entries and records (M1).
func (s *shared) isReplica(d ordering.DeviceKey) bool {
	return s.graph.IsMember(d) || s.graph.IsMailbox(d) && !s.cfg.mutantMailboxUnserved()
}

// wasMailbox reports whether a device is a mailbox, or a former one.
func (s *shared) wasMailbox(d ordering.DeviceKey) bool {
	return slices.ContainsFunc(s.graph.Mailboxes(), func(b dag.Mailbox) bool { return b.Device == d })
}

// settlers returns the designated voters. It omits the local device if that is known to have been removed
// (M5).
func (ps *peers) settlers() []ordering.DeviceKey {
	list := ps.graph.Settlers()
	if self := ps.cfg.Self.Device; slices.Contains(list, self) && ps.former(self) {
		return slices.DeleteFunc(slices.Clone(list), func(d ordering.DeviceKey) bool { return d == self })
	}
	return list
}

// mayVote reports whether the rules of the room let a device vote (M3, H5).
func (ps *peers) mayVote(d ordering.DeviceKey) bool {
	settlers := ps.settlers()
	switch {
	case slices.Contains(settlers, d):
		return true
	case len(settlers) > 0 && !ps.cfg.mutantMembersVote():
		return false
	}
	return ps.mayTakePart(d) && (!ps.wasMailbox(d) || ps.cfg.mutantMailboxVotes())
}

// nextMode returns the mode for the next epoch: Leader if a mailbox has a seat or is designated to vote (M4),
// and otherwise the requested mode.
func (l *ledger) nextMode() ordering.Mode {
	orders := func(b dag.Mailbox) bool {
		return l.peers.hasSeat(b.Device) || slices.Contains(l.graph.Settlers(), b.Device)
	}
	if slices.ContainsFunc(l.graph.Mailboxes(), orders) && !l.cfg.mutantMailboxWithoutLeader() {
		return ordering.Leader
	}
	return cmp.Or(l.list.AskedMode(), l.initialMode)
}

// waitsForLeader reports whether v is a mailbox that cannot get a seat until the room switches to leader mode
// (M4).
func (l *ledger) waitsForLeader(v ordering.Origin) bool {
	return l.isLamport() && l.wasMailbox(v.Device) && !l.cfg.mutantMailboxWithoutLeader()
}

// mailboxes returns how many of the connected peers are mailboxes.
func (ps *peers) mailboxes() (n int) {
	for _, b := range ps.graph.Mailboxes() {
		if ps.connected[b.Device] != nil {
			n++
		}
	}
	return n
}
