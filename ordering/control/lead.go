package control

import (
	"slices"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"tertulia/ordering"
)

// Tick advances Raft's clock by one tick. It has no effect except on the leader, so only Campaign and Depose
// start elections.
func (l *Log) Tick() {
	if l.ended || !l.leads() {
		return
	}
	l.node.Tick()
	l.ticks++
	if term := l.node.BasicStatus().GetTerm(); term != l.ledTerm {
		l.ledTerm, l.ledSince = term, l.ticks
	}
	if !l.quorumActive(l.conf.Voters) || l.conf.Joint() && !l.quorumActive(l.conf.Outgoing) {
		l.stepDown()
	}
	l.noteLead()
}

// quorumActive reports whether a majority of voters, counting the leader itself, responded within the last
// electionTicks.
func (l *Log) quorumActive(voters []ordering.Origin) bool {
	n := 0
	for _, v := range voters {
		if v == l.cfg.Self || l.ticks-max(l.answers[v].tick, l.ledSince) <= electionTicks {
			n++
		}
	}
	return 2*n > len(voters)
}

// stepDown forces the leader to step down (B11). Raft's own quorum check runs only every electionTicks and
// can take two periods to fail. Running the check twice in a row forces a failure, because the first run
// clears the record of responses.
func (l *Log) stepDown() {
	for range 2 {
		_ = l.node.Step(&raftpb.Message{Type: raftpb.MsgCheckQuorum.Enum(), From: new(raft.LocalAppendThread)})
	}
}

// Campaign starts an election. It has no effect unless this replica is a voter.
func (l *Log) Campaign() {
	if !l.ended && !l.Outdated() {
		_ = l.node.Campaign()
		l.noteLead()
	}
}

// Depose starts an election as if the leader had handed over: there is no pre-vote, and voters
// answer although they follow that leader (B13).
func (l *Log) Depose() {
	if st := l.node.BasicStatus(); !l.ended && !l.Outdated() && st.RaftState == raft.StateFollower {
		l.raftStep(&raftpb.Message{
			Type: raftpb.MsgTimeoutNow.Enum(),
			From: &st.Lead,
			To:   &l.self,
			Term: new(st.GetTerm()),
		})
	}
}

// ForgetLeader lets a follower vote for another leader.
func (l *Log) ForgetLeader() {
	if !l.ended {
		_ = l.node.ForgetLeader()
	}
}

// Transfer starts a leadership transfer to a voter. The leader rejects proposals until the transfer ends.
func (l *Log) Transfer(to ordering.Origin) {
	if !l.ended && l.leads() && l.conf.Votes(to) {
		l.node.TransferLeader(l.cfg.raftID(to))
	}
}

// Unreachable reports to Raft that a message to o could not be delivered (P13).
func (l *Log) Unreachable(o ordering.Origin) { l.node.ReportUnreachable(l.cfg.raftID(o)) }

// SnapshotFailed reports to Raft that o did not acknowledge a snapshot in time (P13).
func (l *Log) SnapshotFailed(o ordering.Origin) {
	l.node.ReportSnapshot(l.cfg.raftID(o), raft.SnapshotFailure)
	l.noteLead()
}

// Leads returns the term of this replica, and whether it leads.
func (l *Log) Leads() (term uint64, leads bool) {
	st := l.node.BasicStatus()
	return st.GetTerm(), st.RaftState == raft.StateLeader
}

func (l *Log) leads() bool { return l.node.BasicStatus().RaftState == raft.StateLeader }

// leading reports whether this replica leads and has applied a record of its own term (P6).
func (l *Log) leading() bool {
	st := l.node.BasicStatus()
	if l.ended || st.RaftState != raft.StateLeader {
		return false
	}
	term, ok := l.store.termOf(st.Applied)
	return ok && term == st.GetTerm()
}

// Propose appends a command to the log if this replica is the leader. If it returns false, nothing was
// appended.
func (l *Log) Propose(c ordering.Command) bool {
	if !l.leading() && (!l.cfg.mutantProposeEarly() || !l.leads()) {
		return false
	}
	data := ordering.EncodeCommand(c)
	if len(data) > maxRecord {
		return false
	}
	return l.propose(data)
}

// ProposeEmpty appends an empty record. Raft leaves a joint configuration only when a record is
// applied (P13).
func (l *Log) ProposeEmpty() bool {
	if !l.leading() {
		return false
	}
	return l.propose(nil)
}

func (l *Log) propose(data []byte) bool {
	ok := l.node.Propose(data) == nil
	if ok {
		l.proposed++
	}
	l.noteLead()
	return ok
}

// ProposeChange appends a Raft membership change. It returns false if the change is not valid, another
// one is pending, or this replica does not lead. The change is done when Status has it in Conf
// and ConfPending is false (P13).
func (l *Log) ProposeChange(c Change) bool {
	if !l.leading() || l.confPending() && !l.cfg.mutantCountUnapplied() {
		return false
	}
	if _, err := l.conf.next(l.cfg, c); err != nil || c.size() == 0 {
		return false
	}
	l.sign(&c)
	l.proposing = l.node.ProposeConfChange(raftChange(l.cfg, c)) == nil
	l.proposed++
	l.noteLead()
	return l.proposing
}

// confPending reports whether a Raft membership change is not applied yet, or the configuration is
// joint.
func (l *Log) confPending() bool {
	return l.proposing || l.confLast > l.node.BasicStatus().Applied || l.conf.Joint()
}

// Unseated reports whether a peer's status shows that our leader, which is being removed from the voters, has
// stepped down. A removed leader does not start an election and its last commit may have been lost, so
// followers must detect this themselves (B4).
func (s *Status) Unseated(of *ordering.ReplicaStatus) bool {
	led := of.Origin == s.Leader && of.Term == s.Term && of.LastTerm == of.Term
	steppedDown := led && of.Leader != of.Origin
	return steppedDown && s.Role == Follower && !slices.Contains(s.Conf.Voters, s.Leader)
}
