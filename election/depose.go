package election

import (
	"time"

	"tertulia/ordering/mutant"
)

// deposeAfter is how long a former member may lead, so that it can hand over by itself (B13).
const deposeAfter = time.Second

// trackFormer notes since when a former member leads. A time without a leader does not
// count as a break: the former member may win again.
func (b *Bully) trackFormer(s *Scene) {
	switch l := s.voter(s.Leader); {
	case l == nil:
	case !l.Former:
		b.formerLeads = time.Time{}
	case b.formerLeads.IsZero():
		b.formerLeads = s.Now
	}
}

// depose takes the lead from a former member that keeps it (B13). Voters of higher rank go
// first, and each has the time of two campaigns.
func (b *Bully) depose(s *Scene, self *Voter) {
	if l := s.voter(s.Leader); l == nil || !l.Former || self.Former || !self.Eligible || b.cfg.Mutant == mutant.FollowsFormer {
		return
	}
	wait := deposeAfter + time.Duration(2*b.above(s))*(campaignWait+4*b.rtt(s))
	if !s.Now.Before(b.formerLeads.Add(wait)) {
		b.formerLeads = s.Now
		b.act(Depose{})
	}
	b.wakeAt(b.formerLeads.Add(wait))
}
