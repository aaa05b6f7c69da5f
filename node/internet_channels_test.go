package node

import (
	"slices"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/invites"
	"tertulia/node/internal/replica"
	"tertulia/node/invite"
	"tertulia/p2p"
)

// plans reports whether the node would use a channel in the public DHT, whatever its expiry.
func (r *rig) plans(want p2p.Channel) bool {
	return slices.ContainsFunc(r.newPlanner().Plan(r.t.Context()), func(c p2p.Channel) bool {
		c.ExpiresMS = 0
		return c == want
	})
}

func (r *rig) groupSecret() replica.GroupSecret {
	return must(r.inner().GroupSecret(r.t.Context()))(r.t)
}

func TestRemovalClosesRendezvousChannelsOfRemovedMemberAndOldInvites(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2", "n3")
		a, b, c := nodes[0], nodes[1], nodes[2]
		link := must(invite.Parse(a.invite(chat.InviteOptions{}), time.Now()))(t)
		sought := invites.GuestChannels(link)
		hosted := map[*rig]p2p.Channel{
			a: {Role: p2p.AsHost, Secret: sought[0].Secret, Room: link.Room},
			b: {Role: p2p.AsHost, Secret: sought[1].Secret, Room: link.Room},
		}
		third := p2p.Channel{Role: p2p.AsMember, Device: c.device()}
		for r, channel := range hosted {
			r.until("it awaits guests and n3", func() bool { return r.plans(channel) && r.plans(third) })
		}

		a.expel(c, a, b)
		for r, channel := range hosted {
			if r.plans(channel) || r.plans(third) {
				t.Errorf("%s can still be followed", r.NodeID())
			}
		}
		if b.groupSecret().Ticket(link.PublicKey()) == link.Ticket {
			t.Error("the removed member can still compute tickets")
		}
	})
}

func TestRoomRendezvousChannelIsActiveWhileMemberIsAbsentAndRotatesOnRemoval(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2", "n3")
		a, b, c := nodes[0], nodes[1], nodes[2]
		active := p2p.Channel{Role: p2p.InGroup, Secret: c.groupSecret().Key}
		paused := active
		paused.Paused = true
		a.until("the channel is paused", func() bool { return a.plans(paused) })
		b.stop()
		a.until("the channel is used", func() bool { return a.plans(active) })

		a.expel(c, a)
		if a.plans(active) || a.plans(paused) {
			t.Error("the removed member can still read the room's channel")
		}
	})
}

func TestMailboxFollowsRoomsRendezvousChannelUntilItIsRemoved(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2", "n3")
		a, b, c := nodes[0], nodes[1], nodes[2]
		cfg := loopback(t, "box")
		cfg.Mailbox = true
		box := start(t, cfg)
		must(a.AddMailbox(t.Context(), chat.MailboxOptions{Room: lobby, Link: must(box.MailboxLink(t.Context()))(t)}))(t)
		b.stop()
		current := func() p2p.Channel { return p2p.Channel{Role: p2p.InGroup, Secret: a.groupSecret().Key} }
		box.until("it announces itself", func() bool { return box.plans(current()) })

		old := current()
		a.expel(c, a)
		box.until("it has changed channels", func() bool { return box.plans(current()) && !box.plans(old) })

		if err := a.RemoveMailbox(t.Context(), lobby, "box"); err != nil {
			t.Fatal(err)
		}
		if box.mailbox.GroupSecret(a.inner().ID).Key == a.groupSecret().Key {
			t.Error("the removed mailbox can still read the room's channel")
		}
	})
}

func TestNewcomerSeeksAMemberUnderEachSecretThatTheMemberMayStillHave(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "ana", "early", "late", "guest", "visitor")
		ana, early, late, guest, visitor := nodes[0], nodes[1], nodes[2], nodes[3], nodes[4]
		first := early.groupSecret().Key
		early.stop()
		ana.expel(guest, ana, late)
		late.until("the key is replaced", func() bool { return late.groupSecret().IsKnown() })
		second := late.groupSecret().Key
		late.stop()
		ana.expel(visitor, ana)

		newcomer := start(t, loopback(t, "newcomer"))
		newcomer.join(ana.invite(chat.InviteOptions{}))
		for _, secret := range [][32]byte{first, second} {
			seeker := p2p.Channel{Role: p2p.AsSeeker, Secret: secret}
			newcomer.until("it reads the old channel", func() bool { return newcomer.plans(seeker) })
			if newcomer.plans(p2p.Channel{Role: p2p.InGroup, Secret: secret}) {
				t.Error("the newcomer announces itself to a removed member")
			}
			if ana.plans(seeker) {
				t.Error("Ana reads an old channel, although all members know her")
			}
		}
	})
}

func TestOnlyAKeeperAnswersALinkFromBeforeADeparture(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid", "Dee")
		ana, keeper, other, leaver := all[0], all[1], all[2], all[3]
		keeper.keepsGoing(chat.KeepOptions{On: true})
		link := must(invite.Parse(ana.invite(chat.InviteOptions{}), time.Now()))(t)
		time.Sleep(meetingTime)
		leaver.succeeds(leaver.LeaveRoom(t.Context(), lobby))
		time.Sleep(meetingTime)
		sought := invites.GuestChannels(link)
		shared := p2p.Channel{Role: p2p.InGroup, Secret: sought[len(sought)-1].Secret}
		if !keeper.plans(shared) || other.plans(shared) {
			t.Errorf("the keeper answers: %t, another member: %t", keeper.plans(shared), other.plans(shared))
		}
	})
}

func TestOnlyAnAdministratorsKeeperAnswersAnotherMembersLinkIfNewcomersNeedApproval(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid")
		ana, admin, other := all[0], all[1], all[2]
		noError(t, ana.SetRule(t.Context(), lobby, chat.RuleAsk, true))
		noError(t, ana.PromoteMember(t.Context(), lobby, "Bob"))
		admin.keepsGoing(chat.KeepOptions{On: true})
		other.keepsGoing(chat.KeepOptions{On: true})
		link := must(invite.Parse(ana.invite(chat.InviteOptions{}), time.Now()))(t)
		time.Sleep(meetingTime)
		sought := invites.GuestChannels(link)
		shared := p2p.Channel{Role: p2p.InGroup, Secret: sought[len(sought)-1].Secret}
		if !admin.plans(shared) || other.plans(shared) {
			t.Errorf("the administrator answers: %t, another keeper: %t", admin.plans(shared), other.plans(shared))
		}
	})
}

// acceptedWhileOff returns a link for one use that names only Ana, who is off, and Bob, whose computer is an administrator's keeper.
// Bob has accepted the guest, which is off too.
func acceptedWhileOff(t *testing.T, life time.Duration) (link invite.Link, bob, guest *rig) {
	all := acquainted(t, "Ana", "Bob")
	ana, bob := all[0], all[1]
	noError(t, ana.PromoteMember(t.Context(), lobby, "Bob"))
	rule(chat.RuleAsk, true, all...)
	bob.keepsGoing(chat.KeepOptions{On: true})
	switchOff(bob)
	time.Sleep(time.Minute)
	text := ana.invite(chat.InviteOptions{Uses: 1, Expires: life})
	switchOn(bob)
	time.Sleep(meetingTime)
	switchOff(ana)
	guest = asksThrough(t, "Gil", bob, text)
	bob.untilNewcomers(1)
	switchOff(guest)
	bob.succeeds(bob.AcceptNewcomer(t.Context(), lobby, "Gil"))
	time.Sleep(meetingTime)
	return must(invite.Parse(text, time.Now()))(t), bob, guest
}

func sharedChannelOf(link invite.Link) p2p.Channel {
	sought := invites.GuestChannels(link)
	return p2p.Channel{Role: p2p.InGroup, Secret: sought[len(sought)-1].Secret}
}

func TestUsedUpInviteIsAnsweredUntilItsGuestHasArrived(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		link, bob, guest := acceptedWhileOff(t, time.Hour)
		if !bob.plans(sharedChannelOf(link)) {
			t.Error("the accepted guest cannot find the keeper")
		}
		switchOn(guest)
		guest.untilState(lobby, chat.Joined)
		bob.until("the invite is no longer answered", func() bool { return !bob.plans(sharedChannelOf(link)) })
	})
}

func TestUsedUpInviteWithoutExpiryIsNotAnsweredForever(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		link, bob, _ := acceptedWhileOff(t, -1)
		isAnsweredAtFirst := bob.plans(sharedChannelOf(link))
		switchOff(bob)
		time.Sleep(replica.RequestGrace)
		switchOn(bob)
		if isAnswered := bob.plans(sharedChannelOf(link)); !isAnsweredAtFirst || isAnswered {
			t.Errorf("answered at first: %t, after the grace period: %t", isAnsweredAtFirst, isAnswered)
		}
	})
}

func TestGuestSeeksTheUnnamedMemberThatHasItsRequestAfterTheInviteHasExpired(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		_, bob, guest := acceptedWhileOff(t, time.Hour)
		switchOff(bob)
		time.Sleep(2 * time.Hour)
		switchOn(guest)
		time.Sleep(time.Second)
		if !guest.plans(p2p.Channel{Role: p2p.AsMember, Device: bob.device(), Newcomer: true}) {
			t.Error("the guest does not seek the keeper")
		}
	})
}
