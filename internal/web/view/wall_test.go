package view

import (
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/view/cardview"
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

func TestOnlyAnAdministratorsDecisionIsTheWalls(t *testing.T) {
	decision := chat.CardSpec{Type: chat.CardPoll, Title: "Pay Eve?", Majority: chat.MajoritySimple}
	eve, r := chat.Person{Name: "Eve"}, cardview.Reader{Lang: locale.English}
	cards := []chat.Card{
		{ID: "own", CardSpec: decision, Author: eve, Unofficial: true, Closed: true, Verdict: chat.Carried},
		{ID: "official", CardSpec: decision},
		{ID: "poll", CardSpec: chat.CardSpec{Type: chat.CardPoll}, Author: eve, Unofficial: true},
	}
	var w Wall
	if w.SetCards(cards[:1], &Results{}, r); w.Poll != nil || len(w.Lists) != 1 || w.Lists[0].Verdict != "" || w.Lists[0].Items[0].Text != "Eve: Pay Eve?" {
		t.Errorf("the wall has the poll %+v and the lists %+v", w.Poll, w.Lists)
	}
	var results Results
	shows := func(when, want string) {
		t.Helper()
		if w.SetCards(cards, &results, r); w.Poll.ID != want {
			t.Errorf("%s, the wall shows %s, want %s", when, w.Poll.ID, want)
		}
	}
	shows("while the decision is open", "official")
	cards[1].Closed = true
	shows("after its close", "official")
	cards[2].Closed = true
	shows("after the close of Eve's poll", "official")
	cards[2].Closed, r.Now = false, r.Now.Add(resultTime)
	if shows("a minute later", "poll"); w.Poll.Kind != "Poll · Eve" {
		t.Errorf("Eve's poll is headed %q", w.Poll.Kind)
	}
}
