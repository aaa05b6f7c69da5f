package control

import (
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"tertulia/ordering"
)

// Attest returns a snapshot of the committed state for an attestation (P15). It returns nil if this replica has no
// seat, or cannot make a snapshot now.
func (l *Log) Attest() []byte {
	s, ok := l.snapshot()
	if !ok || !l.conf.Seats(l.cfg.Self) || l.Outdated() {
		return nil
	}
	return encodeSnapshot(s)
}

// HoldAttested keeps a snapshot from an attestation until the caller can install it, like one that a seat holder feeds.
// The caller has verified the signer. The sender may replay an attestation of any age, so a snapshot that is not ahead
// of this log is ignored and raises no alarm. That includes those from before a recovery, whose terms are lower.
func (l *Log) HoldAttested(signer ordering.DeviceKey, data []byte) {
	s, err := decodeSnapshot(data)
	if err != nil || l.ended || !l.MayHaveSeat(signer) {
		return
	}
	st := l.node.BasicStatus()
	if l.hasRecordOf(s) && s.Index > st.GetCommit() {
		l.commitUpTo(s, st)
		return
	}
	lastTerm, _ := l.tail.termOf(l.store, l.tail.last())
	isAhead := s.Index > st.GetCommit() && s.Term >= lastTerm
	if !isAhead || s.Term > st.GetTerm()+maxTermStep {
		return
	}
	if l.Held() != nil && l.held.Index >= s.Index {
		return
	}
	l.held, l.heldFrom = &s, fromAttestation
}

// DropAttested discards the snapshot that [Log.HoldAttested] keeps, if any.
func (l *Log) DropAttested() {
	if l.heldFrom == fromAttestation {
		l.held = nil
	}
}

// AttestedSnapshot decodes what [Log.Attest] returned.
func AttestedSnapshot(data []byte) (Snapshot, error) { return decodeSnapshot(data) }

// Includes reports whether this log has committed the last record that s covers. Both then belong to the same history,
// which need not be so across a recovery (P11).
func (l *Log) Includes(s Snapshot) bool { return l.hasRecordOf(s) && s.Index <= l.commitIndex() }

// hasRecordOf reports whether this log has the last record that s covers, committed or not.
func (l *Log) hasRecordOf(s Snapshot) bool {
	term, ok := l.tail.termOf(l.store, s.Index)
	return ok && term == s.Term
}

// commitUpTo commits the records that s covers, which must be in this log. It acts like a Feed without records.
func (l *Log) commitUpTo(s Snapshot, st raft.BasicStatus) {
	// No replica has this id, so Raft's reply is dropped.
	const nobody = 1 << 63
	l.stepApp(&message{fed: true, Message: &raftpb.Message{
		Type:    raftpb.MsgApp.Enum(),
		From:    new(uint64(nobody)),
		To:      &l.self,
		Term:    new(st.GetTerm()),
		Index:   &s.Index,
		LogTerm: &s.Term,
		Commit:  &s.Index,
	}}, st)
}
