package bench

import (
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
)

// begin is when the first message is said in these tests.
var begin = time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)

// pair returns a client at each of two nodes. The first one has written texts, 10 ms
// apart, and nobody has read anything.
func pair(texts ...string) (writer, reader *user) {
	writer = &user{node: &node{name: "n1"}, read: make(map[string]*arrival)}
	reader = &user{node: &node{name: "n2"}, read: make(map[string]*arrival)}
	for i, text := range texts {
		writer.sent = append(writer.sent, sentMessage{text, begin.Add(time.Duration(i) * 10 * time.Millisecond), time.Millisecond})
	}
	return writer, reader
}

// reads has a client read texts as final, each 5 ms after the one before.
func (u *user) reads(texts ...string) {
	for i, text := range texts {
		index := uint64(len(u.order) + 1)
		u.note(chat.Message{ID: text, Text: text, State: chat.Final, Index: index}, begin.Add(time.Duration(i+1)*5*time.Millisecond))
	}
}

func TestAMessageCountsOnlyWhenEveryClientHasItOnceAndInOrder(t *testing.T) {
	for _, test := range []struct {
		name                      string
		atWriter, atReader        []string
		lost, repeated, misplaced int
	}{
		{"sound", []string{"a", "b"}, []string{"a", "b"}, 0, 0, 0},
		{"lost at one", []string{"a", "b"}, []string{"a"}, 1, 0, 0},
		{"lost everywhere", nil, nil, 2, 0, 0},
		{"repeated", []string{"a", "b", "a"}, []string{"a", "b", "a"}, 0, 1, 1},
		{"another order at one", []string{"a", "b"}, []string{"b", "a"}, 0, 0, 3},
		{"not as it was written", []string{"b", "a"}, []string{"b", "a"}, 0, 0, 1},
	} {
		writer, reader := pair("a", "b")
		writer.reads(test.atWriter...)
		reader.reads(test.atReader...)
		r := evaluate([]*user{writer, reader}, nil)
		if r.Messages != 2 || r.Lost != test.lost || r.Repeated != test.repeated || r.Misplaced != test.misplaced {
			t.Errorf("%s: %d messages, %d lost, %d repeated, %d misplaced", test.name, r.Messages, r.Lost, r.Repeated, r.Misplaced)
		}
	}
}

func TestFailoverGapIsLongestWaitOfSurvivingClients(t *testing.T) {
	writer, reader := pair("a", "b", "c")
	third := &user{node: &node{name: "n3"}, read: make(map[string]*arrival)}
	for i, text := range []string{"a", "b", "c"} {
		at := begin.Add(time.Duration(i) * time.Second)
		writer.note(chat.Message{Text: text, State: chat.Final}, at)
		reader.note(chat.Message{Text: text, State: chat.Final}, at.Add(time.Duration(i*i)*100*time.Millisecond))
		third.note(chat.Message{Text: text, State: chat.Final}, begin.Add(time.Hour)) // it was dead
	}
	r := evaluate([]*user{writer, reader, third}, &death{node: third.node, at: begin.Add(10 * time.Millisecond), back: begin.Add(time.Hour)})
	if r.Lost > 0 || r.Death == nil || r.Death.Node != "n3" || r.Death.Gap != 1100*time.Millisecond || r.Death.From != -10*time.Millisecond {
		t.Errorf("%+v, death %+v", r, r.Death)
	}
	if worst := Percentile(r.Final, 100); worst != 2380*time.Millisecond {
		t.Errorf("the slowest message took %s: the dead node counts", worst)
	}
}

func TestPercentileReturnsMeasuredSampleWithoutInterpolation(t *testing.T) {
	var times []time.Duration
	for i := range 200 {
		times = append(times, time.Duration(i+1))
	}
	for hundredths, want := range map[int]time.Duration{0: 1, 50: 100, 99: 198, 100: 200} {
		if got := Percentile(times, hundredths); got != want {
			t.Errorf("%d of 100 take %d, want %d", hundredths, got, want)
		}
	}
	if Percentile(nil, 50) != 0 {
		t.Error("a percentile of nothing")
	}
}

// The picture lies in the directory of `go test -artifacts`, to look at.
func TestTheChartIsAnSVGPicture(t *testing.T) {
	var results []Result
	for _, order := range []chat.Order{chat.Lamport, chat.Leader} {
		for clients := 1; clients <= 10; clients += 3 {
			r := Result{Order: order, Nodes: 3, Clients: clients, Interval: 10 * time.Millisecond}
			for i := range 100 {
				took := time.Duration(clients*(1000+i*i)) * time.Microsecond
				r.Sent, r.Shown, r.Final = append(r.Sent, took), append(r.Shown, 2*took), append(r.Final, 5*took)
			}
			results = append(results, r)
		}
		d := &Death{Node: "n3", Gap: 400 * time.Millisecond, Back: 2 * time.Second}
		for at := -time.Second; at < 3*time.Second; at += 7 * time.Millisecond {
			if at <= 0 || at >= d.Gap {
				d.Finals = append(d.Finals, at)
			}
		}
		results = append(results, Result{Order: order, Nodes: 3, Clients: 10, Death: d})
	}
	for _, some := range [][]Result{results, results[:1], results[4:5], {{Order: chat.Lamport, Clients: 1, Sent: []time.Duration{1000}}}, nil} {
		chart := Chart(some, "3 nodes & 2 processors")
		for d := xml.NewDecoder(strings.NewReader(chart)); ; {
			if _, err := d.Token(); errors.Is(err, io.EOF) {
				break
			} else if err != nil {
				t.Fatalf("%d results: %v", len(some), err)
			}
		}
		if strings.Contains(chart, "NaN") || strings.Contains(chart, "Inf") || strings.Contains(chart, "%!") {
			t.Errorf("the chart of %d results has a number that is none", len(some))
		}
		if err := os.WriteFile(filepath.Join(t.ArtifactDir(), fmt.Sprintf("chart-%d.svg", len(some))), []byte(chart), 0o600); err != nil {
			t.Fatal(err)
		}
	}
}
