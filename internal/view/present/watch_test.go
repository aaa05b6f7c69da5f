package present

import (
	"context"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/testing/fakenode"
)

func TestNetworkStatusPollingIsThrottledAndOnlyWhileWatched(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := fakenode.New()
		fakenode.Lobby(n, 1)
		l := Open(n, nil, locale.English, func(f func()) { f() })
		var mu sync.Mutex
		var reads []time.Time
		seen := func() []time.Time {
			mu.Lock()
			defer mu.Unlock()
			return reads
		}
		l.OnSnapshot, l.OnFailure = func(*Snapshot) {}, func(error) {}
		l.OnNetwork = func(*NetworkStatus, error) {
			mu.Lock()
			defer mu.Unlock()
			reads = append(reads, time.Now())
		}
		ctx, cancel := context.WithCancel(t.Context())
		done := make(chan []chat.Draft, 1)
		go func() { done <- l.Run(ctx) }()
		change := func(times int) {
			for range times {
				n.Signal()
				time.Sleep(10 * time.Millisecond)
			}
		}
		change(100)
		synctest.Wait()
		if len(n.CallsWithPrefix("status")) != 0 {
			t.Error("the network is read though nobody looks")
		}
		l.WatchNetwork("lobby")
		change(300) // three seconds
		synctest.Wait()
		if got := len(seen()); got < 5 || got > 7 {
			t.Errorf("read %d times in three seconds of changes, want about six", got)
		}
		for i := 1; i < len(seen()); i++ {
			if d := seen()[i].Sub(seen()[i-1]); d < watchPause {
				t.Errorf("read again after %v", d)
			}
		}
		before := len(seen())
		time.Sleep(4 * watchEvery)
		synctest.Wait()
		if got := len(seen()) - before; got < 3 || got > 5 {
			t.Errorf("read %d times in %v without changes, want about four", got, 4*watchEvery)
		}
		l.WatchNetwork("")
		before = len(seen())
		change(300)
		if len(seen()) != before {
			t.Error("the network is read though nobody looks any more")
		}
		cancel()
		if err := <-done; err != nil {
			t.Errorf("run = %v, want nil", err)
		}
	})
}
