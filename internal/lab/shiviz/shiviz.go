// Package shiviz converts runs of the lab to a log for ShiViz (https://github.com/DistributedClocks/shiviz),
// which draws the happens-before relation of a distributed execution.
//
// ShiViz needs vector clocks, which the protocol does not have, so they are computed here from the packets.
// Background packets, such as heartbeats, are left out of both the log and the clocks.
package shiviz

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"strings"

	"tertulia/internal/lab/timeline"
)

// header is the first two lines of the file. ShiViz reads them as the regular expressions that match an event
// and the start of an execution.
const header = `^(?<host>\S+) (?<clock>{\S+}) (?<time>\S+) (?<event>.*)$
^=== (?<trace>.*) ===$
`

// ShiViz needs a host name for every event. checker is the name for a broken invariant that no single node caused.
const checker = "checker"

// vector is a vector clock. Hosts without an event are absent, because ShiViz refuses a count of zero.
type vector map[string]int

// Log returns a file to upload to ShiViz, with one execution for each run.
func Log(runs []timeline.Run) string {
	var b strings.Builder
	b.WriteString(header)
	for _, run := range runs {
		fmt.Fprintf(&b, "=== %s ===\n", run.Ordering)
		x := execution{out: &b, clocks: map[string]vector{}, sent: map[int]vector{}}
		for _, node := range run.Nodes { // ShiViz refuses an execution without events
			x.add(timeline.Event{Node: node}, "start")
		}
		for _, step := range run.Steps {
			for _, e := range step.Events {
				if isLogged(e) {
					x.add(e, describe(e))
				}
			}
		}
	}
	return b.String()
}

// isLogged reports whether e belongs in the log: it happened at a node or is a broken invariant, and it is not about
// a background packet.
func isLogged(e timeline.Event) bool {
	hasHost := e.Node != "" || e.Kind == timeline.Violation
	isBackground := e.Packet != nil && e.Packet.Layer == timeline.Background
	return hasHost && !isBackground
}

// execution writes the events of one run.
type execution struct {
	out    *strings.Builder
	clocks map[string]vector // by host
	sent   map[int]vector    // the sender's clock at the time of sending, by packet ID
}

// add advances the vector clock of the event's host and writes a line.
func (x execution) add(e timeline.Event, text string) {
	host := cmp.Or(e.Node, checker)
	clock := vector{}
	maps.Copy(clock, x.clocks[host])
	if e.Kind == timeline.Receive {
		for other, count := range x.sent[e.Packet.ID] {
			clock[other] = max(clock[other], count)
		}
	}
	clock[host]++
	x.clocks[host] = clock
	if e.Kind == timeline.Send {
		x.sent[e.Packet.ID] = clock
	}
	fmt.Fprintf(x.out, "%s %s %.3fms %s\n", host, encode(clock), e.Time, text)
}

// describe returns the kind of an event, followed by the fields that are set.
func describe(e timeline.Event) string {
	words := []string{string(e.Kind)}
	number := func(name string, n uint64) {
		if n != 0 {
			words = append(words, fmt.Sprintf("%s=%d", name, n))
		}
	}
	entry := func(entry timeline.Entry) {
		words = append(words, entry.ID, encode(entry.Text))
		number("timestamp", entry.Timestamp)
	}
	if p := e.Packet; p != nil {
		words = append(words, p.Type, "from", p.From, "to", p.To)
		for _, carried := range p.Entries {
			entry(carried)
		}
		number("clock", p.Clock)
		number("term", p.Term)
	}
	if e.Entry != nil {
		entry(*e.Entry)
	}
	if e.Role != "" {
		words = append(words, e.Role)
	}
	if e.Kind == timeline.Violation {
		words = append(words, e.Invariant, encode(e.Detail))
	}
	number("position", e.Position)
	number("term", e.Term)
	return strings.Join(append(words, e.Peers...), " ")
}

// encode returns v as JSON. This escapes HTML and every line break of JavaScript, including U+2028 and U+2029,
// so the text of a message cannot add a line to the log.
func encode[T string | vector](v T) string {
	data, _ := json.Marshal(v) // cannot fail for these types
	return string(data)
}
