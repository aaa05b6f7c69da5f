package cards

import (
	"reflect"
	"strings"
	"testing"

	"tertulia/chat"
)

func agenda() chat.Card {
	return cardOf("a", chat.CardAgenda, chat.CardItem{ID: "w", Number: 1, Text: "Welcome"}, chat.CardItem{ID: "b", Number: 2, Text: "Building"},
		chat.CardItem{ID: "m", Parent: "b", Text: "Roof\nFor 9,000."})
}

func board() chat.Card {
	c := cardOf("e", chat.CardElection, chat.CardItem{ID: "1", Text: "Eva"}, chat.CardItem{ID: "2", Text: "Flo"}, chat.CardItem{ID: "3", Text: "Abstain"})
	c.Options, c.Seats, c.Roll, c.Tally = []string{"Eva", "Flo"}, 1, &chat.Roll{}, &chat.Tally{}
	return c
}

func TestCardFlagAfterTitleIsParsedAndMalformedOrMisplacedFlagIsRejected(t *testing.T) {
	a, err := shelf{}.run(t, watch(), `/decide New robes? --majority=absolute --tellers="Bo Li, Cy" | Ana`)
	if err != nil || a.Draft.Card.Majority != chat.MajorityAbsolute || strings.TrimSpace(a.Draft.Card.Title) != "New robes?" || !reflect.DeepEqual(a.Draft.Card.Tellers, []string{"Bo Li", "Cy"}) {
		t.Errorf("%+v, %v", a.Draft, err)
	}
	for _, line := range []string{"/decide Robes? --majority absolute", "/elect Board --seats=two | A", "/poll T | a --several | b"} {
		if _, err := (shelf{}).run(t, watch(), line); chat.CodeOf(err) != chat.CodeInvalid {
			t.Errorf("%s: %v", line, err)
		}
	}
}

func TestMeetingCommandsResolveTargetCardAndItem(t *testing.T) {
	other := agenda()
	other.ID, other.Unofficial = "x", true
	s := shelf{agenda(), other, board()}
	for line, want := range map[string]chat.Draft{
		"/close":             {ReplyTo: "e", Move: &chat.Move{Do: chat.DoClose}},
		"/vote 3 | Dora":     {ReplyTo: "e", Move: &chat.Move{Do: chat.DoVote, Abstain: true, For: "Dora"}},
		"/begin 2":           {ReplyTo: "a", Move: &chat.Move{Do: chat.DoBegin, Item: "b"}},
		"/show #e":           {ReplyTo: "a", Move: &chat.Move{Do: chat.DoShow, Item: "e"}},
		"/revise 2.1 Attic":  {ReplyTo: "a", Move: &chat.Move{Do: chat.DoRevise, Item: "m", Text: "Attic\nFor 9,000."}},
		"/tally #e 2 1 of 3": {ReplyTo: "e", Move: &chat.Move{Do: chat.DoTally, Totals: []chat.Weight{2 * chat.OneVote, chat.OneVote}, Cast: 3 * chat.OneVote}},
	} {
		want.Kind = chat.KindMove
		if a, err := s.run(t, watch(), line); err != nil || !reflect.DeepEqual(a.Draft, &want) {
			t.Errorf("%s: %+v, %v", line, a.Draft, err)
		}
	}
	for line, want := range map[string]chat.Code{
		"/begin 3": chat.CodeNotFound, "/present": chat.CodeNotFound, "/roll .": chat.CodeInvalid, "/tally 1 2 0": chat.CodeNotFound, "/runoff #e": chat.CodeNotFound,
		"/void": chat.CodeInvalid, "/enrol Ana=0": chat.CodeInvalid, "/tally #e 1,5 2": chat.CodeInvalid, "/vote 1 |": chat.CodeInvalid,
	} {
		if _, err := s.run(t, watch(), line); chat.CodeOf(err) != want {
			t.Errorf("%s: %v", line, err)
		}
	}
}

func TestCardWatchPrintsAgendaChangesTalliesAndVoidedVotes(t *testing.T) {
	w, a, e := watch(), agenda(), board()
	e.Tally.Tellers = []chat.Teller{{Person: chat.Person{Name: "Bo"}}}
	moved(w, a)
	moved(w, e)
	told := func(c chat.Card, want string, lines int) {
		t.Helper()
		if news := moved(w, c); len(news) != 1 || len(news[0].Words) != lines || !strings.Contains(strings.Join(news[0].Words, "\n"), want) {
			t.Errorf("want %q in %d lines: %+v", want, lines, news)
		}
	}
	a.Items[1].Now = true
	told(a, "2. Building ← now", 2)
	e.Tally.Entered, e.Tally.Cast, e.Items[0].Weight = true, 7*chat.OneVote, 7*chat.OneVote
	told(e, "1. Eva — 7", 8)
	e.Closed, e.State, e.Tally.Elected = true, chat.Final, []int{1}
	told(e, "Elected: Eva · Counted on paper", 4)
	e.Verdict, e.Tally.VoidReason = chat.Voided, "Miscounted"
	told(e, "Miscounted", 1)
}

func TestAnElectionHidesItsCountsUnlessItIsLive(t *testing.T) {
	prepared := agenda()
	prepared.Items = append(prepared.Items, chat.CardItem{ID: "x", Parent: "b", Point: chat.PointElection, Text: "Board\nEva"})
	for line, hidden := range map[string]bool{"/elect Board | Eva": true, "/elect --live Board | Eva": false, "/put 2.2": true, "/put 2.2 --live": false, "/put 2.1": false} {
		if a, err := (shelf{prepared}).run(t, watch(), line); err != nil || a.Draft.Card.HideCounts != hidden || a.Draft.Card.HideNames != hidden {
			t.Errorf("%s: %+v, %v", line, a.Draft, err)
		}
	}
}

func TestARepeatedVoteKeepsItsMajorityAndItsExclusions(t *testing.T) {
	voided := board()
	voided.Type, voided.Draft, voided.Closed, voided.Verdict = chat.CardMotion, "m", true, chat.Voided
	voided.Majority, voided.Excluded = chat.MajorityTwoThirds, []string{"Olek"}
	s := shelf{agenda(), voided}
	a, err := s.run(t, watch(), "/put 2.1")
	if err != nil || a.Draft.Card.Majority != chat.MajorityTwoThirds || len(a.Draft.Card.Excluded) != 1 {
		t.Errorf("%+v, %v", a.Draft, err)
	}
	a, err = s.run(t, watch(), "/put 2.1 --majority=simple --exclude=none")
	if err != nil || a.Draft.Card.Majority != chat.MajoritySimple || len(a.Draft.Card.Excluded) != 0 {
		t.Errorf("%+v, %v", a.Draft, err)
	}
}

func TestPutCommandAcceptsAmendedWordingOnlyForMotions(t *testing.T) {
	s := shelf{agenda()}
	a, err := s.run(t, watch(), "/put 2.1 --majority=simple Dues | Dues are 60 euros. | From May.")
	if err != nil {
		t.Fatal(err)
	}
	if c := a.Draft.Card; c.Title != "Dues" || c.Text != "Dues are 60 euros.\nFrom May." || c.Majority != chat.MajoritySimple {
		t.Errorf("the motion is %+v", c)
	}
	s[0].Items[2].Point = chat.PointElection
	if _, err := s.run(t, watch(), "/put 2.1 Board | Eva"); chat.CodeOf(err) != chat.CodeInvalid {
		t.Errorf("an election with another wording: %v", err)
	}
}

func TestChairSeesEachEnteredBallot(t *testing.T) {
	w, election := watch(), board()
	q := chat.CardQuery{IDs: []string{election.ID}}
	w.Take(q, []chat.Card{election})
	election.Voted = 2
	election.Tally = &chat.Tally{
		Deviceless: []chat.Ballot{{For: "Dora", Choices: []int{2}, ByChair: true}},
		Enterable:  []chat.Ballot{{For: "Gil", Abstained: true, ByChair: true}, {For: "Hana"}},
	}
	printed := strings.Join(w.Take(q, []chat.Card{election})[0].Words, "\n")
	if !strings.HasSuffix(printed, "  Entered for Dora: Flo\n  Entered for Gil: Abstain") {
		t.Errorf("the chair reads:\n%s", printed)
	}
}

func TestOnlyTheChairIsToldOfARaisedHand(t *testing.T) {
	for _, isChair := range []bool{true, false} {
		w, list := watch(), cardOf("s", chat.CardSpeakers)
		list.Chair = isChair
		q := chat.CardQuery{IDs: []string{list.ID}}
		w.Take(q, []chat.Card{list})
		list.Items = []chat.CardItem{{ID: "b", By: chat.Person{Name: "Bo"}}}
		printed := strings.Join(w.Take(q, []chat.Card{list})[0].Words, "\n")
		if strings.Contains(printed, "1 hand") != isChair {
			t.Errorf("the reader is the chair: %t, and reads %q", isChair, printed)
		}
	}
}
