package election

import (
	"testing"
	"time"
)

func TestEarlyHeartbeatsDoNotLengthenTimeout(t *testing.T) {
	now := time.Unix(1, 0)
	d := NewDetector(now)
	for range 50 {
		now = now.Add(Interval / 10)
		d.BeatAfter(now, Interval/10)
	}
	if d.Timeout() != minTimeout {
		t.Errorf("the time-out is %v, want %v", d.Timeout(), minTimeout)
	}
	if d.BeatAfter(now.Add(2*Interval), Interval/10); d.Timeout() == minTimeout {
		t.Error("a heartbeat that came late is no jitter either")
	}
}
