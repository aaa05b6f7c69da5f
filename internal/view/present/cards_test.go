package present

import (
	"context"
	"slices"
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/convert/transcript"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/meeting/card"
	"tertulia/internal/testing/fakenode"
	"tertulia/internal/view/cardview"
	"tertulia/internal/view/rowview"
)

// cardNode has cards, and so many members have each move.
type cardNode struct {
	*fakenode.Node
	cards    []chat.Card
	received int
}

func (n *cardNode) Cards(context.Context, chat.CardQuery) ([]chat.Card, error) { return n.cards, nil }

func (n *cardNode) Send(context.Context, chat.Draft) (chat.Sent, error) {
	return chat.Sent{ID: "move"}, nil
}

func (n *cardNode) Info(_ context.Context, _, id string) (chat.Info, error) {
	if id != "move" {
		return chat.Info{}, card.ErrNoCard
	}
	return chat.Info{Message: chat.Message{Received: n.received}}, nil
}

func cardSession(cards ...chat.Card) (*cardNode, *Session, *chat.Room) {
	n := &cardNode{Node: fakenode.New(), cards: cards, received: 1}
	return n, Open(n, nil, locale.English, func(f func()) { f() }), &chat.Room{ID: "r", State: chat.Joined, Members: 3}
}

func cardOf(t chat.CardType, title string, items ...chat.CardItem) chat.Card {
	return chat.Card{ID: title, CardSpec: chat.CardSpec{Type: t, Title: title}, Items: items}
}

var shedVote = chat.Draft{Room: "r", Kind: chat.KindMove, ReplyTo: "Shed", Move: &chat.Move{Do: chat.DoVote}}

func TestCardWarnsOfUnsentVoteUntilAnotherMemberReceivesIt(t *testing.T) {
	n, s, room := cardSession(cardOf(chat.CardPoll, "Shed"))
	says := func(when, want string) {
		t.Helper()
		got := s.readCards(t.Context(), room)
		if card := got.ByID["Shed"]; strings.Join(card.Notes, "") != want || card.Warning != "" || got.Docked[0] != card {
			t.Errorf("%s the card says %q and warns %q", when, card.Notes, card.Warning)
		}
	}
	room.Waiting.Reason = chat.WaitNobody
	says("before the vote", "")
	if err := s.sendWithRetry(t.Context(), t.Context(), shedVote); err != nil {
		t.Fatal(err)
	}
	says("cut off", phrase.MeetUnsent)
	room.PhonesHere = 1
	says("with only a phone connected", phrase.MeetUnsent)
	room.Waiting.Reason = ""
	v, _ := s.votes.byCard.Load("Shed")
	v.(*vote).overdue.Store(true)
	says("while the others only seem online", phrase.MeetUnsent)
	n.received = 2
	says("after the delivery", "")
}

func TestCardWarnsOfAnUnsentVoteFromBeforeARestart(t *testing.T) {
	poll := cardOf(chat.CardPoll, "Shed")
	poll.OwnVote = "move"
	_, s, room := cardSession(poll)
	room.UndeliveredChange = true
	if notes := s.readCards(t.Context(), room).ByID["Shed"].Notes; strings.Join(notes, "") != phrase.MeetUnsent {
		t.Errorf("the card says %q", notes)
	}
}

func TestCardTellsARemovedMemberThatAnUnsentVoteMayNeverCount(t *testing.T) {
	poll := cardOf(chat.CardPoll, "Shed")
	poll.OwnVote = "move"
	_, s, room := cardSession(poll)
	room.Waiting.Reason = chat.WaitRemoved
	if notes := s.readCards(t.Context(), room).ByID["Shed"].Notes; !slices.Contains(notes, phrase.MeetStranded) {
		t.Errorf("the card says %q", notes)
	}
}

func TestLateVoteErrorNamesThePoll(t *testing.T) {
	n, s, room := cardSession(cardOf(chat.CardPoll, "Shed"))
	var said []string
	s.OnRefused = func(_ chat.Draft, err error) { said = append(said, err.Error()) }
	s.latest.Store(&Snapshot{Cards: s.readCards(t.Context(), room)})
	s.refuse(shedVote, card.ErrLate)
	n.cards[0].Closed, n.cards[0].Late, n.cards[0].State = true, true, chat.Final
	s.cards.Changed(chat.Changes{All: true})
	s.readCards(t.Context(), room)
	if len(said) != 2 || !strings.Contains(said[0], "“Shed”") || said[1] != said[0] {
		t.Errorf("the reader is told %q", said)
	}
}

func TestDockedCardsListOpenVotesFirstThenActiveSpeakerList(t *testing.T) {
	_, s, room := cardSession(cardOf(chat.CardPoll, "due"), cardOf(chat.CardPoll, "voted", chat.CardItem{Chosen: true}),
		cardOf(chat.CardSpeakers, "speaking", chat.CardItem{Now: true}), cardOf(chat.CardSpeakers, "empty"), cardOf(chat.CardQuestions, "questions"))
	var got []string
	for _, v := range s.readCards(t.Context(), room).Docked {
		got = append(got, v.ID)
	}
	if want := []string{"due", "voted", "speaking", "questions", "empty"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestAResultIsShownInTheReadersLanguageAndCannotBeEdited(t *testing.T) {
	decision := cardOf(chat.CardPoll, "Shed", chat.CardItem{Text: "For", Count: 2}, chat.CardItem{Text: "Against"}, chat.CardItem{Text: "Abstain"})
	decision.Majority, decision.Verdict, decision.Closed, decision.State = chat.MajoritySimple, chat.Carried, true, chat.Final
	m := chat.Message{ID: "result", Kind: chat.KindText, Mine: true, ReplyTo: "Shed", Text: card.Result(&decision), Result: &decision}
	lang := locale.Portuguese

	var shelf cardview.Cache
	shown, _, _ := shelf.Read(t.Context(), &cardNode{}, "r", []chat.Message{m}, cardview.Reader{Lang: lang, Plays: true})
	row := rowIn(rowview.MessageRange{Lang: lang, Cards: shown.ByID}, m)
	if want := (rowview.Quote{ID: "Shed", Name: "Resultado", Text: "Shed", Who: decision.Author.ID}); row.Quote != want {
		t.Errorf("the row has the quote %+v", row.Quote)
	}
	v := row.Card
	if v == nil || v.Verdict != "Aprovada" || len(v.Items)+len(v.Actions)+len(v.More)+len(shown.Docked) > 0 || rowview.MayEdit(&m) {
		t.Errorf("the row has the card %+v", v)
	}
	opening := chat.Message{Kind: chat.KindText, Card: chat.CardPoll, Text: card.OpeningOf(&decision.CardSpec).Text()}
	for brief, want := range map[*chat.Message]string{&m: "📊 Resultado: Shed · Aprovada", &opening: "Shed"} {
		if _, preview := rowview.Preview(lang, brief); !strings.HasSuffix(preview, want) || rowview.QuoteOf(lang, "id", brief).Text != preview {
			t.Errorf("the preview is %q, want %q", preview, want)
		}
	}
	printed, _ := rowview.PinsTranscript(lang, []chat.Message{m}, transcript.Page)
	for where, text := range map[string]string{"notification": notificationText(lang, &m), "print": string(printed)} {
		if !strings.Contains(text, "Resultado: Shed") || !strings.Contains(text, "A favor: 2") || !strings.Contains(text, "Aprovada") {
			t.Errorf("the %s is %q", where, text)
		}
	}
}
