package node

import (
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/invites"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/p2p"
)

// linkTo reads the link that a node hands out.
func (r *rig) linkTo(o chat.InviteOptions) invite.Link {
	r.t.Helper()
	return must(invite.Parse(r.invite(o), time.Now()))(r.t)
}

func TestInviteExpiresAfterAWeekByDefault(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		for _, r := range nodes {
			one, two := r.linkTo(chat.InviteOptions{}), r.linkTo(chat.InviteOptions{})
			if one.Secret != two.Secret || one.Name != lobby || one.Room != r.inner().ID || one.Peers[0].Device != r.device() {
				t.Errorf("%s: %+v, then %+v", r.NodeID(), one, two)
			}
			if left := time.Until(one.Expires); left > chat.InviteLife || left < chat.InviteLife-24*time.Hour {
				t.Errorf("%s: it ends in %s", r.NodeID(), left)
			}
			never := r.linkTo(chat.InviteOptions{Expires: chat.NeverExpires})
			if !never.Expires.IsZero() || never.Secret == one.Secret || r.linkTo(chat.InviteOptions{Expires: chat.NeverExpires}).Secret != never.Secret {
				t.Errorf("%s: without an end: %+v", r.NodeID(), never)
			}
		}
		a := nodes[0]
		if one, two := a.linkTo(chat.InviteOptions{Uses: 1}), a.linkTo(chat.InviteOptions{Uses: 1}); one.Secret == two.Secret {
			t.Error("two people were given one invite that lets in one")
		}
		for _, uses := range []int{-1, 1 << 31} {
			_, err := a.Invite(t.Context(), chat.InviteOptions{Room: lobby, Uses: uses})
			wantCode(t, err, chat.CodeInvalid)
		}
	})
}

func TestRemovingMemberRevokesExistingInvites(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2", "n3")
		a, b, c := nodes[0], nodes[1], nodes[2]
		old := b.invite(chat.InviteOptions{})
		olds := []string{old, a.invite(chat.InviteOptions{})}
		a.until("it knows b's", func() bool { return len(must(a.Invites(t.Context(), lobby))(t)) == 2 })
		if err := a.RemoveMember(t.Context(), lobby, "n3"); err != nil {
			t.Fatal(err)
		}
		b.until("it is told", func() bool { return !b.inner().View().Member[c.device()] })
		for _, r := range []*rig{a, b} {
			if left := must(r.Invites(t.Context(), lobby))(t); len(left) != 0 {
				t.Errorf("%s still has %+v", r.NodeID(), left)
			}
		}
		for i, link := range olds {
			again := start(t, loopback(t, "again")) // the same person, with a fresh data directory
			room := must(again.JoinRoom(t.Context(), link))(t)
			if got := again.untilState(room.ID, chat.Failed); got.Waiting.Reason != chat.WaitRevoked {
				t.Errorf("invite %d: %+v", i, got)
			}
		}
		start(t, loopback(t, "n4")).join(b.invite(chat.InviteOptions{}))
	})
}

func TestMemberThatJoinedInTimeRaisesNoStrayWarningWhenItsAdmitterLeaves(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob")
		ana, bob := nodes[0], nodes[1]
		link := ana.invite(chat.InviteOptions{})
		time.Sleep(meetingTime)
		switchOff(ana)
		cid := start(t, loopback(t, "Cid"))
		cid.join(link)
		bob.succeeds(bob.LeaveRoom(t.Context(), lobby))
		time.Sleep(meetingTime)
		switchOff(bob, cid)
		ana.workAlone(func() { ana.succeeds(ana.RevokeInvite(t.Context(), lobby, link)) })

		switchOn(ana, cid)
		ana.untilShown(cid.tell("hello"))
		isStray := func(w chat.Warning) bool { return w.Kind == chat.WarnStray }
		if warnings := must(ana.Status(t.Context()))(t).Warnings; slices.ContainsFunc(warnings, isStray) {
			t.Errorf("Ana is warned: %+v", warnings)
		}
	})
}

func TestJoinThroughAMemberThatMissedTheRevocationRaisesStrayWarning(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob")
		ana, bob := nodes[0], nodes[1]
		link := ana.invite(chat.InviteOptions{})
		time.Sleep(meetingTime)
		switchOff(bob)
		ana.succeeds(ana.RevokeInvite(t.Context(), lobby, link))
		switchOff(ana)

		time.Sleep(time.Minute)
		switchOn(bob)
		cid := start(t, loopback(t, "Cid"))
		cid.join(link)
		time.Sleep(meetingTime)
		switchOff(cid)
		switchOn(ana)
		time.Sleep(meetingTime)
		ana.wantWarningInView(chat.WarnStray)
	})
}

// x is removed while b is away, and comes back through b by an old invite, with a fresh directory.
func TestJoinByInviteOlderThanRemovalRaisesStrayWarning(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "a", "b", "x")
		a, b, x := nodes[0], nodes[1], nodes[2]
		old := b.invite(chat.InviteOptions{})
		a.until("it knows the invite", func() bool { return len(must(a.Invites(t.Context(), lobby))(t)) == 2 })
		b.stop()
		if err := a.RemoveMember(t.Context(), lobby, "x"); err != nil {
			t.Fatal(err)
		}
		a.stop()
		x.stop()
		b = b.again()
		again := start(t, loopback(t, "again"))
		again.join(old)
		called(map[*rig]string{again: "Xavier"})
		b.untilShown(again.say("me again").ID)
		a = a.again()
		for _, r := range []*rig{a, b} {
			warned := func() bool {
				return slices.ContainsFunc(must(r.Status(t.Context()))(t).Warnings, func(w chat.Warning) bool {
					return w.Kind == chat.WarnStray && slices.Equal(w.Members, []string{"Xavier"})
				})
			}
			r.until("it warns", warned)
		}
		again.until("it knows of the removal", func() bool { return len(again.inner().View().Strays) == 1 })
		if _, warns := again.warned(chat.WarnStray); warns {
			t.Error("the newcomer is warned of itself")
		}
		if err := a.RemoveMember(t.Context(), lobby, "Xavier"); err != nil {
			t.Fatal(err)
		}
		for _, w := range must(a.Status(t.Context()))(t).Warnings {
			if w.Kind == chat.WarnStray {
				t.Errorf("it still warns: %+v", w)
			}
		}
	})
}

func TestJoinBeforeAnUnawareAdminsRestrictionRaisesNoWarning(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid")
		ana, bob := nodes[0], nodes[1]
		switchOn(ana, bob)
		link := bob.onlyBy()
		time.Sleep(meetingTime)
		ana.stop()
		carla := start(t, loopback(t, "carla"))
		carla.join(link)
		switchOff(bob, carla)
		switchOn(ana)
		ana.succeeds(ana.SetRule(t.Context(), lobby, chat.RuleAsk, true))
		ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Cid"))
		switchOn(bob)
		ana.until("it knows of the newcomer", func() bool { return ana.inner().View().Member[carla.device()] })
		if name, isWarned := ana.warned(chat.WarnStray); isWarned {
			t.Errorf("Ana is warned of %s", name)
		}
	})
}

func TestInvitesAreListedAndRevoked(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b := nodes[0], nodes[1]
		mine := b.invite(chat.InviteOptions{Expires: time.Hour, Uses: 3})
		a.until("it knows of both", func() bool { return len(must(a.Invites(t.Context(), lobby))(t)) == 2 })
		first, second := must(a.Invites(t.Context(), lobby))(t)[0], must(a.Invites(t.Context(), lobby))(t)[1]
		if first.By != "n1" || first.Used != 1 || first.Uses != 0 || first.Link == "" || !first.Revocable {
			t.Errorf("the creator's: %+v", first)
		}
		if second.By != "n2" || second.Used != 0 || second.Uses != 3 || second.Link != "" || !second.Revocable || !second.Expires.Equal(must(invite.Parse(mine, time.Now()))(t).Expires) {
			t.Errorf("the other's: %+v", second)
		}
		seen := must(b.Invites(t.Context(), lobby))(t)
		if len(seen) != 2 || seen[0].Revocable || seen[0].Link != "" || !seen[1].Revocable || must(invite.Parse(seen[1].Link, time.Now()))(t).Secret != must(invite.Parse(mine, time.Now()))(t).Secret {
			t.Errorf("as the other sees them: %+v", seen)
		}
		wantCode(t, b.RevokeInvite(t.Context(), lobby, first.ID), chat.CodeForbidden)
		wantCode(t, b.RevokeInvite(t.Context(), lobby, first.Link), chat.CodeForbidden)
		wantCode(t, b.RevokeInvite(t.Context(), lobby, "nothing"), chat.CodeNotFound)
		other := must(a.CreateRoom(t.Context(), "other", chat.Lamport))(t)
		if err := a.RevokeInvite(t.Context(), other.ID, first.Link); err == nil || !strings.Contains(err.Error(), "not to other") {
			t.Errorf("revoking the link of another room gives %v", err)
		}
		if err := a.RevokeInvite(t.Context(), lobby, second.ID); err != nil {
			t.Fatal(err)
		}
		b.until("it is gone", func() bool { return len(must(b.Invites(t.Context(), lobby))(t)) == 1 })
		c := start(t, loopback(t, "n3"))
		room := must(c.JoinRoom(t.Context(), mine))(t)
		c.untilState(room.ID, chat.Failed)
	})
}

// Earlier versions kept the secret of an invite without an end that the genesis entry
// named, and handed it out again and again.
func TestTheInviteOfAnEarlierVersionIsListed(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := start(t, loopback(t, "n1"))
		a.create(lobby)
		never := a.linkTo(chat.InviteOptions{Expires: chat.NeverExpires})
		id := a.inner().ID.String()
		if err := a.host.Store.Put(t.Context(), host.SettingInvite+id+"/"+invites.ID(never.PublicKey()), nil); err != nil {
			t.Fatal(err)
		}
		if err := a.host.Store.Put(t.Context(), host.SettingInvite+id, never.Secret[:]); err != nil {
			t.Fatal(err)
		}
		list := must(a.Invites(t.Context(), lobby))(t)
		if len(list) != 1 || list[0].Link == "" || !list[0].Expires.IsZero() {
			t.Errorf("%+v", list)
		}
		if a.linkTo(chat.InviteOptions{}).Secret == never.Secret {
			t.Error("it is handed out where one that ends was asked for")
		}
	})
}

func TestInviteLimitsAddressesAndCoversEachNetworkScope(t *testing.T) {
	t.Parallel()
	relayed := "/ip4/5.6.7.8/tcp/4001/p2p/" + p2p.PeerIDOf(ordering.DeviceKey{1}) + "/p2p-circuit"
	tell := func(addrs ...string) []string {
		for i := range addrs {
			addrs[i] += "/p2p/" + p2p.PeerIDOf(ordering.DeviceKey{2})
		}
		return host.InviteAddrs(addrs)
	}
	got := tell("/ip4/172.17.0.1/tcp/1", "/ip4/172.18.0.1/tcp/1", "/ip4/172.17.0.1/udp/1/quic-v1", "/ip4/192.168.0.2/tcp/1", "/ip4/192.168.0.2/udp/1/quic-v1",
		"/ip4/8.8.8.8/tcp/1", "/ip4/8.8.8.8/udp/1/quic-v1", relayed, "/ip4/127.0.0.1/tcp/1")
	want := []string{
		"/ip4/8.8.8.8/tcp/1", "/ip4/192.168.0.2/tcp/1", "/ip4/172.17.0.1/tcp/1", relayed, "/ip4/8.8.8.8/udp/1/quic-v1",
	}
	if !slices.Equal(got, want) {
		t.Errorf("told %q, want %q", got, want)
	}
	got = tell("/ip4/10.8.0.6/tcp/1", "/ip4/10.8.0.6/udp/1/quic-v1", "/ip4/10.9.0.6/tcp/1", "/ip4/10.9.0.6/udp/1/quic-v1", "/ip4/192.168.0.2/tcp/1")
	if !slices.Contains(got, "/ip4/192.168.0.2/tcp/1") {
		t.Errorf("beside two VPNs: told %q", got)
	}
	if got := tell("/ip4/127.0.0.1/tcp/1"); len(got) != 1 {
		t.Errorf("on one machine alone: told %q", got)
	}
	nodes := party(t, "n1", "n2", "n3", "n4", "n5")
	l := nodes[4].linkTo(chat.InviteOptions{})
	if len(l.Peers) != host.MaxInviters || l.Peers[0].Device != nodes[4].device() {
		t.Errorf("names %d members, this node first: %t", len(l.Peers), l.Peers[0].Device == nodes[4].device())
	}
}

func TestOldLinkDoesNotBringBackTheRoomsOldName(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob")
		ana, bob := nodes[0], nodes[1]
		id, link := bob.state(lobby).ID, ana.invite(chat.InviteOptions{})
		ana.succeeds(ana.RenameRoom(t.Context(), id, "choir"))
		time.Sleep(meetingTime)
		ana.succeeds(ana.RemoveMember(t.Context(), id, "Bob"))
		time.Sleep(meetingTime)
		must(bob.joinRoom(t.Context(), link))(t)
		time.Sleep(meetingTime)
		if name := bob.state(id).Name; name != "choir" {
			t.Errorf("the room is called %q", name)
		}
	})
}
