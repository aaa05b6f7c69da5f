package main

import (
	"encoding/xml"
	"errors"
	"io"
	"strings"
	"testing"
)

var compared = []program{{key: "one", name: "One, order `a`"}, {key: "two", name: "Two & more"}, {key: "absent", name: "Absent"}}

var measured = results{
	Machine: machine{Processor: "A <fast> one", Cores: 2, Kernel: "6.1", Sync: 0.5},
	Rounds: map[string][]round{
		"one": {{1, 9, 100, 300, 50, 400, 30}, {3, 7, 200, 100, 10, 300, 10}, {2, 8, 900, 200, 2000, 500, 20}},
		"two": {{1, 2, 10, 20, 0, 0, 0}, {2, 4, 20, 40, 0, 0, 0}},
	},
}

func TestTheTableHasTheMedianOfEachValue(t *testing.T) {
	table := measured.table(compared)
	for _, row := range []string{
		"| One, order `a` | 2.0 ms | 8.0 ms | 200 | 200 | 400 + 20 µs | 50 ms |\n",
		"| Two & more | 1.5 ms | 3.0 ms | 15 | 30 | 0 + 0 µs | 0 ms |\n",
	} {
		if !strings.Contains(table, row) {
			t.Errorf("there is no row %sin\n%s", row, table)
		}
	}
	if strings.Contains(table, "Absent") {
		t.Error("the table has a program that was not measured")
	}
}

func TestResultsChartIsWellFormedSVG(t *testing.T) {
	for _, r := range []results{measured, {}} {
		picture := r.picture(compared)
		d := xml.NewDecoder(strings.NewReader(picture))
		for {
			if _, err := d.Token(); errors.Is(err, io.EOF) {
				break
			} else if err != nil {
				t.Fatal(err)
			}
		}
		if strings.Contains(picture, "NaN") || strings.Contains(picture, "Inf") || strings.Contains(picture, "%!") {
			t.Errorf("a number is none:\n%s", picture)
		}
	}
}
