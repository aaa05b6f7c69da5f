package control

import (
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

const (
	maxFeed = 64 << 10 // bytes of records per Feed; a larger record is sent alone
	// maxBacklog is the backlog in bytes above which Feed sends a snapshot instead of records. The observer
	// fetches their entries anyway.
	maxBacklog = 256 << 10
)

// FeedsSnapshot reports whether Feed would send a snapshot, because the records after peerCommit are
// compacted, or there are several and they exceed maxBacklog.
func (l *Log) FeedsSnapshot(peerCommit uint64) bool {
	if _, ok := l.store.termOf(peerCommit); !ok {
		return true
	}
	applied := min(l.listApplied, l.store.last())
	if peerCommit >= applied {
		return false
	}
	fit, err := l.store.Entries(peerCommit+1, applied+1, maxBacklog)
	return err == nil && peerCommit+uint64(len(fit)) < applied
}

// Feed builds a message for an observer, a member outside the Raft group (P5). It contains the committed
// records after peerCommit, or a snapshot, and upTo is the last index covered. data is nil if there is
// nothing to send.
func (l *Log) Feed(peerCommit uint64) (data []byte, upTo uint64) {
	st := l.node.BasicStatus()
	commit := min(l.commitIndex(), l.tail.from-1) // exclude records that Raft is about to overwrite
	commit = l.mutateFeedLimit(commit)
	if peerCommit >= commit || st.GetTerm() == 0 {
		return nil, 0
	}
	m := &raftpb.Message{Type: raftpb.MsgApp.Enum(), Term: new(st.GetTerm())}
	if l.FeedsSnapshot(peerCommit) {
		s, ok := l.snapshot()
		if !ok || s.Index <= peerCommit {
			return nil, 0
		}
		m.Type = raftpb.MsgSnap.Enum()
		m.Snapshot = &raftpb.Snapshot{Data: encodeSnapshot(s)}
		return encodeMessage(l.cfg.Self, m, true), s.Index
	}
	entries, err := l.store.Entries(peerCommit+1, commit+1, maxFeed)
	if err != nil {
		return nil, 0
	}
	term, _ := l.store.termOf(peerCommit)
	m.Index, m.LogTerm = &peerCommit, &term
	m.Entries = entries
	m.Commit = new(peerCommit + uint64(len(entries)))
	return encodeMessage(l.cfg.Self, m, true), m.GetCommit()
}

// Ack returns a message that acknowledges the committed records to the leader, or false if no leader is
// known. Send it on first contact with the leader after Open and after each reconnect, because a leader that
// sent a snapshot waits for this reply. An outdated log sends none, because the leader may have other records at the same
// indexes, and would give a vote to a replica that is about to start over (P11).
func (l *Log) Ack() (Envelope, bool) {
	st := l.node.BasicStatus()
	to, known := l.seats.owner(st.Lead)
	followsLeader := known && st.Lead != l.self && st.Lead != raft.None
	if l.ended || !followsLeader || l.Outdated() {
		return Envelope{}, false
	}
	index := min(st.GetCommit(), l.durable, l.tail.from-1)
	index = l.mutateAckIndex(index)
	m := &raftpb.Message{Type: raftpb.MsgAppResp.Enum(), To: new(st.Lead), Term: new(st.GetTerm()), Index: &index}
	return Envelope{To: to, Data: encodeMessage(l.cfg.Self, m, false)}, true
}

// snapshot captures the current state of the final list. It fails until the list has applied the latest
// configuration change, because the receiver might otherwise be missing from the snapshot's configuration
// (P13).
func (l *Log) snapshot() (Snapshot, bool) {
	index, state := l.cfg.State()
	conf := l.conf
	predatesConf := index < l.confApplied && !l.cfg.mutantSnapshotOldConf()
	if predatesConf || index > l.applied || len(conf.Voters) == 0 {
		return Snapshot{}, false
	}
	index = l.mutateSnapshotIndex(index)
	term, ok := l.store.termOf(index)
	if !ok || term == 0 {
		return Snapshot{}, false
	}
	return Snapshot{Index: index, Term: term, Conf: encodeConf(conf), State: state}, true
}

// Held returns the received snapshot that is waiting for its entries to be fetched, or nil (P8). The snapshot
// is never passed to Raft: the caller writes it to disk and opens a new Log.
func (l *Log) Held() *Snapshot {
	if l.held == nil {
		return nil
	}
	term, ok := l.tail.termOf(l.store, l.held.Index)
	if l.held.Index <= l.node.BasicStatus().GetCommit() || ok && term == l.held.Term {
		l.held = nil // the log caught up, so the snapshot is not needed
	}
	return l.held
}

// DropHeld discards the snapshot that [Log.Held] returns. A later one of the same index can then take its place.
func (l *Log) DropHeld() { l.held = nil }

// Installed closes the Log and returns the state to persist in order to install s. If the log matches s, the
// records after s are kept, because the leader may rely on their acknowledgement.
func (l *Log) Installed(s Snapshot) Saved {
	l.ended = true
	st := l.node.BasicStatus()
	saved := Saved{
		Hard:        Hard{Term: max(st.GetTerm(), s.Term), Commit: s.Index},
		Snapshot:    s,
		RaftApplied: s.Index,
		Conf:        s.Conf,
		LinApplied:  s.Index,
	}
	if saved.Hard.Term == st.GetTerm() {
		saved.Hard.Vote = st.GetVote()
	}
	if t, ok := l.store.termOf(s.Index); ok && t == s.Term && !l.cfg.mutantDropAcknowledged() {
		for i := s.Index + 1; i <= l.store.last(); i++ {
			saved.Log = append(saved.Log, recordOf(l.store.at(i)))
		}
		saved.Hard.Commit = max(s.Index, min(st.GetCommit(), l.store.last()))
	}
	return saved
}
