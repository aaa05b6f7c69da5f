package room

import (
	"slices"

	"tertulia/ordering"
	"tertulia/ordering/dag"
)

// AwaitMember marks the disk of a sole voter as a copy that may be out of date. It suits a replica that writes no
// entries; others take a new instance and set [Config.Predecessor]. The replica then starts no
// election until a member has reported its record of our progress, unless there is no other member. New terms
// and epochs would otherwise conceal the rollback (docs/protocol/entries.md#set-back). Call it after Resume and
// before the first Ready.
func (c *Core) AwaitMember() {
	if c.finality != nil && !c.cfg.mutantCopyLeads() {
		c.finality.checkedBy = make(map[ordering.DeviceKey]bool)
	}
}

// awaitsMember reports whether the wait started by AwaitMember is still in effect. A designated voter waits
// for every member (M13), because any one of them may be the only witness of entries that the original made
// final.
func (f *finality) awaitsMember() bool {
	if f.checkedBy == nil {
		return false
	}
	for d, p := range f.peers.connected {
		if p.handshakeDone {
			f.checkedBy[d] = true
		}
	}
	self := f.cfg.Self.Device
	waits := slices.ContainsFunc(f.graph.Members(), func(m dag.Member) bool {
		return m.Device != self && !f.checkedBy[m.Device]
	})
	needsEveryMember := f.wasMailbox(self) || slices.Contains(f.graph.Settlers(), self)
	if !needsEveryMember || f.cfg.mutantCopySettles() {
		waits = waits && len(f.checkedBy) == 0
	}
	if !waits {
		f.checkedBy = nil
	}
	return waits
}

// lostRecords reports whether, during AwaitMember, a peer has committed records that our copied disk lacks.
// Only the original can have created them. The unsigned claim is trusted here, because the signed hard state
// may not cover the last records.
func (f *finality) lostRecords(s *ordering.ReplicaStatus) bool {
	return f.awaitsMember() && s.Commit > f.status.LastIndex
}

// anyHandshakeDone reports whether any connected peer has completed the status handshake.
func (ps *peers) anyHandshakeDone() bool {
	for _, p := range ps.connected {
		if p.handshakeDone {
			return true
		}
	}
	return false
}
