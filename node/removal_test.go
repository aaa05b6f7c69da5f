package node

import (
	"crypto/ed25519"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/testing/testenv"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/status"
	"tertulia/ordering"
)

// expel removes a member and waits until the others know.
func (r *rig) expel(who *rig, others ...*rig) {
	r.t.Helper()
	if err := r.RemoveMember(r.t.Context(), lobby, who.NodeID()); err != nil {
		r.t.Fatal(err)
	}
	for _, o := range others {
		o.until(who.NodeID()+" is removed", func() bool { return !o.inner().View().Member[who.device()] })
	}
}

func TestMemberRemovedWhileOfflineLearnsOfRemovalFromAnyMember(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2", "n3")
		a, b, c := nodes[0], nodes[1], nodes[2]
		c.say("before")
		sameLists(1, nodes...)
		c.stop()
		a.expel(c, b)
		a.say("without c")
		a.stop() // any member shows it
		c = c.again()
		c.until("it is told", func() bool { return !c.inner().View().Self })
		_, err := c.Send(t.Context(), chat.Draft{Room: lobby, Text: "still here?"})
		wantCode(t, err, chat.CodeForbidden)
		if want := "n1 removed you from lobby. Only an administrator can let you in again: ask n1 for a new invite."; status.InWords(err) != want {
			t.Errorf("told %q", status.InWords(err))
		}
		if n := len(c.history()); n != 1 {
			t.Errorf("%d messages are left to read, want 1", n)
		}
		b.stop()
		c.stop()
		c = c.again() // and it knows without being told again
		if v := c.inner().View(); v.Self || !v.Removed {
			t.Error("it forgot over a restart")
		}

		// The creator's new invite brings it back, with all that was said.
		a, b = a.again(), b.again()
		c.join(a.invite(chat.InviteOptions{}))
		c.say("back")
		sameLists(3, a, b, c)
		for _, r := range []*rig{a, b, c} {
			told := slices.DeleteFunc(r.lines(), func(m chat.Message) bool { return m.Kind != chat.KindRemoved })
			if len(told) != 1 || told[0].Change != (chat.Change{Who: "n3", By: "n1"}) {
				t.Errorf("%s tells of the removal: %+v", r.NodeID(), told)
			}
		}
		if i := slices.IndexFunc(c.history(), func(m chat.Message) bool { return m.Unreadable }); i >= 0 {
			t.Errorf("unreadable: %+v", c.history()[i])
		}
	})
}

// c takes itself for a member when it is given the invite that is to bring it back.
func TestInviteAcceptedBeforeLearningOfRemovalReadmitsMember(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, c := nodes[0], nodes[1]
		c.stop()
		a.expel(c)
		link := a.invite(chat.InviteOptions{})
		a.stop()
		c = c.again()
		if room := must(c.JoinRoom(t.Context(), link))(t); room.State != chat.Joined {
			t.Errorf("%+v", room)
		}
		a = a.again()
		a.until("it is back", func() bool { return a.inner().View().Member[c.device()] })
		c.until("it may write", func() bool { return c.state(lobby).State == chat.Joined && c.inner().View().Self })
		c.say("back")
		sameLists(1, a, c)

		// One from before the removal is not worth asking by.
		must(c.JoinRoom(t.Context(), link))(t)
		a.expel(c, c)
		if got := c.state(lobby); got.State != chat.Joined || got.Waiting.Reason != chat.WaitRemoved {
			t.Errorf("removed again: %+v", got)
		}
	})
}

func TestRemovalByUnknownDeviceNeedsAppointmentChainFromCreator(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2", "n3")
		a, b, c := nodes[0], nodes[1], nodes[2]
		id := c.inner().ID
		firstKey, first := testDevice(98)
		secondKey, second := testDevice(99)
		show := func(key ed25519.PrivateKey, room ordering.RoomID, deed ordering.AdminAction, whom ordering.DeviceKey) {
			author := ordering.DeviceKey(key.Public().(ed25519.PublicKey))
			e := ordering.Entry{
				Room:   room,
				Origin: ordering.Origin{Device: author, Instance: ordering.Instance{9}}, // its past is nowhere
				Seq:    77,
				TS:     77,
				Kind:   ordering.LineDecision,
				Body:   ordering.Decision{Deed: deed, By: "Dee", Device: whom, Name: "x"}.Encode(),
			}
			e.Client = ordering.SignClient(key, room, 0, author, "decision", e.Body)
			handler{c.Node}.Message(b.device(), id, &ordering.Push{Run: ordering.SignRun(key, ordering.Seal(e)).Run()})
		}
		removesAfterAppointment := func(by ed25519.PrivateKey, room ordering.RoomID) bool {
			show(by, room, ordering.Appoint, first)
			show(firstKey, id, ordering.Appoint, second)
			show(secondKey, id, ordering.Expel, c.device())
			return inRoom(c, func(r *replica.Room) bool { return !r.Probe().IsMember() })
		}
		if removesAfterAppointment(b.host.Key, id) {
			t.Fatal("an ordinary member appoints")
		}
		if removesAfterAppointment(secondKey, id) {
			t.Fatal("two strangers appoint each other")
		}
		if removesAfterAppointment(a.host.Key, ordering.RoomID{1}) {
			t.Fatal("an appointment in another room counts")
		}
		if !removesAfterAppointment(a.host.Key, id) {
			t.Fatal("the creator's appointment does not count")
		}
		c.stop()
		if w := c.again().state(lobby).Waiting; w.Reason != chat.WaitRemoved || !slices.Equal(w.Members, []string{"Dee"}) {
			t.Errorf("after a restart, the room shows %+v", w)
		}
	})
}

func TestRemovalNoticeNeedsCreatorsSignatureAndMatchingTarget(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2", "n3")
		a, b, c := nodes[0], nodes[1], nodes[2]
		id := c.inner().ID
		show := func(by *rig, e ordering.Entry, spoil func(*ordering.Run)) (told bool) {
			e.Origin = ordering.Origin{Device: by.device(), Instance: ordering.Instance{9}} // its past is nowhere
			e.Seq, e.TS, e.Kind = 77, 77, ordering.KindRemove
			run := ordering.SignRun(by.host.Key, ordering.Seal(e)).Run()
			spoil(&run)
			handler{c.Node}.Message(b.device(), id, &ordering.Push{Run: run})
			return inRoom(c, func(r *replica.Room) bool { return !r.Probe().IsMember() })
		}
		good := func(*ordering.Run) {}
		of := func(r *rig) []byte { return ordering.Remove{Device: r.device()}.Encode() }
		for what, told := range map[string]bool{
			"another member's word":      show(b, ordering.Entry{Room: id, Body: of(c)}, good),
			"a forged signature":         show(a, ordering.Entry{Room: id, Body: of(c)}, func(r *ordering.Run) { r.Sig[0] ^= 1 }),
			"the removal of another":     show(a, ordering.Entry{Room: id, Body: of(b)}, good),
			"a removal in another room":  show(a, ordering.Entry{Room: ordering.RoomID{1}, Body: of(c)}, good),
			"a removal without a device": show(a, ordering.Entry{Room: id}, good),
		} {
			if told {
				t.Errorf("%s removes", what)
			}
		}
		c.say("still here")
		if !show(a, ordering.Entry{Room: id, Body: of(c)}, good) {
			t.Error("the creator's word does not remove")
		}
	})
}

func TestRemovedMembersRejoinWaitsForCreator(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2", "n3")
		a, b, c := nodes[0], nodes[1], nodes[2]
		a.expel(c, b, c)
		other := must(c.JoinRoom(t.Context(), b.invite(chat.InviteOptions{})))(t)
		if got := c.untilState(other.ID, chat.Failed); got.Waiting.Reason != chat.WaitRemoved || !slices.Equal(got.Waiting.Members, []string{"n1"}) {
			t.Errorf("with another member's invite: %+v", got)
		}
		link := a.invite(chat.InviteOptions{})
		b.until("it knows the invite", func() bool { return len(must(b.Invites(t.Context(), lobby))(t)) == 2 })
		a.stop()
		must(c.JoinRoom(t.Context(), link))(t)
		c.until("it waits for a", func() bool {
			w := c.state(lobby).Waiting
			return w.Reason == chat.WaitCreator && slices.Equal(w.Members, []string{"n1"})
		})
		a = a.again()
		c.untilState(lobby, chat.Joined)
		allConnected(a, b, c)
		c.say("back")
		b.say("welcome back")
		sameLists(2, a, b, c)
	})
}

// b is away while a brings c back. Then b and c meet, and a is not there.
func TestReturningMemberSyncsWithMemberReadmittedInItsAbsence(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2", "n3")
		a, b, c := nodes[0], nodes[1], nodes[2]
		a.expel(c, b, c)
		b.stop()
		c.join(a.invite(chat.InviteOptions{}))
		a.stop()
		said := c.say("while b was away")
		b = b.again()
		b.untilShown(said.ID)
		c.untilShown(b.say("to c").ID)
	})
}

func TestNearbyRoomIsNotOfferedToRemovedMember(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b := nodes[0], nodes[1]
		if err := a.SetRoomSettings(t.Context(), lobby, chat.RoomSettings{Nearby: true}); err != nil {
			t.Fatal(err)
		}
		a.expel(b, a)
		if offers := (handler{a.Node}).ServeNearby(t.Context(), b.device()).Offers; len(offers) != 0 {
			t.Errorf("offered: %+v", offers)
		}
		if _, stranger := testDevice(99); len((handler{a.Node}).ServeNearby(t.Context(), stranger).Offers) != 1 {
			t.Error("not offered to a stranger")
		}
	})
}

func TestRemoveMemberRejectsAmbiguousName(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2", "n3")
		a, b, c := nodes[0], nodes[1], nodes[2]
		for _, said := range []struct {
			at   *rig
			name string
		}{{b, "carla"}, {b, "Carla M"}, {c, "Carla M"}, {c, "dora"}} {
			must(said.at.Send(t.Context(), chat.Draft{Room: lobby, Text: "hello", Username: said.name}))(t)
		}
		a.until("it knows who writes where", func() bool {
			v := a.inner().View()
			return len(v.Authors[b.device()]) == 2 && len(v.Authors[c.device()]) == 2
		})
		err := a.RemoveMember(t.Context(), lobby, "Carla M")
		wantCode(t, err, chat.CodeAmbiguous)
		if err != nil && !strings.Contains(err.Error(), "n2, n3") {
			t.Errorf("it does not name the devices: %v", err)
		}
		if err := a.RemoveMember(t.Context(), lobby, "dora"); err != nil {
			t.Error(err)
		}
		a.until("the one is removed", func() bool { return !a.inner().View().Member[c.device()] })
		if !a.inner().View().Member[b.device()] {
			t.Error("the other was removed")
		}
	})
}

func TestRemovedMemberGetsEventNamingTheRemover(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b := nodes[0], nodes[1]
		events := b.Events(t.Context())
		a.expel(b, b)
		for {
			e, ok := within(events)
			if !ok {
				t.Fatal("it is not told")
			}
			if e.Type == chat.EventRoom {
				if e.State != chat.StateRemoved || e.Waiting.Reason != chat.WaitRemoved || !slices.Equal(e.Waiting.Members, []string{"n1"}) {
					t.Errorf("told %+v", e)
				}
				break
			}
		}
		_, err := b.Invite(t.Context(), chat.InviteOptions{Room: lobby})
		wantCode(t, err, chat.CodeForbidden)
		if err != nil && !strings.Contains(err.Error(), "n1 removed you from lobby") {
			t.Errorf("told %v", err)
		}
	})
}

func TestTheHistorySaysThatARemovedMemberIsBack(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b := nodes[0], nodes[1]
		called(map[*rig]string{b: "Bob"})
		joins := func(r *rig) (count int) {
			for _, m := range r.lines() {
				if m.Kind == chat.KindJoined && m.Change.Who == "Bob" {
					count++
				}
			}
			return count
		}
		a.until("Bob has joined", func() bool { return joins(a) == 1 })
		for times := 2; times <= 3; times++ {
			a.expel(b, b)
			b.join(a.invite(chat.InviteOptions{}))
			a.until("Bob has joined again", func() bool { return joins(a) == times })
		}
		b.stop()
		b = b.again()
		b.say("and a restart adds none")
		a.until("that is here", func() bool { return len(a.history()) == 1 })
		inRoom(b, func(r *replica.Room) bool {
			r.Probe().Joining.AnnounceReturn()
			r.Probe().Outbox.AnnounceSelf()
			return true
		})
		b.say("nor does a repeat")
		a.until("that is here too", func() bool { return len(a.history()) == 2 })
		if n := joins(a); n != 3 {
			t.Errorf("Bob joined %d times, want 3", n)
		}
	})
}

func TestMemberAdmittedConcurrentlyWithInvitersRemovalCanWrite(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2", "n3")
		a, b, c := nodes[0], nodes[1], nodes[2]
		c.say("before")
		sameLists(1, nodes...)
		a.stop()
		d := start(t, loopback(t, "n4"))
		d.join(b.invite(chat.InviteOptions{}))
		d.say("hello")
		c.until("n4 is here", func() bool { return c.inner().View().Member[d.device()] })
		b.stop()
		c.stop()
		d.stop()
		a = a.again()
		a.expel(b)
		c, d = c.again(), d.again()
		m := d.say("am I one of you?")
		for _, r := range []*rig{a, c, d} {
			r.untilFinal(m.ID)
		}
		sameLists(3, a, c, d)
	})
}

func TestInviteEnteredBeforeLearningOfRemovalSurvivesARestart(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob")
		ana, bob := nodes[0], nodes[1]
		var link string
		ana.workAlone(func() {
			ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Bob"))
			link = ana.invite(chat.InviteOptions{})
		})
		bob.workAlone(func() { must(bob.JoinRoom(t.Context(), link))(t) })
		switchOn(ana, bob)
		bob.untilShown(ana.say("welcome back").ID)
	})
}

func TestUnawareRemovedMemberReturnsThroughADeviceThatItDoesNotKnow(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob")
		ana, bob := nodes[0], nodes[1]
		switchOn(ana)
		ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Bob"))
		laptop := ana.linkNew("laptop")
		ana.stop()
		switchOn(bob)
		must(bob.JoinRoom(t.Context(), laptop.invite(chat.InviteOptions{})))(t)
		bob.untilShown(laptop.say("welcome back").ID)
		time.Sleep(meetingTime)
		laptop.untilShown(bob.say("thanks").ID)
	})
}
