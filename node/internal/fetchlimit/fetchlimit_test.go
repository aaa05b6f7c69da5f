package fetchlimit

import (
	"context"
	"testing"
	"time"

	"tertulia/ordering"
)

func TestMemberIsThrottledAfterFetchingThreeTimesRoomSizeInADay(t *testing.T) {
	size, measured := 100<<20, 0
	s := Limiter{Measure: func(context.Context) (int, error) { measured++; return size, nil }}
	now, one, other := time.Unix(1e9, 0), ordering.DeviceKey{1}, ordering.DeviceKey{2}
	for i := range 400 { // MiB
		if slow := s.overQuota(t.Context(), one, 1<<20, now); slow != (i >= 300) {
			t.Fatalf("after %d MiB: slow %t", i+1, slow)
		}
	}
	if s.overQuota(t.Context(), other, 1<<20, now) {
		t.Error("another member is slowed too")
	}
	if measured != 1 {
		t.Errorf("the room was measured %d times in an hour", measured)
	}
	size *= 2
	if now = now.Add(2 * measureEvery); s.overQuota(t.Context(), one, 1, now) {
		t.Error("what was added to the room since does not count")
	}
	if now = now.Add(2 * servedDay); s.overQuota(t.Context(), one, 1<<20, now) {
		t.Error("it is slowed for ever")
	}
	size = 1
	s = Limiter{Measure: s.Measure}
	if s.overQuota(t.Context(), one, FreeBytes, now) || !s.overQuota(t.Context(), one, 1, now) {
		t.Error("a small room may not be fetched often")
	}
}
