package cards

import (
	"context"
	"errors"
	"fmt"
	"io"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
)

// shelf is a node with some cards.
type shelf []chat.Card

func (s shelf) Cards(_ context.Context, q chat.CardQuery) ([]chat.Card, error) {
	return slices.DeleteFunc(slices.Clone(s), func(c chat.Card) bool {
		return q.Newest == 0 && (!q.Open || c.Closed) && !slices.Contains(q.IDs, c.ID)
	}), nil
}

func (s shelf) Minutes(_ context.Context, _, _ string, _ chat.MinutesForm, w io.Writer) error {
	_, err := io.WriteString(w, "We met."+strings.Repeat("\nSigned.", len(s[0].Items)))
	return err
}

func cardOf(id string, of chat.CardType, items ...chat.CardItem) chat.Card {
	return chat.Card{ID: id, CardSpec: chat.CardSpec{Type: of, Title: "T"}, State: chat.Tentative, Items: items}
}

func lunch(id string) chat.Card {
	return cardOf(id, chat.CardPoll, chat.CardItem{ID: "1", Text: "soup"}, chat.CardItem{ID: "2", Text: "salad"})
}

func watch() *Watch { return NewWatch(chat.Room{}, func(id string) string { return "#" + id }) }

func (s shelf) run(t *testing.T, w *Watch, line string) (Answer, error) {
	t.Helper()
	name, argument, _ := strings.Cut(line, " ")
	asked, err := Find(name).Ask(t.Context(), s, chat.CardQuery{}, argument)
	if err != nil {
		return Answer{}, err
	}
	return w.Answer(asked)
}

// moved returns the news after a move on c.
func moved(w *Watch, c chat.Card) []News {
	w.Came(&chat.Message{Kind: chat.KindMove, ReplyTo: c.ID})
	q, _ := w.Next()
	return w.Take(q, []chat.Card{c})
}

func TestCardFlagsAreAcceptedAtStartOrEndOfCommand(t *testing.T) {
	want := &chat.CardSpec{Type: chat.CardPoll, Title: "Flag?", Options: []string{"-v", "--verbose"}, Several: true, HideNames: true}
	a, err := shelf{}.run(t, watch(), "/poll --hide-names Flag?|-v|--verbose --several")
	if err != nil || !reflect.DeepEqual(a.Draft.Card, want) {
		t.Errorf("%+v, %v", a.Draft.Card, err)
	}
}

func TestCardCommandDefaultsToTheOnlyOpenCardOfItsType(t *testing.T) {
	old := lunch("old")
	old.Closed = true
	s := shelf{old, lunch("p"), cardOf("s", chat.CardSpeakers, chat.CardItem{ID: "a", By: chat.Person{Name: "Ana"}, Now: true}, chat.CardItem{ID: "b", By: chat.Person{Name: "Bob"}})}
	for line, want := range map[string]chat.Draft{
		"/vote 1, 2":   {ReplyTo: "p", Move: &chat.Move{Do: chat.DoVote, Choices: []int{1, 2}}},
		"/vote Salad":  {ReplyTo: "p", Move: &chat.Move{Do: chat.DoVote, Choices: []int{2}}},
		"/vote none":   {ReplyTo: "p", Move: &chat.Move{Do: chat.DoVote}},
		"/vote #old 1": {ReplyTo: "old", Move: &chat.Move{Do: chat.DoVote, Choices: []int{1}}},
		"/close s":     {ReplyTo: "s", Move: &chat.Move{Do: chat.DoClose}},
		"/next 1":      {ReplyTo: "s", Move: &chat.Move{Do: chat.DoNext, Item: "b"}},
		"/lower ana":   {ReplyTo: "s", Move: &chat.Move{Do: chat.DoLower, Item: "a"}},
		"/time 2m":     {ReplyTo: "s", Move: &chat.Move{Do: chat.DoTime, Seconds: 120}},
	} {
		want.Kind = chat.KindMove
		if a, err := s.run(t, watch(), line); err != nil || !reflect.DeepEqual(a.Draft, &want) {
			t.Errorf("%s: %+v, %v", line, a.Draft, err)
		}
	}
	for line, want := range map[string]chat.Code{
		"/close": chat.CodeAmbiguous, "/ask Why?": chat.CodeNotFound, "/vote #s 1": chat.CodeNotFound, "/up Cid": chat.CodeNotFound,
		"/vote": chat.CodeInvalid, "/vote fish": chat.CodeInvalid, "/poll --secret T | a | b": chat.CodeInvalid, "/decide": chat.CodeInvalid,
	} {
		if _, err := s.run(t, watch(), line); chat.CodeOf(err) != want {
			t.Errorf("%s: %v", line, err)
		}
	}
}

func TestAQuestionKeepsItsNumberWhenTheListSortsItself(t *testing.T) {
	w := watch()
	first, second := chat.CardItem{ID: "a", Text: "A?", Time: time.Unix(1, 0)}, chat.CardItem{ID: "b", Text: "B?", Time: time.Unix(2, 0)}
	moved(w, cardOf("q", chat.CardQuestions, first, second))
	if a, err := (shelf{cardOf("q", chat.CardQuestions, second)}).run(t, w, "/upvote 2"); err != nil || a.Draft.Move.Item != "b" {
		t.Errorf("%+v, %v", a, err)
	}
}

func TestMinutesAreShownBeforeTheyAreSigned(t *testing.T) {
	w, s := watch(), shelf{cardOf("m", chat.CardMinutes)}
	if a, err := s.run(t, w, "/sign"); err != nil || a.Draft != nil || a.Words[0] != "We met." {
		t.Fatalf("%+v, %v", a, err)
	}
	s[0].Items = []chat.CardItem{{By: chat.Person{Name: "Ana"}}} // who signs meanwhile
	if a, err := s.run(t, w, "/sign"); err != nil || a.Draft == nil || a.Draft.Move.Do != chat.DoSign {
		t.Errorf("%+v, %v", a, err)
	}
}

func TestCardWatchEmitsEveryChangeButTextOnlyOnClose(t *testing.T) {
	w, c := watch(), lunch("p")
	moved(w, c)
	if news := moved(w, c); news != nil {
		t.Errorf("nothing differs: %+v", news)
	}
	c.Voted, c.Items[1].Count = 1, 1
	if news := moved(w, c); len(news) != 1 || news[0].Words != nil {
		t.Errorf("another has voted: %+v", news)
	}
	w.Sent(&chat.Draft{ReplyTo: "p", Move: &chat.Move{Do: chat.DoClose}}, "")
	c.Closed, c.Late = true, true
	if news := moved(w, c); len(news) != 1 || !slices.Contains(news[0].Words, "  2. salad — 1") || news[0].Late || w.Settle() {
		t.Errorf("the close is not final: %+v", news)
	}
	c.State = chat.Final
	if news := moved(w, c); len(news) != 1 || len(news[0].Words) != 1 || !news[0].Late || !w.Settle() {
		t.Errorf("the close is final: %+v", news)
	}
}

func TestVoteCommandSelectsPollAndOptionByOptionText(t *testing.T) {
	plots := cardOf("n", chat.CardPoll, chat.CardItem{Text: "12"}, chat.CardItem{Text: "24"}, chat.CardItem{Text: "36"})
	s := shelf{lunch("p"), cardOf("d", chat.CardPoll, chat.CardItem{Text: "For"}, chat.CardItem{Text: "Against"}), plots}
	for line, want := range map[string]string{"/vote for": "d[1]", "/vote #n 24": "n[2]", "/vote #n 36, 12": "n[3 1]", "/vote #n 3": "n[3]"} {
		if a, err := s.run(t, watch(), line); err != nil || fmt.Sprint(a.Draft.ReplyTo, a.Draft.Move.Choices) != want {
			t.Errorf("%s: %+v, %v", line, a.Draft, err)
		}
	}
	for line, want := range map[string]string{"/vote 24": "/vote #n 24", "/vote 3": "/vote #n 3", "/vote 1": "/vote #p 1"} {
		_, err := s.run(t, watch(), line)
		if e, ok := errors.AsType[*chat.Error](err); !ok || !strings.HasSuffix(e.Hint, want) {
			t.Errorf("%s: %#v", line, err)
		}
	}
}

func TestCloseCommandOnAbandonedPollReportsThatAuthorLeft(t *testing.T) {
	c := lunch("p")
	c.Abandoned, c.Author.Name = true, "Rosa"
	if _, err := (shelf{c}).run(t, watch(), "/close"); chat.CodeOf(err) != chat.CodeForbidden || !strings.Contains(err.Error(), "Rosa has left") {
		t.Errorf("closing: %v", err)
	}
	if _, err := (shelf{c}).run(t, watch(), "/vote 1"); err != nil {
		t.Errorf("voting: %v", err)
	}
}

func TestTotalsArePrintedAgainIfTheFinalResultDiffersFromTheProvisionalOne(t *testing.T) {
	w, c := watch(), lunch("p")
	moved(w, c)
	c.Closed, c.Voted, c.Items[0].Count, c.Items[1].Count = true, 3, 2, 1
	moved(w, c)
	c.State, c.Voted, c.Items[1].Count = chat.Final, 2, 0
	if news := moved(w, c); len(news) != 1 || !slices.Contains(news[0].Words, "  2. salad — 0") {
		t.Errorf("the final result is told as %+v", news)
	}
}

func TestARefusedCommandHasAHintThatFitsTheOpenCard(t *testing.T) {
	election := cardOf("e", chat.CardElection)
	election.Tally = &chat.Tally{}
	for _, c := range []struct {
		open       chat.Card
		line, hint string
	}{
		{lunch("p"), "/vote yes", `1 "soup", 2 "salad"`},
		{cardOf("a", chat.CardAgenda), "/close", "/close #a"},
		{cardOf("m", chat.CardMotion), "/tally 1 1 0", "counted automatically"},
		{election, "/runoff", "Close it first"},
	} {
		_, err := shelf{c.open}.run(t, watch(), c.line)
		refusal, ok := errors.AsType[*chat.Error](err)
		if !ok || !strings.Contains(refusal.Hint, c.hint) {
			t.Errorf("%s: %#v", c.line, err)
		}
	}
}

func TestTheAgendaIsFetchedAgainWhenAVerdictBecomesFinal(t *testing.T) {
	w := watch()
	moved(w, cardOf("agenda", chat.CardAgenda))
	vote := lunch("vote")
	vote.Draft, vote.Closed, vote.Verdict = "roof", true, chat.Carried
	moved(w, vote)

	vote.State = chat.Final
	moved(w, vote)
	if q, _ := w.Next(); !slices.Contains(q.IDs, "agenda") {
		t.Errorf("the next query is %+v", q)
	}
}

func TestAnUnofficialRollSaysThatVotesDoNotUseIt(t *testing.T) {
	roll := cardOf("r", chat.CardRoll)
	roll.Unofficial = true
	if hint := how(&roll); !strings.Contains(hint, "do not use this roll") {
		t.Errorf("the hint is %q", hint)
	}
}

func TestAVoteWarnsIfItsNumberIsTheTextOfAnotherOption(t *testing.T) {
	s := shelf{cardOf("n", chat.CardPoll, chat.CardItem{Text: "2"}, chat.CardItem{Text: "3"}, chat.CardItem{Text: "4"})}
	for line, want := range map[string]struct{ choice, warnings int }{
		`/vote 1`:   {1, 0},
		`/vote 3`:   {3, 1},
		`/vote "3"`: {2, 0},
		`/vote 4`:   {3, 0},
	} {
		a, err := s.run(t, watch(), line)
		if err != nil {
			t.Fatalf("%s: %v", line, err)
		}
		if a.Draft.Move.Choices[0] != want.choice || len(a.Words) != want.warnings {
			t.Errorf("%s chooses %v and says %q", line, a.Draft.Move.Choices, a.Words)
		}
	}
}

func TestSummaryOfAFinalResultCountsTheLateVotes(t *testing.T) {
	c := chat.Card{Type: chat.CardPoll, Title: "Lunch?", Closed: true, State: chat.Final, LateVoters: 2}
	if got := Head(&c, ""); !strings.HasSuffix(got, "2 more came too late to count") {
		t.Errorf("the summary is %q", got)
	}
}
