package sealed

import (
	"sync"
	"time"
)

// silence tracks how long a page has sent no frame. It uses a timer instead of a goroutine, because a node may
// have thousands of channels.
type silence struct {
	mu      sync.Mutex // also keeps the reports in order
	since   time.Time
	timer   *time.Timer // nil unless the channel is open
	timeOut func()
	limit   time.Duration // the silence after which the page counts as away
	report  func(away bool)
	away    bool
}

// Heard returns when the page has last sent a frame, and whether that is so long ago that it counts as away.
func (c *Conn) Heard() (last time.Time, away bool) {
	c.silence.mu.Lock()
	defer c.silence.mu.Unlock()
	return c.silence.since, c.silence.away
}

// WatchSilence calls report whenever the page begins or ceases to count as away, until the channel closes. report
// must not block.
func (c *Conn) WatchSilence(report func(away bool)) {
	s := &c.silence
	s.mu.Lock()
	defer s.mu.Unlock()
	s.report = report
	if s.away {
		report(true)
	}
}

// start begins the tracking. timeOut is called after a silence of idleTimeout.
func (s *silence) start(timeOut func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.since = time.Now()
	s.timeOut = timeOut
	s.limit = awayAfter
	s.report = func(bool) {}
	s.timer = time.AfterFunc(s.limit, s.check)
}

// expect adapts the limit to a page that answers heartbeats of the given interval.
func (s *silence) expect(heartbeat time.Duration) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.limit = max(awayAfter, heartbeat*5/2)
}

func (s *silence) stop() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.timer.Stop()
	s.timer = nil
}

// end records that a frame has arrived.
func (s *silence) end() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.timer == nil {
		return
	}
	s.since = time.Now()
	s.timer.Reset(s.limit)
	if s.away {
		s.away = false
		s.report(false)
	}
}

func (s *silence) check() {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch length := time.Since(s.since); {
	case s.timer == nil:
	case length < s.limit: // the limit has grown, or a frame has arrived since the timer fired
		s.timer.Reset(s.limit - length)
	case length >= idleTimeout:
		s.timeOut()
	default:
		s.away = true
		s.report(true)
		s.timer.Reset(idleTimeout - length)
	}
}
