package cards

import (
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/meeting/card"
	"tertulia/internal/view/cardview"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/drawtest"
	"tertulia/ui/internal/sheetstest"
)

func TestCardClockRunsOneTimerOnlyWhileVisible(t *testing.T) {
	s := sheetstest.New(t, locale.English)
	now, hidden := time.UnixMilli(1e12), false
	host := *s.Host
	host.Calls = &present.Calls{Now: func() time.Time { return now }}
	d := New(&host, s.Node, &s.Shown, s.Session.Send)
	var timers []func()
	d.later, d.Hidden = func(_ time.Duration, do func()) { timers = append(timers, do) }, func() bool { return hidden }
	speaking := &cardview.View{ID: "c", Items: []cardview.Item{{Text: "Ana", EndsMS: now.Add(time.Minute).UnixMilli()}}}
	s.Shown.Cards.Docked = []*cardview.View{speaking}
	d.Update()
	d.LocalState(speaking)
	pass := func(by time.Duration, clock string, want int) {
		t.Helper()
		now = now.Add(by)
		due := timers
		timers = nil
		for _, do := range due {
			do()
		}
		if words := drawtest.WordsIn(d.Bar.Line); len(due) != 1 || len(timers) != want || d.Bar.clock != clock || !strings.Contains(words, clock) {
			t.Fatalf("%d timers made %d, and the bar says %q; want %d and %q", len(due), len(timers), words, want, clock)
		}
	}
	pass(time.Second, "0:59", 1)
	pass(time.Minute, "+0:01", 1)
	hidden = true
	pass(time.Second, "+0:02", 0)
	hidden = false
	d.Redraw()
	pass(maxOvertime, "", 0)
}

func TestRefusalNoticeExpires(t *testing.T) {
	s := sheetstest.New(t, locale.English)
	d, expire := New(s.Host, s.Node, &s.Shown, s.Session.Send), func() {}
	d.later = func(_ time.Duration, do func()) { expire = do }
	if d.Refused(card.ErrLate); !d.Notice.Root.Visible() {
		t.Fatal("nothing is said")
	}
	if expire(); d.Notice.Root.Visible() {
		t.Error("the refusal stays over the cards")
	}
}

func TestAVoteGoesToTheBallotThatTheUserHasChosen(t *testing.T) {
	s := sheetstest.New(t, locale.English)
	v := &cardview.View{ID: "c", Ballots: []cardview.Ballot{{}, {For: "Dora"}}}
	s.Shown.Cards.ByID = map[string]*cardview.View{"c": v}
	var givers []string
	d, pass := New(s.Host, s.Node, &s.Shown, func(m chat.Draft) bool { givers = append(givers, m.Move.For); return true }), func() {}
	d.later = func(_ time.Duration, do func()) { pass = do }
	vote := &cardview.Action{Do: chat.DoVote, Choices: []int{1}}
	d.do(v, vote)
	pass()
	d.do(v, vote)
	d.showBallot(v, 1)
	d.do(v, vote)
	if got := strings.Join(givers, ","); got != ",,Dora" {
		t.Errorf("the ballots were cast for %q", got)
	}
}
