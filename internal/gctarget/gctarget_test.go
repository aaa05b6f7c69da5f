package gctarget

import (
	"errors"
	"io"
	"math"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"testing"
	"testing/synctest"
	"time"
)

func percent() uint64 {
	synctest.Wait()
	gogc := []metrics.Sample{{Name: "/gc/gogc:percent"}}
	metrics.Read(gogc)
	return gogc[0].Value.Uint64()
}

// inFreshProcess runs test with a fake clock, as if the process had just started with the given environment.
func inFreshProcess(t *testing.T, gogc, limit string, test func(t *testing.T)) {
	t.Setenv("GOGC", gogc)
	t.Setenv("GOMEMLIMIT", limit)
	defer debug.SetGCPercent(debug.SetGCPercent(usualPercent))
	enabled, windowStart, count = false, time.Time{}, 0
	watching = true // the tests call afterCollection themselves
	synctest.Test(t, test)
}

func TestGCTargetIsRaisedUnderWriteLoadAndResetAfterwards(t *testing.T) {
	inFreshProcess(t, "", "", func(t *testing.T) {
		Enable()
		for range 10 {
			if Stored(busyEntries); percent() <= usualPercent {
				t.Fatal("the target is not raised")
			}
			<-time.After(2 * window)
		}
		<-time.After(calmAfter)
		if got := percent(); got != usualPercent || timer != nil {
			t.Errorf("after the load, GOGC is %d, or a timer still runs", got)
		}
	})
}

func TestHeadroomRaisesTheTargetOnlyDuringTheLoad(t *testing.T) {
	liveBytes := func() uint64 {
		runtime.GC()
		live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
		metrics.Read(live)
		return live[0].Value.Uint64()
	}
	err := WithHeadroom(func() error {
		if got := liveBytes(); got < headroomBytes {
			t.Errorf("during the load, the collector counts %d bytes", got)
		}
		return io.EOF
	})
	if !errors.Is(err, io.EOF) {
		t.Errorf("the error of the load became %v", err)
	}
	if got := liveBytes(); got >= headroomBytes {
		t.Errorf("after the load, the collector counts %d bytes", got)
	}
}

func TestIdleProcessDisablesGCOnlyWithSmallHeap(t *testing.T) {
	inFreshProcess(t, "", "", func(t *testing.T) {
		Enable()
		collectedAt = time.Now()
		<-time.After(restAfter)
		restIfSmall(smallHeap + 1)
		if got := percent(); got != usualPercent {
			t.Errorf("with a large heap, GOGC is %d", got)
		}
		restIfSmall(smallHeap)
		if got := percent(); got != math.MaxUint64 {
			t.Errorf("with a small heap, GOGC is %d instead of off", got)
		}

		afterCollection(time.Now())
		afterCollection(time.Now().Add(time.Second))
		if got := percent(); got != usualPercent {
			t.Errorf("once the process is busy again, GOGC is %d", got)
		}
	})
}

func TestLowWriteRateDoesNotRaiseGCTarget(t *testing.T) {
	inFreshProcess(t, "", "", func(t *testing.T) {
		Enable()
		for range 10 * busyEntries {
			Stored(1)
			<-time.After(window / 10)
		}
		if got := percent(); got != usualPercent || timer != nil {
			t.Errorf("GOGC is %d, or a timer runs", got)
		}
	})
}

func TestGCTargetIsUnchangedIfSetByUserOrNotEnabled(t *testing.T) {
	for _, c := range []struct {
		gogc, limit string
		enable      bool
	}{{"100", "", true}, {"", "200MiB", true}, {"", "", false}} {
		inFreshProcess(t, c.gogc, c.limit, func(t *testing.T) {
			if c.enable {
				Enable()
			}
			if Stored(busyEntries); percent() != usualPercent {
				t.Errorf("%+v: the target is changed", c)
			}
		})
	}
}

func TestTheExtraMemoryIsBounded(t *testing.T) {
	for _, live := range []uint64{0, 1 << 20, 20 << 20, 1 << 30, 1 << 40} {
		if p := percentFor(live); p < usualPercent || live*uint64(p-usualPercent)/100 > extraBytes {
			t.Errorf("GOGC is %d for %d live bytes", p, live)
		}
	}
}

func TestAnIdleProcessCollectsOnlyWhenItHasGrown(t *testing.T) {
	inFreshProcess(t, "", "", func(t *testing.T) {
		Enable()
		collectedAt = time.Now()
		<-time.After(2 * time.Minute)
		afterCollection(time.Now())
		room := debug.SetMemoryLimit(-1) - usedBytes()
		if percent() != math.MaxUint64 || room <= 0 || room > 2*restBytes {
			t.Errorf("at rest, GOGC is %d, and the limit leaves %d bytes", percent(), room)
		}
		<-time.After(time.Second)
		afterCollection(time.Now())
		if limit := debug.SetMemoryLimit(-1); percent() != usualPercent || limit != math.MaxInt64 {
			t.Errorf("after the rest, GOGC is %d, and the limit is %d", percent(), limit)
		}
	})
}

func TestLoadAfterIdleKeepsRaisedGCTarget(t *testing.T) {
	inFreshProcess(t, "", "", func(t *testing.T) {
		Enable()
		collectedAt = time.Now().Add(-restAfter)
		afterCollection(time.Now())
		Stored(busyEntries)
		raised := percent()
		afterCollection(time.Now())
		if limit := debug.SetMemoryLimit(-1); percent() != raised || raised > maxPercent || limit != math.MaxInt64 {
			t.Errorf("GOGC went from %d to %d, and the limit is %d", raised, percent(), limit)
		}
		<-time.After(2 * calmAfter)
	})
}
