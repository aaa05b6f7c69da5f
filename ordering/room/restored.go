package room

import (
	"slices"

	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/ordering/mutant"
)

// AwaitMember tells the only voter that its disk is a copy, which may be older than what it has promised since. It
// then stands for no election until a member has told what it remembers, or it has no other member. Otherwise it
// would begin new terms and epochs, which hide that it was set back (docs/protocol.md#set-back).
// It is called after Resume, before the first Ready.
func (c *Core) AwaitMember() {
	if c.finality != nil && c.cfg.Mutant != mutant.CopyLeads {
		c.finality.checkedBy = make(map[ordering.DeviceKey]bool)
	}
}

// awaitsMember reports whether the wait of AwaitMember goes on. A device that settles the order waits for every
// member (M13): each may be the only one that saw what it made final.
func (f *finality) awaitsMember() bool {
	if f.checkedBy == nil {
		return false
	}
	for d, p := range f.peers.connected {
		if p.met {
			f.checkedBy[d] = true
		}
	}
	self := f.cfg.Self.Device
	waits := slices.ContainsFunc(f.graph.Members(), func(m dag.Member) bool { return m.Device != self && !f.checkedBy[m.Device] })
	if settles := f.wasMailbox(self) || slices.Contains(f.graph.Settlers(), self); !settles || f.cfg.Mutant == mutant.CopySettles {
		waits = waits && len(f.checkedBy) == 0
	}
	if !waits {
		f.checkedBy = nil
	}
	return waits
}

// lostRecords reports whether a member has committed records that a waiting copy lacks. Only the original can
// have made them. The member's word is enough here, since pledges may not cover the last records.
func (f *finality) lostRecords(s *ordering.Standing) bool {
	return f.awaitsMember() && s.Commit > f.status.LastIndex
}

// metAny reports whether a connected member has told what it remembers of this replica.
func (ps *peers) metAny() bool {
	for _, p := range ps.connected {
		if p.met {
			return true
		}
	}
	return false
}
