package control

import (
	"bytes"
	"errors"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"tertulia/ordering"
)

var errMessage = errors.New("control: not a message")

// maxTermStep is how far the term of a message may be above that of this replica.
const maxTermStep = 1 << 20

// Step handles a message from another replica. The caller must have authenticated the sender. Step does not
// retain data and never panics on bad input. A non-nil error is an *ordering.Refusal.
//
// The sender's Raft id is derived from its device and the instance in the message. From a sender outside the
// Conf, Step accepts only records, snapshots, heartbeats and vote requests, which are needed if the
// configuration changed while this replica was offline.
func (l *Log) Step(from ordering.DeviceKey, data []byte) error {
	if l.ended {
		return nil
	}
	if reason := l.step(from, data); reason != "" {
		return ordering.Refuse(reason, ordering.EntryID{Origin: ordering.Origin{Device: from}})
	}
	return nil
}

// step returns why the message is refused, or "".
func (l *Log) step(from ordering.DeviceKey, data []byte) ordering.Reason {
	if len(data) > ordering.MaxRaft {
		return ordering.Oversize
	}
	m, err := decodeMessage(l.cfg, from, data)
	if err != nil {
		return ordering.Malformed
	}
	if m.GetFrom() == l.self {
		return ordering.Malformed
	}
	if m.GetTo() != l.self && !(m.fed && m.GetTo() == 0) {
		return "" // addressed to another instance of this device
	}
	l.owesReply = l.owesReply || !m.fed
	st := l.node.BasicStatus()
	if m.GetTerm() == 0 || m.GetTerm() > st.GetTerm()+maxTermStep {
		return ordering.Malformed
	}
	if _, seated := l.seats.seated[m.GetFrom()]; !seated {
		//exhaustive:ignore
		switch m.GetType() {
		case raftpb.MsgApp, raftpb.MsgSnap, raftpb.MsgHeartbeat, raftpb.MsgVote, raftpb.MsgPreVote:
			l.seats.addSender(m.GetFrom(), m.from)
		case raftpb.MsgTimeoutNow:
			return ordering.NotMember
		default:
			return "" // a reply from an observer or a removed replica
		}
	}
	//exhaustive:ignore
	switch m.GetType() {
	case raftpb.MsgVote, raftpb.MsgPreVote:
		if l.Outdated() {
			return ""
		}
	case raftpb.MsgApp:
		return l.stepApp(m, st)
	case raftpb.MsgSnap:
		return l.stepSnap(m, st)
	case raftpb.MsgHeartbeat:
		if m.GetTerm() >= st.GetTerm() && m.GetCommit() > l.tail.last() {
			return ordering.Malformed
		}
	case raftpb.MsgAppResp:
		if st.RaftState != raft.StateLeader && m.GetIndex() > l.tail.last() {
			return "" // a reply to Feed from a peer that is ahead of us
		}
		// Check the index only from the current term on: our log may have been longer in an earlier term.
		beyondOurLog := m.GetTerm() >= st.GetTerm() && m.GetIndex() > l.tail.last()
		badHint := m.GetReject() && m.GetRejectHint() > m.GetIndex()
		if beyondOurLog || badHint {
			return ordering.Malformed
		}
	case raftpb.MsgTimeoutNow:
		followsAnother := st.Lead != raft.None && st.Lead != m.GetFrom()
		if m.GetTerm() > st.GetTerm() || followsAnother {
			return ordering.NotAllowed
		}
	default: // vote responses need no validation
	}
	l.noteAnswer(m)
	l.raftStep(m.Message)
	return ""
}

// answer is the term and local tick of a replica's latest response.
type answer struct {
	term, tick uint64
	committed  uint64 // the index of its last acknowledgement if it had committed that record, else 0 (P4)
}

// noteAnswer records the time of a replica's response, for the quorum check.
func (l *Log) noteAnswer(m *message) {
	//exhaustive:ignore
	switch m.GetType() {
	case raftpb.MsgAppResp, raftpb.MsgVoteResp, raftpb.MsgHeartbeatResp:
		if a := l.answers[m.from]; m.GetTerm() >= a.term {
			if m.GetType() == raftpb.MsgAppResp {
				a.committed = reportedCommit(m.Message)
			}
			l.answers[m.from] = answer{m.GetTerm(), l.ticks, a.committed}
		}
	}
}

// raftStep passes a validated message to Raft. Errors only indicate stale messages and are ignored.
func (l *Log) raftStep(m *raftpb.Message) {
	_ = l.node.Step(m)
	l.noteLead()
}

// stepApp handles a MsgApp, sent either by the leader or by a peer's Feed.
func (l *Log) stepApp(m *message, st raft.BasicStatus) ordering.Reason {
	if m.fed {
		// A leader has all committed records, unless it has missed a recovery. The only voter keeps leading after it has
		// learnt of one, because it always has a quorum.
		if st.RaftState == raft.StateLeader && !l.Outdated() {
			return ""
		}
		if m.GetCommit() < m.GetIndex()+uint64(len(m.GetEntries())) {
			return ordering.Malformed // a feed has only committed records
		}
		// A committed record is committed in every later term.
		m.Term = new(max(m.GetTerm(), st.GetTerm()))
	}
	if m.GetTerm() >= st.GetTerm() {
		if l.contradicts(m, st.GetCommit()) {
			return l.handleConflict()
		}
		if m.fed {
			l.trim(m, st.GetCommit())
		}
	}
	if l.tail.more && m.GetIndex() > l.tail.last() {
		return "" // drop it: Raft's last index is unknown until the next Ready
	}
	leads := st.RaftState == raft.StateLeader && m.GetTerm() == st.GetTerm()
	term, here := l.tail.termOf(l.store, m.GetIndex())
	followsSender := m.GetTerm() >= st.GetTerm() && !leads
	logMatches := here && term == m.GetLogTerm()
	accepted := followsSender && m.GetIndex() >= st.GetCommit() && logMatches
	if accepted {
		l.commitAsPair(m)
	}
	l.raftStep(m.Message)
	if accepted {
		l.tail.append(l.store, m.GetEntries())
	}
	if m.fed && !l.cfg.mutantFedIsFollowing() {
		l.restoreLeader(st)
	}
	return ""
}

// restoreLeader undoes a side effect of a Feed message: Raft mistakes its sender for the leader (P5). It
// restores the previous leader, or clears the leader if the term changed.
func (l *Log) restoreLeader(before raft.BasicStatus) {
	now := l.node.BasicStatus()
	switch {
	case now.Lead == before.Lead && now.GetTerm() == before.GetTerm():
	case before.Lead == raft.None || now.GetTerm() != before.GetTerm():
		_ = l.node.ForgetLeader()
	default:
		l.raftStep(&raftpb.Message{
			Type: raftpb.MsgHeartbeat.Enum(),
			From: &before.Lead,
			To:   &l.self,
			Term: new(now.GetTerm()),
		})
	}
}

// handleConflict handles a peer's conflicting committed record. After a recovery (P11) this means that the local log
// was replaced; otherwise the logs have diverged.
func (l *Log) handleConflict() ordering.Reason {
	if l.Outdated() {
		l.replaced = true
		return ""
	}
	l.diverged = true
	l.conflictAt = l.node.BasicStatus().GetCommit()
	return ordering.Fork
}

// contradicts reports whether m conflicts with locally committed records. This cannot happen between correct
// replicas (P-2).
func (l *Log) contradicts(m *message, commit uint64) bool {
	if t, ok := l.tail.termOf(l.store, m.GetIndex()); ok && m.GetIndex() <= commit && t != m.GetLogTerm() {
		return true
	}
	for _, e := range m.GetEntries() {
		i := e.GetIndex()
		if i > commit {
			return false
		}
		t, ok := l.tail.termOf(l.store, i)
		if !ok {
			continue // compacted
		}
		if t != e.GetTerm() {
			return true
		}
		if i > l.store.index && i < l.tail.from {
			if own := l.store.at(i); own.GetType() != e.GetType() || !sameRecord(own.GetData(), e.GetData()) {
				return true
			}
		}
	}
	return false
}

// sameRecord reports whether two records have the same data, apart from erased bodies. Replicas erase a deleted
// message at different times, so correct copies of a record can differ in their bytes.
func sameRecord(a, b []byte) bool {
	return bytes.Equal(a, b) || bytes.Equal(withoutBodies(a), withoutBodies(b))
}

// withoutBodies re-encodes a batch with only the headers of its entries, which include the hash of each body.
// It returns any other data unchanged.
func withoutBodies(data []byte) []byte {
	command, _ := ordering.DecodeCommand(data)
	batch, ok := command.(*ordering.Batch)
	if !ok {
		return data
	}
	for _, run := range batch.Runs {
		for i, e := range run.Entries {
			run.Entries[i] = e.Erase()
		}
	}
	return ordering.EncodeCommand(batch)
}

// trim removes already committed records from a Feed message, because Raft rejects a message that starts
// below its commit index.
func (l *Log) trim(m *message, commit uint64) {
	last := m.GetIndex() + uint64(len(m.GetEntries()))
	if m.GetIndex() >= commit || last <= commit {
		return
	}
	term, ok := l.tail.termOf(l.store, commit)
	if !ok {
		return
	}
	m.Entries = m.Entries[commit-m.GetIndex():]
	m.Index, m.LogTerm = new(commit), new(term)
}

// answerSnap acknowledges a leader's snapshot whose records are already in the local log.
func (l *Log) answerSnap(m *message) {
	if !m.fed {
		l.raftStep(&raftpb.Message{
			Type:    raftpb.MsgApp.Enum(),
			From:    m.From,
			To:      m.To,
			Term:    m.Term,
			Index:   &m.snap.Index,
			LogTerm: &m.snap.Term,
			Commit:  &m.snap.Index,
		})
	}
}

// stepSnap keeps a snapshot until the caller can install it (P8). Raft never sees it.
func (l *Log) stepSnap(m *message, st raft.BasicStatus) ordering.Reason {
	s := m.snap
	if s.Term > m.GetTerm() {
		return ordering.Malformed
	}
	if s.Index <= st.GetCommit() {
		if t, ok := l.tail.termOf(l.store, s.Index); ok && t != s.Term {
			return l.handleConflict()
		}
		l.answerSnap(m)
		return ""
	}
	from := fromLeader
	if m.fed {
		from = fromFeed
	}
	if l.held != nil && l.held.Index >= s.Index && from <= l.heldFrom {
		return ""
	}
	l.heldFrom = from
	if t, ok := l.tail.termOf(l.store, s.Index); ok && t == s.Term {
		l.answerSnap(m)
		return ""
	}
	l.held = s
	l.mutateHeldSnapshot(s)
	return ""
}
