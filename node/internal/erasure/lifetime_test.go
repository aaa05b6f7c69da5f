package erasure

import (
	"testing"

	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/ordering/linear"
	"tertulia/storage"
)

func TestOnlyConcurrentTimerChangeExtendsMessageLifetime(t *testing.T) {
	row := func(index, ts uint64, wallMS int64) storage.Row {
		return storage.Row{Final: linear.Final{Index: index}, TS: ts, WallMS: wallMS}
	}
	other, message := ordering.EntryID{Seq: 2}, row(10, 10, 1000)
	for name, c := range map[string]struct {
		other         storage.Row
		seconds, want uint32 // of the other decision; of the message
	}{
		"turned off later":                  {row(11, 11, 2000), 0, 60},
		"turned off later, still tentative": {row(0, 11, 2000), 0, 60},
		"turned off earlier in the order":   {row(9, 11, 2000), 0, 0},
		"turned off concurrently":           {row(11, 10, 2000), 0, 0},
		"turned off earlier by the clocks":  {row(11, 11, 999), 0, 60},
		"extended concurrently":             {row(9, 9, 900), 3600, 3600},
		"shortened concurrently":            {row(9, 9, 900), 5, 60},
	} {
		timer := dag.EntryTimer{Seconds: 60, Unseen: []dag.Timer{{ID: other, Seconds: c.seconds}}}
		if got := timerOf(&message, timer, map[ordering.EntryID]storage.Row{other: c.other}); got != c.want {
			t.Errorf("%s: %d seconds, want %d", name, got, c.want)
		}
	}
}

func TestFinalTimerChangeAppliesToTentativeMessage(t *testing.T) {
	off := ordering.EntryID{Seq: 2}
	decisions := map[ordering.EntryID]storage.Row{off: {Final: linear.Final{Index: 9}, TS: 20}}
	timer := dag.EntryTimer{Seconds: 60, Unseen: []dag.Timer{{ID: off}}}
	if got := timerOf(&storage.Row{TS: 10}, timer, decisions); got != 0 {
		t.Errorf("the timer is %d seconds", got)
	}
}
