package node

import (
	"context"
	"net"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/p2p"
)

func (r *rig) keepsGoing(o chat.KeepOptions) chat.Keeping {
	r.t.Helper()
	o.Room = lobby
	return must(r.KeepGoing(r.t.Context(), o))(r.t)
}

// directWith returns the direct conversation with a person, or the zero value.
func (r *rig) directWith(name string) chat.Room {
	rooms := must(r.Rooms(r.t.Context()))(r.t)
	if i := slices.IndexFunc(rooms, func(room chat.Room) bool { return room.Kind == chat.Direct && room.With.Name == name }); i >= 0 {
		return rooms[i]
	}
	return chat.Room{}
}

// familyWithKeeper returns Ana's computer, which keeps the lobby going, and two members who are off.
func familyWithKeeper(t *testing.T) (ana, bob, cid *rig) {
	t.Helper()
	all := acquainted(t, "Ana", "Bob", "Cid")
	ana, bob, cid = all[0], all[1], all[2]
	if k := ana.keepsGoing(chat.KeepOptions{On: true, Settle: true}); !k.On || !k.Settles || !k.HoldsDirect || k.FileBytes == 0 {
		t.Fatalf("the keeping is %+v", k)
	}
	time.Sleep(meetingTime)
	switchOff(bob, cid)
	return ana, bob, cid
}

func (r *rig) leavesDirectMessage(to, text string) {
	r.t.Helper()
	r.workAlone(func() {
		r.writeTo(to, text)
		r.until("the keeper has the message", func() bool { return r.directWith(to).Last.Mailed })
	})
}

func TestKeeperHoldsADirectConversationBetweenMembersWhoNeverMeet(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, cid := familyWithKeeper(t)
		bob.leavesDirectMessage("Cid", "a surprise for Ana")
		switchOff(ana)
		switchOn(ana)

		switchOn(cid)
		cid.until("the request is here", func() bool { return cid.directWith("Bob").Waiting.Reason == chat.WaitRequest })
		direct := cid.directWith("Bob").ID
		noError(t, cid.AnswerRequest(t.Context(), direct, true))
		cid.until("it reads the message", func() bool {
			return slices.ContainsFunc(must(cid.Page(t.Context(), chat.PageQuery{Room: direct, Limit: 20}))(t).Messages, func(m chat.Message) bool {
				return m.Text == "a surprise for Ana"
			})
		})
		if rooms := ana.rooms.All(); len(rooms) != 1 || !ana.state(lobby).KeptHere {
			t.Errorf("the keeper's own node has %d rooms", len(rooms))
		}
		if k := must(cid.Keeping(t.Context(), lobby))(t); k.On || len(k.Others) != 1 {
			t.Errorf("Cid sees %+v", k)
		}
	})
}

func TestKeeperSaysThatItSettlesOnlyOnceItHasTheSeat(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid")
		ana := all[0]
		time.Sleep(time.Minute)
		switchOff(all[1:]...)
		if k := ana.keepsGoing(chat.KeepOptions{On: true, Settle: true}); !k.SettlesLater || k.MailboxPort == 0 {
			t.Errorf("without the other voters, the keeping is %+v", k)
		}
		switchOn(all[1:]...)
		ana.until("it settles", func() bool { return !must(ana.Keeping(t.Context(), lobby))(t).SettlesLater })
	})
}

func TestKeeperThatIsNoAdministratorIsToldWhoChoosesWhoSettles(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		bob := acquainted(t, "Ana", "Bob")[1]
		_, err := bob.KeepGoing(t.Context(), chat.KeepOptions{Room: lobby, On: true, Settle: true})
		if err == nil || !strings.Contains(err.Error(), "choose who settles its message order") {
			t.Errorf("the error is %v", err)
		}
	})
}

func TestTurningTheKeeperOffDeletesItsMailboxAndTakesItOutOfTheConversations(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, _ := familyWithKeeper(t)
		bob.leavesDirectMessage("Cid", "hello")
		if k := ana.keepsGoing(chat.KeepOptions{}); k.On || k.Settles || k.HoldsDirect {
			t.Errorf("the keeping is %+v", k)
		}
		if _, err := os.Stat(ana.keeperMailboxDir()); !os.IsNotExist(err) {
			t.Errorf("the mailbox's directory: %v", err)
		}
		switchOn(bob)
		bob.until("the message counts as undelivered again", func() bool {
			direct := bob.directWith("Cid")
			return len(direct.Mailboxes) == 0 && !direct.Last.Mailed
		})
		time.Sleep(meetingTime)
		for _, m := range must(bob.Finals(t.Context(), bob.directWith("Cid").ID, 0, chat.MaxPage))(t) {
			if m.Kind == chat.KindMailboxRemoved && !m.Implied {
				t.Errorf("the history says that %s has removed the mailbox", m.Sender)
			}
		}

		ana.keepsGoing(chat.KeepOptions{On: true})
		bob.until("the new mailbox has the message", func() bool { return bob.directWith("Cid").Last.Mailed })
	})
}

func TestKeepersMailboxThatAPersonHasRemovedStaysOut(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		_, bob, _ := familyWithKeeper(t)
		bob.leavesDirectMessage("Cid", "hello")
		bob.workAlone(func() {
			direct := bob.directWith("Cid")
			noError(t, bob.RemoveMailbox(t.Context(), direct.ID, direct.Mailboxes[0].PeerID))
		})
		switchOn(bob)
		time.Sleep(time.Minute)
		if boxes := bob.directWith("Cid").Mailboxes; len(boxes) > 0 {
			t.Errorf("the mailboxes are %+v", boxes)
		}
	})
}

func TestKeeperWithoutARoleHoldsNoDirectMessagesUntilItIsPromoted(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := all[0], all[1], all[2]
		_, err := bob.KeepGoing(t.Context(), chat.KeepOptions{Room: lobby, On: true, Settle: true})
		wantCode(t, err, chat.CodeForbidden)
		if k := bob.keepsGoing(chat.KeepOptions{On: true}); !k.On || k.HoldsDirect {
			t.Errorf("the keeping is %+v", k)
		}
		ana.writeTo("Cid", "hello")
		time.Sleep(time.Minute)
		if boxes := ana.directWith("Cid").Mailboxes; len(boxes) > 0 {
			t.Errorf("the mailboxes are %+v", boxes)
		}
		noError(t, ana.PromoteMember(t.Context(), lobby, "Bob"))
		ana.until("the conversation has a mailbox", func() bool { return len(ana.directWith("Cid").Mailboxes) == 1 })

		link := ana.replicaOf(lobby).View().Keepers[bob.device()]
		ana.expel(cid)
		ana.until("the removed member's link is replaced, and his conversation has no mailbox", func() bool {
			return ana.replicaOf(lobby).View().Keepers[bob.device()] != link && len(ana.directWith("Cid").Mailboxes) == 0
		})
	})
}

func TestKeeperGoesOnInTheSuccessor(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, _ := familyWithKeeper(t)
		bob.leavesDirectMessage("Cid", "hello")
		switchOn(bob)
		box := bob.directWith("Cid").Mailboxes[0].PeerID
		bob.continues()
		ana.follows()
		time.Sleep(time.Minute)
		if k := must(ana.Keeping(t.Context(), lobby))(t); !k.On || !k.HoldsDirect {
			t.Errorf("the keeping is %+v", k)
		}
		if boxes := bob.directWith("Cid").Mailboxes; len(boxes) != 1 || boxes[0].PeerID != box {
			t.Errorf("the mailboxes are %+v", boxes)
		}
	})
}

func TestKeeperFetchesFilesThatAreTooOldToBeCarriedOtherwise(t *testing.T) {
	timerTest(t, func(t *testing.T) {
		nodes := party(t, "ana", "ben")
		ana, ben := nodes[0], nodes[1]
		id := ana.sendsVideo()
		stopNodes(nodes...)
		time.Sleep(40 * host.Day)
		ana.again()
		ben = ben.arrives()
		ben.wantStored([]string{id}, false)
		ben.keepsGoing(chat.KeepOptions{On: true})
		time.Sleep(handOverTime)
		ben.wantCarried(1)
	})
}

func TestRequestThatWaitsAtTheKeeperArrivesAlthoughItsRecipientHasWrittenToo(t *testing.T) {
	t.Parallel()
	for hasLowerID := false; !hasLowerID; { // the room with the higher id always gives way
		inVirtualTime(t, func(t *testing.T) {
			ana, bob, cid := familyWithKeeper(t)
			switchOff(ana)
			var unsent string
			bob.workAlone(func() { unsent, _ = bob.writeTo("Cid", "from Bob") })
			switchOn(ana)
			cid.workAlone(func() {
				mailed, _ := cid.writeTo("Bob", "from Cid")
				hasLowerID = unsent < mailed
				cid.until("the keeper has the message", func() bool { return cid.directWith("Bob").Last.Mailed })
			})

			for _, visit := range []struct {
				*rig
				other string
			}{{bob, "Cid"}, {cid, "Bob"}} {
				visit.workAlone(func() {
					time.Sleep(meetingTime)
					page := must(visit.Page(t.Context(), chat.PageQuery{Room: visit.directWith(visit.other).ID}))(t)
					written := slices.DeleteFunc(page.Messages, func(m chat.Message) bool { return !strings.HasPrefix(m.Text, "from ") })
					if len(written) != 2 {
						t.Errorf("%s has %d of the two messages", visit.NodeID(), len(written))
					}
					if rooms := visit.listed(); rooms != 2 {
						t.Errorf("%s lists %d rooms", visit.NodeID(), rooms)
					}
				})
			}
		})
		if t.Failed() {
			return
		}
	}
}

func TestReadersReloadTheTicksWhenAKeeperEndsAfterARestart(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, _ := familyWithKeeper(t)
		bob.leavesDirectMessage("Cid", "hello")
		ana.keepsGoing(chat.KeepOptions{})
		switchOff(ana)
		switchOn(bob)
		time.Sleep(meetingTime)
		direct := bob.directWith("Cid")
		changes := bob.Changes(t.Context())
		switchOn(ana)
		time.Sleep(time.Minute)
		if from := (<-changes).Rooms[direct.ID]; from != chat.BeforeAll || !direct.Last.Mailed {
			t.Errorf("the messages have changed from %q, and the last one was %+v", from, direct.Last)
		}
	})
}

func TestKeeperHasTheSamePortWhenItIsTurnedOnAgain(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := acquainted(t, "Ana", "Bob")[0]
		first := ana.keepsGoing(chat.KeepOptions{On: true})
		ana.keepsGoing(chat.KeepOptions{})
		if second := ana.keepsGoing(chat.KeepOptions{On: true}); second.MailboxPort != first.MailboxPort {
			t.Errorf("the port was %d, and is %d", first.MailboxPort, second.MailboxPort)
		}
	})
}

func TestKeepersMailboxIsNamedAfterItsKeeperAndItsAbsenceIsNoWarning(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, cid := familyWithKeeper(t)
		bob.leavesDirectMessage("Cid", "hello")
		switchOff(ana)
		switchOn(cid) // it has no conversation with that mailbox yet
		var names []string
		for _, p := range must(cid.Status(t.Context()))(t).Peers {
			names = append(names, p.Name, p.Title)
		}
		if !slices.Contains(names, ana.NodeID()+"-mailbox") || !slices.Contains(names, "Ana's computer") {
			t.Errorf("the peers are %q", names)
		}
		switchOff(cid)
		switchOn(bob)
		time.Sleep(time.Hour)
		if boxes := bob.directWith("Cid").Mailboxes; len(boxes) != 1 || boxes[0].Keeper != "Ana" {
			t.Errorf("the mailboxes are %+v", boxes)
		}
		if boxes := must(bob.Mailboxes(t.Context(), bob.directWith("Cid").ID))(t); len(boxes) != 1 || boxes[0].Keeper != "Ana" {
			t.Errorf("the listed mailboxes are %+v", boxes)
		}
		if _, isWarned := bob.warned(chat.WarnMailboxUnreached); isWarned {
			t.Error("Bob is told to look for a link of the mailbox")
		}
	})
}

func TestKeeperDeliversTheDirectMessagesOfAMemberWhoHasLeftTheGroupSince(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		_, bob, cid := familyWithKeeper(t)
		talksThroughKeeper(t, bob, cid)
		bob.leavesDirectMessage("Cid", "goodbye")
		bob.workAlone(func() {
			bob.succeeds(bob.LeaveRoom(t.Context(), lobby))
			time.Sleep(time.Minute)
		})
		switchOn(cid)
		direct := cid.directWith("Bob").ID
		cid.until("the mailbox is out of the conversation", func() bool { return len(cid.state(direct).Mailboxes) == 0 })
		page := must(cid.Page(t.Context(), chat.PageQuery{Room: direct}))(t)
		if !slices.ContainsFunc(page.Messages, func(m chat.Message) bool { return m.Text == "goodbye" }) {
			t.Errorf("Cid has only %+v", page.Messages)
		}
	})
}

func TestFirstDirectMessageReachesTheKeeperSoonAfterALongOutage(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, _ := familyWithKeeper(t)
		switchOff(ana)
		switchOn(bob)
		room, _ := bob.writeTo("Cid", "hello")
		time.Sleep(20 * time.Minute)
		switchOn(ana)
		time.Sleep(meetingTime)
		if last := bob.state(room).Last; last.Text != "hello" || !last.Mailed {
			t.Errorf("the last line is %+v", last)
		}
	})
}

func TestKeepersMailboxDoesNotStartWithTheInternetChoiceOfItsLastRun(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, _, _ := familyWithKeeper(t)
		ana.keeper.mu.Lock()
		defer ana.keeper.mu.Unlock()
		noError(t, ana.keeper.mailbox.node.host.Store.Put(t.Context(), host.SettingInternet, []byte("true")))
		ana.keeper.mailbox.stop()
		ana.keeper.mailbox = must(ana.startKeeperMailbox(ana.host.Ctx))(t)
		if isOn, _ := ana.keeper.mailbox.node.host.InternetChoice(); isOn {
			t.Error("the search is on")
		}
	})
}

func TestRemovedMembersRequestLosesItsTickAtTheKeeper(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, _ := familyWithKeeper(t)
		bob.leavesDirectMessage("Cid", "hello")
		ana.expel(bob)
		switchOn(bob)
		time.Sleep(time.Minute)
		if room := bob.directWith("Cid"); len(room.Mailboxes) > 0 || room.Last.Mailed {
			t.Errorf("the mailboxes are %+v, and the message is mailed: %t", room.Mailboxes, room.Last.Mailed)
		}
	})
}

// talksThroughKeeper makes Bob and Cid, who are off, start a direct conversation at the keeper. It returns the room's id.
func talksThroughKeeper(t *testing.T, bob, cid *rig) (direct string) {
	bob.leavesDirectMessage("Cid", "hello")
	cid.workAlone(func() {
		cid.until("the request is here", func() bool { return cid.directWith("Bob").Waiting.Reason == chat.WaitRequest })
		direct = cid.directWith("Bob").ID
		noError(t, cid.AnswerRequest(t.Context(), direct, true))
		time.Sleep(meetingTime)
	})
	return direct
}

func TestKeepersMailboxDrainsAlthoughTheRecipientWasRemovedFromAnotherGroup(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		_, bob, cid := familyWithKeeper(t)
		switchOn(bob, cid)
		club := bob.create("club")
		cid.join(bob.invite(chat.InviteOptions{Room: club.ID}))
		time.Sleep(meetingTime)
		bob.succeeds(bob.RemoveMember(t.Context(), club.ID, cid.PeerID()))
		time.Sleep(meetingTime)
		switchOff(bob, cid)
		talksThroughKeeper(t, bob, cid)
		bob.leavesDirectMessage("Cid", "goodbye")

		switchOn(bob)
		bob.succeeds(bob.LeaveRoom(t.Context(), lobby))
		time.Sleep(time.Minute)
		if room := bob.directWith("Cid"); len(room.Mailboxes) != 1 || !room.Last.Mailed {
			t.Errorf("the mailboxes are %+v, and the message is mailed: %t", room.Mailboxes, room.Last.Mailed)
		}
	})
}

func TestKeeperDeliversWhatARemovedMemberHasLeftInAnAcceptedConversation(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, cid := familyWithKeeper(t)
		direct := talksThroughKeeper(t, bob, cid)
		bob.leavesDirectMessage("Cid", "goodbye")
		ana.expel(bob)
		switchOn(cid)
		cid.until("the mailbox is out of the conversation", func() bool { return len(cid.state(direct).Mailboxes) == 0 })
		page := must(cid.Page(t.Context(), chat.PageQuery{Room: direct}))(t)
		if !slices.ContainsFunc(page.Messages, func(m chat.Message) bool { return m.Text == "goodbye" }) {
			t.Errorf("Cid has only %+v", page.Messages)
		}
	})
}

func TestFileThatWasDownloadedFromTheKeeperStaysDeliveredWhenTheKeeperEnds(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, cid := familyWithKeeper(t)
		direct := talksThroughKeeper(t, bob, cid)
		bob.workAlone(func() {
			time.Sleep(meetingTime)
			file := must(bob.AddFile(t.Context(), "note.txt", strings.NewReader("a small file"), chat.FileOptions{}))(t)
			must(bob.Send(t.Context(), chat.Draft{Room: direct, File: file}))(t)
			time.Sleep(meetingTime)
		})
		cid.workAlone(func() { time.Sleep(meetingTime) })
		switchOn(bob)
		time.Sleep(meetingTime)

		ana.keepsGoing(chat.KeepOptions{})
		bob.until("the mailbox is out of the conversation", func() bool { return len(bob.state(direct).Mailboxes) == 0 })
		if count := bob.state(direct).UndeliveredFiles; count > 0 {
			t.Errorf("%d files count as undelivered", count)
		}
	})
}

// firewalled are sockets that cannot dial one TCP port.
type firewalled struct {
	p2p.Sockets
	port int
}

func (f firewalled) DialContext(ctx context.Context, network, address string) (net.Conn, error) {
	if strings.HasSuffix(address, ":"+strconv.Itoa(f.port)) {
		<-ctx.Done()
		return nil, ctx.Err()
	}
	return f.Sockets.DialContext(ctx, network, address)
}

func TestKeepersMailboxIsReachedThroughItsKeeper(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, _ := familyWithKeeper(t)
		bob.cfg.sockets = firewalled{bob.cfg.sockets, must(ana.Keeping(t.Context(), lobby))(t).MailboxPort}
		switchOn(bob)
		bobsPort := listeningPortIn(bob.Addrs())
		switchOff(ana)
		room, _ := bob.writeTo("Cid", "hello")
		time.Sleep(10 * time.Minute)
		ana.cfg.sockets = firewalled{ana.cfg.sockets, bobsPort}
		switchOn(ana)
		for bob.host.Connections.Silent(ana.device()) {
			time.Sleep(time.Second)
		}
		time.Sleep(10 * time.Second)
		if last := bob.state(room).Last; !last.Mailed {
			t.Errorf("the last line is %+v", last)
		}
	})
}

func TestKeeperDoesNotCountItsOwnMailboxAsAPeer(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, _, _ := familyWithKeeper(t)
		switchOff(ana)
		switchOn(ana)
		time.Sleep(meetingTime)
		if peers := must(ana.Status(t.Context()))(t).Peers; len(peers) != 2 || ana.reporter.Online() != 0 {
			t.Errorf("%d are online, and the peers are %+v", ana.reporter.Online(), peers)
		}
		ana.keeper.mu.Lock()
		defer ana.keeper.mu.Unlock()
		if peers := ana.keeper.mailbox.node.host.Net.Peers(); len(peers) > 0 {
			t.Errorf("the mailbox compares its clock with %+v", peers)
		}
	})
}

func TestKeeperDeliversWhatWaitsAfterARemovalAlthoughTheSenderLearnsOfItFirst(t *testing.T) {
	t.Parallel()
	for name, isSenderRemoved := range map[string]bool{"sender": true, "recipient": false} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			inVirtualTime(t, func(t *testing.T) {
				ana, bob, cid := familyWithKeeper(t)
				direct := talksThroughKeeper(t, bob, cid)
				bob.leavesDirectMessage("Cid", "goodbye")
				if isSenderRemoved {
					ana.expel(bob)
				} else {
					ana.expel(cid)
				}
				bob.workAlone(func() { time.Sleep(time.Minute) })
				switchOn(cid)
				cid.untilDirect(direct, "", "hello", "goodbye")
			})
		})
	}
}

func TestVisitorsOfARestoredKeeperAreToldToBeOnlineTogether(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob := all[0], all[1]
		time.Sleep(time.Minute)
		saved := ana.backup()
		switchOff(all...)
		ana.restore(saved)
		switchOn(ana, bob)
		bob.host.Net.Meet(ana.Addrs())
		bob.tell("hello")
		time.Sleep(meetingTime)
		if w := bob.state(lobby).Waiting; w.Reason != chat.WaitReturn || !w.Together {
			t.Errorf("Bob waits for %+v", w)
		}
	})
}

func TestKeeperGoesOnHoldingTheDirectMessagesOfMembersWhoHaveYetToFollow(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, cid := familyWithKeeper(t)
		bob.leavesDirectMessage("Cid", "hello")
		ana.continues()
		switchOn(bob)
		direct := bob.directWith("Cid").ID
		bob.untilOffers(1)
		time.Sleep(meetingTime)
		switchOff(bob)
		switchOn(cid)
		cid.untilDirect(direct, chat.WaitRequest, "hello")

		ana.keepsGoing(chat.KeepOptions{})
		switchOn(bob)
		bob.until("the mailbox has ended", func() bool { return len(bob.directWith("Cid").Mailboxes) == 0 })
		if ana.state(lobby).KeptHere {
			t.Error("the earlier room has turned the switch on again")
		}
	})
}

func TestRestoredKeeperNamesOnlyTheMembersThatItMustMeet(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob, _ := familyWithKeeper(t)
		switchOn(bob)
		time.Sleep(time.Minute)
		saved := ana.backup()
		switchOff(ana, bob)
		ana.restore(saved)
		switchOn(ana)
		ana.tell("hello")
		time.Sleep(time.Minute)
		awaited := ana.untilWarned(chat.WarnRestored).Members
		if of, isWarned := ana.warned(chat.WarnMajority); isWarned {
			t.Errorf("Ana is told that the return of %s is enough", of)
		}
		if k := must(ana.Keeping(t.Context(), lobby))(t); !slices.Equal(k.Awaited, awaited) {
			t.Errorf("the keeping is %+v, but Ana waits for %q", k, awaited)
		}
	})
}
