// Package control implements a room's control log (docs/protocol/control-log.md#control-log) on top of go.etcd.io/raft.
// The log's records open epochs, order batches of entries and change the set of voters.
//
// A [Log] is one replica. It does no I/O and is not safe for concurrent use. The caller passes in messages
// and ticks, then takes a [Ready], persists its changes, sends its messages and calls Advance.
//
// Voters and learners are said to have a seat. The other members are observers: they are outside the Raft
// group and receive committed records through [Log.Feed].
//
// The API exposes no Raft types. Origins replace Raft ids, messages are opaque bytes, and records are plain
// values.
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

// Config has the parameters of a Log. Room, Self and State are required. Creator and Key are needed to prove
// seats to replicas whose log is behind (P9).
type Config struct {
	Room    ordering.RoomID
	Self    ordering.Origin
	Creator ordering.Origin
	// IsFounder reports whether a device other than the creator's may recover the log after quorum loss
	// (P11). If it is nil, none may.
	IsFounder func(ordering.DeviceKey) bool
	Key       ed25519.PrivateKey // private key of Self.Device
	Mutant    mutant.Mutant

	// State returns the state of the final list for a snapshot, and the index of the last
	// record that the list has applied. Methods of Log call it.
	State func() (index uint64, state []byte)
}

// Settings of raft. A tick is 100 ms, or longer on slow links (B14).
const (
	electionTicks    = 10 // ticks without a quorum before a leader steps down (B11)
	heartbeatTicks   = 1
	maxMessageBytes  = 64 << 10 // record data per message; a larger record is sent alone
	maxApplyBytes    = 1 << 20  // committed record data per Ready
	maxInflight      = 64       // unacknowledged messages per replica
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
	confApplied uint64 // the last configuration change up to applied
	confLast    uint64 // the last configuration change in the store
	listApplied uint64 // the last record that the final list has applied
	durable     uint64 // the last record on disk

	conf        Conf
	proof       string // encoded certificate chain for the local seat
	provenSeats map[ordering.DeviceKey]provenSeat
	proposing   bool   // a configuration change was proposed since the last Ready
	proposed    uint64 // records proposed since the last Ready
	hard        Hard   // as of the last Ready

	current    *raft.Ready // the outstanding Ready; nil after Advance
	pending    Save        // changes queued for the next Ready, such as a compaction
	backlog    []Committed
	held       *Snapshot
	heldFrom   source
	answers    map[ordering.Origin]answer
	ticks      uint64 // ticks received while leader
	ledTerm    uint64 // the term of the last tick
	ledSince   uint64 // the first tick of that term
	diverged   bool
	conflictAt uint64           // the commit index at the last conflict
	recovery   VoterCertificate // newest recovery reported by a peer; may not be in our log (P11)
	replaced   bool             // see Replaced
	ended      bool             // set by Installed; the Log is closed

	owesReply bool // a message other than a feed has arrived since the last Ready
}

// source says who supplied a snapshot. A snapshot from a later source replaces one from an earlier source, even if
// its index is lower, so that a snapshot that cannot be installed does not block the log.
type source uint8

const (
	fromAttestation source = iota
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
	Command     ordering.Command // nil for an empty record or a Raft membership change
	Conf        bool             // a configuration change, which Log has already applied
}

// Ready is a batch of work for the caller, who must first persist Save, then send Messages and apply
// Committed to the final list, and finally call Advance.
type Ready struct {
	Save      Save
	Messages  []Envelope
	Committed []Committed

	// Unrequested is set if no message other than a feed has arrived since the last Ready. The Messages of an observer
	// are then replies to feeds, which their receivers ignore (P5).
	Unrequested bool
}

// Open restores a Log from its saved state. An error means that the state is corrupt.
func Open(cfg Config, saved Saved) (*Log, error) {
	if err := saved.check(cfg); err != nil {
		return nil, err
	}
	conf, err := decodeConf(saved.Conf)
	if err != nil {
		return nil, err
	}
	l := &Log{
		cfg:         cfg,
		self:        cfg.raftID(cfg.Self),
		store:       newStore(cfg, saved, conf),
		seats:       cfg.directory(conf),
		answers:     make(map[ordering.Origin]answer),
		provenSeats: make(map[ordering.DeviceKey]provenSeat),
		conf:        conf,
		applied:     saved.RaftApplied,
		confApplied: saved.Snapshot.Index,
		listApplied: saved.LinApplied,
		hard:        saved.Hard,
	}
	l.store.make = l.snapshot
	l.rebuildProof()
	l.durable = l.store.last()
	l.tail = l.store.tail()
	for i, e := range l.store.entries {
		if e.GetType() == raftpb.EntryConfChangeV2 {
			l.confLast = e.GetIndex()
			if e.GetIndex() <= l.applied {
				l.confApplied = e.GetIndex()
			}
		}
		if e.GetIndex() > l.listApplied && e.GetIndex() <= l.applied {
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
		ID:                        self,
		Storage:                   s,
		Applied:                   applied,
		Logger:                    nopLogger{},
		ElectionTick:              electionTicks,
		HeartbeatTick:             heartbeatTicks,
		PreVote:                   true,
		CheckQuorum:               true,
		ReadOnlyOption:            raft.ReadOnlySafe,
		DisableProposalForwarding: true,
		StepDownOnRemoval:         true,
		MaxSizePerMsg:             maxMessageBytes,
		MaxCommittedSizePerReady:  maxApplyBytes,
		MaxUncommittedEntriesSize: maxUncommitted,
		MaxInflightMsgs:           maxInflight,
		MaxInflightBytes:          maxInflightBytes,
	}
}

// committed decodes a record. The record was validated on receipt, so errors are ignored.
func committed(e *raftpb.Entry) Committed {
	c := Committed{Index: e.GetIndex(), Term: e.GetTerm(), Conf: e.GetType() == raftpb.EntryConfChangeV2}
	if !c.Conf && len(e.GetData()) > 0 {
		c.Command, _ = ordering.DecodeCommand(e.GetData())
	}
	return c
}

// noteLead records that Raft may have appended records that l.tail lacks, which happens on a leader. Call it
// after each call into Raft.
func (l *Log) noteLead() {
	if l.node.BasicStatus().RaftState == raft.StateLeader {
		l.tail.more = true
	}
}

// Ready returns the next Ready; false if there is nothing to do, or Advance was not
// called after the last one.
func (l *Log) Ready() (Ready, bool) {
	hasWork := func() bool { return l.node.HasReady() || !l.pending.Empty() }
	for !l.ended && l.current == nil && hasWork() {
		r := l.next()
		if !r.Save.Empty() || len(r.Messages) > 0 || len(r.Committed) > 0 {
			r.Unrequested = !l.owesReply
			l.owesReply = false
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
		l.store.compact(to + 1) // the disk keeps one extra record to preserve its term
	}
	old := l.hard
	if !raft.IsEmptyHardState(rd.HardState) {
		l.hard = Hard{Term: rd.HardState.GetTerm(), Vote: rd.HardState.GetVote(), Commit: rd.HardState.GetCommit()}
		r.Save.Hard = new(l.hard)
		if l.hard.Term != old.Term || l.hard.Vote != old.Vote {
			r.Save.Promises = true
		}
	}
	l.append(rd.Entries, &r.Save)
	l.apply(rd.CommittedEntries, &r)
	l.mutateHardState(r.Save.Hard)
	for _, m := range rd.Messages {
		to, known := l.seats.owner(m.GetTo())
		if l.hard.Commit > old.Commit && l.needsNoNotice(m, l.answers[to]) {
			continue
		}
		l.reportCommit(m)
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
		l.rebuildProof()
		l.seats.setConf(l.cfg, conf)
		l.node.ApplyConfChange(raftChange(l.cfg, ch))
		r.Save.Conf = encodeConf(conf)
	}
	l.noteLead()
}

// Advance reports that the last Ready has been persisted and its messages sent. Another Ready may then be
// available.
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

// LinApplied records that the final list has applied the records up to index. Compaction keeps all later
// records. The caller must persist the list's position no later than the next Save.
func (l *Log) LinApplied(index uint64) { l.listApplied = max(l.listApplied, min(index, l.applied)) }

// Compact makes a snapshot and drops the records below keepFrom that the final list has
// applied (P8). Both are in the Save of the next Ready. If no snapshot can be made now,
// it does nothing.
func (l *Log) Compact(keepFrom uint64) {
	s, ok := l.snapshot()
	if !ok || keepFrom < 2 {
		return
	}
	limit := min(l.listApplied, s.Index)
	limit = l.mutateCompactLimit(limit)
	// The disk keeps one extra record to preserve its term.
	to := min(keepFrom-1, limit)
	if to <= l.store.index {
		return
	}
	l.pending.Snapshot = &s
	l.pending.CompactTo = to - 1
}

// Size returns the number of records in the log and the bytes of their data.
func (l *Log) Size() (records, bytes int) { return len(l.store.entries), l.store.bytes }

// Diverged reports whether a peer was found to have a conflicting committed record, which means that one of
// the two replicas was rolled back or is malicious.
func (l *Log) Diverged() bool { return l.diverged }

// Blocked reports whether the log has committed nothing since it last refused a conflicting committed record. A leader
// is never blocked, because it needs no records from others.
func (l *Log) Blocked() bool {
	return l.diverged && !l.leads() && l.node.BasicStatus().GetCommit() == l.conflictAt
}
