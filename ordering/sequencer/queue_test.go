package sequencer

import (
	"slices"
	"testing"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/mutant"
)

var (
	self  = origin(1)
	start = time.Date(2024, 1, 1, 0, 0, 0, 0, time.UTC)
)

func origin(b byte) (o ordering.Origin) {
	o.Device[0] = b
	return o
}

// run returns a run of n entries from seq on, each with a body of the given size. It has
// no signature.
func run(o ordering.Origin, seq uint64, n, bytes int, deps ...ordering.EntryID) (r ordering.Run) {
	for i := range n {
		e := ordering.Entry{Origin: o, Seq: seq + uint64(i), TS: 1, Kind: 40, Body: make([]byte, bytes)}
		for _, d := range deps {
			e.Deps = append(e.Deps, ordering.Ref{EntryID: d})
		}
		r.Entries = append(r.Entries, ordering.Seal(e))
	}
	return r
}

func at(d time.Duration) time.Time { return start.Add(d) }

const ms = time.Millisecond

// names returns the last entry of each run as 100*origin + seq.
func names(runs []ordering.Run) (s []int) {
	for _, r := range runs {
		s = append(s, 100*int(r.Origin().Device[0])+int(r.Last().Seq))
	}
	return s
}

func wantRuns(t *testing.T, runs []ordering.Run, want ...int) {
	t.Helper()
	if got := names(runs); !slices.Equal(got, want) {
		t.Fatalf("runs %v, want %v", got, want)
	}
}

// propose checks the next batch, and proposes it. Without want, there must be none.
func propose(t *testing.T, q *Queue, now time.Time, want ...int) {
	t.Helper()
	b, ok := q.Next(now, 3)
	if ok != (len(want) > 0) {
		t.Fatalf("Next returned %t, want runs %v", ok, want)
	}
	if !ok {
		return
	}
	if b.Epoch != 3 || b.Leader != self {
		t.Fatalf("the batch has epoch %d and leader %v", b.Epoch, b.Leader)
	}
	wantRuns(t, b.Runs, want...)
	q.Proposed(b)
}

func TestABatchThatIsNotFullWaitsOnlyWhileAnotherIsInFlight(t *testing.T) {
	q := New(Config{Self: self})
	q.Add(run(origin(2), 1, 1, 9), at(0))
	propose(t, q, at(0), 201)
	q.Add(run(origin(3), 1, 2, 9), at(1*ms))
	q.Add(run(origin(2), 2, 1, 9), at(2*ms))
	propose(t, q, at(5*ms))
	if d := q.Deadline(true); d != at(6*ms) {
		t.Fatalf("the deadline is %s", d.Sub(start))
	}
	propose(t, q, at(6*ms), 302, 202)
	q.Add(run(origin(2), 3, 1, 9), at(7*ms))
	q.Applied()
	q.Applied()
	propose(t, q, at(7*ms), 203)
	if d := q.Deadline(true); !d.IsZero() {
		t.Fatalf("nothing to propose, but a deadline at %s", d.Sub(start))
	}
}

func TestAFullBatchIsProposedAtOnceAndHasWholeRuns(t *testing.T) {
	q := New(Config{Self: self})
	q.Add(run(origin(2), 1, 1, 9), at(0))
	propose(t, q, at(0), 201)
	q.Add(run(origin(3), 1, 40, 9), at(0))
	propose(t, q, at(0))
	q.Add(run(origin(2), 2, 30, 9), at(0))
	propose(t, q, at(0), 340) // 70 entries are too many
	propose(t, q, at(0))
	q.Add(run(origin(4), 1, 4, 60_000), at(0))
	propose(t, q, at(0)) // 34 entries with 240 kB fit
	q.Add(run(origin(5), 1, 1, 60_000), at(0))
	propose(t, q, at(0), 231, 404)
	q.Applied()
	q.Applied()
	q.Applied()
	propose(t, q, at(0), 501)
	q.Add(run(origin(6), 1, ordering.MaxRunEntries, 3900), at(0))
	propose(t, q, at(0), 664) // the largest run fits
}

func TestAtMostFourBatchesAreInFlight(t *testing.T) {
	q := New(Config{Self: self})
	for i := range uint64(InFlight + 1) {
		q.Add(run(origin(2), 64*i+1, 64, 9), at(0))
	}
	for i := range InFlight {
		propose(t, q, at(0), 200+64*(i+1))
	}
	propose(t, q, at(time.Hour))
	if d := q.Deadline(true); !d.IsZero() {
		t.Fatalf("nothing may be proposed, but a deadline at %s", d.Sub(start))
	}
	q.Applied()
	propose(t, q, at(0), 200+64*(InFlight+1))
}

func TestFinalRunsAreRemovedFromAnyQueuePosition(t *testing.T) {
	q := New(Config{Self: self})
	q.Add(run(origin(2), 1, 2, 9), at(0))
	q.Add(run(origin(3), 1, 2, 9), at(0))
	q.Add(run(origin(4), 1, 2, 9), at(0))
	q.Add(run(origin(4), 1, 2, 9), at(0)) // again
	q.Emitted(ordering.Vector{origin(3): 2, origin(4): 1})
	if q.Len() != 2 {
		t.Fatalf("%d runs are left", q.Len())
	}
	propose(t, q, at(0), 202, 402) // of the second, one entry is final: the whole run is proposed
	q.Emitted(ordering.Vector{origin(2): 2, origin(3): 2, origin(4): 2})
	if q.Len() != 0 || q.bodies != 0 {
		t.Fatalf("%d runs are left, %d bytes", q.Len(), q.bodies)
	}
}

func TestResetReproposesRunsThatAreNotFinal(t *testing.T) {
	q := New(Config{Self: self})
	q.Add(run(origin(2), 1, 1, 9), at(0))
	q.Add(run(origin(3), 1, 1, 9), at(0))
	propose(t, q, at(0), 201, 301)
	q.Emitted(ordering.Vector{origin(2): 1})
	q.Reset()
	propose(t, q, at(time.Hour)) // a batch is in flight
	q.Applied()
	propose(t, q, at(0), 301)
}

func TestNewLeaderReproposesInFlightRuns(t *testing.T) {
	for _, m := range []mutant.Mutant{mutant.None, mutant.KeepProposed} {
		q := New(Config{Self: self, Mutant: m})
		q.Add(run(origin(2), 1, 1, 9), at(0))
		propose(t, q, at(0), 201)
		q.Reset()
		q.Lead()
		if m == mutant.KeepProposed {
			propose(t, q, at(time.Hour))
			continue
		}
		propose(t, q, at(0), 201)
	}
}

func TestADroppedBatchIsProposedAgainAfterAWhile(t *testing.T) {
	for _, m := range []mutant.Mutant{mutant.None, mutant.ForwardAndForget} {
		q := New(Config{Self: self, Mutant: m})
		q.Add(run(origin(2), 1, 1, 9), at(0))
		b, _ := q.Next(at(0), 3)
		q.Dropped(b, at(0))
		propose(t, q, at(0))
		if m == mutant.ForwardAndForget {
			propose(t, q, at(time.Hour))
			continue
		}
		if d := q.Deadline(true); d != at(proposalRetry) {
			t.Fatalf("the deadline is %s", d.Sub(start))
		}
		propose(t, q, at(proposalRetry), 201)
	}
}

func TestRestoredRunsAreLoadedAndProposedInQueueOrder(t *testing.T) {
	q := New(Config{Self: self})
	a, b, c := run(origin(2), 1, 1, 9), run(origin(3), 4, 2, 9), run(origin(2), 2, 1, 9)
	q.Restore(b.Last().Ref(), 4, at(0))
	q.Restore(a.Last().Ref(), 1, at(0))
	q.Restore(c.Last().Ref(), 2, at(0))
	q.Add(run(origin(4), 1, 1, 9), at(0))
	propose(t, q, at(0))
	want := []ordering.Want{{Origin: origin(3), After: 3}, {Origin: origin(2), After: 0}}
	if got := q.Missing(); !slices.Equal(got, want) {
		t.Fatalf("Missing returned %v", got)
	}
	propose(t, q, at(time.Hour))
	if got := q.Missing(); got != nil {
		t.Fatalf("Missing returned it twice: %v", got)
	}
	q.Loaded([]ordering.Run{a, run(origin(9), 1, 1, 1)})
	propose(t, q, at(0))
	if got := q.Missing(); len(got) != 2 {
		t.Fatalf("Missing returned %v", got)
	}
	q.Loaded([]ordering.Run{b})
	propose(t, q, at(0), 305, 201)
	q.Applied()
	q.Missing()
	q.Loaded([]ordering.Run{c})
	propose(t, q, at(0), 202, 401)
}

func TestRunsInMemoryStayWithinTheirLimit(t *testing.T) {
	q := New(Config{Self: self})
	first := run(origin(3), 1, 4, 60_000)
	q.Restore(first.Last().Ref(), 1, at(0))
	for i := range uint64(100) {
		q.Add(run(origin(2), 4*i+1, 4, 60_000), at(0))
	}
	check := func() {
		t.Helper()
		sum := 0
		for _, r := range q.runs {
			sum += r.run.Size() - ordering.Run{}.Size()
			if r.inMemory() {
				sum += ordering.Run{}.Size()
			}
		}
		if sum != q.bodies || sum > maxBodies {
			t.Fatalf("%d bytes in memory, %d counted, the limit is %d", sum, q.bodies, maxBodies)
		}
	}
	check()
	propose(t, q, at(0))
	q.Missing()
	q.Loaded([]ordering.Run{first})
	check()
	propose(t, q, at(0), 304)
	// Runs beyond the limit are read back when those before them are final.
	for i := range uint64(100) {
		q.Emitted(ordering.Vector{origin(3): 4, origin(2): 4 * i})
		q.Applied()
		if b, ok := q.Next(at(0), 3); ok {
			q.Proposed(b)
			continue
		}
		if len(q.Missing()) != 1 {
			t.Fatalf("run %d: Missing returned nothing", i)
		}
		q.Loaded([]ordering.Run{run(origin(2), 4*i+1, 4, 60_000)})
		check()
		propose(t, q, at(0), 200+4*(int(i)+1))
	}
	q.Emitted(ordering.Vector{origin(3): 4, origin(2): 400})
	check()
}

func TestNonFinalRunIsResentEverySecond(t *testing.T) {
	for _, m := range []mutant.Mutant{mutant.None, mutant.LostTail} {
		q := New(Config{Self: self, Mutant: m})
		q.Add(run(origin(2), 1, 1, 50_000), at(0))
		q.Add(run(origin(3), 1, 1, 50_000), at(0))
		q.Add(run(origin(4), 1, 4, 60_000), at(500*ms))
		wantRuns(t, q.Overdue(at(999*ms)))
		if m == mutant.LostTail {
			wantRuns(t, q.Overdue(at(time.Hour)))
			continue
		}
		if d := q.Deadline(false); d != at(1000*ms) {
			t.Fatalf("the deadline is %s", d.Sub(start))
		}
		wantRuns(t, q.Overdue(at(1000*ms)), 201) // both together are too large
		if d := q.Deadline(false); d != at(1100*ms) {
			t.Fatalf("the deadline is %s", d.Sub(start))
		}
		wantRuns(t, q.Overdue(at(1100*ms)), 301)
		q.Emitted(ordering.Vector{origin(3): 1})
		wantRuns(t, q.Overdue(at(1600*ms)), 404) // too large, so it goes alone
		wantRuns(t, q.Overdue(at(2000*ms)), 201)
		q.Emitted(ordering.Vector{origin(2): 1, origin(3): 1, origin(4): 4})
		wantRuns(t, q.Overdue(at(time.Hour)))
		if d := q.Deadline(false); !d.IsZero() {
			t.Fatalf("nothing to offer, but a deadline at %s", d.Sub(start))
		}
	}
}

func TestRunThatTheLeaderNeverTakesIsResentOnlyAfterAChange(t *testing.T) {
	q := New(Config{Self: origin(1)})
	q.Add(run(origin(2), 1, 1, 10), start)
	resent := 0
	for second := range 600 {
		resent += len(q.Overdue(at(time.Duration(second) * time.Second)))
	}
	if due := q.Deadline(false); resent != maxOffers || !due.IsZero() {
		t.Errorf("resent %d times, and next at %s", resent, due)
	}
	q.OfferAgain(at(time.Hour))
	if len(q.Overdue(at(time.Hour+offerAfter))) != 1 {
		t.Error("not resent after a change")
	}
}

func TestRestoredRunsAreLoadedFromDiskBeforeBeingResent(t *testing.T) {
	q := New(Config{Self: self})
	a := run(origin(2), 1, 1, 9)
	q.Restore(a.Last().Ref(), 1, at(0))
	wantRuns(t, q.Overdue(at(1000*ms)))
	if got := q.Missing(); len(got) != 1 || got[0] != (ordering.Want{Origin: origin(2)}) {
		t.Fatalf("Missing returned %v", got)
	}
	q.Loaded([]ordering.Run{a})
	wantRuns(t, q.Overdue(at(1000*ms)), 201)
}

func TestLostForkBranchIsNotProposed(t *testing.T) {
	q := New(Config{Self: self})
	bob := origin(2)
	lost, other := run(bob, 5, 1, 9), run(bob, 5, 1, 10)
	q.Add(lost, at(0))
	q.Add(other, at(0))
	q.Add(run(origin(3), 1, 1, 9, ordering.EntryID{Origin: bob, Seq: 5}), at(0))
	q.Lost(lost.Last().Ref())
	q.Add(other, at(0)) // again
	propose(t, q, at(0), 205, 301)
	q.Applied()
	q.Emitted(ordering.Vector{bob: 5, origin(3): 1})
	if q.Len() != 0 || len(q.byHash) != 0 {
		t.Fatalf("%d runs are left, %d by hash", q.Len(), len(q.byHash))
	}
}

// BenchmarkNext measures how a leader adds, proposes and settles runs of one entry. An op
// is an entry.
func BenchmarkNext(b *testing.B) {
	var runs []ordering.Run
	for i := range b.N {
		runs = append(runs, run(origin(byte(2+i%8)), uint64(i/8+1), 1, 100))
	}
	q := New(Config{Self: self})
	emitted := make(ordering.Vector)
	b.ReportAllocs()
	b.ResetTimer()
	for len(runs) > 0 {
		n := min(64, len(runs))
		for _, r := range runs[:n] {
			q.Add(r, start)
		}
		runs = runs[n:]
		next, ok := q.Next(start, 0)
		if !ok {
			b.Fatal("nothing to propose")
		}
		q.Proposed(next)
		for _, r := range next.Runs {
			emitted[r.Origin()] = r.Last().Seq
		}
		q.Emitted(emitted)
		q.Applied()
	}
	if q.Len() != 0 {
		b.Fatalf("%d runs are left", q.Len())
	}
}
