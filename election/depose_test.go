package election

import (
	"testing"
	"time"
)

func TestVotersDeposeLeaderThatIsNoLongerAMemberInRankOrder(t *testing.T) {
	const turn = 280 * time.Millisecond // 2 T_camp
	for self, wait := range map[int]time.Duration{3: deposeAfter, 2: deposeAfter + turn, 0: deposeAfter + 3*turn} {
		s := newScript(t, self)
		s.Leader = origin(4)
		s.after(time.Hour, "")
		s.Voters[4].Former = true
		s.after(0, "")
		if got := s.Bully.Deadline().Sub(s.Now); got != wait {
			t.Errorf("voter %d waits for %v, want %v", self, got, wait)
		}
		for range 2 { // the first try is lost
			s.after(wait-1, "")
			s.after(1, "depose")
		}
		s.Leader = origin(1)
		s.after(time.Hour, "")
	}
}

func TestFormerOrIneligibleVoterDoesNotDeposeLeader(t *testing.T) {
	for _, unfit := range []func(*Voter){func(v *Voter) { v.Former = true }, func(v *Voter) { v.Eligible = false }} {
		s := newScript(t, 3)
		s.Leader, s.Voters[4].Former = origin(4), true
		unfit(&s.Voters[3])
		s.after(0, "")
		s.after(time.Hour, "")
	}
}

func TestAFormerMemberRanksLowest(t *testing.T) {
	s := newScript(t, 3)
	s.Voters[4].Former = true
	s.after(0, "0<PROBE 1<PROBE 2<PROBE 4<PROBE campaign")
}

func TestALeaderNeverHandsOverToAFormerMember(t *testing.T) {
	s := newScript(t, 3)
	s.Role, s.Leader = Leader, origin(3)
	s.Leading, s.announcedTerm = true, s.Term
	s.Voters[4].Former, s.Voters[4].CaughtUp = true, true
	s.after(0, "")
	s.after(time.Hour, "")
	s.Draining = true
	s.after(0, "transfer:2") // though only 4 is caught up
}
