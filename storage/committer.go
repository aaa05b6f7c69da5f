package storage

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"tertulia/ordering"
	"tertulia/storage/internal/datadir"
	"tertulia/storage/internal/dbfile"
	"tertulia/storage/internal/journal"
)

// When the database catches up with the journal, if no reader asks earlier.
const (
	maxBacklogBytes = 2 << 20
	tidyPause       = time.Second           // after a write; then its words are indexed, too
	tidyAgain       = time.Minute           // after the disk did not take that
	chorePause      = 20 * time.Millisecond // between two outlines while nobody writes, or two steps of converting
	busyRecords     = 32                    // since the last tidying; then those wait
)

// minFreeBytes is the free space below which the journal is not used: the database must be able to follow.
const minFreeBytes = 16 * journal.MaxBytes

// committer makes jobs durable. Routine writes (routine.go) go to the journal, and the database catches up
// with many of them at once, on a goroutine of its own. All other jobs go to the database, after the
// backlog. It belongs to whoever holds turn.
type committer struct {
	*Store
	turn     sync.Mutex // Run holds it unless it sleeps
	asleep   bool
	w        *writer // while the database catches up, that goroutine has it
	journal  *journal.File
	forecast *forecast
	direct   bool // the database has failed, so the journal takes nothing more
	shortLog bool // the disk was nearly full at the last commit to the database; the same holds

	backlog  []*record // that the database lacks
	bytes    int       // of those that it has not begun with
	readers  []*job    // that wait for those
	round    *round    // under way, or nil
	ended    chan error
	tidyAt   <-chan time.Time // nil: nothing is planned
	tidyDue  bool
	tidiedTo uint64 // the number of the newest record at the last tidying
}

// round is one transaction in which the database catches up.
type round struct {
	records []*record
	upTo    uint64 // the number of the last one
	readers []*job
	chores  []*job // work that could wait
	synced  bool   // else a power cut may undo it, and the journal is still needed
}

// recover gives the database the records that a killed process has left in the journal.
func (c *committer) recover() (err error) {
	c.journal.Last = c.w.journaled
	if c.backlog, err = readRecords(c.journal); err != nil {
		return err
	}
	if err := c.toDatabase(nil); err != nil {
		return err
	}
	return c.journal.Remove()
}

// Run commits what waits until ctx ends, then what still waits, and returns nil.
func (s *Store) Run(ctx context.Context) error {
	defer s.stop()
	c := s.committer
	c.turn.Lock()
	defer c.turn.Unlock()
	for ctx.Err() == nil {
		c.plan()
		c.sleep(ctx)
		c.commitWaiting()
	}
	s.refuseMore()
	c.commitWaiting()
	if c.toDatabase(nil) == nil {
		_ = c.journal.Remove() // the next start does what fails here
	}
	return nil
}

// sleep gives up the turn until there may be work.
func (c *committer) sleep(ctx context.Context) {
	tidyAt, due := c.tidyAt, false
	c.asleep = true
	c.turn.Unlock()
	select {
	case <-c.wake:
	case <-tidyAt:
		due = true
	case <-ctx.Done():
	}
	c.turn.Lock()
	if c.asleep = false; due && tidyAt == c.tidyAt {
		c.tidyAt, c.tidyDue = nil, true
	}
}

// commitHere commits a group on the caller's goroutine if Run sleeps, which saves two hand-overs. It reports whether
// Run may go on sleeping. Jobs that come meanwhile wake it.
func (c *committer) commitHere() bool {
	if !c.turn.TryLock() {
		return false
	}
	defer c.turn.Unlock()
	if !c.asleep {
		return false
	}
	tidyAt := c.tidyAt
	return !c.commitGroup() && c.tidyAt == tidyAt
}

// commitWaiting commits everything that waits, a group at a time.
func (c *committer) commitWaiting() {
	for c.commitGroup() {
	}
}

// commitGroup commits one group, and reports whether it left jobs waiting.
func (c *committer) commitGroup() (more bool) {
	group, more := c.takeGroup()
	group = slices.DeleteFunc(group, func(j *job) bool {
		if j.apply == nil {
			c.readers = append(c.readers, j)
		}
		return j.apply == nil
	})
	if len(group) > 0 {
		c.commit(group)
	}
	c.plan()
	return more
}

// commit commits jobs together, and tells those who wait for them.
func (c *committer) commit(group []*job) {
	began := time.Now()
	var err error
	if !c.toJournal(group) {
		err = c.toDatabase(group)
		c.editions.Add(1)
	}
	c.Commits.Observe(time.Since(began).Seconds())
	if err == nil {
		c.transactions.Add(1)
	}
	answer(group, err)
}

// answer ends jobs, each with its own error unless there is one of the disk.
func answer(jobs []*job, disk error) {
	for _, j := range jobs {
		if disk != nil {
			j.err = disk
		}
		j.done <- j.err
	}
}

// toJournal reports whether the journal took the jobs. If not, toDatabase must follow.
func (c *committer) toJournal(group []*job) bool {
	if c.direct || c.shortLog || len(c.backlog) == 0 && !c.hasSpace() {
		return false
	}
	records, told := make([]*record, len(group)), make([]*news, len(group))
	sync := false
	for i, j := range group {
		if j.write == nil || j.bytes > maxGroupBytes {
			return false
		}
		if records[i], told[i] = c.forecast.take(j.write); records[i] == nil {
			return false
		}
		c.bytes += j.bytes
		sync = sync || !j.write.Follows
	}
	if c.journal.Append(len(records), func(i int, e *ordering.Encoder) { records[i].encode(e) }, sync) != nil {
		return false
	}
	c.backlog = append(c.backlog, records...)
	c.journaled.Store(c.journal.Last)
	for i, r := range records {
		c.newest.take(r.Room, told[i])
	}
	return true
}

func (c *committer) hasSpace() bool {
	free, err := datadir.FreeSpace(c.dir)
	return err == nil && free >= minFreeBytes
}

// limitLog keeps the write-ahead log short on a nearly full disk, and during a conversion. A
// conversion rewrites every row, and a long log would take more space than the conversion frees.
// No round may be under way.
func (c *committer) limitLog() {
	if short := c.w.words.Renewing || c.w.converting || !c.hasSpace(); short != c.shortLog && dbfile.LimitLog(c.w.Conn, short) == nil {
		c.shortLog = short
	}
}

// toDatabase commits the backlog and the jobs in one synced transaction. The error is the disk's.
func (c *committer) toDatabase(group []*job) error {
	if c.round != nil {
		c.endRound(<-c.ended)
	}
	c.limitLog()
	c.forecast = newForecast(c.asIs, &c.stamps)
	r := c.newRound(true)
	err := c.w.commit(r, group)
	if err != nil || slices.ContainsFunc(group, func(j *job) bool { return j.write == nil || j.write.Install != nil || j.err != nil }) {
		c.newest.forget()
	} else {
		for room, n := range c.w.news {
			c.newest.take(room, n)
		}
	}
	return c.caughtUp(r, err)
}

// plan begins a round if there is a reason to.
func (c *committer) plan() {
	select {
	case err := <-c.ended:
		c.endRound(err)
	default:
	}
	switch {
	case c.round != nil:
	case c.tidyDue || len(c.readers) > 0 || c.bytes >= maxBacklogBytes:
		r := c.newRound(c.tidyDue)
		calm := c.tidyDue && r.upTo-c.tidiedTo < busyRecords
		if c.tidyDue {
			c.tidiedTo = r.upTo
			r.chores = append(r.chores, newJob("index words", 0, indexWords))
		}
		if calm {
			r.chores = append(r.chores, newJob("make an outline", 0, (*writer).outlineSome))
		}
		if calm && c.mayConvert() {
			r.chores = append(r.chores, newJob("convert", 0, convertSome))
		}
		if c.tidyDue || c.shortLog {
			c.limitLog()
		}
		c.round, c.tidyDue = r, false
		go func() {
			c.ended <- c.w.commit(r, r.chores)
			c.wakeRun()
		}()
	case c.tidyAt != nil:
	case c.mayConvert():
		c.tidyAt = time.After(chorePause)
	case c.journal.End > 0 || c.w.words.Unindexed > 0 || c.w.scrub:
		c.tidyAt = time.After(tidyPause)
	case len(c.w.grown) > 0:
		c.tidyAt = time.After(chorePause)
	}
}

// mayConvert reports whether something is left to convert, and the disk has space for that. No round may be under way.
func (c *committer) mayConvert() bool { return (c.w.words.Renewing || c.w.converting) && c.hasSpace() }

func (c *committer) newRound(synced bool) *round {
	r := &round{records: c.backlog, upTo: c.journal.Last, readers: c.readers, synced: synced}
	c.bytes, c.readers = 0, nil
	return r
}

func (c *committer) endRound(err error) {
	r := c.round
	c.round = nil
	if c.caughtUp(r, err) != nil || slices.ContainsFunc(r.chores, func(j *job) bool { return j.err != nil }) {
		c.tidyAt = time.After(tidyAgain) // messages need what space there is
	}
}

// caughtUp takes the outcome of a transaction, and returns it in words.
func (c *committer) caughtUp(r *round, err error) error {
	c.unindexed.Store(c.w.words.Unindexed > 0)
	if err != nil {
		c.direct, err = true, datadir.Explain(c.dir, err)
		answer(r.readers, err)
		return err
	}
	c.backlog = slices.Delete(c.backlog, 0, len(r.records))
	c.applied.Store(r.upTo)
	answer(r.readers, nil)
	if r.synced && len(c.backlog) == 0 {
		c.journal.Rewind()
		c.direct = false
		if c.w.scrub && c.journal.Remove() == nil {
			c.w.scrubLog()
		}
	}
	return nil
}

// catchUp returns when the database has all that was committed.
func (s *Store) catchUp(ctx context.Context) error {
	if s.applied.Load() >= s.journaled.Load() {
		return nil
	}
	err := s.hand(ctx, newJob("catch up", 0, nil))
	if errors.Is(err, ErrClosed) {
		<-s.stopped // Run catches up before it ends
		if s.applied.Load() >= s.journaled.Load() {
			return nil
		}
	}
	if err != nil {
		return fmt.Errorf("storage: catch up with the journal: %w", err)
	}
	return nil
}
