package control

import (
	"fmt"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"tertulia/ordering"
)

// store is an in-memory raft.Storage. It holds every record that a Ready has returned, even if it is not yet
// on disk.
type store struct {
	index, term uint64 // position of the record before entries[0]
	entries     []*raftpb.Entry
	bytes       int // total size of the entries' data
	hard        *raftpb.HardState
	conf        *raftpb.ConfState
	make        func() (Snapshot, bool) // makes a snapshot of the present state
	cfg         Config
}

func newStore(cfg Config, s Saved, conf Conf) *store {
	st := &store{cfg: cfg, conf: conf.state(cfg)}
	st.hard = &raftpb.HardState{Term: &s.Hard.Term, Vote: &s.Hard.Vote, Commit: &s.Hard.Commit}
	st.index, st.term = s.base()
	for _, r := range s.Log {
		if r.Index > st.index {
			st.entries = append(st.entries, entryOf(r))
			st.bytes += len(r.Data)
		}
	}
	return st
}

func (s *store) last() uint64 { return s.index + uint64(len(s.entries)) }

// termOf returns the term of the record at i; false if it is not here.
func (s *store) termOf(i uint64) (uint64, bool) {
	switch {
	case i == s.index:
		return s.term, true
	case i < s.index || i > s.last():
		return 0, false
	}
	return s.entries[i-s.index-1].GetTerm(), true
}

// at returns the record at i, which must be here.
func (s *store) at(i uint64) *raftpb.Entry { return s.entries[i-s.index-1] }

// append adds records. They replace those from the first one's index on.
func (s *store) append(entries []*raftpb.Entry) {
	if len(entries) == 0 {
		return
	}
	keep := entries[0].GetIndex() - s.index - 1
	for _, e := range s.entries[keep:] {
		s.bytes -= len(e.GetData())
	}
	for _, e := range entries {
		s.bytes += len(e.GetData())
	}
	if keep < uint64(len(s.entries)) {
		// Raft may still use a slice with the records that are replaced.
		s.entries = s.entries[:keep:keep]
	}
	s.entries = append(s.entries, entries...)
}

// compact drops the records up to i. It keeps the term of the last one.
func (s *store) compact(i uint64) {
	if i <= s.index {
		return
	}
	n := i - s.index
	term, _ := s.termOf(i)
	for _, e := range s.entries[:n] {
		s.bytes -= len(e.GetData())
	}
	s.entries = append([]*raftpb.Entry(nil), s.entries[n:]...)
	s.index, s.term = i, term
}

// Erase removes the bodies of deleted entries from the in-memory records, which may still be sent to peers.
// Call it between two Readys, and erase the copies on disk as well.
func (l *Log) Erase(released ordering.Released) {
	s := l.store
	for i, e := range s.entries {
		r := recordOf(e)
		if data, changed := released.In(r.Data); changed && r.Kind == KindNormal {
			s.bytes += len(data) - len(r.Data)
			r.Data = data
			s.entries[i] = entryOf(r)
		}
	}
}

// InitialState implements raft.Storage.
func (s *store) InitialState() (*raftpb.HardState, *raftpb.ConfState, error) {
	return s.hard, s.conf, nil
}

// Entries implements raft.Storage.
func (s *store) Entries(lo, hi, maxSize uint64) ([]*raftpb.Entry, error) {
	if lo <= s.index {
		return nil, raft.ErrCompacted
	}
	if hi > s.last()+1 {
		return nil, raft.ErrUnavailable
	}
	from := lo - s.index - 1
	var n, size uint64
	for ; lo+n < hi; n++ {
		size += entryHead + uint64(len(s.entries[from+n].GetData()))
		if n > 0 && size > maxSize {
			break
		}
	}
	return s.entries[from : from+n : from+n], nil
}

// Term implements raft.Storage.
func (s *store) Term(i uint64) (uint64, error) {
	if t, ok := s.termOf(i); ok {
		return t, nil
	}
	if i < s.index {
		return 0, raft.ErrCompacted
	}
	return 0, raft.ErrUnavailable
}

// LastIndex implements raft.Storage.
func (s *store) LastIndex() (uint64, error) { return s.last(), nil }

// FirstIndex implements raft.Storage.
func (s *store) FirstIndex() (uint64, error) { return s.index + 1, nil }

// Snapshot implements raft.Storage. It makes a new snapshot each time.
func (s *store) Snapshot() (*raftpb.Snapshot, error) {
	snap, ok := s.make()
	if !ok {
		return nil, raft.ErrSnapshotTemporarilyUnavailable
	}
	conf, err := decodeConf(snap.Conf)
	if err != nil {
		return nil, raft.ErrSnapshotTemporarilyUnavailable
	}
	return &raftpb.Snapshot{
		Data:     encodeSnapshot(snap),
		Metadata: &raftpb.SnapshotMetadata{ConfState: conf.state(s.cfg), Index: &snap.Index, Term: &snap.Term},
	}, nil
}

// tail tracks the terms of the records that Raft has received since the last Ready, which are neither in the
// store nor exposed by Raft. It omits records appended locally as leader, so Raft's log may be longer than
// tail but never shorter.
type tail struct {
	from  uint64 // index of terms[0]; the store has the records below
	terms []uint64
	more  bool // this replica led since the last Ready, so raft may have more records

	changesConf bool // one of the records may be a configuration change
}

func (s *store) tail() tail { return tail{from: s.last() + 1} }

func (t *tail) last() uint64 { return t.from + uint64(len(t.terms)) - 1 }

func (t *tail) termOf(s *store, i uint64) (uint64, bool) {
	if i < t.from {
		return s.termOf(i)
	}
	if i > t.last() {
		return 0, false
	}
	return t.terms[i-t.from], true
}

// append mirrors how Raft appends accepted entries, truncating at the first conflict.
func (t *tail) append(s *store, entries []*raftpb.Entry) {
	for i, e := range entries {
		if term, ok := t.termOf(s, e.GetIndex()); ok && term == e.GetTerm() {
			continue
		}
		if e.GetIndex() <= t.last() {
			t.more = false
		}
		if e.GetIndex() < t.from {
			t.from, t.terms = e.GetIndex(), nil
		}
		t.terms = t.terms[:e.GetIndex()-t.from]
		for _, e := range entries[i:] {
			t.terms, t.changesConf = append(t.terms, e.GetTerm()), t.changesConf || changesConf(e)
		}
		return
	}
}

// nopLogger is a raft.Logger that discards its output; use Status for diagnostics. Raft calls the panicking
// methods only if this package has a bug.
type nopLogger struct{}

func (nopLogger) Debug(...any)            {}
func (nopLogger) Debugf(string, ...any)   {}
func (nopLogger) Error(...any)            {}
func (nopLogger) Errorf(string, ...any)   {}
func (nopLogger) Info(...any)             {}
func (nopLogger) Infof(string, ...any)    {}
func (nopLogger) Warning(...any)          {}
func (nopLogger) Warningf(string, ...any) {}
func (nopLogger) Fatal(v ...any)          { panic(fmt.Sprint(v...)) }
func (nopLogger) Fatalf(f string, v ...any) {
	panic(fmt.Sprintf(f, v...))
}
func (nopLogger) Panic(v ...any)            { panic(fmt.Sprint(v...)) }
func (nopLogger) Panicf(f string, v ...any) { panic(fmt.Sprintf(f, v...)) }
