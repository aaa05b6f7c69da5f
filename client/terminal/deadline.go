package terminal

import (
	"sync/atomic"
	"time"
)

// After In ends, the session continues for up to Config.Wait. The deadline is extended while a file transfer
// or the history replay makes progress.

const (
	// transferIdleTimeout is how long a started transfer may stay idle. Even a slow link delivers a piece in that
	// time.
	transferIdleTimeout = 30 * time.Second
	// slowDisk is the assumed rate, in bytes per second, at which a node strips a file's metadata and syncs
	// it before responding.
	slowDisk     = 5 << 20
	deadlinePoll = time.Second // interval between checks of an extended deadline
)

// transfer tracks whether a file transfer is making progress. It is safe for concurrent use.
type transfer struct {
	due atomic.Pointer[time.Time] // when the transfer counts as stalled; nil until it starts
}

// extendDeadline sets the transfer's stall deadline to d from now.
func (t *transfer) extendDeadline(d time.Duration) { t.due.Store(new(time.Now().Add(d))) }

// timeLeft returns the time left until the transfer counts as stalled. t may be nil.
func (t *transfer) timeLeft() time.Duration {
	if t == nil || t.due.Load() == nil {
		return 0
	}
	return time.Until(*t.due.Load())
}

// meter is an io.Writer that extends a transfer's deadline on every write.
type meter struct {
	*transfer
	silence time.Duration // idle time allowed after a write
	upload  bool          // more idle time is allowed for each byte; see slowDisk
	bytes   int64
}

func (t *transfers) meter(in input) *meter { return &meter{transfer: in.transfer, silence: t.silence} }

// Write implements io.Writer.
func (m *meter) Write(b []byte) (int, error) {
	if m.upload {
		m.bytes += int64(len(b))
	}
	m.extendDeadline(m.silence + time.Duration(m.bytes/slowDisk)*time.Second)
	return len(b), nil
}

// expire ends the session if its deadline has passed, and otherwise schedules another check.
func (s *session) expire() {
	rest := s.cfg.Wait - time.Since(s.waitFrom)
	if len(s.sending) > 0 {
		rest = max(rest, s.sending[0].transfer.timeLeft())
	}
	for _, in := range s.background {
		rest = max(rest, in.transfer.timeLeft())
	}
	if rest <= 0 {
		s.over, s.expired = true, true
		return
	}
	s.after(min(rest, deadlinePoll), s.expire)
}
