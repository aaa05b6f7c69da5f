package election

import "time"

// deposeAfter is how long a leader that is no longer a member has to transfer leadership before it is deposed
// (B13).
const deposeAfter = time.Second

// trackFormer records when a former member began to lead. A period without a leader does not reset the time,
// because the former member may win again.
func (b *Bully) trackFormer(s *Input) {
	switch l := s.voter(s.Leader); {
	case l == nil:
	case !l.Former:
		b.formerLeaderSince = time.Time{}
	case b.formerLeaderSince.IsZero():
		b.formerLeaderSince = s.Now
	}
}

// depose forces an election if a former member fails to give up leadership (B13). Voters try in descending
// order of rank, two campaign timeouts apart.
func (b *Bully) depose(s *Input, self *Voter) {
	leader := s.voter(s.Leader)
	formerLeads := leader != nil && leader.Former
	if !formerLeads {
		return
	}
	if self.Former || !self.Eligible || b.cfg.mutantFollowsFormer() {
		return
	}
	campaignTimeout := campaignWait + 4*b.rtt(s)
	wait := deposeAfter + ReplyLag(b.rtt(s)) + time.Duration(2*b.above(s))*campaignTimeout
	if !s.Now.Before(b.formerLeaderSince.Add(wait)) {
		b.formerLeaderSince = s.Now
		b.act(Depose{})
	}
	b.wakeAt(b.formerLeaderSince.Add(wait))
}
