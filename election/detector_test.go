package election

import (
	"testing"
	"time"
)

// link is a detector with a clock.
type link struct {
	*Detector
	now time.Time
}

func newLink() *link {
	now := time.Unix(1000, 0)
	return &link{NewDetector(now), now}
}

// beats delivers heartbeats at the given interval, for the given time.
func (l *link) beats(t *testing.T, every, length time.Duration) {
	t.Helper()
	for end := l.now.Add(length); l.now.Before(end); {
		l.now = l.now.Add(every)
		l.Beat(l.now)
		if l.Suspects(l.now) {
			t.Fatal("suspected between heartbeats")
		}
	}
}

// silence returns after how much silence the peer is suspected.
func (l *link) silence(t *testing.T) time.Duration {
	t.Helper()
	const look = 10 * time.Millisecond
	for began := l.now; l.now.Sub(began) < time.Minute; l.now = l.now.Add(look) {
		if l.Suspects(l.now) {
			return l.now.Sub(began) - look
		}
	}
	t.Fatal("a silent peer is never suspected")
	return 0
}

func TestASilentPeerIsSuspectedAfter300ms(t *testing.T) {
	l := newLink()
	l.beats(t, Interval, 2*time.Second)
	if got := l.silence(t); got != 300*time.Millisecond {
		t.Errorf("suspected after %v, want 300ms", got)
	}
	l.Beat(l.now)
	if l.Suspects(l.now) {
		t.Error("a heartbeat does not end the suspicion")
	}
}

func TestJitterLengthensTheTimeoutUpTo2s(t *testing.T) {
	l := newLink()
	for range 50 {
		l.beats(t, 20*time.Millisecond, 20*time.Millisecond)
		l.beats(t, 180*time.Millisecond, 180*time.Millisecond)
	}
	if got := l.Timeout(); got < 600*time.Millisecond || got > 640*time.Millisecond {
		t.Errorf("time-out with 80 ms of jitter = %v, want about 620ms", got)
	}
	for range 50 {
		l.now = l.now.Add(1500 * time.Millisecond)
		l.Said(l.now)
		l.Beat(l.now)
	}
	if got := l.Timeout(); got != 2*time.Second {
		t.Errorf("time-out = %v, want 2s at most", got)
	}
}

func TestOutageDoesNotInflateAdaptiveTimeout(t *testing.T) {
	l := newLink()
	l.beats(t, Interval, 2*time.Second)
	l.silence(t)
	for range 50 {
		l.now = l.now.Add(Interval)
		l.Suspects(l.now)
	}
	l.beats(t, Interval, Interval)
	if got := l.Timeout(); got > 450*time.Millisecond {
		t.Errorf("time-out after an outage of 5 s = %v, want 450ms at most", got)
	}
	l.beats(t, Interval, time.Second)
	if got := l.silence(t); got > 350*time.Millisecond {
		t.Errorf("a second after an outage, the next one is noticed after %v, want about 300ms", got)
	}
}

func TestRepeatedFalseSuspicionsLengthenTheTimeoutForTenMinutes(t *testing.T) {
	const retransmission = 430 * time.Millisecond
	l := newLink()
	hiccup := func() {
		l.now = l.now.Add(retransmission)
		l.Heard(l.now)
	}
	staysBusy := func(length time.Duration) {
		for end := l.now.Add(length); l.now.Before(end); {
			l.Said(l.now)
			l.beats(t, Interval, time.Second)
		}
	}
	for hiccups, outlasts := range []bool{false, true} {
		hiccup()
		staysBusy(5 * time.Second)
		if got := l.Timeout(); got > retransmission != outlasts {
			t.Errorf("time-out after %d hiccups = %v", hiccups+1, got)
		}
	}
	staysBusy(hiccupMemory)
	if got := l.Timeout(); got > minTimeout+Interval/10 {
		t.Errorf("time-out long after the hiccups = %v", got)
	}
}

func TestIdleLinkSlowsHeartbeatsAndTimesOutAfter3s(t *testing.T) {
	l := newLink()
	l.beats(t, Interval, idleAfter-Interval)
	if l.Interval() != Interval {
		t.Fatal("the link is idle too early")
	}
	l.beats(t, Interval, Interval)
	if l.Interval() != time.Second {
		t.Fatal("the link is not idle after 30 s")
	}
	l.beats(t, time.Second, 10*time.Second)
	if got := l.silence(t); got != 3*time.Second {
		t.Errorf("suspected after %v, want 3s", got)
	}
}

func TestIdleHeartbeatRateIsOfferedSoonerWithoutRecentEntries(t *testing.T) {
	for _, c := range []struct{ lastEntry, want time.Duration }{{0, offerAfter}, {-time.Minute, offerSoon}} {
		l := newLink()
		began := l.now
		for l.Said(began); !l.OfferIdleSoon(l.now, time.Millisecond, began.Add(c.lastEntry)); {
			l.beats(t, Interval, Interval)
		}
		if got := l.now.Sub(began); got != c.want {
			t.Errorf("with an entry at %v, the offer came after %v, want %v", c.lastEntry, got, c.want)
		}
	}
}

func TestTrafficReturnsAnIdleLinkToTheFastRate(t *testing.T) {
	l := newLink()
	l.beats(t, Interval, idleAfter)
	l.beats(t, time.Second, 5*time.Second)
	for range 9 { // most of an idle interval
		l.now = l.now.Add(Interval)
		if l.Suspects(l.now) {
			t.Fatal("suspected between two heartbeats")
		}
	}
	l.Said(l.now)
	if l.Interval() != Interval {
		t.Fatal("the link is still idle")
	}
	if got := l.silence(t); got < 300*time.Millisecond || got > 400*time.Millisecond {
		t.Errorf("suspected %v after a frame without an answer, want 300ms", got)
	}
}

func TestAfterOurOwnSleepNobodyIsSuspected(t *testing.T) {
	l := newLink()
	l.beats(t, Interval, time.Second)
	l.now = l.now.Add(20 * time.Second)
	if l.Suspects(l.now) {
		t.Error("suspected because this process slept")
	}
	if got := l.silence(t); got != 300*time.Millisecond {
		t.Errorf("suspected %v after waking, want 300ms", got)
	}
}

func TestAnyFramePreventsSuspicion(t *testing.T) {
	l := newLink()
	for range 10 {
		l.now = l.now.Add(250 * time.Millisecond)
		l.Heard(l.now)
		if l.Suspects(l.now) {
			t.Fatal("suspected although it talks")
		}
	}
}

func TestHeartbeatIntervalAndTimeoutGrowOnIdleAndCalmLinks(t *testing.T) {
	now := time.Unix(0, 0)
	d := NewDetector(now)
	for _, c := range []struct {
		calm              bool
		silent            time.Duration // without traffic
		interval, timeout time.Duration
	}{
		{false, 0, Interval, minTimeout},
		{true, 0, 20 * time.Second, 45 * time.Second},
		{true, idleAfter, 20 * time.Second, 45 * time.Second},
		{false, idleAfter, time.Second, 3 * time.Second},
		{false, quietAfter, 5 * time.Second, 12 * time.Second},
		{true, quietAfter, 20 * time.Second, 45 * time.Second},
		{true, 0, 20 * time.Second, 45 * time.Second},
	} {
		now = now.Add(time.Hour)
		d.Said(now.Add(-c.silent))
		before := d.Interval()
		d.Calm(now, c.calm)
		if d.Interval() != c.interval || d.Timeout() != c.timeout {
			t.Errorf("calm %t, silent for %v: a heartbeat each %v, suspected after %v", c.calm, c.silent, d.Interval(), d.Timeout())
		}
		if d.Interval() != before && d.Silence(now) > 0 {
			t.Error("the time-out did not begin anew")
		}
	}
}

func TestUnansweredHeartbeatRequestOnCalmLinkCausesSuspicion(t *testing.T) {
	for _, c := range []struct {
		answers  bool
		late     time.Duration // this process looks, after the deadline
		suspects bool
	}{{false, 0, true}, {true, 0, false}, {false, time.Second, false}} {
		now := time.Unix(0, 0)
		d := NewDetector(now)
		d.Calm(now, true)
		if now = now.Add(10 * time.Second); !d.Ask(now) || d.Ask(now.Add(time.Second)) {
			t.Fatal("the peer is not asked exactly once")
		}
		if c.answers {
			d.Beat(now.Add(time.Second))
		}
		if d.Suspects(now.Add(answerWait)) || d.Suspects(now.Add(answerWait+1+c.late)) != c.suspects {
			t.Errorf("%+v does not hold", c)
		}
	}
}
