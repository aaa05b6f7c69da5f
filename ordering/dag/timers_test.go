package dag

import (
	"testing"

	"tertulia/ordering"
)

func (a *author) setTimer(seconds uint32) {
	a.t.Helper()
	a.hear(a.deciding(ordering.Decision{Deed: ordering.SetTimer, Seconds: seconds}))
}

// wantTimers checks the room's current timer and the timer of each message, at all authors.
func wantTimers(t *testing.T, current uint32, messages map[*ordering.Entry]uint32, all ...*author) {
	t.Helper()
	meet(all...)
	for _, a := range all {
		if got, _ := a.g.Timers(); got != current {
			t.Errorf("the room's timer is %d, want %d", got, current)
		}
		for e, want := range messages {
			if got := a.g.TimerOf(e.Ref()).Seconds; got != want {
				t.Errorf("the timer of %s is %d, want %d", e.ID(), got, want)
			}
		}
	}
}

func TestMessageTimerComesFromItsCausalPast(t *testing.T) {
	_, ana, bob, eva := trio(t)
	eva.setTimer(60) // she is no administrator
	ana.setTimer(ordering.MinTimer - 1)
	ana.setTimer(ordering.MaxTimer + 1)
	wantTimers(t, 0, nil, ana, bob, eva)

	before := last(ana.say(1))
	ana.setTimer(60)
	unaware := last(bob.say(5))
	meet(ana, bob, eva)
	during := last(bob.say(1))
	ana.setTimer(0)
	after := last(ana.say(1))
	wantTimers(t, 0, map[*ordering.Entry]uint32{before: 0, unaware: 0, during: 60, after: 0}, ana, bob, eva)
	if unseen := eva.g.TimerOf(during.Ref()).Unseen; len(unseen) != 1 || unseen[0].Seconds != 0 {
		t.Errorf("the unseen decisions are %v", unseen)
	}
}

func TestLongestOfConcurrentDisappearingTimersWinsUntilNextChange(t *testing.T) {
	for _, c := range [][3]uint32{{60, 3600, 3600}, {3600, 60, 3600}, {60, 0, 0}, {0, 60, 0}} {
		_, ana, bob, eva := trio(t)
		ana.decide(ordering.Appoint, bob)
		meet(ana, bob, eva)
		ana.setTimer(c[0])
		bob.setTimer(c[1])
		meet(ana, bob, eva)
		said := map[*ordering.Entry]uint32{last(eva.say(1)): c[2]}
		wantTimers(t, c[2], said, ana, bob, eva)
		bob.setTimer(10)
		wantTimers(t, 10, said, ana, bob, eva)
	}
}

func TestMessageKeepsTheTimerThatItsAuthorSawAlthoughThatIsOverruled(t *testing.T) {
	for _, c := range [][2]uint32{{0, 60}, {60, 0}} {
		_, ana, bob, eva := trio(t)
		ana.decide(ordering.Appoint, bob)
		ana.setTimer(c[0])
		meet(ana, bob, eva)
		ana.decide(ordering.Withdraw, bob)
		bob.setTimer(c[1])
		wantTimers(t, c[0], map[*ordering.Entry]uint32{last(bob.say(1)): c[1]}, ana, bob, eva)
	}
}

// Earlier versions do not count timers, and must agree on which other decisions have an effect.
func TestTimerChangesDoNotExhaustDecisionQuota(t *testing.T) {
	_, ana, bob, _ := trio(t)
	for range maxDecisions {
		ana.setTimer(60)
	}
	ana.decide(ordering.Appoint, bob)
	ana.wantAdmins(t, ana, bob)
}
