package node

import (
	"slices"
	"sync"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/ordering"
)

// absentRoom returns the stopped computers of Ana, Ben, Cai, Dan and Eva. They share the lobby, in which all five vote,
// and everything so far is final and read. prepare runs while all are online.
func absentRoom(t *testing.T, prepare ...func(ben *rig)) (ana, ben, cai, dan, eva *rig) {
	t.Helper()
	nodes := hosts(t, "Ana", "Ben", "Cai", "Dan", "Eva")
	for _, p := range prepare {
		p(nodes[1])
	}
	for _, r := range nodes {
		r.until("five vote, and all is final", func() bool {
			order := r.inner().View().Order
			return len(order.Voters) == len(nodes) && len(order.Outgoing) == 0 && order.Tentative == 0
		})
		r.readAll()
	}
	time.Sleep(receiptTime)
	var stopping sync.WaitGroup
	for _, r := range nodes {
		stopping.Go(r.stop) // together, so that the last ones cannot take over the seats
	}
	stopping.Wait()
	return nodes[0], nodes[1], nodes[2], nodes[3], nodes[4]
}

// receiptTime is enough for a receipt to be signed, sent and stored.
const receiptTime = 5 * time.Second

func (r *rig) readAll() { r.markRead(*r.state(lobby).Last) }

func (r *rig) tell(text string) string {
	r.t.Helper()
	return must(r.Send(r.t.Context(), chat.Draft{Room: lobby, Text: text}))(r.t).ID
}

func (r *rig) readersOfMessage(id string) []string {
	return chat.NamesOf(must(r.Info(r.t.Context(), lobby, id))(r.t).Readers)
}

// untilReadBy waits until exactly the given people are shown as the readers of a message, and checks that this lasts.
func (r *rig) untilReadBy(id string, names ...string) {
	r.t.Helper()
	r.untilShown(id)
	r.until("the readers are known", func() bool { return len(r.readersOfMessage(id)) >= len(names) })
	time.Sleep(receiptTime)
	if got := r.readersOfMessage(id); !slices.Equal(got, names) {
		r.t.Fatalf("%s shows the readers %q, want %q", r.NodeID(), got, names)
	}
}

func (r *rig) wantUnread(count int, mentions ...string) {
	r.t.Helper()
	if room := r.state(lobby); room.Unread != count || !slices.Equal(room.Mentions, mentions) {
		r.t.Fatalf("%s has %d unread with the mentions %q, want %d with %q",
			r.NodeID(), room.Unread, room.Mentions, count, mentions)
	}
}

func (r *rig) wantTentative(id string) {
	r.t.Helper()
	if m := r.untilShown(id); m.State != chat.Tentative {
		r.t.Fatalf("%q is %s at %s", m.Text, m.State, r.NodeID())
	}
}

func (r *rig) storedEntryMarks() []ordering.Receipt {
	return must(r.host.Store.EntryMarks(r.t.Context(), r.inner().ID))(r.t)
}

func TestTentativeMessageIsReadWithoutAMajority(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, ben, cai, _, _ := absentRoom(t)
		ben, cai = ben.again(), cai.again()
		first, second := cai.tell("@Ben, lunch?"), cai.tell("at noon")
		ben.wantTentative(second)
		ben.wantUnread(2, first)
		cai.untilReadBy(first)

		ben.markRead(ben.untilShown(first))
		ben.wantUnread(1)
		cai.untilReadBy(first, "Ben")
		cai.untilReadBy(second)

		cai.stop()
		ben.stop()
		cai = cai.again()
		cai.untilReadBy(first, "Ben")
		ben = ben.again()
		ben.wantUnread(1)

		ana = ana.again()
		for _, r := range []*rig{ana, ben, cai} {
			index := r.untilFinal(first).Index
			r.until("the index mark covers the message", func() bool { return r.reads("Ben") == index })
			r.untilReadBy(first, "Ben")
			if marks := r.storedEntryMarks(); len(marks) > 0 {
				t.Errorf("%s keeps %d entry marks that an index mark covers", r.NodeID(), len(marks))
			}
		}
		ben.wantUnread(1)
		cai.untilReadBy(second)
	})
}

func TestOlderTentativeMessageThatArrivesLaterIsNotRead(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		_, ben, cai, dan, _ := absentRoom(t)
		dan = dan.again()
		older := dan.tell("@Ben, from the train")
		dan.stop()
		ben, cai = ben.again(), cai.again()
		cai.sayMany("news", 5)
		newer := cai.tell("the newest")
		ben.markRead(ben.untilShown(newer))
		cai.untilReadBy(newer, "Ben")
		cai.stop()

		dan = dan.again()
		if ben.untilShown(older).Position > ben.untilShown(newer).Position {
			t.Fatal("the older message is ordered last")
		}
		ben.wantUnread(1, older)
		dan.untilReadBy(newer, "Ben")
		dan.untilReadBy(older)

		cai.again()
		dan.untilFinal(older)
		dan.untilFinal(newer)
		dan.untilReadBy(newer, "Ben")
		dan.untilReadBy(older)
		ben.wantUnread(1, older)
		ben.readAll()
		dan.untilReadBy(older, "Ben")
	})
}

func TestEntryMarkTravelsThroughAChainOfMeetings(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		_, ben, cai, dan, _ := absentRoom(t)
		ben, cai = ben.again(), cai.again()
		id := cai.tell("lunch?")
		ben.wantTentative(id)
		cai.stop()
		ben.readAll()
		ben.stop() // before the next round of receipts

		ben, dan = ben.again(), dan.again()
		dan.untilReadBy(id, "Ben")
		ben.stop()
		dan.stop()

		dan, cai = dan.again(), cai.again()
		cai.untilReadBy(id, "Ben")
		cai.wantTentative(id)
		dan.wantUnread(1)
	})
}

func TestLinkedDeviceFollowsTheReadingOfTentativeMessages(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		var laptop *rig
		_, ben, cai, dan, _ := absentRoom(t, func(ben *rig) {
			ben.until("five vote", func() bool { return len(ben.inner().View().Order.Voters) == 5 })
			laptop = ben.linkNew("laptop")
			laptop.stop()
		})
		dan, laptop = dan.again(), laptop.again()
		older := dan.tell("only the laptop has this")
		laptop.wantTentative(older)
		dan.stop()
		laptop.stop()

		ben, cai = ben.again(), cai.again()
		cai.sayMany("news", 5)
		read, unread := cai.tell("@Ben, lunch?"), cai.tell("@Ben, at noon")
		ben.wantTentative(unread)
		ben.markRead(ben.untilShown(read))
		cai.untilReadBy(read, "Ben")
		ben.stop()

		laptop = laptop.again()
		laptop.untilReadBy(read, "Ben")
		laptop.wantUnread(2, unread)
		cai.untilReadBy(older)
		laptop.stop()
		laptop.again().wantUnread(2, unread)
	})
}

func TestHiddenReadingSendsNoEntryMark(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		_, ben, cai, _, _ := absentRoom(t)
		ben, cai = ben.again(), cai.again()
		noError(t, ben.SetRoomSettings(t.Context(), lobby, chat.RoomSettings{HideRead: true, Notify: chat.NotifyAll}))
		id := cai.tell("lunch?")
		ben.markRead(ben.untilShown(id))
		ben.wantUnread(0)
		cai.untilReadBy(id)
		noError(t, ben.SetRoomSettings(t.Context(), lobby, chat.RoomSettings{Notify: chat.NotifyAll}))
		cai.untilReadBy(id, "Ben")
	})
}

func TestPhoneUsersAndProgramsConfirmTentativeMessages(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		_, ben, cai, _, _ := absentRoom(t)
		ben, cai = ben.again(), cai.again()
		address := ben.openPhones()
		kim, lee := ben.visit(passOf(address, 1, "Kim")), ben.visit(passOf(address, 2, "Lee"))
		must(ben.Send(t.Context(), chat.Draft{Room: lobby, Username: "Robot", Text: "hello"}))(t)
		first, second, third := cai.tell("one"), cai.tell("two"), cai.tell("three")
		ben.wantTentative(third)

		noError(t, ben.MarkRead(kim.ctx, lobby, ben.untilShown(first).Position))
		noError(t, ben.MarkSetRead(lee.ctx, lobby, chat.MessageSetOf(second, "aaaaaaaaaaaaaaaa/7", "no id/1")))
		noError(t, ben.ConfirmRead(t.Context(), lobby, "Robot", second))
		cai.untilReadBy(first, "Kim", "Lee", "Robot")
		cai.untilReadBy(second, "Lee", "Robot")
		cai.untilReadBy(third)
		ben.wantUnread(4)

		noError(t, ben.MarkSetRead(lee.ctx, lobby, chat.MessageSetOf(first))) // from another tab
		cai.untilReadBy(second, "Lee", "Robot")
	})
}

func TestNewcomerReadsTentativeHistoryOnlyByOpeningIt(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		_, _, cai, _, _ := absentRoom(t)
		cai = cai.again()
		id := cai.tell("before Fay")
		fay := start(t, loopback(t, "Fay"))
		noError(t, fay.SetUsername(t.Context(), "Fay"))
		fay.join(cai.invite(chat.InviteOptions{}))
		fay.wantTentative(id)
		cai.untilReadBy(id)
		fay.readAll()
		cai.untilReadBy(id, "Fay")
	})
}

func TestEntryMarkCannotCoverAMessageThatIsNotWrittenYet(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		_, ben, cai, _, _ := absentRoom(t)
		ben, cai = ben.again(), cai.again()
		ben.untilShown(cai.tell("one"))
		own, _ := ben.people.Profile()
		future := ordering.Vector{cai.inner().View().Origin: 1000}
		noError(t, ben.inner().ConfirmEntries(t.Context(), own.Key, "Ben", future))
		time.Sleep(receiptTime)
		cai.untilReadBy(cai.tell("two"))
	})
}

func TestRoomWithAMajoritySignsNoEntryMarks(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := hosts(t, "Ana", "Ben", "Cai")
		ana, ben := nodes[0], nodes[1]
		time.Sleep(receiptTime)
		for range 5 {
			id := ana.tell("news")
			m := ana.untilShown(id)
			ana.markRead(m)
			ben.markRead(ben.untilShown(id))
			for range 30 {
				time.Sleep(100 * time.Millisecond)
				readers := must(ben.Readers(t.Context(), lobby))(t)
				if slices.ContainsFunc(readers, func(r chat.Reader) bool { return r.Beyond != "" }) {
					t.Fatalf("after reading a message that was %s, the readers are %+v", m.State, readers)
				}
			}
			ana.untilReadBy(id, "Ben")
		}
	})
}

func TestMentionStaysUnreadBehindAnOlderMessageThatArrivesMuchLater(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		_, ben, cai, dan, _ := absentRoom(t)
		dan = dan.again()
		older := dan.tell("from the train")
		dan.stop()
		ben, cai = ben.again(), cai.again()
		cai.sayMany("before", 3)
		mention := cai.tell("@Ben, lunch?")
		cai.sayMany("after", 120)
		ben.untilShown(cai.tell("the newest"))
		cai.stop()
		dan.again()
		ben.untilShown(older)
		ben.stop()
		ben.again().wantUnread(126, mention)
	})
}

func TestReadMarkCountsAlthoughTheReadersFinalListIsAhead(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid", "Dan")
		isVoter := func(r *rig) (votes bool) {
			r.workAlone(func() { votes = slices.Contains(r.inner().View().Order.Voters, r.inner().View().Origin) })
			return votes
		}
		observer := slices.IndexFunc(nodes, func(r *rig) bool { return !isVoter(r) })
		reader := nodes[observer]
		voters := slices.Delete(slices.Clone(nodes), observer, observer+1)
		author, second, third := voters[0], voters[1], voters[2]
		third.workAlone(func() { third.tell("from afar") })
		meetBriefly(third, reader)
		switchOn(author, second)
		time.Sleep(meetingTime)
		id := author.tell("did you read this?")
		time.Sleep(meetingTime)
		author.stop()

		// The reader hears one Ack from each member of the view, and so makes a line final that neither of them can.
		switchOn(reader)
		reader.host.Net.Meet(second.Addrs())
		time.Sleep(meetingTime)
		second.stop()
		switchOn(author)
		author.host.Net.Meet(reader.Addrs())
		time.Sleep(meetingTime)
		reader.readAll()
		time.Sleep(meetingTime)
		if got := author.readersOfMessage(id); len(got) != 1 {
			t.Errorf("the message is read by %v", got)
		}
	})
}

func TestMemberWhoHasOnlyTheTextBeforeAnEditIsNoReader(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid")
		ana, bob, cid := nodes[0], nodes[1], nodes[2]
		switchOn(ana, bob)
		id := ana.tell("train at 8")
		bob.markRead(bob.untilShown(id))
		ana.untilReadBy(id, "Bob")
		bob.stop()
		must(ana.Send(t.Context(), chat.Draft{Room: lobby, Kind: chat.KindEdited, ReplyTo: id, Text: "train at 6"}))(t)
		switchOn(cid)
		cid.host.Net.Meet(ana.Addrs())
		time.Sleep(meetingTime)
		info := must(ana.Info(t.Context(), lobby, id))(t)
		if len(info.Readers) > 0 || !slices.Equal(info.Missing, []string{"Bob"}) {
			t.Errorf("read by %v, and missing at %v", chat.NamesOf(info.Readers), info.Missing)
		}
		isRead := func() bool {
			room := ana.state(lobby)
			return slices.ContainsFunc(room.Readers, func(r chat.Reader) bool { return room.Last.WasReadBy(&r) })
		}
		if isRead() {
			t.Error("the new text has the mark of a message that was read")
		}
		cid.stop()
		switchOn(bob)
		time.Sleep(meetingTime)
		if !isRead() {
			t.Error("the mark does not return once the reader has the edit")
		}
	})
}

func TestInfoOfADeletedMessageSaysWhoLacksTheDeletion(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := nodes[0], nodes[1], nodes[2]
		id := ana.tell("the wrong group")
		time.Sleep(meetingTime)
		bob.stop()
		must(ana.Send(t.Context(), chat.Draft{Room: lobby, Kind: chat.KindDeleted, ReplyTo: id}))(t)
		time.Sleep(meetingTime)
		for _, r := range []*rig{ana, cid} {
			if missing := must(r.Info(t.Context(), lobby, id))(t).Missing; !slices.Equal(missing, []string{"Bob"}) {
				t.Errorf("%s: the deletion is missing at %v", r.NodeID(), missing)
			}
		}
	})
}

func TestInfoRemembersWhoHasAMessageAndItsEditAfterARestart(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob", "Cid")
		ana, bob := nodes[0], nodes[1]
		switchOn(ana, bob)
		edited := ana.tell("train at 8")
		bob.markRead(bob.untilShown(edited))
		ana.untilReadBy(edited, "Bob")
		must(ana.Send(t.Context(), chat.Draft{Room: lobby, Kind: chat.KindEdited, ReplyTo: edited, Text: "train at 6"}))(t)
		unread := ana.tell("platform 2")
		time.Sleep(meetingTime)
		switchOff(ana, bob)
		ana.workAlone(func() {
			for id, readers := range map[string]int{edited: 1, unread: 0} {
				info := must(ana.Info(t.Context(), lobby, id))(t)
				if len(info.Readers) != readers || !slices.Equal(info.Missing, []string{"Cid"}) {
					t.Errorf("%q is read by %v, and missing at %v", info.Message.Text, chat.NamesOf(info.Readers), info.Missing)
				}
			}
		})
	})
}

func TestInfoCountsAReaderAsAHolderAfterARestart(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		_, ben, cai, _, _ := absentRoom(t)
		ben, cai = ben.again(), cai.again()
		id := cai.tell("lunch?")
		ben.markRead(ben.untilShown(id))
		cai.untilReadBy(id, "Ben")
		switchOff(ben, cai)
		cai.workAlone(func() {
			if info := must(cai.Info(t.Context(), lobby, id))(t); slices.Contains(info.Missing, "Ben") {
				t.Errorf("the message is read by %v, and missing at %v", chat.NamesOf(info.Readers), info.Missing)
			}
		})
	})
}

func TestReaderWhomTheSenderNeverMetCountsAsReceiver(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		_, ben, cai, dan, _ := absentRoom(t)
		switchOn(ben, cai)
		id := cai.tell("lunch?")
		ben.markRead(ben.untilShown(id))
		switchOff(cai)
		switchOn(dan)
		dan.markRead(dan.untilShown(id))
		ben.untilReadBy(id, "Ben", "Dan")
		switchOff(dan)
		switchOn(cai)
		cai.untilReadBy(id, "Ben", "Dan")
		if got := cai.shown(id).Received; got != 3 {
			t.Errorf("%d members have the message, want the sender and its two readers", got)
		}
	})
}

func TestMemberWhoHasLeftPassesOnTheReceiptsOfOthers(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		_, ben, cai, _, _ := absentRoom(t)
		switchOn(ben, cai)
		dan := start(t, loopback(t, "newcomer")) // gets no seat, because most voters are off
		dan.join(cai.invite(chat.InviteOptions{}))
		id := cai.tell("lunch?")
		time.Sleep(meetingTime)
		switchOff(cai)
		ben.markRead(ben.untilShown(id))
		dan.untilReadBy(id, "Ben")
		switchOff(ben)
		dan.succeeds(dan.LeaveRoom(t.Context(), lobby))
		switchOff(dan)

		switchOn(cai, dan)
		cai.untilReadBy(id, "Ben")
	})
}

func TestReadingOnesOwnRenameDoesNotDeliverIt(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := allOff(t, "Ana", "Bob")
		ana, bob := nodes[0], nodes[1]
		meetBriefly(bob, ana) // Ana stops last, and keeps the vote
		ana.workAlone(func() {
			room := ana.state(lobby).ID
			ana.succeeds(ana.RenameRoom(t.Context(), room, "Family"))
			time.Sleep(time.Second)
			ana.succeeds(ana.MarkRead(t.Context(), room, ana.state(room).Last.Position))
			time.Sleep(receiptTime)
			if last := ana.state(room).Last; last.Received != 1 {
				t.Errorf("%d members are said to have the %s line", last.Received, last.Kind)
			}
		})
	})
}

func TestReceiptArrivesAlthoughTheReaderQuitsAtOnce(t *testing.T) {
	t.Parallel()
	for _, hasMajority := range []bool{false, true} {
		inVirtualTime(t, func(t *testing.T) {
			ana, ben, cai, _, _ := absentRoom(t)
			switchOn(ana, ben)
			if hasMajority {
				switchOn(cai)
			}
			time.Sleep(meetingTime)
			ben.markRead(ben.untilShown(ana.tell("first")))
			time.Sleep(100 * time.Millisecond) // the next round of receipts is now most of a second away
			id := ana.tell("good night")
			ben.markRead(ben.untilShown(id))
			ben.stop()
			ana.untilReadBy(id, "Ben")
		})
	}
}
