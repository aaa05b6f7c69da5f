package node

import (
	"testing"
	"time"

	"tertulia/chat"
)

// These tests are about a person's devices that are linked, removed or restored around an offer.

func TestDeviceThatWasUnlinkedAfterTheOfferGetsNothingByFollowing(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, stolen := all[0], all[1], all[2]
		switchOff(ana)
		successor := bob.continues("Ana")
		stolen.untilOffers(1)
		laptop := start(t, loopback(t, "laptop"))
		laptop.succeeds(laptop.LinkDevice(t.Context(), must(stolen.LinkCode(t.Context(), ""))(t)))
		time.Sleep(meetingTime)
		switchOff(stolen)
		laptop.succeeds(laptop.RemoveDevice(t.Context(), stolen.NodeID()))
		time.Sleep(meetingTime)
		bob.tell("a secret")

		switchOn(stolen)
		_, _ = stolen.FollowRoom(t.Context(), lobby, successor.ID) // it may know of its removal by now
		time.Sleep(time.Minute)
		if r, err := stolen.rooms.Find(t.Context(), successor.ID); err == nil && r.View().Entries > 0 {
			t.Errorf("it has %d entries of the successor", r.View().Entries)
		}
	})
}

func TestDeviceThatIsLinkedAfterTwoTheftsGetsAllEarlierRooms(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, bob := all[0], all[1]
		for _, name := range []string{"first", "second"} {
			ana.tell("before the " + name)
			stolen := bob.linkNew(name)
			time.Sleep(meetingTime)
			lost := time.Now()
			time.Sleep(time.Second)
			stolen.succeeds(stolen.RemoveDevice(t.Context(), bob.NodeID()))
			time.Sleep(meetingTime)
			switchOff(stolen)
			ana.continuesSince(lost, stolen.PeerID())
			bob.follows()
			time.Sleep(meetingTime)
		}
		laptop := bob.linkNew("laptop")
		laptop.withText("before the second")
		laptop.withText("before the first")
		if rooms := laptop.listed(); rooms != 1 {
			t.Errorf("the laptop lists %d rooms", rooms)
		}
	})
}

func TestRestoredAuthorOfAnOfferFollowsAgainByItself(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid")
		bob, cid := all[1], all[2]
		backup := bob.backup()
		successor := bob.continues("Ana")
		cid.follows()
		time.Sleep(meetingTime)
		bob = bob.restoredFrom(backup)
		bob.until("it is in the successor", func() bool { return bob.isInside(successor.ID) && bob.state(lobby).ID == successor.ID })
	})
}

func TestLostComputerStaysOutAlthoughItsFinderHasReplacedItByALinkedOne(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Bob", "Ana")
		bob, stolen := all[0], all[1]
		lost := time.Now()
		time.Sleep(time.Second)
		finders := stolen.linkNew("finders")
		time.Sleep(meetingTime)
		finders.succeeds(finders.RemoveDevice(t.Context(), stolen.NodeID()))
		time.Sleep(meetingTime)
		bob.continuesSince(lost, "finders")
		if v := bob.replicaOf(lobby).View(); len(v.Member) != 1 {
			t.Errorf("the successor has %d members", len(v.Member))
		}
	})
}

func TestFollowerWhomTheFinderHasRemovedPassesTheOfferToANewerDevice(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid", "Dee")
		ana, bob, cid, dee := all[0], all[1], all[2], all[3]
		switchOff(dee)
		lost := time.Now()
		time.Sleep(time.Second)
		ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Cid"))
		time.Sleep(meetingTime)
		switchOff(ana)
		bob.continuesSince(lost, "Ana")
		cid.follows()
		switchOff(bob, cid)
		switchOn(dee)
		laptop := dee.linkNew("laptop")
		switchOff(dee)
		switchOn(cid)
		laptop.host.Net.Meet(cid.Addrs())
		if offer := laptop.untilOffers(1)[0]; offer.FollowOn != dee.NodeID() {
			t.Errorf("the offer is %+v", offer)
		}
	})
}

func TestLinkedDeviceKeepsItsDownloadSettingWhenTheUserFollowsOnAnother(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, desk := all[0], all[1]
		laptop := desk.linkNew("laptop")
		noError(t, laptop.SetRoomSettings(t.Context(), lobby, chat.RoomSettings{FetchBelow: 1, KeepDays: 90}))
		successor := ana.continues()
		desk.follows()
		time.Sleep(meetingTime)
		if room := laptop.state(lobby); room.ID != successor.ID || room.Settings.FetchBelow != 1 || room.Settings.KeepDays != 90 {
			t.Errorf("the room is %+v", room)
		}
	})
}

func TestDeviceThatWasAwayWhileTheUserFollowedStaysMutedAndHidesTheEarlierRoom(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob")
		ana, desk := all[0], all[1]
		laptop := desk.linkNew("laptop")
		time.Sleep(meetingTime)
		old := laptop.state(lobby).ID
		switchOff(ana, desk, laptop)
		laptop.workAlone(func() {
			noError(t, laptop.SetRoomSettings(t.Context(), lobby, chat.RoomSettings{Notify: chat.NotifyNone, Nearby: true}))
		})
		switchOn(ana, desk)
		successor := ana.continues()
		desk.follows()
		switchOn(laptop)
		time.Sleep(2 * meetingTime)
		for _, r := range []*rig{desk, laptop} {
			if s := r.state(successor.ID).Settings; s.Notify != chat.NotifyNone {
				t.Errorf("the settings on %s are %+v", r.NodeID(), s)
			}
		}
		if laptop.replicaOf(old).View().Room.Settings.Nearby {
			t.Error("the earlier room is still visible")
		}
	})
}
