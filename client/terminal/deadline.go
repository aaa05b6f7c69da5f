package terminal

import (
	"sync/atomic"
	"time"
)

// After the end of In, a conversation lasts for Config.Wait. That time does not run while a file or the history moves.

const (
	transferSilence = 30 * time.Second // a file that has begun to move may pause so long: a slow link brings a piece in that time
	slowDisk        = 5 << 20          // bytes a second at which a node cleans and syncs a file, before it answers
	deadlinePoll    = time.Second      // between two looks at a deadline that a transfer has put off
)

// transfer notes that the bytes of a file move. It is safe for concurrent use.
type transfer struct {
	due atomic.Pointer[time.Time] // it counts as stalled from then on; nil until it moves
}

// expect says that the transfer is alive for at least d.
func (t *transfer) expect(d time.Duration) { t.due.Store(new(time.Now().Add(d))) }

// patience returns how much longer the transfer may be silent. t may be nil.
func (t *transfer) patience() time.Duration {
	if t == nil || t.due.Load() == nil {
		return 0
	}
	return time.Until(*t.due.Load())
}

// meter is a writer that keeps a transfer alive.
type meter struct {
	*transfer
	silence time.Duration // that may follow a write
	bytes   int64
}

func (t *transfers) meter(in input) *meter { return &meter{transfer: in.transfer, silence: t.silence} }

// Write implements io.Writer.
func (m *meter) Write(b []byte) (int, error) {
	m.bytes += int64(len(b))
	m.expect(m.silence + time.Duration(m.bytes/slowDisk)*time.Second)
	return len(b), nil
}

// expire ends the conversation if its time is over, and else looks again later.
func (s *session) expire() {
	rest := s.cfg.Wait - time.Since(s.waitFrom)
	if len(s.sending) > 0 {
		rest = max(rest, s.sending[0].transfer.patience())
	}
	for _, in := range s.beside {
		rest = max(rest, in.transfer.patience())
	}
	if rest <= 0 {
		s.over, s.expired = true, true
		return
	}
	s.after(min(rest, deadlinePoll), s.expire)
}
