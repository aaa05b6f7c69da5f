package bench

import (
	"encoding/csv"
	"fmt"
	"io"
	"math"
	"reflect"
	"time"
)

// Row is the machine-readable form of a Result, for JSON and CSV.
type Row struct {
	Ordering  string  `json:"ordering"`
	Nodes     int     `json:"nodes"`
	Clients   int     `json:"clients"`
	Interval  float64 `json:"interval_ms"`
	Messages  int     `json:"messages"`
	Lost      int     `json:"lost"`
	Repeated  int     `json:"repeated"`
	Misplaced int     `json:"misplaced"`
	OrderHash string  `json:"order_hash"`
	PerSecond float64 `json:"per_second"`
	SentP50   float64 `json:"sent_p50_ms"`
	SentP99   float64 `json:"sent_p99_ms"`
	SentMax   float64 `json:"sent_max_ms"`
	ShownP50  float64 `json:"shown_p50_ms"`
	ShownP99  float64 `json:"shown_p99_ms"`
	ShownMax  float64 `json:"shown_max_ms"`
	FinalP50  float64 `json:"final_p50_ms"`
	FinalP99  float64 `json:"final_p99_ms"`
	FinalMax  float64 `json:"final_max_ms"`
	Killed    string  `json:"killed"` // node id, or ""
	Gap       float64 `json:"gap_ms"`
}

// Row returns r in machine-readable form.
func (r Result) Row() Row {
	row := Row{
		Ordering:  string(r.Order),
		Nodes:     r.Nodes,
		Clients:   r.Clients,
		Interval:  milliseconds(r.Interval),
		Messages:  r.Messages,
		Lost:      r.Lost,
		Repeated:  r.Repeated,
		Misplaced: r.Misplaced,
		OrderHash: r.OrderHash,
		PerSecond: math.Round(r.PerSecond()),
		SentP50:   milliseconds(Percentile(r.Sent, 50)),
		SentP99:   milliseconds(Percentile(r.Sent, 99)),
		SentMax:   milliseconds(Percentile(r.Sent, 100)),
		ShownP50:  milliseconds(Percentile(r.Shown, 50)),
		ShownP99:  milliseconds(Percentile(r.Shown, 99)),
		ShownMax:  milliseconds(Percentile(r.Shown, 100)),
		FinalP50:  milliseconds(Percentile(r.Final, 50)),
		FinalP99:  milliseconds(Percentile(r.Final, 99)),
		FinalMax:  milliseconds(Percentile(r.Final, 100)),
	}
	if r.Death != nil {
		row.Killed, row.Gap = r.Death.Node, milliseconds(r.Death.Gap)
	}
	return row
}

func milliseconds(d time.Duration) float64 {
	return float64(d.Round(time.Microsecond)) / float64(time.Millisecond)
}

// WriteCSV writes a line with the names of the fields of Row, then one for each result.
func WriteCSV(w io.Writer, results []Result) error {
	lines := csv.NewWriter(w)
	var names []string
	for field := range reflect.TypeFor[Row]().Fields() {
		names = append(names, field.Tag.Get("json"))
	}
	lines.Write(names) //nolint:errcheck // Error tells
	for _, r := range results {
		var values []string
		for _, value := range reflect.ValueOf(r.Row()).Fields() {
			values = append(values, fmt.Sprint(value))
		}
		lines.Write(values) //nolint:errcheck // Error tells
	}
	lines.Flush()
	return lines.Error()
}

// Head is the header of the table whose rows Result.String formats.
const Head = `                              on node's disk   at other nodes   final everywhere
order   clients  every  msg/s   p50  p99 worst   p50  p99 worst   p50  p99 worst`

// String returns r as a line of a table for people, with times in milliseconds. If a
// leader died, a sentence follows.
func (r Result) String() string {
	line := fmt.Sprintf("%-7s %7d %6s %6.0f", r.Order, r.Clients, spaced(r.Interval), r.PerSecond())
	for _, times := range [][]time.Duration{r.Sent, r.Shown, r.Final} {
		median := Percentile(times, 50)
		most := Percentile(times, 99)
		worst := Percentile(times, 100)
		line += fmt.Sprintf("%6s%5s%6s", short(median), short(most), short(worst))
	}
	if d := r.Death; d != nil {
		gap := spaced(d.Gap.Round(time.Millisecond))
		line += fmt.Sprintf("\n        Meanwhile %s was killed, which %s: no message became final for %s.",
			d.Node, r.killedRole(), gap)
	}
	return line
}

// short returns milliseconds in at most five characters.
func short(d time.Duration) string {
	switch ms := milliseconds(d); {
	case d == 0:
		return "-"
	case ms < 9.95:
		return fmt.Sprintf("%.1f", ms)
	default:
		return fmt.Sprintf("%.0f", ms)
	}
}
