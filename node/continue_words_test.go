package node

import (
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/node/invite"
)

// These tests are about what the author of an offer and its followers are told.

func TestPreviewOfAnOfferNamesTheGuestsAndChangesNothing(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		lost := time.Now()
		time.Sleep(time.Second)
		newcomer(ana, "guest", "Dee")
		time.Sleep(meetingTime)
		o := chat.ContinueOptions{Room: lobby, Without: []string{"Ana"}, LostSince: lost, Preview: true}
		offers := must(bob.ContinueRoom(t.Context(), o))(t).Offers
		if len(offers) != 1 || !slices.Equal(offers[0].LeftOut, []string{"Ana", "Dee (guest)"}) {
			t.Errorf("the preview is %+v", offers)
		}
		if room := bob.state(lobby); len(room.Continues) > 0 || len(room.Offers) > 0 {
			t.Errorf("the room is %+v", room)
		}
	})
}

func TestSuccessorDoesNotShowAnEarlierRemovalAsAnActOfItsCreator(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid", "Dee")
		ana, bob, cid, dee := all[0], all[1], all[2], all[3]
		ana.expel(cid, bob)
		bob.continues("Ana")
		dee.follows()
		for _, r := range []*rig{bob, dee} {
			removals := slices.DeleteFunc(r.lines(), func(m chat.Message) bool { return m.Kind != chat.KindRemoved })
			if len(removals) != 2 { // Cid's in the earlier room, and Ana's
				t.Errorf("%s shows the removals %+v", r.NodeID(), removals)
			}
		}
	})
}

func TestLinkOfAnOfferHasTheNameFromBeforeTheLoss(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		old, lost := bob.state(lobby).ID, time.Now()
		time.Sleep(time.Second)
		ana.succeeds(ana.RenameRoom(t.Context(), lobby, "mine now"))
		time.Sleep(meetingTime)
		must(bob.ContinueRoom(t.Context(), chat.ContinueOptions{Room: old, Without: []string{"Ana"}, LostSince: lost}))(t)
		history := bob.history()
		_, link, _ := strings.Cut(history[len(history)-1].Text, "\n")
		if name := must(invite.Parse(link, time.Time{}))(t).Name; name != lobby {
			t.Errorf("the link names %q", name)
		}
	})
}

func TestAuthorOfAnOfferIsToldThatConnectedMembersHaveYetToFollow(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid")
		bob, cid := all[1], all[2]
		bob.continues("Ana")
		time.Sleep(meetingTime)
		if w := bob.state(lobby).Waiting; !w.Unfollowed {
			t.Errorf("while Cid is online, the room waits for %+v", w)
		}
		switchOff(cid)
		bob.until("nobody is online", func() bool {
			w := bob.state(lobby).Waiting
			return w.Reason == chat.WaitNobody && !w.Unfollowed
		})
	})
}

func TestComputerThatALaterOfferLeavesBehindIsNotToldThatMembersHaveYetToFollow(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		ana.continues()
		bob.follows()
		time.Sleep(meetingTime)
		switchOff(ana)
		bob.continues("Ana")
		switchOn(ana)
		time.Sleep(meetingTime)
		if w := ana.state(lobby).Waiting; w.Unfollowed {
			t.Errorf("the room waits for %+v", w)
		}
	})
}

func TestRepeatedRemovalIsNotShownAsADecisionOfTheOffersAuthor(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob := all[0], all[1]
		noError(t, ana.RemoveMember(t.Context(), lobby, "Cid"))
		time.Sleep(meetingTime)
		bob.continues()
		time.Sleep(meetingTime)
		isRemoval := func(m chat.Message) bool { return m.Kind == chat.KindRemoved }
		finals := bob.finals()
		if i := slices.IndexFunc(finals, isRemoval); i < 0 || !finals[i].Implied {
			t.Errorf("the successor's removal is at %d in %+v", i, finals)
		}
	})
}
