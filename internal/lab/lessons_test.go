package lab

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"tertulia/internal/lab/timeline"
)

func play(t testing.TB, scene, rule string) Result {
	t.Helper()
	scene, err := WithRule(scene, rule)
	if err != nil {
		t.Fatal(err)
	}
	r, err := Play(scene)
	if err != nil {
		t.Fatalf("%v\n%s", err, scene)
	}
	return r
}

func lesson(name string) string {
	all := Load().Lessons
	return all[slices.IndexFunc(all, func(l Lesson) bool { return l.Name == name })].Scene
}

func eventsOf(run timeline.Run, kind timeline.Kind) (list []timeline.Event) {
	for _, step := range run.Steps {
		for _, e := range step.Events {
			if e.Kind == kind {
				list = append(list, e)
			}
		}
	}
	return list
}

const atEnd = 1e9

func stateAt(run timeline.Run, node string, ms float64) (state timeline.State) {
	for _, step := range run.Steps {
		for _, s := range step.States {
			if s.Node == node && step.Time <= ms {
				state = s
			}
		}
	}
	return state
}

func texts(run timeline.Run, ids []string) (all string) {
	writes := eventsOf(run, timeline.Write)
	for _, id := range ids {
		all += writes[slices.IndexFunc(writes, func(e timeline.Event) bool { return e.Entry.ID == id })].Entry.Text
	}
	return all
}

func TestEachLessonConvergesWithItsRuleAndViolatesInvariantsWithoutIt(t *testing.T) {
	want := map[string]struct {
		final, broken string
		diverges      bool
	}{
		"lamport": {"ABC", "L-6 U1", true}, "ties": {"AB", "L-3 U1", true}, "hold-back": {"AB", "L-3 U1", true}, "silent": {"A", "U8", false},
		"bully": {"AB", "U6", true}, "return": {"A", "P-6", false}, "partition": {"BA", "U8", false}, "compare": {"ABC", "L-6", false},
	}
	catalog := Load()
	if len(catalog.Lessons) != len(want) {
		t.Fatalf("%d lessons", len(catalog.Lessons))
	}
	for _, l := range catalog.Lessons {
		t.Run(l.Name, func(t *testing.T) {
			run := play(t, l.Scene, "").Runs[0]
			for _, n := range run.Nodes {
				if s := stateAt(run, n, atEnd); s.Status == "running" && texts(run, s.Final) != want[l.Name].final {
					t.Errorf("%s ends with %q", n, texts(run, s.Final))
				}
			}
			if v := eventsOf(run, timeline.Violation); v != nil {
				t.Errorf("with all rules: %+v", v)
			}
			var broken []string
			diverges := false
			for _, rule := range catalog.Rules { // every lesson must play with every rule
				for _, e := range eventsOf(play(t, l.Scene, rule.Name).Runs[0], timeline.Violation) {
					if catalog.Invariants[e.Invariant] == "" {
						t.Errorf("%s has no description", e.Invariant)
					}
					if rule.Name == l.Rule {
						broken, diverges = append(broken, e.Invariant), e.Divergence != nil
					}
				}
			}
			if strings.Join(broken, " ") != want[l.Name].broken || diverges != want[l.Name].diverges {
				t.Errorf("without its rule, %v break; the lists diverge: %t", broken, diverges)
			}
		})
	}
}

func TestRunWithDisabledRuleShowsEachArrivedMessageAsQueuedOrFinal(t *testing.T) {
	for _, l := range Load().Lessons {
		run := play(t, l.Scene, l.Rule).Runs[0]
		for _, node := range run.Nodes {
			s := stateAt(run, node, atEnd)
			for _, id := range s.Arrived {
				isQueued := slices.ContainsFunc(s.Queue, func(q timeline.Queued) bool { return q.ID == id })
				// A wrong rule may have given the position of a final message to another one.
				isFinal := func(e timeline.Event) bool { return e.Node == node && e.Entry.ID == id }
				wasFinal := slices.ContainsFunc(eventsOf(run, timeline.Final), isFinal)
				if s.Status == "running" && isQueued == wasFinal {
					t.Errorf("%s: at %s, %s is queued: %t, and final: %t", l.Name, node, id, isQueued, wasFinal)
				}
			}
		}
	}
}

func TestHoldBackQueueKeepsItsOrderWhenRunStopsEarly(t *testing.T) {
	run := play(t, lesson("hold-back"), "blind-clock").Runs[0]
	var ids []string
	for _, q := range stateAt(run, "n2", atEnd).Queue {
		ids = append(ids, q.ID)
		if q.Waits[0].Reason != timeline.RunStopped {
			t.Errorf("%s waits for %+v", q.ID, q.Waits)
		}
	}
	if queue := texts(run, ids); queue != "AB" {
		t.Errorf("the queue is %q", queue)
	}
}

func TestLessonAnswersMatchSimulation(t *testing.T) {
	run := func(name string) timeline.Run { return play(t, lesson(name), "").Runs[0] }
	lamport, silent, returns, partition, both := run("lamport"), run("silent"), run("return"), run("partition"), play(t, lesson("compare"), "").Runs
	packets := func(run timeline.Run) int {
		return len(slices.DeleteFunc(eventsOf(run, timeline.Send), func(e timeline.Event) bool { return e.Packet.Layer == timeline.Background }))
	}
	seven := play(t, strings.Replace(lesson("compare"), "nodes 3", "nodes 7", 1), "").Runs
	var election []string
	for _, e := range eventsOf(run("bully"), timeline.Send) {
		if p := e.Packet; p.Layer == timeline.Bully {
			election = append(election, p.From+">"+p.To+" "+p.Type)
		}
	}
	for claim, holds := range map[string]bool{
		"arrival orders differ":    texts(lamport, stateAt(lamport, "n3", atEnd).Arrived) == "BAC",
		"5 s for a silent member":  stateAt(silent, "n1", 4900).Final == nil && len(stateAt(silent, "n1", 5500).Acks) == 2,
		"the textbook's election":  strings.Join(election, ", ") == "n1>n2 ELECTION, n1>n3 ELECTION, n2>n3 ELECTION, n2>n1 OK, n2>n1 COORDINATOR",
		"5 s for the old leader":   stateAt(returns, "n3", 4700).Leader == "n2" && stateAt(returns, "n3", 5700).Role == "leader",
		"two leaders":              stateAt(partition, "n2", 500).Role == "leader" && stateAt(partition, "n3", 500).Role == "leader",
		"no leader":                stateAt(partition, "n2", 4400).Role != "leader" && stateAt(partition, "n3", 4400).Role != "leader",
		"the numbers of packets":   packets(both[0]) == 28 && packets(both[1]) == 25 && packets(seven[0]) == 176 && packets(seven[1]) == 114,
		"the crash delays Lamport": len(stateAt(both[0], "n2", 200).Final) == 2 && len(stateAt(both[1], "n2", 200).Final) == 3,
	} {
		if !holds {
			t.Errorf("not true: %s", claim)
		}
	}
}

func TestAQueuedMessageNamesWhatItWaitsFor(t *testing.T) {
	const election = "nodes 3 ordering=leader\nkill n3\nsay n1 A\nfinish"
	for _, c := range []struct {
		scene, node string
		ms          float64
		want        string
	}{
		{lesson("hold-back"), "n1", 1, "[{clock [n2 n3]  0}]"},
		{lesson("hold-back"), "n3", 22, "[{gap [n1]  0}]"},
		{lesson("hold-back"), "n2", 23, "[{stored [n3]  0}][{behind []  0}]"},
		{lesson("silent"), "n1", 1000, "[{clock [n2]  0}]"},
		{lesson("bully"), "n1", 1, "[{propose [] n3 0}]"},
		{lesson("bully"), "n1", 15, "[{replicate [n1 n2] n3 1}]"},
		{"nodes 5 ordering=leader\nsay n1 A\nfinish", "n1", 35, "[{commit [] n5 0}]"},
		{lesson("partition"), "n3", 500, "[{replicate [n1 n2] n3 1} {no-majority [n1 n2]  0}]"},
		{election, "n1", 80, "[{no-leader []  0}]"},
		{election, "n1", 100, "[{votes [n1 n3] n2 1}]"},
	} {
		got := ""
		for _, q := range stateAt(play(t, c.scene, "").Runs[0], c.node, c.ms).Queue {
			got += fmt.Sprint(q.Waits)
		}
		if got != c.want {
			t.Errorf("%s at %v ms waits for %s, want %s, in\n%s", c.node, c.ms, got, c.want, c.scene)
		}
	}
}

func TestNoTextIsMissing(t *testing.T) {
	c := Load()
	var all []string
	for _, l := range c.Lessons {
		all = append(all, l.Title, l.Question, l.Task, l.Answer)
	}
	for _, r := range c.Rules {
		all = append(all, r.Title, r.About)
	}
	for _, text := range c.Invariants {
		all = append(all, text)
	}
	if i := slices.Index(all, ""); i >= 0 {
		t.Errorf("a text is missing after %q", all[max(i-1, 0)])
	}
}
