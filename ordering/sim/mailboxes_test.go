package sim

import (
	"testing"

	"tertulia/internal/testing/testenv"
)

func TestWorldsWithMailboxesKeepTheInvariants(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	lab, takenBack, restored := NewLab(), 0, 0
	for seed := uint64(1); seed <= 24; seed++ {
		o := lab.Play(Options{Seed: seed, Ordering: OrderingOf(seed), Large: seed%7 == 0, Mailboxes: true})
		if o.Failure != nil {
			t.Errorf("-mailboxes -seed=%d: %v", seed, o.Failure)
		}
		takenBack += o.Stats.TakenBack
		restored += o.Stats.Restored
	}
	if takenBack == 0 || restored == 0 {
		t.Errorf("%d worlds got as far as a recovery by M5, and %d as far as M13", takenBack, restored)
	}
}
