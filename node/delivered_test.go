package node

import (
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/ordering"
)

func TestPreJoinHistoryIsNotUnreadAndDeliveryCountsSurviveRestart(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a, b := party(t, "n1")[0], start(t, loopback(t, "n2"))
		old := a.say("before you came").ID
		b.join(a.invite(chat.InviteOptions{}))
		b.untilState(lobby, chat.Joined)
		welcome := a.say("welcome").ID
		b.untilShown(welcome)
		if r := b.state(lobby); r.Unread != 1 || r.FirstUnread != welcome {
			t.Errorf("the newcomer has %d unread, from %s on", r.Unread, r.FirstUnread)
		}
		a.until("n2 has it", func() bool { return a.shown(welcome).Received == 2 })
		b.stop()
		alone := a.say("anybody?").ID
		a.stop()
		a = a.again()
		for id, want := range map[string]int{old: 2, welcome: 2, alone: 1} {
			if m := a.untilShown(id); m.Received != want {
				t.Errorf("%d members have %q, want %d", m.Received, m.Text, want)
			}
		}
	})
}

func TestATextFromALinkedDeviceIsDeliveredOnlyOnceAnotherPersonHasIt(t *testing.T) {
	t.Parallel()
	for _, order := range []chat.Order{chat.Lamport, chat.Leader} {
		t.Run(string(order), func(t *testing.T) {
			t.Parallel()
			inVirtualTime(t, func(t *testing.T) {
				desk, bob := start(t, loopback(t, "desk")), start(t, loopback(t, "n2"))
				desk.succeeds(desk.SetUsername(t.Context(), "Ana"))
				must(desk.CreateRoom(t.Context(), lobby, order))(t)
				bob.join(desk.invite(chat.InviteOptions{}))
				answered := bob.untilShown(desk.say("hello").ID).ID
				desk.untilShown(bob.say("hello, Ana").ID)
				bob.stop()
				laptop := desk.linkNew("laptop")
				laptop.untilLinked(laptop)
				laptop.until("it counts as Ana's", func() bool { return laptop.state(lobby).Members == 2 })
				missed := desk.say("anybody?").ID
				if m, a := laptop.untilShown(missed), laptop.shown(answered); m.Received != 1 || a.Received != 2 {
					t.Errorf("%d members have the missed text, and %d the answered one", m.Received, a.Received)
				}

				bob = bob.again()
				laptop.until("Bob has the missed text", func() bool { return laptop.shown(missed).Received == 2 })
				last := laptop.untilShown(desk.say("there you are").ID).ID
				laptop.until("Bob has the last text", func() bool { return laptop.shown(last).Received == 2 })
				bob.stop()
				laptop.stop()
				if n := laptop.again().untilShown(last).Received; n != 2 {
					t.Errorf("after a restart, %d members have the last text", n)
				}
			})
		})
	}
}

func TestADirectRequestThatOnlyLinkedDevicesHaveIsNotDelivered(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, bob := anaWithBob(t)
		laptop := desk.linkNew("laptop")
		laptop.untilLinked(laptop)
		bob.stop()
		room, id := desk.writeTo("Bob", "psst")
		laptop.untilDirect(room, chat.WaitConsent, "psst")
		for _, r := range []*rig{desk, laptop} {
			r.until("both devices have the text, and it is undelivered", func() bool {
				info := must(r.Info(t.Context(), room, id))(t)
				return len(info.Holders) == 2 && info.Message.Received == 1
			})
		}
	})
}

// A node that is killed restarts with only the receipts that it saved while it ran.
func TestReceiptsAreSavedWithoutAShutdown(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		all := party(t, "n1", "n2")
		ana := all[0]
		_, link := postOffice(t, "box")
		ana.uses(link, false, all[1])
		id := must(ana.Node.history.Row(t.Context(), ana.inner(), ana.say("for later").ID))(t).ID
		for _, setting := range []string{host.SettingMailed, host.SettingHeld} {
			ana.until("the receipt is saved under "+setting, func() bool {
				saved := must(ana.host.Store.Get(t.Context(), setting+ana.inner().ID.String()))(t)
				return (&ordering.Decoder{B: saved}).Vector()[id.Origin] >= id.Seq
			})
		}
	})
}

func TestAMessageWaitsAgainWhenItsOnlyHolderLeaves(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := acquainted(t, "Ana", "Bob", "Cid")
		ana, bob, cid := nodes[0], nodes[1], nodes[2]
		earlier := ana.say("for both").ID
		time.Sleep(meetingTime)
		switchOff(cid)
		id := ana.say("only Bob gets this").ID
		ana.until("Bob has it", func() bool { return ana.shown(id).Received == 2 })
		bob.succeeds(bob.LeaveRoom(t.Context(), lobby))
		time.Sleep(meetingTime)
		check := func(when string, want int) {
			if got, old := ana.untilShown(id).Received, ana.shown(earlier).Received; got != want || old != 2 {
				t.Errorf("%s, %d have the message, and %d the earlier one", when, got, old)
			}
			if waits := ana.state(lobby).UndeliveredChange; waits != (want == 1) {
				t.Errorf("%s, the room waits to deliver: %t", when, waits)
			}
		}
		check("after the departure", 1)
		switchOff(ana, bob)
		switchOn(ana)
		check("after a restart", 1)
		switchOff(ana)
		switchOn(ana, cid)
		time.Sleep(meetingTime)
		check("after meeting Cid", 2)
	})
}

func TestAMessageStaysDeliveredWhenItsOnlyHolderIsRemoved(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2", "n3")
		a, b := nodes[0], nodes[1]
		nodes[2].stop()
		id := a.say("only n2 gets this").ID
		data := randomBytes(1000)
		file := b.untilShown(a.sends("film", data, "").ID).ID
		b.receives(file, data)
		a.until("n2 has both", func() bool { return a.shown(id).Received == 2 && a.shown(file).Received == 2 })
		a.expel(b, a)
		b.until("it is told", func() bool { return !b.inner().View().Self })
		check := func(when string) {
			if n, f := a.untilShown(id).Received, a.shown(file).Received; n != 2 || f != 2 {
				t.Errorf("%s, %d have the text and %d the file", when, n, f)
			}
			if last := a.state(lobby).Last; last.Kind != chat.KindRemoved || !last.Mine || last.Received != 1 {
				t.Errorf("%s, the removal is not ours and undelivered: %+v", when, last)
			}
		}
		check("at once")
		a.stop()
		a = a.again()
		check("after a restart")
	})
}
