package erasure

import (
	"testing"
	"time"

	"tertulia/node/internal/host"
	"tertulia/ordering/linear"
	"tertulia/storage"
)

func TestOldRowsStopsAtFirstRecentRow(t *testing.T) {
	now, year := time.Now(), 365*host.Day
	rows := func(ages ...time.Duration) (all []storage.Row) {
		for i, age := range ages {
			all = append(all, storage.Row{Final: linear.Final{Index: uint64(i + 1)}, WallMS: now.Add(-age).UnixMilli()})
		}
		return all
	}
	for _, c := range []struct {
		ages []time.Duration
		old  int
	}{
		{nil, 0},
		{[]time.Duration{3 * year, 2 * year, host.Day, 2 * year}, 2},
		{[]time.Duration{host.Day, 50 * year}, 0},           // a clock of 1970
		{[]time.Duration{3 * year, -9 * year, 2 * year}, 3}, // one that is years ahead
		{[]time.Duration{3 * year, -time.Minute}, 1},
	} {
		if got := len(oldRows(rows(c.ages...), now, year)); got != c.old {
			t.Errorf("%v: %d are old, want %d", c.ages, got, c.old)
		}
	}
	if tentative := []storage.Row{{WallMS: 1}}; len(oldRows(tentative, now, year)) > 0 {
		t.Error("a tentative one is old")
	}
}
