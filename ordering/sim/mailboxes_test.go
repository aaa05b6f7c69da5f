package sim

import "testing"

func TestWorldsWithMailboxesKeepTheInvariants(t *testing.T) {
	t.Parallel()
	lab, takenBack := NewLab(), 0
	for seed := uint64(1); seed <= 24; seed++ {
		o := lab.Play(Options{Seed: seed, Ordering: OrderingOf(seed), Large: seed%7 == 0, Mailboxes: true})
		if o.Failure != nil {
			t.Errorf("-mailboxes -seed=%d: %v", seed, o.Failure)
		}
		takenBack += o.Stats.TakenBack
	}
	if takenBack == 0 {
		t.Error("no world got as far as a recovery by M5")
	}
}
