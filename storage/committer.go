package storage

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"tertulia/internal/async/longlock"
	"tertulia/ordering"
	"tertulia/storage/internal/datadir"
	"tertulia/storage/internal/dbfile"
	"tertulia/storage/internal/journal"
)

// Thresholds and delays for flushing the journal to the database and for background maintenance. A reader can
// force an earlier flush.
const (
	maxBacklogBytes      = 4 << 20
	lazyJournalBytes     = 32 << 10              // the journal holds only a few writes below this size
	maintenanceDelay     = time.Second           // delay from a write until it is flushed and indexed
	lazyMaintenanceDelay = 4 * time.Second       // the same for a few writes, which then share one transaction
	maintenanceRetry     = time.Minute           // retry delay after a flush or maintenance failed
	maintenanceStepPause = 20 * time.Millisecond // pause between outlines when idle, or conversion steps
	// Outlines and conversion are postponed if at least busyRecords records were journaled since the last
	// maintenance.
	busyRecords = 32
)

// minFreeBytes is the free disk space below which the journal is bypassed, because the database must have
// room for every journaled write.
const minFreeBytes = 16 * journal.MaxBytes

// committer persists jobs. Routine writes (see journalrules.go) are appended to the journal, and a separate
// goroutine flushes them to the database in batches. All other jobs go directly to the database, after the
// journal's backlog. The fields are guarded by turn.
type committer struct {
	*Store
	turn      longlock.Mutex // held by Run except while it sleeps; a commit may wait for SQLite's readers
	asleep    bool
	w         *writer // owned by the flush goroutine during a flush
	journal   *journal.File
	tailCache *tailCache
	direct    bool // a database commit failed; bypass the journal
	shortLog  bool // the write-ahead log is limited; also bypasses the journal

	backlog          []*record   // journal records not yet in the database
	bytes            int         // size of the backlog that no flush has picked up yet
	readers          []*job      // jobs waiting for the next flush
	round            *flushRound // flush in progress, or nil
	ended            chan error
	maintenanceTimer <-chan time.Time // maintenance timer; nil if none is scheduled
	lazyTimer        <-chan time.Time // equals maintenanceTimer while that waits for lazyMaintenanceDelay
	maintenanceDue   bool
	maintainedTo     uint64 // newest record number at the last maintenance
}

// flushRound is one transaction that flushes journal records to the database.
type flushRound struct {
	records     []*record
	upTo        uint64 // number of the last record
	readers     []*job
	maintenance []*job // low-priority maintenance jobs
	synced      bool   // if false, the journal must be kept in case of a power cut
}

// recover replays into the database the records that a killed process left in the journal.
func (c *committer) recover() (err error) {
	c.journal.Last = c.w.journaled
	c.backlog, err = readRecords(c.journal)
	if err != nil {
		return err
	}
	if err := c.toDatabase(nil); err != nil {
		return err
	}
	return c.journal.Remove()
}

// Run commits queued jobs until ctx ends. It then drains the queue and returns nil.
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
		_ = c.journal.Remove() // on failure, the next start removes it
	}
	return nil
}

// sleep releases c.turn and blocks until there may be work.
func (c *committer) sleep(ctx context.Context) {
	tidyAt, due := c.maintenanceTimer, false
	c.asleep = true
	c.turn.Unlock()
	select {
	case <-c.wake:
	case <-tidyAt:
		due = true
	case <-ctx.Done():
	}
	c.turn.Lock()
	c.asleep = false
	if due && tidyAt == c.maintenanceTimer {
		c.maintenanceTimer, c.maintenanceDue = nil, true
	}
}

// commitInline commits one group on the caller's goroutine if Run is asleep, which saves two goroutine
// switches. If it returns false, the caller must wake Run. Jobs queued in the meantime wake Run themselves.
func (c *committer) commitInline() bool {
	if !c.turn.TryLock() {
		return false
	}
	defer c.turn.Unlock()
	if !c.asleep {
		return false
	}
	tidyAt := c.maintenanceTimer
	return !c.commitGroup() && c.maintenanceTimer == tidyAt
}

// commitWaiting commits all queued jobs, one group at a time.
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

// commit commits the jobs together and delivers their results.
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
	finishJobs(group, err)
}

// finishJobs sends each job its result. A non-nil disk error overrides the job's own error.
func finishJobs(jobs []*job, disk error) {
	for _, j := range jobs {
		if disk != nil {
			j.err = disk
		}
		j.done <- j.err
	}
}

// toJournal tries to append the jobs to the journal. If it returns false, the caller must call toDatabase.
func (c *committer) toJournal(group []*job) bool {
	if c.direct || c.shortLog {
		return false
	}
	if len(c.backlog) == 0 && !c.hasSpace() {
		return false
	}
	records := make([]*record, len(group))
	deltas := make([]*lineDelta, len(group))
	sync := false
	for i, j := range group {
		if j.write == nil || j.bytes > maxGroupBytes {
			return false
		}
		records[i], deltas[i] = c.tailCache.take(j.write)
		if records[i] == nil {
			return false
		}
		c.bytes += j.bytes
		sync = sync || !j.write.Follows
	}
	encode := func(i int, e *ordering.Encoder) { records[i].encode(e) }
	if c.journal.Append(len(records), encode, sync) != nil {
		return false
	}
	c.backlog = append(c.backlog, records...)
	c.journaled.Store(c.journal.Last)
	for i, r := range records {
		c.lineCache.update(r.Room, deltas[i])
	}
	return true
}

func (c *committer) hasSpace() bool {
	free, err := datadir.FreeSpace(c.dir)
	return err == nil && free >= minFreeBytes
}

// limitLog keeps the write-ahead log short on a nearly full disk and during a conversion. A conversion
// rewrites every row, and a long log would take more space than the conversion frees. It must not be called
// during a flush.
func (c *committer) limitLog() {
	short := c.w.words.Renewing || c.w.converting || !c.hasSpace()
	if short == c.shortLog {
		return
	}
	if dbfile.LimitLog(c.w.Conn, short) == nil {
		c.shortLog = short
	}
}

// toDatabase commits the backlog and the jobs in one synced transaction. It returns only disk errors; other
// errors are recorded in the jobs.
func (c *committer) toDatabase(group []*job) error {
	if c.round != nil {
		c.endRound(<-c.ended)
	}
	c.limitLog()
	c.tailCache = newTailCache(c.noFlush, &c.stamps, &c.Clock)
	r := c.newRound(true)
	err := c.w.commit(r, group)
	invalidatesCache := func(j *job) bool { return j.write == nil || j.write.Install != nil || j.err != nil }
	if err != nil || slices.ContainsFunc(group, invalidatesCache) {
		c.lineCache.reset()
	} else {
		for room, n := range c.w.deltas {
			c.lineCache.update(room, n)
		}
	}
	return c.caughtUp(r, err)
}

// plan starts a background flush if one is due, and otherwise schedules any pending maintenance.
func (c *committer) plan() {
	select {
	case err := <-c.ended:
		c.endRound(err)
	default:
	}
	switch {
	case c.round != nil:
	case c.maintenanceDue || len(c.readers) > 0 || c.bytes >= maxBacklogBytes:
		r := c.newRound(c.maintenanceDue)
		calm := c.maintenanceDue && r.upTo-c.maintainedTo < busyRecords
		if c.maintenanceDue {
			c.maintainedTo = r.upTo
			r.maintenance = append(r.maintenance, newJob("index words", 0, indexWords))
		}
		if calm {
			r.maintenance = append(r.maintenance, newJob("make an outline", 0, (*writer).outlineSome))
		}
		if calm && c.mayConvert() {
			r.maintenance = append(r.maintenance, newJob("convert", 0, convertSome))
		}
		if c.maintenanceDue || c.shortLog {
			c.limitLog()
		}
		c.round, c.maintenanceDue = r, false
		go func() {
			c.ended <- c.w.commit(r, r.maintenance)
			c.wake.Wake()
		}()
	case c.maintenanceTimer != nil && !c.mustShortenDelay():
	case c.mayConvert():
		c.maintenanceTimer = time.After(maintenanceStepPause)
	case c.journal.End > 0 || c.w.words.Unindexed > 0 || c.w.scrub:
		c.scheduleMaintenance()
	case len(c.w.grown) > 0:
		c.maintenanceTimer = time.After(maintenanceStepPause)
	}
}

// scheduleMaintenance sets the timer for flushing the journal and indexing its lines.
func (c *committer) scheduleMaintenance() {
	if c.maintenanceIsUrgent() {
		c.maintenanceTimer = time.After(maintenanceDelay)
		return
	}
	c.lazyTimer = time.After(lazyMaintenanceDelay)
	c.maintenanceTimer = c.lazyTimer
}

// maintenanceIsUrgent reports whether the traces of erased text must be removed, or much was journaled. It must not be
// called during a flush.
func (c *committer) maintenanceIsUrgent() bool {
	return c.w.scrub || c.journal.End >= lazyJournalBytes
}

// mustShortenDelay reports whether maintenance has become urgent since it was scheduled.
func (c *committer) mustShortenDelay() bool {
	return c.maintenanceTimer == c.lazyTimer && c.maintenanceIsUrgent()
}

// mayConvert reports whether old-format data remains and there is enough disk space to convert it. It must
// not be called during a flush.
func (c *committer) mayConvert() bool { return (c.w.words.Renewing || c.w.converting) && c.hasSpace() }

func (c *committer) newRound(synced bool) *flushRound {
	r := &flushRound{records: c.backlog, upTo: c.journal.Last, readers: c.readers, synced: synced}
	c.bytes, c.readers = 0, nil
	return r
}

func (c *committer) endRound(err error) {
	r := c.round
	c.round = nil
	if c.caughtUp(r, err) != nil || slices.ContainsFunc(r.maintenance, func(j *job) bool { return j.err != nil }) {
		c.maintenanceTimer = time.After(maintenanceRetry) // back off, leaving any free space to messages
	}
}

// caughtUp records the result of the flush r and releases the readers waiting for it. It returns err as a
// user-facing error.
func (c *committer) caughtUp(r *flushRound, err error) error {
	c.unindexed.Store(c.w.words.Unindexed > 0)
	if err != nil {
		c.direct, err = true, datadir.Explain(c.dir, err)
		finishJobs(r.readers, err)
		return err
	}
	c.backlog = slices.Delete(c.backlog, 0, len(r.records))
	c.applied.Store(r.upTo)
	finishJobs(r.readers, nil)
	if r.synced && len(c.backlog) == 0 {
		c.journal.Rewind()
		c.direct = false
		if c.w.scrub && c.journal.Remove() == nil {
			c.w.scrubLog()
		}
	}
	return nil
}

// catchUp blocks until all journaled writes are in the database.
func (s *Store) catchUp(ctx context.Context) error {
	if s.applied.Load() >= s.journaled.Load() {
		return nil
	}
	err := s.submit(ctx, newJob("catch up", 0, nil))
	if errors.Is(err, ErrClosed) {
		<-s.stopped // Run flushes the journal before it returns
		if s.applied.Load() >= s.journaled.Load() {
			return nil
		}
	}
	if err != nil {
		return fmt.Errorf("storage: catch up with the journal: %w", err)
	}
	return nil
}
