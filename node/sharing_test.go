package node

import (
	"slices"
	"testing"

	"tertulia/ordering"
)

func TestFetchedRunsAreAppliedInOrderUntilFirstBadSignature(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		r := start(t, loopback(t, "n1"))
		r.create(lobby)
		for range 20 {
			r.say("a run of its own")
		}
		var runs []ordering.Run
		for run, err := range r.host.Store.Runs(t.Context(), r.inner().ID, []ordering.Want{{Origin: r.host.Opened}}, 0) {
			if err != nil {
				t.Fatal(err)
			}
			runs = append(runs, run)
		}
		const forged = 12
		for _, bad := range []bool{false, true} {
			want := len(runs)
			if bad {
				runs[forged].Sig[0]++
				want = forged
			}
			var taken []ordering.EntryID
			cancelled := false
			c := r.inner().Probe().Transfers.CheckRuns(func() { cancelled = true }, func(v ordering.Verified) error {
				taken = append(taken, v.Run().Last().ID())
				return nil
			})
			for _, run := range runs {
				if err := c.Add(run); err != nil {
					t.Fatal(err)
				}
			}
			if err := c.End(); (err != nil) != bad || cancelled != bad {
				t.Errorf("forged %t: error %v, cancelled %t", bad, err, cancelled)
			}
			if !slices.EqualFunc(taken, runs[:want], func(id ordering.EntryID, run ordering.Run) bool { return id == run.Last().ID() }) {
				t.Errorf("forged %t: took %v", bad, taken)
			}
		}
	})
}
