package filecache

import (
	"testing"
	"testing/synctest"
	"time"

	"tertulia/storage/files"
)

func TestSlowDownloadHoldsTimerForAWholePeriodAfterItEnds(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		const period = 5 * time.Second
		cache := &Cache{}
		id := files.ID{1}
		cache.slowDownloads.note(id)

		time.Sleep(period - time.Millisecond)
		if _, holds := cache.HoldsTimer(id, period); !holds {
			t.Error("the timer may end before the period is over")
		}
		time.Sleep(time.Millisecond)
		if _, holds := cache.HoldsTimer(id, period); holds {
			t.Error("the timer is still held after the period")
		}
	})
}
