package cards

import (
	"slices"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/test"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/view/cardview"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/drawtest"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheetstest"
)

func TestVoteCountdownAndSpeakerClockShareBarAndTimer(t *testing.T) {
	s := sheetstest.New(t, locale.English)
	now, host := time.UnixMilli(1e12), *s.Host
	host.Calls = &present.Calls{Now: func() time.Time { return now }}
	d := New(&host, s.Node, &s.Shown, s.Session.Send)
	timers := map[time.Duration][]func(){}
	d.later = func(wait time.Duration, do func()) { timers[wait] = append(timers[wait], do) }
	pass := func(by time.Duration, want ...string) {
		t.Helper()
		due := timers[by]
		if len(timers) != 1 || len(due) != 1 {
			t.Fatalf("the timers are %v, want one of %v", timers, by)
		}
		clear(timers)
		now = now.Add(by)
		due[0]()
		for _, text := range want {
			if words := drawtest.WordsIn(d.Bar.Line); !strings.Contains(words, text) {
				t.Errorf("the bar says %q, without %q", words, text)
			}
		}
	}
	vote := &cardview.View{ID: "v", Title: "Fee", Due: true, ClosesMS: now.Add(time.Hour + cardview.Countdown).UnixMilli()}
	s.Shown.Cards.Docked = []*cardview.View{vote}
	d.Update()
	d.Update()
	pass(time.Hour, "10:00")

	s.Shown.Cards.Docked = []*cardview.View{vote, {ID: "s", Items: []cardview.Item{{Text: "Ana", EndsMS: now.UnixMilli() + 30400}}}}
	d.Update()
	d.Bar.Line.Resize(fyne.NewSize(600, 40))
	face := newWidget(d, nil, vote, false)
	face.Resize(fyne.NewSize(400, 100))
	drawn, first := face.drawn, test.WidgetRenderer(d.Bar.Line).Objects()[0]
	pass(time.Second, "Fee", "9:59", "Ana is speaking", "0:29")
	if face.set(vote); !strings.Contains(drawtest.WordsIn(face), "9:59") {
		t.Errorf("the card says %q", drawtest.WordsIn(face))
	}
	if face.drawn != drawn || test.WidgetRenderer(d.Bar.Line).Objects()[0] != first {
		t.Error("a second draws more than the clocks anew")
	}
}

func severalAnswers(voters int) *cardview.View {
	c := chat.Card{CardSpec: chat.CardSpec{Type: chat.CardPoll, Several: true}, Voted: voters, Items: []chat.CardItem{{Text: "Monday"}, {Text: "Friday"}}}
	c.Items[0].Count, c.Items[0].People = voters, slices.Repeat([]chat.Person{{Name: "Maximiliana"}}, voters)
	return cardview.Of(&c, cardview.Reader{Lang: locale.English, Plays: true})
}

func TestAnOpenPollKeepsItsHeightAsVotesArrive(t *testing.T) {
	sheetstest.New(t, locale.English)
	for _, voters := range []int{1, 30} {
		if got, want := Draw(severalAnswers(voters), Width(), LocalState{}).Y, Draw(severalAnswers(0), Width(), LocalState{}).Y; got != want {
			t.Errorf("with %d votes it is %v high, and %v without", voters, got, want)
		}
	}
}

func TestTickedBoxIsFilledOnlyAfterVoteIsCast(t *testing.T) {
	sheetstest.New(t, locale.English)
	for _, voted := range []bool{false, true} {
		v := severalAnswers(1)
		v.Items[0].Chosen = voted
		filled := slices.ContainsFunc(Draw(v, Width(), LocalState{ticks: 1}).Objects, func(o fyne.CanvasObject) bool {
			r, is := o.(*canvas.Rectangle)
			return is && r.Size().Width == sizeMark && r.FillColor == theme.Color(theme.ColorNamePrimary)
		})
		if filled != voted {
			t.Errorf("voted: %t, filled: %t", voted, filled)
		}
	}
}

func TestNoLineIsLeftBlankBelowTheOptionsOfAnOpenPoll(t *testing.T) {
	sheetstest.New(t, locale.English)
	v := severalAnswers(0)
	if high, most := Draw(v, Width(), LocalState{}).Spots[0].Size.Height, 2*kit.TextHeight(kit.TextSizeBody); high > most {
		t.Errorf("an option is %v high, want at most %v", high, most)
	}
}
