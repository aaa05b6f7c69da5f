package lab

import (
	"flag"
	"math/rand/v2"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"tertulia/internal/lab/timeline"
	"tertulia/internal/testing/testenv"
)

var students = flag.Uint64("students", 6, "number of random sequences of actions")

// Whatever a student does, the past stays as it was, and no invariant breaks while all rules are on.
func TestRandomActionsPreserveEarlierStepsAndInvariants(t *testing.T) {
	for seed := range testenv.Rounds(*students) {
		dice := rand.New(rand.NewPCG(seed, 0))
		r := play(t, NewScene(2+dice.IntN(4), []string{"lamport", "leader"}[seed%2]), "")
		for range 10 {
			run := r.Runs[0]
			a := randomAction(dice, run, r.Step)
			next, err := Act(r.Scene, a)
			if err != nil && (strings.Contains(err.Error(), "cannot write") || strings.Contains(err.Error(), "already reached")) {
				continue
			} else if err != nil {
				t.Fatalf("seed %d: %+v: %v\n%s", seed, a, err, r.Scene)
			}
			if past := min(a.Step+1, len(run.Steps)-1); !reflect.DeepEqual(run.Steps[:past], next.Runs[0].Steps[:past]) {
				t.Fatalf("seed %d: %+v has changed the past of\n%s", seed, a, r.Scene)
			}
			if v := eventsOf(next.Runs[0], timeline.Violation); v != nil {
				t.Errorf("seed %d: %s: %s\n%s", seed, v[0].Invariant, v[0].Detail, next.Scene)
				break
			}
			r = next
		}
	}
}

func randomAction(dice *rand.Rand, run timeline.Run, from int) Action {
	a := Action{Step: min(from+dice.IntN(1<<dice.IntN(7)), len(run.Steps)-1), Nodes: []string{run.Nodes[dice.IntN(len(run.Nodes))]}, Text: "x"}
	verbs := strings.Fields("write write write crash restart restart freeze thaw partition heal wait")
	if packets := slices.DeleteFunc(inFlight(run.Steps[:a.Step+1]), func(p *timeline.Packet) bool { return p.Fixed }); len(packets) > 0 {
		verbs, a.Packet = append(verbs, "hold", "hold", "drop", "drop", "deliver"), packets[dice.IntN(len(packets))].ID
	}
	a.Do = verbs[dice.IntN(len(verbs))]
	return a
}

func TestHeldAckBlocksFinalityUntilDelivered(t *testing.T) {
	run := play(t, "nodes 3\nsay n1 A\nuntil sent n2>n1 ACK\nhold n2>n1 ACK\nat 3s\ndeliver n2>n1 ACK", "").Runs[0]
	if before, after := stateAt(run, "n1", 2999), stateAt(run, "n1", 3000); len(before.Final) != 0 || len(after.Final) != 1 {
		t.Errorf("final at n1: %v, then %v", before.Final, after.Final)
	}
}

func TestCrashActionRunsUntilPeersSuspectNodeAndKeepsSceneComments(t *testing.T) {
	r, err := Act("nodes 3 ordering=leader\nfinish\n# my answer", Action{Do: "crash", Nodes: []string{"n1"}})
	if err != nil || len(eventsOf(r.Runs[0], timeline.Suspect)) != 2 || !strings.Contains(r.Scene, "# my answer") {
		t.Errorf("%v: %+v", err, r)
	}
}

func TestAnElectionSucceedsOnTheSlowestLinks(t *testing.T) {
	for _, run := range play(t, "nodes 3 ordering=both\nslow all all 400ms\nkill n3\nsay n2 A\nfinish", "").Runs {
		if v := eventsOf(run, timeline.Violation); v != nil || len(stateAt(run, "n1", atEnd).Final) != 1 {
			t.Errorf("%s: A is not final, or invariants broke: %+v", run.Ordering, v)
		}
	}
}

func TestWaitActionAdvancesOneSecondWithoutEvents(t *testing.T) {
	r, err := Act("nodes 2\nkill n1 n2", Action{Step: 1, Do: "wait"})
	if err != nil || r.Runs[0].Steps[r.Step].Time != 1000 {
		t.Errorf("%v: %+v", err, r)
	}
}

func TestMessageFromMinorityPartitionIsMarkedLateAfterHeal(t *testing.T) {
	run := play(t, "nodes 3\npartition n1 n2,n3\nwrite n1 A\nwrite n2 B\nrun 2s\nheal\nfinish", "").Runs[0]
	finals := eventsOf(run, timeline.Final)
	if len(finals) != 6 || slices.ContainsFunc(finals, func(e timeline.Event) bool { return e.Late != (e.Entry.Text == "A") }) {
		t.Errorf("%+v", finals)
	}
}

func TestMessageTextCannotInjectSceneCommands(t *testing.T) {
	for _, text := range []string{`"; kill n1 # \`, "times=3", "x=1 mutant=own-clock", "olá 👨‍👩‍👧", "a\nkill n2"} {
		r, err := Act("nodes 2\nsay n2 times=3\nfinish", Action{Step: 1, Do: "write", Nodes: []string{"n1"}, Text: text})
		if err != nil {
			t.Fatal(err)
		}
		run := play(t, r.Scene, "").Runs[0]
		if got := texts(run, stateAt(run, "n2", atEnd).Final); got != strings.ReplaceAll(text, "\n", " ")+"times=3" {
			t.Errorf("wrote %q, and the list is %q", text, got)
		}
	}
}

func TestInvalidSceneErrorGivesLineNumberAndCause(t *testing.T) {
	for scene, want := range map[string]string{
		"":                                  "line 1: the scene has no commands",
		"# a\n\nsay n1 A":                   "line 3: a scene begins with",
		"nodes 3\n----\nsay n1 A\ndance":    "line 4: no command is called",
		"nodes 3\nisolate n1 n2":            "line 2: want the name of one node",
		"nodes 3\nsplit n1,n2 n2,n3":        "line 2: n2 is named twice",
		"nodes 3\nslow n1 n2 1s":            "line 2: 1s is longer than the limit of 400ms",
		"nodes 8":                           "line 1: want a number of nodes from 2 to 7",
		"room n1 n2 n3 n4 n5 n6 n7 n8":      "line 1: want 2 to 7 nodes",
		"nodes 2 mutant=none":               `line 1: no rule is called "none"`,
		"nodes 2\r\nnodes 2":                "line 2: the room already exists",
		"nodes 2\nsay n3 A":                 "line 2: no node is called n3",
		"nodes 2\nsay n1 two words":         "line 2: want a node and a text",
		"nodes 2\nsay n1 \"A":               "line 2: a closing quotation mark",
		"nodes 2\nkill":                     "line 2: want the name of a node",
		"nodes 2\nrun -1s":                  `line 2: "-1s" is not a duration`,
		"nodes 2\ndrop n1>n2 ACK":           "line 2: no such packet is in flight",
		"nodes 2\nsay n1 A times=1000000":   "line 2: a run can have at most 60 messages",
		"nodes 2\nat 1s\nat 5ms":            "line 3: want a time that is not before",
		"nodes 3\nsplit n1, n2 n3":          "line 2: a list of nodes has no spaces",
		"nodes 2\nrun 9m\nrun 9m":           "line 3: a run can have at most 10 simulated minutes",
		"nodes 2\ntoggle n1 1ms\nrun 1m":    "line 3: a run can have at most 20000 events",
		"nodes 2\nkill n1\nexpect forks n1": "line 3: the simulator cannot run this command here",
		strings.Repeat("#", 70_000):         "a scene can have at most 64 KiB",
	} {
		if _, err := Play(scene); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%.40q: got %v, want %s", scene, err, want)
		}
	}
	if _, err := WithRule("nodes 2", "own-clok"); err == nil {
		t.Error("an unknown rule is accepted")
	}
}

func TestProtocolTracesWithinLabLimitsPlayWithoutViolation(t *testing.T) {
	if !testenv.Long() {
		t.Skip("plays over 100 scenes")
	}
	files, _ := filepath.Glob("../../ordering/sim/testdata/traces/*.txt")
	played := 0
	for _, file := range files {
		scene, _ := os.ReadFile(file)
		switch r, err := Play(string(scene)); {
		case err == nil && eventsOf(r.Runs[0], timeline.Violation) == nil:
			played++
		case err == nil || !regexp.MustCompile("at most|2 to 7|the limit").MatchString(err.Error()):
			t.Errorf("%s: %v", file, err)
		}
	}
	if t.Logf("%d of %d scenes are within the limits", played, len(files)); played < len(files)/2 {
		t.Error("too few")
	}
}

// BenchmarkAct measures an action at the end of a long run. Stepping needs no simulation.
func BenchmarkAct(b *testing.B) {
	r := play(b, "nodes 5\nsay n1 A times=40 every=50ms\nat 2s\nfinish", "")
	events := 0
	for _, step := range r.Runs[0].Steps {
		events += len(step.Events)
	}
	for b.Loop() {
		if _, err := Act(r.Scene, Action{Step: len(r.Runs[0].Steps) - 1, Do: "crash", Nodes: []string{"n1"}}); err != nil {
			b.Fatal(err)
		}
	}
	b.ReportMetric(float64(events), "events")
}
