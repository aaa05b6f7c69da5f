package room

import (
	"testing"
	"time"

	"tertulia/ordering"
)

// settledRoom returns a room of n members in which all seats are given.
func settledRoom(t *testing.T, seed int64, n int, mode ordering.Mode) *network {
	w := newNetworkOf(t, seed, n, mode)
	w.shared()
	w.mesh()
	w.run(2*time.Minute, nil)
	return w
}

// isolate disconnects replicas from all others.
func (w *network) isolate(absent ...*replica) {
	for _, x := range absent {
		for _, y := range w.nodes {
			x.disconnect(y)
			y.drive()
		}
		x.drive()
	}
}

func TestIdleRoomSendsFewFramesWithAnyNumberOfAbsentMembers(t *testing.T) {
	for _, mode := range []ordering.Mode{ordering.Leader, ordering.Lamport} {
		for absent := range 4 {
			w := settledRoom(t, 1, 5, mode)
			w.isolate(w.nodes[:absent]...)
			w.nodes[4].say(line) // stays tentative without a majority
			w.nodes[4].drive()
			w.run(30*time.Minute, nil)
			frames := w.count()
			const hours = 2
			w.run(hours*time.Hour, nil)
			present := 5 - absent
			if perLink := *frames / float64(hours*present*(present-1)); perLink > 300 {
				t.Errorf("mode %d, %d absent: %.0f frames an hour on each link", mode, absent, perLink)
			}
			for _, x := range w.nodes {
				if wait := x.core.Deadline().Sub(w.now); len(x.peers) == 0 && wait >= 0 && wait < time.Second {
					t.Errorf("mode %d: a replica that is alone wakes up in %s", mode, wait)
				}
			}
		}
	}
}

func TestLongIsolatedVotersFinalizeSoonAfterMajorityReconnects(t *testing.T) {
	for _, mode := range []ordering.Mode{ordering.Leader, ordering.Lamport} {
		for seed := range int64(6) {
			w := settledRoom(t, seed, 3, mode)
			w.isolate(w.nodes...)
			x, y := w.nodes[seed%3], w.nodes[(seed+1)%3]
			x.say(line)
			x.drive()
			w.run(15*time.Minute, nil)
			x.connect(y)
			if took := w.run(time.Hour, func() bool { return len(y.shown()) == 1 }); took > 5*time.Second {
				t.Errorf("mode %d, seed %d: a message is final after %s", mode, seed, took)
			}
		}
	}
}

func TestLongAbsentVoterCatchesUpWhenReachableOnlyThroughTwoHops(t *testing.T) {
	w := settledRoom(t, 1, 4, ordering.Leader)
	var voters []*replica
	var observer *replica
	for _, x := range w.nodes {
		if x.core.HasSeat(x.self.Device) {
			voters = append(voters, x)
		} else {
			observer = x
		}
	}
	away, far, near := voters[0], voters[1], voters[2]
	w.isolate(away)
	far.disconnect(observer)
	far.say(line)
	far.drive()
	w.run(5*time.Minute, nil)
	near.say(line)
	near.drive()
	w.run(2*searchTime, nil)
	away.connect(observer)
	if took := w.run(time.Hour, func() bool { return w.allFinal(2) }); took > 2*distantInterval {
		t.Errorf("the voter has everything after %s", took)
	}
}

func TestDigestsRepairLostPushAfterLongOutageThenSlowDown(t *testing.T) {
	for author := range 2 {
		w := settledRoom(t, 1, 2, ordering.Leader)
		w.run(10*time.Minute, nil)
		w.lose = func(_, _ int, _ ordering.Message) bool { return true }
		w.nodes[author].say(line)
		w.nodes[author].drive()
		w.run(5*time.Minute, nil)
		w.lose = nil
		if took := w.run(time.Hour, w.equal); took > calmInterval+2*DigestInterval {
			t.Errorf("a lost push is made up for after %s", took)
		}
		w.run(5*time.Minute, nil)
		frames := w.count()
		if w.run(agreedInterval, nil); *frames > 2 {
			t.Errorf("%.0f frames in the next hour", *frames)
		}
	}
}

func TestALeaderStopsTickingSoonAfterAVoterHasLeft(t *testing.T) {
	for _, mode := range []ordering.Mode{ordering.Leader, ordering.Lamport} {
		w := settledRoom(t, 1, 3, mode)
		w.isolate(w.nodes[0])
		w.run(2*time.Second, nil)
		frames := w.count()
		w.run(quiesceAfterChange, nil)
		if *frames > 10 {
			t.Errorf("mode %d: %.0f frames", mode, *frames)
		}
	}
}
