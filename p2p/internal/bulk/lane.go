package bulk

import (
	"encoding/binary"
	"errors"
	"io"
	"math"
	"sync"
	"time"

	"tertulia/internal/async/wake"
)

// ProbeSize is the size of a probe in bytes, as required by libp2p's ping protocol.
const ProbeSize = 32

// ErrStalled means that the receiver has acknowledged nothing within the timeout.
var ErrStalled = errors.New("bulk: nothing arrives")

// Lane paces all bulk streams of one connection with a shared Window. The streams take turns.
type Lane struct {
	open     func() (io.ReadWriteCloser, error)
	began    time.Time     // probe IDs are nanoseconds since this time
	turn     chan struct{} // mutex; held while a writer waits for window space
	answered wake.Signal   // signals that the window changed
	readers  sync.WaitGroup

	mu     sync.Mutex
	window Window
	id     uint64             // ID of the last probe
	echo   io.ReadWriteCloser // probe stream; opened on demand
}

// NewLane returns a Lane that sends probes on a stream returned by open. The stream must use the same
// connection as the bulk data and echo what it receives. It is reopened if it ends.
func NewLane(open func() (io.ReadWriteCloser, error)) *Lane {
	return &Lane{open: open, began: time.Now(), turn: make(chan struct{}, 1), answered: wake.New()}
}

// RoundTrip supplies an externally measured round-trip time; 0 is ignored. Without it, a lane that starts
// beside a busy one mistakes the other's queueing delay for link latency, and adds its own queue on top.
func (l *Lane) RoundTrip(d time.Duration) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.window.RoundTrip(d)
}

// Write writes b to w as fast as the link allows. It returns ErrStalled if no probe is answered within the
// timeout patience.
func (l *Lane) Write(w io.Writer, b []byte, patience time.Duration) (written int, err error) {
	for written < len(b) {
		n, err := l.admit(len(b)-written, patience)
		if err != nil {
			return written, err
		}
		n, err = w.Write(b[written : written+n])
		written += n
		if err != nil {
			return written, err
		}
		l.probeAfterStep()
	}
	return written, nil
}

// admit waits for window space and returns how many of the requested bytes may be sent.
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

// probeAfterStep sends a probe if one is due. It does nothing while another writer waits for window space,
// because that writer probes anyway.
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

// probe sends a probe. The caller must hold l.turn.
func (l *Lane) probe() {
	now := time.Now()
	l.mu.Lock()
	l.id = max(l.id+1, uint64(now.Sub(l.began)))
	id := l.id
	l.window.Probed(now, id)
	echo := l.echo
	l.mu.Unlock()
	if echo == nil {
		var err error
		echo, err = l.open()
		if err != nil {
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
		_ = echo.Close() // this also stops the reader
	}
}

// read processes probe replies until the stream ends.
func (l *Lane) read(echo io.ReadWriteCloser) {
	var b [ProbeSize]byte
	for worked := false; ; worked = true {
		if _, err := io.ReadFull(echo, b[:]); err != nil {
			_ = echo.Close() // the stream is already broken
			l.ended(worked)
			return
		}
		now, id := time.Now(), binary.BigEndian.Uint64(b[:])
		l.mu.Lock()
		l.window.RoundTrip(now.Sub(l.began) - time.Duration(id))
		news := l.window.Answered(now, id)
		l.mu.Unlock()
		if news {
			l.answered.Wake()
		}
	}
}

// ended handles the loss of the probe stream. If the stream ever worked, the outstanding bytes are probed
// again. Otherwise they count as acknowledged, so that a receiver that answers no probes still gets its data.
func (l *Lane) ended(worked bool) {
	l.mu.Lock()
	if !worked {
		l.window.Answered(time.Now(), math.MaxUint64)
	}
	l.echo, l.window.probes = nil, nil
	l.mu.Unlock()
	l.answered.Wake()
}

// Close closes the probe stream. No writes may be in progress.
func (l *Lane) Close() {
	l.mu.Lock()
	echo := l.echo
	l.mu.Unlock()
	if echo != nil {
		_ = echo.Close() // nobody needs the remaining replies
	}
	l.readers.Wait()
}
