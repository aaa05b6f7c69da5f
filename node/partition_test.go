package node

import (
	"testing"
	"time"

	"tertulia/internal/testing/testenv"
	"tertulia/node/internal/replica"
)

func TestMergeIsReportedAfterBothSidesOfPartitionWrote(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b := nodes[0], nodes[1]
		a.say("together")
		sameLists(1, a, b)
		began := time.Now()
		b.stop()
		a.say("Ana alone")
		a.stop()
		b = b.again()
		first := b.say("Bea alone").ID
		b.say("Bea alone still")
		b.stop()
		a, b = a.again(), b.again()
		sameLists(4, a, b)
		b.stop() // as a window does that has waited to quit
		b = b.again()
		for _, x := range []struct {
			r     *rig
			count int
		}{{a, 2}, {b, 1}} {
			x.r.until("the merge is told of", func() bool { return len(x.r.state(lobby).Merges) == 1 })
			m := x.r.state(lobby).Merges[0]
			if m.Count != x.count || m.From.Before(began.Truncate(time.Millisecond)) || m.To.Before(m.From) || x.r == a && m.Before != first {
				t.Errorf("%s: %+v, want %d messages since %s, from %s on", x.r.NodeID(), m, x.count, began, first)
			}
		}
		want := a.state(lobby).Merges[0]
		a.stop()
		a = a.again()
		if got := a.state(lobby).Merges; len(got) != 1 || got[0].Before != want.Before || !got[0].From.Equal(want.From) {
			t.Errorf("after a restart: %+v, want %+v", got, want)
		}
	})
}

func TestNoMergeIsReportedIfOfflineMemberWroteNothing(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b := nodes[0], nodes[1]
		a.say("together")
		sameLists(1, a, b)
		b.stop()
		a.sayMany("meanwhile", 20)
		b = b.again()
		sameLists(21, a, b)
		b.say("back")
		sameLists(22, a, b)
		for _, r := range []*rig{a, b} {
			if open := inRoom(r, func(r *replica.Room) bool { return r.Probe().Separation.Open != nil }); open || len(r.state(lobby).Merges) > 0 {
				t.Errorf("%s tells of %+v", r.NodeID(), r.state(lobby).Merges)
			}
		}
	})
}
