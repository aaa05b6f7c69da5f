package election

import (
	"testing"
	"time"
)

// onDemandLink returns a detector whose peer sends heartbeats at the detector's rate for some time after the last
// traffic, and the time of the last heartbeat.
func onDemandLink(t *testing.T, unused time.Duration) (d *Detector, lastBeat time.Time) {
	began := time.Unix(1e9, 0)
	d = NewDetector(began)
	d.OnDemand()
	for now := began; now.Sub(began) <= unused; now = now.Add(Interval) {
		if now.Sub(began)%d.Interval() == 0 {
			d.PeerOffersIdle(now, d.OfferIdle(now, 0))
			d.Beat(now)
			lastBeat = now
		}
		if d.Suspects(now) {
			t.Fatalf("a live peer is suspected after %s", now.Sub(began))
		}
	}
	return d, lastBeat
}

// suspicionTime returns when a peer that is silent from now on becomes suspected.
func suspicionTime(d *Detector, now time.Time) time.Time {
	for !d.Suspects(now) {
		now = now.Add(Interval)
	}
	return now
}

func TestUnusedOnDemandLinkSlowsHeartbeatsTo20sWithin30s(t *testing.T) {
	for unused, want := range map[time.Duration]time.Duration{
		time.Second:      Interval,
		3 * time.Second:  time.Second,
		5 * time.Second:  5 * time.Second,
		30 * time.Second: 20 * time.Second,
		time.Hour:        20 * time.Second,
	} {
		if d, _ := onDemandLink(t, unused); d.Interval() != want {
			t.Errorf("after %s, a heartbeat every %s", unused, d.Interval())
		}
	}
}

func TestAVanishedPeerIsSuspectedWithin45SecondsAndStaysSuspected(t *testing.T) {
	for unused := time.Duration(0); unused < time.Minute; unused += 500 * time.Millisecond {
		d, lastBeat := onDemandLink(t, unused)
		now := suspicionTime(d, d.checked)
		if took := now.Sub(lastBeat); took > 45*time.Second+Interval {
			t.Errorf("vanished after %s: suspected after %s", unused, took)
		}
		for end := now.Add(time.Minute); now.Before(end); now = now.Add(Interval) {
			if !d.Suspects(now) {
				t.Fatalf("vanished after %s: the suspicion ends", unused)
			}
		}
	}
}

func TestTrafficOnIdleOnDemandLinkRestoresFastFailureDetection(t *testing.T) {
	d, now := onDemandLink(t, time.Hour)
	for range 10 { // requested heartbeats must not count as jitter
		now = now.Add(19 * time.Second)
		d.BeatAfter(now, 19*time.Second)
		d.Suspects(now)
	}
	d.Said(now)
	if took := suspicionTime(d, now).Sub(now); took > minTimeout+Interval {
		t.Errorf("suspected after %s", took)
	}
}

func TestFailureHintMakesPeerSuspectedUnlessItAnswersWithin3s(t *testing.T) {
	d, now := onDemandLink(t, time.Hour)
	now = now.Add(time.Second)
	if !d.Doubt(now) || d.Doubt(now) {
		t.Fatal("two doubts do not request one heartbeat")
	}
	d.Beat(now.Add(time.Second))
	now = now.Add(10 * time.Second)
	if d.Suspects(now) {
		t.Fatal("a peer that has answered is suspected")
	}
	d.Doubt(now)
	if took := suspicionTime(d, now).Sub(now); took > answerWait+Interval {
		t.Errorf("suspected after %s", took)
	}
}

func TestFailureHintOnCalmLinkSuspectsSilentPeerWithin4s(t *testing.T) {
	now := time.Now()
	d := NewDetector(now)
	d.Calm(now, true)
	now = now.Add(time.Second)
	if !d.Doubt(now) {
		t.Fatal("no heartbeat is requested")
	}
	suspected := false
	for range 40 {
		now = now.Add(Interval)
		suspected = d.Suspects(now)
	}
	if !suspected {
		t.Error("the peer is not suspected after 4 s")
	}
}
