package bulk

import (
	"encoding/binary"
	"errors"
	"io"
	"math"
	"sync"
	"time"
)

// ProbeSize is the number of bytes of a probe, as libp2p's ping has them.
const ProbeSize = 32

// ErrStalled says that the receiver has confirmed nothing for too long.
var ErrStalled = errors.New("bulk: nothing arrives")

// Lane paces all bulk streams of one connection by one Window. They take turns.
type Lane struct {
	open     func() (io.ReadWriteCloser, error)
	began    time.Time     // the id of a probe is the time since then
	turn     chan struct{} // one place: held while a writer waits for room
	answered chan struct{} // one place: the window has changed
	readers  sync.WaitGroup

	mu     sync.Mutex
	window Window
	id     uint64             // of the last probe
	echo   io.ReadWriteCloser // nil: the next probe opens one
}

// NewLane returns a lane that probes on streams from open. Such a stream shares the connection with the
// bulk, and sends back what it gets. If it ends, another one is opened.
func NewLane(open func() (io.ReadWriteCloser, error)) *Lane {
	return &Lane{open: open, began: time.Now(), turn: make(chan struct{}, 1), answered: make(chan struct{}, 1)}
}

// RoundTrip tells of a round trip that was measured elsewhere; 0 is none. Without one, a lane that begins
// beside a busy one takes the other's queue for the length of the link, and adds its own.
func (l *Lane) RoundTrip(d time.Duration) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.window.RoundTrip(d)
}

// Write writes b to w as fast as the link carries it. It returns ErrStalled if no probe is answered for so
// long as patience says.
func (l *Lane) Write(w io.Writer, b []byte, patience time.Duration) (written int, err error) {
	for written < len(b) {
		n, err := l.admit(len(b)-written, patience)
		if err != nil {
			return written, err
		}
		n, err = w.Write(b[written : written+n])
		if written += n; err != nil {
			return written, err
		}
		l.probeAfterStep()
	}
	return written, nil
}

// admit waits until some of so many bytes may be sent, and returns how many.
func (l *Lane) admit(bytes int, patience time.Duration) (int, error) {
	l.turn <- struct{}{}
	defer func() { <-l.turn }()
	for {
		l.mu.Lock()
		now := time.Now()
		n := min(bytes, l.window.Step(now))
		fits, unprobed := n <= l.window.Room(now), l.window.Unprobed() > 0
		if fits {
			l.window.Sent(now, n)
		}
		l.mu.Unlock()
		if fits {
			return n, nil
		}
		if unprobed {
			l.probe()
		}
		select {
		case <-l.answered:
		case <-time.After(patience):
			return 0, ErrStalled
		}
	}
}

// probeAfterStep sends a probe if one is due. A writer that waits for room sends it anyway.
func (l *Lane) probeAfterStep() {
	select {
	case l.turn <- struct{}{}:
		defer func() { <-l.turn }()
	default:
		return
	}
	l.mu.Lock()
	due := l.window.Unprobed() >= l.window.Step(time.Now())
	l.mu.Unlock()
	if due {
		l.probe()
	}
}

// probe sends one. The turn is held.
func (l *Lane) probe() {
	now := time.Now()
	l.mu.Lock()
	l.id = max(l.id+1, uint64(now.Sub(l.began))) //nolint:gosec // not negative
	id := l.id
	l.window.Probed(now, id)
	echo := l.echo
	l.mu.Unlock()
	if echo == nil {
		var err error
		if echo, err = l.open(); err != nil {
			l.ended(false)
			return
		}
		l.mu.Lock()
		l.echo = echo
		l.mu.Unlock()
		l.readers.Go(func() { l.read(echo) })
	}
	var b [ProbeSize]byte
	binary.BigEndian.PutUint64(b[:], id)
	if _, err := echo.Write(b[:]); err != nil {
		_ = echo.Close() // its reader ends, too
	}
}

// read takes in answers until the stream ends.
func (l *Lane) read(echo io.ReadWriteCloser) {
	var b [ProbeSize]byte
	for worked := false; ; worked = true {
		if _, err := io.ReadFull(echo, b[:]); err != nil {
			_ = echo.Close() // it is of no use any more
			l.ended(worked)
			return
		}
		now, id := time.Now(), binary.BigEndian.Uint64(b[:])
		l.mu.Lock()
		l.window.RoundTrip(now.Sub(l.began) - time.Duration(id)) //nolint:gosec // a false id only misleads the window
		news := l.window.Answered(now, id)
		l.mu.Unlock()
		if news {
			l.wake()
		}
	}
}

// ended notes that a stream for probes is gone. If it has worked, its open probes are sent again. Otherwise
// the refusal counts as their answer, so a receiver that answers no probes still gets its bytes.
func (l *Lane) ended(worked bool) {
	l.mu.Lock()
	if !worked {
		l.window.Answered(time.Now(), math.MaxUint64)
	}
	l.echo, l.window.probes = nil, nil
	l.mu.Unlock()
	l.wake()
}

func (l *Lane) wake() {
	select {
	case l.answered <- struct{}{}:
	default:
	}
}

// Close ends the probes of a lane on which nobody writes any more.
func (l *Lane) Close() {
	l.mu.Lock()
	echo := l.echo
	l.mu.Unlock()
	if echo != nil {
		_ = echo.Close() // nothing waits for its answers
	}
	l.readers.Wait()
}
