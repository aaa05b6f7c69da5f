package cardview

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

var member = Reader{Lang: locale.English, Now: time.Unix(1_800_000_000, 0), Plays: true}

func poll() chat.Card {
	return chat.Card{
		ID: "poll", CardSpec: chat.CardSpec{Type: chat.CardPoll, Title: "Lunch?"}, State: chat.Tentative, Voted: 3,
		Items: []chat.CardItem{{ID: "1", Text: "soup", Count: 1}, {ID: "2", Text: "salad", Count: 2, Chosen: true}},
	}
}

// offers lists the moves that a view leads to.
func offers(v *View) (moves []chat.Action) {
	all := slices.Concat(v.Actions, v.More)
	for _, item := range v.Items {
		if all = append(all, item.More...); item.Tap != nil {
			all = append(all, *item.Tap)
		}
	}
	for _, a := range all {
		if a.Do != "" {
			moves = append(moves, a.Do)
		}
	}
	slices.Sort(moves)
	return slices.Compact(moves)
}

func TestCardOffersOnlyActionsPermittedToViewer(t *testing.T) {
	hands := []chat.CardItem{{ID: "a", Now: true}, {ID: "b"}, {ID: "c"}}
	for name, c := range map[string]struct {
		change func(*chat.Card)
		want   []chat.Action
	}{
		"a voter":         {func(*chat.Card) {}, []chat.Action{chat.DoVote}},
		"the chair":       {func(c *chat.Card) { c.Chair = true }, []chat.Action{chat.DoClose, chat.DoVote}},
		"not on the list": {func(c *chat.Card) { c.Majority, c.Barred = chat.MajoritySimple, true }, nil},
		"closed":          {func(c *chat.Card) { c.Chair, c.Closed = true, true }, nil},
		"a listener":      {func(c *chat.Card) { c.Type, c.Items = chat.CardSpeakers, hands }, []chat.Action{chat.DoHand}},
		"who leads speakers": {
			func(c *chat.Card) { c.Type, c.Items, c.Chair = chat.CardSpeakers, hands, true },
			[]chat.Action{chat.DoClose, chat.DoHand, chat.DoLower, chat.DoNext, chat.DoTime, chat.DoUp},
		},
		"the audience":   {func(c *chat.Card) { c.Type = chat.CardQuestions }, []chat.Action{chat.DoAsk, chat.DoUnvote, chat.DoUpvote}},
		"who has signed": {func(c *chat.Card) { c.Type, c.Items[0].Own = chat.CardMinutes, true }, nil},
	} {
		card := poll()
		c.change(&card)
		if got := offers(Of(&card, member)); !slices.Equal(got, c.want) {
			t.Errorf("%s is offered %v, want %v", name, got, c.want)
		}
		if got := offers(Of(&card, Reader{})); len(got) > 0 {
			t.Errorf("%s, who cannot write, is offered %v", name, got)
		}
	}
}

func TestAResultSaysWhetherItIsFinal(t *testing.T) {
	c := poll()
	c.Closed, c.ClosedAt = true, member.Now
	if v := Of(&c, member); v.Status != "Provisional result · 3 votes" || !v.Docked || v.Items[0].Percent != 33 || v.Items[1].Percent != 67 || !v.Items[1].Strong {
		t.Errorf("closed, it is %+v", v)
	}
	c.State, c.HideNames, c.Title = chat.Final, true, "\u202eLunch?"
	if v := Of(&c, member); v.Status != "Final result · 3 votes" || v.Docked || !slices.Contains(v.Notes, phrase.PollNotSecret) || strings.Contains(v.Title, "\u202e") {
		t.Errorf("final, it is %+v", v)
	}
}

// oneCard is a node that returns its card if it is open or asked for.
type oneCard struct {
	chat.Card
	calls int
}

func (n *oneCard) Cards(_ context.Context, q chat.CardQuery) ([]chat.Card, error) {
	if n.calls++; n.Closed && !slices.Contains(q.IDs, n.ID) {
		return nil, nil
	}
	return []chat.Card{n.Card}, nil
}

func TestLateVoteIsReportedOnceAfterCloseIsFinal(t *testing.T) {
	var shelf Cache
	node := &oneCard{Card: poll()}
	read := func() (Shown, []string) {
		shown, late, err := shelf.Read(t.Context(), node, "room", nil, member)
		if err != nil {
			t.Fatal(err)
		}
		return shown, late
	}
	first, _ := read()
	shelf.Changed(chat.Changes{Rooms: map[string]string{"room": "", "other": chat.BeforeAll}})
	if again, _ := read(); node.calls != 1 || again.Docked[0] != first.Docked[0] {
		t.Errorf("without a change, the node was asked %d times, and the view is %p and %p", node.calls, first.Docked[0], again.Docked[0])
	}
	node.Closed, node.Late = true, true
	for i, want := range []int{0, 1, 0} {
		shelf.Changed(chat.Changes{Rooms: map[string]string{"room": chat.BeforeTentative}})
		if _, late := read(); len(late) != want {
			t.Errorf("look %d tells of %q", i, late)
		}
		node.State = chat.Final
	}
}

func TestClosedQuizMarksCorrectAnswerAndViewersWrongAnswer(t *testing.T) {
	c := poll()
	c.Quiz, c.Answer = true, []int{1}
	if open := Of(&c, member).Items; open[0].Grade != "" || open[1].Grade != "" {
		t.Errorf("open, it has %+v", open)
	}
	c.Closed = true
	if got := Of(&c, member).Items; got[0].Grade != Right || got[0].Text != "soup · Right answer" || got[1].Grade != Wrong || got[1].Text != "salad · Your answer is wrong" {
		t.Errorf("closed, it has %+v", got)
	}
}

func TestDecisionShowsVoteCountsWithoutPercentages(t *testing.T) {
	c := poll()
	if got := Of(&c, member).Items[1]; got.Share != "67%" {
		t.Errorf("a poll has %+v", got)
	}
	c.Majority = chat.MajorityTwoThirds
	if got := Of(&c, member).Items[1]; got.Share != "" || got.Count != "2" {
		t.Errorf("a decision has %+v", got)
	}
}

func TestTheButtonThatClosesADecisionWarnsOfItsQuorum(t *testing.T) {
	c := poll()
	c.Majority, c.Chair, c.Listed, c.Quorum = chat.MajoritySimple, true, 9, 5
	if sure := Of(&c, member).Actions[0].Sure; sure == phrase.CardEndSure || sure != closeQuestion(&c, member) {
		t.Errorf("it asks %q", sure)
	}
}

func TestOnlyAFormalResultStaysDockedUntilItIsFinal(t *testing.T) {
	closed := time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)
	for _, c := range []struct {
		name  string
		spec  chat.CardSpec
		after time.Duration
		want  bool
	}{
		{"a poll", chat.CardSpec{Type: chat.CardPoll}, time.Hour, true},
		{"last week's poll", chat.CardSpec{Type: chat.CardPoll}, 7 * 24 * time.Hour, false},
		{"last week's decision", chat.CardSpec{Type: chat.CardPoll, Majority: chat.MajoritySimple}, 7 * 24 * time.Hour, true},
		{"a list", chat.CardSpec{Type: chat.CardQuestions}, time.Second, false},
	} {
		card := chat.Card{CardSpec: c.spec, Closed: true, ClosedAt: closed, State: chat.Tentative}
		if v := Of(&card, Reader{Lang: locale.English, Now: closed.Add(c.after)}); v.Docked != c.want {
			t.Errorf("%s: docked = %t", c.name, v.Docked)
		}
	}
}

func TestAClosingTimeWeeksAwayHasItsDate(t *testing.T) {
	now := time.Date(2026, 3, 1, 12, 0, 0, 0, time.Local)
	c := chat.Card{CardSpec: chat.CardSpec{Type: chat.CardPoll, Until: now.AddDate(0, 0, 30)}}
	if v := Of(&c, Reader{Lang: locale.English, Now: now}); !strings.Contains(v.Status, "31 March") {
		t.Errorf("the status is %q", v.Status)
	}
}
