package card

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/ordering"
)

func person(i int) Voter {
	return Voter{Key: ordering.PersonKey{byte(i), byte(i >> 8), 1}, Name: fmt.Sprint("P", i)}
}

// opened returns a card of person 0.
func opened(t testing.TB, o Opening) *Board {
	t.Helper()
	o.Title = "Title"
	b := New("id", person(0).Key)
	m, err := o.Move()
	if err == nil {
		err = b.Play(Played{Move: Decode(m.Encode()), By: person(0), Index: 1})
	}
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func (b *Board) by(i int, m Move) error { return b.Play(Played{Move: m, By: person(i)}) }

func (b *Board) shownTo(i int) chat.Card {
	c, _ := b.Show(Reader{Key: person(i).Key, Names: true})
	return c
}

// list tells the items of a card in a line.
func (b *Board) list() string {
	var all []string
	for _, item := range b.shownTo(1).Items {
		text := item.Text + item.By.Name
		if item.Text != "" {
			text = fmt.Sprint(item.Text, item.Count)
		}
		all = append(all, text+map[bool]string{true: "!"}[item.Now]+map[bool]string{true: "."}[item.Done])
	}
	return strings.Join(all, " ")
}

func vote(counter int64, choices ...int) Move {
	return Move{Do: chat.DoVote, Counter: counter, Choices: choices}
}

var abc = Opening{Type: chat.CardPoll, Options: []string{"a", "b", "c"}}

func TestNewestVoteCountsRegardlessOfArrivalOrder(t *testing.T) {
	b := opened(t, abc)
	for _, step := range []struct {
		by   int
		move Move
		want string
	}{
		{1, vote(5, 1), "a1 b0 c0"},
		{1, vote(7, 2), "a0 b1 c0"},
		{1, vote(6, 3), "a0 b1 c0"}, // it came by another node, and later
		{2, vote(1, 2), "a0 b2 c0"},
		{2, vote(2), "a0 b1 c0"},
		{2, Move{Do: chat.DoClose}, "a0 b1 c0"},
		{3, vote(1, 3), "a0 b1 c1"},
		{0, Move{Do: chat.DoClose}, "a0 b1 c1"},
		{3, vote(2, 1), "a0 b1 c1"},
	} {
		if _ = b.by(step.by, step.move); b.list() != step.want {
			t.Fatalf("after %+v of %d: %s, want %s", step.move, step.by, b.list(), step.want)
		}
	}
	if c := b.shownTo(3); !c.Late || !c.Closed || c.State != chat.Tentative || c.Voted != 2 || b.shownTo(1).Late {
		t.Errorf("it ends as %+v", c)
	}
}

func TestAMalformedMoveChangesNothing(t *testing.T) {
	b := opened(t, abc)
	_ = b.by(0, vote(1, 1))
	before := b.shownTo(0)
	for _, text := range []string{
		``, `null`, `[]`, `{"do":"vote","n":2,"choices":[0]}`, `{"do":"vote","n":2,"choices":[4]}`, `{"do":"vote","n":2,"choices":[1,2]}`,
		`{"do":"vote","n":2,"choices":[1.5]}`, `{"do":"vote","n":-2,"choices":[2]}`, `{"do":"vote","n":9223372036854775807,"choices":[2]}`,
		`{"do":"vote","choices":[2],"item":"another counter"}`, `{"do":"hand","n":2}`, `{"do":"close"} x`, `{"do":"open"}`,
		`{"do":"open","card":{"type":"poll","title":"again","options":["x","y"]}}`, `{"do":"of a later version"}`,
	} {
		if err := b.by(0, Decode(text)); err == nil || !reflect.DeepEqual(b.shownTo(0), before) {
			t.Errorf("%s: %v, and the card is %+v", text, err, b.shownTo(0))
		}
	}
}

func TestOpeningMustBeValidAndMadeByCardAuthor(t *testing.T) {
	two := []Voter{person(1), person(2)}
	for name, o := range map[string]Opening{
		"no type":                      {},
		"one option":                   {Type: chat.CardPoll, Options: []string{"a"}},
		"an option twice":              {Type: chat.CardPoll, Options: []string{"a", "a"}},
		"an empty option":              {Type: chat.CardPoll, Options: []string{"a", " "}},
		"a long option":                {Type: chat.CardPoll, Options: []string{"a", strings.Repeat("b", chat.MaxOptionText+1)}},
		"an answer beyond":             {Type: chat.CardPoll, Options: abc.Options, Answer: []int{4}},
		"a quorum in a poll":           {Type: chat.CardPoll, Options: abc.Options, Quorum: 1},
		"nobody decides":               {Type: chat.CardPoll, Majority: chat.MajoritySimple},
		"a voter twice":                {Type: chat.CardPoll, Majority: chat.MajoritySimple, Voters: append(two, two[0])},
		"too high a quorum":            {Type: chat.CardPoll, Majority: chat.MajoritySimple, Voters: two, Quorum: 3},
		"an unknown majority":          {Type: chat.CardPoll, Majority: "most", Voters: two},
		"speakers who choose":          {Type: chat.CardSpeakers, Options: abc.Options},
		"a time before the Unix epoch": {Type: chat.CardSpeakers, UntilMS: -1},
	} {
		o.Title = "Title"
		m, err := o.Move()
		if chat.CodeOf(err) != chat.CodeInvalid || m.Opens() != "" || New("id", person(0).Key).by(0, m) == nil {
			t.Errorf("%s: %v", name, err)
		}
	}
	m, err := (&Opening{Type: chat.CardSpeakers, Title: "Title"}).Move()
	if err != nil || New("id", person(0).Key).by(1, m) == nil {
		t.Errorf("somebody else has opened it (%v)", err)
	}
}

func TestADecisionIsCarriedByItsMajorityAndQuorum(t *testing.T) {
	for _, c := range []struct {
		majority               chat.Majority
		quorum, yes, no, other int
		want                   chat.Verdict
	}{
		{chat.MajoritySimple, 0, 2, 1, 5, chat.Carried},
		{chat.MajoritySimple, 0, 2, 2, 0, chat.NotCarried},
		{chat.MajoritySimple, 5, 4, 0, 0, chat.NoQuorum},
		{chat.MajoritySimple, 5, 1, 0, 4, chat.Carried},
		{chat.MajorityTwoThirds, 0, 4, 2, 3, chat.Carried},
		{chat.MajorityTwoThirds, 0, 5, 3, 0, chat.NotCarried},
		{chat.MajorityTwoThirds, 0, 0, 0, 3, chat.NotCarried},
		{chat.MajorityAbsolute, 0, 5, 0, 0, chat.NotCarried},
		{chat.MajorityAbsolute, 0, 6, 4, 0, chat.Carried},
		{chat.MajorityUnanimous, 0, 9, 1, 0, chat.NotCarried},
		{chat.MajorityUnanimous, 0, 1, 0, 9, chat.Carried},
	} {
		o := Opening{Type: chat.CardPoll, Majority: c.majority, Quorum: c.quorum}
		for i := range 10 {
			o.Voters = append(o.Voters, person(i+1))
		}
		b := opened(t, o)
		cast := slices.Concat(slices.Repeat([]int{chat.VoteFor}, c.yes), slices.Repeat([]int{chat.VoteAgainst}, c.no), slices.Repeat([]int{chat.VoteAbstain}, c.other))
		for i, choice := range cast {
			_ = b.by(i+1, vote(1, choice))
		}
		_ = b.by(99, vote(1, chat.VoteFor)) // not on the list
		_ = b.by(0, Move{Do: chat.DoClose})
		if got := b.shownTo(0); got.Verdict != c.want || len(got.Missing) != 10-len(cast) || !got.Barred {
			t.Errorf("%+v: %s, without %d", c, got.Verdict, len(got.Missing))
		}
	}
}

func TestPollCardOmitsHiddenCountsNamesAndAnswer(t *testing.T) {
	b := opened(t, Opening{Type: chat.CardPoll, Options: abc.Options, HideCounts: true, HideNames: true, Answer: []int{2}})
	_ = b.by(1, vote(1, 2))
	if c := b.shownTo(1); b.list() != "a0 b0 c0" || c.Answer != nil || !c.Quiz || !c.Items[1].Chosen || c.Voted != 1 {
		t.Errorf("open, it is %+v", c)
	}
	_ = b.by(0, Move{Do: chat.DoClose})
	if c := b.shownTo(1); b.list() != "a0 b1 c0" || !slices.Equal(c.Answer, []int{2}) || c.Items[1].People != nil {
		t.Errorf("closed, it is %+v", c)
	}
}

func TestHomeNodeMayCloseOnlyTimedCard(t *testing.T) {
	for until, may := range map[int64]bool{0: false, 1: true} {
		b := opened(t, Opening{Type: chat.CardSpeakers, UntilMS: until})
		if err := b.Try(Played{Move: Move{Do: chat.DoClose}, By: person(1), Home: true}); (err == nil) != may || b.Close() != nil {
			t.Errorf("until %d: %v", until, err)
		}
	}
}

func TestSpeakerListKeepsHandRaiseOrderAndOnlyChairReordersIt(t *testing.T) {
	b := opened(t, Opening{Type: chat.CardSpeakers})
	of := func(do chat.Action, i int) Move { return Move{Do: do, Item: person(i).ID()} }
	for _, step := range []struct {
		by   int
		move Move
		want string
	}{
		{1, Move{Do: chat.DoHand, Counter: 1}, "P1"},
		{2, Move{Do: chat.DoHand, Counter: 1}, "P1 P2"},
		{3, Move{Do: chat.DoHand, Counter: 1}, "P1 P2 P3"},
		{1, Move{Do: chat.DoHand, Counter: 2}, "P1 P2 P3"},
		{3, of(chat.DoUp, 3), "P1 P2 P3"},
		{3, of(chat.DoLower, 1), "P1 P2 P3"},
		{0, of(chat.DoUp, 3), "P1 P3 P2"},
		{0, of(chat.DoNext, 1), "P1! P3 P2"},
		{0, of(chat.DoNext, 1), "P1! P3 P2"}, // as two chairs do at once
		{2, Move{Do: chat.DoLower, Counter: 3}, "P1! P3"},
		{2, Move{Do: chat.DoHand, Counter: 2}, "P1! P3"},
		{0, Move{Do: chat.DoNext}, "P3! P1."},
		{3, Move{Do: chat.DoLower, Counter: 2}, "P1. P3."},
	} {
		if _ = b.by(step.by, step.move); b.list() != step.want {
			t.Fatalf("after %+v of %d: %s, want %s", step.move, step.by, b.list(), step.want)
		}
	}
}

func TestQuestionsSortByUpvotesWithAnsweredLast(t *testing.T) {
	b := opened(t, Opening{Type: chat.CardQuestions})
	for _, step := range []struct {
		by         int
		do         chat.Action
		text, want string
	}{
		{1, chat.DoAsk, "x", "x0"},
		{2, chat.DoAsk, "y", "x0 y0"},
		{2, chat.DoAsk, "y", "x0 y0"},
		{3, chat.DoUpvote, "y", "y1 x0"},
		{3, chat.DoUpvote, "y", "y1 x0"},
		{2, chat.DoAnswer, "y", "y1 x0"},
		{0, chat.DoAnswer, "y", "x0 y1."},
		{0, chat.DoReopen, "y", "y1 x0"},
		{3, chat.DoUnvote, "y", "x0 y0"},
		{2, chat.DoRemove, "x", "x0 y0"},
		{1, chat.DoRemove, "x", "y0"},
	} {
		m := Move{Do: step.do, Text: step.text}
		for _, item := range b.shownTo(0).Items {
			if item.Text == step.text && step.do != chat.DoAsk {
				m.Item = item.ID
			}
		}
		if _ = b.by(step.by, m); b.list() != step.want {
			t.Fatalf("after %+v: %s", step, b.list())
		}
	}
}

// anyMove returns a move of any type by one of a few people. Many have no effect.
func anyMove(r *rand.Rand, items []chat.CardItem) Played {
	actions := []chat.Action{
		chat.DoVote, chat.DoVote, chat.DoHand, chat.DoHand, chat.DoLower, chat.DoNext, chat.DoUp, chat.DoTime,
		chat.DoAsk, chat.DoUpvote, chat.DoUpvote, chat.DoUnvote, chat.DoAnswer, chat.DoReopen, chat.DoRemove,
	}
	m := Move{Do: actions[r.IntN(len(actions))], Counter: r.Int64N(20), Choices: r.Perm(4)[:r.IntN(3)], Text: fmt.Sprint(r.IntN(5)), Seconds: r.IntN(99)}
	if len(items) > 0 && r.IntN(4) > 0 {
		m.Item = items[r.IntN(len(items))].ID
	}
	if r.IntN(60) == 0 {
		m.Do = chat.DoClose
	}
	return Played{Move: Decode(m.Encode()), By: person(r.IntN(6)), Admin: r.IntN(5) == 0, Time: time.Unix(r.Int64N(1000), 0)}
}

func TestCardStateDependsOnlyOnFinalMovesAndIsImmutableOnceFinal(t *testing.T) {
	several := abc
	several.Several = true
	cards := []Opening{abc, several, {Type: chat.CardPoll, Majority: chat.MajoritySimple, Voters: []Voter{person(1), person(2), person(3)}}, {Type: chat.CardSpeakers}, {Type: chat.CardQuestions}}
	finals := 0
	for seed := range uint64(300) {
		r := rand.New(rand.NewPCG(seed, 1))
		calm, shaken := opened(t, cards[seed%5]), opened(t, cards[seed%5])
		var result *chat.Card
		for index := range uint64(60) {
			for range r.IntN(5) { // tentative moves, which are taken back
				_ = shaken.Play(anyMove(r, shaken.shownTo(0).Items))
				_ = shaken.Try(anyMove(r, shaken.shownTo(0).Items))
			}
			shaken.Rewind()
			m := anyMove(r, calm.shownTo(0).Items)
			m.Index = index + 2
			_, _ = calm.Play(m), shaken.Play(m)
			c := calm.shownTo(99)
			c.LateVoters = 0 // counts what comes after the result
			if reader := r.IntN(6); !reflect.DeepEqual(calm.shownTo(reader), shaken.shownTo(reader)) {
				t.Fatalf("seed %d: %+v is not %+v", seed, calm.shownTo(reader), shaken.shownTo(reader))
			}
			for _, item := range c.Items {
				if c.Type == chat.CardPoll && (item.Count != len(item.People) || item.Count > c.Voted) {
					t.Fatalf("seed %d: somebody counts twice in %+v", seed, c)
				}
			}
			if result == nil && c.State == chat.Final {
				result = &c
				finals++
			} else if result != nil && !reflect.DeepEqual(*result, c) {
				t.Fatalf("seed %d: %+v has become %+v", seed, result, c)
			}
		}
	}
	if finals < 30 {
		t.Errorf("only %d cards were closed", finals)
	}
}

func FuzzNoMoveBreaksACard(f *testing.F) {
	f.Add(`{"do":"open","card":{"type":"poll","title":"t","options":["a","b"]}}`, `{"do":"vote","choices":[2]}`)
	f.Add(`{"do":"open","card":{"type":"speakers","title":"t"}}`, `{"do":"next"}`)
	f.Fuzz(func(t *testing.T, opening, move string) {
		b, m := New("id", person(0).Key), Decode(opening)
		if opens := b.by(0, m) == nil; opens != (m.Opens() != "") {
			t.Fatalf("it opens: %t, as %q", opens, m.Opens())
		}
		before := b.shownTo(0)
		if b.by(0, Decode(move)) != nil && !reflect.DeepEqual(before, b.shownTo(0)) {
			t.Error("a move without effect has changed the card")
		}
	})
}
