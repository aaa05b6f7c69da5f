package bulk

import (
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

// link is a line of some speed with an endless queue in front of it. Its far end sends probes back.
type link struct {
	speed int           // bytes a second
	trip  time.Duration // there and back, when it is empty
	lasts int           // probes that one stream answers; 0: all
	loss  *rand.Rand    // unless nil, every fourth probe waits for a packet to be sent again, and those behind it too

	mu      sync.Mutex
	free    time.Time     // when the queue is empty
	longest time.Duration // that bytes have waited in it
	waited  time.Duration // by all writes together
	writes  int
}

// enqueue returns how long bytes need to leave the queue.
func (l *link) enqueue(bytes int) time.Duration {
	l.mu.Lock()
	defer l.mu.Unlock()
	wait := max(0, time.Until(l.free)) + time.Duration(bytes)*time.Second/time.Duration(l.speed)
	l.free, l.longest = time.Now().Add(wait), max(l.longest, wait)
	l.waited, l.writes = l.waited+wait, l.writes+1
	return wait
}

func (l *link) Write(b []byte) (int, error) {
	l.enqueue(len(b))
	return len(b), nil
}

type testEcho struct {
	*io.PipeReader
	back   *io.PipeWriter
	link   *link
	probes int
	due    time.Time // of the last answer
}

func (e *testEcho) Write(b []byte) (int, error) {
	answer := [ProbeSize]byte(b)
	e.probes++
	ended := e.link.lasts > 0 && e.probes > e.link.lasts
	wait := e.link.enqueue(len(b)) + e.link.trip
	if e.link.loss != nil && e.link.loss.IntN(4) == 0 {
		wait += 500 * time.Millisecond
	}
	wait = max(wait, time.Until(e.due))
	e.due = time.Now().Add(wait)
	time.AfterFunc(wait, func() {
		if ended {
			e.back.Close()
			return
		}
		_, _ = e.back.Write(answer[:]) // the lane may be closed
	})
	return len(b), nil
}

func (l *link) lane(t *testing.T) *Lane {
	lane := NewLane(func() (io.ReadWriteCloser, error) {
		r, w := io.Pipe()
		return &testEcho{PipeReader: r, back: w, link: l}, nil
	})
	lane.RoundTrip(l.trip)
	t.Cleanup(lane.Close)
	return lane
}

// fill writes as much as the link carries in a time, in equal parts on the lanes. It returns the share of the link that was used.
func (l *link) fill(t *testing.T, d time.Duration, lanes ...*Lane) float64 {
	began, piece := time.Now(), make([]byte, 32<<10)
	pieces := l.speed * int(d.Seconds()) / len(piece) / len(lanes)
	var all sync.WaitGroup
	for _, lane := range lanes {
		all.Go(func() {
			for range pieces {
				if _, err := lane.Write(l, piece, time.Minute); err != nil {
					t.Error(err)
				}
			}
		})
	}
	all.Wait()
	time.Sleep(l.enqueue(0))
	return float64(pieces*len(piece)*len(lanes)) / float64(l.speed) / time.Since(began).Seconds()
}

func TestLaneSaturatesLinkWithLowQueueDelay(t *testing.T) {
	for _, speed := range []int{32_000, 125_000, 12_500_000} {
		for _, trip := range []time.Duration{time.Millisecond, 100 * time.Millisecond, 400 * time.Millisecond} {
			for _, receivers := range []int{1, 2, 4} {
				t.Run(fmt.Sprint(speed, "/", trip, "/", receivers), func(t *testing.T) {
					synctest.Test(t, func(t *testing.T) {
						l := &link{speed: speed, trip: trip}
						var lanes []*Lane
						for range receivers {
							lanes = append(lanes, l.lane(t))
						}
						if used := l.fill(t, time.Minute, lanes...); used < 0.8 || l.longest > time.Second {
							t.Errorf("%.2f of the link is used, and bytes wait for %v", used, l.longest)
						}
					})
				})
			}
		}
	}
}

func TestLaneSaturatesLinkWithLongRoundTrip(t *testing.T) {
	for _, trip := range []time.Duration{1300 * time.Millisecond, 3 * time.Second} {
		synctest.Test(t, func(t *testing.T) {
			l := &link{speed: 125_000, trip: trip}
			if used := l.fill(t, 3*time.Minute, l.lane(t)); used < 0.7 || l.longest > 2*trip {
				t.Errorf("round trip %v: %.2f of the link is used, and bytes wait for %v", trip, used, l.longest)
			}
		})
	}
}

func TestPacketLossIsNotMistakenForCongestion(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := &link{speed: 500_000, trip: 80 * time.Millisecond, loss: rand.New(rand.NewPCG(1, 2))}
		if used := l.fill(t, time.Minute, l.lane(t)); used < 0.5 || l.longest > 2*time.Second {
			t.Errorf("%.2f of the link is used, and bytes wait for %v", used, l.longest)
		}
	})
}

// One stream's probe can overtake another's bytes, which lengthens the queue for a moment. So the mean wait counts.
func TestStreamsOfOneLaneShareItsWindow(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := &link{speed: 32_000, trip: time.Millisecond}
		lane := l.lane(t)
		used := l.fill(t, time.Minute, lane, lane, lane, lane, lane, lane)
		if mean := l.waited / time.Duration(l.writes); used < 0.9 || mean > 2*queueWait {
			t.Errorf("%.2f of the link is used, and bytes wait for %v", used, mean)
		}
	})
}

func TestRateEstimateIsDiscardedAfterIdlePause(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := &link{speed: 12_500_000, trip: time.Millisecond}
		lane := l.lane(t)
		l.fill(t, 2*time.Second, lane)
		time.Sleep(2 * time.Second)
		l.speed, l.longest = 32_000, 0
		if l.fill(t, time.Minute, lane); l.longest > 2*queueWait {
			t.Errorf("bytes wait for %v", l.longest)
		}
	})
}

func TestProbingResumesAfterProbeStreamEnds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := &link{speed: 125_000, trip: 20 * time.Millisecond, lasts: 50}
		if used := l.fill(t, time.Minute, l.lane(t)); used < 0.9 || l.longest > 2*queueWait {
			t.Errorf("%.2f of the link is used, and bytes wait for %v", used, l.longest)
		}
	})
}

func TestWriteSucceedsWhenReceiverRefusesProbes(t *testing.T) {
	lane := NewLane(func() (io.ReadWriteCloser, error) { return nil, errors.New("refused") })
	if n, err := lane.Write(io.Discard, make([]byte, 1<<20), time.Minute); n != 1<<20 || err != nil {
		t.Errorf("%d bytes, %v", n, err)
	}
}

func TestWriteOnStalledLinkReturnsErrStalled(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := &link{speed: 32_000, trip: time.Hour}
		if n, err := l.lane(t).Write(l, make([]byte, 1<<20), time.Minute); n != leastStep || !errors.Is(err, ErrStalled) {
			t.Errorf("%d bytes, %v", n, err)
		}
	})
}

func TestSlowlyAcknowledgedLargeFrameDoesNotGrowWindow(t *testing.T) {
	var w Window
	now := time.Now()
	w.Sent(now, 64<<10)
	w.Probed(now, 1)
	now = now.Add(2 * time.Second)
	if w.Answered(now, 1); w.Room(now) > 8<<10 {
		t.Errorf("there is room for %d bytes", w.Room(now))
	}
}
