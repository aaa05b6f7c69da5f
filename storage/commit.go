package storage

import (
	"context"
	"fmt"

	"tertulia/ordering"
	"tertulia/ordering/control"
	"tertulia/ordering/linear"
)

// Limits of the commit queue.
const (
	maxWaiting = 4096 // queued jobs; further callers block
	// maxGroupBytes is a soft limit on the size of the entries and records in one transaction. The job that
	// exceeds it is the last one included.
	maxGroupBytes = 8 << 20
)

// Write is a set of changes that Commit persists atomically. The store takes ownership of it.
type Write struct {
	Room    ordering.RoomID
	Follows bool             // no sync needed: the write may be lost in a power cut
	Meta    *Room            // if set, inserts or replaces the room's row
	Entries []Entry          // complete runs, in acceptance order
	Opened  []Opened         // stored lines that have now been decrypted
	Finals  []linear.Final   // in final order; each entry must be stored or in Entries
	Control *control.Save    // changes to the control log
	Mark    []byte           // replaces the saved linearizer state, unless nil
	Seen    []ordering.Seen  // replaces the last known progress of these origins
	Install *control.Install // snapshot to install after all of the above
	ReadTo  []byte           // advances the read position to this place; never rewinds
	// KnownUnread, if set, is the ID of the first unread line as the reader knows it, or "" for none. ReadTo then has no
	// effect if another line is the first unread one and would become read.
	KnownUnread *string

	Keys    []ordering.RoomKey // room keys to store
	Read    []ordering.Receipt // each replaces that person's and device's receipt; without an Order, only a lower one
	Authors []Author           // inserts or updates which person writes from which device
	Put     map[string][]byte  // settings; a nil value deletes

	ReadEntries ordering.Vector // marks the stored lines that the vector covers as read

	changes    bool // set by Commit if any of the lines modifies another line
	redirected bool // see Redirected
}

// Entry is an accepted entry together with its decrypted content.
type Entry struct {
	Entry *ordering.Entry
	Run   int      // length of the run if this is its last entry, else 0
	Sig   [64]byte // the run's signature, if Run > 0
	Line  *Line    // nil for a control entry, which is not shown in the history
	// Beside marks an entry from a fork that is not on the origin's locally stored chain. It stays hidden
	// unless the final order selects it.
	Beside bool
	// Quiet stores the line as already read.
	Quiet bool
	// UnreadOnceOpened keeps a line that cannot be decrypted out of the unread count. The line becomes unread if its key
	// ever arrives, even if the user has read past it.
	UnreadOnceOpened bool
	// Record is the original object in the imported file, for a line of an archive.
	Record []byte
	// Expiry is set for a disappearing message. If the message is withheld, Commit removes the content from Line, as
	// it does for every change to a withheld or expired message.
	Expiry *Expiry
}

// Line is the decrypted content of an entry that is part of the chat history.
//
// A new field needs a column (columns.go) and a case in Line.fitsJournal. If the field is content that must be erased
// with the text, it also belongs in eraseContent, applyTimers and restoreContent.
type Line struct {
	Sender    string
	SenderKey [32]byte
	Text      string
	ReplyTo   *ordering.EntryID
	Bot       bool // written by a program
	File      *ordering.File
	Forwarded string // original author's name, if the message was forwarded
	Readable  bool
	Changes   bool           // modifies the line ReplyTo and is not displayed itself
	KeyID     ordering.KeyID // the room key that encrypted the entry

	Move      Move      // only with Changes; may be unset in query results
	Portrait  *Portrait // only with Changes; read it back with Store.Portrait
	LinkWords string    // the searchable text of a link preview; may be unset in query results

	Report  *DeliveryReport // only with Changes; unset in query results
	blanked bool            // the content was removed, so the entry must be stored encrypted
}

// Empty reports whether a readable line has neither a text nor a file, as after Store.Forget.
func (l *Line) Empty() bool { return l.Readable && l.Text == "" && l.File == nil }

// Opened is the result of another attempt to decrypt a stored line, and replaces that line. If the line is
// still unreadable, changing its KeyID stops Unreadable from returning it.
type Opened struct {
	ID   ordering.EntryID
	Line Line
}

// Room is the locally stored metadata of a room.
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

// job is a change queued for the committer.
type job struct {
	task  string // description for error messages
	bytes int
	write *Write        // the Write that apply performs; nil for other changes
	apply func(*writer) // nil if the job only waits for the database to catch up
	err   error
	done  chan error // buffered, capacity 1
}

func newJob(task string, bytes int, apply func(*writer)) *job {
	return &job{task: task, bytes: bytes, apply: apply, done: make(chan error, 1)}
}

// Commit persists w. A nil result means that w will survive a power cut, unless w.Follows is set. Concurrent
// callers share one sync.
//
// If the disk fails, the error is a chat.Error with CodeDisk and nothing of w is stored. Other errors mean
// that w is invalid. If ctx ends first, w may or may not be persisted.
func (s *Store) Commit(ctx context.Context, w *Write) error {
	return s.submit(ctx, writeJob(w))
}

func writeJob(w *Write) *job {
	j := newJob("write to a room", w.size(), func(t *writer) { t.apply(w) })
	j.write = w
	return j
}

// do runs apply in a write transaction and waits for the commit. task describes the change in error messages.
func (s *Store) do(ctx context.Context, task string, apply func(*writer)) error {
	return s.submit(ctx, newJob(task, 0, apply))
}

// submit queues j, blocking while the queue is full, and waits for its result.
func (s *Store) submit(ctx context.Context, j *job) error {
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
	if patient := ctx.Done() == nil; !patient || !s.committer.commitInline() {
		s.wake.Wake()
	}
	select {
	case err := <-j.done:
		return err
	case <-ctx.Done():
		return fmt.Errorf("storage: wait for the disk: %w", ctx.Err())
	}
}

func (s *Store) refuseMore() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.closed = true
}

// stop rejects new jobs and fails the queued ones with ErrClosed.
func (s *Store) stop() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.closed = true
	for _, j := range s.waiting {
		j.done <- ErrClosed
	}
	s.waiting = nil
	s.markStopped()
}

// takeGroup dequeues jobs until their total size reaches maxGroupBytes.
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
