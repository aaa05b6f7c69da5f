package room

import (
	"bytes"
	"testing"
	"time"

	"tertulia/ordering"
)

// race returns a replica that fetches a history from two peers at once, and the runs of that history. Both fetches
// are slow, and bring only what the test hands over.
func race(t *testing.T) (x *replica, first, second ordering.DeviceKey, runs []ordering.Verified) {
	w := newNetwork(t, 9, 3)
	w.shared()
	a, b, x := w.nodes[0], w.nodes[1], w.nodes[2]
	a.connect(b)
	w.run(time.Second, nil)
	old := len(a.disk)
	for range 100 {
		a.say(line)
		a.drive()
	}
	w.run(time.Second, nil)
	for _, run := range a.disk[old:] {
		runs = append(runs, run.Run)
	}
	a.endless, b.endless = true, true
	w.lose = func(_, to int, m ordering.Message) bool { _, raft := m.(*ordering.Raft); return raft && to == x.n } // a cut would be fetched, too
	x.connect(a)
	x.connect(b)
	w.run(time.Minute, func() bool { return len(x.core.exchange.fetch.active) == 2 })
	w.run(slowFetch, nil)
	asked := x.core.exchange.fetch.active
	if len(asked) != 2 {
		t.Fatalf("%d fetches are under way", len(asked))
	}
	return x, asked[0].from, asked[1].from, runs
}

func (x *replica) pull(from ordering.DeviceKey, run ordering.Verified) {
	x.expect(x.core.Pulled(x.now, from, run))
	x.drive()
}

func TestDuplicateFetchIsPausedUntilFirstFetchStalls(t *testing.T) {
	x, first, second, runs := race(t)
	x.pull(first, runs[0])
	x.pull(second, runs[0])
	for _, run := range runs[1:30] {
		if x.run(time.Second, nil); x.core.FetchesFrom(second) || !x.core.FetchesFrom(first) {
			t.Fatal("the fetch that moves is not the only one")
		}
		x.pull(first, run)
	}
	if x.run(fetchStallTimeout+time.Second, nil); !x.core.FetchesFrom(second) {
		t.Error("a fetch that stands still keeps the other peer away")
	}
}

func TestDuplicateFetchResumesAfterRacePause(t *testing.T) {
	x, first, second, runs := race(t)
	x.pull(first, runs[0])
	x.pull(second, runs[0])
	for _, run := range runs[1 : 2+racePause/time.Second] {
		x.pull(first, run)
		x.run(time.Second, nil)
	}
	if !x.core.FetchesFrom(second) {
		t.Error("the other peer is never asked again")
	}
}

func TestFetchEndsWhenRemainingRunsAreAlreadyHeld(t *testing.T) {
	x, first, second, runs := race(t)
	x.disconnect(x.find(second))
	for _, run := range runs[50:] { // as a preview does
		x.pull(first, run)
	}
	for _, run := range runs[:51] {
		x.pull(first, run)
	}
	if x.core.FetchesFrom(first) {
		t.Error("the fetch goes on to bring the preview once more")
	}
}

func TestHistoryBeingFetchedIsNotAlsoSentByRaftOrPush(t *testing.T) {
	w := newNetworkOf(t, 11, 2, ordering.Leader)
	w.shared()
	old, newcomer := w.nodes[0], w.nodes[1]
	w.run(time.Second, nil)
	long := Draft{Kind: line.Kind, Body: bytes.Repeat([]byte("x"), 4000)}
	for range 100 {
		old.say(long)
		old.drive()
		w.run(10*time.Millisecond, nil)
	}
	old.endless = true
	carried := 0
	w.lose = func(_, _ int, m ordering.Message) bool {
		switch m := m.(type) {
		case *ordering.Raft:
			carried += len(m.Data)
		case *ordering.Push:
			carried += m.Run.Size()
		}
		return false
	}
	newcomer.connect(old)
	for _, a := range old.disk[:50] {
		newcomer.pull(old.self.Device, a.Run)
		w.run(200*time.Millisecond, nil)
	}
	if newcomer.core.finality.log.Held() == nil || carried > 4*len(long.Body) {
		t.Errorf("%d bytes travel beside the fetch; the snapshot is %v", carried, newcomer.core.finality.log.Held())
	}
}
