package erasure

import (
	"testing"

	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/ordering/linear"
	"tertulia/storage"
)

func TestClocksAndTheFinalOrderOnlyExtendATimer(t *testing.T) {
	row := func(index, ts uint64, wallMS int64) storage.Row {
		return storage.Row{Final: linear.Final{Index: index}, TS: ts, WallMS: wallMS}
	}
	set, other, message := ordering.EntryID{Seq: 1}, ordering.EntryID{Seq: 2}, row(10, 10, 1000)
	for name, c := range map[string]struct {
		setMS         int64
		other         storage.Row
		seconds, want uint32 // of the other decision; of the message
	}{
		"turned off later":                  {500, row(11, 11, 2000), 0, 60},
		"turned off later, still tentative": {500, row(0, 11, 2000), 0, 60},
		"turned off earlier in the order":   {500, row(9, 11, 2000), 0, 0},
		"turned off concurrently":           {500, row(11, 10, 2000), 0, 0},
		"turned off earlier by the clocks":  {500, row(11, 11, 999), 0, 0},
		"extended concurrently":             {500, row(9, 9, 900), 3600, 3600},
		"shortened concurrently":            {500, row(9, 9, 900), 5, 60},
		"composed before it was set":        {1001, row(11, 11, 2000), 0, 0},
	} {
		timer := dag.EntryTimer{Seconds: 60, SetBy: []dag.Timer{{ID: set, Seconds: 60}}, Unseen: []dag.Timer{{ID: other, Seconds: c.seconds}}}
		if got := timerOf(&message, timer, map[ordering.EntryID]timerLine{set: {setMS: c.setMS}, other: {Row: c.other}}); got != c.want {
			t.Errorf("%s: %d seconds, want %d", name, got, c.want)
		}
	}
}
