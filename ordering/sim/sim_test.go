package sim

import (
	"bufio"
	"flag"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"tertulia/internal/testing/testenv"
	"tertulia/ordering/mutant"
)

var (
	seedFlag   = flag.Uint64("seed", 0, "run only the world of this seed")
	fromFlag   = flag.Uint64("from", 1, "the first seed")
	worldsFlag = flag.Uint64("worlds", 0, "how many worlds to run; 0: as many as -for allows")
	forFlag    = flag.Duration("for", 30*time.Second, "how long to run worlds")
	faultsFlag = flag.String("faults", "", "classes of faults, separated by commas, or all or none; empty: the seed chooses")
	modeFlag   = flag.String("mode", "", "modes of the rooms: leader, lamport or mixed; empty: the seed chooses")
	mutantFlag = flag.String("mutant", "", "make this mistake in all replicas and look for a world that shows it")
	largeFlag  = flag.Bool("large", false, "the rules of large rooms hold in all worlds, not only in every seventh")
	boxesFlag  = flag.Bool("mailboxes", false, "all rooms have mailboxes")
	rttFlag    = flag.Duration("rtt", 0, "links add up to this much to a round trip, in all worlds")
	fullFlag   = flag.Bool("full", false, "print the whole trace of a failed world, or of the world of -seed")
)

// traceLines is how many lines of a failed world are printed without -full.
const traceLines = 200

// TestMain collects garbage rarely, since a world needs little memory and ends soon.
func TestMain(m *testing.M) {
	debug.SetGCPercent(800)
	os.Exit(m.Run())
}

func options(t testing.TB, seed uint64) Options {
	opt := Options{Seed: seed, Ordering: OrderingOf(seed), Large: *largeFlag || seed%7 == 0 && *mutantFlag == "", Mailboxes: *boxesFlag}
	opt.RTT = *rttFlag
	if *modeFlag != "" {
		o, err := ParseOrdering(*modeFlag)
		if err != nil {
			t.Fatal(err)
		}
		opt.Ordering = o
	}
	if *faultsFlag != "" {
		f, err := ParseFaults(*faultsFlag)
		if err != nil {
			t.Fatal(err)
		}
		opt.Faults = &f
	}
	if *mutantFlag != "" {
		m, ok := mutants(t)[*mutantFlag]
		if !ok {
			t.Fatalf("unknown mutant %s", *mutantFlag)
		}
		opt.Mutant = m
	}
	return opt
}

// TestSim runs worlds until one fails. With -mutant, it passes if one fails.
func TestSim(t *testing.T) {
	if *seedFlag != 0 {
		opt := options(t, *seedFlag)
		opt.Trace = &Trace{Keep: traceLines}
		if *fullFlag {
			opt.Trace.Keep = 0
		}
		o := NewLab().Play(opt)
		t.Logf("seed %d: %d nodes, faults %s, %+v", *seedFlag, o.Nodes, o.Faults, o.Stats)
		if o.Failure != nil || *fullFlag {
			var b strings.Builder
			_, _ = opt.Trace.WriteTo(&b)
			t.Logf("trace:\n%s", b.String())
		}
		if o.Failure != nil {
			t.Fatal(o.Failure)
		}
		return
	}
	budget := *forFlag
	if testing.Short() && !isSet("for") {
		budget = 5 * time.Second
	}
	began := time.Now()
	tally := play(t, budget)
	took := time.Since(began)
	t.Logf("%s", tally.report(took))
	switch {
	case *mutantFlag == "" && tally.failed != 0:
		t.Errorf("%v\n%s", tally.failure, explain(t, tally.failed))
	case *mutantFlag != "" && tally.failed == 0:
		t.Errorf("mutant %s survives %d worlds", *mutantFlag, tally.worlds)
	case *mutantFlag != "":
		t.Logf("mutant %s is killed by seed %d, after %d worlds: %v", *mutantFlag, tally.failed, tally.worlds, tally.failure)
		faults := "-"
		if *faultsFlag != "" {
			faults = *faultsFlag
		}
		t.Logf("for testdata/mutants.txt: %s %s %s %s", *mutantFlag, pinnedSeed(tally.failed), faults, tally.failure.Invariant)
	}
}

// pinnedSeed writes a seed as readPinned reads it.
func pinnedSeed(seed uint64) string {
	o := OrderingOf(seed)
	if p, err := ParseOrdering(*modeFlag); err == nil {
		o = p
	}
	if o == Led {
		return strconv.FormatUint(seed, 10)
	}
	return fmt.Sprintf("%s:%d", o, seed)
}

func isSet(name string) (set bool) {
	flag.Visit(func(f *flag.Flag) { set = set || f.Name == name })
	return set
}

// tally sums up the outcomes of many worlds.
type tally struct {
	worlds  int
	failed  uint64 // the lowest seed that failed; 0: none
	failure *Failure
	sum     Stats
	stuck   int
	healed  []time.Duration
	led     []time.Duration
}

func play(t *testing.T, budget time.Duration) *tally {
	deadline := time.Now().Add(budget)
	var sum tally
	var mu sync.Mutex
	var next atomic.Uint64
	var g sync.WaitGroup
	options(t, 0) // wrong flags end the test here
	for range runtime.GOMAXPROCS(0) {
		g.Go(func() {
			lab := NewLab()
			for {
				k := next.Add(1) - 1
				if *worldsFlag > 0 && k >= *worldsFlag || (*worldsFlag == 0 || isSet("for")) && time.Now().After(deadline) {
					return
				}
				opt := options(t, *fromFlag+k) // the same as when it is played again
				o := lab.Play(opt)
				if o.Failure != nil && opt.Mutant != mutant.None {
					sound := opt
					sound.Mutant = mutant.None
					if lab.Play(sound).Failure != nil {
						o.Failure = nil // not because of the mistake
					}
				}
				mu.Lock()
				sum.add(opt.Seed, o)
				over := sum.failed != 0
				mu.Unlock()
				if over {
					return
				}
			}
		})
	}
	g.Wait()
	return &sum
}

func (s *tally) add(seed uint64, o Outcome) {
	s.worlds++
	if o.Failure != nil && (s.failed == 0 || seed < s.failed) {
		s.failed, s.failure = seed, o.Failure
	}
	x := o.Stats
	s.sum.Steps += x.Steps
	s.sum.Finals += x.Finals
	s.sum.Restarts += x.Restarts
	s.sum.Leaders += x.Leaders
	s.sum.Commits += x.Commits
	s.sum.Messages += x.Messages
	s.sum.Installs += x.Installs
	s.sum.Virtual += x.Virtual
	if x.Stuck {
		s.stuck++
		return
	}
	s.healed, s.led = append(s.healed, x.Healed), append(s.led, x.Led)
}

func (s *tally) report(took time.Duration) string {
	most := func(list []time.Duration, part float64) time.Duration {
		if len(list) == 0 {
			return 0
		}
		slices.Sort(list)
		return list[int(float64(len(list)-1)*part)]
	}
	return fmt.Sprintf("%d worlds from seed %d in %s (%.0f a second): %s of virtual time, %d finals, %d leaders, %d restarts, %d snapshots installed, %d commits, %d messages; %d without a majority; healed replicas agreed after %s (p50) to %s, and the highest voter led after %s (p50) to %s",
		s.worlds, *fromFlag, took.Round(time.Millisecond), float64(s.worlds)/took.Seconds(), s.sum.Virtual.Round(time.Second), s.sum.Finals, s.sum.Leaders,
		s.sum.Restarts, s.sum.Installs, s.sum.Commits, s.sum.Messages, s.stuck, most(s.healed, 0.5), most(s.healed, 1), most(s.led, 0.5), most(s.led, 1))
}

// explain runs a failed world again, with as few classes of faults as possible, and returns
// its trace.
func explain(t *testing.T, seed uint64) string {
	lab := NewLab()
	opt := options(t, seed)
	o := lab.Play(opt)
	if o.Failure == nil {
		return fmt.Sprintf("seed %d does not fail a second time: the world is not deterministic", seed)
	}
	want, faults := o.Failure.Invariant, o.Faults
	for _, x := range faults.Each() {
		less := opt
		f := faults.Without(x)
		less.Faults = &f
		if p := lab.Play(less); p.Failure != nil && p.Failure.Invariant == want {
			faults = f
		}
	}
	opt.Faults = &faults
	opt.Trace = &Trace{Keep: traceLines}
	if *fullFlag {
		opt.Trace.Keep = 0
	}
	again := lab.Play(opt)
	var b strings.Builder
	_, _ = opt.Trace.WriteTo(&b)
	extra := ""
	if faults != o.Faults {
		extra = " -faults=" + faults.String()
	}
	if *rttFlag > 0 {
		extra += " -rtt=" + rttFlag.String()
	}
	if *boxesFlag {
		extra += " -mailboxes"
	}
	if *modeFlag != "" {
		extra += " -mode=" + *modeFlag
	}
	if *mutantFlag != "" {
		extra += " -mutant=" + *mutantFlag
	}
	return fmt.Sprintf("seed %d (%d nodes, faults %s): %v\n%sreplay: go test -tags ci ./ordering/sim -run 'TestSim$' -seed=%d%s",
		seed, o.Nodes, o.Faults, again.Failure, b.String(), seed, extra)
}

// TestWorldsAreDeterministic runs worlds twice and compares their traces.
func TestWorldsAreDeterministic(t *testing.T) {
	for seed := uint64(1); seed <= testenv.Rounds[uint64](6); seed++ {
		var traces [2]string
		for i := range traces {
			tr := &Trace{}
			NewLab().Play(Options{Seed: seed, Trace: tr})
			var b strings.Builder
			_, _ = tr.WriteTo(&b)
			traces[i] = b.String()
		}
		if traces[0] == traces[1] {
			continue
		}
		a, b := strings.Split(traces[0], "\n"), strings.Split(traces[1], "\n")
		for i := range min(len(a), len(b)) {
			if a[i] != b[i] {
				t.Fatalf("seed %d differs at line %d:\n%s\n%s", seed, i, a[i], b[i])
			}
		}
		t.Fatalf("seed %d: one trace is longer", seed)
	}
}

// TestWallClocksChangeNoOrder is U13: the same world with right and with wrong
// wall clocks has the same final list.
func TestWallClocksChangeNoOrder(t *testing.T) {
	lab := NewLab()
	for seed := uint64(1); seed <= testenv.Rounds[uint64](10); seed++ {
		f := Faults(0).With(Kill, Shape, Walls)
		wrong := lab.Play(Options{Seed: seed, Faults: &f})
		right := lab.Play(Options{Seed: seed, Faults: &f, Walls: true})
		if wrong.Failure != nil || right.Failure != nil {
			t.Fatalf("seed %d: %v, %v", seed, wrong.Failure, right.Failure)
		}
		if !slices.Equal(wrong.Order, right.Order) {
			t.Errorf("U13: seed %d: wall clocks change the order", seed)
		}
	}
}

// pinned is a line of testdata: a world, and what is expected of it.
type pinned struct {
	mutant    string // only in mutants.txt
	seed      uint64
	ordering  Ordering // "lamport:" or "mixed:" before the seed
	faults    *Faults
	play      string // the name of a play, instead of a seed
	invariant string
	line      string
}

// readPinned reads a file of testdata. A comment begins with #.
func readPinned(t *testing.T, file string, withMutant bool) (list []pinned) {
	f, err := os.Open(filepath.Join("testdata", file))
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	for s := bufio.NewScanner(f); s.Scan(); {
		text, _, _ := strings.Cut(s.Text(), "#")
		x := strings.Fields(text)
		if len(x) == 0 {
			continue
		}
		p := pinned{line: s.Text()}
		if withMutant {
			if len(x) != 4 {
				t.Fatalf("%s: want mutant, seed, faults, invariant: %q", file, s.Text())
			}
			p.mutant, p.invariant, x = x[0], x[3], x[1:3]
		}
		if len(x) != 2 {
			t.Fatalf("%s: want seed and faults: %q", file, s.Text())
		}
		if name, is := strings.CutPrefix(x[0], "play:"); is {
			if p.play = name; plays[name] == nil {
				t.Fatalf("%s: unknown play %s", file, name)
			}
		} else {
			seed := x[0]
			if mode, number, is := strings.Cut(seed, ":"); is {
				seed = number
				if p.ordering, err = ParseOrdering(mode); err != nil {
					t.Fatalf("%s: %v", file, err)
				}
			}
			if p.seed, err = strconv.ParseUint(seed, 10, 64); err != nil {
				t.Fatalf("%s: %v", file, err)
			}
		}
		if x[1] != "-" {
			f, err := ParseFaults(x[1])
			if err != nil {
				t.Fatalf("%s: %v", file, err)
			}
			p.faults = &f
		}
		list = append(list, p)
	}
	return list
}

// TestCorpus runs worlds that have found a bug.
func TestCorpus(t *testing.T) {
	testenv.Slow(t)
	lab := NewLab()
	for _, p := range readPinned(t, "corpus.txt", false) {
		if o := lab.Play(Options{Seed: p.seed, Ordering: p.ordering, Faults: p.faults}); o.Failure != nil {
			t.Errorf("%s: %v", p.line, o.Failure)
		}
	}
}

// TestMutants runs a world for each deliberate mistake. The given invariant must break with the
// mistake, and none without it.
func TestMutants(t *testing.T) {
	testenv.Slow(t)
	lab := NewLab()
	names := mutants(t)
	for _, p := range readPinned(t, "mutants.txt", true) {
		t.Run(p.mutant, func(t *testing.T) {
			m, known := names[p.mutant]
			if !known {
				t.Fatal("unknown mutant")
			}
			show := func(m mutant.Mutant) *Failure {
				if p.play != "" {
					return plays[p.play](lab, m)
				}
				return lab.Play(Options{Seed: p.seed, Ordering: p.ordering, Faults: p.faults, Mutant: m}).Failure
			}
			if f := show(m); f == nil || f.Invariant != p.invariant {
				t.Errorf("want %s broken by %q, got %v", p.invariant, p.line, f)
			}
			if f := show(mutant.None); f != nil {
				t.Errorf("without the mistake: %v", f)
			}
		})
	}
}

// TestMutantsAreListed checks that testdata/mutants.txt has every mistake of package mutant.
func TestMutantsAreListed(t *testing.T) {
	listed := make(map[string]bool)
	for _, p := range readPinned(t, "mutants.txt", true) {
		listed[p.mutant] = true
	}
	for name, m := range mutants(t) {
		if !slices.Contains(mutant.All(), m) {
			t.Errorf("mutant.All lacks %s", name)
		}
		if !listed[name] {
			t.Errorf("mutant %s has no killing world in testdata/mutants.txt", name)
		}
	}
}

// mutants returns the constants of package mutant by name, read from its source.
func mutants(t testing.TB) map[string]mutant.Mutant {
	files, err := filepath.Glob("../mutant/*.go")
	if err != nil || len(files) == 0 {
		t.Fatal("package mutant is not where it was")
	}
	all := make(map[string]mutant.Mutant)
	for _, name := range files {
		f, err := parser.ParseFile(token.NewFileSet(), name, nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		for _, d := range f.Decls {
			g, ok := d.(*ast.GenDecl)
			if !ok || g.Tok != token.CONST {
				continue
			}
			for _, s := range g.Specs {
				v := s.(*ast.ValueSpec)
				text, err := strconv.Unquote(v.Values[0].(*ast.BasicLit).Value)
				if err != nil {
					t.Fatal(err)
				}
				if text != "" {
					all[v.Names[0].Name] = mutant.Mutant(text)
				}
			}
		}
	}
	return all
}

// In this world, a newcomer is killed while it knows only the creator, which then stays away.
func TestSimAllowsNewcomerWithNoReachablePeerToStayBehind(t *testing.T) {
	const seed = 500014440
	if o := NewLab().Play(Options{Seed: seed, Ordering: OrderingOf(seed), Large: true}); o.Failure != nil {
		t.Fatal(o.Failure)
	}
}
