package node

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/storage"
)

func TestAMessageThatWasDeletedDuringAnAbsenceIsNeitherUnreadNorTheLast(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a, b := start(t, loopback(t, "n1")), start(t, loopback(t, "n2"))
		must(a.CreateRoom(t.Context(), lobby, chat.Leader))(t)
		b.join(a.invite(chat.InviteOptions{}))
		b.stop()
		kept, gone := a.say("kept").ID, a.say("secret").ID
		a.does(chat.KindDeleted, gone, "")
		a.until("it is erased", func() bool { return !a.decrypts("secret") })
		b = b.again()
		b.until("it knows of the deletion", func() bool {
			return slices.ContainsFunc(b.history(), func(m chat.Message) bool { return m.ID == gone && m.Deleted() })
		})
		if r := b.state(lobby); r.Unread != 1 || r.Last.ID != kept {
			t.Errorf("%d are unread, and the last is %+v", r.Unread, r.Last)
		}
	})
}

func TestTentativeDeletionDecrementsUnreadCount(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a := nodes[0]
		must(0, a.SetUsername(t.Context(), "Ana"))(t)
		must(0, a.PromoteMember(t.Context(), lobby, "n2"))(t)
		a.untilFinal(nodes[1].say("here").ID)
		nodes[1].stop()
		before := a.state(lobby).Unread
		gone := must(a.Send(t.Context(), chat.Draft{Room: lobby, Username: "Robert", Text: "gone"}))(t).ID
		must(a.Send(t.Context(), chat.Draft{Room: lobby, Username: "Robert", Kind: chat.KindDeleted, ReplyTo: gone}))(t)
		a.until("it is not counted", func() bool { return a.state(lobby).Unread == before })
	})
}

func TestUnreadCountAndMentionsAreExactBeyondMaxUnread(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := party(t, "n1")[0]
		must(0, a.SetUsername(t.Context(), "Ana"))(t)
		drafts := slices.Repeat([]chat.Draft{{Room: lobby, Username: "Robert", Text: "more"}}, storage.MaxUnread+2)
		drafts[3].Text, drafts[900].Text = "@Ana, look", "again, @Ana"
		var ids []string
		for some := range slices.Chunk(drafts, 100) {
			for _, o := range a.SendAll(t.Context(), some) {
				ids = append(ids, must(o.ID, o.Err)(t))
			}
		}
		if r := a.state(lobby); r.Unread != len(drafts) || !slices.Equal(r.Mentions, []string{ids[3], ids[900]}) {
			t.Errorf("%d are unread, with the mentions %v", r.Unread, r.Mentions)
		}
	})
}

func TestFormerNameMentionsItsPersonForAMonth(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Tom")
		ana, tom := nodes[0], nodes[1]
		tom.workAlone(func() { tom.succeeds(tom.SetUsername(t.Context(), "Papa")) })
		var unaware string
		ana.workAlone(func() { unaware = ana.say("@Tom, call me").ID })
		meetBriefly(ana, tom)
		time.Sleep(5 * aWeek)
		ana.workAlone(func() { ana.say("@Tom is an old name") })
		meetBriefly(ana, tom)
		tom.workAlone(func() {
			if got := tom.state(lobby).Mentions; !slices.Equal(got, []string{unaware}) {
				t.Errorf("the mentions are %v, want %s", got, unaware)
			}
		})
	})
}

func TestUnreadMentionsFollowEditsAndRenames(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := party(t, "n1")[0]
		must(0, a.SetUsername(t.Context(), "Ana"))(t)
		a.say("hello")
		write := func(d chat.Draft) string {
			d.Room, d.Username = lobby, "Robert"
			return must(a.Send(t.Context(), d))(t).ID
		}
		edited, plain := write(chat.Draft{Text: "look"}), write(chat.Draft{Text: "@Ana, look"})
		write(chat.Draft{Text: "@Bia, look"})
		write(chat.Draft{Kind: chat.KindEdited, ReplyTo: edited, Text: "look, @Ana"})
		if got := a.state(lobby).Mentions; !slices.Equal(got, []string{edited, plain}) {
			t.Errorf("after the edit, the mentions are %v", got)
		}
		must(0, a.SetUsername(t.Context(), "Bia"))(t)
		a.until("the mentions are still those of Ana", func() bool { return slices.Equal(a.state(lobby).Mentions, []string{edited, plain}) })
	})
}

func TestNewlyLinkedDeviceHasTheSameUnreadMessages(t *testing.T) {
	t.Parallel()
	for _, hideRead := range []bool{false, true} {
		t.Run(fmt.Sprint("receipts off: ", hideRead), func(t *testing.T) {
			t.Parallel()
			inVirtualTime(t, func(t *testing.T) {
				ana := allOff(t, "Ana", "Bob", "Eva")[0]
				ana.workAlone(func() { ana.tell("before Cid") })
				desk := ana.letsIn("Cid")
				switchOn(ana, desk)
				desk.succeeds(desk.SetUsername(t.Context(), "Cid"))
				desk.succeeds(desk.SetRoomSettings(t.Context(), lobby, chat.RoomSettings{HideRead: hideRead}))
				time.Sleep(meetingTime)
				ana.tell("read at the desk")
				time.Sleep(meetingTime)
				desk.succeeds(desk.MarkRead(t.Context(), lobby, desk.state(lobby).Last.Position))
				ana.tell("one")
				ana.tell("two")
				time.Sleep(meetingTime)
				ana.stop()
				time.Sleep(time.Hour)

				laptop := desk.linkNew("laptop")
				time.Sleep(meetingTime)
				for _, r := range []*rig{desk, laptop} {
					if unread := r.state(lobby).Unread; unread != 2 {
						t.Errorf("%s has %d unread messages, want 2", r.host.NodeID, unread)
					}
				}
			})
		})
	}
}

func TestMessagesOfAnEarlierStayAreNotUnreadAfterDeletingAndRejoining(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob := anaWithBob(t)
		room := bob.state(lobby).ID
		bob.untilShown(ana.tell("read before leaving"))
		bob.readAll()
		bob.succeeds(bob.LeaveRoom(t.Context(), room))
		time.Sleep(time.Minute)
		bob.succeeds(bob.DeleteRoom(t.Context(), room, false))
		bob.join(ana.invite(chat.InviteOptions{}))
		time.Sleep(meetingTime)
		bob.wantUnread(0)
		bob.untilShown(ana.tell("welcome back"))
		bob.wantUnread(1)
	})
}
