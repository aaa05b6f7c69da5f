package node

import (
	"bytes"
	"fmt"
	"slices"
	"testing"
	"time"

	"tertulia/chat"
)

// In these tests, Bob has two computers that are never on together. Ana and Cid carry the news.

func bobWithTwoComputers(t *testing.T) (desk, laptop, ana, cid *rig) {
	nodes := acquainted(t, "Ana", "Bob", "Cid")
	ana, desk, cid = nodes[0], nodes[1], nodes[2]
	laptop = desk.linkNew("laptop")
	time.Sleep(meetingTime)
	switchOff(desk, laptop, ana, cid)
	return desk, laptop, ana, cid
}

// leaveBeside starts two stopped nodes, lets r leave the lobby, and stops both again.
func (r *rig) leaveBeside(member *rig) {
	switchOn(r, member)
	time.Sleep(meetingTime)
	r.succeeds(r.LeaveRoom(r.t.Context(), lobby))
	time.Sleep(meetingTime)
	switchOff(r, member)
}

// returnThrough starts two stopped nodes, lets r join the lobby by an invite of member, and stops both again.
func (r *rig) returnThrough(member *rig) {
	switchOn(r, member)
	r.join(member.invite(chat.InviteOptions{}))
	time.Sleep(meetingTime)
	switchOff(r, member)
}

func TestReturnWinsOverAnEarlierLeaveOnAnotherComputer(t *testing.T) {
	t.Parallel()
	for _, messages := range []int{0, 60} { // many messages give the leave the higher Lamport timestamp
		t.Run(fmt.Sprint(messages, " messages"), func(t *testing.T) {
			t.Parallel()
			inVirtualTime(t, func(t *testing.T) {
				desk, laptop, ana, cid := bobWithTwoComputers(t)
				laptop.workAlone(func() {
					for i := range messages {
						laptop.tell(fmt.Sprint("on the train ", i))
					}
					laptop.succeeds(laptop.LeaveRoom(t.Context(), lobby))
				})
				desk.leaveBeside(ana)
				desk.returnThrough(ana)
				meetBriefly(laptop, ana)
				meetBriefly(desk, ana)
				meetBriefly(ana, cid)

				switchOn(cid, desk)
				cid.tell("welcome back")
				time.Sleep(meetingTime)
				desk.wantText("welcome back")
				if count := cid.state(lobby).Members; count != 3 {
					t.Errorf("Cid counts %d members", count)
				}
				switchOff(desk)
				switchOn(laptop)
				time.Sleep(2 * meetingTime)
				if !laptop.isInside(lobby) {
					t.Fatal("the laptop has not followed")
				}
				laptop.wantText("welcome back")
			})
		})
	}
}

func TestComputerThatFollowsALeaveLateAlsoFollowsTheReturn(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, laptop, ana, cid := bobWithTwoComputers(t)
		desk.leaveBeside(cid)
		desk.returnThrough(ana)
		meetBriefly(laptop, cid)
		meetBriefly(cid, desk)

		switchOn(laptop, cid)
		time.Sleep(2 * meetingTime)
		if !laptop.isInside(lobby) {
			t.Error("the laptop has not followed")
		}
	})
}

func TestLeaveWinsOverAnEarlierReturnOnAnotherComputer(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, laptop, ana, _ := bobWithTwoComputers(t)
		desk.workAlone(func() {
			for i := range 60 { // gives the return the higher Lamport timestamp
				desk.tell(fmt.Sprint("at home ", i))
			}
		})
		desk.leaveBeside(ana)
		desk.returnThrough(ana)
		laptop.workAlone(func() { laptop.succeeds(laptop.LeaveRoom(t.Context(), lobby)) })
		meetBriefly(laptop, ana)

		switchOn(desk, ana)
		time.Sleep(meetingTime)
		if desk.isInside(lobby) {
			t.Error("the desktop is still in the room")
		}
	})
}

func TestDirectConversationReachesASecondComputerAfterTheSharedGroupIsLeft(t *testing.T) {
	t.Parallel()
	for _, leaver := range []string{"Ana", "Bob", "Ana, who deletes it"} {
		t.Run(leaver, func(t *testing.T) {
			t.Parallel()
			inVirtualTime(t, func(t *testing.T) {
				desk, laptop, ana, cid := bobWithTwoComputers(t)
				switchOn(laptop, ana)
				room, _ := laptop.writeTo("Ana", "I will call")
				ana.untilDirect(room, chat.WaitRequest, "I will call")
				must(ana.Send(t.Context(), chat.Draft{Room: room, Text: "good"}))(t)
				switch leaver {
				case "Bob":
					laptop.succeeds(laptop.LeaveRoom(t.Context(), lobby))
				case "Ana":
					ana.succeeds(ana.LeaveRoom(t.Context(), lobby))
				default:
					ana.leaveAndDelete(lobby)
				}
				time.Sleep(meetingTime)
				switchOff(laptop, ana)
				meetBriefly(ana, cid)
				meetBriefly(cid, desk)

				switchOn(ana, desk)
				time.Sleep(time.Minute)
				desk.untilDirect(room, "", "I will call", "good")
				if got := ana.state(room); got.Members != 2 || len(got.Outsiders) > 0 {
					t.Errorf("Ana sees %d members, and the outsiders %q", got.Members, got.Outsiders)
				}
			})
		})
	}
}

func TestAcceptanceReachesASecondComputerThroughAMember(t *testing.T) {
	t.Parallel()
	for _, hasRequest := range []bool{false, true} {
		t.Run(fmt.Sprint("has the request: ", hasRequest), func(t *testing.T) {
			t.Parallel()
			inVirtualTime(t, func(t *testing.T) {
				desk, laptop, ana, cid := bobWithTwoComputers(t)
				var room string
				ana.workAlone(func() { room, _ = ana.writeTo("Bob", "hello") })
				meetBriefly(ana, desk)
				if hasRequest {
					meetBriefly(ana, laptop)
				}
				desk.workAlone(func() {
					desk.succeeds(desk.AnswerRequest(t.Context(), room, true))
					time.Sleep(time.Second)
				})
				meetBriefly(desk, cid)
				meetBriefly(cid, laptop)

				switchOn(laptop, ana)
				laptop.untilDirect(room, "", "hello")
				ana.untilDirect(room, "", "hello")
			})
		})
	}
}

func TestReturnReachesALinkedDeviceWhoseLeaveIsStillOnItsWay(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, laptop, ana, cid := bobWithTwoComputers(t)
		desk.leaveBeside(cid)
		meetBriefly(cid, ana)
		meetBriefly(cid, laptop)
		desk.returnThrough(ana)

		switchOn(ana, laptop)
		time.Sleep(time.Minute)
		laptop.untilShown(ana.say("welcome back").ID)
		if laptop.state(lobby).State != chat.Joined || !ana.inner().View().Member[laptop.host.Device] {
			t.Error("the laptop is not back")
		}
	})
}

func TestSecondReturnOnTheSameComputerIsNotCalledAnotherDevice(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, laptop, ana, _ := bobWithTwoComputers(t)
		desk.leaveBeside(ana)
		meetBriefly(ana, laptop)
		desk.returnThrough(ana)
		meetBriefly(ana, laptop)
		desk.leaveBeside(ana)
		desk.returnThrough(ana)

		ana.workAlone(func() {
			joins := slices.DeleteFunc(ana.lines(), func(m chat.Message) bool { return m.Kind != chat.KindJoined })
			if last := joins[len(joins)-1]; last.Change.OwnDevice {
				t.Errorf("the last return is shown as another device: %+v", last)
			}
		})
	})
}

func TestDeviceThatItsOwnerRemovesFromOneGroupIsNotSaidToBeUnlinked(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := acquainted(t, "Ana", "Bob")[0]
		tablet := ana.linkNew("tablet")
		time.Sleep(meetingTime)
		ana.expel(tablet)
		time.Sleep(meetingTime)
		if w := tablet.state(lobby).Waiting; w.Reason != chat.WaitRemoved || w.Unlinked {
			t.Errorf("the tablet waits for %+v", w)
		}
		ana.succeeds(ana.RemoveDevice(t.Context(), "tablet"))
		tablet.until("it is unlinked", tablet.devices.Removed)
	})
}

func TestLargeFileInNotesIsCopiedToALinkedDevice(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := acquainted(t, "Ana", "Bob")[0]
		notes, _ := ana.writeTo("", "milk")
		laptop := ana.linkNew("laptop")
		laptop.untilDirect(chat.NotesName, "", "milk")
		file := must(ana.AddFile(t.Context(), "scan.bin", bytes.NewReader(randomBytes(chat.DefaultFetchBelow)), chat.FileOptions{}))(t)
		must(ana.Send(t.Context(), chat.Draft{Room: notes, File: file}))(t)
		laptop.until("it has the file", func() bool {
			last := laptop.state(notes).Last
			return last.File != nil && last.File.State == chat.FileHere
		})
	})
}
