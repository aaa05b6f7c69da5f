package storage

import (
	"context"
	"fmt"

	"tertulia/ordering"
	"tertulia/ordering/control"
	"tertulia/ordering/linear"
)

// Limits of the queue before the disk.
const (
	maxWaiting    = 4096    // jobs; further callers wait for a place
	maxGroupBytes = 8 << 20 // of entries and records in one transaction; the job that passes it is the last
)

// Write is what one Commit makes durable, all or nothing. It belongs to the
// store once handed over.
type Write struct {
	Room    ordering.RoomID
	Follows bool               // it need not survive a power cut by itself
	Meta    *Room              // set: inserts or replaces the room's row
	Entries []Entry            // in acceptance order, whole runs
	Opened  []Opened           // lines that became readable later
	Finals  []linear.Final     // of entries that are here, or among Entries, in the list's order
	Control *control.Save      // of the control log
	Mark    []byte             // the final list's small state, replaced whole; nil: unchanged
	Seen    []ordering.Seen    // each in place of what was seen of that origin
	Install *control.Install   // after all of the above
	ReadTo  []byte             // a place: what stands up to it was read. How far was read never goes back
	Keys    []ordering.RoomKey // room keys to keep
	Read    []ordering.Receipt // each in place of a lower one of the same person and device
	Authors []Author           // who writes at which device, each in place of what was known
	Put     map[string][]byte  // settings; a nil value deletes

	changes bool // set by Commit: lines are among it that change others
}

// Entry is an accepted entry and what people read of it.
type Entry struct {
	Entry *ordering.Entry
	Run   int      // on the last entry of a run the number of its entries, else 0
	Sig   [64]byte // of that run
	Line  *Line    // nil: a control entry, which takes no line in the history
	// Beside says that the entry is of another branch than its origin's chain here
	// (a fork). It is not shown unless the final order names it.
	Beside bool
	// Quiet says that the line counts as read from the beginning.
	Quiet bool
	// Record is the object of a file that a line of an archive came from.
	Record []byte
}

// Line is the opened side of an entry.
type Line struct {
	Sender    string
	SenderKey [32]byte
	Text      string
	ReplyTo   *ordering.EntryID
	Bot       bool // a program wrote it
	File      *ordering.File
	Forwarded string // the name of its first author
	Readable  bool
	Changes   bool           // it changes the line ReplyTo, and is none to read itself
	KeyID     ordering.KeyID // the room key that sealed it

	Move     Move      // only with Changes; rows need not have it
	Portrait *Portrait // only with Changes; Store.Portrait reads it, and rows need not have it
}

// Empty reports whether a readable line has neither a text nor a file, as after Store.Forget.
func (l *Line) Empty() bool { return l.Readable && l.Text == "" && l.File == nil }

// Opened replaces an unreadable line. One that stays unreadable may change its
// KeyID, so that Unreadable no longer returns it.
type Opened struct {
	ID   ordering.EntryID
	Line Line
}

// Room is a room as this node keeps it.
type Room struct {
	ID     ordering.RoomID
	Name   string
	State  string
	Reason string
	Invite string
	Via    ordering.DeviceKey
	Target ordering.Vector
	Mode   ordering.Mode
}

// job is a change on its way through Run.
type job struct {
	task  string // for its error
	bytes int
	write *Write        // that apply makes; nil for a change of another kind
	apply func(*writer) // nil: it only waits until the database has caught up
	err   error
	done  chan error // one slot
}

func newJob(task string, bytes int, apply func(*writer)) *job {
	return &job{task: task, bytes: bytes, apply: apply, done: make(chan error, 1)}
}

// Commit returns nil only when w would survive a power cut, unless it Follows. All callers that
// wait share one sync. When the disk refuses, the error is a chat.Error of
// CodeDisk and nothing of w is kept; any other error is w's own fault. When ctx
// ends first, w may become durable or not.
func (s *Store) Commit(ctx context.Context, w *Write) error {
	return s.hand(ctx, writeJob(w))
}

func writeJob(w *Write) *job {
	j := newJob("write to a room", w.size(), func(t *writer) { t.apply(w) })
	j.write = w
	return j
}

// do is hand for a change of another kind. An error says which task failed.
func (s *Store) do(ctx context.Context, task string, apply func(*writer)) error {
	return s.hand(ctx, newJob(task, 0, apply))
}

// hand waits for a place in the queue and for the job's end.
func (s *Store) hand(ctx context.Context, j *job) error {
	select {
	case s.slots <- struct{}{}:
		defer func() { <-s.slots }()
	case <-ctx.Done():
		return fmt.Errorf("storage: wait for the disk: %w", ctx.Err())
	}
	s.mu.Lock()
	if s.closed {
		s.mu.Unlock()
		return ErrClosed
	}
	s.waiting = append(s.waiting, j)
	s.mu.Unlock()
	if patient := ctx.Done() == nil; !patient || !s.committer.commitHere() {
		s.wakeRun()
	}
	select {
	case err := <-j.done:
		return err
	case <-ctx.Done():
		return fmt.Errorf("storage: wait for the disk: %w", ctx.Err())
	}
}

func (s *Store) wakeRun() {
	select {
	case s.wake <- struct{}{}:
	default: // Run is awake, or will be
	}
}

func (s *Store) refuseMore() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.closed = true
}

// stop refuses further jobs and fails those that nobody will take.
func (s *Store) stop() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.closed = true
	for _, j := range s.waiting {
		j.done <- ErrClosed
	}
	s.waiting = nil
	s.hasStopped()
}

// takeGroup takes all waiting jobs, up to maxGroupBytes.
func (s *Store) takeGroup() (_ []*job, more bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	n, total := 0, 0
	for n < len(s.waiting) && total < maxGroupBytes {
		total += s.waiting[n].bytes
		n++
	}
	group := s.waiting[:n:n]
	s.waiting = s.waiting[n:]
	return group, len(s.waiting) > 0
}
