package node

import (
	"testing"
	"time"

	"tertulia/chat"
)

func TestGroupThatOnlyALostDeviceHadJoinedArrivesAfterItsRemoval(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Gil", "Ivy")
		gil, desk := all[0], all[1]
		lost := desk.linkNew("lost")
		time.Sleep(meetingTime)
		switchOff(desk)
		trip := must(gil.CreateRoom(t.Context(), "trip", chat.Lamport))(t)
		must(lost.JoinRoom(t.Context(), gil.invite(chat.InviteOptions{Room: trip.ID})))(t)
		time.Sleep(meetingTime)
		switchOff(gil, lost)

		switchOn(desk)
		desk.succeeds(desk.RemoveDevice(t.Context(), "lost"))
		switchOn(gil)
		desk.untilInside(trip.ID)
		gil.until("the lost device is out", func() bool { return !must(gil.rooms.Find(t.Context(), trip.ID))(t).View().Member[lost.device()] })
	})
}

// replacedBeforeApproval returns a person whose new device has unlinked the old one, and has yet to be approved in the group staff.
func replacedBeforeApproval(t *testing.T) (admin, old, replacement *rig, staff string) {
	t.Helper()
	all := acquainted(t, "Gil", "Ivy")
	admin, old = all[0], all[1]
	staff = must(admin.CreateRoom(t.Context(), "staff", chat.Lamport))(t).ID
	must(old.JoinRoom(t.Context(), admin.invite(chat.InviteOptions{Room: staff})))(t)
	old.untilState(staff, chat.Joined)
	noError(t, admin.SetRule(t.Context(), staff, chat.RuleAsk, true))
	time.Sleep(meetingTime)
	switchOff(admin)
	replacement = old.linkNew("new")
	time.Sleep(meetingTime)
	switchOff(old)
	wantCode(t, replacement.RemoveDevice(t.Context(), old.NodeID()), chat.CodeConflict)
	switchOn(admin)
	admin.host.Net.Meet(replacement.Addrs())
	time.Sleep(meetingTime)
	return admin, old, replacement, staff
}

func TestUnlinkedDeviceIsBarredFromAGroupThatItsReplacementHasYetToJoin(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		admin, old, replacement, staff := replacedBeforeApproval(t)
		must(admin.Send(t.Context(), chat.Draft{Room: staff, Text: "the safe's code"}))(t)
		switchOff(replacement)
		switchOn(old)
		time.Sleep(meetingTime)
		if found := must(old.Search(t.Context(), chat.SearchQuery{Text: "safe"}))(t); len(found) > 0 {
			t.Errorf("the unlinked device reads %+v", found)
		}
		if w := old.state(staff).Waiting; !w.Unlinked {
			t.Errorf("the unlinked device waits for %+v", w)
		}
	})
}

func TestDeviceWhoseInviterWasUnlinkedIsToldToAskForANewInvite(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		admin, old, replacement, staff := replacedBeforeApproval(t)
		if w := replacement.state(staff).Waiting; w.Reason != chat.WaitInviters || !w.Removed {
			t.Errorf("it waits for %+v", w)
		}

		invited := time.Now()
		must(replacement.JoinRoom(t.Context(), admin.invite(chat.InviteOptions{Room: staff})))(t)
		admin.until("it asks", func() bool { return admin.AcceptNewcomer(t.Context(), staff, "new") == nil })
		time.Sleep(meetingTime)
		atMS := must(admin.rooms.Find(t.Context(), staff))(t).View().UnlinkedAtMS[old.device()]
		if atMS == 0 || atMS >= invited.UnixMilli() {
			t.Errorf("the unlinking is dated %s", time.UnixMilli(atMS))
		}
	})
}

func TestDeviceThatHasNeverMetItsRemoverStaysListedAndIsRemovedWhenItConnects(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Gil", "Ivy")
		gil, first := all[0], all[1]
		second := first.linkNew("second")
		time.Sleep(meetingTime)
		switchOff(second)
		third := first.linkNew("third")
		time.Sleep(meetingTime)
		switchOff(first)
		wantCode(t, third.RemoveDevice(t.Context(), "second"), chat.CodeForbidden)
		if devices := must(third.Devices(t.Context()))(t); len(devices) != 3 {
			t.Errorf("the devices are %+v", devices)
		}
		switchOn(second)
		gil.until("the device is out", func() bool { return !gil.replicaOf(lobby).View().Member[second.device()] })
	})
}

func TestProgressOfANewDeviceIncludesTheNotes(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		first := acquainted(t, "Gil", "Ivy")[1]
		first.writeTo("Ivy", "a note")
		first.linkNew("second")
		first.until("the device has both rooms", func() bool {
			return must(first.Devices(t.Context()))(t)[1].Groups == chat.Progress{Have: 2, Want: 2}
		})
	})
}
