// Package control has the control log of a room (docs/protocol.md#control-log), which
// go.etcd.io/raft replicates. A Log is one replica of it. It does no I/O: the caller stores
// what a Ready says, sends its messages, calls Advance, and brings messages and ticks.
//
// The API has no type of raft. Origins stand for raft's ids, messages are bytes in an
// encoding of this package, and records are plain values.
package control

import (
	"crypto/ed25519"
	"fmt"
	"math"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"tertulia/ordering"
	"tertulia/ordering/mutant"
)

// Config has the parameters of a Log. Room, Self and State are needed. Without Creator and Key,
// replicas cannot show each other seats that are new to them (P9).
type Config struct {
	Room    ordering.RoomID
	Self    ordering.Origin
	Creator ordering.Origin
	// IsFounder reports whether another device than that of Creator may recover the log (P11); nil: none may.
	IsFounder func(ordering.DeviceKey) bool
	Key       ed25519.PrivateKey // of Self.Device
	Mutant    mutant.Mutant

	// State returns the state of the final list for a snapshot, and the index of the last
	// record that the list has applied. Methods of Log call it.
	State func() (index uint64, state []byte)
}

// Settings of raft. A tick is 100 ms.
const (
	electionTicks    = 10 // after so many without a majority, a leader steps down (B11)
	heartbeatTicks   = 1
	maxMessageBytes  = 64 << 10 // of records in one message; a larger record goes alone
	maxApplyBytes    = 1 << 20  // of records in one Ready
	maxInflight      = 64       // messages on their way to one replica
	maxInflightBytes = 1 << 20
	maxUncommitted   = 4 << 20 // bytes of records that are not committed
)

// Log is one replica of a room's control log.
type Log struct {
	cfg   Config
	self  uint64
	node  *raft.RawNode
	store *store
	tail  tail
	seats directory

	// Indices in the log.
	applied     uint64 // the last record that a Ready has returned as committed
	confApplied uint64 // the newest change of seats among those
	confLast    uint64 // the newest change of seats in the store
	lin         uint64 // the last record that the final list has applied
	durable     uint64 // the last record on disk

	conf      Conf
	proof     string // of this replica's seat
	shown     map[ordering.DeviceKey]shown
	proposing bool   // a change of seats was proposed since the last Ready
	proposed  uint64 // records proposed since the last Ready
	hard      Hard   // as of the last Ready

	current  *raft.Ready // returned by Ready, before Advance
	pending  Save        // by Compact, for the next Ready
	backlog  []Committed
	held     *Snapshot
	heldFrom source
	answers  map[ordering.Origin]answer
	ticks    uint64 // as a leader
	ledTerm  uint64 // the term of the last tick
	ledSince uint64 // the first tick of that term
	diverged bool
	recovery Warrant // where the log began anew elsewhere (P11); this one may not be there yet
	replaced bool    // see Replaced
	ended    bool    // by Installed
}

// source says who supplied a snapshot. A snapshot from a later source replaces one from an earlier source, even if
// its index is lower, so that a snapshot that cannot be installed does not block the log.
type source uint8

const (
	fromMailbox source = iota
	fromFeed
	fromLeader
)

// Envelope is a message for another replica.
type Envelope struct {
	To   ordering.Origin
	Data []byte
}

// Committed is a committed record.
type Committed struct {
	Index, Term uint64
	Command     ordering.Command // nil for an empty record or a change of seats
	Conf        bool             // a change of seats, which is applied already
}

// Ready says what the caller has to do, in this order: store Save durably, send Messages and
// give Committed to the final list, and call Advance.
type Ready struct {
	Save      Save
	Messages  []Envelope
	Committed []Committed
}

// Open returns a Log that goes on where saved ends. The error means that the disk is corrupt.
func Open(cfg Config, saved Saved) (*Log, error) {
	if err := saved.check(cfg); err != nil {
		return nil, err
	}
	conf, err := decodeConf(saved.Conf)
	if err != nil {
		return nil, err
	}
	l := &Log{
		cfg: cfg, self: cfg.seat(cfg.Self), store: newStore(cfg, saved, conf), seats: cfg.directory(conf),
		answers: make(map[ordering.Origin]answer), shown: make(map[ordering.DeviceKey]shown), conf: conf, applied: saved.RaftApplied, confApplied: saved.Snapshot.Index, lin: saved.LinApplied, hard: saved.Hard,
	}
	l.store.make = l.snapshot
	l.prove()
	l.durable = l.store.last()
	l.tail = l.store.tail()
	for i, e := range l.store.entries {
		if e.GetType() == raftpb.EntryConfChangeV2 {
			if l.confLast = e.GetIndex(); e.GetIndex() <= l.applied {
				l.confApplied = e.GetIndex()
			}
		}
		if e.GetIndex() > l.lin && e.GetIndex() <= l.applied {
			l.backlog = append(l.backlog, committed(l.store.entries[i]))
		}
	}
	l.node, err = raft.NewRawNode(cfg.raft(l.self, l.store, saved.RaftApplied))
	if err != nil {
		return nil, fmt.Errorf("control: open: %w", err)
	}
	return l, nil
}

// raft returns the settings of raft.
func (c Config) raft(self uint64, s *store, applied uint64) *raft.Config {
	return &raft.Config{
		ID: self, Storage: s, Applied: applied, Logger: silent{},
		ElectionTick: electionTicks, HeartbeatTick: heartbeatTicks,
		PreVote: true, CheckQuorum: true, ReadOnlyOption: raft.ReadOnlySafe, DisableProposalForwarding: true, StepDownOnRemoval: true,
		MaxSizePerMsg: maxMessageBytes, MaxCommittedSizePerReady: maxApplyBytes, MaxUncommittedEntriesSize: maxUncommitted,
		MaxInflightMsgs: maxInflight, MaxInflightBytes: maxInflightBytes,
	}
}

// committed returns a record, which was checked when it was received.
func committed(e *raftpb.Entry) Committed {
	c := Committed{Index: e.GetIndex(), Term: e.GetTerm(), Conf: e.GetType() == raftpb.EntryConfChangeV2}
	if !c.Conf && len(e.GetData()) > 0 {
		c.Command, _ = ordering.DecodeCommand(e.GetData())
	}
	return c
}

// noteLead is called after each call of raft, since a leader may have appended records.
func (l *Log) noteLead() {
	if l.node.BasicStatus().RaftState == raft.StateLeader {
		l.tail.more = true
	}
}

// Ready returns the next Ready; false if there is nothing to do, or Advance was not
// called after the last one.
func (l *Log) Ready() (Ready, bool) {
	for !l.ended && l.current == nil && (l.node.HasReady() || !l.pending.Empty()) {
		r := l.next()
		if !r.Save.Empty() || len(r.Messages) > 0 || len(r.Committed) > 0 {
			return r, true
		}
		l.Advance()
	}
	return Ready{}, false
}

func (l *Log) next() Ready {
	rd := l.node.Ready()
	l.current = &rd
	r := Ready{Save: l.pending}
	l.pending = Save{}
	if to := r.Save.CompactTo; to > 0 && to < math.MaxInt64 {
		l.store.compact(to + 1) // the disk keeps one record more, for its term
	}
	if !raft.IsEmptyHardState(rd.HardState) {
		old := l.hard
		l.hard = Hard{Term: rd.HardState.GetTerm(), Vote: rd.HardState.GetVote(), Commit: rd.HardState.GetCommit()}
		r.Save.Hard, r.Save.Promises = new(l.hard), r.Save.Promises || l.hard.Term != old.Term || l.hard.Vote != old.Vote
	}
	l.append(rd.Entries, &r.Save)
	l.apply(rd.CommittedEntries, &r)
	if r.Save.Hard != nil {
		//exhaustive:ignore
		switch l.cfg.Mutant {
		case mutant.ForgetTerm:
			r.Save.Hard.Term, _ = l.store.termOf(l.store.last())
			r.Save.Hard.Vote = 0
		case mutant.ForgetVote:
			r.Save.Hard.Vote = 0
		}
	}
	for _, m := range rd.Messages {
		to, known := l.seats.owner(m.GetTo())
		if data := encodeMessage(l.cfg.Self, m, false); known && data != nil {
			r.Messages = append(r.Messages, Envelope{To: to, Data: data})
		}
	}
	return r
}

// append adds new records to the store and the Save.
func (l *Log) append(entries []*raftpb.Entry, save *Save) {
	if len(entries) > 0 {
		first := entries[0].GetIndex()
		l.durable = min(l.durable, first-1)
		if l.confLast >= first {
			l.confLast = l.confApplied
			for i := l.applied + 1; i < first; i++ {
				if l.store.at(i).GetType() == raftpb.EntryConfChangeV2 {
					l.confLast = i
				}
			}
		}
		l.store.append(entries)
		for _, e := range entries {
			save.Append = append(save.Append, recordOf(e))
			if e.GetType() == raftpb.EntryConfChangeV2 {
				l.confLast = e.GetIndex()
			}
		}
	}
	l.proposing, l.proposed = false, 0
	l.tail = l.store.tail()
}

// apply adds committed records to the Ready, and applies changes of seats at once (P12).
func (l *Log) apply(entries []*raftpb.Entry, r *Ready) {
	for _, e := range entries {
		r.Committed = append(r.Committed, committed(e))
		l.applied = e.GetIndex()
		r.Save.RaftApplied = l.applied
		if e.GetType() != raftpb.EntryConfChangeV2 {
			continue
		}
		l.confApplied = e.GetIndex()
		ch, err := decodeChange(l.cfg, e.GetData())
		if err != nil {
			continue
		}
		conf, err := l.conf.next(l.cfg, ch)
		if err != nil {
			continue
		}
		l.conf = conf
		l.prove()
		l.seats.seat(l.cfg, conf)
		l.node.ApplyConfChange(raftChange(l.cfg, ch))
		r.Save.Conf = encodeConf(conf)
	}
	l.noteLead()
}

// Advance says that the Save of the last Ready is durable and its Messages are sent.
// After that, there may be another Ready.
func (l *Log) Advance() {
	if l.current == nil || l.ended {
		return
	}
	if n := len(l.current.Entries); n > 0 {
		l.durable = min(l.current.Entries[n-1].GetIndex(), l.store.last())
	}
	rd := *l.current
	l.current = nil
	l.node.Advance(rd)
	l.noteLead()
}

// Backlog returns the committed records that the final list had not applied when the Log was
// opened (P12), in their order.
func (l *Log) Backlog() []Committed { return l.backlog }

// LinApplied says that the final list has applied the records up to index. Its mark must be
// stored with the next Save at the latest. Compaction keeps all later records.
func (l *Log) LinApplied(index uint64) { l.lin = max(l.lin, min(index, l.applied)) }

// Compact makes a snapshot and drops the records below keepFrom that the final list has
// applied (P8). Both are in the Save of the next Ready. If no snapshot can be made now,
// it does nothing.
func (l *Log) Compact(keepFrom uint64) {
	s, ok := l.snapshot()
	if !ok || keepFrom < 2 {
		return
	}
	limit := min(l.lin, s.Index)
	if l.cfg.Mutant == mutant.CompactUnapplied {
		limit = l.applied
	}
	// One record more stays, for its term.
	to := min(keepFrom-1, limit)
	if to <= l.store.index {
		return
	}
	l.pending = Save{Snapshot: &s, CompactTo: to - 1}
}

// Size returns the number of records in the log and the bytes of their data.
func (l *Log) Size() (records, bytes int) { return len(l.store.entries), l.store.bytes }

// Diverged reports whether another replica was found to have a different committed record. This
// means that one of the two was set back, or lies.
func (l *Log) Diverged() bool { return l.diverged }
