package room

import (
	"errors"
	"flag"
	"fmt"
	"slices"
	"testing"
	"time"

	"tertulia/internal/testing/testenv"
)

var (
	seed   = flag.Int64("seed", 0, "replay the one world of this seed")
	worlds = flag.Int("worlds", 300, "how many worlds to try")
)

func eachWorld(t *testing.T, f func(t *testing.T, seed int64)) {
	from, to := int64(1), int64(*worlds)+1
	if !testenv.Long() {
		to = 40
	}
	if *seed != 0 {
		from, to = *seed, *seed+1
	}
	for s := from; s < to; s++ {
		t.Run(fmt.Sprint("seed ", s), func(t *testing.T) {
			defer func() {
				if t.Failed() {
					t.Logf("replay: go test -tags ci ./ordering/room -run 'TestReplicasConvergeAfterRandomFaults$' -seed=%d", s)
				}
			}()
			f(t, s)
		})
	}
}

// TestReplicasConvergeAfterRandomFaults lets replicas write while messages are lost,
// doubled and reordered, links are cut one way, and nodes crash before and after
// they persist. Once the network works, all hold the same entries within
// healingTime, and then send nothing but digests.
func TestReplicasConvergeAfterRandomFaults(t *testing.T) {
	const healingTime = 20 * time.Second // several times the wait for a digest or after a failed fetch
	var longest time.Duration
	entries, restarts, fetches := 0, 0, 0
	eachWorld(t, func(t *testing.T, s int64) {
		w := newNetwork(t, s, 2+int(s)%5)
		r := w.r
		w.loss, w.double, w.delay = r.Float64()/4, r.Float64()/4, time.Duration(1+r.Intn(200))*time.Millisecond
		w.crash = r.Float64() / 100
		pick := func() *replica { return w.nodes[r.Intn(len(w.nodes))] }
		for range 100 + r.Intn(200) {
			x, y := pick(), pick()
			switch n := r.Intn(100); {
			case n < 60:
				drafts := slices.Repeat([]Draft{line}, 1+r.Intn(3))
				if _, err := x.core.Say(w.now, w.now, drafts...); err != nil && !errors.Is(err, ErrNotMember) {
					t.Fatal(err)
				}
				x.drive()
			case n < 80:
				x.connect(y)
			case n < 85:
				x.disconnect(y)
			case n < 90:
				w.cut[[2]int{x.n, y.n}] = true
			case n < 97:
				delete(w.cut, [2]int{x.n, y.n})
			default:
				x.restart()
			}
			w.run(time.Duration(r.Intn(500))*time.Millisecond, nil)
			for _, x := range w.nodes { // no more fetches than round trips
				if n := len(x.fetches); n > 1000 && x.fetches[n-1].Sub(x.fetches[n-1000]) < 10*time.Second {
					t.Fatalf("node %d fetched 1000 times in %s", x.n, x.fetches[n-1].Sub(x.fetches[n-1000]))
				}
			}
		}
		w.loss, w.double, w.crash, w.delay = 0, 0, 0, 10*time.Millisecond
		clear(w.cut)
		switch r.Intn(3) {
		case 0:
			w.mesh()
		case 1: // a chain, besides the connections that are left
			for i := range w.nodes[1:] {
				w.nodes[i].connect(w.nodes[i+1])
			}
		case 2: // a star, and nothing else
			for _, x := range w.nodes {
				for _, y := range w.nodes {
					x.disconnect(y)
				}
				x.connect(w.nodes[0])
			}
			for _, x := range w.nodes[1:] {
				x.connect(w.nodes[0])
			}
		}
		took := w.run(healingTime, w.equal)
		if !w.equal() {
			for _, x := range w.nodes {
				t.Logf("node %d: %d entries of %d, %d parked", x.n, x.have.Count(), len(w.said), x.core.Graph().Parked())
			}
			t.Fatalf("not equal after %s", took)
		}
		longest = max(longest, took)
		for _, x := range w.nodes {
			if x.core.Graph().Have().Hash() != w.nodes[0].core.Graph().Have().Hash() || x.core.Graph().Clock() != w.nodes[0].core.Graph().Clock() {
				t.Fatal("equal disks, other graphs")
			}
			restarts += x.life
			fetches += len(x.fetches)
		}
		entries += len(w.said)
		w.run(5*time.Second, nil) // messages under way arrive
		before := make([]int, len(w.nodes))
		for i, x := range w.nodes {
			before[i] = len(x.fetches)
		}
		w.run(25*time.Second, nil)
		for i, x := range w.nodes {
			if len(x.fetches) > before[i] {
				t.Errorf("node %d fetches though nothing is missing", i)
			}
		}
	})
	t.Logf("%d entries, %d restarts, %d fetches; healed within %s", entries, restarts, fetches, longest)
}
