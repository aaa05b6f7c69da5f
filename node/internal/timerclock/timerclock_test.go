package timerclock

import (
	"testing"
	"testing/synctest"
	"time"

	"tertulia/internal/wallclock"
)

const day, year = 24 * time.Hour, 365 * 24 * time.Hour

// run is one start of a node, a day after the previous one.
type run struct {
	wrongBy time.Duration
	peers   []time.Duration // how wrong the date of each peer is
	want    time.Duration   // timer time since the previous run
}

func TestElapsedTimeAcrossRestartsToleratesWrongSystemDate(t *testing.T) {
	right := []time.Duration{0}
	for name, runs := range map[string][]run{
		"right":               {{0, nil, day}, {0, right, day}},
		"behind, alone":       {{-year, nil, 0}, {0, nil, 2 * day}, {0, nil, day}},
		"behind twice":        {{-year, nil, 0}, {-2 * year, nil, 0}, {0, nil, 3 * day}},
		"behind, with a peer": {{-year, right, day}, {0, nil, day}},
		"slightly behind":     {{-time.Hour, right, day - time.Hour}, {0, nil, day}},
		"ahead, alone":        {{year, nil, year + day}, {0, nil, 0}, {0, nil, day}},
		"ahead, with a peer":  {{year, right, year + day}, {0, nil, day}},
		"ahead, then behind":  {{year, nil, year + day}, {0, nil, 0}, {-year, nil, 0}, {0, nil, 2 * day}},
		"the peer is ahead":   {{0, []time.Duration{year}, day}, {0, nil, day}},
		"the peer is behind":  {{0, []time.Duration{-year}, day}, {0, nil, day}},
		"behind, with a peer that is two days ahead": {{-year, []time.Duration{2 * day}, 3 * day}, {0, nil, 0}},
		"one of two is wrong":                        {{0, []time.Duration{time.Hour, 0}, day}, {0, nil, day}},
	} {
		synctest.Test(t, func(t *testing.T) {
			saved := New(time.Now, State{}).Read().State
			for i, r := range runs {
				time.Sleep(day)
				c := New(wallclock.Clock{Offset: r.wrongBy}.Now, saved)
				var ahead []time.Duration
				for _, peer := range r.peers {
					ahead = append(ahead, peer-r.wrongBy)
				}
				c.Compare(ahead)
				if got := time.Duration(c.Read().Time-saved.Time) * time.Millisecond; got != r.want {
					t.Errorf("%s, run %d: %s have passed, want %s", name, i, got, r.want)
				}
				saved = c.Read().State
			}
		})
	}
}

func TestDeadlineIgnoresClockJumpUntilPeersConfirmIt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var offset time.Duration
		c := New(func() time.Time { return time.Now().Add(offset) }, State{})
		c.Compare([]time.Duration{0})
		deadline := c.Read().After(day)
		offset = year
		c.Compare([]time.Duration{-year})
		time.Sleep(time.Hour)
		if left := c.Read().Until(deadline); left != day-time.Hour {
			t.Errorf("%s are left by an unconfirmed date", left)
		}
		c.Compare([]time.Duration{0})
		if left := c.Read().Until(deadline); left != catchUpTime {
			t.Errorf("%s are left before the node has caught up", left)
		}
		time.Sleep(catchUpTime)
		if left := c.Read().Until(deadline); left > 0 {
			t.Errorf("%s are left after a confirmed year", left)
		}
	})
}

func TestCorrectingSystemDateDoesNotShortenNewTimer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		saved := New(time.Now, State{}).Read().State
		time.Sleep(day)
		behind := New(wallclock.Clock{Offset: -year}.Now, saved)
		start := behind.StartTime()
		if passed := New(time.Now, behind.Read().State).Read().Time - start; passed != 0 {
			t.Errorf("%d ms have passed", passed)
		}
	})
}

func TestRestartsWithDifferentPastDatesDoNotInflateElapsedTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		saved := New(time.Now, State{}).Read().State
		slow := New(wallclock.Clock{Offset: -10 * day}.Now, saved)
		start := slow.StartTime()
		slow.Compare([]time.Duration{10 * day})
		saved = slow.Read().State
		time.Sleep(time.Hour)
		saved = New(wallclock.Clock{Offset: -year}.Now, saved).Read().State
		passed := time.Duration(New(time.Now, saved).Read().Time-start) * time.Millisecond
		if passed != time.Hour {
			t.Errorf("%s have passed, want an hour", passed)
		}
	})
}
