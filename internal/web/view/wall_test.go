package view

import (
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/view/cardview"
)

func TestProjectorShowsResultUntilTimeoutOrNextPoll(t *testing.T) {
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

func TestProjectorListShowsCountOfOmittedItems(t *testing.T) {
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

func TestProjectorFeaturesOnlyOfficialDecisions(t *testing.T) {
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

func TestProjectorShowsCurrentAgendaItemOrCardChosenByChair(t *testing.T) {
	cards := []chat.Card{
		{ID: "agenda", CardSpec: chat.CardSpec{Type: chat.CardAgenda}, Items: []chat.CardItem{
			{ID: "1", Number: 1, Text: "Roof", Now: true}, {ID: "draft", Parent: "1", Text: "Mend it\nWith slate."}, {ID: "2", Number: 2, Text: "Other"},
		}},
		{ID: "roll", CardSpec: chat.CardSpec{Type: chat.CardRoll}, Roll: &chat.Roll{}},
	}
	shows := func(chosen, topic, want string) {
		t.Helper()
		var w Wall
		cards[0].Shown = chosen
		if w.SetCards(cards, &Results{}, cardview.Reader{Lang: locale.English}); w.Topic != topic || w.Poll.ID != want {
			t.Errorf("with %q chosen, the wall shows %s under %q, want %s", chosen, w.Poll.ID, w.Topic, want)
		}
	}
	shows("", "1. Roof", "draft")
	shows("roll", "1. Roof", "roll")
	shows("draft", "1. Roof", "draft")
	shows("old", "1. Roof", "draft")
	if id := MissingCard(cards); id != "old" {
		t.Errorf("the missing card is %q", id)
	}
	cards[0].Items[1].Card = "vote"
	cards = append(cards, chat.Card{ID: "vote", CardSpec: chat.CardSpec{Type: chat.CardMotion}, Topic: "1. Roof", Closed: true, Verdict: chat.Carried, Roll: &chat.Roll{}, Tally: &chat.Tally{}, Items: make([]chat.CardItem, 3)})
	shows("draft", "1. Roof", "vote")
	shows("", "1. Roof", "vote")
	cards[0].Items[0].Now, cards[0].Items[2].Now = false, true
	shows("", "2. Other", "agenda")
}

func TestProjectorShowsEachStageOfMeetingFromStartToEnd(t *testing.T) {
	cards := []chat.Card{{ID: "agenda", CardSpec: chat.CardSpec{Type: chat.CardAgenda}, Items: []chat.CardItem{
		{ID: "1", Number: 1, Text: "Roof", Point: chat.PointItem},
		{ID: "proposal", Parent: "1", Text: "Sell it", Point: chat.PointMotion, Proposed: true},
		{ID: "motion", Parent: "1", Text: "Mend it\nWith slate.", Point: chat.PointMotion},
		{ID: "amendment", Parent: "motion", Text: "Tiles\nUse tiles.", Point: chat.PointAmendment},
		{ID: "spam", Parent: "motion", Text: "Spam", Point: chat.PointAmendment, Proposed: true},
		{ID: "2", Number: 2, Text: "Board", Point: chat.PointItem},
		{ID: "board", Parent: "2", Text: "Board\nAna\nBo", Point: chat.PointElection, Seats: 1},
	}}}
	points, r := cards[0].Items, cardview.Reader{Lang: locale.English, Now: time.Unix(1e9, 0)}
	var w Wall
	var results Results
	shows := func(want string, items, lists int) {
		t.Helper()
		if w.SetCards(cards, &results, r); w.Poll == nil || w.Poll.ID != want || len(w.Poll.Items) != items || len(w.Lists) != lists || w.Early != (want == "agenda") {
			t.Fatalf("the wall %+v shows %+v, want %s", w, w.Poll, want)
		}
	}
	vote := func(id string, point int) {
		points[point].Card = id
		cards = append(cards, chat.Card{ID: id, CardSpec: chat.CardSpec{Type: chat.CardMotion}, Topic: "1. Roof", Roll: &chat.Roll{}, Tally: &chat.Tally{}, Items: make([]chat.CardItem, 3)})
		shows(id, 3, 0)
		cards[len(cards)-1].Closed, cards[len(cards)-1].Verdict = true, chat.Carried
		shows(id, 3, 0)
	}
	shows("agenda", 5, 0)
	points[0].Now, points[0].Time = true, r.Now
	if shows("motion", 1, 0); w.Poll.Text != "With slate." || w.Poll.Items[0].Text != "Tiles: Use tiles." || w.Poll.Items[0].Heading != "Amendment" {
		t.Errorf("the motion is %+v", w.Poll)
	}
	vote("first", 3)
	r.Now = r.Now.Add(resultTime)
	shows("motion", 1, 1)
	vote("second", 2)
	points[0].Now, points[5].Now = false, true
	shows("board", 2, 0)

	cards = append(cards, chat.Card{CardSpec: chat.CardSpec{Type: chat.CardSpeakers}})
	cards[0].Closed, cards[0].ClosedAt = true, r.Now
	if shows("ended", 0, 0); !results.Expires().Equal(r.Now.Add(endedTime)) {
		t.Errorf("the notice expires at %v", results.Expires())
	}
	cards = append(cards, chat.Card{ID: "later", CardSpec: chat.CardSpec{Type: chat.CardPoll}, Time: r.Now.Add(time.Second)})
	shows("later", 0, 0)
	r.Now = r.Now.Add(endedTime)
	shows("later", 0, 1)
}
