package node

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/testing/testenv"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/mailbox"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	core "tertulia/ordering/room"
	"tertulia/p2p/wire"
)

func (r *rig) replicaOf(ref string) *replica.Room { return must(r.rooms.Find(r.t.Context(), ref))(r.t) }

// announces makes a mailbox the person's, and waits until the others in the lobby have been told.
func (r *rig) announces(link string, settle bool, others ...*rig) {
	r.t.Helper()
	own, _ := r.people.Profile()
	must(r.AddMailbox(r.t.Context(), chat.MailboxOptions{Link: link, Settle: settle}))(r.t)
	for _, m := range append(others, r) {
		m.until("it is told of the mailbox", func() bool {
			return len(must(m.host.Store.QuietLines(r.t.Context(), m.inner().ID, own.Person, 1))(r.t)) > 0
		})
	}
}

// leavesFor waits until a mailbox has a room with a key for a device, and all else of it. Then r stops.
func (r *rig) leavesFor(to, box *rig, ref string) {
	r.t.Helper()
	id := r.replicaOf(ref).ID
	box.until("a key waits for "+to.NodeID(), func() bool { return box.grantsTo(box.rooms.Room(id), to) })
	r.untilKept(box, ref)
	r.stop()
}

func (r *rig) untilLastFinal(ref, text string) {
	r.t.Helper()
	r.until(text+" is final", func() bool {
		page, _ := r.Page(r.t.Context(), chat.PageQuery{Room: ref})
		return slices.ContainsFunc(page.Messages, func(m chat.Message) bool { return m.Text == text && isFinal(m) })
	})
}

// untilSaid waits until a room waits for a reason, and has these messages. Lines about mailboxes do not count.
func (r *rig) untilSaid(ref string, reason chat.WaitReason, texts ...string) {
	r.t.Helper()
	r.until(ref+" has its texts, and waits for: "+string(reason), func() bool {
		room, _ := r.Room(r.t.Context(), ref)
		page, _ := r.Page(r.t.Context(), chat.PageQuery{Room: ref})
		var got []string
		for _, m := range page.Messages {
			if m.Kind == chat.KindText {
				got = append(got, m.Text)
			}
		}
		slices.Sort(got)
		return room.State == chat.Joined && room.Waiting.Reason == reason && slices.Equal(got, slices.Sorted(slices.Values(texts)))
	})
}

func TestDirectConversationWorksThroughRecipientsMailbox(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		box, link := postOffice(t, "box")
		lines := len(ana.lines())
		bob.announces(link, true, ana)
		if len(ana.lines()) != lines {
			t.Error("the group shows the announcement")
		}
		bob.stop()
		room, _ := ana.writeTo("Bob", "oi")
		ana.untilLastFinal(room, "oi")
		ana.leavesFor(bob, box, room)

		bob = bob.again()
		bob.untilSaid(room, chat.WaitRequest, "oi")
		bob.succeeds(bob.AnswerRequest(t.Context(), room, true))
		bob.writeTo("Ana", "olá")
		bob.untilLastFinal(room, "olá")
		box.until("the room counts for Bob's link", func() bool { return box.mailbox.Status().Rooms[0].Link != "" })
		bob.stop()
		ana = ana.again()
		ana.untilSaid(room, "", "oi", "olá")

		bob = bob.again()
		bob.succeeds(bob.RemoveMailbox(t.Context(), "", "box"))
		ana.until("the mailbox is gone", func() bool { return len(ana.state(room).Mailboxes) == 0 })
		bob.writeTo("Ana", "without it")
		ana.untilLastFinal(room, "without it")
		if left := must(bob.Mailboxes(t.Context(), ""))(t); len(left) > 0 {
			t.Errorf("the list has %+v", left)
		}
	})
}

func TestDirectRequestThroughGroupsMailboxCanBeRefused(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		box, link := postOffice(t, "box")
		ana.uses(link, false, bob)
		ana.announces(link, false)
		bob.stop()
		room, _ := ana.writeTo("Bob", "oi")
		ana.leavesFor(bob, box, room)

		bob = bob.again()
		bob.untilSaid(room, chat.WaitRequest, "oi")
		kept := box.rooms.Room(bob.replicaOf(room).ID)
		bob.succeeds(bob.AnswerRequest(t.Context(), room, false))
		box.until("it has the refusal", func() bool { return kept.View().Former(bob.device()) })
		bob.stop()
		ana.again().untilSaid(room, chat.WaitOver, "oi")
	})
}

func TestSimultaneousDirectRequestsThroughMailboxMergeIntoOneRoom(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		box, link := postOffice(t, "box")
		ana.announces(link, false, bob)
		bob.announces(link, false, ana)
		box.stop()
		bob.stop()
		ofAna, _ := ana.writeTo("Bob", "oi")
		ana.stop()
		bob = bob.again()
		ofBob, _ := bob.writeTo("Ana", "olá")
		bob.stop()
		box = box.atSameAddress()

		winner, loser, stays := ana, bob, min(ofAna, ofBob)
		if stays == ofBob {
			winner, loser = bob, ana
		}
		winner = winner.again()
		winner.leavesFor(loser, box, stays)
		loser = loser.again()
		loser.untilSaid(stays, "", "oi", "olá")
		loser.untilKept(box, stays)
		loser.stop()
		winner = winner.again()
		winner.untilSaid(stays, "", "oi", "olá")
		if rooms := must(winner.Rooms(t.Context()))(t); len(rooms) != 2 {
			t.Errorf("there are %d rooms", len(rooms))
		}
	})
}

func TestMailboxLimitsDirectRequestsAndAcceptsThemOnlyForItsUsers(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		box, link := postOffice(t, "box")
		bob.announces(link, false)
		ana.host.Net.Remember(box.device(), box.Addrs())
		from, _ := ana.people.Profile()
		to, _ := bob.people.Profile()
		genesis := func(salt byte, to ordering.PersonKey) ordering.Run {
			g := ordering.Genesis{Name: "x", NodeName: "x", Mode: ordering.Lamport, Salt: [ordering.SaltSize]byte{salt}, Pair: ordering.Pair{From: from.Person, To: to}}
			return core.Found(ana.host.Origin(), ana.host.Key, g, time.Now()).Run()
		}
		ask := func(run ordering.Run) error {
			return second(mailbox.AskPerson.Ask(t.Context(), ana.host.Net, box.device(), entrytext.RoomOf(run.First()), run.Bytes()))
		}
		if err := ask(genesis(0, ordering.PersonKey{1})); !errors.Is(err, mailbox.Unwanted) {
			t.Errorf("a request for a stranger: %v", err)
		}
		for salt := range byte(mailbox.MaxAskedDevice) {
			ana.succeeds(ask(genesis(salt, to.Person)))
		}
		if err := ask(genesis(9, to.Person)); !errors.Is(err, mailbox.NoPlace) {
			t.Errorf("one request too many: %v", err)
		}

		shown := func(salt byte) bool {
			return handler{bob.Node}.ServeDirect(t.Context(), box.device(), wire.DirectRequest{Genesis: genesis(salt, to.Person)}).Taken
		}
		bob.succeeds(bob.block(t.Context(), from.Person, "Ana", 0))
		if shown(10) {
			t.Error("a mailbox brings the request of somebody who is blocked")
		}
		bob.succeeds(bob.block(t.Context(), from.Person, "", 0))
		if (handler{bob.Node}).ServeDirect(t.Context(), ordering.DeviceKey{1}, wire.DirectRequest{Genesis: genesis(11, to.Person)}).Taken || !shown(12) {
			t.Error("requests are not taken from the person's mailbox alone")
		}
	})
}

func TestNotesReachALinkedDeviceThroughThePersonsMailbox(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := acquainted(t, "Ana")[0]
		laptop := ana.linkNew("laptop")
		box, link := postOffice(t, "box")
		ana.announces(link, false)
		laptop.until("it has the list", func() bool {
			list := must(laptop.Mailboxes(t.Context(), ""))(t)
			return len(list) == 1 && list[0].Online
		})
		laptop.stop()
		notes, _ := ana.writeTo("", "milk")
		ana.leavesFor(laptop, box, notes)

		laptop = laptop.again()
		laptop.untilSaid(notes, "", "milk")
		laptop.writeTo("", "bread")
		laptop.untilKept(box, notes)
		laptop.stop()
		ana.again().untilSaid(notes, "", "milk", "bread")
	})
}

func TestNonAdminCanConnectToRoomsMailboxByItsLink(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := party(t, "n1", "n2")
		ana, bob := all[0], all[1]
		_, link := postOffice(t, "box")
		_, other := postOffice(t, "other")
		bob.stop()
		ana.uses(link, false)
		ana.say("for later")
		ana.untilRead("for later", isMailed)
		ana.stop()

		bob = bob.again()
		wantCode(t, second(bob.AddMailbox(t.Context(), chat.MailboxOptions{Room: lobby, Link: other})), chat.CodeForbidden)
		must(bob.AddMailbox(t.Context(), chat.MailboxOptions{Room: lobby, Link: link}))(t)
		bob.untilRead("for later", func(chat.Message) bool { return true })
	})
}

func TestEnablingSettlerWithOutdatedMembersFailsUnlessForced(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		old := loopback(t, "n2")
		old.noMail = true
		ana := gather(t, loopback(t, "n1"), old)[0]
		_, link := postOffice(t, "box")
		ana.until("it knows what the member speaks", func() bool { return ana.mailing.AllKnowSettling(ana.inner()) != nil })
		_, err := ana.AddMailbox(t.Context(), chat.MailboxOptions{Room: lobby, Link: link, Settle: true})
		if wantCode(t, err, chat.CodeConflict); !strings.Contains(err.Error(), "n2") || len(ana.state(lobby).Mailboxes) > 0 {
			t.Errorf("the error is %q, and the room has %v", err, ana.state(lobby).Mailboxes)
		}
		wantCode(t, ana.Settle(t.Context(), chat.SettleOptions{Room: lobby, Who: "n1", On: true}), chat.CodeConflict)
		must(ana.AddMailbox(t.Context(), chat.MailboxOptions{Room: lobby, Link: link, Settle: true, Force: true}))(t)
		wantCode(t, ana.SwitchOrder(t.Context(), lobby, chat.Lamport), chat.CodeConflict)
		ana.succeeds(ana.Settle(t.Context(), chat.SettleOptions{Room: lobby, Who: "n1", On: true, Force: true}))
		for _, m := range must(ana.Members(t.Context(), lobby))(t) {
			if m.Settles != m.Self {
				t.Errorf("%s settles: %t", m.Name, m.Settles)
			}
		}
	})
}

func TestMailboxStoresDirectRequestForAnyUsernameOfRecipientsNode(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		box, link := postOffice(t, "box")
		bob.announces(link, true, ana)
		must(bob.Send(t.Context(), chat.Draft{Room: lobby, Username: "Roberto", Text: "my other name"}))(t)
		ana.untilRead("my other name", isFinal)
		other := ana.rowSaying("my other name").ClientKey
		ana.until("it is told of the mailbox for that name", func() bool {
			return len(must(ana.host.Store.QuietLines(t.Context(), ana.inner().ID, other, 1))(t)) > 0
		})
		bob.stop()
		room, _ := ana.writeTo("Roberto", "oi")
		ana.leavesFor(bob, box, room)
		bob = bob.again()
		bob.untilSaid(room, chat.WaitRequest, "oi")
		for _, m := range must(bob.Page(t.Context(), chat.PageQuery{Room: room, Limit: chat.MaxPage}))(t).Messages {
			if m.Kind == chat.KindMailboxAdded || m.Kind == chat.KindSettles {
				t.Errorf("the history says that the asker chose the other person's mailbox: %+v", m.Change)
			}
		}
	})
}
