package node

import (
	"bytes"
	"fmt"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
)

func TestReadMarksPassThroughAMailbox(t *testing.T) {
	t.Parallel()
	for _, settle := range []bool{false, true} {
		t.Run(fmt.Sprint("settles: ", settle), func(t *testing.T) {
			t.Parallel()
			inVirtualTime(t, func(t *testing.T) {
				all := acquainted(t, "Ana", "Roberto", "Cid")
				ana, bob, cid := all[0], all[1], all[2]
				laptop := bob.linkNew("laptop")
				box, link := postOffice(t, "box")
				ana.uses(link, settle, bob, cid, laptop)
				switchOff(bob, cid, laptop)
				id := ana.tell("who comes?")
				time.Sleep(meetingTime)
				ana.stop()

				bob.workAlone(func() {
					bob.readAll()
					time.Sleep(3 * time.Second)
				})
				stored := must(box.host.Store.Settings(t.Context(), host.SettingMailboxMarks))(t)
				for _, sealed := range stored {
					if bytes.Contains(sealed, []byte("Roberto")) {
						t.Error("the mailbox can read a mark")
					}
				}
				laptop.workAlone(func() {
					if room := laptop.state(lobby); room.Last.ID != id || room.Unread != 0 {
						t.Errorf("the laptop has %d unread messages, and the last one is %q", room.Unread, room.Last.Text)
					}
				})
				switchOn(ana)
				ana.untilReadBy(id, "Roberto")
			})
		})
	}
}

func TestAMemberLeavesTheMarksOfOthersAtAMailboxButNoHiddenOnes(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := all[0], all[1], all[2]
		box, link := postOffice(t, "box")
		ana.uses(link, false, bob, cid)
		id := ana.tell("who comes?")
		time.Sleep(meetingTime)
		switchOff(ana, box)

		cid.succeeds(cid.SetRoomSettings(t.Context(), lobby, chat.RoomSettings{HideRead: true}))
		cid.readAll()
		bob.readAll()
		time.Sleep(meetingTime)
		bob.stop()
		switchOn(box)
		time.Sleep(time.Minute)
		cid.stop()

		switchOn(ana)
		ana.untilReadBy(id, "Bob")
	})
}

func TestReadMarksAreLeftAtAMailboxOnlyOnce(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		box, link := postOffice(t, "box")
		ana.uses(link, false, bob)
		ana.tell("hello")
		time.Sleep(meetingTime)
		bob.readAll()
		time.Sleep(meetingTime)
		ana.stop()
		time.Sleep(meetingTime)
		stored := must(box.host.Store.Settings(t.Context(), host.SettingMailboxMarks))(t)
		if len(stored) == 0 {
			t.Fatal("the mailbox has no marks")
		}
		for key := range stored {
			box.succeeds(box.host.Store.Put(t.Context(), key, nil))
		}
		bob.tell("a change of the room")
		time.Sleep(time.Hour)
		if again := must(box.host.Store.Settings(t.Context(), host.SettingMailboxMarks))(t); len(again) > 0 {
			t.Errorf("%d devices left their marks again", len(again))
		}
	})
}

func TestMembersWhoMeetOnlyTheMailboxLearnOfEachOthersPagesForPhones(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := hosts(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		_, link := postOffice(t, "box")
		ana.uses(link, false, bob)
		switchOff(bob)
		noError(t, ana.SetRule(t.Context(), lobby, chat.RulePhones, true))
		address := ana.openPhones()
		time.Sleep(meetingTime)
		switchOff(ana)

		bob.workAlone(func() {
			bob.untilOpens(address)
			time.Sleep(meetingTime)
		})
		switchOn(ana)
		ana.until("phones are told of the other computer", func() bool { return len(ana.OfflinePageServers(t.Context(), lobby)) == 1 })
	})
}

func TestEditThatOnlyAMailboxHasIsReportedAsSuch(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		_, link := postOffice(t, "box")
		ana.uses(link, false)
		ana.tell("at eight")
		id := bob.withText("at eight").ID
		switchOff(bob)
		must(ana.Send(t.Context(), chat.Draft{Room: lobby, Kind: chat.KindEdited, ReplyTo: id, Text: "at nine"}))(t)
		ana.until("only the mailbox has the edit", func() bool { return ana.shown(id).EditOnlyMailed })
		switchOn(bob)
		ana.until("a member has the edit", func() bool { return !ana.shown(id).EditOnlyMailed && !ana.shown(id).EditUndelivered })
	})
}
