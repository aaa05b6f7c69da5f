package node

import (
	"slices"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/testing/testenv"
	"tertulia/node/internal/devices"
	"tertulia/node/internal/people"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/p2p/wire"
)

func (r *rig) succeeds(err error) {
	r.t.Helper()
	if err != nil {
		r.t.Fatal(err)
	}
}

// linkNew starts another device of the person, and waits until it has said so in the lobby.
func (r *rig) linkNew(name string) *rig {
	r.t.Helper()
	d := start(r.t, loopback(r.t, name))
	d.succeeds(d.LinkDevice(r.t.Context(), must(r.LinkCode(r.t.Context(), ""))(r.t)))
	d.untilInside(lobby)
	r.untilLinked(d)
	return d
}

func (r *rig) untilLinked(d *rig) {
	r.t.Helper()
	r.until("it knows whose the device is", func() bool {
		return must(r.rooms.Find(r.t.Context(), lobby))(r.t).View().FirstOf(d.device()) != d.device()
	})
}

func (r *rig) isInside(ref string) bool {
	room, err := r.rooms.Find(r.t.Context(), ref)
	return err == nil && room.View().Inside()
}

func (r *rig) untilInside(ref string) {
	r.t.Helper()
	r.until("it is in "+ref, func() bool { return r.isInside(ref) })
}

// anaWithBob returns two people in the lobby, which Ana has made.
func anaWithBob(t *testing.T) (ana, bob *rig) {
	nodes := party(t, "desk", "n2")
	for i, name := range []string{"Ana", "Bob"} {
		nodes[i].succeeds(nodes[i].SetUsername(t.Context(), name))
		nodes[1-i].untilShown(nodes[i].say("hello").ID)
	}
	return nodes[0], nodes[1]
}

func TestALinkedDeviceHasTheHistoryAndSpeaksAsTheSamePerson(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, bob := anaWithBob(t)
		old := desk.say("from the desk")
		laptop := desk.linkNew("laptop")
		if !laptop.untilShown(old.ID).Mine {
			t.Error("the laptop takes Ana's message for somebody else's")
		}
		laptop.does(chat.KindEdited, old.ID, "corrected")
		m := bob.untilShown(laptop.say("from the laptop").ID)
		if first := bob.shown(old.ID); m.Author() != "Ana" || m.SenderID != first.SenderID || m.Namesake != "" || first.Text != "corrected" {
			t.Errorf("Bob reads %+v and %+v", first, m)
		}
		bob.until("there are two people", func() bool { r := bob.state(lobby); return r.Members == 2 && r.Online == 2 })
		if !laptop.state(lobby).Admin {
			t.Error("Ana is no administrator at the laptop")
		}
	})
}

func TestSettingsAndRoomsSyncToLinkedDeviceThatWasOffline(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ctx := t.Context()
		desk, bob := anaWithBob(t)
		desk.create("old")
		laptop := desk.linkNew("laptop")
		laptop.untilInside("old")
		laptop.until("nothing is open", func() bool { return len(devices.WantedRooms(laptop.people.Linked.Book())) == 0 })
		desk.stop()
		laptop.create("new")
		laptop.succeeds(laptop.LeaveRoom(ctx, "old"))
		laptop.succeeds(laptop.SetUsername(ctx, "Anna"))
		laptop.succeeds(laptop.SetVerified(ctx, lobby, "Bob", true))
		laptop.succeeds(laptop.SetRoomSettings(ctx, lobby, chat.RoomSettings{Notify: chat.NotifyNone}))
		laptop.succeeds(laptop.SetBlocked(ctx, lobby, "Bob", true))
		desk = desk.again()
		desk.until("it is like the laptop", func() bool {
			return desk.isInside("new") && !desk.isInside("old") && desk.people.Chosen() == "Anna" && len(desk.people.AllVerified()) == 1 &&
				desk.state(lobby).Settings.Notify == chat.NotifyNone && len(desk.people.Blocks.All()) == 1
		})
		bob.until("she has her new name", func() bool { return bob.inner().View().TitleOf(desk.device()) == "Anna" })
	})
}

func TestAnyDeviceRemovesAnotherOneWithoutItsHelp(t *testing.T) {
	t.Parallel()
	for i, who := range []string{"the creator", "a member"} {
		t.Run(who, func(t *testing.T) {
			t.Parallel()
			inVirtualTime(t, func(t *testing.T) {
				stolen, other := anaWithBob(t)
				if i == 1 {
					stolen, other = other, stolen
				}
				laptop := stolen.linkNew("laptop")
				key := other.keyInUse()
				stolen.stop()
				laptop.succeeds(laptop.RemoveDevice(t.Context(), stolen.NodeID()))
				secret := other.untilShown(laptop.say("after the theft").ID)
				other.until("it is out, and the key is new", func() bool {
					return other.inner().View().Expelled(stolen.device()) && other.keyInUse() != key
				})
				stolen = stolen.again()
				stolen.until("it knows", func() bool { return stolen.state(lobby).Waiting.Unlinked && len(stolen.people.Linked.Book()) == 0 })
				if slices.ContainsFunc(stolen.history(), func(m chat.Message) bool { return m.Text == "after the theft" }) {
					t.Errorf("the thief reads %s", secret.ID)
				}
			})
		})
	}
}

func TestAnAdministratorRemovesAPersonWithAllDevices(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob := anaWithBob(t)
		ana.untilLinked(bob.linkNew("laptop"))
		ana.untilLinked(bob.linkNew("tablet"))
		ana.succeeds(ana.RemoveMember(t.Context(), lobby, "tablet"))
		ana.until("only that one is out", func() bool { return len(ana.inner().View().Member) == 3 })
		ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Bob"))
		ana.until("she is alone", func() bool { return len(ana.inner().View().Member) == 1 })
	})
}

func TestLinkedDeviceNeedsAdminApprovalInRoomThatRequiresIt(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob := anaWithBob(t)
		ana.succeeds(ana.SetRule(t.Context(), lobby, chat.RuleAsk, true))
		bob.until("he knows the rule", func() bool { return len(bob.state(lobby).Rules) == 1 })
		laptop := start(t, loopback(t, "laptop"))
		laptop.succeeds(laptop.LinkDevice(t.Context(), must(bob.LinkCode(t.Context(), ""))(t)))
		ana.until("she is asked", func() bool { return len(ana.state(lobby).Newcomers) == 1 })
		ana.succeeds(ana.AcceptNewcomer(t.Context(), lobby, "laptop"))
		laptop.untilInside(lobby)
	})
}

func TestRequestOfAnAdministratorsOwnDeviceIsNotCalledANamesake(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob := anaWithBob(t)
		ana.succeeds(ana.SetRule(t.Context(), lobby, chat.RuleAsk, true))
		bob.until("he knows the rule", func() bool { return len(bob.state(lobby).Rules) == 1 })
		laptop := start(t, loopback(t, "laptop"))
		laptop.succeeds(laptop.LinkDevice(t.Context(), must(bob.LinkCode(t.Context(), ""))(t)))
		ana.untilNewcomers(1)
		laptop.stop()
		ana.succeeds(ana.PromoteMember(t.Context(), lobby, "Bob"))
		bob.untilNewcomers(1)
		if asked := bob.state(lobby).Newcomers; asked[0].Namesake != "" {
			t.Errorf("Bob is asked about %+v", asked)
		}
	})
}

func TestLinkCodeIsSingleUseExpiresAndLinksOnlyEmptyDevice(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ctx := t.Context()
		ana, bob := anaWithBob(t)
		code := must(ana.LinkCode(ctx, ""))(t)
		wantCode(t, bob.LinkDevice(ctx, code), chat.CodeConflict)
		claim := []wire.Fact{{Key: people.ChoiceOf("device", bob.device()), Value: "n2", At: 1}}
		for _, secret := range []string{"", "guessed", must(invite.ParseDevice(code))(t).Secret} { // the last one without a consent
			reply := must(bob.host.Net.Devices(ctx, ana.device(), wire.DevicesRequest{Secret: secret, Facts: claim, Wanted: []ordering.RoomID{ana.inner().ID}}))(t)
			if reply.Refused == "" || reply.Person != [32]byte{} || len(reply.Facts)+len(reply.Invites) > 0 {
				t.Errorf("with the secret %q, Bob gets %+v", secret, reply)
			}
		}
		first, second := start(t, loopback(t, "first")), start(t, loopback(t, "second"))
		first.succeeds(first.LinkDevice(ctx, code))
		wantCode(t, second.LinkDevice(ctx, code), chat.CodeExpired)
		code = must(ana.LinkCode(ctx, ""))(t)
		ana.devices.Mu.Lock()
		ana.devices.Code.Expires = time.Now()
		ana.devices.Mu.Unlock()
		wantCode(t, second.LinkDevice(ctx, code), chat.CodeExpired)
	})
}

func TestARemovedDeviceGetsNoDirectMessagesThroughAnotherRoom(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, bob := anaWithBob(t)
		laptop := desk.linkNew("laptop")
		desk.succeeds(desk.RemoveDevice(t.Context(), "laptop"))
		laptop.until("it knows", func() bool { return len(laptop.people.Linked.Book()) == 0 })
		bob.create("trap")
		laptop.join(bob.invite(chat.InviteOptions{Room: "trap"}))
		ana, _ := desk.people.Profile()
		bob.until("he knows of both", func() bool {
			return bob.inner().View().Expelled(laptop.device()) && bob.rooms.All()[1].View().Authors.IsOwnDevice(laptop.device(), ana.Person)
		})
		if homes := bob.rooms.DevicesOf(ana.Person); len(homes) != 1 {
			t.Errorf("a request for Ana goes to %d devices", len(homes))
		}
	})
}

func TestNotesRoomFinalizesAfterItsVoterDeviceIsRemoved(t *testing.T) {
	t.Parallel()
	for _, state := range []string{"lost", "running"} {
		t.Run(state, func(t *testing.T) {
			t.Parallel()
			inVirtualTime(t, func(t *testing.T) {
				ctx := t.Context()
				desk := start(t, loopback(t, "desk"))
				desk.succeeds(desk.SetUsername(ctx, "Ana"))
				notes := must(desk.OpenDirect(ctx, "", "", ""))(t).ID
				must(desk.Send(ctx, chat.Draft{Room: notes, Text: "before"}))(t)
				laptop := start(t, loopback(t, "laptop"))
				laptop.succeeds(laptop.LinkDevice(ctx, must(desk.LinkCode(ctx, ""))(t)))
				laptop.untilInside(notes)
				if state == "lost" {
					laptop.stop() // or it would get the vote
					desk.stop()
					laptop = laptop.again()
				}
				laptop.succeeds(laptop.RemoveDevice(ctx, "desk"))
				laptop.until("a note is taken", func() bool {
					_, err := laptop.Send(ctx, chat.Draft{Room: notes, Text: "after", ClientID: "after"})
					return err == nil
				})
				laptop.until("both notes are final", func() bool {
					finals, _ := laptop.Finals(ctx, chat.NotesName, 0, 0)
					return len(slices.DeleteFunc(finals, func(m chat.Message) bool { return !m.Kind.Said() })) == 2
				})
				if state == "running" {
					desk.until("it knows", desk.devices.Removed)
				}
			})
		})
	}
}

func TestLinkCodeRejectsUnknownUsername(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := start(t, loopback(t, "n1"))
		a.create(lobby)
		a.say("hello")
		_, err := a.LinkCode(t.Context(), "Typo")
		wantCode(t, err, chat.CodeInvalid)
	})
}

func TestDirectRoomFinalizesAfterItsOnlyVoterDeviceIsRemoved(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ctx := t.Context()
		desk, bob := anaWithBob(t)
		id := must(desk.OpenDirect(ctx, lobby, "", "Bob"))(t).ID
		bob.untilInside(id)
		final := func(by, at *rig) {
			sent := must(by.Send(ctx, chat.Draft{Room: id, Text: "hello"}))(t)
			at.until("both have it at one place", func() bool {
				here, _ := by.Info(ctx, id, sent.ID)
				there, _ := at.Info(ctx, id, sent.ID)
				return here.Message.Hash != "" && here.Message.Hash == there.Message.Hash
			})
		}
		final(bob, desk)
		bob.stop() // so the three are never together, and the desk votes alone
		laptop := desk.linkNew("laptop")
		laptop.untilInside(id)
		laptop.stop()
		desk.stop()
		laptop, bob = laptop.again(), bob.again()
		laptop.host.Net.Meet(bob.Addrs())
		laptop.succeeds(laptop.RemoveDevice(ctx, "desk"))
		final(laptop, bob)
	})
}

func TestDirectRequestArrivesAfterItsSendingDeviceWasRemoved(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, bob := anaWithBob(t)
		bob.stop()
		id := must(desk.OpenDirect(t.Context(), lobby, "", "Bob"))(t).ID
		laptop := desk.linkNew("laptop")
		laptop.untilInside(id)
		desk.stop()
		laptop.succeeds(laptop.RemoveDevice(t.Context(), "desk"))
		bob = bob.again()
		laptop.host.Net.Meet(bob.Addrs())
		bob.untilInside(id)
		if r := bob.state(id); r.Waiting.Reason != chat.WaitRequest || len(r.Outsiders) > 0 {
			t.Errorf("Bob sees %+v", r)
		}
	})
}

func TestADeviceLearnsFromAMailboxThatItsPersonRemovedIt(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ctx := t.Context()
		desk, bob := anaWithBob(t)
		laptop := desk.linkNew("laptop")
		box, link := postOffice(t, "box")
		desk.announces(link, false, bob)
		id, _ := bob.writeTo("Ana", "hello") // She does not answer, so the room has no line of hers.
		desk.untilInside(id)
		laptop.untilInside(id)
		laptop.until("the room has the mailbox", func() bool { return len(laptop.state(id).Mailboxes) == 1 })
		desk.until("it knows of all", func() bool {
			return desk.replicaOf(id).View().Member[laptop.device()] && len(desk.state(id).Mailboxes) == 1
		})
		laptop.stop()
		bob.stop()
		desk.succeeds(desk.RemoveDevice(ctx, "laptop"))
		desk.untilKept(box, id)
		desk.stop()
		for range 2 { // The second start reads the removal from the disk.
			laptop = laptop.again()
			laptop.until("it is out", func() bool { return laptop.state(id).Waiting.Reason == chat.WaitRemoved })
			if w := laptop.state(id).Waiting; !w.Unlinked {
				t.Errorf("the room waits for %+v", w)
			}
			_, err := laptop.Devices(ctx)
			wantCode(t, err, chat.CodeForbidden)
			laptop.stop()
		}
	})
}

func TestANewNameThatTwoLinkedDevicesAnnounceIsShownOnce(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, bob := anaWithBob(t)
		laptop := desk.linkNew("laptop")
		bob.stop()
		for i, name := range []string{"Anna", "Ana", "Anna"} {
			desk.stop()
			laptop.succeeds(laptop.SetUsername(t.Context(), name))
			last := laptop.say("renamed")
			laptop.stop()
			desk = desk.again()
			// As if the book had arrived before the room's entries.
			desk.succeeds(desk.people.FollowName(t.Context(), name, laptop.people.NameVersion()))
			desk.succeeds(desk.inner().AnnounceSelf(t.Context()))
			desk.say("renamed too")
			laptop = laptop.again()
			laptop.host.Net.Meet(desk.Addrs())
			desk.untilShown(last.ID)
			laptop.untilShown(desk.say("met").ID)
			desk.until("the books agree", func() bool {
				here, there := desk.people.Linked.Book()[people.ChoiceName], laptop.people.Linked.Book()[people.ChoiceName]
				return here == there && here.Value == name && !here.Pending
			})
			if shown := slices.DeleteFunc(desk.lines(), func(m chat.Message) bool { return m.Kind != chat.KindRenamed }); len(shown) != i+1 {
				t.Fatalf("%d changes of name have %d lines", i+1, len(shown))
			}
		}
	})
}

func TestPeerTitleIgnoresStaleNameFromRoomItLeft(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob := anaWithBob(t)
		ana.create("choir")
		bob.join(ana.invite(chat.InviteOptions{Room: "choir"}))
		bob.succeeds(bob.LeaveRoom(t.Context(), lobby))
		ana.until("he has left", func() bool { return !ana.inner().View().Member[bob.device()] })
		bob.succeeds(bob.SetUsername(t.Context(), "Robert"))
		ana.until("he has his new name", func() bool { return ana.replicaOf("choir").View().TitleOf(bob.device()) == "Robert" })
		if title := ana.rooms.TitleOf(bob.device()); title != "Robert" {
			t.Errorf("the peer is called %s", title)
		}
	})
}

func TestNewDeviceDoesNotShowAnEarlierUndeliveredFileAsDelivered(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		desk, bob := all[0], all[1]
		bob.fetchesBelow(1)
		bob.limitsFiles(chat.FileLimits{Carry: -1})
		sent := desk.sends("plan.txt", []byte("nobody downloads this"), "")
		time.Sleep(meetingTime)
		laptop := desk.linkNew("laptop")
		time.Sleep(meetingTime)
		want := desk.untilShown(sent.ID).Received
		if got := laptop.untilShown(sent.ID).Received; got != want || want > 1 {
			t.Errorf("%d people have the file according to the laptop, and %d according to the desk", got, want)
		}
	})
}
