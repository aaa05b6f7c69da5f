package backoff

import (
	"math"
	"testing"
	"time"
)

func TestTheDelayDoublesUpToTheLimit(t *testing.T) {
	const s = time.Second
	for n, want := range map[int]time.Duration{-1: s, 0: s, 1: 2 * s, 3: 8 * s, 4: 10 * s, math.MaxInt: 10 * s} {
		if got := Delay(s, 10*s, n); got != want {
			t.Errorf("the delay after %d doublings is %v, want %v", n, got, want)
		}
	}
}
