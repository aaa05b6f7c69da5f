package control

import (
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"tertulia/ordering"
	"tertulia/ordering/mutant"
)

const (
	maxFeed    = 64 << 10  // bytes of records in one Feed; a larger record goes alone
	maxBacklog = 256 << 10 // bytes of records that are worth feeding: the observer gets their entries anyway
)

// FeedsSnapshot reports whether Feed answers with a snapshot: the records after peerCommit are compacted, or
// they are several and long.
func (l *Log) FeedsSnapshot(peerCommit uint64) bool {
	if _, ok := l.store.termOf(peerCommit); !ok {
		return true
	}
	applied := min(l.lin, l.store.last())
	if peerCommit >= applied {
		return false
	}
	fit, err := l.store.Entries(peerCommit+1, applied+1, maxBacklog)
	return err == nil && peerCommit+uint64(len(fit)) < applied
}

// Feed returns a message with the committed records after peerCommit, for an observer that has
// the log up to there (P5), and the index of the last one. The message may have a snapshot
// instead. Without news, it is nil.
func (l *Log) Feed(peerCommit uint64) (data []byte, upTo uint64) {
	st := l.node.BasicStatus()
	commit := min(l.commitIndex(), l.tail.from-1) // raft is about to replace the records behind these
	if l.cfg.Mutant == mutant.FeedUncommitted {
		commit = l.store.last()
	}
	if peerCommit >= commit || st.GetTerm() == 0 {
		return nil, 0
	}
	m := &raftpb.Message{Type: raftpb.MsgApp.Enum(), Term: new(st.GetTerm())}
	if l.FeedsSnapshot(peerCommit) {
		s, ok := l.snapshot()
		if !ok || s.Index <= peerCommit {
			return nil, 0
		}
		m.Type, m.Snapshot = raftpb.MsgSnap.Enum(), &raftpb.Snapshot{Data: encodeSnapshot(s)}
		return encodeMessage(l.cfg.Self, m, true), s.Index
	}
	entries, err := l.store.Entries(peerCommit+1, commit+1, maxFeed)
	if err != nil {
		return nil, 0
	}
	term, _ := l.store.termOf(peerCommit)
	m.Index, m.LogTerm, m.Entries = &peerCommit, &term, entries
	m.Commit = new(peerCommit + uint64(len(entries)))
	return encodeMessage(l.cfg.Self, m, true), m.GetCommit()
}

// Attest returns a snapshot of the committed state for an attestation (M14). It returns nil if this replica has no
// seat, or cannot make a snapshot now.
func (l *Log) Attest() []byte {
	s, ok := l.snapshot()
	if !ok || !l.conf.Seats(l.cfg.Self) || l.Outdated() {
		return nil
	}
	return encodeSnapshot(s)
}

// HoldAttested keeps a snapshot from an attestation until the caller can install it, like one that a seat holder feeds.
// The caller has verified the signer. A mailbox may replay an attestation of any age, so a snapshot that is not ahead
// of this log is ignored and raises no alarm. That includes those from before a recovery, whose terms are lower.
func (l *Log) HoldAttested(signer ordering.DeviceKey, data []byte) {
	s, err := decodeSnapshot(data)
	if err != nil || l.ended || !l.MayHaveSeat(signer) {
		return
	}
	st := l.node.BasicStatus()
	lastTerm, _ := l.tail.termOf(l.store, l.tail.last())
	if s.Index <= st.GetCommit() || s.Term < lastTerm || s.Term > st.GetTerm()+maxTermStep || l.Held() != nil && l.held.Index >= s.Index {
		return
	}
	l.held, l.heldFrom = &s, fromMailbox
}

// Ack returns a message that acknowledges the committed records to the leader; false if
// no leader is known. Send it when the leader is first heard after Open, and after
// connecting to it: a leader that has sent a snapshot waits for it.
func (l *Log) Ack() (Envelope, bool) {
	st := l.node.BasicStatus()
	to, known := l.seats.owner(st.Lead)
	if l.ended || !known || st.Lead == l.self || st.Lead == raft.None {
		return Envelope{}, false
	}
	index := min(st.GetCommit(), l.durable, l.tail.from-1)
	if l.cfg.Mutant == mutant.AckUncommitted {
		index = l.durable
	}
	m := &raftpb.Message{Type: raftpb.MsgAppResp.Enum(), To: new(st.Lead), Term: new(st.GetTerm()), Index: &index}
	return Envelope{To: to, Data: encodeMessage(l.cfg.Self, m, false)}, true
}

// snapshot makes a snapshot of the present state of the final list. This is not possible
// while the list has not reached the newest change of seats, since the receiver might
// have no seat in the snapshot (P13).
func (l *Log) snapshot() (Snapshot, bool) {
	index, state := l.cfg.State()
	conf, old := l.conf, index < l.confApplied
	if old && l.cfg.Mutant != mutant.SnapshotOldConf || index > l.applied || len(conf.Voters) == 0 {
		return Snapshot{}, false
	}
	//exhaustive:ignore
	switch l.cfg.Mutant {
	case mutant.SnapshotAhead:
		index = min(index+1, l.applied)
	case mutant.SnapshotBehind:
		index = max(index-1, l.store.index)
	}
	term, ok := l.store.termOf(index)
	if !ok || term == 0 {
		return Snapshot{}, false
	}
	return Snapshot{Index: index, Term: term, Conf: encodeConf(conf), State: state}, true
}

// Held returns a snapshot that was received and can be installed when the entries are
// here (P8); nil if there is none. Raft never sees it: the caller installs it on the disk
// and opens a new Log.
func (l *Log) Held() *Snapshot {
	if l.held == nil {
		return nil
	}
	term, ok := l.tail.termOf(l.store, l.held.Index)
	if l.held.Index <= l.node.BasicStatus().GetCommit() || ok && term == l.held.Term {
		l.held = nil // the log has reached it without it
	}
	return l.held
}

// Installed ends the Log and returns what the disk must have after s is installed. If the
// log agrees with s, its later records stay, since the leader may count on their
// acknowledgements.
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
	if t, ok := l.store.termOf(s.Index); ok && t == s.Term && l.cfg.Mutant != mutant.DropAcknowledged {
		for i := s.Index + 1; i <= l.store.last(); i++ {
			saved.Log = append(saved.Log, recordOf(l.store.at(i)))
		}
		saved.Hard.Commit = max(s.Index, min(st.GetCommit(), l.store.last()))
	}
	return saved
}

// installNow is the mistake mutant.InstallAtOnce.
func (l *Log) installNow(s Snapshot) {
	saved := l.Installed(s)
	fresh, err := Open(l.cfg, saved)
	if err != nil {
		l.ended = false
		return
	}
	*l = *fresh
	l.store.make = l.snapshot
	l.pending = saved.Replace()
}
