package shiviz

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"testing"

	"tertulia/internal/lab"
	"tertulia/internal/lab/timeline"
)

// upload checks a log against the rules of ShiViz's js/shiviz.js, js/model/parser.js and js/model/modelGraph.js.
// It returns the number of events in each execution.
func upload(t *testing.T, log string) map[string]int {
	t.Helper()
	lines := strings.FieldsFunc(log, func(r rune) bool { return strings.ContainsRune("\n\r\u2028\u2029", r) })
	parser, delimiter := regexp.MustCompile(lines[0]), regexp.MustCompile(lines[1])
	label, counts, byHost := "", map[string]int{}, map[string][]vector{}
	for _, line := range lines[2:] {
		if m := delimiter.FindStringSubmatch(line); m != nil {
			label = m[delimiter.SubexpIndex("trace")]
			clear(byHost)
			continue
		}
		var clock vector
		m := parser.FindStringSubmatch(line)
		if m == nil || m[parser.SubexpIndex("event")] == "" || json.Unmarshal([]byte(m[parser.SubexpIndex("clock")]), &clock) != nil {
			t.Fatalf("not an event: %s", line)
		}
		host := m[parser.SubexpIndex("host")]
		if byHost[host] = append(byHost[host], clock); clock[host] != len(byHost[host]) {
			t.Fatalf("the host's clock must start at 1 and increase by 1: %s", line)
		}
		for other, count := range clock {
			if count < 1 || count > len(byHost[other]) {
				t.Fatalf("%s has no event %d: %s", other, count, line)
			}
			for third, known := range byHost[other][count-1] {
				if clock[third] < known {
					t.Fatalf("the clock is not transitive: %s", line)
				}
			}
		}
		counts[label]++
	}
	return counts
}

func runOf(events ...timeline.Event) []timeline.Run {
	return []timeline.Run{{Nodes: []string{"n1", "n2"}, Ordering: "lamport", Steps: []timeline.Step{{Events: events}}}}
}

func TestShiVizAcceptsEveryLesson(t *testing.T) {
	for _, lesson := range lab.Load().Lessons {
		for _, rule := range slices.Compact([]string{"", lesson.Rule}) {
			scene, err := lab.WithRule(lesson.Scene, rule)
			if err != nil {
				t.Fatal(err)
			}
			result, err := lab.Play(scene)
			if err != nil {
				t.Fatal(err)
			}
			if log := Log(result.Runs); len(upload(t, log)) != len(result.Runs) || !strings.Contains(log, " send ") {
				t.Errorf("%s without %q:\n%s", lesson.Name, rule, log)
			}
		}
	}
}

func TestAReceiverMergesTheClockOfTheSendEvent(t *testing.T) {
	ack := &timeline.Packet{ID: 1, From: "n1", To: "n2", Type: "ACK", Layer: timeline.Chat, Clock: 7}
	beat := &timeline.Packet{ID: 2, From: "n1", To: "n2", Type: "HEARTBEAT", Layer: timeline.Background}
	got := Log(runOf(
		timeline.Event{Kind: timeline.Send, Node: "n1", Packet: ack},
		timeline.Event{Kind: timeline.Hold, Packet: ack},
		timeline.Event{Kind: timeline.Role, Node: "n1", Role: "leader", Term: 2},
		timeline.Event{Kind: timeline.Send, Node: "n1", Packet: beat},
		timeline.Event{Kind: timeline.Receive, Node: "n2", Packet: beat},
		timeline.Event{Kind: timeline.Receive, Node: "n2", Packet: ack, Time: 1.5},
		timeline.Event{Kind: timeline.Violation, Invariant: "U1", Detail: "differs", Time: 2},
	))
	want := header + `=== lamport ===
n1 {"n1":1} 0.000ms start
n2 {"n2":1} 0.000ms start
n1 {"n1":2} 0.000ms send ACK from n1 to n2 clock=7
n1 {"n1":3} 0.000ms role leader term=2
n2 {"n1":2,"n2":2} 1.500ms receive ACK from n1 to n2 clock=7
checker {"checker":1} 2.000ms violation U1 "differs"
`
	if got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
}

func TestAMessageCannotForgeALine(t *testing.T) {
	for _, separator := range []string{"\n", "\r", "\u2028", "\u2029", " "} {
		entry := timeline.Entry{ID: "n1/1", Text: strings.Join([]string{"<b>", "=== leader ===", `n2 {"n2":1} 0ms crash`, ""}, separator)}
		log := Log(runOf(
			timeline.Event{Kind: timeline.Write, Node: "n1", Entry: &entry},
			timeline.Event{Kind: timeline.Send, Node: "n1", Packet: &timeline.Packet{Entries: []timeline.Entry{entry}}},
			timeline.Event{Kind: timeline.Violation, Detail: entry.Text},
		))
		if got := upload(t, log); len(got) != 1 || got["lamport"] != 5 || strings.Contains(log, "<b>") {
			t.Errorf("ShiViz reads %v in\n%s", got, log)
		}
	}
}
