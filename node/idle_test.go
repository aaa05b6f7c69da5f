package node

import (
	"testing"
	"time"

	"tertulia/node/internal/replica"
	"tertulia/ordering"
)

func TestKeyRequestIsNotScheduledWithoutMissingKeyOrPeer(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b := nodes[0], nodes[1]
		longAgo := time.Now().Add(-time.Hour)
		overdue := func() bool {
			return inRoom(a, func(r *replica.Room) bool {
				r.Probe().Lines.AskAt = longAgo
				due := r.Probe().Deadline()
				return !due.IsZero() && time.Since(due) > time.Minute
			})
		}
		if overdue() {
			t.Error("no key is missing, and the room asks for one")
		}
		b.stop()
		a.until("nobody is connected", func() bool { return len(a.inner().View().Connected) == 0 })
		inRoom(a, func(r *replica.Room) bool {
			r.Probe().Lines.Wanted[ordering.KeyID{1}] = &replica.KeyRetry{At: longAgo, Pause: replica.KeysEvery}
			return true
		})
		if overdue() {
			t.Error("nobody is connected, and the room asks for a key")
		}
	})
}
