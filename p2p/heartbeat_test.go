package p2p

import (
	"testing"
	"testing/synctest"
	"time"

	"tertulia/election"
	"tertulia/ordering"
	"tertulia/p2p/internal/outbox"
	"tertulia/p2p/wire"
)

// replyTimes returns when the replying side sends its heartbeats, if its first goes at start and the peer's arrive at the
// given times. The result ends with the first heartbeat after the last arrival.
func replyTimes(start time.Time, arrivals []time.Time, interval time.Duration) []time.Time {
	sent := []time.Time{start}
	var receivedAt time.Time
	for len(arrivals) > 0 {
		due := answerDue(sent[len(sent)-1], receivedAt, interval)
		if arrivals[0].After(due) {
			sent = append(sent, due)
			continue
		}
		receivedAt, arrivals = arrivals[0], arrivals[1:]
	}
	return append(sent, answerDue(sent[len(sent)-1], receivedAt, interval))
}

func TestHeartbeatRepliesSynchronizeWithPeersHeartbeats(t *testing.T) {
	const interval = 20 * time.Second
	start := time.Unix(1000, 0)
	for phase := time.Duration(0); phase < 3*interval; phase += interval / 16 {
		var arrivals []time.Time
		for i := range 8 {
			arrivals = append(arrivals, start.Add(phase+time.Duration(i)*interval))
		}
		sent := replyTimes(start, arrivals, interval)
		if !sent[len(sent)-1].Equal(arrivals[7]) || !sent[len(sent)-2].Equal(arrivals[6]) {
			t.Errorf("phase %v: the last heartbeats are no replies", phase)
		}
		for i := range sent[1:] {
			pause := sent[i+1].Sub(sent[i])
			if pause < interval/4 || pause > interval*11/10 {
				t.Errorf("phase %v: two heartbeats are %v apart", phase, pause)
			}
		}
	}
}

// sessionAfterHeartbeat returns a session without a stream. It sent its last heartbeat half an interval ago, and has just
// received one.
func sessionAfterHeartbeat(self, peer ordering.DeviceKey, f *wire.Heartbeat) *session {
	now := time.Now()
	lastBeatAt := now.Add(-election.Interval / 2)
	s := &session{
		k:        &connManager{base: &base{self: self, epoch: lastBeatAt}},
		device:   peer,
		link:     &link{},
		detector: election.NewDetector(now),
		echoAt:   now,
	}
	s.beat = beat{at: lastBeatAt, calm: s.link.calm()}
	s.onDemand.Store(f.OnDemand)
	return s
}

func TestOnlyHigherKeyEchoesHeartbeatsAndNeverToOlderVersion(t *testing.T) {
	low, high := ordering.DeviceKey{1}, ordering.DeviceKey{2}
	current, released := &wire.Heartbeat{OnDemand: true}, &wire.Heartbeat{}

	s := sessionAfterHeartbeat(high, low, current)
	if !s.beatDue().Equal(s.echoAt) {
		t.Error("the higher key does not reply")
	}
	for name, s := range map[string]*session{
		"the lower key":                  sessionAfterHeartbeat(low, high, current),
		"the peer of a released version": sessionAfterHeartbeat(high, low, released),
	} {
		if pause := s.beatDue().Sub(s.beat.at); pause != election.Interval {
			t.Errorf("%s sends its next heartbeat after %v", name, pause)
		}
	}
}

func TestAnAuthorRequestsAHeartbeatOnlyIfNoReceiptArrives(t *testing.T) {
	for _, getsReceipt := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			run := testRun(1, 1, 1)
			s := sessionAfterHeartbeat(run.Origin().Device, ordering.DeviceKey{2}, &wire.Heartbeat{OnDemand: true})
			s.out = outbox.New()
			s.window.Least = freeBytes
			s.detector.Calm(time.Now(), true)
			time.Sleep(10 * time.Second)

			s.sent(&wire.Room{Room: testRoom, Msg: &ordering.Push{Run: run}})
			time.Sleep(receiptWait / 2)
			if getsReceipt {
				s.note((*election.Detector).Alive)
			}
			time.Sleep(receiptWait)
			if asks := s.asks.Load(); asks == getsReceipt {
				t.Errorf("with a receipt: %t; a heartbeat is requested: %t", getsReceipt, asks)
			}
		})
	}
}
