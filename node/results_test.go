package node

import (
	"bytes"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/meeting/minutes"
	"tertulia/internal/testing/testenv"
	"tertulia/ordering"
	"tertulia/storage"
)

const (
	trueResult   = "📊 Result\nFor: 1\nAgainst: 0\nAbstain: 0\nCarried"
	forgedResult = "📊 Result\nFor: 0\nAgainst: 1\nAbstain: 0\nRejected"
)

func roofDecision() chat.CardSpec {
	return chat.CardSpec{Type: chat.CardPoll, Title: "Mend the roof?", Majority: chat.MajoritySimple}
}

// carries closes a decision with one vote for it, and returns the message that posts its result.
func (r *rig) carries(id string) (result chat.Message) {
	r.t.Helper()
	r.vote(id, chat.VoteFor)
	must(0, r.move(id, chat.Move{Do: chat.DoClose}))(r.t)
	r.until("the result is final", func() bool {
		all := r.history()
		i := slices.IndexFunc(all, func(m chat.Message) bool { return m.Mine && m.ReplyTo == id && m.State == chat.Final })
		if i >= 0 {
			result = all[i]
		}
		return i >= 0
	})
	return result
}

// editsUnchecked edits a message as a node does that lacks this version's checks.
func (r *rig) editsUnchecked(name, id, text string) {
	r.t.Helper()
	room, key := r.inner(), must(r.people.ClientKey(r.t.Context(), name))(r.t)
	of := must(r.Node.history.Row(r.t.Context(), room, id))(r.t)
	must(0, room.WriteAndWait(r.t.Context(), room.StampedEntry(key, ordering.LineEdited, "edit", ordering.Payload{Name: name, ReplyTo: &of.ID, Text: text})))(r.t)
}

func TestPollResultIsRecomputedLocallyIgnoringForgedText(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, cid := meeting(t)
		id := ana.openCard(roofDecision())
		posted := ana.carries(id).ID
		_, err := ana.Send(t.Context(), chat.Draft{Room: lobby, Kind: chat.KindEdited, ReplyTo: posted, Text: forgedResult})
		wantCode(t, err, chat.CodeForbidden)
		ana.editsUnchecked("Ana", posted, forgedResult)
		forged := cid.forgesResult(id)
		caughtUp(ana, bob, cid)
		bob.says(chat.Draft{Kind: chat.KindPinned, ReplyTo: forged})

		for _, m := range []chat.Message{bob.untilShown(posted), bob.untilShown(forged), must(bob.Pins(t.Context(), lobby))(t)[0]} {
			if m.Text != trueResult || m.Edited || m.ReplyTo != id || m.Result == nil || m.Result.Verdict != chat.Carried {
				t.Errorf("the result reads %+v", m)
			}
		}
		copied := bob.says(chat.Draft{Forward: chat.Source{Room: lobby, ID: forged}})
		if text := bob.untilShown(copied).Text; !strings.HasPrefix(text, "📊 Result: Mend the roof?\n") || !strings.HasSuffix(text, "\nCarried") {
			t.Errorf("the forwarded result reads %q", text)
		}
		if found := must(bob.Search(t.Context(), chat.SearchQuery{Text: "Rejected"}))(t); len(found) > 0 {
			t.Errorf("a search finds %+v", found)
		}
		for _, m := range must(bob.Finals(t.Context(), lobby, 0, chat.MaxPage))(t) {
			if strings.Contains(m.Text, "Rejected") {
				t.Errorf("a program that follows the room gets %+v", m)
			}
		}
		lines := bob.exported(lobby)
		if all := bytes.Join(lines, nil); checked(t, lines...).Err != nil || bytes.Contains(all, []byte("Rejected")) || !bytes.Contains(all, []byte("For: 1")) {
			t.Errorf("the export is %s", all)
		}
		page := bob.minutesAs(bob.openCard(chat.CardSpec{Type: chat.CardMinutes, Conversation: true, Title: "Assembly", First: id}), chat.MinutesPage)
		if strings.Contains(string(page)+payloadsIn(t, page), "Rejected") {
			t.Errorf("the minutes are %s", page)
		}
	})
}

func TestSearchByPollQuestionOrOptionReturnsResultMessageOnce(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, _ := meeting(t)
		id := bob.openCard(roofDecision())
		posted := ana.carries(id).ID
		caughtUp(ana, bob)
		for q, want := range map[chat.SearchQuery][]string{
			{Text: "roof"}: {posted, id}, {Text: "roof", Limit: 1}: {posted, id}, {Text: "roof abstain"}: {posted, id},
			{Text: "abstain"}: {posted, id}, {Text: "carried"}: {posted}, {Text: "roof", From: "Bob"}: {id},
		} {
			var got []string
			for range len(want) + 1 {
				for _, m := range must(bob.Search(t.Context(), q))(t) {
					got, q.Before = append(got, m.ID), m.Arrival
				}
			}
			if !slices.Equal(got, want) {
				t.Errorf("%+v finds %q, want %q", q, got, want)
			}
		}
	})
}

func TestForgedResultReadsStillOpenForOpenCardAndIsBlankWithoutCard(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := party(t, "n1")[0]
		early := ana.forgesResult(ana.openCard(roofDecision()))
		if m := ana.untilShown(early); m.Text != "📊 Still open: Mend the roof?" {
			t.Errorf("before the close, the result reads %q", m.Text)
		}
		for _, of := range []string{early, ana.says(chat.Draft{Text: "No card."}), early + "000"} {
			id := ana.forgesResult(of)
			if m := must(ana.Info(t.Context(), lobby, id))(t).Message; m.Text != "" || len(ana.cardsOf(chat.CardQuery{IDs: []string{id}})) > 0 {
				t.Errorf("the result of %s reads %q", of, m.Text)
			}
		}
	})
}

func TestPostedResultThatDiffersFromAProvisionalCountDoesNotPassForFinal(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, _, _, _, _ := absentRoom(t)
		switchOn(ana)
		id := must(ana.Send(t.Context(), chat.Draft{Room: lobby, Card: new(roofDecision())}))(t).ID
		closing := chat.Draft{Room: lobby, Kind: chat.KindMove, ReplyTo: id, Move: &chat.Move{Do: chat.DoClose}}
		must(ana.Send(t.Context(), closing))(t)
		if m := ana.untilShown(ana.forgesResult(id)); !strings.Contains(m.Text, "Provisional") {
			t.Errorf("the result reads %q", m.Text)
		}
	})
}

func TestAResultIsDeletedAndErasedWithItsPoll(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, _ := meeting(t)
		id := bob.openCard(roofDecision())
		posted := ana.carries(id).ID
		ana.editsUnchecked("Ana", posted, forgedResult)
		caughtUp(ana, bob)
		bob.says(chat.Draft{Kind: chat.KindPinned, ReplyTo: posted})
		bob.says(chat.Draft{Kind: chat.KindDeleted, ReplyTo: id})
		caughtUp(ana, bob)
		for _, r := range []*rig{ana, bob} {
			if m := must(r.Info(t.Context(), lobby, posted))(t).Message; m.DeletedBy.Name != "Bob" || m.Text != "" || m.Result != nil {
				t.Errorf("%s reads %+v", r.NodeID(), m)
			}
			if left := append(must(r.Pins(t.Context(), lobby))(t), must(r.Search(t.Context(), chat.SearchQuery{Text: "Abstain"}))(t)...); len(left) > 0 {
				t.Errorf("%s still finds %+v", r.NodeID(), left)
			}
			r.until("the result is erased", func() bool {
				return !slices.ContainsFunc(must(r.store.Finals(t.Context(), r.inner().ID, 0, 100))(t), func(row storage.Row) bool {
					return strings.Contains(row.Line.Text, "Abstain")
				})
			})
		}
	})
}

// meetingWithAPhone returns Ana, who administers the room, Bob, Cid, and Eve on a phone at Ana's node.
func meetingWithAPhone(t *testing.T) (ana, bob, cid *rig, eve *phone) {
	t.Helper()
	nodes := hosts(t, "Ana", "Bob", "Cid")
	return nodes[0], nodes[1], nodes[2], nodes[0].visit(passOf(nodes[0].openPhones(), 1, "Eve"))
}

func TestAPhoneUsersResultIsFoundByItsQuestionAndErasedWithItsPoll(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := hosts(t, "Ana")[0]
		eve := ana.visit(passOf(ana.openPhones(), 1, "Eve"))
		send := func(d chat.Draft) string {
			d.Room = eve.RoomID
			return must(ana.Send(eve.ctx, d))(t).ID
		}
		id := send(chat.Draft{Card: new(roofDecision())})
		send(chat.Draft{Kind: chat.KindMove, ReplyTo: id, Move: &chat.Move{Do: chat.DoClose}})
		var result chat.Message
		ana.until("the question finds the result", func() bool {
			result = must(ana.Search(t.Context(), chat.SearchQuery{Text: "roof"}))(t)[0]
			return result.Result != nil && result.Sender == "Eve"
		})

		send(chat.Draft{Kind: chat.KindDeleted, ReplyTo: id})
		ana.until("the result is erased", func() bool {
			return must(ana.Node.history.Row(t.Context(), ana.inner(), result.ID))(t).Line.Text == ""
		})
	})
}

func TestADecisionIsOfficialOnlyIfAnAdministratorOpenedIt(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, cid, eve := meetingWithAPhone(t)
		first := ana.says(chat.Draft{Text: "Welcome."})
		caughtUp(ana, bob, cid)
		official, byMember := ana.openCard(roofDecision()), bob.openCard(roofDecision())
		byPhone := must(ana.Send(eve.ctx, chat.Draft{Room: eve.RoomID, Card: new(roofDecision())}))(t).ID
		caughtUp(ana, bob, cid)
		must(0, ana.PromoteMember(t.Context(), lobby, "Bob"))(t) // too late for his decision
		caughtUp(ana, bob, cid)
		id := bob.openCard(chat.CardSpec{Type: chat.CardMinutes, Title: "Assembly", First: first, Last: bob.says(chat.Draft{Text: "Bye."})})
		caughtUp(ana, bob, cid)
		for _, r := range []*rig{ana, bob, cid} {
			recorded := must(minutes.Verify(r.minutesAs(id, chat.MinutesPage)))(t).Cards
			for _, c := range append(r.cardsOf(chat.CardQuery{IDs: []string{official, byMember, byPhone}}), recorded...) {
				if c.Unofficial != (c.ID != official) {
					t.Errorf("at %s, the decision of %s has Unofficial = %t", r.NodeID(), c.Author.Name, c.Unofficial)
				}
			}
		}
	})
}

func TestARemovedPersonsBallotCountsAndTheirHandIsLowered(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, cid, eve := meetingWithAPhone(t)
		poll, hands := ana.openCard(lunch()), ana.openCard(chat.CardSpec{Type: chat.CardSpeakers, Title: "Debate"})
		cid.vote(poll, 2)
		must(0, cid.move(hands, chat.Move{Do: chat.DoHand}))(t)
		must(0, bob.move(hands, chat.Move{Do: chat.DoHand}))(t)
		must(ana.Send(eve.ctx, chat.Draft{Room: eve.RoomID, Kind: chat.KindMove, ReplyTo: hands, Move: &chat.Move{Do: chat.DoHand}}))(t)
		caughtUp(ana, bob, cid)
		for i, who := range []string{"Cid", "Eve"} {
			must(0, ana.RemoveMember(t.Context(), lobby, who))(t)
			bob.untilCard(hands, who+" is off the list", func(c chat.Card) bool {
				return len(c.Items) == 2-i && !slices.ContainsFunc(c.Items, func(s chat.CardItem) bool { return s.By.Name == who })
			})
		}
		must(0, ana.move(poll, chat.Move{Do: chat.DoClose}))(t)
		bob.untilResult(poll, 0, 1)
	})
}

func TestResultIsPostedWhenAMemberWithoutASeatBringsTheFinalClose(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		voter := acquainted(t, "Ana")[0]
		chair, carrier := start(t, loopback(t, "Bob")), start(t, loopback(t, "Cy"))
		for _, r := range []*rig{chair, carrier} { // one at a time, so that neither gets a seat
			r.join(voter.invite(chat.InviteOptions{}))
			time.Sleep(meetingTime)
			r.stop()
		}
		voter.stop()
		chair.workAlone(func() {
			spec := lunch()
			id := must(chair.Send(t.Context(), chat.Draft{Room: lobby, Card: &spec}))(t).ID
			chair.succeeds(chair.move(id, chat.Move{Do: chat.DoClose}))
		})
		meetBriefly(chair, carrier)
		meetBriefly(carrier, voter)

		switchOn(chair)
		time.Sleep(time.Minute)
		switchOn(carrier)
		carrier.host.Net.Meet(chair.Addrs())
		time.Sleep(meetingTime)
		page := must(chair.Page(t.Context(), chat.PageQuery{Room: lobby}))(t)
		if !slices.ContainsFunc(page.Messages, func(m chat.Message) bool { return m.Result != nil }) {
			t.Error("no result is posted")
		}
	})
}
