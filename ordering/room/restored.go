package room

import (
	"tertulia/ordering"
	"tertulia/ordering/mutant"
)

// AwaitMember tells the only voter that its disk is a copy, which may be older than what it has promised since. It
// then stands for no election until a member has told what it remembers, or it has no other member. Otherwise it
// would begin new terms and epochs, which hide that it was set back (docs/protocol.md#set-back).
// It is called after Resume, before the first Ready.
func (c *Core) AwaitMember() {
	if c.finality != nil && c.cfg.Mutant != mutant.CopyLeads {
		c.finality.unchecked = true
	}
}

// awaitsMember reports whether the wait of AwaitMember goes on.
func (f *finality) awaitsMember() bool {
	f.unchecked = f.unchecked && f.graph.MemberCount() > 1 && !f.peers.metAny()
	return f.unchecked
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
