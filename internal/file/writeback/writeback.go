// Package writeback sends a large file to the disk in the background while it is being written. The disk then works at
// the same time as the processor, and no single large sync at the end stalls the writer or the commits of messages.
package writeback

import "sync/atomic"

// interval is the number of bytes written between two flushes.
const interval = 8 << 20

// Syncer schedules the background flushes and the final sync of one file. It is safe for concurrent use. After a flush
// or sync has failed, every later one returns the same error, because the operating system reports a lost write only
// once.
type Syncer struct {
	flush, sync func() error
	written     atomic.Int64 // bytes written so far
	result      chan error   // holds the result of the last flush or sync; empty while one runs
}

// New returns a Syncer that calls flush in the background, usually for [Flush], and calls sync in Sync. The caller must
// call Sync or Wait before closing the file.
func New(flush, sync func() error) *Syncer {
	s := &Syncer{flush: flush, sync: sync, result: make(chan error, 1)}
	s.result <- nil
	return s
}

// Wrote records a write, and starts a flush if one is due. It first waits for the previous flush, which limits the
// data that the disk has not received to about three intervals.
func (s *Syncer) Wrote(bytes int) error {
	total := s.written.Add(int64(bytes))
	isFlushDue := total%interval < int64(bytes) // this write has reached or passed a multiple of interval
	if !isFlushDue {
		return nil
	}
	if err := <-s.result; err != nil {
		s.result <- err
		return err
	}
	go func() { s.result <- s.flush() }()
	return nil
}

// Sync returns when everything that was written is on disk.
func (s *Syncer) Sync() error {
	err := <-s.result
	if err == nil {
		err = s.sync()
	}
	s.result <- err
	return err
}

// Wait returns when no flush is running.
func (s *Syncer) Wait() {
	err := <-s.result
	s.result <- err
}
