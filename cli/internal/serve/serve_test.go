package serve

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"tertulia/chat"
)

func TestWatchdogHeartbeatStopsWhenNodeHangs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, stop := context.WithTimeout(t.Context(), 5*time.Minute)
		defer stop()
		hangs := time.Now().Add(2 * time.Minute)
		var last time.Time
		check := func(ctx context.Context) error {
			if time.Now().Before(hangs) {
				return chat.Errorf(chat.CodeDisk, "The disk is full.") // a new start would not mend that
			}
			<-ctx.Done()
			return ctx.Err()
		}
		heartbeat(ctx, 30*time.Second, check, func() { last = time.Now() })
		if d := hangs.Sub(last); d <= 0 || d > 30*time.Second {
			t.Errorf("it was last said to live %s before it hung", d)
		}
	})
}
