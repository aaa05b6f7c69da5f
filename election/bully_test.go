package election

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/ordering"
)

var kinds = map[ordering.BullyKind]string{
	ordering.Election: "ELECTION", ordering.OK: "OK", ordering.Alive: "ALIVE",
	ordering.Coordinator: "COORDINATOR", ordering.Probe: "PROBE",
}

// script drives the Bully of one of the voters 0 to 4, mostly of voter 2, and checks
// its actions.
type script struct {
	*testing.T
	*Bully
	Input
}

func newScript(t *testing.T, self int) *script {
	s := &script{T: t, Bully: New(Config{Self: origin(self), Seed: 1})}
	s.Input = Input{Now: time.Unix(1000, 0), Term: 4, LastTerm: 4, LastIndex: 20, LeaderHeard: time.Unix(1000, 0)}
	for i := range names {
		s.Voters = append(s.Voters, Voter{
			Origin: origin(i), Rank: Rank{Name: names[i]}, Heard: true, Eligible: true,
			LastTerm: 4, LastIndex: 20, RTT: 10 * time.Millisecond,
		})
	}
	return s
}

// did checks the actions of the last call, such as "forget campaign 3<PROBE".
func (s *script) did(when, want string) {
	s.Helper()
	var did []string
	for _, a := range s.Actions() {
		switch a := a.(type) {
		case Send:
			did = append(did, fmt.Sprintf("%d<%s", index(a.To), kinds[a.Msg.Kind]))
		case Forget:
			did = append(did, "forget")
		case Campaign:
			did = append(did, "campaign")
		case Depose:
			did = append(did, "depose")
		case Transfer:
			did = append(did, fmt.Sprintf("transfer:%d", index(a.To)))
		}
	}
	if got := strings.Join(did, " "); got != want {
		s.Errorf("%s: %q, want %q", when, got, want)
	}
}

func (s *script) after(d time.Duration, want string) {
	s.Helper()
	s.Now = s.Now.Add(d)
	s.Update(s.Input)
	s.did(fmt.Sprintf("after %v", d), want)
}

func (s *script) hear(from int, k ordering.BullyKind, term uint64, want string) {
	s.Helper()
	s.Hear(s.Input, origin(from), &ordering.Bully{Kind: k, Term: term, LastTerm: 4, LastIndex: 20})
	s.did(fmt.Sprintf("%s of %d", kinds[k], from), want)
}

const round2 = "0<PROBE 1<PROBE 3<ELECTION 4<ELECTION" // a round of voter 2

func TestVoterWithLiveLeaderStartsNoElection(t *testing.T) {
	s := newScript(t, 2)
	s.Leader = origin(0) // of the lowest rank
	s.after(time.Hour, "")
	if !s.Bully.Deadline().IsZero() || s.Suspects() {
		t.Error("it has a deadline or suspects the leader")
	}
	s.hear(1, ordering.Election, 4, "1<ALIVE")
	s.hear(3, ordering.Probe, 4, "3<ALIVE")
}

func TestRelayedLeaderMessageDefersSuspicionBy500ms(t *testing.T) {
	s := newScript(t, 2)
	s.Leader = origin(4)
	s.Voters[4].Heard = false
	s.after(suspectAfter, "")
	if got := s.Bully.Deadline(); got != s.LeaderHeard.Add(suspectAfter+1) {
		t.Errorf("deadline %v", got)
	}
	s.LeaderHeard = s.Now
	s.after(suspectAfter, "")
	s.after(1, "forget "+round2)
	s.after(1, "forget") // the leader came back: forget it again
	s.LeaderHeard = s.Now
	s.after(1, "")
}

func TestElectionTargetsVotersByDescendingRankThenCampaigns(t *testing.T) {
	s := newScript(t, 2)
	s.after(0, round2)
	s.hear(3, ordering.OK, 4, "") // not the target
	s.after(70*time.Millisecond-1, "")
	s.after(1, round2) // 4 was silent for T_ok: 3 is the target
	s.hear(3, ordering.OK, 4, "")
	s.after(140*time.Millisecond-1, "")
	s.after(1, round2+" campaign") // no leader was heard for T_co
}

func TestHighestRankedVoterCampaignsAtOnceAndRetriesAfterLosing(t *testing.T) {
	s := newScript(t, 4)
	const round = "0<PROBE 1<PROBE 2<PROBE 3<PROBE campaign"
	s.after(0, round)
	s.Role = PreCandidate
	s.hear(1, ordering.Election, 4, "1<OK campaign") // it would not have voted before
	s.hear(1, ordering.Election, 4, "1<OK")          // once
	s.after(140*time.Millisecond, "")                // B6
	s.after(rankPause, round)
	s.Role = Follower // the campaign has not started yet
	s.after(1, "")
	s.Role = PreCandidate
	s.after(1, "")
	s.Role = Follower // refused
	s.after(1, "")
	s.after(rankPause, round)
}

// In a transfer, the highest votes for another. If that voter does not lead after
// T_camp, the highest campaigns.
func TestVoterDelaysCampaignAfterGrantingVote(t *testing.T) {
	s := newScript(t, 4)
	s.Leader = origin(1)
	s.after(0, "")
	s.Term, s.Leader, s.Voted = 5, ordering.Origin{}, true
	s.after(0, "")
	s.hear(2, ordering.Election, 5, "2<OK")
	s.after(campaignWait+39*time.Millisecond, "") // 4*RTT are 40 ms
	if want := s.Now.Add(time.Millisecond); !s.Bully.Deadline().Equal(want) {
		t.Errorf("deadline %v, want %v", s.Bully.Deadline(), want)
	}
	s.after(time.Millisecond, "0<PROBE 1<PROBE 2<PROBE 3<PROBE campaign")
}

func TestHighestRankedVoterCampaignsAtOnceWhenLeaderIsLost(t *testing.T) {
	s := newScript(t, 4)
	s.Leader, s.Voted = origin(1), true
	s.after(0, "")
	s.Leader = ordering.Origin{}
	s.after(time.Minute, "0<PROBE 1<PROBE 2<PROBE 3<PROBE campaign")
}

func TestVoterWithStaleLogIsSkippedAsElectionTarget(t *testing.T) {
	s := newScript(t, 2)
	s.Voters[3].Eligible = false
	s.Voters[4].LastIndex = 15 // a report from before the election does not count
	s.after(0, round2)
	s.Hear(s.Input, origin(4), &ordering.Bully{Kind: ordering.Election, Term: 4, LastTerm: 4, LastIndex: 19})
	s.did("the target reports its log", round2+" campaign")
}

func TestNoCampaignStartsWithoutReachableMajority(t *testing.T) {
	s := newScript(t, 4)
	for i := range s.Voters {
		s.Voters[i].Eligible = false
		s.Voters[i].Heard = i == 4 || i == 3
	}
	const round = "0<PROBE 1<PROBE 2<PROBE 3<PROBE"
	s.after(0, round)
	s.after(electionRetryDelay-1, "")
	s.after(1, round)
}

func TestLeaderIsForgottenWhenItSendsProbeInCurrentTerm(t *testing.T) {
	s := newScript(t, 2)
	s.Leader = origin(4)
	s.hear(4, ordering.Probe, 3, "4<ALIVE") // sent before it led
	s.hear(4, ordering.Probe, 4, "forget")
}

func TestACoordinatorOfAnOlderTermIsIgnored(t *testing.T) {
	for _, c := range []struct {
		term uint64
		want string
	}{{3, round2}, {4, ""}, {5, ""}} {
		s := newScript(t, 2)
		s.after(0, round2)
		s.hear(0, ordering.Coordinator, c.term, "")
		s.after(70*time.Millisecond, c.want)
	}
}

func TestOnlyVotersCampaign(t *testing.T) {
	s := newScript(t, 2)
	s.Voters = slices.Delete(s.Voters, 2, 3)
	s.after(time.Hour, "")
	s.hear(4, ordering.Probe, 4, "")
	s = newScript(t, 2)
	s.Leader = origin(4)
	s.Hear(s.Input, ordering.Origin{Device: ordering.DeviceKey{99}}, &ordering.Bully{Kind: ordering.Probe, Term: 9})
	s.did("a stranger's probe", "")
}

func TestASoleVoterCampaignsAtOnce(t *testing.T) {
	s := newScript(t, 2)
	s.Voters = s.Voters[2:3]
	s.Voters[0].Eligible = false
	s.Woke(s.Now)
	s.after(0, "campaign")
}

func TestALeaderAnnouncesItselfOnceATerm(t *testing.T) {
	s := newScript(t, 4)
	s.Role, s.Leader = Leader, origin(4)
	s.after(0, "") // its first entry is not committed
	s.Leading = true
	s.after(1, "0<COORDINATOR 1<COORDINATOR 2<COORDINATOR 3<COORDINATOR")
	s.after(1, "")
	s.hear(2, ordering.Election, 4, "2<ALIVE")
}

// leader returns a script in which voter 2 leads and has announced it.
func leader(t *testing.T) *script {
	s := newScript(t, 2)
	s.Role, s.Leader, s.Leading = Leader, origin(2), true
	s.after(0, "0<COORDINATOR 1<COORDINATOR 3<COORDINATOR 4<COORDINATOR")
	return s
}

func TestTakeoverWaitsForHoldTimeEligibilityAndLogCatchUp(t *testing.T) {
	s := leader(t)
	s.Voters[4].CaughtUp = true
	s.after(0, "")
	s.after(5*time.Second, "")
	s.Voters[4].Eligible = false
	s.after(0, "")
	s.Voters[4].Eligible = true
	s.after(0, "")
	s.after(DefaultHold-1, "")
	s.Voters[4].CaughtUp = false // behind for a moment, under load
	s.after(1, "")
	s.Voters[4].CaughtUp, s.Busy = true, true
	s.after(lagGrace-1, "")
	s.Busy = false
	s.after(0, "transfer:4")
	s.after(2*DefaultHold-1, "") // voter 4 did not take it: again, but later
	s.after(1, "transfer:4")
}

func TestTakeoverHoldRestartsWhenVoterLags(t *testing.T) {
	s := leader(t)
	s.Voters[4].CaughtUp = true
	s.after(0, "")
	s.Voters[4].CaughtUp = false
	s.after(lagGrace+1, "")
	s.Voters[4].CaughtUp = true
	s.after(0, "")
	s.after(DefaultHold-1, "")
	s.after(1, "transfer:4")
}

func TestLowerVotersDoNotTakeOver(t *testing.T) {
	s := leader(t)
	s.Voters[0].CaughtUp, s.Voters[1].CaughtUp = true, true
	s.after(0, "")
	s.after(time.Hour, "")
}

func TestTakeoverHoldDoublesWithEachFlapUpTo10Minutes(t *testing.T) {
	s := newScript(t, 2)
	s.Leader = origin(3)
	s.after(0, "")
	want := DefaultHold
	for range 9 {
		if got := s.holdOf(origin(4), s.Now); got != want {
			t.Errorf("hold %v, want %v", got, want)
		}
		s.Voters[4].Heard = false
		s.after(time.Second, "")
		s.Voters[4].Heard = true
		s.after(time.Second, "")
		want = min(2*want, maxHold)
	}
	if got := s.holdOf(origin(4), s.Now.Add(maxHold)); got != DefaultHold {
		t.Errorf("hold after 10 steady minutes %v", got)
	}
	for i := range s.Voters { // this replica is cut off: the others did not flap
		s.Voters[i].Heard = false
	}
	s.LeaderHeard = s.Now.Add(time.Second)
	s.after(time.Second, "")
	if got := s.holdOf(origin(3), s.Now); got != DefaultHold {
		t.Errorf("hold of a voter after this replica was cut off: %v", got)
	}
}

func TestTakeoverHoldOfFlappingVoterSurvivesLeaderChanges(t *testing.T) {
	s := leader(t)
	s.Voters[4].CaughtUp = true
	for range 9 {
		s.Voters[4].Heard = false
		s.after(time.Second, "")
		s.Voters[4].Heard = true
		s.after(time.Second, "")
	}
	s.Role, s.Leading, s.Leader = Follower, false, origin(3) // another leads for a while
	s.LeaderHeard = s.Now.Add(maxHold)
	s.after(maxHold/2, "")
	s.Role, s.Leading, s.Leader = Leader, true, origin(2)
	s.after(0, "")
	if got, want := s.Bully.Deadline().Sub(s.Now), maxHold/2-time.Second; got != want { // 10 minutes after its last loss
		t.Errorf("deadline in %v, want %v", got, want)
	}
}

func TestTakeoverHoldAppliesAgainAfterLeaderStopsDraining(t *testing.T) {
	s := leader(t)
	s.Voters[4].CaughtUp = true
	s.after(0, "")
	s.after(DefaultHold-2, "")
	s.Draining = true
	s.after(0, "transfer:4")
	s.Voters[4].Heard = false
	s.after(1, "")
	s.Voters[4].Heard, s.Draining = true, false
	s.after(1, "")
	for _, left := range []time.Duration{time.Second, 0} {
		want := ""
		if left == 0 {
			want = "transfer:4"
		}
		s.after(s.Bully.Deadline().Add(-left).Sub(s.Now), want)
	}
}

func TestDrainingLeaderRetriesTransferWithNextBestVoter(t *testing.T) {
	s := leader(t)
	s.Draining, s.Voters[2].Eligible = true, false
	s.Voters[1].CaughtUp, s.Voters[0].CaughtUp = true, true
	s.Voters[3].Heard = false
	s.after(0, "transfer:1")
	s.after(transferRetry-1, "")
	s.after(1, "transfer:0")
	s.after(transferRetry, "transfer:4") // not caught up: raft waits for that
	s.after(transferRetry, "transfer:1")
}

func TestNoElectionStartsRightAfterASleep(t *testing.T) {
	s := newScript(t, 2)
	s.Leader = origin(4)
	s.after(0, "")
	s.Woke(s.Now)
	s.Voters[4].Heard = false
	s.hear(3, ordering.Probe, 4, "")
	s.after(wakePause-1, "")
	if got := s.Bully.Deadline(); got != s.Now.Add(1) {
		t.Errorf("deadline %v", got)
	}
	s.after(1, "forget "+round2)
}

func TestMemoryIsBoundedByTheNumberOfVoters(t *testing.T) {
	s := newScript(t, 2)
	s.after(0, round2)
	for i := range 1000 {
		s.Voters[4].Origin.Instance = ordering.Instance{byte(i), byte(i >> 8)}
		s.Hear(s.Input, s.Voters[4].Origin, &ordering.Bully{Kind: ordering.Election, Term: 4})
		s.Actions()
	}
	s.Actions()
	for range 1000 { // nobody calls Actions
		s.Hear(s.Input, origin(3), &ordering.Bully{Kind: ordering.Probe, Term: 4})
		s.Hear(s.Input, origin(0), &ordering.Bully{Kind: ordering.Election, Term: 4})
		s.Now = s.Now.Add(50 * time.Millisecond)
	}
	if len(s.peers) > len(names) || len(s.actions) > 5*len(names) {
		t.Errorf("%d peers, %d actions", len(s.peers), len(s.actions))
	}
}
