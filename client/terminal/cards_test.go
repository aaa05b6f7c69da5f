package terminal_test

import (
	"context"
	"io"
	"testing"

	"tertulia/api/apitest"
	"tertulia/chat"
)

// polling is a node with two open polls, whose messages are long past.
type polling struct{ *apitest.Node }

func (polling) Cards(_ context.Context, q chat.CardQuery) (found []chat.Card, _ error) {
	for _, title := range []string{"Lunch?", "Dinner?"} {
		if q.Open || len(q.IDs) > 0 && q.IDs[0] == title {
			found = append(found, chat.Card{ID: title, CardSpec: chat.CardSpec{Type: chat.CardPoll, Title: title}, Items: []chat.CardItem{{ID: "1", Text: "soup"}}})
		}
	}
	return found, nil
}

func (polling) Minutes(context.Context, string, string, chat.MinutesForm, io.Writer) error {
	return nil
}

func TestVoteCommandRequiresPollNumberWhenSeveralAreOpen(t *testing.T) {
	n, sent := polling{apitest.New()}, make(chan chat.Draft, 1)
	n.OnSend = func(d chat.Draft) error { sent <- d; return nil }
	p := sit(t, apitest.Serve(t, n), 100, 30)
	p.until("#2 “Dinner?” · Poll")
	p.press("/vote 1" + enter)
	p.until("Specify which one, for example: /vote #1 1")
	p.press("/vote #2 1" + enter)
	if d := <-sent; d.ReplyTo != "Dinner?" || d.Move == nil || d.Move.Choices[0] != 1 {
		t.Errorf("the node gets %+v", d)
	}
}

// deserted is a node whose only other member is offline.
type deserted struct{ polling }

func (deserted) Members(context.Context, string) ([]chat.Member, error) {
	bo := chat.Member{Name: "n2", Title: "Bo", State: chat.PeerLeft, People: []chat.Person{{ID: "bo", Name: "Bo", Owner: true}}}
	return []chat.Member{{Name: "n1", Self: true}, bo}, nil
}

func TestClosingAPollWhileVotersAreAwayWarnsFirst(t *testing.T) {
	n, sent := deserted{polling{apitest.New()}}, make(chan chat.Draft, 2)
	n.OnSend = func(d chat.Draft) error { sent <- d; return nil }
	p := sit(t, apitest.Serve(t, n), 300, 30)
	p.until("#2 “Dinner?” · Poll")
	p.press("/close #2" + enter)
	p.until("Away: Bo.")
	if len(sent) > 0 {
		t.Fatal("the first command has closed the poll")
	}
	p.press("/close #2" + enter)
	if d := <-sent; d.Move == nil || d.Move.Do != chat.DoClose {
		t.Errorf("the node gets %+v", d)
	}
}

func TestDeletingAPollSaysThatMinutesKeepIt(t *testing.T) {
	n := apitest.New()
	n.Finalise("lobby", n.Put("lobby", chat.Message{Sender: "Ana", Text: "Lunch?", Card: chat.CardPoll}).ID)
	p := sit(t, apitest.Serve(t, n), 100, 30)
	p.until("Lunch?")
	p.press("/delete 1" + enter)
	p.until("-- Minutes still show a poll")
}

// cutOff is a node whose messages reach no other member.
type cutOff struct{ polling }

func (cutOff) Info(context.Context, string, string) (chat.Info, error) {
	return chat.Info{Message: chat.Message{State: chat.Tentative, Received: 1}}, nil
}

func TestUndeliveredVoteGetsAWarning(t *testing.T) {
	p := sit(t, apitest.Serve(t, cutOff{polling{apitest.New()}}), 120, 30)
	p.until("#2 “Dinner?” · Poll")
	p.press("/vote #2 1" + enter)
	p.until("Your vote has not reached another member yet.")
}
