package api_test

import (
	"bytes"
	"context"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"reflect"
	"strings"
	"testing"

	"connectrpc.com/connect"

	"tertulia/api"
	"tertulia/api/apitest"
	"tertulia/api/schema"
	"tertulia/api/tertulia/v1/tertuliav1connect"
	"tertulia/chat"
	"tertulia/client"
	"tertulia/internal/remote/guest"
)

// cardNode has one card, and keeps what it was asked.
type cardNode struct {
	*apitest.Node
	card   chat.Card
	query  chat.CardQuery
	guest  *chat.Guest
	drafts []chat.Draft
}

var longMinutes = strings.Repeat("minutes ", 100_000)

func (n *cardNode) Cards(ctx context.Context, q chat.CardQuery) ([]chat.Card, error) {
	n.query, n.guest = q, chat.GuestOf(ctx)
	return []chat.Card{n.card}, nil
}

func (n *cardNode) Minutes(_ context.Context, room, id string, form chat.MinutesForm, w io.Writer) error {
	_, err := io.WriteString(w, room+id+string(form)+longMinutes)
	return err
}

func (n *cardNode) SendAll(_ context.Context, drafts []chat.Draft) []chat.Outcome {
	n.drafts = drafts
	return make([]chat.Outcome, len(drafts))
}

// clientOf returns a client of a handler.
func clientOf(t *testing.T, h http.HandlerFunc) *client.Client {
	s := httptest.NewUnstartedServer(h)
	s.Config.Protocols = new(http.Protocols)
	s.Config.Protocols.SetUnencryptedHTTP2(true)
	s.Start()
	t.Cleanup(s.Close)
	c := client.New(func(ctx context.Context) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, "tcp", s.Listener.Addr().String())
	})
	t.Cleanup(c.Close)
	return c
}

func TestCardsAndMovesSurviveTheAPIRoundTrip(t *testing.T) {
	kim := chat.Person{Name: "Kim", ID: "00ff"}
	entries := []chat.RollEntry{{Name: "Kim", Weight: 2_500_000, Person: kim, Present: true, Proxy: "Bo"}}
	spec := chat.CardSpec{
		Type: chat.CardPoll, Title: "Lunch?", Until: apitest.Start, Language: "pt-BR", HideNames: true, Options: []string{"a", "b"}, Several: true,
		HideCounts: true, Answer: []int{2}, Majority: chat.MajoritySimple, Voters: []string{"Kim"}, Quorum: 3, First: "f", Last: "l",
		Entries: entries, QuorumRule: "2/3", Text: "x", Draft: "d", Seats: 2, Tellers: []string{"Kim"}, Place: "Hall", ChairName: "Ana", Secretary: "Bo", Conversation: true, ByHands: true,
	}
	n := &cardNode{Node: apitest.New(), card: chat.Card{
		ID: "c", RoomID: "r", CardSpec: spec, Author: kim, Time: apitest.Start, Unofficial: true, Voted: 1, Quiz: true, Closed: true, ClosedBy: kim, State: chat.Final, Index: 9,
		Chair: true, Barred: true, Late: true, LateVoters: 2, LeftBehindVoters: 1, OwnVote: "n1/7", Listed: 4, Missing: []chat.Person{kim}, Verdict: chat.Carried, Seconds: 60, ClosedAt: apitest.Start,
		Items: []chat.CardItem{{
			ID: "1", Text: "a", By: kim, Time: apitest.Start, Count: 1, People: []chat.Person{kim}, Chosen: true, Own: true, Now: true, Done: true,
			Weight: 7, Number: 2, Parent: "p", Card: "v", Verdict: chat.Voided, Point: chat.PointMotion, Note: "n", Mover: "Ana", Seconder: "Bo", Seats: 3, Proposed: true,
			Majority: chat.MajorityAbsolute, NotedAt: apitest.Start, Provisional: true,
		}},
		Topic: "1. Roof", Shown: "s", Roll: &chat.Roll{Entries: entries, Total: 9, Attending: 8, Quorum: 6, QuorumRule: "2/3", Weighted: true},
		Tally: &chat.Tally{
			Cast: 5, Ballots: []chat.Ballot{{For: "Bo", Weight: 4, Choices: []int{1}, Abstained: true}}, Amends: "m", Amended: []string{"n"}, Elected: []int{1}, Tied: []int{2, 3},
			Tellers: []chat.Teller{{Person: kim, Confirmed: true, Own: true}}, Entered: true, VoidReason: "early", VoidedBy: kim,
			Mover: "Ana", Seconder: "Bo", Deviceless: []chat.Ballot{{For: "Cy", Weight: 1}}, ByChair: 1,
		},
	}}
	c := clientOf(t, api.NewHandler(n, slog.New(slog.DiscardHandler)).ServeHTTP)
	q := chat.CardQuery{Room: "club", Username: "Kim", IDs: []string{"c"}, Open: true, Newest: 2, Names: true, Roll: true, Agenda: true}
	if got, err := c.Cards(t.Context(), q); err != nil || !reflect.DeepEqual(got, []chat.Card{n.card}) || !reflect.DeepEqual(n.query, q) {
		t.Errorf("%+v gives %+v, %v", n.query, got, err)
	}
	drafts := []chat.Draft{
		{Room: "club", Card: &spec},
		{Room: "club", Kind: chat.KindMove, ReplyTo: "c", Move: &chat.Move{
			Do: chat.DoVote, Choices: []int{1, 2}, Item: "i", Text: "t", Seconds: 5, For: "Bo", Abstain: true, Roll: entries, Totals: []chat.Weight{3, 0}, Cast: 4,
			Mover: "Ana", Seconder: "Bo", Seats: 3,
		}},
	}
	if o := c.SendAll(t.Context(), drafts); !reflect.DeepEqual(n.drafts, drafts) {
		t.Errorf("the node got %+v: %v", n.drafts, o)
	}
	var page bytes.Buffer
	if err := c.Minutes(t.Context(), "club", "c", chat.MinutesText, &page); err != nil || page.String() != "clubctext"+longMinutes {
		t.Errorf("the minutes have %d bytes: %v", page.Len(), err)
	}
	if got := schema.ChatMessage(schema.Message(chat.Message{Card: chat.CardPoll, Result: &n.card})); got.Card != chat.CardPoll || !reflect.DeepEqual(got.Result, &n.card) {
		t.Errorf("the message is a card of the type %q, with the result %+v", got.Card, got.Result)
	}
}

func TestOnlyOwnerGuestCanQueryCardsUnderAnotherUsername(t *testing.T) {
	for _, c := range []struct {
		owner       bool
		asked, want string
	}{{false, "Ana", "Gil"}, {false, "", "Gil"}, {true, "", "Gil"}, {true, "Ana", "Ana"}} {
		n, g := &cardNode{Node: apitest.New()}, &chat.Guest{Grant: chat.Grant{Username: "Gil", Owner: c.owner}}
		handler := api.NewHandler(n, slog.New(slog.DiscardHandler))
		_, err := clientOf(t, func(w http.ResponseWriter, r *http.Request) {
			handler.ServeHTTP(w, r.WithContext(chat.WithGuest(r.Context(), g)))
		}).Cards(t.Context(), chat.CardQuery{Username: c.asked})
		if err != nil || n.query.Username != c.want || n.guest != g {
			t.Errorf("%+v reads as %q, and the node is told of %v: %v", c, n.query.Username, n.guest, err)
		}
	}
}

// cardless takes a card for an empty message.
type cardless struct{ *apitest.Node }

func (cardless) SendAll(context.Context, []chat.Draft) []chat.Outcome {
	return []chat.Outcome{{Err: chat.Errorf(chat.CodeInvalid, "The message is empty.")}}
}

func TestCardCallsOnUnsupportingNodeAskForNewerVersion(t *testing.T) {
	handler := api.NewHandler(cardless{apitest.New()}, slog.New(slog.DiscardHandler))
	for name, cards := range map[string]http.HandlerFunc{
		"without the calls": handler.ServeHTTP,
		"older":             http.NotFound,
		"older, to a guest": func(w http.ResponseWriter, r *http.Request) {
			_ = connect.NewErrorWriter().Write(w, r, schema.Error(guest.ErrRefused))
		},
	} {
		c := clientOf(t, func(w http.ResponseWriter, r *http.Request) {
			if strings.Contains(r.URL.Path, tertuliav1connect.CardServiceName) {
				cards(w, r)
			} else {
				handler.ServeHTTP(w, r)
			}
		})
		_, read := c.Cards(t.Context(), chat.CardQuery{})
		_, sent := c.Send(t.Context(), chat.Draft{Username: "Ana", Card: &chat.CardSpec{Type: chat.CardSpeakers, Title: "Budget"}})
		for _, err := range []error{read, sent, c.Minutes(t.Context(), "", "c", chat.MinutesPage, io.Discard)} {
			if chat.CodeOf(err) != chat.CodeLater {
				t.Errorf("%s: %v", name, err)
			}
		}
	}
}

func TestPlainAPIParsesJSONBodiesIntoCardAndMoveDrafts(t *testing.T) {
	n := apitest.New()
	var got chat.Draft
	n.OnSend = func(d chat.Draft) error { got = d; return nil }
	post := func(body string) int {
		w := httptest.NewRecorder()
		r := httptest.NewRequestWithContext(t.Context(), http.MethodPost, plainURL+"?username=Ana", strings.NewReader(body))
		r.Header.Set("Content-Type", "application/json")
		api.NewHandler(n, slog.New(slog.DiscardHandler)).ServeHTTP(w, r)
		return w.Code
	}
	if status := post(`{"poll":"Lunch?","options":["a","b"],"until":"2030-01-01T00:00:00Z"}`); status != http.StatusOK || got.Card == nil || got.Card.Until.Year() != 2030 || got.Text != "" {
		t.Errorf("%d: %+v", status, got)
	}
	if post(`{"election":"Board","candidates":["Ana","Bo","Cy"],"seats":2}`); got.Card == nil || got.Card.Type != chat.CardElection || got.Card.Seats != 2 {
		t.Errorf("the election is %+v", got)
	}
	if post(`{"text":"Tonight","show":"Hamlet"}`); got.Text != "Tonight" || got.Move != nil {
		t.Errorf("the message is %+v", got)
	}
	if post(`{"ask":"c","text":"Why?","until":"final"}`); got.Move == nil || got.Move.Text != "Why?" || got.Text != "" || got.ReplyTo != "c" || got.Username != "Ana" || !got.UntilFinal {
		t.Errorf("the question is %+v", got)
	}
	if status := post(`{"vote":"c","choices":"2"}`); status != http.StatusBadRequest {
		t.Errorf("a wrong vote has the status %d", status)
	}
}
