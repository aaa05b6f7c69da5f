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
		nodes := allOff(t, "Ana", "Bob", "Cid", "Dee", "Eli")
		ana, bob, cid, dee, eli := nodes[0], nodes[1], nodes[2], nodes[3], nodes[4]
		lost := time.Now()
		time.Sleep(time.Second)
		switchOn(ana, bob)
		ana.expel(dee)
		time.Sleep(meetingTime)
		bob.tell("last words")
		switchOff(ana, bob)
		cid.workAlone(func() { cid.continuesSince(lost, "Ana") })

		switchOn(bob, cid)
		if offer := bob.untilOffers(1)[0]; !slices.Equal(offer.Removed, []string{"Dee"}) {
			t.Errorf("the offer is %+v", offer)
		}
		bob.follows()
		switchOn(dee)
		dee.follows()
		dee.withText("last words")

		laptop := dee.linkNew("laptop")
		laptop.withText("last words")
		switchOff(dee, laptop)
		switchOn(laptop)
		laptop.withText("last words")
		laptop.tell("from the laptop")
		bob.withText("from the laptop")
		if listed := laptop.listed(); listed != 1 {
			t.Errorf("the laptop lists %d rooms", listed)
		}

		switchOn(eli)
		eli.tell("not followed yet")
		laptop.withText("not followed yet")
		noError(t, laptop.LeaveRoom(t.Context(), lobby))
		if listed := laptop.listed(); listed != 0 {
			t.Errorf("after leaving, the laptop lists %d rooms", listed)
		}
	})
}

func TestSuccessorHasTheSettingsAndMembersFromBeforeTheLoss(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ctx := t.Context()
		all := acquainted(t, "Ana", "Bob", "Cid", "Dee")
		ana, bob, cid, dee := all[0], all[1], all[2], all[3]
		old := ana.state(lobby).ID
		noError(t, ana.SetRoomDescription(ctx, lobby, "pay the treasurer"))
		noError(t, ana.SetRule(ctx, lobby, chat.RuleAsk, true))
		lost := time.Now()
		time.Sleep(time.Second)
		noError(t, ana.SetRoomDescription(ctx, lobby, "pay the thief"))
		noError(t, ana.SetRule(ctx, lobby, chat.RuleAsk, false))
		noError(t, ana.SetTimer(ctx, lobby, time.Hour))
		noError(t, ana.PromoteMember(ctx, lobby, "Cid"))
		ana.expel(dee)
		noError(t, ana.RenameRoom(ctx, lobby, "pwned"))
		time.Sleep(meetingTime)

		got := must(bob.ContinueRoom(ctx, chat.ContinueOptions{Room: old, Without: []string{"Ana"}, LostSince: lost}))(t)
		hasSettings := got.Name == lobby && got.Description == "pay the treasurer" && got.Timer == 0
		if !hasSettings || !slices.Contains(got.Rules, chat.RuleAsk) || got.Members != 3 {
			t.Errorf("the successor is %+v", got)
		}
		for _, r := range []*rig{cid, dee} {
			r.until("the offer is here", func() bool { return len(r.state(old).Offers) == 1 })
			must(r.FollowRoom(ctx, old, got.ID))(t)
			r.untilState(got.ID, chat.Joined)
			if _, isWarned := r.warned(chat.WarnMissedSettings); isWarned || r.state(lobby).Admin {
				t.Errorf("%s is warned (%t), or is an administrator", r.NodeID(), isWarned)
			}
		}
	})
}

func TestOwnersLastRemovalBarsTheMemberAndHerOtherDecisionsAreReported(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid", "Dee")
		ana, bob, cid, dee := nodes[0], nodes[1], nodes[2], nodes[3]
		switchOn(ana, bob)
		ana.expel(dee)
		noError(t, ana.SetRoomDescription(t.Context(), lobby, "at the lake"))
		time.Sleep(meetingTime)
		bob.tell("secret")
		switchOff(ana, bob)
		switchOn(cid, dee)
		cid.continues("Ana")
		offer := dee.untilOffers(1)[0]
		switchOff(dee)

		switchOn(bob)
		bob.follows()
		bob.untilWarned(chat.WarnMissedSettings)
		cid.untilWarned(chat.WarnMissedSettings)
		bob.until("the removal is repeated", func() bool { return !bob.replicaOf(lobby).View().Member[dee.device()] })
		bob.tell("new secret")
		switchOn(dee)
		old := dee.state(lobby).ID
		must(dee.FollowRoom(t.Context(), lobby, offer.Successor))(t)
		time.Sleep(time.Minute)
		if earlier, later := dee.state(old), dee.state(offer.Successor); earlier.Last.Text == "secret" || later.State != chat.Failed {
			t.Errorf("Dee has %+v and %+v", earlier, later)
		}
	})
}

func TestFollowerBarsARemovedMemberWhileNoAdministratorKnowsOfTheRemoval(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid", "Dee", "Eli")
		ana, bob, cid, dee, eli := nodes[0], nodes[1], nodes[2], nodes[3], nodes[4]
		switchOn(ana, bob)
		ana.expel(dee)
		time.Sleep(meetingTime)
		switchOff(ana, bob)
		switchOn(cid, dee, eli)
		cid.continues("Ana")
		eli.follows()
		dee.follows()
		switchOff(cid, dee)
		switchOn(bob)
		bob.follows()
		bob.tell("secret")
		eli.withText("secret")
		switchOff(bob, eli)
		switchOn(dee, bob, eli)
		time.Sleep(time.Minute)
		if said := dee.said(); slices.Contains(said, "secret") {
			t.Errorf("Dee reads %q", said)
		}
	})
}

func TestComputerThatTheFinderInvitesGetsNothingFromTheFollowers(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid", "Dee")
		ana, bob, cid, dee := all[0], all[1], all[2], all[3]
		switchOff(ana, dee)
		cid.tell("the door code")
		bob.continues("Ana")
		cid.follows()

		switchOn(ana)
		sly := start(t, loopback(t, "sly"))
		noError(t, sly.SetUsername(t.Context(), "Sly"))
		sly.join(ana.invite(chat.InviteOptions{}))
		sly.tell("new bank account")
		time.Sleep(2 * time.Minute)
		for _, r := range []*rig{ana, sly} {
			if said := r.said(); slices.Contains(said, "the door code") {
				t.Errorf("%s reads %q", r.NodeID(), said)
			}
		}

		switchOff(bob, cid)
		switchOn(dee)
		dee.withText("new bank account")
		switchOff(ana, sly)
		switchOn(bob)
		if m := bob.withText("new bank account"); !m.LeftBehind {
			t.Errorf("the message is not marked: %+v", m)
		}
		switchOff(dee)
		switchOn(sly)
		time.Sleep(2 * time.Minute)
		if said := sly.said(); slices.Contains(said, "the door code") {
			t.Errorf("once he is known, Sly reads %q", said)
		}
	})
}

func TestFollowingUnlinksTheOwnLostComputerAndThoseThatItsFinderHasLinked(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		lost, bob := all[0], all[1]
		desktop := lost.linkNew("desktop")
		time.Sleep(meetingTime)
		since := time.Now()
		time.Sleep(time.Second)
		thief := lost.linkNew("thief")
		time.Sleep(meetingTime)
		switchOff(lost, thief)
		successor := bob.continuesSince(since, lost.PeerID())
		if offer := desktop.untilOffers(1)[0]; !slices.Equal(offer.Unlinks, []string{lost.NodeID()}) {
			t.Errorf("the offer is %+v", offer)
		}
		desktop.follows()
		bob.tell("secret")

		switchOn(lost, thief)
		replacement := desktop.linkNew("replacement")
		replacement.withText("secret")
		time.Sleep(2 * time.Minute)
		for _, r := range []*rig{lost, thief} {
			if room, err := r.Room(t.Context(), successor.ID); err == nil && room.Total > 0 {
				t.Errorf("%s has %+v", r.NodeID(), room)
			}
		}
		if devices := must(desktop.Devices(t.Context()))(t); len(devices) != 2 {
			t.Errorf("the devices are %+v", devices)
		}
	})
}

func TestMemberWhomTheOfferHasMissedKeepsWhatTheFinderDeletes(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ctx := t.Context()
		all := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := all[0], all[1], all[2]
		ana.tell("the rota")
		bob.withText("the rota")
		switchOff(bob)
		fay := start(t, loopback(t, "fay"))
		noError(t, fay.SetUsername(ctx, "Fay"))
		fay.join(ana.invite(chat.InviteOptions{}))
		time.Sleep(meetingTime)
		switchOff(ana, cid, fay)
		switchOn(bob)
		successor := bob.continues("Ana")
		switchOn(cid, fay)
		fay.untilOffers(1)

		switchOn(ana)
		must(ana.Send(ctx, chat.Draft{Room: lobby, Kind: chat.KindDeleted, ReplyTo: ana.withText("the rota").ID}))(t)
		time.Sleep(2 * time.Minute)
		must(fay.JoinRoom(ctx, bob.invite(chat.InviteOptions{})))(t)
		fay.untilState(successor.ID, chat.Joined)
		must(fay.FollowRoom(ctx, ana.state(lobby).ID, successor.ID))(t)
		fay.withText("the rota")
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

func TestSuccessorHasTheRollWithoutTheFindersChanges(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		roll := ana.openCard(rollOf("Plot 1", "Plot 2"))
		time.Sleep(meetingTime)
		lost := time.Now()
		time.Sleep(time.Second)
		ana.moves(roll, chat.Move{Do: chat.DoStrike, Item: "Plot 2"})
		ana.openCard(rollOf("The finder"))
		time.Sleep(meetingTime)
		bob.card(roll)
		switchOff(ana)
		bob.continuesSince(lost, "Ana")
		rolls := bob.cardsOf(chat.CardQuery{Roll: true, Names: true})
		if len(rolls) != 1 || len(rolls[0].Roll.Entries) != 2 {
			t.Errorf("the rolls are %+v", rolls)
		}
	})
}
