package room

import (
	"flag"
	"fmt"
	"slices"
	"testing"
	"time"

	"tertulia/ordering"
)

var membersFlag = flag.Int("members", 40, "the size of the room in TestLargeRoomBoundsFramesPerMemberAndLatency")

// newLargeRoom returns a room at rest whose members are connected as nodes do it: with the five that vote, and
// with two neighbours on each side.
func newLargeRoom(t *testing.T, size int, mode ordering.Mode) *network {
	const hubs = 5
	w := newNetworkOf(t, 1, size, mode)
	w.shared()
	for i, x := range w.nodes {
		if i >= hubs {
			x.core.cfg.Priority = NoSeat
		}
		for j, y := range w.nodes {
			if apart := (i - j + size) % size; i != j && (min(i, j) < hubs || min(apart, size-apart) <= 2) {
				x.peers[j] = true
				x.core.Connect(w.now, y.self.Device)
			}
		}
		x.met()
		x.drive()
	}
	w.rush(2*calmInterval, nil)
	return w
}

// rush is run for many replicas. Time passes in steps, so everything may come a step late.
func (w *network) rush(d time.Duration, done func() bool) time.Duration {
	begin := w.now
	for w.now.Sub(begin) < d && (done == nil || !done()) {
		step := 2 * time.Millisecond
		if done == nil {
			step = 50 * time.Millisecond
		}
		events := w.events
		w.now, w.events = w.now.Add(step), nil
		for _, e := range events {
			if e.at.After(w.now) {
				w.events = append(w.events, e)
			} else {
				e.do()
			}
		}
		for _, x := range w.nodes {
			if due := x.core.Deadline(); !due.IsZero() && !due.After(w.now) {
				x.core.Tick(w.now)
				x.drive()
			}
		}
	}
	return w.now.Sub(begin)
}

// count returns the number of frames that all replicas send from now on.
func (w *network) count() *float64 {
	frames := new(float64)
	w.lose = func(int, int, ordering.Message) bool {
		*frames++
		return false
	}
	return frames
}

func TestLargeRoomBoundsFramesPerMemberAndLatency(t *testing.T) {
	const messages = 10
	size := *membersFlag
	for name, mode := range map[string]ordering.Mode{"leader": ordering.Leader, "lamport": ordering.Lamport} {
		t.Run(fmt.Sprint(name, " ", size), func(t *testing.T) {
			w := newLargeRoom(t, size, mode)
			frames := w.count()
			w.rush(time.Minute, nil)
			idle := *frames / float64(size)
			frames = w.count()
			var seen, final time.Duration
			for i := range messages {
				x := w.nodes[size-1-i]
				index := x.core.Order().FinalIndex
				x.say(line)
				x.drive()
				took := w.rush(time.Second, w.equal)
				seen = max(seen, took)
				took += w.rush(time.Second, func() bool {
					return !slices.ContainsFunc(w.nodes, func(y *replica) bool { return y.core.finality.list.Index() == index })
				})
				final = max(final, took)
				w.rush(time.Second-took, nil)
				if len(x.published) > 0 {
					t.Error("an author that hears the leader gossips")
				}
			}
			each := *frames / float64(messages*size)
			t.Logf("for each member %.1f frames in an idle minute, and %.1f a message; seen by all after %s, final after %s", idle, each, seen, final)
			if idle > 20 || each > 12 || seen > 50*time.Millisecond || final > 100*time.Millisecond {
				t.Error("that is too much")
			}
		})
	}
}

func TestLargeRoomRepairsLostPushAndPropagatesFinalIndexes(t *testing.T) {
	w := newLargeRoom(t, SmallRoom+1, ordering.Lamport)
	w.lose = func(_, to int, _ ordering.Message) bool { return to == 7 }
	w.nodes[12].say(line)
	w.nodes[12].drive()
	w.rush(time.Second, nil)
	w.lose = nil
	if w.rush(2*DigestInterval+time.Second, nil); !w.equal() {
		t.Error("a lost push is not made up for")
	}
	w.rush(2*calmInterval, nil)
	for _, x := range w.nodes {
		for _, r := range x.core.Order().Replicas {
			if r.FinalIndex != 1 {
				t.Errorf("node %d believes that node %d has %d finals", x.n, w.find(r.Origin.Device).n, r.FinalIndex)
			}
		}
	}
}

func TestAVoterThatIsAwayDoesNotFloodALargeRoom(t *testing.T) {
	w := newLargeRoom(t, SmallRoom+1, ordering.Leader)
	for _, x := range w.nodes {
		x.disconnect(w.nodes[1])
	}
	w.rush(time.Minute, nil)
	frames := w.count()
	if w.rush(time.Minute, nil); *frames > 20*float64(len(w.nodes)) {
		t.Errorf("%.0f frames in an idle minute", *frames)
	}
}

func TestIdleRoomSendsDigestsRarelyUntilNextMessage(t *testing.T) {
	for author := range 2 {
		w := newNetwork(t, 1, 2)
		w.shared()
		w.mesh()
		w.run(5*calmInterval, nil)
		frames := w.count()
		if w.run(5*agreedInterval, nil); *frames != 2*5 {
			t.Errorf("%.0f frames in five hours", *frames)
		}
		w.lose = func(_, _ int, m ordering.Message) bool {
			_, signal := m.(ordering.Signal)
			_, push := m.(*ordering.Push)
			return signal || push
		}
		w.nodes[author].say(line)
		w.nodes[author].drive()
		if w.run(2*DigestInterval+time.Second, w.equal); !w.equal() {
			t.Error("a lost push is not made up for")
		}
	}
}
