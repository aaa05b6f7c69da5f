package control

import (
	"slices"

	"go.etcd.io/raft/v3/raftpb"
)

// With at most three voters, the leader and one other voter are a majority. The leader has a record on disk before it
// sends it (P7), so a voter that stores the record knows that it is committed, a round trip before the leader could
// say so (P4).

// maxPairVoters is the largest number of voters of which two are a majority.
const maxPairVoters = 3

// commitAsPair raises the commit index of the leader's MsgApp m to its last record, if this replica and the leader
// together commit that record. Raft must be about to accept m. Like any commit index, the raised one takes effect in
// the Ready that also persists the records.
func (l *Log) commitAsPair(m *message) {
	records := m.GetEntries()
	if m.fed || len(records) == 0 {
		return
	}
	// As for the leader, a majority commits only a record of the current term, and with it all earlier ones.
	if last := records[len(records)-1]; last.GetTerm() == m.GetTerm() && l.isMajorityWith(m) {
		m.Commit = new(max(m.GetCommit(), last.GetIndex()))
	}
}

// isMajorityWith reports whether this replica and the sender of m are a majority of the voters, and no change of the
// voters is under way at either of them, up to the last record of m.
func (l *Log) isMajorityWith(m *message) bool {
	confSettled := l.confLast <= l.confApplied && l.confApplied <= m.GetCommit() && !l.conf.Joint()
	tailMayChangeConf := l.tail.more || l.tail.changesConf
	if !confSettled || tailMayChangeConf || slices.ContainsFunc(m.GetEntries(), changesConf) {
		return false
	}
	twoAreMajority := len(l.conf.Voters) <= l.cfg.mutatePairVoters(maxPairVoters)
	return twoAreMajority && l.conf.Votes(l.cfg.Self) && l.conf.Votes(m.from)
}

func changesConf(e *raftpb.Entry) bool { return e.GetType() == raftpb.EntryConfChangeV2 }

// reportCommit tells the leader in an acknowledgement that this replica has committed all that it acknowledges. It
// uses the hint, which Raft and older versions read only in a rejection.
func (l *Log) reportCommit(m *raftpb.Message) {
	acksCommitted := m.GetType() == raftpb.MsgAppResp && !m.GetReject() && m.GetIndex() <= l.hard.Commit
	twoAreMajority := len(l.conf.Voters) <= maxPairVoters
	if acksCommitted && twoAreMajority && l.conf.Votes(l.cfg.Self) {
		m.RejectHint = m.Index
	}
}

// reportedCommit returns the index that reportCommit put into the acknowledgement m, or 0.
func reportedCommit(m *raftpb.Message) uint64 {
	if m.GetReject() {
		return 0
	}
	return m.GetRejectHint()
}

// needsNoNotice reports whether m only announces a new commit index to a voter that commits records by itself, which
// it does once it has committed the last change of the voters. a is that voter's latest answer. Should the voter miss
// a commit nevertheless, the next record or heartbeat brings it the index.
func (l *Log) needsNoNotice(m *raftpb.Message, a answer) bool {
	onlyAnnouncesCommit := m.GetType() == raftpb.MsgApp && len(m.GetEntries()) == 0
	commitsByItself := a.committed >= max(1, l.confLast) && a.term == m.GetTerm()
	return onlyAnnouncesCommit && commitsByItself
}
