package election

import (
	"testing"
	"time"
)

func TestSuspicionTimeoutScalesWithRoundTripTimeUpToMaxRTT(t *testing.T) {
	for rtt, want := range map[time.Duration]time.Duration{
		time.Millisecond:       300 * time.Millisecond,
		FastRTT:                300 * time.Millisecond,
		300 * time.Millisecond: 900 * time.Millisecond,
		MaxRTT:                 9 * time.Second,
		time.Hour:              9 * time.Second,
	} {
		l := newLink()
		l.SetRTT(rtt)
		l.beats(t, Interval, time.Second)
		if got := l.silence(t); got != want {
			t.Errorf("round trip %v: suspected after %v, want %v", rtt, got, want)
		}
	}
}

func TestAnswerTimeoutOnCalmLinkIncludesReplyLag(t *testing.T) {
	l := newLink()
	l.SetRTT(MaxRTT)
	l.Calm(l.now, true)
	l.now = l.now.Add(10 * time.Second)
	l.Ask(l.now)
	if got, want := l.silence(t), answerWait+ReplyLag(MaxRTT); got != want {
		t.Errorf("suspected after %v, want %v", got, want)
	}
}
