package node

import (
	"bytes"
	"crypto/ed25519"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/earlier"
	"tertulia/internal/testing/memnet"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/p2p/wire"
)

func (r *rig) continues(without ...string) chat.Room {
	r.t.Helper()
	return must(r.ContinueRoom(r.t.Context(), chat.ContinueOptions{Room: lobby, Without: without}))(r.t)
}

func (r *rig) untilOffers(count int) []chat.Offer {
	r.t.Helper()
	r.until(fmt.Sprintf("there are %d offers", count), func() bool { return len(r.state(lobby).Offers) == count })
	return r.state(lobby).Offers
}

// follows agrees to the only offer, and waits until the node is in the successor.
func (r *rig) follows() {
	r.t.Helper()
	offer := r.untilOffers(1)[0]
	must(r.FollowRoom(r.t.Context(), lobby, offer.Successor))(r.t)
	r.untilState(offer.Successor, chat.Joined)
}

// said returns the texts that the lobby shows, without the announcements of offers.
func (r *rig) said() (texts []string) {
	for _, m := range r.history() {
		if !strings.Contains(m.Text, "tertulia:") {
			texts = append(texts, m.Text)
		}
	}
	return texts
}

func (r *rig) untilSays(texts ...string) {
	r.t.Helper()
	r.until(fmt.Sprintf("it shows %q", texts), func() bool { return slices.Equal(r.said(), texts) })
}

func (r *rig) withText(text string) chat.Message {
	r.t.Helper()
	r.untilRead(text, func(chat.Message) bool { return true })
	all := r.history()
	return all[slices.IndexFunc(all, func(m chat.Message) bool { return m.Text == text })]
}

func (r *rig) listed() int { return len(must(r.Rooms(r.t.Context()))(r.t)) }

func TestAGroupGoesOnWithoutItsCreatorsComputer(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := all[0], all[1], all[2]
		ana.tell("before")
		bob.untilSays("before")
		cid.untilSays("before")
		old := cid.state(lobby).ID
		switchOff(ana)

		successor := bob.continues("Ana")
		bob.tell("the door code")
		offer := cid.untilOffers(1)[0]
		if offer.By != "Bob" || !offer.Included || !slices.Equal(offer.LeftOut, []string{"Ana"}) {
			t.Errorf("the offer is %+v", offer)
		}
		time.Sleep(meetingTime)
		if room := cid.state(lobby); room.ID != old || cid.listed() != 1 {
			t.Fatalf("a member was moved without agreeing: %+v", room)
		}
		cid.follows()
		cid.untilSays("before", "the door code")
		cid.untilRead("the door code", func(m chat.Message) bool { return m.State == chat.Final })
		if room := cid.state(lobby); room.ID != successor.ID || cid.listed() != 1 || len(room.Offers) > 0 {
			t.Errorf("the name means %+v", room)
		}
		if found := must(cid.Search(t.Context(), chat.SearchQuery{Room: lobby, Text: "before"}))(t); len(found) != 1 ||
			found[0].RoomID != successor.ID || found[0].ID != cid.withText("before").ID {
			t.Errorf("the search finds %+v", found)
		}

		switchOff(cid)
		switchOn(cid, ana)
		time.Sleep(meetingTime)
		cid.untilSays("before", "the door code")
		if got := ana.said(); !slices.Equal(got, []string{"before"}) || ana.state(lobby).Online != 1 {
			t.Errorf("the lost computer shows %q in %+v", got, ana.state(lobby))
		}
	})
}

func TestAComputerThatWasLeftBehindGetsIntoTheSuccessorByNoLink(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := all[0], all[1], all[2]
		successor := bob.continues("Ana")
		if offer := ana.untilOffers(1)[0]; offer.Included {
			t.Errorf("the offer is %+v", offer)
		}
		_, err := ana.FollowRoom(t.Context(), lobby, successor.ID)
		wantCode(t, err, chat.CodeForbidden)
		announced := must(invite.Parse(ana.state(lobby).Last.Text, time.Now()))(t)
		cid.follows()

		stranger := start(t, loopback(t, "stranger"))
		stranger.host.Net.Meet(bob.Addrs())
		for _, r := range []*rig{ana, stranger} {
			must(r.useInvite(t.Context(), announced.String()))(t)
		}
		time.Sleep(5 * time.Minute)
		must(ana.useInvite(t.Context(), cid.invite(chat.InviteOptions{})))(t)
		time.Sleep(5 * time.Minute)
		for _, r := range []*rig{ana, stranger} {
			if room := r.state(successor.ID); room.State == chat.Joined || room.Total > 0 {
				t.Errorf("%s has %+v", r.NodeID(), room)
			}
		}
	})
}

func TestComputerThatWasLeftBehindIsToldAlthoughEverybodyHasFollowed(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := all[0], all[1], all[2]
		switchOff(ana)
		bob.continues("Ana")
		cid.follows()
		switchOff(bob)
		switchOn(ana)
		ana.host.Net.Meet(cid.Addrs())
		ana.untilOffers(1)
		time.Sleep(meetingTime)
		for _, m := range must(ana.Members(t.Context(), lobby))(t) {
			if !m.Self && m.State == chat.PeerConnected {
				t.Errorf("%s is shown as online", m.Name)
			}
		}
		switchOff(ana, cid)
		switchOn(ana)
		if offer := ana.untilOffers(1)[0]; offer.Included || offer.By != "Bob" {
			t.Errorf("the offer is %+v", offer)
		}
	})
}

func TestMemberWhomALostComputerHasRemovedGetsTheOfferAndFollows(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid")
		finder, bob, cid := nodes[0], nodes[1], nodes[2]
		bob.workAlone(func() {
			bob.continues("Ana")
			bob.tell("the door code")
		})
		switchOn(finder, cid)
		finder.expel(cid)
		time.Sleep(meetingTime)
		switchOff(finder)
		switchOn(bob)
		cid.follows()
		cid.untilSays("the door code")
		cid.tell("thanks")
		bob.untilSays("the door code", "thanks")
	})
}

func TestOfferOfANewComputerArrivesThroughAFollowerWhomTheFinderHasRemoved(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid")
		finder, bob, cid := nodes[0], nodes[1], nodes[2]
		replacement := start(t, loopback(t, "replacement"))
		switchOn(bob)
		replacement.join(bob.invite(chat.InviteOptions{}))
		replacement.continues(finder.NodeID())
		bob.follows()
		bob.tell("the door code")
		switchOff(bob, replacement)
		switchOn(finder, cid)
		finder.expel(bob, cid)
		switchOff(finder)

		switchOn(bob)
		if offer := cid.untilOffers(1)[0]; offer.By != "Bob" || !offer.Included || !offer.Relayed {
			t.Errorf("the offer is %+v", offer)
		}
		cid.follows()
		cid.untilSays("the door code")
		cid.tell("thanks")
		bob.untilSays("the door code", "thanks")
	})
}

func TestOfferReachesAMemberWhomTheFinderHasRemovedThroughAComputerThatItDoesNotKnow(t *testing.T) {
	t.Parallel()
	for name, knowsOfRemoval := range map[string]bool{"unaware of the removal": false, "aware of the removal": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			inVirtualTime(t, func(t *testing.T) {
				nodes := allOff(t, "Ana", "Bob", "Cid")
				finder, bob, cid := nodes[0], nodes[1], nodes[2]
				cid.workAlone(func() { cid.tell("from the boat") })
				switchOn(bob)
				laptop := bob.linkNew("laptop")
				time.Sleep(meetingTime)
				switchOff(bob, laptop)
				laptop.workAlone(func() {
					laptop.continues(finder.NodeID())
					laptop.tell("the door code")
				})
				finder.workAlone(func() { finder.expel(cid) })
				meetBriefly(finder, bob)
				meetBriefly(bob, laptop)
				if knowsOfRemoval {
					meetBriefly(finder, cid)
				}

				switchOn(laptop, cid)
				if offer := cid.untilOffers(1)[0]; !strings.HasPrefix(offer.By, "Bob") || offer.Relayed {
					t.Errorf("the offer is %+v", offer)
				}
				cid.follows()
				cid.untilSays("from the boat", "the door code")
				laptop.untilSays("from the boat", "the door code")
			})
		})
	}
}

func TestFollowerWhomTheFinderHasRemovedGetsTheLastMessagesOfAMemberWhoFollowsLater(t *testing.T) {
	t.Parallel()
	for _, rtt := range []time.Duration{0, 200 * time.Millisecond} {
		t.Run(rtt.String(), func(t *testing.T) {
			t.Parallel()
			onVirtualNetwork(t, memnet.Quality{RoundTrip: rtt}, func(t *testing.T, _ *memnet.Network) {
				nodes := allOff(t, "Ana", "Bob", "Cid")
				finder, bob, cid := nodes[0], nodes[1], nodes[2]
				cid.workAlone(func() { cid.tell("from the boat") })
				replacement := start(t, loopback(t, "replacement"))
				switchOn(bob)
				replacement.join(bob.invite(chat.InviteOptions{}))
				replacement.continues(finder.NodeID())
				bob.follows()
				switchOff(bob, replacement)
				finder.workAlone(func() { finder.expel(bob) })
				meetBriefly(finder, cid)

				switchOn(bob, cid)
				time.Sleep(meetingTime)
				cid.follows()
				bob.untilSays("from the boat")
			})
		})
	}
}

func TestFollowerWhomTheFinderHasRemovedGetsAndServesTheFilesOfTheOldRoom(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid")
		finder, bob, cid := nodes[0], nodes[1], nodes[2]
		var ofBob, ofCid string
		bob.workAlone(func() {
			fetchesOnRequest(bob)
			ofBob = earlier.ID(bob.sends("rent.bin", []byte("rent"), "").ID, bob.state(lobby).ID)
			bob.continues("Ana")
		})
		cid.workAlone(func() {
			fetchesOnRequest(cid)
			ofCid = earlier.ID(cid.sends("plan.bin", []byte("plan"), "").ID, cid.state(lobby).ID)
		})
		finder.workAlone(func() { finder.expel(bob) })
		meetBriefly(finder, cid)

		switchOn(bob, cid)
		time.Sleep(meetingTime)
		cid.follows()
		time.Sleep(meetingTime)
		cid.receives(ofBob, []byte("rent"))
		bob.receives(ofCid, []byte("plan"))
	})
}

func TestFollowerWhomTheFinderHasRemovedGetsTheLastMessagesOfTheOldRoom(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid")
		finder, bob, cid := nodes[0], nodes[1], nodes[2]
		bob.workAlone(func() { bob.continues("Ana") })
		cid.workAlone(func() { cid.tell("before the removal") })
		switchOn(finder, cid)
		finder.expel(bob, cid)
		time.Sleep(meetingTime)
		cid.tell("after the removal")
		switchOff(finder)

		switchOn(bob)
		cid.follows()
		bob.untilSays("before the removal", "after the removal")
	})
}

func TestRestoredAuthorOfAnOfferWhomTheFinderHasRemovedFollowsAndLosesNothing(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid")
		finder, bob, cid := all[0], all[1], all[2]
		backup := bob.backup()
		switchOff(finder)
		bob.continues("Ana")
		switchOff(bob)
		switchOn(finder)
		finder.expel(bob, cid)
		switchOff(finder)
		switchOn(bob)
		cid.follows()
		cid.tell("in the successor")
		time.Sleep(meetingTime)
		switchOff(cid)

		bob = bob.restoredFrom(backup)
		bob.tell("after the restore")
		switchOn(cid)
		time.Sleep(meetingTime)
		for _, r := range []*rig{bob, cid} {
			r.untilSays("after the restore", "in the successor")
		}
	})
}

func TestRemovedMemberCannotPassOnAnOfferThatKeepsItsRemover(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := all[0], all[1], all[2]
		old := ana.inner().ID
		ana.expel(bob, cid)
		offer := roomview.Offer{Successor: ordering.RoomID{1}, WallMS: time.Now().UnixMilli()}
		offer.By, offer.Text = bob.device(), offer.Sign(bob.host.Key, old)
		cid.serveCall(t.Context(), bob.device(), replica.OfferRequest(old, &offer))
		if offers := cid.state(lobby).Offers; len(offers) > 0 {
			t.Errorf("the offer is shown: %+v", offers)
		}
	})
}

func TestPassedOfferMustBeSignedByItsAuthorAndEndsWhenWithdrawn(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := all[0], all[1], all[2]
		old := ana.inner().ID
		forged := roomview.Offer{Successor: ordering.RoomID{1}, WallMS: time.Now().UnixMilli()}
		forged.By, forged.Text = bob.device(), forged.Sign(cid.host.Key, old)
		ana.serveCall(t.Context(), cid.device(), replica.OfferRequest(old, &forged))
		if offers := ana.state(lobby).Offers; len(offers) > 0 {
			t.Fatalf("a forged offer is shown: %+v", offers)
		}
		successor := bob.continues("Ana")
		ana.untilOffers(1)
		time.Sleep(meetingTime)
		bob.succeeds(bob.LeaveRoom(t.Context(), successor.ID))
		ana.untilOffers(0)
	})
}

func TestBackupOfALostComputerGetsIntoTheSuccessorOnlyWithApproval(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		backup := ana.backup()
		successor := bob.continues("Ana")
		restored := ana.restoredFrom(backup)
		must(restored.JoinRoom(t.Context(), bob.invite(chat.InviteOptions{})))(t)
		time.Sleep(5 * time.Minute)
		room := bob.state(successor.ID)
		if room.Members != 1 || len(room.Newcomers) != 1 || room.Newcomers[0].RemovedBy != "Bob" {
			t.Fatalf("the successor has %d members, and the requests %+v", room.Members, room.Newcomers)
		}
		bob.succeeds(bob.AcceptNewcomer(t.Context(), successor.ID, room.Newcomers[0].PeerID))
		restored.untilInside(successor.ID)
	})
}

func TestMemberWhomAnOfferHasMissedFollowsAfterAnInvite(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob")
		ana, bob := nodes[0], nodes[1]
		cid := start(t, loopback(t, "cid"))
		bob.workAlone(func() {
			cid.join(bob.invite(chat.InviteOptions{}))
			cid.tell("before")
			time.Sleep(meetingTime)
		})
		old := cid.state(lobby).ID
		switchOff(cid)
		ana.workAlone(func() { ana.continues() })
		switchOn(ana, bob, cid)
		if offer := cid.untilOffers(1)[0]; offer.Included {
			t.Fatalf("the offer is %+v", offer)
		}
		successor := must(cid.JoinRoom(t.Context(), ana.invite(chat.InviteOptions{})))(t)
		cid.untilInside(successor.ID)
		if offer := cid.state(old).Offers[0]; !offer.Included || len(offer.LeftOut) > 0 {
			t.Fatalf("after the invite, the offer is %+v", offer)
		}
		must(cid.FollowRoom(t.Context(), old, successor.ID))(t)
		cid.untilSays("before")
	})
}

func TestFollowerGivesNoKeysOfTheOldRoomToAComputerThatWasLeftBehind(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		link := invite.Link{Room: ana.inner().ID} // a member is welcomed with any secret
		req := wire.JoinRequest{Room: link.Room, Invite: link.PublicKey(), Origin: ana.host.Origin(), Name: "laptop"}
		copy(req.Proof[:], ed25519.Sign(link.Key(), replica.JoinProof(req, bob.host.Device)))
		ask := func() wire.JoinReply { return handler{bob.Node}.AdmitJoin(t.Context(), ana.host.Device, req) }
		if reply := ask(); len(reply.Keys) == 0 {
			t.Fatalf("a member is refused with %q", reply.Refused)
		}
		bob.continues("Ana")
		if reply := ask(); reply.Refused != wire.RefusedNotMember || len(reply.Keys) > 0 {
			t.Errorf("the answer is %q, with %d keys", reply.Refused, len(reply.Keys))
		}
	})
}

func TestAMemberWhoWasAwayFollowsThroughAnotherFollowerAndLosesNothing(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid", "Dee")
		ana, bob, cid, dee := all[0], all[1], all[2], all[3]
		noError(t, ana.SetRule(t.Context(), lobby, chat.RuleAsk, true))
		time.Sleep(meetingTime)
		switchOff(ana, dee)
		bob.continues("Ana")
		bob.tell("news")
		cid.follows()
		cid.untilSays("news")
		cid.readAll()
		switchOff(bob, cid)
		time.Sleep(aWeek)

		dee.workAlone(func() { dee.tell("anybody?") })
		switchOn(cid, dee)
		cid.untilSays("anybody?", "news")
		late := cid.withText("anybody?")
		if room := cid.state(lobby); room.Unread != 1 || room.FirstUnread != late.ID {
			t.Errorf("%d messages are unread from %q", room.Unread, room.FirstUnread)
		}
		cid.readAll()
		if unread := cid.state(lobby).Unread; unread != 0 {
			t.Errorf("%d messages stay unread", unread)
		}
		dee.untilOffers(1)
		time.Sleep(meetingTime) // the offer can arrive before the message that announces it
		dee.readAll()
		dee.follows()
		dee.untilSays("anybody?", "news")
		if unread := dee.state(lobby).Unread; unread != 1 {
			t.Errorf("%d messages are unread, want the one from before following", unread)
		}
	})
}

func TestASuccessorHasTheSettingsAdministratorsAndRollOfItsRoom(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := all[0], all[1], all[2]
		ctx := t.Context()
		noError(t, ana.PromoteMember(ctx, lobby, "Cid"))
		noError(t, ana.SetRule(ctx, lobby, chat.RuleAsk, true))
		noError(t, ana.SetRoomDescription(ctx, lobby, "Our garden"))
		noError(t, ana.SetTimer(ctx, lobby, aWeek))
		noError(t, ana.SwitchOrder(ctx, lobby, chat.Leader))
		entries := []chat.RollEntry{{Name: "Plot 1", Weight: 2 * chat.OneVote}, {Name: "Plot 2"}}
		must(ana.Send(ctx, chat.Draft{Room: lobby, Card: &chat.CardSpec{Type: chat.CardRoll, Title: "Plots", Entries: entries, QuorumRule: "2/3"}}))(t)
		noError(t, cid.SetRoomSettings(ctx, lobby, chat.RoomSettings{Notify: chat.NotifyMentions, Pinned: true}))
		time.Sleep(meetingTime)
		switchOff(ana)

		bob.continues("Ana")
		cid.follows()
		room := cid.state(lobby)
		hasRules := slices.Equal(room.Rules, []chat.Rule{chat.RuleAsk}) && room.Timer == aWeek && room.Order == chat.Leader
		if !room.Admin || !hasRules || room.Description != "Our garden" || !room.Settings.Pinned || room.Members != 2 {
			t.Errorf("the successor is %+v", room)
		}
		rolls := cid.cardsOf(chat.CardQuery{Roll: true, Names: true})
		if len(rolls) != 1 || rolls[0].Roll.Total != 3*chat.OneVote || rolls[0].Roll.QuorumRule != "2/3" {
			t.Errorf("the rolls are %+v", rolls)
		}
	})
}

func TestTheMailboxCarriesTheOfferAndTheSuccessor(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := all[0], all[1], all[2]
		_, link := postOffice(t, "box")
		ana.uses(link, true, bob, cid)
		ana.tell("before")
		time.Sleep(meetingTime)
		switchOff(ana, cid)
		bob.continues("Ana")
		bob.tell("news")
		time.Sleep(meetingTime)
		switchOff(bob)

		switchOn(cid)
		cid.follows()
		cid.untilSays("before", "news")
		cid.tell("thanks")
		cid.untilRead("thanks", func(m chat.Message) bool { return m.State == chat.Final })

		switchOn(ana) // a finder uses the creator's rights, and the mailbox passes that on
		before := ana.withText("before")
		must(ana.Send(t.Context(), chat.Draft{Room: lobby, Kind: chat.KindDeleted, ReplyTo: before.ID}))(t)
		cid.readAll()
		ana.tell("send money")
		cid.untilSays("before", "send money", "news", "thanks")
		time.Sleep(meetingTime)
		if room := cid.state(lobby); room.Unread != 0 || !slices.Contains(cid.said(), "before") {
			t.Errorf("%d messages are unread among %q", room.Unread, cid.said())
		}
	})
}

func TestEarlierMessagesCanBePagedOpenedForwardedAndDeletedButNotAnswered(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		ctx := t.Context()
		file := must(ana.AddFile(ctx, "plan.txt", strings.NewReader("the plan"), chat.FileOptions{}))(t)
		must(ana.Send(ctx, chat.Draft{Room: lobby, Text: "one", File: file}))(t)
		poll := must(ana.Send(ctx, chat.Draft{Room: lobby, Card: &chat.CardSpec{Type: chat.CardPoll, Title: "When?", Options: []string{"Now", "Later"}}}))(t)
		oldest := ana.state(lobby).ID
		for _, text := range []string{"two", "three"} {
			ana.continues()
			bob.follows()
			bob.tell(text)
			ana.withText(text)
		}

		whole := bob.lines()
		var backward, forward []string
		for q, more := (chat.PageQuery{Room: lobby, Limit: 2}), true; more; {
			page := must(bob.Page(ctx, q))(t)
			for _, m := range slices.Backward(page.Messages) {
				backward = append(backward, m.ID)
			}
			q.Before, more = page.Messages[0].Position, page.Older
		}
		slices.Reverse(backward)
		for q, more := (chat.PageQuery{Room: lobby, After: earlier.Position(chat.BeforeAll, 2), Limit: 3}), true; more; {
			page := must(bob.Page(ctx, q))(t)
			for _, m := range page.Messages {
				forward = append(forward, m.ID)
			}
			q.After, more = page.Messages[len(page.Messages)-1].Position, page.Newer
		}
		isSorted := slices.IsSortedFunc(whole, func(a, b chat.Message) int { return strings.Compare(a.Position, b.Position) })
		if !isSorted || len(backward) != len(whole) || !slices.Equal(forward, backward) {
			t.Errorf("%d messages, but paging gives\n%q\n%q", len(whole), backward, forward)
		}
		if own := must(bob.Page(ctx, chat.PageQuery{Room: lobby, After: chat.BeforeAll}))(t); earlier.Is(own.Messages[0].ID) || !own.Older {
			t.Errorf("reading from the start gives %+v", own)
		}

		one := bob.withText("one")
		if around := must(bob.Page(ctx, chat.PageQuery{Room: lobby, Around: one.ID, Limit: 1}))(t); around.Messages[0].ID != one.ID || !around.Newer {
			t.Errorf("the page around it is %+v", around)
		}
		var content bytes.Buffer
		noError(t, bob.ReadFile(ctx, lobby, one.ID, &content))
		info := must(bob.Info(ctx, lobby, one.ID))(t)
		cards := bob.cardsOf(chat.CardQuery{IDs: []string{earlier.ID(poll.ID, oldest)}})
		if content.String() != "the plan" || info.Message.ID != one.ID || len(cards) != 1 || cards[0].Title != "When?" {
			t.Errorf("got the file %q, the details %+v and the cards %+v", &content, info, cards)
		}
		for _, d := range []chat.Draft{
			{Room: lobby, Text: "an answer", ReplyTo: one.ID},
			{Room: lobby, Kind: chat.KindMove, ReplyTo: cards[0].ID, Move: &chat.Move{Do: chat.DoVote, Choices: []int{1}}},
			{Room: oldest, Text: "by the old id"},
		} {
			_, err := bob.Send(ctx, d)
			wantCode(t, err, chat.CodeForbidden)
		}
		must(bob.Send(ctx, chat.Draft{Room: lobby, Forward: chat.Source{Room: lobby, ID: one.ID}}))(t)
		must(bob.Send(ctx, chat.Draft{Room: lobby, Kind: chat.KindDeleted, ReplyTo: bob.withText("two").ID}))(t)
		noError(t, bob.Hide(ctx, lobby, []string{one.ID, cards[0].ID}))
		bob.untilSays("", "three", "one")
		ana.until("the deletion arrives", func() bool { return !slices.Contains(ana.said(), "two") })
	})
}

func TestRivalOffersAreBothShownAndOneCanBeTakenBack(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid", "Dee")
		ana, bob, cid, dee := all[0], all[1], all[2], all[3]
		old := dee.state(lobby).ID
		switchOff(ana)
		ofBob, ofCid := bob.continues("Ana"), cid.continues("Ana")
		dee.untilOffers(2)
		if rival := cid.untilOffers(1)[0]; rival.Successor != ofBob.ID {
			t.Errorf("the rival offer is %+v", rival)
		}

		noError(t, cid.LeaveRoom(t.Context(), ofCid.ID))
		if room := cid.state(lobby); room.ID != old {
			t.Errorf("after taking the offer back, the name means %+v", room)
		}
		cid.follows()
		dee.follows()
		if room := dee.state(lobby); room.ID != ofBob.ID {
			t.Errorf("the member is in %+v", room)
		}
	})
}

func TestLeavingAndDeletingASuccessorIncludesTheEarlierRoom(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		ana.continues()
		bob.follows()
		time.Sleep(meetingTime)
		noError(t, bob.LeaveRoom(t.Context(), lobby))
		if bob.listed() != 0 {
			t.Error("a room is still listed")
		}
		if err := bob.DeleteRoom(t.Context(), lobby, false); err != nil {
			wantCode(t, err, chat.CodeConflict)
		}
		bob.until("both rooms are deleted", func() bool { return len(bob.rooms.All()) == 0 })
	})
}

func TestLinkedDevicesFollowTogetherUnlessOneIsLeftBehind(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		desktop, lost := ana.linkNew("desktop"), ana.linkNew("lost")
		ana.tell("before")
		time.Sleep(meetingTime)
		successor := bob.continues("lost")
		ana.follows()
		bob.tell("news")
		desktop.until("it has followed", func() bool {
			room, err := desktop.Room(t.Context(), lobby)
			return err == nil && room.ID == successor.ID
		})
		desktop.untilSays("before", "news")
		time.Sleep(10 * time.Minute)
		if room, err := lost.Room(t.Context(), successor.ID); err == nil && room.Total > 0 {
			t.Errorf("the device that was left behind has %+v", room)
		}
	})
}

func TestPhonesStayTheSamePeopleInTheSuccessor(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := hosts(t, "Ana", "Bob", "Cid")
		ana, bob, cid := all[0], all[1], all[2]
		address := cid.openPhones()
		kim, troll, stolen := passOf(address, 1, "Kim"), passOf(address, 2, "Troll"), passOf(address, 3, "Lee")
		before := cid.visit(kim)
		before.say("before")
		cid.visit(troll)
		cid.visit(stolen)
		ana.untilPhones(3)
		noError(t, ana.RemoveMember(t.Context(), lobby, "Troll"))
		noError(t, ana.SignOut(t.Context(), lobby, "Lee", ""))
		noError(t, ana.SetRule(t.Context(), lobby, chat.RuleAsk, true))
		time.Sleep(meetingTime)
		switchOff(ana)

		successor := bob.continues("Ana")
		cid.follows()
		before.ends(chat.CodeBusy)
		after := cid.visit(kim)
		if after.RoomID != successor.ID || after.Person.ID != before.Person.ID || after.Continues != before.RoomID {
			t.Errorf("the visit is %+v", after.Visit)
		}
		after.say("after")
		bob.untilSays("before", "after")
		page := must(cid.Page(after.ctx, chat.PageQuery{Room: after.RoomID}))(t)
		if !slices.ContainsFunc(page.Messages, func(m chat.Message) bool { return m.Text == "before" && m.Mine }) {
			t.Errorf("the phone gets %+v", page.Messages)
		}
		cid.refuses(troll, chat.CodeForbidden)
		cid.refuses(stolen, chat.CodeOf(chat.ErrSignedOut))
	})
}
