package node

import (
	"slices"
	"testing"
	"time"

	"tertulia/chat"
)

// These tests are about the earlier rooms on a device that is linked after the person has followed.

// continuesWithApproval makes newcomers need an approval, and continues the room with all of its members. A device that a follower
// links afterwards can only copy that room.
func (r *rig) continuesWithApproval(followers ...*rig) {
	r.t.Helper()
	noError(r.t, r.SetRule(r.t.Context(), lobby, chat.RuleAsk, true))
	time.Sleep(meetingTime)
	successor := r.continues()
	for _, f := range followers {
		f.follows()
	}
	noError(r.t, r.SetRule(r.t.Context(), successor.ID, chat.RuleAsk, false))
	time.Sleep(meetingTime)
}

// afterFindersChanges returns two followers of a room in which Ana said "one" and "two". Her computer's finder has then removed
// Cid, and renamed the room. That computer is off.
func afterFindersChanges(t *testing.T) (bob, cid *rig) {
	t.Helper()
	all := acquainted(t, "Ana", "Bob", "Cid")
	ana, bob, cid := all[0], all[1], all[2]
	ana.tell("one")
	ana.tell("two")
	time.Sleep(meetingTime)
	lost := time.Now()
	time.Sleep(time.Second)
	ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Cid"))
	time.Sleep(meetingTime)
	noError(t, ana.RenameRoom(t.Context(), lobby, "junk"))
	time.Sleep(meetingTime)
	switchOff(ana)
	must(bob.ContinueRoom(t.Context(), chat.ContinueOptions{Room: "junk", Without: []string{"Ana"}, LostSince: lost}))(t)
	cid.follows()
	time.Sleep(meetingTime)
	return bob, cid
}

// lacksRooms reports whether the node lists a linked device as having yet to fetch a room.
func (r *rig) lacksRooms(device *rig) bool {
	r.t.Helper()
	return slices.ContainsFunc(must(r.Devices(r.t.Context()))(r.t), func(d chat.Device) bool {
		return d.PeerID == device.PeerID() && d.Groups.Have < d.Groups.Want
	})
}

func TestDeviceThatAFormerGuestLinksGetsTheRoomBeforeOneThatItOnlyCopies(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		ana.tell("the oldest")
		lost := time.Now()
		time.Sleep(time.Second)
		dee, _ := newcomer(ana, "new-laptop", "Dee")
		time.Sleep(meetingTime)
		switchOff(ana, dee)
		bob.continuesSince(lost, "Ana")
		bob.tell("before her invite")
		switchOn(dee)
		dee.returnsByInviteOf(bob)
		bob.continuesWithApproval(dee)

		laptop := dee.linkNew("laptop")
		laptop.withText("the oldest")
		time.Sleep(time.Minute)
		if m := laptop.withText("it is me"); m.LeftBehind {
			t.Errorf("the former guest's message is marked: %+v", m)
		}
		if got, want := laptop.state(lobby).Unread, dee.state(lobby).Unread; got != want {
			t.Errorf("the laptop has %d unread messages, want %d", got, want)
		}
		if laptop.lacksRooms(laptop) || dee.lacksRooms(laptop) {
			t.Error("the laptop is listed as lacking a room")
		}
	})
}

func TestDeviceThatIsLinkedAfterAReturnGetsTheEarlierRoomThatWasLeft(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		ana.tell("before")
		ana.continues()
		bob.follows()
		ana.tell("after")
		bob.untilSays("before", "after")
		noError(t, bob.LeaveRoom(t.Context(), lobby))
		time.Sleep(meetingTime)
		bob.join(ana.invite(chat.InviteOptions{}))
		laptop := bob.linkNew("laptop")
		time.Sleep(time.Minute)
		laptop.untilSays("before", "after")
		if laptop.listed() != 1 || laptop.lacksRooms(laptop) {
			t.Errorf("the laptop lists %d rooms, or lacks one", laptop.listed())
		}
	})
}

func TestDeviceIsListedAsIncompleteUntilItHasTheEarlierRooms(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		_, cid := afterFindersChanges(t)
		laptop := cid.linkNew("laptop") // it waits for some seconds before it copies the earlier room
		for _, r := range []*rig{laptop, cid} {
			r.until("the laptop is listed as complete", func() bool { return !r.lacksRooms(laptop) })
			if !slices.Contains(laptop.said(), "one") {
				t.Errorf("%s lists the laptop as complete too early", r.NodeID())
			}
		}
	})
}

func TestDeviceIsNotListedAsIncompleteForAnEarlierRoomThatWasDeleted(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		switchOff(bob.linkNew("laptop"))
		successor := ana.continues()
		bob.follows()
		time.Sleep(meetingTime)
		noError(t, bob.LeaveRoom(t.Context(), lobby))
		time.Sleep(meetingTime)
		noError(t, bob.DeleteRoom(t.Context(), successor.ID, true))
		bob.join(ana.invite(chat.InviteOptions{}))
		time.Sleep(meetingTime)
		if bob.lacksRooms(bob) {
			t.Error("the device is listed as lacking a room")
		}
	})
}

func TestLinkedDevicesAgreeOnWhatIsUnreadInARoomFromWhichTheyAreCutOff(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		_, cid := afterFindersChanges(t)
		cid.markRead(cid.withText("one"))
		unread := cid.state(lobby).Unread
		laptop := cid.linkNew("laptop")
		laptop.withText("two")
		time.Sleep(meetingTime)
		for _, r := range []*rig{cid, laptop} {
			if got := r.state(lobby).Unread; got != unread {
				t.Errorf("%s has %d unread messages, want %d", r.NodeID(), got, unread)
			}
		}

		laptop.markRead(laptop.withText("two"))
		cid.until("what the laptop has read is read", func() bool { return cid.state(lobby).Unread == unread-1 })
		switchOff(laptop)
		cid.readAll()
		switchOn(laptop)
		laptop.until("nothing is unread", func() bool { return laptop.state(lobby).Unread == 0 })
	})
}

func TestEarlierRoomHasTheNameFromBeforeTheLoss(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		bob, _ := afterFindersChanges(t)
		for _, room := range must(bob.Space(t.Context()))(t).Rooms {
			if room.Name != lobby {
				t.Errorf("a room is called %q", room.Name)
			}
		}
	})
}
