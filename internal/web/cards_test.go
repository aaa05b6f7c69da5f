package web

import (
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
	"tertulia/internal/web/view"
	"tertulia/internal/web/webtest"
)

var lunch = chat.CardSpec{Type: chat.CardPoll, Title: "Lunch?", Options: []string{"soup", "salad"}}

func (h *host) open(room string, spec chat.CardSpec) string {
	return must(h.Send(h.ctx, chat.Draft{Room: room, Card: &spec})).ID
}

func (h *host) move(id string, m chat.Move) {
	must(h.Send(h.ctx, chat.Draft{Room: h.room.ID, Kind: chat.KindMove, ReplyTo: id, Move: &m}))
}

func (h *host) card(id string) chat.Card {
	return must(h.Cards(h.ctx, chat.CardQuery{Room: h.room.ID, IDs: []string{id}}))[0]
}

func (h *host) projector() (phone, chat.PhoneAddress) {
	h.t.Helper()
	address := must(h.OpenPhones(h.ctx, chat.PhoneOptions{Room: h.room.ID, Projector: true}))
	p := phone{must(webtest.Open(h.ctx, address.URL, webtest.Person{Name: "Wall"})), h.t}
	p.until("it has its wall", func() bool { return p.Wall.Room != "" })
	return p, address
}

func TestEachPhoneSeesItsOwnVoteAndALateOneIsRefused(t *testing.T) {
	h := newHost(t)
	id := h.open(h.room.ID, lunch)
	kim, lee := h.phone("Kim"), h.phone("Lee")
	vote := kim.Vote(id, 2)
	kim.call(vote)
	for _, p := range []phone{kim, lee} {
		p.until("the vote counts", func() bool { return len(p.Docked) == 1 && p.Docked[0].Items[1].Count == "1" })
		if c := p.Row("Lunch?").Card; c.Items[1].Chosen != (p == kim) || c.Due != (p == lee) || len(c.Actions) > 0 {
			t.Errorf("%s sees %+v", p.Entered.Name, c)
		}
	}
	if _, err := kim.Call(kim.Move(id, chat.Move{Do: chat.DoClose})); codeOf(err) != chat.CodeForbidden || h.card(id).Closed {
		t.Errorf("a phone at an administrator's node closes another's poll: %v", err)
	}
	h.move(id, chat.Move{Do: chat.DoClose})
	kim.until("the result is final", func() bool { return kim.Card(id).Final && len(kim.Docked) == 0 })
	kim.call(vote) // a repeat
	if _, err := kim.Call(kim.Vote(id, 1)); err == nil || !strings.Contains(card.ErrLate.Error(), kim.Answer.Error.Text) {
		t.Errorf("a vote behind the close: %v", err)
	}
	if names := lee.call(object{"call": "names", "room": h.room.ID, "key": id}).Card; names.Items[0].Count != "0" || names.Items[1].Detail != "Kim" {
		t.Errorf("the names are %+v", names)
	}
	csv, err := lee.Transfer(object{"download": object{"as": "csv", "room": h.room.ID, "id": id}}, nil)
	if err != nil || !strings.HasSuffix(csv.File.Name, ".csv") || !strings.Contains(string(csv.Bytes), "salad") {
		t.Errorf("the result as a file: %v, %q", err, csv.Bytes)
	}
}

func TestPhoneUserOpensAndClosesDecisionRestrictedToListedVoters(t *testing.T) {
	h := newHost(t)
	lee, kim := h.phone("Lee"), h.phone("Kim")
	var voters []view.Item
	for len(voters) < 3 {
		voters = kim.call(object{"call": "voters", "room": h.room.ID}).Voters
	}
	spec := object{"type": "poll", "title": "A pond?", "majority": "simple", "voters": []string{voters[0].Key, voters[1].Key}}
	kim.call(object{"call": "send", "draft": object{"clientId": "pond", "room": h.room.ID, "kind": "text", "card": spec}})
	lee.until("it is docked", func() bool { return len(lee.Docked) == 1 })
	id := lee.Docked[0].ID
	if _, err := lee.Call(lee.Vote(id, chat.VoteFor)); err == nil || lee.Docked[0].Warning == "" {
		t.Errorf("Lee is not among %v, and sees %+v", voters[:2], lee.Docked[0])
	}
	kim.call(kim.Vote(id, chat.VoteFor))
	kim.call(kim.Move(id, chat.Move{Do: chat.DoClose}))
	lee.until("it is carried", func() bool { return lee.Card(id) != nil && lee.Card(id).Carried })
}

func TestTheResultOfAPhonesPollIsPostedOnceInThatPersonsName(t *testing.T) {
	for name, timed := range map[string]bool{"closed by hand": false, "closed at its deadline": true} {
		t.Run(name, func(t *testing.T) {
			h := newHost(t)
			kim, spec := h.phone("Kim"), lunch
			if timed {
				spec.Until = time.Now().Add(2 * time.Second)
			}
			kim.call(object{"call": "send", "draft": object{"clientId": "lunch", "room": h.room.ID, "kind": "text", "card": spec}})
			if !timed {
				kim.until("it is docked", func() bool { return len(kim.Docked) == 1 })
				kim.call(kim.Move(kim.Docked[0].ID, chat.Move{Do: chat.DoClose}))
			}
			h.until("the result is posted", func(r chat.Room) bool { return r.Last.Result != nil })
			// The node looks for missing results of all cards whenever one closes.
			next := h.open(h.room.ID, lunch)
			h.move(next, chat.Move{Do: chat.DoClose})
			h.until("the next result is posted", func(r chat.Room) bool { return r.Last.Result != nil && r.Last.Result.ID == next })
			var posters []string
			for _, m := range must(h.Page(h.ctx, chat.PageQuery{Room: h.room.ID})).Messages {
				if m.Result != nil && m.Result.ID != next {
					posters = append(posters, m.Sender)
				}
			}
			if !slices.Equal(posters, []string{"Kim"}) {
				t.Errorf("the result was posted by %v", posters)
			}
		})
	}
}

func TestAnAdministratorWhoClosesAPhonesPollEarlyPostsItsResult(t *testing.T) {
	h := newHost(t)
	kim, spec := h.phone("Kim"), lunch
	spec.Until = time.Now().Add(time.Hour)
	kim.call(object{"call": "send", "draft": object{"clientId": "lunch", "room": h.room.ID, "kind": "text", "card": spec}})
	kim.until("it is docked", func() bool { return len(kim.Docked) == 1 })
	h.move(kim.Docked[0].ID, chat.Move{Do: chat.DoClose})
	h.until("the result is posted", func(r chat.Room) bool { return r.Last.Result != nil })
	if poster := h.now().Last.Sender; poster != "Ana" {
		t.Errorf("the result was posted by %s", poster)
	}
}

func TestOpenCardOutsideLoadedMessagesIsDockedAndAcceptsVotes(t *testing.T) {
	h := newHost(t)
	id := h.open(h.room.ID, lunch)
	for range 2 * pageMessages {
		h.say("more")
	}
	kim := h.phone("Kim")
	kim.call(kim.Vote(id, 1))
	kim.until("the vote counts", func() bool { return kim.Card(id).Items[0].Chosen })
	if kim.Row("Lunch?") != nil {
		t.Error("the card is among the rows")
	}
}

func TestAPhoneReachesNoCardOfAnotherRoom(t *testing.T) {
	h := newHost(t)
	other := must(h.CreateRoom(h.ctx, "Board", chat.Lamport)).ID
	id, kim := h.open(other, lunch), h.phone("Kim")
	for _, room := range []string{other, h.room.ID} {
		vote := kim.Vote(id, 1)
		vote["draft"].(object)["room"] = room
		for _, c := range []object{vote, {"call": "names", "room": room, "key": id}} {
			if _, err := kim.Call(c); codeOf(err) == "" {
				t.Errorf("%v: %v", c, err)
			}
		}
		for _, as := range []string{"csv", "html", "text"} {
			if _, err := kim.Transfer(object{"download": object{"as": as, "room": room, "id": id}}, nil); codeOf(err) == "" {
				t.Errorf("download as %s: %v", as, err)
			}
		}
	}
	for _, c := range []object{{"call": "voters", "room": other}, {"call": "send", "draft": object{"clientId": "x", "room": other, "card": lunch}}} {
		if _, err := kim.Call(c); codeOf(err) == "" {
			t.Errorf("%v: %v", c, err)
		}
	}
}

func TestAProjectorShowsTheCodeAndTheCardsAndNamesNoVoter(t *testing.T) {
	h := newHost(t)
	p, address := h.projector()
	if p.Wall.Room != "Garden" || p.Wall.Address != h.address.URL || len(p.Wall.QR) == 0 || address.URL == h.address.URL {
		t.Errorf("the wall is %+v", p.Wall)
	}
	first, second := h.open(h.room.ID, lunch), h.open(h.room.ID, lunch)
	h.move(first, chat.Move{Do: chat.DoVote, Choices: []int{1}})
	h.move(second, chat.Move{Do: chat.DoClose})
	h.move(first, chat.Move{Do: chat.DoClose})
	h.move(h.open(h.room.ID, chat.CardSpec{Type: chat.CardSpeakers, Title: "Debate"}), chat.Move{Do: chat.DoHand})
	p.until("the last result and the hand", func() bool {
		return len(p.Wall.Lists) == 1 && len(p.Wall.Lists[0].Items) == 1 && p.Wall.Poll.ID == first && p.Wall.Poll.Final
	})
	if soup := p.Wall.Poll.Items[0]; soup.Count != "1" || soup.Detail != "" || len(p.Wall.Poll.More) > 0 {
		t.Errorf("the poll is %+v", p.Wall.Poll)
	}
	h.ok(h.RevokePhones(h.ctx, h.address.ID))
	p.until("the code is gone", func() bool { return p.Wall.Address == "" && p.Wall.QR == nil })
	h.ok(h.RevokePhones(h.ctx, address.ID))
	if err := p.Until(func() bool { return false }); codeOf(err) != chat.CodeExpired {
		t.Errorf("after its address has ended: %v", err)
	}
}

func TestProjectorAddsNoUserAndCannotSendVoteOrReadMessages(t *testing.T) {
	h := newHost(t)
	id := h.open(h.room.ID, lunch)
	p, _ := h.projector()
	p.Head.Room = h.room.ID
	for _, c := range []object{p.Vote(id, 1), {"call": "send", "draft": p.Draft("hello")}, {"call": "search", "text": "Lunch"}, {"call": "members", "room": h.room.ID}} {
		if _, err := p.Call(c); codeOf(err) != chat.CodeForbidden {
			t.Errorf("%v: %v", c, err)
		}
	}
	came := slices.ContainsFunc(must(h.PhoneAddresses(h.ctx)), func(a chat.PhoneAddress) bool { return len(a.People) > 0 })
	if came || p.Rows != nil || p.Entered.Ticket != "" || h.card(id).Voted > 0 || len(must(h.Members(h.ctx, h.room.ID))[0].People) != 1 {
		t.Errorf("somebody came: %t; the projector has %+v", came, p.Page)
	}
	if _, err := h.OpenPhones(h.ctx, chat.PhoneOptions{Mine: true, Projector: true}); chat.CodeOf(err) != chat.CodeInvalid {
		t.Errorf("a projector for all conversations: %v", err)
	}
}

func TestPhoneShowsSameKeyDigitsAsMinutes(t *testing.T) {
	h := newHost(t)
	kim := h.phone("Kim")
	kim.send("hello")
	kim.final("hello")
	id := h.open(h.room.ID, chat.CardSpec{Type: chat.CardMinutes, Title: "Today"})
	kim.until("the minutes are there", func() bool { return kim.Card(id) != nil })
	text, err := kim.Transfer(object{"download": object{"as": "text", "room": h.room.ID, "id": id}}, nil)
	h.ok(err)
	own := h.mine()
	for _, p := range []phone{kim, own} {
		p.until("it has its digits", func() bool { return p.Head.Digits != "" })
		if len(p.Head.Digits) != 19 || !strings.Contains(string(text.Bytes), p.Head.Digits) || kim.Head.Digits == own.Head.Digits {
			t.Errorf("%s has %q, and the minutes say %s", p.Entered.Name, p.Head.Digits, text.Bytes)
		}
	}
}
