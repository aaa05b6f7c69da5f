package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// results holds all measured rounds, by program key.
type results struct {
	Machine machine            `json:"machine"`
	Rounds  map[string][]round `json:"rounds"`
}

// readResults loads saved results. A missing file yields empty results.
func readResults(file string) (results, error) {
	r := results{Rounds: map[string][]round{}}
	text, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		return r, nil
	}
	if err != nil {
		return r, err
	}
	if err := json.Unmarshal(text, &r); err != nil {
		return r, fmt.Errorf("%s cannot be read; delete it to start anew: %w", file, err)
	}
	return r, nil
}

// write saves the raw results, the table and the chart in dir.
func (r results) write(dir string, all []program) error {
	raw, err := json.MarshalIndent(r, "", "  ")
	if err != nil {
		return err
	}
	files := map[string]string{
		"results.json":    string(raw) + "\n",
		"performance.md":  r.table(all),
		"performance.svg": r.picture(all),
	}
	for name, text := range files {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644); err != nil {
			return err
		}
	}
	return nil
}

// table returns the medians in Markdown.
func (r results) table(all []program) string {
	var b strings.Builder
	b.WriteString("| program | latency p50 | latency p99 | messages a second, 64 authors | 256 authors | " +
		"CPU per message, nodes + client | pause when the leader is killed |\n")
	b.WriteString("|---|--:|--:|--:|--:|--:|--:|\n")
	for _, p := range all {
		rounds := r.Rounds[p.key]
		if len(rounds) == 0 {
			continue
		}
		m := median(rounds)
		fmt.Fprintf(&b, "| %s | %.1f ms | %.1f ms | %.0f | %.0f | %.0f + %.0f µs | %.0f ms |\n",
			p.name, m.P50, m.P99, m.Few, m.Many, m.NodesCPU, m.ClientCPU, m.Gap)
	}
	b.WriteString("| *what the two older programs promised* | *100 ms* | | | | | *2 to 5 s* |\n")
	fmt.Fprintf(&b, "\nMeasured on: %s.\n", r.Machine)
	return b.String()
}

// median returns the median of each field across rounds, which must not be empty.
func median(rounds []round) round {
	medianOf := func(value func(round) float64) float64 {
		var values []float64
		for _, r := range rounds {
			values = append(values, value(r))
		}
		slices.Sort(values)
		// These are the same element if the count is odd.
		lowerMiddle := values[(len(values)-1)/2]
		upperMiddle := values[len(values)/2]
		return (lowerMiddle + upperMiddle) / 2
	}
	return round{
		P50:  medianOf(func(r round) float64 { return r.P50 }),
		P99:  medianOf(func(r round) float64 { return r.P99 }),
		Few:  medianOf(func(r round) float64 { return r.Few }),
		Many: medianOf(func(r round) float64 { return r.Many }),
		Gap:  medianOf(func(r round) float64 { return r.Gap }),

		NodesCPU:  medianOf(func(r round) float64 { return r.NodesCPU }),
		ClientCPU: medianOf(func(r round) float64 { return r.ClientCPU }),
	}
}
