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
		"right":                                      {{0, nil, day}, {0, right, day}},
		"behind, alone":                              {{-year, nil, 0}, {0, nil, 2 * day}, {0, nil, day}},
		"behind twice":                               {{-year, nil, 0}, {-2 * year, nil, 0}, {0, nil, 3 * day}},
		"behind, with a peer":                        {{-year, right, day}, {0, nil, day}},
		"behind, and then only five days behind":     {{0, nil, day}, {0, nil, day}, {0, nil, day}, {0, nil, day}, {-year, right, day}, {-5 * day, nil, 0}},
		"slightly behind":                            {{-time.Hour, right, day - time.Hour}, {0, nil, day + time.Hour}},
		"ahead, alone":                               {{year, nil, year + day}, {0, nil, 0}, {0, nil, day}},
		"ahead, with a peer":                         {{year, right, year + day}, {0, nil, day}},
		"ahead, then behind":                         {{year, nil, year + day}, {0, nil, 0}, {-year, nil, 0}, {0, nil, 2 * day}},
		"the peer is ahead":                          {{0, []time.Duration{year}, day}, {0, nil, day}},
		"the peer is slightly ahead":                 {{0, []time.Duration{time.Hour}, day}, {0, nil, day}},
		"as far behind as a peer was":                {{0, []time.Duration{-year}, day}, {-year, nil, day}, {0, nil, day}},
		"the peer is behind":                         {{0, []time.Duration{-year}, day}, {0, nil, day}},
		"behind, with a peer that is two days ahead": {{-year, []time.Duration{2 * day}, 3 * day}, {0, nil, 0}},
		"two of three are wrong in different ways":   {{0, []time.Duration{-year, time.Hour, 0}, day}, {0, nil, day}},
		"two of three agree on another date":         {{-time.Hour, []time.Duration{0, -time.Hour, 0}, day - time.Hour}, {0, nil, day + time.Hour}},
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

func TestCorrectingASlowDateAfterAShortOutageDoesNotAdvanceTimers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		saved := New(time.Now, State{}).Read().State
		time.Sleep(30 * time.Second)
		offset := -3 * time.Hour
		c := New(func() time.Time { return time.Now().Add(offset) }, saved)
		started := c.StartTime()
		c.Compare([]time.Duration{3 * time.Hour})
		offset = 0
		if passed := c.Read().Time - started; passed != 0 {
			t.Errorf("%d ms have passed", passed)
		}
	})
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

func TestTimerSurvivesTheCorrectionOfADateThatWasAheadAndThenBehind(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		saved := New(time.Now, State{}).Read().State
		time.Sleep(day)
		ahead := New(wallclock.Clock{Offset: year}.Now, saved).Read().State
		time.Sleep(day)
		behind := New(wallclock.Clock{Offset: -year}.Now, ahead)
		start := behind.StartTime()
		if passed := New(time.Now, behind.Read().State).Read().Time - start; passed != 0 {
			t.Errorf("%d ms have passed", passed)
		}
	})
}

func TestTimerStartedOnSlowDateSurvivesItsCorrection(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		slow := New(wallclock.Clock{Offset: -time.Hour}.Now, State{})
		slow.Compare([]time.Duration{time.Hour})
		start := slow.StartTime()
		if passed := New(time.Now, slow.Read().State).Read().Time - start; passed != 0 {
			t.Errorf("%d ms have passed", passed)
		}
	})
}

func TestDateThatWentBackIsTrustedOnceItHasKeptTime(t *testing.T) {
	for name, test := range map[string]struct {
		wrongBy []time.Duration // in the runs before the timer starts, which are a day apart
		want    time.Duration
	}{
		"it was ahead":                  {[]time.Duration{10 * day, 0, 0}, 40 * day},
		"it is before the first run":    {[]time.Duration{-year, -year}, 0},
		"it has not survived a restart": {[]time.Duration{0, 0, 0, -2 * day}, 0},
	} {
		synctest.Test(t, func(t *testing.T) {
			c := New(time.Now, State{})
			for _, wrongBy := range test.wrongBy {
				saved := c.Read().State
				time.Sleep(day)
				c = New(wallclock.Clock{Offset: wrongBy}.Now, saved)
			}
			start := c.StartTime()
			saved := c.Read().State
			time.Sleep(40 * day)
			passed := time.Duration(New(time.Now, saved).Read().Time-start) * time.Millisecond
			if passed != test.want {
				t.Errorf("%s: %s have passed, want %s", name, passed, test.want)
			}
		})
	}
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
