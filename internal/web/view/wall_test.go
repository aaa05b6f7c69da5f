package view

import (
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/cardview"
	"tertulia/internal/locale"
)

func TestAResultStandsBeforeAnOpenPollForAMinuteOrUntilAnotherOpens(t *testing.T) {
	poll := func(id string) chat.Card { return chat.Card{ID: id, CardSpec: chat.CardSpec{Type: chat.CardPoll}} }
	cards, now := []chat.Card{poll("old"), poll("first")}, time.Unix(1e9, 0)
	var results Results
	shows := func(after time.Duration, want string, waits bool) {
		t.Helper()
		var w Wall
		now = now.Add(after)
		if w.SetCards(cards, &results, cardview.Reader{Now: now}); w.Poll.ID != want || results.Until.IsZero() == waits {
			t.Fatalf("the wall shows %s until %v, want %s", w.Poll.ID, results.Until, want)
		}
	}
	shows(0, "first", false)
	cards[1].Closed = true
	shows(time.Hour, "first", true)
	shows(resultTime-time.Second, "first", true)
	shows(time.Second, "old", false)
	cards = append(cards, poll("second"))
	cards[2].Closed = true
	shows(0, "second", true)
	cards = append(cards, poll("third"))
	shows(0, "third", false)
}

func TestAWallSaysHowManyItLeavesOut(t *testing.T) {
	for _, l := range cardview.Lists() {
		for items, want := range map[int]bool{wallLines: false, wallLines + 2: true} {
			var w Wall
			w.SetCards([]chat.Card{{CardSpec: chat.CardSpec{Type: l.Type}, Items: make([]chat.CardItem, items)}}, &Results{}, cardview.Reader{Lang: locale.English})
			if got := w.Lists[0].Items; (got[len(got)-1].Text == "and 2 more") != want {
				t.Errorf("of %d, %s has %+v", items, l.Type, got)
			}
		}
	}
}
