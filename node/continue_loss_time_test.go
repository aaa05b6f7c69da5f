package node

import (
	"slices"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/earlier"
)

// These tests are about the time of a loss, which divides the owner's actions from those of whoever has found the computer.

func (r *rig) continuesSince(lost time.Time, without ...string) chat.Room {
	r.t.Helper()
	return must(r.ContinueRoom(r.t.Context(), chat.ContinueOptions{Room: lobby, Without: without, LostSince: lost}))(r.t)
}

func TestLastActionsOfTheOwnerStandAlthoughTheOfferHasMissedThem(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ctx := t.Context()
		all := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := all[0], all[1], all[2]
		old := ana.state(lobby).ID
		ana.tell("at six")
		ana.tell("my password")
		spec := &chat.CardSpec{Type: chat.CardPoll, Title: "When?", Options: []string{"Now", "Later"}}
		poll := must(bob.Send(ctx, chat.Draft{Room: lobby, Card: spec}))(t).ID
		time.Sleep(meetingTime)
		switchOff(cid)
		must(ana.Send(ctx, chat.Draft{Room: lobby, Kind: chat.KindEdited, ReplyTo: ana.withText("at six").ID, Text: "at seven"}))(t)
		must(ana.Send(ctx, chat.Draft{Room: lobby, Kind: chat.KindDeleted, ReplyTo: ana.withText("my password").ID}))(t)
		ana.vote(poll, 1)
		ana.tell("good night")
		time.Sleep(meetingTime)
		switchOff(ana, bob)
		cid.workAlone(func() { cid.continues("Ana") })

		switchOn(bob, cid)
		bob.follows()
		time.Sleep(time.Minute)
		for _, r := range []*rig{bob, cid} {
			if said := r.said(); !slices.Contains(said, "at seven") || slices.Contains(said, "my password") {
				t.Errorf("%s shows %q", r.NodeID(), said)
			}
			if m := r.withText("good night"); m.LeftBehind {
				t.Errorf("%s marks %+v", r.NodeID(), m)
			}
			if c := r.cardsOf(chat.CardQuery{IDs: []string{earlier.ID(poll, old)}})[0]; c.Voted != 1 || c.LeftBehindVoters != 0 {
				t.Errorf("%s does not count the vote: %+v", r.NodeID(), c)
			}
		}
	})
}

func TestActionsSinceTheStatedLossAreIgnoredAlthoughTheyPrecedeTheOffer(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ctx := t.Context()
		all := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := all[0], all[1], all[2]
		ana.tell("pay to account 1")
		time.Sleep(meetingTime)
		lost := time.Now()
		time.Sleep(time.Second)
		forged := chat.Draft{Room: lobby, Kind: chat.KindEdited, ReplyTo: ana.withText("pay to account 1").ID, Text: "pay to account 2"}
		must(ana.Send(ctx, forged))(t)
		ana.tell("send me the door code")
		accomplice, second := start(t, loopback(t, "accomplice")), start(t, loopback(t, "second"))
		noError(t, accomplice.SetUsername(ctx, "Eve"))
		noError(t, second.SetUsername(ctx, "Fay"))
		accomplice.join(ana.invite(chat.InviteOptions{}))
		second.join(accomplice.invite(chat.InviteOptions{}))
		time.Sleep(meetingTime)

		if successor := bob.continuesSince(lost, "Ana"); successor.Members != 2 {
			t.Errorf("the successor has %d members", successor.Members)
		}
		if offer := cid.untilOffers(1)[0]; len(offer.LeftOut) != 3 || offer.LostSince.UnixMilli() != lost.UnixMilli() {
			t.Errorf("the offer is %+v", offer)
		}
		cid.follows()
		for _, r := range []*rig{bob, cid} {
			if r.withText("pay to account 1").LeftBehind || !r.withText("send me the door code").LeftBehind {
				t.Errorf("%s shows %+v", r.NodeID(), r.history())
			}
		}
	})
}

func TestMemberWhomTheFinderHasRemovedBeforeTheOfferLosesNothing(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid", "Dee")
		ana, bob, cid, dee := nodes[0], nodes[1], nodes[2], nodes[3]
		lost := time.Now()
		time.Sleep(time.Second)
		switchOn(ana, bob)
		ana.expel(dee)
		time.Sleep(meetingTime)
		bob.tell("last words")
		switchOff(ana, bob)
		cid.workAlone(func() { cid.continuesSince(lost, "Ana") })

		switchOn(bob, cid)
		if offer := bob.untilOffers(1)[0]; len(offer.Removed) > 0 {
			t.Errorf("the offer is %+v", offer)
		}
		bob.follows()
		switchOn(dee)
		dee.follows()
		dee.withText("last words")
		if w, isWarned := bob.warned(chat.WarnMissedRemoval); isWarned {
			t.Errorf("Bob is warned of %+v", w)
		}

		laptop := dee.linkNew("laptop")
		laptop.untilWarned(chat.WarnEarlierElsewhere)
		tablet := bob.linkNew("tablet")
		time.Sleep(meetingTime)
		if w, isWarned := tablet.warned(chat.WarnEarlierElsewhere); isWarned {
			t.Errorf("a device that has the earlier room is warned of %+v", w)
		}
	})
}

func TestTimeOfALossMustBePastAndNeedsAComputer(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		bob := acquainted(t, "Ana", "Bob")[1]
		for _, o := range []chat.ContinueOptions{
			{Room: lobby, Without: []string{"Ana"}, LostSince: time.Now().Add(time.Hour)},
			{Room: lobby, LostSince: time.Now().Add(-time.Hour)},
		} {
			_, err := bob.ContinueRoom(t.Context(), o)
			wantCode(t, err, chat.CodeInvalid)
		}
		if listed := bob.listed(); listed != 1 {
			t.Errorf("%d rooms are listed", listed)
		}
	})
}
