package node

import (
	"context"
	"fmt"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/testing/testenv"
	"tertulia/node/internal/replica"
)

// Programs that write as fast as they can do not have the others wait behind a heap of their messages.
// This test runs in real time, because the writers must outrun the processors of the other nodes.
func TestPacingBoundsNonFinalMessagesUnderFlood(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	nodes := party(t, "n1", "n2", "n3")
	a, b := nodes[0], nodes[1]
	ctx, cancel := context.WithTimeout(t.Context(), 3*time.Second)
	defer cancel()
	const writers = 4
	done := make(chan int, writers)
	for w := range writers {
		go func() {
			said := 0
			for ctx.Err() == nil {
				drafts := make([]chat.Draft, 100)
				for i := range drafts {
					drafts[i] = chat.Draft{Room: lobby, Username: fmt.Sprint("bot ", w), Text: "again", Bot: true}
				}
				for _, o := range a.SendAll(ctx, drafts) {
					if o.Err == nil {
						said++
					}
				}
			}
			done <- said
		}()
	}
	most := 0
	for ctx.Err() == nil {
		most = max(most, inRoom(a, func(r *replica.Room) int { return len(r.Probe().Outbox.Timed) }))
		time.Sleep(10 * time.Millisecond)
	}
	total := 0
	for range writers {
		total += <-done
	}
	if limit := replica.PaceBusy + writers*replica.PaceBatch; most > limit || total == 0 {
		t.Errorf("of %d messages, up to %d were not final at once, want at most %d", total, most, limit)
	}
	b.untilFinal(b.say("and me?").ID)
}

func TestPacingDoesNotDelayIsolatedOrLowVolumeSender(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2", "n3")
		a := nodes[0]
		a.say("together")
		sameLists(1, nodes...)
		nodes[1].stop()
		nodes[2].stop()
		a.until("nothing becomes final", func() bool { return len(a.inner().View().Connected) == 0 })
		for range replica.PaceFree {
			if began := time.Now(); a.say("alone").ID == "" || time.Since(began) > replica.MaxPaceDelay/2 {
				t.Error("who writes little waited")
			}
		}
		began := time.Now()
		a.sayMany("alone", 20*replica.PaceBatch)
		if time.Since(began) > 10*replica.MaxPaceDelay {
			t.Errorf("who is alone waited for %v", time.Since(began))
		}
	})
}
