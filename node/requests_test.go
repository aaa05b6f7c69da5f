package node

import (
	"crypto/ed25519"
	"reflect"
	"slices"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/invites"
	"tertulia/node/internal/replica"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/p2p/wire"
)

// strict is a lobby with the rule that an administrator lets newcomers in. Its creator is Ana, at n1.
func strict(t *testing.T) (a, b *rig) {
	t.Helper()
	nodes := party(t, "n1", "n2")
	a, b = nodes[0], nodes[1]
	called(map[*rig]string{a: "Ana", b: "Bob"})
	introduced(a, b)
	wantCode(t, b.SetRule(t.Context(), lobby, chat.RuleAsk, true), chat.CodeForbidden)
	if err := a.SetRule(t.Context(), lobby, chat.RuleAsk, true); err != nil {
		t.Fatal(err)
	}
	if !slices.Equal(a.state(lobby).Rules, []chat.Rule{chat.RuleAsk}) {
		t.Error("the rule does not hold at once")
	}
	b.until("it knows the rule", func() bool { return slices.Equal(b.state(lobby).Rules, []chat.Rule{chat.RuleAsk}) })
	return a, b
}

// onlyBy returns an invite of r that names no other member.
func (r *rig) onlyBy() string {
	l := r.linkTo(chat.InviteOptions{})
	l.Peers = slices.DeleteFunc(l.Peers, func(p invite.Peer) bool { return p.Device != r.device() })
	return l.String()
}

// knocks starts a node that asks to join, and waits until it is told that somebody must let it in.
func knocks(t *testing.T, name, link string) (r *rig, room string) {
	t.Helper()
	r = start(t, loopback(t, name))
	called(map[*rig]string{r: "Carla"})
	room = must(r.JoinRoom(t.Context(), link))(t).ID
	r.until("it waits to be let in", func() bool { return r.state(room).Waiting.Reason == chat.WaitApproval })
	return r, room
}

// receivesRequest completes and signs req, and returns the reply of r.
func (r *rig) receivesRequest(link invite.Link, req wire.JoinRequest) wire.JoinReply {
	req.Room, req.Invite, req.Name = link.Room, link.PublicKey(), "n7"
	copy(req.Proof[:], ed25519.Sign(link.Key(), replica.JoinProof(req, r.device())))
	return handler{r.Node}.AdmitJoin(r.t.Context(), req.Origin.Device, req)
}

func TestAnAdministratorLetsANewcomerIn(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a, b := strict(t)
		c, room := knocks(t, "n3", b.onlyBy())
		want := []chat.Newcomer{{Name: "Carla", NodeID: "n3", PeerID: c.PeerID(), InvitedBy: "Bob"}}
		a.until("it is asked", func() bool { return slices.Equal(a.state(lobby).Newcomers, want) })
		if names, ok := a.warned(chat.WarnNewcomer); !ok || names != "Carla" {
			t.Errorf("status tells of %q", names)
		}
		if got := b.state(lobby).Newcomers; len(got) > 0 {
			t.Errorf("a member without the right is asked: %+v", got)
		}
		wantCode(t, b.AcceptNewcomer(t.Context(), lobby, "Carla"), chat.CodeForbidden)

		c.stop()
		if err := a.AcceptNewcomer(t.Context(), lobby, "Carla"); err != nil {
			t.Fatal(err)
		}
		if got := a.state(lobby).Newcomers; len(got) > 0 {
			t.Errorf("it is still asked: %+v", got)
		}
		c = c.again()
		c.untilState(room, chat.Joined)
		c.say("thank you")
		sameLists(1, a, b, c)
		for _, r := range []*rig{a, b, c} {
			if !slices.ContainsFunc(r.lines(), func(m chat.Message) bool {
				return m.Kind == chat.KindRule && m.Change == (chat.Change{New: "ask", By: "Ana"})
			}) {
				t.Errorf("%s does not tell of the rule: %+v", r.NodeID(), r.lines())
			}
		}

		// Without the rule, any member lets newcomers in.
		if err := a.SetRule(t.Context(), lobby, chat.RuleAsk, false); err != nil {
			t.Fatal(err)
		}
		b.until("it knows", func() bool { return len(b.state(lobby).Rules) == 0 })
		start(t, loopback(t, "n4")).join(b.onlyBy())
	})
}

func TestWaitingNewcomerSeesAdminsAndWhetherTheyAreOnline(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a, b := strict(t)
		c, room := knocks(t, "n3", b.onlyBy())
		ana := func(away bool) chat.Waiting {
			return chat.Waiting{Reason: chat.WaitApproval, Members: []string{"Ana"}, Away: away}
		}
		c.until("it reads that Ana can", func() bool { return reflect.DeepEqual(c.state(room).Waiting, ana(false)) })
		a.stop()
		c.until("it reads that she is away", func() bool { return reflect.DeepEqual(c.state(room).Waiting, ana(true)) })
	})
}

func TestJoinRequestShowsUsernameSetByJoinUser(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a, b := strict(t)
		c := start(t, loopback(t, "n3"))
		if _, err := c.people.ClientKey(t.Context(), "somebody else"); err != nil { // who also uses this node
			t.Fatal(err)
		}
		if _, err := c.people.ClientKey(t.Context(), "a third one"); err != nil {
			t.Fatal(err)
		}
		room := must(c.JoinRoom(t.Context(), b.onlyBy()))(t).ID
		asks := func(name string, namesake bool) {
			t.Helper()
			a.until(name+" asks", func() bool {
				who := a.state(lobby).Newcomers
				return len(who) == 1 && who[0].Name == name && (who[0].Namesake != "") == namesake
			})
		}
		asks("n3", false)
		if err := c.JoinUser(t.Context(), room, "Bob"); err != nil {
			t.Fatal(err)
		}
		asks("Bob", true)
		c = c.restart()

		if err := a.AcceptNewcomer(t.Context(), lobby, "Bob"); err != nil {
			t.Fatal(err)
		}
		c.untilState(room, chat.Joined)
		a.until("it reads that Bob has joined", func() bool {
			return slices.ContainsFunc(a.lines(), func(m chat.Message) bool {
				return m.Kind == chat.KindJoined && m.Sender == "Bob"
			})
		})
	})
}

func TestRefusedNewcomerSeesDeclinedAndCannotRetryAtOnce(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a, b := strict(t)
		link := b.onlyBy()
		c, room := knocks(t, "n3", link)
		a.until("it is asked", func() bool { return len(a.state(lobby).Newcomers) == 1 })
		wantCode(t, a.RefuseNewcomer(t.Context(), lobby, "Dora"), chat.CodeNotFound)
		if err := a.RefuseNewcomer(t.Context(), lobby, c.PeerID()); err != nil {
			t.Fatal(err)
		}
		for range 2 { // it may not ask again at once
			if got := c.untilState(room, chat.Failed).Waiting.Reason; got != chat.WaitDeclined {
				t.Errorf("it is told %q", got)
			}
			must(c.JoinRoom(t.Context(), link))(t)
		}
		c.untilState(room, chat.Failed)
		if got := a.state(lobby).Newcomers; len(got) > 0 {
			t.Errorf("it is asked again: %+v", got)
		}
		if err := a.AcceptNewcomer(t.Context(), lobby, "Carla"); err != nil { // on second thoughts
			t.Fatal(err)
		}
		c.join(link)
	})
}

func TestRefusedNewcomerJoinsByPollingAfterLaterAcceptance(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a, b := strict(t)
		refused := func(name string) (*rig, string) {
			c, id := knocks(t, name, b.onlyBy())
			a.until("it is asked", func() bool { return len(a.state(lobby).Newcomers) == 1 })
			if err := a.RefuseNewcomer(t.Context(), lobby, c.PeerID()); err != nil {
				t.Fatal(err)
			}
			c.untilState(id, chat.Failed)
			return c, id
		}
		accept := func(c *rig) {
			if err := a.AcceptNewcomer(t.Context(), lobby, c.PeerID()); err != nil {
				t.Fatal(err)
			}
		}
		c, id := refused("n3")
		accept(c)
		inRoom(c, func(r *replica.Room) bool { r.Probe().Joining.Looks.Next = time.Now(); return true })
		c.untilState(id, chat.Joined)

		d, id := refused("n4")
		d.stop()
		accept(d)
		d = d.again()
		d.untilState(id, chat.Joined)
	})
}

func TestAdmissionPollDoesNotCreateJoinRequest(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a, _ := strict(t)
		link := a.linkTo(chat.InviteOptions{})
		c := ordering.Origin{Device: ordering.DeviceKey{7}}
		req := wire.JoinRequest{Room: a.inner().ID, Invite: link.PublicKey(), Origin: c, Name: "n7", Look: true}
		copy(req.Proof[:], ed25519.Sign(link.Key(), replica.JoinProof(req, a.device())))
		if got := (handler{a.Node}).AdmitJoin(t.Context(), c.Device, req).Refused; got != wire.RefusedDeclined {
			t.Errorf("it is told %q", got)
		}
		if got := a.state(lobby).Newcomers; len(got) > 0 {
			t.Errorf("an administrator is asked: %+v", got)
		}
	})
}

func TestAdmissionPollingBacksOffAndStops(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		r := start(t, loopback(t, "n1"))
		r.create(lobby)
		inRoom(r, func(r *replica.Room) bool {
			was := *r.Probe().Meta
			r.Probe().Meta.State, r.Probe().Meta.Reason = string(chat.Failed), string(chat.WaitDeclined)
			began := time.Now()
			r.Probe().Joining.Looks = replica.RetrySchedule{Since: began, Next: began, Until: began.Add(replica.RefusalPollDuration)}
			const most = 250
			count, last := 0, began
			for ; !r.Probe().Joining.Looks.Next.IsZero() && count <= most; count++ {
				last = r.Probe().Joining.Looks.Next
				r.Probe().Joining.PollAdmission(last)
			}
			if count > most || last.Sub(began) < replica.RefusalPollDuration {
				t.Errorf("%d looks in %s", count, last.Sub(began))
			}
			*r.Probe().Meta, r.Probe().Joining.Looks = was, replica.RetrySchedule{}
			return true
		})
	})
}

func TestRefusalByOneAdminPropagatesToOtherAdmins(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a, b := strict(t)
		if err := a.PromoteMember(t.Context(), lobby, b.PeerID()); err != nil {
			t.Fatal(err)
		}
		b.until("it is an administrator", func() bool { return b.state(lobby).Admin })
		link := a.invite(chat.InviteOptions{})
		c, room := knocks(t, "n3", link)
		for _, r := range []*rig{a, b} {
			r.until("it is asked", func() bool { return len(r.state(lobby).Newcomers) == 1 })
		}
		c.stop()
		if err := a.RefuseNewcomer(t.Context(), lobby, "Carla"); err != nil {
			t.Fatal(err)
		}
		refused := func() bool {
			r := b.state(lobby)
			return len(r.Newcomers) == 0 && len(r.Refused) == 1 && r.Refused[0].Name == "Carla" && r.Refused[0].RefusedBy == "Ana"
		}
		b.until("it knows that the other one refused", refused)

		// One that was off then learns of it when the newcomer asks again.
		b.stop()
		b = b.again()
		c = c.again()
		c.untilState(room, chat.Failed)
		b.until("both are connected", func() bool { return b.state(lobby).Online == 2 })
		must(c.JoinRoom(t.Context(), link))(t)
		b.until("it knows again", refused)
	})
}

func TestRefusedNewcomerCanRequestAgainWithNewInvite(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a, _ := strict(t)
		link := a.invite(chat.InviteOptions{})
		c, room := knocks(t, "n3", link)
		a.until("it is asked", func() bool { return len(a.state(lobby).Newcomers) == 1 })
		if err := a.RefuseNewcomer(t.Context(), lobby, "Carla"); err != nil {
			t.Fatal(err)
		}
		c.untilState(room, chat.Failed)
		fresh := a.invite(chat.InviteOptions{})
		if fresh == link {
			t.Fatal("the invite of somebody who was refused is handed out again")
		}
		must(c.JoinRoom(t.Context(), fresh))(t)
		a.until("it is asked again", func() bool { return len(a.state(lobby).Newcomers) == 1 && len(a.state(lobby).Refused) == 0 })
		if err := a.AcceptNewcomer(t.Context(), lobby, "Carla"); err != nil {
			t.Fatal(err)
		}
		c.untilState(room, chat.Joined)
		members := must(c.Members(t.Context(), lobby))(t)
		if i := slices.IndexFunc(members, func(m chat.Member) bool { return m.Self }); i < 0 || members[i].LetInBy != "Ana" {
			t.Errorf("nobody knows who let it in: %+v", members)
		}
	})
}

func TestJoinRequestOfRemovedMemberNamesTheRemover(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a, b := strict(t)
		if err := a.RemoveMember(t.Context(), lobby, b.PeerID()); err != nil {
			t.Fatal(err)
		}
		b.until("it is removed", func() bool { return b.state(lobby).Waiting.Reason == chat.WaitRemoved })
		must(b.JoinRoom(t.Context(), a.invite(chat.InviteOptions{})))(t)
		a.until("it is asked", func() bool { return len(a.state(lobby).Newcomers) == 1 })
		if got := a.state(lobby).Newcomers[0]; got.Name != "Bob" || got.RemovedBy != "Ana" {
			t.Errorf("asked about %+v", got)
		}
	})
}

func TestPendingJoinRequestsAreLimitedAndEndWithARevokedInvite(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a, b := strict(t)
		link := b.linkTo(chat.InviteOptions{})
		a.until("it knows the invite", func() bool { return len(must(a.Invites(t.Context(), lobby))(t)) == 2 })
		for i := range byte(replica.MaxRequests + 2) {
			got := a.receivesRequest(link, wire.JoinRequest{Origin: ordering.Origin{Device: ordering.DeviceKey{1, i}}})
			if got.Refused != wire.RefusedNeedsCreator || got.Kept != (i < replica.MaxRequests) {
				t.Fatalf("newcomer %d is told %+v", i, got)
			}
		}
		a.untilNewcomers(replica.MaxRequests)
		a.succeeds(a.RevokeInvite(t.Context(), lobby, invites.ID(link.PublicKey())))
		a.untilNewcomers(0)
	})
}

func TestANewcomerWhoIsKnownFromAnotherRoomIsNotMarked(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a, b := strict(t)
		club := must(a.CreateRoom(t.Context(), "club", chat.Leader))(t).ID
		a.succeeds(a.SetRule(t.Context(), club, chat.RuleAsk, true))
		must(b.JoinRoom(t.Context(), must(a.Invite(t.Context(), chat.InviteOptions{Room: club}))(t)))(t)
		a.until("it is asked", func() bool { return len(a.state(club).Newcomers) == 1 })
		if got := a.state(club).Newcomers[0]; got.Name != "Bob" || got.Namesake != "" {
			t.Errorf("asked about %+v", got)
		}
	})
}

func TestANewcomerWithTheNameOfAMemberIsMarked(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a, b := strict(t)
		c := start(t, loopback(t, "n3"))
		called(map[*rig]string{c: "B0b"})
		must(c.JoinRoom(t.Context(), b.onlyBy()))(t)
		a.until("it is asked", func() bool { return len(a.state(lobby).Newcomers) == 1 })
		if got := a.state(lobby).Newcomers[0]; got.Name != "B0b" || got.Namesake != chat.NamesakeKnown {
			t.Errorf("asked about %+v", got)
		}
	})
}

// The public keys of invites stand in the room's history, so knowing one proves nothing.
func TestForwardedJoinRequestNeedsValidInviteProof(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a, b := strict(t)
		link := a.linkTo(chat.InviteOptions{})
		c := ordering.Origin{Device: ordering.DeviceKey{7}}
		signed := func(asked ordering.DeviceKey) wire.JoinRequest {
			req := wire.JoinRequest{Room: a.inner().ID, Invite: link.PublicKey(), Origin: c, Name: "n7"}
			copy(req.Proof[:], ed25519.Sign(link.Key(), replica.JoinProof(req, asked)))
			return req
		}
		unsigned := signed(b.device())
		unsigned.Proof = [64]byte{}
		for _, x := range []struct {
			what string
			by   ordering.DeviceKey
			req  wire.JoinRequest
			want string
		}{
			{"a newcomer without a proof", c.Device, unsigned, wire.RefusedUnknownInvite},
			{"a member, without a proof", b.device(), unsigned, wire.RefusedUnknownInvite},
			{"a member that was not asked", b.device(), signed(a.device()), wire.RefusedUnknownInvite},
			{"a stranger", ordering.DeviceKey{8}, signed(ordering.DeviceKey{8}), wire.RefusedUnknownInvite},
			{"the member that was asked", b.device(), signed(b.device()), wire.RefusedNeedsCreator},
		} {
			if got := (handler{a.Node}).AdmitJoin(t.Context(), x.by, x.req).Refused; got != x.want {
				t.Errorf("%s: %q, want %q", x.what, got, x.want)
			}
			if got := len(a.state(lobby).Newcomers); got > 0 && x.want == wire.RefusedUnknownInvite {
				t.Errorf("%s: %d newcomers are shown", x.what, got)
			}
		}
		a.until("the last one is shown", func() bool { return len(a.state(lobby).Newcomers) == 1 })
	})
}

// Only the member that made an offer knows it, so that member signs for the newcomer.
func TestJoinRequestFromNearbyOfferIsForwardedToAdmin(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a, b := strict(t)
		c := start(t, loopback(t, "n3"))
		link := must(b.offers.To(c.device(), invite.Link{Room: b.inner().ID, Name: lobby, Peers: invites.Of(b.inner()).Inviters()[:1]}))(t)
		must(c.JoinRoom(t.Context(), link.String()))(t)
		a.until("it is asked", func() bool { return len(a.state(lobby).Newcomers) == 1 })
	})
}
