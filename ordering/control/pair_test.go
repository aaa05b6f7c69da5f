package control

import (
	"slices"
	"testing"
)

// deliver hands r the queued messages that are addressed to it, and handles its Readys.
func (c *cluster) deliver(r *replica) {
	c.t.Helper()
	c.queue = slices.DeleteFunc(c.queue, func(p packet) bool {
		if p.to == r.self {
			if err := r.log.Step(p.from, p.data); err != nil {
				c.t.Fatal(err)
			}
		}
		return p.to == r.self
	})
	c.drain(r)
}

// settled returns voters whose first one leads, and which have all committed one record of its term.
func settled(t *testing.T, count byte) (*cluster, []*replica) {
	c := newCluster(t, 1)
	voters := c.voters(count)
	c.elect(voters[0])
	voters[0].log.Propose(command(1))
	c.run()
	return c, voters
}

func hasCommittedAll(r *replica) bool { return r.log.Status().Commit == r.log.Status().LastIndex }

func TestFollowerCommitsWithoutLeadersNoticeOnlyIfTwoVotersAreAMajority(t *testing.T) {
	for count, want := range map[byte]bool{2: true, 3: true, 4: false, 5: false} {
		c, voters := settled(t, count)
		voters[0].log.Propose(command(2))
		c.drain(voters[0])
		c.deliver(voters[1])
		if got := hasCommittedAll(voters[1]); got != want {
			t.Errorf("%d voters: committed before the leader: %t", count, got)
		}
	}
}

func TestALearnerWaitsForTheLeadersCommit(t *testing.T) {
	c, voters := settled(t, 3)
	learner := c.add(member(4), Found(testRoom, member(1), []byte("founded")))
	voters[0].log.ProposeChange(Change{Learn: members(4)})
	c.run()
	c.tick(3)
	voters[0].log.Propose(command(2))
	c.drain(voters[0])
	c.deliver(learner)
	if learner.log.Status().LastIndex != voters[0].log.Status().LastIndex || hasCommittedAll(learner) {
		t.Errorf("the learner has %+v", learner.log.Status())
	}
}

func TestAVoterWaitsForTheLeadersCommitWhileTheSeatsChange(t *testing.T) {
	for _, apart := range []bool{false, true} {
		c, voters := settled(t, 3)
		leader, follower := voters[0], voters[1]
		before := follower.log.Status().Commit
		leader.log.ProposeChange(Change{Remove: members(3)})
		if c.drain(leader); apart {
			c.deliver(follower)
		}
		leader.log.Propose(command(2))
		c.drain(leader)
		c.deliver(follower)
		if st := follower.log.Status(); st.Commit != before || st.LastIndex != before+2 {
			t.Errorf("apart %t: the follower has committed %d of %d records, want %d", apart, st.Commit, st.LastIndex, before)
		}
		if c.run(); !hasCommittedAll(follower) { // without a tick
			t.Errorf("apart %t: the leader does not announce the commit", apart)
		}
	}
}

func TestCommitAmongThreeVotersTakesFourMessages(t *testing.T) {
	c, voters := settled(t, 3)
	before := c.steps
	voters[0].log.Propose(command(2))
	c.run()
	if sent := c.steps - before; sent != 4 || slices.ContainsFunc(voters, func(r *replica) bool { return !hasCommittedAll(r) }) {
		t.Errorf("%d messages, or a voter has not committed the record", sent)
	}
}

// An older version acknowledges without the hint, and depends on the leader's notice.
func TestLeaderSendsCommitNoticeToVoterWithoutCommitHint(t *testing.T) {
	c, voters := settled(t, 3)
	leader, older := voters[0], voters[1]
	leader.log.Propose(command(2))
	c.drain(leader)
	c.deliver(older)
	for _, p := range c.queue {
		if p.from == older.self.Device {
			clear(p.data[len(p.data)-16:]) // the hint and its term
		}
	}
	c.deliver(leader)
	if !hasCommittedAll(leader) || !slices.ContainsFunc(c.queue, func(p packet) bool { return p.to == older.self }) {
		t.Error("the leader sends no notice of the commit")
	}
}
