package node

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/people"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomkey"
	"tertulia/ordering"
)

// meeting returns Ana, who administers the room, Bob and Cid.
func meeting(t *testing.T) (ana, bob, cid *rig) {
	t.Helper()
	nodes := party(t, "n1", "n2", "n3")
	called(map[*rig]string{nodes[0]: "Ana", nodes[1]: "Bob", nodes[2]: "Cid"})
	introduced(nodes...)
	return nodes[0], nodes[1], nodes[2]
}

func lunch() chat.CardSpec {
	return chat.CardSpec{Type: chat.CardPoll, Title: "Lunch?", Options: []string{"soup", "salad"}}
}

func (r *rig) openCard(spec chat.CardSpec) string {
	r.t.Helper()
	return must(r.Send(r.t.Context(), chat.Draft{Room: lobby, Card: &spec}))(r.t).ID
}

func (r *rig) move(id string, m chat.Move) error {
	r.t.Helper()
	r.untilCard(id, "it is there", func(chat.Card) bool { return true })
	_, err := r.Send(r.t.Context(), chat.Draft{Room: lobby, Kind: chat.KindMove, ReplyTo: id, Move: &m})
	return err
}

func (r *rig) vote(id string, choices ...int) {
	r.t.Helper()
	must(0, r.move(id, chat.Move{Do: chat.DoVote, Choices: choices}))(r.t)
}

func (r *rig) cardsOf(q chat.CardQuery) []chat.Card {
	r.t.Helper()
	q.Room = lobby
	return must(r.Cards(r.t.Context(), q))(r.t)
}

func (r *rig) untilCard(id, what string, so func(chat.Card) bool) (c chat.Card) {
	r.t.Helper()
	r.until("of a card, "+what, func() bool {
		list := r.cardsOf(chat.CardQuery{IDs: []string{id}})
		if len(list) == 1 {
			c = list[0]
		}
		return len(list) == 1 && so(c)
	})
	return c
}

func (r *rig) untilResult(id string, counts ...int) chat.Card {
	r.t.Helper()
	c := r.untilCard(id, "its close is final", func(c chat.Card) bool { return c.State == chat.Final })
	if got := countsOf(c); !slices.Equal(got, counts) {
		r.t.Fatalf("%s counts %v, want %v", r.NodeID(), got, counts)
	}
	return c
}

func countsOf(c chat.Card) (counts []int) {
	for _, item := range c.Items {
		counts = append(counts, item.Count)
	}
	return counts
}

func (r *rig) untilTold(id, want string) {
	r.t.Helper()
	r.until("the result is told", func() bool {
		return slices.ContainsFunc(r.history(), func(m chat.Message) bool { return m.ReplyTo == id && m.Text == want })
	})
}

func TestAllMembersComputeSamePollResult(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, cid := meeting(t)
		id := bob.openCard(lunch())
		ana.vote(id, 1)
		bob.vote(id, 1)
		cid.vote(id, 2)
		bob.vote(id, 2)
		must(0, ana.SetBlocked(t.Context(), lobby, ana.person("Cid").ID, true))(t)
		ana.untilCard(id, "all votes are here", func(c chat.Card) bool { return slices.Equal(countsOf(c), []int{1, 2}) })
		if open := ana.cardsOf(chat.CardQuery{Open: true}); len(open) != 1 || !open[0].Items[0].Chosen || open[0].Items[1].Chosen || !open[0].Chair {
			t.Errorf("for Ana, open is %+v", open)
		}
		for _, voter := range ana.cardsOf(chat.CardQuery{Open: true})[0].Items[1].People {
			if voter.Blocked != (voter.Name == "Cid") {
				t.Errorf("Ana sees the voter %+v", voter)
			}
		}
		wantCode(t, cid.move(id, chat.Move{Do: chat.DoClose}), chat.CodeForbidden)
		must(0, ana.move(id, chat.Move{Do: chat.DoClose}))(t)
		for _, r := range []*rig{ana, bob, cid} {
			if c := r.untilResult(id, 1, 2); c.ClosedBy.Name != "Ana" || len(c.Items[1].People) != 2 || len(r.cardsOf(chat.CardQuery{Open: true})) > 0 {
				t.Errorf("%s has %+v", r.NodeID(), c)
			}
			r.untilTold(id, "📊 Result\nsoup: 1\nsalad: 2")
		}
		wantCode(t, cid.move(id, chat.Move{Do: chat.DoVote, Choices: []int{1}}), chat.CodeExpired)
		if m := cid.untilShown(id); m.Card != chat.CardPoll || m.Text != "📊 Lunch?\n1. soup\n2. salad" {
			t.Errorf("the card's message is %+v", m)
		}
	})
}

func TestOfflineVoteAfterCloseIsNotCountedAndMarkedLateForVoter(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, cid := meeting(t)
		id := ana.openCard(lunch())
		cid.vote(id, 1)
		ana.untilCard(id, "Cid has voted", func(c chat.Card) bool { return c.Voted == 1 })
		bob.untilCard(id, "Cid has voted", func(c chat.Card) bool { return c.Voted == 1 })
		ana.until("three have seats", func() bool { o := ana.inner().View().Order; return len(o.Voters) == 3 && len(o.Outgoing) == 0 })
		cid.stop()
		must(0, ana.move(id, chat.Move{Do: chat.DoClose}))(t)
		ana.untilResult(id, 1, 0)
		ana.stop()
		bob.stop()
		cid = cid.again()
		cid.vote(id, 2)
		cid.untilCard(id, "he sees his new vote", func(c chat.Card) bool { return c.Items[1].Count == 1 })
		ana, bob = ana.again(), bob.again()
		if c := cid.untilResult(id, 1, 0); !c.Items[0].Chosen {
			t.Errorf("for Cid, it is %+v", c)
		}
		cid.untilCard(id, "he is told", func(c chat.Card) bool { return c.Late })
		last := cid.say("back").ID
		for _, r := range []*rig{ana, bob} {
			r.untilShown(last)
			if c := r.untilResult(id, 1, 0); c.Late || c.LateVoters != 1 {
				t.Errorf("%s is told of a late vote of its own (%t), and of %d in all", r.NodeID(), c.Late, c.LateVoters)
			}
		}
		told := slices.DeleteFunc(ana.history(), func(m chat.Message) bool { return m.ReplyTo != id })
		if len(told) > 1 {
			t.Errorf("after a restart, the result is told %d times", len(told))
		}
	})
}

func TestTimedCardClosesAtItsDeadline(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, _ := meeting(t)
		spec := lunch()
		spec.Until = time.Now().Add(-time.Second)
		_, err := bob.Send(t.Context(), chat.Draft{Room: lobby, Card: &spec})
		wantCode(t, err, chat.CodeInvalid)
		var sent chat.Sent
		for wait := 200 * time.Millisecond; err != nil; wait *= 2 { // a slow machine may take that long to open it
			spec.Until = time.Now().Add(wait)
			sent, err = bob.Send(t.Context(), chat.Draft{Room: lobby, Card: &spec})
		}
		ana.untilResult(sent.ID, 0, 0)
		ana.untilTold(sent.ID, "📊 Result\nsoup: 0\nsalad: 0")
	})
}

func TestDecisionAcceptsOnlyListedVoters(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, cid := meeting(t)
		all := ana.openCard(chat.CardSpec{Type: chat.CardPoll, Title: "Buy it?", Majority: chat.MajoritySimple})
		if c := ana.untilCard(all, "it is there", func(chat.Card) bool { return true }); c.Listed != 3 || len(c.Missing) != 3 {
			t.Errorf("without a list, it is %+v", c)
		}
		id := ana.openCard(chat.CardSpec{Type: chat.CardPoll, Title: "Sell it?", Majority: chat.MajorityTwoThirds, Voters: []string{"Ana", "Bob"}, Quorum: 1})
		wantCode(t, cid.move(id, chat.Move{Do: chat.DoVote, Choices: []int{chat.VoteAgainst}}), chat.CodeForbidden)
		bob.vote(id, chat.VoteFor)
		if c := ana.untilCard(id, "Bob has voted", func(c chat.Card) bool { return c.Voted == 1 }); len(c.Missing) != 1 || c.Missing[0].Name != "Ana" {
			t.Errorf("missing are %+v", c.Missing)
		}
		must(0, ana.move(id, chat.Move{Do: chat.DoClose}))(t)
		if c := cid.untilResult(id, 1, 0, 0); c.Verdict != chat.Carried || !c.Barred {
			t.Errorf("for Cid, it is %+v", c)
		}
	})
}

func TestADeletedCardIsGoneWithItsMoves(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := start(t, loopback(t, "n1"))
		ana.create(lobby)
		id := ana.openCard(chat.CardSpec{Type: chat.CardQuestions, Title: "Ask"})
		must(0, ana.move(id, chat.Move{Do: chat.DoAsk, Text: "Why?"}))(t)
		_, err := ana.Send(t.Context(), chat.Draft{Room: lobby, Kind: chat.KindEdited, ReplyTo: id, Text: "Do not ask"})
		wantCode(t, err, chat.CodeForbidden)
		must(ana.Send(t.Context(), chat.Draft{Room: lobby, Kind: chat.KindDeleted, ReplyTo: id}))(t)
		if left := ana.cardsOf(chat.CardQuery{IDs: []string{id}, Open: true, Newest: 1}); len(left) > 0 {
			t.Errorf("left is %+v", left)
		}
		ana.until("the question is erased", func() bool {
			for _, row := range must(ana.store.Finals(t.Context(), ana.inner().ID, 0, 100))(t) {
				if strings.Contains(row.Line.Text, "Why?") {
					return false
				}
			}
			return ana.inner().View().Order.Tentative == 0
		})
	})
}

func TestPollStaysClosedAfterClosingAdminIsDemoted(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, cid := meeting(t)
		id := cid.openCard(lunch())
		must(0, ana.PromoteMember(t.Context(), lobby, "Bob"))(t)
		bob.until("he administers", func() bool { return bob.state(lobby).Admin })
		must(0, bob.move(id, chat.Move{Do: chat.DoClose}))(t)
		ana.untilResult(id, 0, 0)
		must(0, ana.DemoteMember(t.Context(), lobby, "Bob"))(t)
		ana.stop()
		ana.again().untilResult(id, 0, 0)
	})
}

func TestUnauthorizedAndMalformedCardMovesAreIgnored(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, cid := meeting(t)
		id := ana.openCard(chat.CardSpec{Type: chat.CardPoll, Title: "Sell it?", Majority: chat.MajoritySimple, Voters: []string{"Ana", "Bob"}})
		cid.untilShown(id)
		room, of := cid.inner(), must(cid.Node.history.Row(t.Context(), cid.inner(), id))(t)
		for i, text := range []string{`{"do":"vote","choices":[2]}`, `{"do":"close"}`, `{"do":"vote","choices":"all"}`, "\x00"} {
			key := must(cid.people.ClientKey(t.Context(), "Cid"))(t)
			must(0, room.WriteAndWait(t.Context(), room.StampedEntry(key, ordering.LineMove, fmt.Sprint("forged ", i), ordering.Payload{Name: "Bob", ReplyTo: &of.ID, Text: text})))(t)
		}
		last := cid.say("done").ID
		ana.untilShown(last)
		ana.vote(id, chat.VoteFor)
		must(0, ana.move(id, chat.Move{Do: chat.DoClose}))(t)
		for _, r := range []*rig{ana, bob, cid} {
			if c := r.untilResult(id, 1, 0, 0); c.ClosedBy.Name != "Ana" {
				t.Errorf("%s has %+v", r.NodeID(), c)
			}
		}
	})
}

func TestAResultIsProvisionalWhileAMoveWaitsForItsKey(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := party(t, "n1")[0]
		id, key := ana.openCard(lunch()), roomkey.New()
		of := must(ana.Node.history.Row(t.Context(), ana.inner(), id))(t)
		inRoom(ana, func(r *replica.Room) bool {
			stamp, plain := roomkey.Stamped(people.NewClientKey(), r.ID, ana.device(), "vote", ordering.Payload{Name: "Bob", ReplyTo: &of.ID, Text: `{"do":"vote","choices":[2]}`})
			e := r.Probe().Core().Graph().Next(r.Host.Opened)
			e.Kind, e.Client = ordering.LineMove, stamp
			e.Body = roomkey.Encrypt(key, plain, ordering.BodyPlace(r.ID, 0, e.ID(), e.Kind))
			r.Probe().Core().Receive(time.Now(), r.Host.Device, ordering.SignRun(r.Host.Key, ordering.Seal(e)))
			return true
		})
		must(ana.Send(t.Context(), chat.Draft{Room: lobby, Kind: chat.KindMove, ReplyTo: id, Move: &chat.Move{Do: chat.DoClose}, UntilFinal: true}))(t)
		if c := ana.untilCard(id, "it is closed", func(c chat.Card) bool { return c.Closed }); c.State == chat.Final || c.Voted > 0 {
			t.Errorf("without the key, it is %+v", c)
		}
		inRoom(ana, func(r *replica.Room) bool { r.Probe().Lines.AddKey(key); return true })
		ana.untilResult(id, 0, 1)
		ana.untilTold(id, "📊 Result\nsoup: 0\nsalad: 1")
	})
}

// BenchmarkAVote measures a vote until it is final and the poll is read again, behind few votes and behind many.
func BenchmarkAVote(b *testing.B) {
	for _, before := range []int{5, 5000} {
		b.Run(fmt.Sprint("after-", before), func(b *testing.B) {
			r := party(b, "n1")[0]
			id := r.openCard(lunch())
			room, of := r.inner(), must(r.Node.history.Row(b.Context(), r.inner(), id))(b)
			var votes []replica.Message
			for i := range before {
				key, p := people.NewClientKey(), ordering.Payload{Name: "Ana", ReplyTo: &of.ID, Text: `{"do":"vote","choices":[1]}`}
				own := must(r.people.ClientKey(b.Context(), "n1"))(b) // so that nobody joins
				votes = append(votes, replica.Message{PendingEntry: room.StampedEntry(key, ordering.LineMove, "vote", p), Name: "n1", Key: own, Outcome: new(chat.Outcome)})
				if len(votes) == 100 || i == before-1 {
					must(0, room.Send(b.Context(), time.Now(), votes))(b)
					votes = nil
				}
			}
			r.untilCard(id, "all have voted", func(c chat.Card) bool { return c.Voted == before })
			for i := 0; b.Loop(); i++ {
				must(r.Send(b.Context(), chat.Draft{Room: lobby, Kind: chat.KindMove, ReplyTo: id, Move: &chat.Move{Do: chat.DoVote, Choices: []int{1 + i%2}}, UntilFinal: true}))(b)
				if c := r.cardsOf(chat.CardQuery{Open: true})[0]; !c.Items[i%2].Chosen {
					b.Fatalf("the poll reads %+v", c)
				}
			}
		})
	}
}
