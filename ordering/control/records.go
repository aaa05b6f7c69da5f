package control

import (
	"errors"
	"fmt"
	"math"
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"tertulia/ordering"
)

// RecordKind is the kind of a record.
type RecordKind uint8

// The kinds.
const (
	KindNormal RecordKind = 1 // an encoded ordering.Command, or empty
	KindConf   RecordKind = 2 // a Raft membership change
)

// Record is a record of the control log as it is stored.
type Record struct {
	Index, Term uint64
	Kind        RecordKind
	Data        []byte
}

// Hard is Raft's hard state. It must be persisted before any message that depends on it is sent (P7).
type Hard struct {
	Term   uint64
	Vote   uint64 // Raft id voted for, or 0
	Commit uint64
}

// Snapshot replaces the records up to Index.
type Snapshot struct {
	Index, Term uint64
	Conf        []byte // encoded Conf as of Index
	State       []byte // opaque state of the final list as of Index
}

// Saved is the state on disk. It is zero if the replica has nothing of the log yet.
type Saved struct {
	Hard        Hard
	Snapshot    Snapshot
	Log         []Record // consecutive; the first may be at or below Snapshot.Index
	RaftApplied uint64   // last record applied to the Raft configuration (P12)
	Conf        []byte   // encoded Conf as of RaftApplied
	LinApplied  uint64   // the last record that the final list has applied
}

// Save is an incremental update to Saved. Zero fields change nothing. CompactTo is applied first.
type Save struct {
	Hard        *Hard
	Promises    bool // the term or vote in Hard has changed
	Snapshot    *Snapshot
	CompactTo   uint64   // drop the records up to this index
	Append      []Record // replaces the records from Append[0].Index onward
	RaftApplied uint64
	Conf        []byte
}

// Install is the disk update that replaces the control log with a snapshot and extends the final list to
// match (P8).
type Install struct {
	Saved   Saved
	Mark    []byte
	First   uint64 // index of Order[0]
	Order   []ordering.Listed
	Entries []ordering.Hash // the hash of each entry
	Hashes  []ordering.Hash // the order hash after each entry
	Emitted []ordering.Ref  // last final entry of each chain; entries not listed have no index
}

// Empty reports whether d changes nothing.
func (d Save) Empty() bool {
	changesState := d.Hard != nil || d.RaftApplied != 0 || d.Conf != nil
	return !changesState && !d.changesRecords()
}

// changesRecords reports whether d appends records, compacts them or stores a snapshot.
func (d Save) changesRecords() bool {
	return d.Snapshot != nil || d.CompactTo != 0 || len(d.Append) > 0
}

// Follows reports whether d needs no sync, because it only advances the commit and applied indexes, which can
// be recovered from peers.
func (d Save) Follows() bool {
	return !d.Promises && !d.changesRecords() && d.Conf == nil
}

// Then returns a change that does d and then e. The records of e must follow those of d.
func (d Save) Then(e Save) Save {
	if e.Hard != nil {
		d.Hard, d.Promises = e.Hard, d.Promises || e.Promises
	}
	if e.Snapshot != nil {
		d.Snapshot = e.Snapshot
	}
	if e.Conf != nil {
		d.Conf = e.Conf
	}
	d.CompactTo = max(d.CompactTo, e.CompactTo)
	d.RaftApplied = max(d.RaftApplied, e.RaftApplied)
	d.Append = append(slices.Clip(d.Append), e.Append...)
	return d
}

// Apply applies a change. It does not set LinApplied, which is stored with the mark of
// the final list.
func (s *Saved) Apply(d Save) {
	if d.CompactTo > 0 {
		n := 0
		for n < len(s.Log) && s.Log[n].Index <= d.CompactTo {
			n++
		}
		s.Log = slices.Clone(s.Log[n:])
	}
	if len(d.Append) > 0 {
		n := len(s.Log)
		for n > 0 && s.Log[n-1].Index >= d.Append[0].Index {
			n--
		}
		s.Log = append(s.Log[:n], d.Append...)
	}
	if d.Hard != nil {
		s.Hard = *d.Hard
	}
	if d.Snapshot != nil {
		s.Snapshot = *d.Snapshot
	}
	if d.RaftApplied > 0 {
		s.RaftApplied = d.RaftApplied
	}
	if d.Conf != nil {
		s.Conf = d.Conf
	}
}

// Clone returns a copy of s that does not share the Log slice.
func (s Saved) Clone() Saved {
	s.Log = slices.Clone(s.Log)
	return s
}

// Replace returns the change that turns any state into s.
func (s Saved) Replace() Save {
	return Save{
		Hard:        &s.Hard,
		Snapshot:    &s.Snapshot,
		CompactTo:   math.MaxInt64,
		Append:      s.Log,
		RaftApplied: s.RaftApplied,
		Conf:        s.Conf,
	}
}

// Found returns the initial log of a new room: a snapshot at index 1 and term 1, with the creator as the only
// voter and the given final list state.
func Found(_ ordering.RoomID, creator ordering.Origin, state []byte) Saved {
	conf := encodeConf(Conf{Voters: []ordering.Origin{creator}})
	return Saved{
		Hard:        Hard{Term: 1, Commit: 1},
		Snapshot:    Snapshot{Index: 1, Term: 1, Conf: conf, State: state},
		RaftApplied: 1,
		Conf:        conf,
		LinApplied:  1,
	}
}

// maxIndex is the maximum of indexes and terms, so that no sum overflows and each fits
// into a signed column.
const maxIndex = 1 << 60

// check returns an error if the disk is corrupt.
func (s Saved) check(cfg Config) error {
	conf, err := decodeConf(s.Conf)
	if err != nil {
		return err
	}
	if _, err := decodeConf(s.Snapshot.Conf); err != nil {
		return err
	}
	index, term := s.base()
	for i, r := range s.Log {
		if r.Index != index+1 && (i > 0 || r.Index != index) {
			return fmt.Errorf("control: record %d follows %d", r.Index, index)
		}
		if r.Term < term || r.Term == 0 {
			return fmt.Errorf("control: record %d has term %d after %d", r.Index, r.Term, term)
		}
		if err := checkRecord(cfg, r.Kind, r.Data); err != nil {
			return fmt.Errorf("control: record %d: %w", r.Index, err)
		}
		index, term = r.Index, r.Term
	}
	first, _ := s.base()
	switch {
	case index > maxIndex || s.Hard.Term > maxIndex:
		return errors.New("control: numbers out of range")
	case index < s.Snapshot.Index:
		return errors.New("control: the records end before the snapshot")
	case s.Snapshot.Index > 0 && (len(s.Snapshot.Conf) == 0 || s.Snapshot.Term == 0):
		return errors.New("control: the snapshot has no seats")
	case s.Hard.Term < term:
		return errors.New("control: a record has a later term than the replica")
	case s.Hard.Commit < max(first, s.Snapshot.Index) || s.Hard.Commit > index:
		return errors.New("control: the committed records are not here")
	case s.RaftApplied < max(first, s.Snapshot.Index) || s.RaftApplied > s.Hard.Commit:
		return errors.New("control: the applied records are not here")
	case s.LinApplied < first || s.LinApplied > s.RaftApplied:
		return errors.New("control: records that the final list has not applied are not here")
	case s.RaftApplied > 0 && len(conf.Voters) == 0:
		return errors.New("control: nobody votes")
	}
	return nil
}

// base returns the index and term just before the first readable record. They come from the snapshot, or from
// Log[0] if that record is kept only for its term.
func (s Saved) base() (index, term uint64) {
	if len(s.Log) > 0 && s.Log[0].Index <= s.Snapshot.Index {
		return s.Log[0].Index, s.Log[0].Term
	}
	return s.Snapshot.Index, s.Snapshot.Term
}

var errRecord = errors.New("control: not a record")

// maxRecord is the maximum size of a record's data in bytes.
const maxRecord = ordering.MaxBatchBytes + 16<<10

func checkRecord(cfg Config, kind RecordKind, data []byte) error {
	if len(data) > maxRecord {
		return errRecord
	}
	switch kind {
	case KindNormal:
		if len(data) == 0 {
			return nil
		}
		_, err := ordering.DecodeCommand(data)
		return err
	case KindConf:
		_, err := decodeChange(cfg, data)
		return err
	}
	return errRecord
}

func recordOf(e *raftpb.Entry) Record {
	kind := KindNormal
	if e.GetType() == raftpb.EntryConfChangeV2 {
		kind = KindConf
	}
	return Record{Index: e.GetIndex(), Term: e.GetTerm(), Kind: kind, Data: e.GetData()}
}

func entryOf(r Record) *raftpb.Entry {
	kind := raftpb.EntryNormal
	if r.Kind == KindConf {
		kind = raftpb.EntryConfChangeV2
	}
	return &raftpb.Entry{Index: &r.Index, Term: &r.Term, Type: kind.Enum(), Data: r.Data}
}

// encodeSnapshot returns the encoding of a snapshot.
func encodeSnapshot(s Snapshot) []byte {
	e := ordering.Encoder{B: make([]byte, 0, 24+len(s.Conf)+len(s.State))}
	e.U64(s.Index)
	e.U64(s.Term)
	e.Bytes(s.Conf)
	e.Bytes(s.State)
	return e.B
}

var errSnapshot = errors.New("control: not a snapshot")

// decodeSnapshot decodes the output of encodeSnapshot. The result does not alias b.
func decodeSnapshot(b []byte) (Snapshot, error) {
	d := ordering.Decoder{B: b}
	s := Snapshot{
		Index: d.U64(),
		Term:  d.U64(),
		Conf:  slices.Clone(d.Bytes(len(b))),
		State: slices.Clone(d.Bytes(len(b))),
	}
	if err := d.End(); err != nil {
		return Snapshot{}, err
	}
	conf, err := decodeConf(s.Conf)
	if err != nil {
		return Snapshot{}, err
	}
	validIndex := s.Index > 0 && s.Index <= maxIndex
	if len(conf.Voters) == 0 || !validIndex || s.Term == 0 {
		return Snapshot{}, errSnapshot
	}
	return s, nil
}
