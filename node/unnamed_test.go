package node

import (
	"slices"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/invites"
	"tertulia/node/internal/replica"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/p2p"
	"tertulia/p2p/wire"
)

// inviteBeforeBob returns a link that names only Ana, and Bob, who has joined since. Both are off.
func inviteBeforeBob(t *testing.T, rules ...chat.Rule) (link string, bob *rig) {
	ana := party(t, "Ana")[0]
	link = ana.invite(chat.InviteOptions{})
	bob = start(t, loopback(t, "Bob"))
	bob.join(link)
	for _, r := range rules {
		rule(r, true, ana, bob)
	}
	time.Sleep(meetingTime)
	switchOff(ana, bob)
	return link, bob
}

func TestGuestJoinsThroughAMemberThatItsLinkDoesNotName(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		link, bob := inviteBeforeBob(t)
		switchOn(bob)
		id := bob.say("welcome").ID
		cid := start(t, loopback(t, "Cid"))
		cid.host.Net.Meet(bob.Addrs()) // as if they were on one network
		cid.join(link)
		cid.untilShown(id)
	})
}

// asksThrough starts a guest on the network of member, and lets it use a link.
func asksThrough(t *testing.T, name string, member *rig, link string) *rig {
	guest := start(t, loopback(t, name))
	guest.host.Net.Meet(member.Addrs())
	time.Sleep(time.Second)
	must(guest.JoinRoom(t.Context(), link))(t)
	time.Sleep(time.Second)
	return guest
}

func TestGuestJoinsThroughTheLastMemberAfterTheInviterHasLeft(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := party(t, "Ana")[0]
		link := ana.invite(chat.InviteOptions{})
		bob := start(t, loopback(t, "Bob"))
		bob.join(link)
		ana.succeeds(ana.LeaveRoom(t.Context(), lobby))
		time.Sleep(meetingTime)
		ana.stop()
		asksThrough(t, "Cid", bob, link).untilState(lobby, chat.Joined)
	})
}

func TestUnnamedMemberTellsAnAbsentApplicantOfItsRemoval(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := party(t, "Ana")[0]
		rule(chat.RuleAsk, true, ana)
		link := ana.invite(chat.InviteOptions{})
		bob, _ := knocks(t, "Bob", link)
		ana.succeeds(ana.AcceptNewcomer(t.Context(), lobby, ana.state(lobby).Newcomers[0].Name))
		bob.untilState(lobby, chat.Joined)
		time.Sleep(meetingTime)
		ana.stop()
		cid := asksThrough(t, "Cid", bob, link)
		cid.stop()
		switchOn(ana)
		time.Sleep(meetingTime)
		ana.succeeds(ana.AcceptNewcomer(t.Context(), lobby, ana.state(lobby).Newcomers[0].Name))
		ana.succeeds(ana.RemoveMember(t.Context(), lobby, cid.PeerID()))
		time.Sleep(meetingTime)
		ana.stop()
		switchOn(cid)
		cid.host.Net.Meet(bob.Addrs())
		time.Sleep(time.Minute)
		cid.wantState(chat.Failed, chat.WaitRemoved)
	})
}

func TestUnnamedMemberTakesARequestAndItsWithdrawalAtOnce(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		link, bob := inviteBeforeBob(t, chat.RuleAsk)
		switchOn(bob)
		cid := asksThrough(t, "Cid", bob, link)
		if reason := cid.state(lobby).Waiting.Reason; reason != chat.WaitApproval {
			t.Errorf("Cid waits for %q", reason)
		}
		cid.succeeds(cid.LeaveRoom(t.Context(), lobby))
		time.Sleep(time.Second)
		if requesters := bob.inner().View().Requesters; len(requesters) > 0 {
			t.Errorf("Bob still has %d requests", len(requesters))
		}
	})
}

func TestGuestThatWasAdmittedAfterWithdrawingLeavesThroughAnUnnamedMember(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := party(t, "Ana")[0]
		link := ana.invite(chat.InviteOptions{})
		bob := start(t, loopback(t, "Bob"))
		bob.join(link)
		rule(chat.RuleAsk, true, ana, bob)
		ana.stop()
		cid := asksThrough(t, "Cid", bob, link)
		bob.stop()
		cid.succeeds(cid.SetUsername(t.Context(), "Cid"))
		cid.succeeds(cid.LeaveRoom(t.Context(), lobby))
		cid.stop()
		switchOn(ana, bob)
		ana.untilNewcomers(1)
		ana.succeeds(ana.AcceptNewcomer(t.Context(), lobby, "Cid"))
		time.Sleep(meetingTime)
		switchOff(ana, bob)

		switchOn(cid, bob)
		for elapsed := range meetingTime / time.Second {
			time.Sleep(time.Second)
			if members := bob.state(lobby).Members; members != 2 && elapsed >= 5 {
				t.Fatalf("after %d seconds, the room has %d members", elapsed, members)
			}
			if online := bob.state(lobby).Online; online != 1 {
				t.Fatalf("%d members are online", online)
			}
		}
		bob.wantMembers(2)
		var kinds []chat.Kind
		for _, m := range must(bob.Page(t.Context(), chat.PageQuery{Room: lobby}))(t).Messages {
			if m.Sender == "Cid" {
				kinds = append(kinds, m.Kind)
			}
		}
		if !slices.Equal(kinds, []chat.Kind{chat.KindJoined, chat.KindLeft}) {
			t.Errorf("the guest has the lines %v", kinds)
		}
	})
}

func TestUnnamedMemberSaysThatAnInviteIsUsedUp(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := party(t, "Ana")[0]
		link := ana.invite(chat.InviteOptions{Uses: 1})
		bob := start(t, loopback(t, "Bob"))
		bob.join(link)
		time.Sleep(meetingTime)
		ana.stop()
		cid := asksThrough(t, "Cid", bob, link)
		time.Sleep(time.Minute)
		if reason := cid.state(lobby).Waiting.Reason; reason != chat.WaitUsedUp {
			t.Errorf("Cid waits for %q", reason)
		}
	})
}

func TestMemberThatGetsARequestTogetherWithTheEndOfItsInviteAnswersIt(t *testing.T) {
	t.Parallel()
	for _, reason := range []chat.WaitReason{chat.WaitUsedUp, chat.WaitRevoked} {
		inVirtualTime(t, func(t *testing.T) {
			all := acquainted(t, "Ana", "Bob", "Cid", "Dan")
			ana, bob, cid := all[0], all[1], all[2]
			rule(chat.RuleAsk, true, all...)
			switchOff(cid, all[3])
			time.Sleep(time.Minute)
			link := ana.invite(chat.InviteOptions{Uses: 1, Expires: time.Hour})
			time.Sleep(meetingTime)
			first, second := asksThrough(t, "First", bob, link), asksThrough(t, "Second", bob, link)
			ana.untilNewcomers(2)
			switchOff(first, second)
			time.Sleep(2 * time.Hour)
			if reason == chat.WaitUsedUp {
				ana.succeeds(ana.AcceptNewcomer(t.Context(), lobby, "First"))
			} else {
				ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Dan"))
			}
			switchOff(ana, bob)
			meetBriefly(ana, cid)

			switchOn(cid, second)
			second.host.Net.Meet(cid.Addrs())
			time.Sleep(2 * time.Minute)
			if got := second.state(lobby).Waiting.Reason; got != reason {
				t.Errorf("the guest waits for %q, want %q", got, reason)
			}
		})
	}
}

func TestMemberAnswersNoCallForAnInviteThatItDoesNotKnow(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		link, bob := inviteBeforeBob(t)
		switchOn(bob)
		eve := start(t, loopback(t, "Eve"))
		eve.host.Net.Meet(bob.Addrs())
		time.Sleep(meetingTime)
		key := must(invite.Parse(link, time.Now()))(t).PublicKey()
		ofOtherGuest, _ := replica.InviteProofs(key, ordering.DeviceKey{1}, bob.device())
		ofOtherInvite, _ := replica.InviteProofs(ordering.InviteKey{1}, eve.device(), bob.device())
		for _, data := range [][]byte{nil, ofOtherGuest, ofOtherInvite} {
			reply := must(eve.host.Net.Mail(t.Context(), bob.device(), wire.MailRequest{Call: replica.InviteCall, Data: data}))(t)
			if len(reply.Data) > 0 {
				t.Errorf("Bob answers the request %x", data)
			}
		}
	})
}

func TestUnnamedMemberAnnouncesItselfToGuestsUnlessTheyNeedAnApproval(t *testing.T) {
	t.Parallel()
	for _, rules := range [][]chat.Rule{nil, {chat.RuleAsk}} {
		inVirtualTime(t, func(t *testing.T) {
			text, bob := inviteBeforeBob(t, rules...)
			switchOn(bob)
			link := must(invite.Parse(text, time.Now()))(t)
			link.Ticket = bob.groupSecret().Ticket(link.PublicKey())
			channel := invites.GuestChannels(link)[1]
			channel.Role = p2p.InGroup
			if announces := bob.plans(channel); announces != (rules == nil) {
				t.Errorf("with the rules %v, Bob announces himself: %t", rules, announces)
			}
		})
	}
}
