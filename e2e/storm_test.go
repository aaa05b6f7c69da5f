//go:build e2e

package e2e

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"
)

var (
	firstStorm = flag.Uint64("seed", 9, "the first schedule of faults")
	storms     = flag.Uint64("schedules", 1, "how many schedules of faults")
	stormKinds = flag.String("faults", "", "only faults of these kinds, as kill,cut")
)

// Five nodes and their people go through schedules of faults. After each, a program that
// shares no code with ours judges what the people saw.
func TestStormOfRandomFaultsLosesAndReordersNoMessages(t *testing.T) {
	var only []string
	if *stormKinds != "" {
		only = strings.Split(*stormKinds, ",")
	}
	for _, kind := range only {
		if kinds[kind] == nil {
			t.Fatalf("there is no fault %q, but %s", kind, strings.Join(slices.Sorted(maps.Keys(kinds)), ", "))
		}
	}
	var mu sync.Mutex
	var took []time.Duration
	for seed := *firstStorm; seed < *firstStorm+*storms; seed++ {
		t.Run(fmt.Sprintf("seed %d", seed), func(t *testing.T) {
			t.Parallel()
			d := storm(t, seed, draw(seed, only))
			mu.Lock()
			defer mu.Unlock()
			took = append(took, d)
		})
	}
	t.Cleanup(func() { // after the last storm
		if len(took) > 0 {
			slices.Sort(took)
			t.Logf("%d storms; all was final %.1f s after the last fault, at most %.1f s",
				len(took), took[len(took)/2].Seconds(), took[len(took)-1].Seconds())
		}
	})
}

// mailboxEvery says which seeds have a mailbox. Every other one of these settles the order.
const mailboxEvery = 3

// crashes kills a node now and then, and starts it again, until ctx ends.
func (m *member) crashes(ctx context.Context, dice *rand.Rand) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-time.After(between(dice, 3*time.Second, 15*time.Second)):
			m.kill()
			m.up()
		}
	}
}

// storm takes five people through a schedule. It returns how long it took after the last
// fault until all that they had said was final.
func storm(t *testing.T, seed uint64, s schedule) time.Duration {
	record := t.ArtifactDir()
	t.Logf("%s\nseen by people: %s", s, record)
	if err := os.WriteFile(filepath.Join(record, "schedule"), []byte(s.String()+"\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	village := newVillage(t)
	var people []*villager
	var members []*member
	for i, person := range []string{"Ana", "Bruno", "Clara", "Davi", "Eva"} {
		people = append(people, newVillager(village, i, person, record))
		members = append(members, people[i].member)
	}
	invite := meet(members, append(slices.Clone(quick), "--ordering", s.ordering))
	until(t, "all vote", patience, members, func(s standing) bool { return len(s.Voters) == stormNodes })

	ctx, hush := context.WithCancel(t.Context())
	var talks sync.WaitGroup
	if seed%mailboxEvery == 0 {
		box := village.laptop(stormNodes).member
		members[0].uses(box.up("--mailbox").Mailbox, seed/mailboxEvery%2 == 1, members[1:]...)
		talks.Go(func() { box.crashes(ctx, rand.New(rand.NewPCG(seed, stormNodes))) })
	}
	for i, v := range people {
		v.invite = invite
		v.attach()
		talks.Go(func() { v.talk(ctx, rand.New(rand.NewPCG(seed, uint64(i)))) })
	}
	s.pass(village, people)
	calm := time.Now()
	hush()
	talks.Wait()
	took := make([]time.Duration, len(people)) // until what each said was final
	for i, v := range people {
		talks.Go(func() {
			v.errands.Wait()
			v.finish()
			took[i] = time.Since(calm)
		})
	}
	for _, v := range people {
		v.keep("history")
	}
	talks.Wait()
	t.Logf("all was final %.1f s after the last fault", slices.Max(took).Seconds())
	defer judge(t, seed, people) // even if the next line fails: it may know why
	until(t, "everything is final everywhere", patience, members, func(s standing) bool {
		return s.Tentative == 0 && s.FinalIndex == members[0].standing().FinalIndex
	})
	for _, v := range people {
		talks.Go(v.saveFiles)
	}
	talks.Wait()
	return slices.Max(took)
}

// judge has e2e/judge read what people saw.
func judge(t *testing.T, seed uint64, people []*villager) {
	for _, v := range people {
		v.keep("end")
	}
	verdict, err := exec.Command("go", "run", "./judge", people[0].record).CombinedOutput()
	t.Logf("%s", verdict)
	if err != nil {
		t.Errorf("play it again with -seed %d", seed)
	}
	if !t.Failed() { // the files are large, and tell nothing then
		os.RemoveAll(filepath.Join(people[0].record, "files"))
	}
}

// pass lets the faults begin and end at their times.
func (s schedule) pass(village *village, people []*villager) {
	type moment struct {
		at     time.Duration
		change func()
	}
	var moments []moment
	lasting := make([]bool, len(s.faults))
	turn := func(i int, begins bool) {
		f, do := s.faults[i], s.faults[i].end
		if begins {
			do = f.begin
		}
		for _, node := range f.nodes {
			do(people[node])
		}
		lasting[i] = begins
		rules := ""
		for i, f := range s.faults {
			if lasting[i] {
				rules += f.drops
			}
		}
		village.drop(rules)
	}
	for i, f := range s.faults {
		moments = append(moments, moment{f.begins, func() { turn(i, true) }}, moment{f.ends, func() { turn(i, false) }})
	}
	slices.SortStableFunc(moments, func(a, b moment) int { return cmp.Compare(a.at, b.at) })
	began := time.Now()
	for _, m := range moments {
		time.Sleep(m.at - time.Since(began))
		m.change()
	}
}
