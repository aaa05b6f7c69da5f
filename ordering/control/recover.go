package control

import (
	"cmp"
	"encoding/binary"
	"slices"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"tertulia/ordering"
)

// recoverTerms is how far a recovery raises the term. The lost voters may still be holding elections
// elsewhere, and the gap keeps two leaders from sharing a term.
const recoverTerms = 1 << 16

// Recover forces this replica to become the only voter after the quorum is lost (P11). Only the creator or a
// device accepted by Config.IsFounder may do so. heard is the highest term reported by peers, and next is an
// Epoch to open immediately, or nil.
//
// The resulting records appear in the next Ready. Recover returns false if it cannot proceed yet, because a
// Ready is outstanding or committed records are unapplied. The first call may itself commit more records and
// so need a retry.
func (l *Log) Recover(heard uint64, next *ordering.Epoch) bool {
	return l.recover(seizure{heard: heard, next: next})
}

// RecoverWithoutUnapplied works like [Log.Recover], and also voids the committed records that the final list has not
// applied, because the entries that they need are lost. It returns those records as they are afterwards. Replicas that
// have committed one of them must start over.
func (l *Log) RecoverWithoutUnapplied(heard uint64, next *ordering.Epoch) (voided []Committed, ok bool) {
	l.held = nil
	if !l.recover(seizure{heard: heard, next: next, voidsUnapplied: true}) {
		return nil, false
	}
	for index := l.listApplied + 1; index <= l.applied; index++ {
		voided = append(voided, committed(l.store.at(index)))
	}
	return voided, true
}

func (l *Log) recover(s seizure) bool {
	s.offset = l.termOffset()
	s.certify = func(index uint64) []VoterCertificate {
		return []VoterCertificate{l.issueCertificate(l.cfg.Self, index)}
	}
	return l.mayRecover(l.cfg.Self.Device) && l.seize(s)
}

// certifier returns the certificates for the seat that this replica gives itself with the record at index.
type certifier func(index uint64) []VoterCertificate

// seizure describes how a replica makes itself the only voter.
type seizure struct {
	heard          uint64 // the highest term that peers have reported
	offset         uint64 // added to the new term
	certify        certifier
	next           *ordering.Epoch // an Epoch to open at once, or nil
	voidsUnapplied bool
}

// seize implements Recover and Inherit.
func (l *Log) seize(s seizure) bool {
	st := l.node.BasicStatus()
	unavailable := l.ended || l.current != nil || l.Held() != nil
	appliedAll := l.applied > 0 && l.applied == st.GetCommit()
	if unavailable || !appliedAll {
		return false
	}
	if end := l.maybeCommitted(); end > st.GetCommit() && !l.cfg.mutantForgetTail() {
		l.restartRaft(Hard{Term: st.GetTerm(), Vote: l.hard.Vote, Commit: end})
		return false
	}
	term := max(s.heard, st.GetTerm()) + recoverTerms + s.offset
	if l.cfg.mutantRecoverInTerm() {
		term = max(s.heard, st.GetTerm())
	}
	records, ok := l.takeover(term, s.certify)
	if !ok {
		return false
	}
	if s.next != nil {
		at := l.applied + uint64(len(records)) + 1
		records = append(records, entryOf(Record{
			Index: at,
			Term:  term,
			Kind:  KindNormal,
			Data:  ordering.EncodeCommand(s.next),
		}))
	}
	if s.voidsUnapplied {
		records = append(l.voidUnapplied(term), records...)
	}
	l.append(records, &l.pending)
	l.restartRaft(Hard{Term: term, Vote: l.self, Commit: l.store.last()})
	return true
}

// voidUnapplied returns replacements for the committed records that the final list has not applied. Commands become
// empty records. Changes of seats stay, because they have taken effect (P12). All get the new term, by which other
// replicas notice the difference.
func (l *Log) voidUnapplied(term uint64) (records []*raftpb.Entry) {
	for index := l.listApplied + 1; index <= l.applied; index++ {
		record := recordOf(l.store.at(index))
		record.Term = term
		if record.Kind == KindNormal {
			record.Data = nil
		}
		records = append(records, entryOf(record))
	}
	return records
}

// termOffset returns a device-specific term offset, so that two devices that recover concurrently are unlikely
// to pick the same term.
func (l *Log) termOffset() uint64 {
	if d := l.cfg.Self.Device; d != l.cfg.Creator.Device {
		return uint64(binary.BigEndian.Uint16(d[:]))
	}
	return 0
}

func (l *Log) mayRecover(d ordering.DeviceKey) bool {
	return d == l.cfg.Creator.Device || l.cfg.IsFounder != nil && l.cfg.IsFounder(d)
}

// maybeCommitted returns the index of the last record that may have been committed locally. Committing a batch is
// not synced, so a power cut can lose that fact, and no quorum is left to restore it. Commits of epochs and
// configuration changes are always synced.
func (l *Log) maybeCommitted() uint64 {
	end := l.node.BasicStatus().GetCommit()
	for end < l.store.last() {
		next := committed(l.store.at(end + 1))
		if _, opens := next.Command.(*ordering.Epoch); opens || next.Conf {
			break
		}
		end++
	}
	return end
}

// restartRaft restarts the Raft node with the hard state h.
func (l *Log) restartRaft(h Hard) {
	l.hard = h
	l.pending.Hard, l.pending.Promises = new(h), true
	l.store.hard = &raftpb.HardState{Term: new(h.Term), Vote: new(h.Vote), Commit: new(h.Commit)}
	l.store.conf = l.conf.state(l.cfg)
	node, err := raft.NewRawNode(l.cfg.raft(l.self, l.store, l.applied))
	if err != nil {
		panic("control: recover: " + err.Error()) // cannot happen: the store is as valid as after a restart
	}
	l.node, l.durable = node, l.store.last()
}

// takeover returns the configuration changes that make this replica the only voter.
func (l *Log) takeover(term uint64, certify certifier) (records []*raftpb.Entry, ok bool) {
	self := l.cfg.Self
	conf := l.conf  // the configuration after the records so far
	at := l.applied // the index of the last record so far
	change := func(ch Change) bool {
		next, err := conf.next(l.cfg, ch)
		if err != nil {
			return false
		}
		typ, data, err := raftpb.MarshalConfChange(raftChange(l.cfg, ch))
		conf = next
		at++
		records = append(records, &raftpb.Entry{Index: new(at), Term: new(term), Type: typ.Enum(), Data: data})
		return err == nil
	}
	if conf.Joint() && !change(Change{}) {
		return nil, false
	}
	if !conf.Seats(self) && !change(Change{Learn: []ordering.Origin{self}}) {
		return nil, false
	}
	// The certificate needs a change of seats to carry it. An only voter, which recovers a split log, has none to make.
	// So it removes a learner, which it adds first if necessary.
	isOnlyVoter := slices.Equal(conf.Voters, []ordering.Origin{self})
	if isOnlyVoter && len(conf.Learners) == 0 {
		placeholder := self
		placeholder.Instance[0] ^= 1
		if !change(Change{Learn: []ordering.Origin{placeholder}}) {
			return nil, false
		}
	}
	alone := Change{Warrants: certify(at + 1)}
	if !conf.Votes(self) {
		alone.Promote = []ordering.Origin{self}
	}
	alone.Remove = slices.DeleteFunc(slices.Clone(conf.Voters), func(o ordering.Origin) bool { return o == self })
	if isOnlyVoter {
		alone.Remove = conf.Learners[:1]
	}
	ok = change(alone) && (!conf.Joint() || change(Change{}))
	return records, ok
}

// latestRecovery returns the certificate of the latest recovery: the newest one that a device entitled to recover
// issued to itself (P11). Its Index is zero if there was no recovery.
func (l *Log) latestRecovery(warrants []VoterCertificate) (newest VoterCertificate) {
	for _, w := range warrants {
		if w.selfSigned() && l.mayRecover(w.Seat.Device) && l.supersedes(w, newest) {
			newest = w
		}
	}
	return newest
}

// supersedes reports whether recovery a supersedes recovery b. The higher log index wins, then the higher origin.
func (l *Log) supersedes(a, b VoterCertificate) bool {
	if l.cfg.mutantBothRecover() {
		return a.Index > b.Index
	}
	return cmp.Or(cmp.Compare(a.Index, b.Index), a.Seat.Compare(b.Seat)) > 0
}

// superseded reports whether a certificate chain's root is a recovery that was superseded by the recovery in the
// local log.
func (l *Log) superseded(root VoterCertificate) bool {
	isOtherRecovery := root.selfSigned() && !slices.Contains(l.conf.Warrants, root)
	return isOtherRecovery && l.supersedes(l.latestRecovery(l.conf.Warrants), root)
}

// learnRecovery records a recovery found in a peer's certificate chain, if it is valid and newer than any
// known locally. A local leader then steps down, unless it is the only voter.
func (l *Log) learnRecovery(proof []VoterCertificate) {
	w := l.latestRecovery(proof)
	if !l.supersedes(w, l.latestRecovery(l.conf.Warrants)) || !l.supersedes(w, l.recovery) || !w.valid(l.cfg.Room) {
		return
	}
	l.recovery = w
	if l.leads() {
		l.stepDown()
	}
}

// Outdated reports whether the local configuration predates a known recovery. An outdated replica neither
// votes nor campaigns.
func (l *Log) Outdated() bool { return l.supersedes(l.recovery, l.latestRecovery(l.conf.Warrants)) }

// Replaced reports whether a recovery elsewhere has overwritten records that are committed locally (P11). If
// so, this replica must start over as a new instance.
func (l *Log) Replaced() bool { return l.replaced || l.Outdated() && l.recovery.Index <= l.applied }

// HasRecovery reports whether the local configuration descends from a recovery.
func (l *Log) HasRecovery() bool { return l.latestRecovery(l.conf.Warrants).Index > 0 }

// ShowsMissedRecovery reports whether the proof of a seat descends from the recovery by which this log is outdated. Pass
// the proof to [Log.Learn] first.
func (l *Log) ShowsMissedRecovery(proof string) bool {
	if !l.Outdated() {
		return false
	}
	d := ordering.Decoder{B: []byte(proof)}
	return slices.Contains(decodeCertificates(&d, maxProof), l.recovery)
}

// RecoveredBy reports whether the latest known recovery is that of the peer o.
func (l *Log) RecoveredBy(o ordering.Origin) bool {
	latest := l.latestRecovery(l.conf.Warrants)
	if l.Outdated() {
		latest = l.recovery
	}
	return latest.Index > 0 && latest.Seat == o
}
