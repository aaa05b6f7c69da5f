package control

import (
	"cmp"
	"encoding/binary"
	"slices"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"tertulia/ordering"
	"tertulia/ordering/mutant"
)

// recoverTerms is how far a recovery raises the term. The lost voters may still be alive somewhere and
// use the terms below: no two leaders may have the same.
const recoverTerms = 1 << 16

// Recover makes this replica the only voter, without asking the others (P11). Only a founder
// may do so. Heard is the highest term that others have, and next an Epoch to open at once, or nil.
//
// The next Ready has the records of this. Recover returns false if it is not possible now: a Ready is
// under way, or committed records are not applied yet. The first call may only find out that there are some.
func (l *Log) Recover(heard uint64, next *ordering.Epoch) bool {
	st := l.node.BasicStatus()
	if l.ended || l.current != nil || l.Held() != nil || l.applied == 0 || l.applied != st.GetCommit() || !l.mayRecover(l.cfg.Self.Device) {
		return false
	}
	if end := l.settled(); end > st.GetCommit() && l.cfg.Mutant != mutant.ForgetTail {
		l.begin(Hard{Term: st.GetTerm(), Vote: l.hard.Vote, Commit: end})
		return false
	}
	term := max(heard, st.GetTerm()) + recoverTerms + l.ownTerms()
	if l.cfg.Mutant == mutant.RecoverInTerm {
		term = max(heard, st.GetTerm())
	}
	records, ok := l.takeover(term)
	if !ok {
		return false
	}
	if next != nil {
		at := l.applied + uint64(len(records)) + 1
		records = append(records, entryOf(Record{Index: at, Term: term, Kind: KindNormal, Data: ordering.EncodeCommand(next)}))
	}
	l.append(records, &l.pending)
	l.begin(Hard{Term: term, Vote: l.self, Commit: l.store.last()})
	return true
}

// ownTerms returns how much further this device raises the term, so that two which recover at once use different ones.
func (l *Log) ownTerms() uint64 {
	if d := l.cfg.Self.Device; d != l.cfg.Creator.Device {
		return uint64(binary.BigEndian.Uint16(d[:]))
	}
	return 0
}

func (l *Log) mayRecover(d ordering.DeviceKey) bool {
	return d == l.cfg.Creator.Device || l.cfg.IsFounder != nil && l.cfg.IsFounder(d)
}

// settled returns the last record that may have been committed here. That a batch of runs was committed may be
// forgotten with the power, and nobody is left who knows. An epoch or a change of seats is never forgotten.
func (l *Log) settled() uint64 {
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

// begin has Raft go on from a state, as after a restart.
func (l *Log) begin(h Hard) {
	l.hard = h
	l.pending.Hard, l.pending.Promises = new(h), true
	l.store.hard = &raftpb.HardState{Term: new(h.Term), Vote: new(h.Vote), Commit: new(h.Commit)}
	l.store.conf = l.conf.state(l.cfg)
	node, err := raft.NewRawNode(l.cfg.raft(l.self, l.store, l.applied))
	if err != nil {
		panic("control: recover: " + err.Error()) // the store is that of a replica that restarts
	}
	l.node, l.durable = node, l.store.last()
}

// takeover returns the changes of seats after which this replica votes alone.
func (l *Log) takeover(term uint64) (records []*raftpb.Entry, ok bool) {
	self, conf, at := l.cfg.Self, l.conf, l.applied
	change := func(ch Change) bool {
		next, err := conf.next(l.cfg, ch)
		if err != nil {
			return false
		}
		typ, data, err := raftpb.MarshalConfChange(raftChange(l.cfg, ch))
		conf, at = next, at+1
		records = append(records, &raftpb.Entry{Index: new(at), Term: new(term), Type: typ.Enum(), Data: data})
		return err == nil
	}
	if conf.Joint() && !change(Change{}) {
		return nil, false
	}
	if !conf.Seats(self) && !change(Change{Learn: []ordering.Origin{self}}) {
		return nil, false
	}
	alone := Change{Warrants: []Warrant{l.warrant(self, at+1)}}
	if !conf.Votes(self) {
		alone.Promote = []ordering.Origin{self}
	}
	alone.Remove = slices.DeleteFunc(slices.Clone(conf.Voters), func(o ordering.Origin) bool { return o == self })
	return records, change(alone) && (!conf.Joint() || change(Change{}))
}

// beganAnew returns the newest warrant by which a founder gave itself a seat: the log began
// anew there (P11). Its index is zero if it never did.
func (l *Log) beganAnew(warrants []Warrant) (newest Warrant) {
	for _, w := range warrants {
		if w.selfGiven() && l.mayRecover(w.Seat.Device) && l.beats(w, newest) {
			newest = w
		}
	}
	return newest
}

// beats reports whether one recovery wins against another: that at the later record does, then that of the higher origin.
func (l *Log) beats(a, b Warrant) bool {
	if l.cfg.Mutant == mutant.BothRecover {
		return a.Index > b.Index
	}
	return cmp.Or(cmp.Compare(a.Index, b.Index), a.Seat.Compare(b.Seat)) > 0
}

// beaten reports whether a seat goes back to a recovery that has lost against the one in this log.
func (l *Log) beaten(root Warrant) bool {
	return root.selfGiven() && !slices.Contains(l.conf.Warrants, root) && l.beats(l.beganAnew(l.conf.Warrants), root)
}

// learnRecovery takes note if another replica's log began anew and this one does not have that.
func (l *Log) learnRecovery(proof []Warrant) {
	w := l.beganAnew(proof)
	if !l.beats(w, l.beganAnew(l.conf.Warrants)) || !l.beats(w, l.recovery) || !w.valid(l.cfg.Room) {
		return
	}
	l.recovery = w
	if l.leads() {
		l.stepDown()
	}
}

// Outdated reports whether the seats here are those from before a recovery: nobody votes by them.
func (l *Log) Outdated() bool { return l.beats(l.recovery, l.beganAnew(l.conf.Warrants)) }

// Replaced reports whether a founder has begun the log anew (P11) before records that are committed
// here. This replica has to begin anew, too.
func (l *Log) Replaced() bool { return l.replaced || l.Outdated() && l.recovery.Index <= l.applied }
