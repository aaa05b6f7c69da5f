package node

import (
	"slices"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/testing/memnet"
	"tertulia/node/internal/direct"
	"tertulia/node/internal/people"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	core "tertulia/ordering/room"
	"tertulia/p2p/wire"
)

// acquainted is a party in which everybody knows the person of each node, who has its name.
func acquainted(t *testing.T, names ...string) []*rig {
	t.Helper()
	nodes := party(t, names...)
	for i, r := range nodes {
		r.succeeds(r.SetUsername(t.Context(), names[i]))
	}
	for _, r := range nodes {
		r.until("all are known", func() bool { return len(r.inner().View().Authors) == len(nodes) })
	}
	return nodes
}

// writeTo says a text to a person, and returns the ids of the room and of the message.
func (r *rig) writeTo(person, text string) (room, id string) {
	r.t.Helper()
	room = must(r.OpenDirect(r.t.Context(), "", "", person))(r.t).ID
	return room, must(r.Send(r.t.Context(), chat.Draft{Room: room, Text: text}))(r.t).ID
}

// untilDirect waits until a room waits for a reason, and its page has these texts in any order, and no other line.
func (r *rig) untilDirect(ref string, reason chat.WaitReason, texts ...string) (room chat.Room) {
	r.t.Helper()
	slices.Sort(texts)
	r.until(ref+" has its texts, and waits for: "+string(reason), func() bool {
		room, _ = r.Room(r.t.Context(), ref)
		page, _ := r.Page(r.t.Context(), chat.PageQuery{Room: ref})
		var got []string
		for _, m := range page.Messages {
			got = append(got, m.Text)
		}
		slices.Sort(got)
		return room.State == chat.Joined && room.Waiting.Reason == reason && slices.Equal(got, texts)
	})
	return room
}

// takes reports whether a node takes a new request that a device makes in the name of a person.
func (r *rig) takes(device, person *rig, salt byte) bool {
	from, _ := person.people.Profile()
	to, _ := r.people.Profile()
	g := ordering.Genesis{Name: "x", NodeName: "x", Mode: ordering.Lamport, Salt: [ordering.SaltSize]byte{salt}, Pair: ordering.Pair{From: from.Person, To: to.Person}}
	run := core.Found(device.host.Origin(), device.host.Key, g, time.Now()).Run()
	return handler{r.Node}.ServeDirect(r.t.Context(), device.device(), wire.DirectRequest{Genesis: run}).Taken
}

func TestDirectRequestSurvivesRestartsUntilAccepted(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes, ctx := acquainted(t, "Ana", "Bob", "Eve"), t.Context()
		ana, bob, eve := nodes[0], nodes[1], nodes[2]
		bob.stop()
		id, _ := ana.writeTo("Bob", "oi")
		ana.stop()
		bob = bob.again()
		events := bob.Events(ctx)
		ana = ana.again()
		for e, ok := within(events); e.Type != chat.EventRequest; e, ok = within(events) {
			if !ok {
				t.Fatal("no event tells of the request")
			}
		}
		bob.stop()
		bob = bob.again()
		if room := bob.untilDirect("Ana", chat.WaitRequest, "oi"); room.ID != id || room.Unread != 1 {
			t.Errorf("the request is %+v", room)
		}
		ana.untilDirect("Bob", chat.WaitConsent, "oi")
		bob.succeeds(bob.AnswerRequest(ctx, id, true))
		bob.writeTo("Ana", "olá")
		if room := ana.untilDirect("Bob", "", "oi", "olá"); room.ID != id || room.Admin || room.Outsiders != nil || len(eve.rooms.All()) != 1 {
			t.Errorf("the room is %+v, and Eve has %d", room, len(eve.rooms.All()))
		}
		bob.until("all is final", func() bool { return bob.state(id).Last.State == chat.Final })

		_, err := ana.Invite(ctx, chat.InviteOptions{Room: id})
		wantCode(t, err, chat.CodeForbidden)
		wantCode(t, ana.RenameRoom(ctx, id, "x"), chat.CodeForbidden)
		r, third := ana.rooms.All()[1], replica.Joiner{Device: eve.device(), Invite: ordering.InviteKey{1}, Node: "Eve"}
		if r.AskToAdmit(ctx, third).Refused == "" {
			t.Fatal("Eve is admitted")
		}
		ana.succeeds(r.WriteAndWait(ctx, replica.PlainEntry(ordering.KindInvite, ordering.Invite{Key: third.Invite}.Encode(), nil))) // as a changed program could
		r.AskToAdmit(ctx, third)
		bob.until("Eve is named", func() bool { return slices.Equal(bob.state(id).Outsiders, []string{"Eve"}) })
	})
}

func TestANewDirectConversationShowsWhetherTheOtherPersonIsOnline(t *testing.T) {
	t.Parallel()
	onVirtualNetwork(t, memnet.Quality{RoundTrip: 80 * time.Millisecond}, func(t *testing.T, _ *memnet.Network) {
		nodes := acquainted(t, "Ana", "Ben", "Cid")
		ana, ben, cid := nodes[0], nodes[1], nodes[2]
		allConnected(nodes...)
		cid.stop()
		time.Sleep(time.Minute)

		if room := must(ana.OpenDirect(t.Context(), "", "", "Cid"))(t); room.Online != 1 {
			t.Error("an absent person is shown as online")
		}
		id := must(ana.OpenDirect(t.Context(), "", "", "Ben"))(t).ID
		for step := range 300 {
			for _, r := range []*rig{ana, ben} {
				if room, err := r.Room(t.Context(), id); err == nil && room.Online != 2 {
					t.Fatalf("after %d ms, %s shows the other person as away", 10*step, r.NodeID())
				}
			}
			time.Sleep(10 * time.Millisecond)
		}
		ben.untilDirect(id, chat.WaitRequest)

		ben.stop()
		ana.until("Ben is away", func() bool { return ana.state(id).Online == 1 })
	})
}

func TestTwoDirectRequestsThatCrossBecomeOneConversation(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob")
		var rooms [2]string
		nodes[1].stop()
		for i, to := range []string{"Bob", "Ana"} {
			var id string
			rooms[i], id = nodes[i].writeTo(to, "typo")
			must(nodes[i].Send(t.Context(), chat.Draft{Room: rooms[i], Kind: chat.KindEdited, ReplyTo: id, Text: "to " + to}))(t)
			if i == 0 {
				nodes[0].stop()
			}
			nodes[1-i] = nodes[1-i].again()
		}
		nodes[0].untilDirect("Bob", "", "to Ana", "to Bob") // the name would be ambiguous with two
		nodes[1].untilDirect("Ana", "", "to Ana", "to Bob")
		for i, r := range nodes {
			must(r.Send(t.Context(), chat.Draft{Room: rooms[i], Text: "late"}))(t)
		}
		nodes[0].untilDirect(min(rooms[0], rooms[1]), "", "to Ana", "to Bob", "late", "late")
	})
}

func TestCrossedDirectRequestsKeepTheTimerOfEachMessage(t *testing.T) {
	t.Parallel()
	for _, winnerSetsTimer := range []bool{true, false} {
		inVirtualTime(t, func(t *testing.T) {
			nodes := allOff(t, "Ana", "Bob")
			var rooms [2]string
			for i, to := range []string{"Bob", "Ana"} {
				nodes[i].workAlone(func() { rooms[i], _ = nodes[i].writeTo(to, "lasting") })
			}
			setter := 0
			if rooms[0] < rooms[1] != winnerSetsTimer {
				setter = 1
			}
			r := nodes[setter]
			r.workAlone(func() {
				r.succeeds(r.SetTimer(t.Context(), rooms[setter], time.Minute))
				must(r.Send(t.Context(), chat.Draft{Room: rooms[setter], Text: "timed"}))(t)
			})
			switchOn(nodes...)
			const notice = "" // the text of the one line about the timer
			merged := min(rooms[0], rooms[1])
			for _, r := range nodes {
				r.untilDirect(merged, "", "lasting", "lasting", notice, "timed")
			}
			time.Sleep(3 * time.Minute)
			for _, r := range nodes {
				if room := r.untilDirect(merged, "", "lasting", "lasting", notice); room.Timer != time.Minute {
					t.Errorf("the timer is %v", room.Timer)
				}
			}
		})
	}
}

func TestDirectRequestsAreAuthenticatedLimitedAndRefusable(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob", "Eve")
		ana, bob, eve := nodes[0], nodes[1], nodes[2]
		if bob.takes(eve, ana, 0) {
			t.Error("Eve asks as Ana")
		}
		for i := range byte(direct.MaxUnansweredDevice + 1) {
			if got := bob.takes(eve, eve, i); got != (i < direct.MaxUnansweredDevice) {
				t.Errorf("request %d is taken: %t", i, got)
			}
		}
		id, _ := ana.writeTo("Bob", "oi")
		bob.untilDirect(id, chat.WaitRequest, "oi")
		bob.succeeds(bob.AnswerRequest(t.Context(), id, false))
		ana.untilDirect(id, chat.WaitOver, "oi")
		if bob.takes(ana, ana, 0) {
			t.Error("Ana asks again at once")
		}
		bob.writeTo("Ana", "sorry")
		ana.untilDirect("Bob", "", "sorry")
	})
}

func TestBlockingAppliesToDirectAndGroupMessages(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes, ctx := acquainted(t, "Ana", "Bob"), t.Context()
		ana, bob := nodes[0], nodes[1]
		bob.succeeds(bob.SetVerified(ctx, lobby, "Ana", true))
		id, _ := ana.writeTo("Bob", "oi")
		ana.untilDirect(id, "", "oi") // nobody was asked
		bob.untilDirect(id, "", "oi")
		bob.succeeds(bob.SetBlocked(ctx, "", "Ana", true))
		ana.writeTo("Bob", "hey")
		if m := bob.untilShown(ana.say("all").ID); !m.Blocked || bob.state(lobby).Unread != 0 {
			t.Errorf("blocked: %t, unread: %d", m.Blocked, bob.state(lobby).Unread)
		}
		bob.stop()
		bob = bob.again()
		bob.untilShown(ana.say("again").ID)
		bob.untilDirect(id, chat.WaitBlocked, "oi")
		if bob.takes(ana, ana, 0) {
			t.Error("Ana can ask")
		}
		bob.succeeds(bob.SetBlocked(ctx, "", "Ana", false))
		bob.untilDirect(id, "", "oi", "hey")
	})
}

func TestGuestsLearnNothingOfDirectRoomsOrNotes(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := acquainted(t, "Ana")[0]
		guest := chat.WithGuest(t.Context(), &chat.Guest{})
		changes, events := ana.Changes(guest), ana.Events(guest)
		ana.say("secret of all")
		id, _ := ana.writeTo("", "secret")
		ana.writeTo("Ana", "more")
		ana.untilDirect(chat.NotesName, "", "secret", "more")
		_, err := ana.Page(guest, chat.PageQuery{Room: id})
		wantCode(t, err, chat.CodeNotFound)
		hits := must(ana.Search(guest, chat.SearchQuery{Text: "secret", Limit: 1}))(t)
		if len(hits) != 1 || hits[0].RoomID == id || len(must(ana.Rooms(guest))(t)) != 1 || len(must(ana.Status(guest))(t).Rooms) != 1 {
			t.Errorf("a guest sees the notes; found: %+v", hits)
		}
		ana.stop()
		if _, told := (<-changes).Rooms[id]; told {
			t.Error("a guest is told of changes")
		}
		for e := range events {
			if e.RoomID == id {
				t.Errorf("a guest is told: %+v", e)
			}
		}
	})
}

func TestADirectRequestIsAnsweredOnAnyLinkedDevice(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, bob := anaWithBob(t)
		desk.writeTo("", "milk")
		laptop := desk.linkNew("laptop")
		bob.untilLinked(laptop)
		id, _ := bob.writeTo("Ana", "oi")
		desk.untilDirect("Bob", chat.WaitRequest, "oi")
		laptop.untilDirect("Bob", chat.WaitRequest, "oi")
		laptop.succeeds(laptop.AnswerRequest(t.Context(), id, true))
		desk.untilDirect("Bob", "", "oi")
		desk.writeTo("Bob", "olá")
		if room := bob.untilDirect("Ana", "", "oi", "olá"); room.Outsiders != nil {
			t.Errorf("outsiders: %v", room.Outsiders)
		}
		laptop.untilDirect(chat.NotesName, "", "milk")
	})
}

func TestDirectRequestReachesHeadlessNodesOwnerWhoNeverWrote(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob := acquainted(t, "Ana")[0], start(t, loopback(t, "n2"))
		bob.succeeds(bob.JoinUser(t.Context(), bob.create("elsewhere").ID, "Bob"))
		bob.join(ana.invite(chat.InviteOptions{}))
		ana.until("Bob is known", func() bool { return len(ana.inner().View().Authors) == 2 })
		room, _ := ana.writeTo("Bob", "psst")
		bob.untilDirect(room, chat.WaitRequest, "psst")
	})
}

func TestNameOfAPartnerWhoHasLeftTheGroupDoesNotLeadToANamesake(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := nodes[0], nodes[1], nodes[2]
		room, _ := ana.writeTo("Bob", "hello")
		bob.untilDirect(room, chat.WaitRequest, "hello")
		bob.succeeds(bob.LeaveRoom(t.Context(), lobby))
		cid.succeeds(cid.SetUsername(t.Context(), "Bob"))
		time.Sleep(time.Minute)
		if opened, err := ana.OpenDirect(t.Context(), "", "", "Bob"); chat.CodeOf(err) != chat.CodeAmbiguous {
			t.Errorf("the name leads to %+v, with the error %v", opened.With, err)
		}
	})
}

func TestRequestToANamesakeHasATagBeforeItIsAnswered(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob", "Cid")
		ana, cid := nodes[0], nodes[2]
		first, _ := ana.writeTo("Bob", "hello")
		cid.succeeds(cid.SetUsername(t.Context(), "Bob"))
		time.Sleep(time.Minute)
		namesake, _ := cid.people.Profile()
		second, _ := ana.writeTo(people.PersonOf(namesake.Person, "Bob").ID, "hello")
		if a, b := ana.state(first), ana.state(second); a.Name != "Bob" || b.With.Tag == "" || b.Name != b.With.Called() {
			t.Errorf("the conversations are called %q and %q", a.Name, b.Name)
		}
	})
}
