// Package writeback syncs a large file in the background while it is being written. The disk then works at the
// same time as the processor, and no single large sync at the end stalls the writer or the commits of messages.
package writeback

import "sync/atomic"

// interval is the number of bytes written between two syncs.
const interval = 8 << 20

// Syncer schedules the syncs of one file. It is safe for concurrent use. After a sync has failed, every later
// sync returns the same error, because the operating system reports a lost write only once.
type Syncer struct {
	sync    func() error
	written atomic.Int64
	result  chan error // holds the result of the last sync; empty while a sync runs
}

// New returns a Syncer that calls sync. The caller must call Sync or Wait before closing the file.
func New(sync func() error) *Syncer {
	s := &Syncer{sync: sync, result: make(chan error, 1)}
	s.result <- nil
	return s
}

// Wrote records a write, and starts a sync if one is due. It first waits for the previous sync, which limits the
// unsynced data to about two intervals.
func (s *Syncer) Wrote(bytes int) error {
	if s.written.Add(int64(bytes))%interval >= int64(bytes) {
		return nil
	}
	if err := <-s.result; err != nil {
		s.result <- err
		return err
	}
	go func() { s.result <- s.sync() }()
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

// Wait returns when no sync is running.
func (s *Syncer) Wait() { s.result <- <-s.result }
