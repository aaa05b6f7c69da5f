package node

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/meeting/minutes"
)

// twoDevices is Ana's desktop and laptop, and Bob. The room has a message by Ana.
type twoDevices struct {
	desk, laptop, bob *rig
	room, message     string
}

func newTwoDevices(t *testing.T) *twoDevices {
	h := &twoDevices{}
	h.desk, h.bob = anaWithBob(t)
	h.room = h.desk.state(lobby).ID
	h.message = h.desk.say("we meet at 5").ID
	h.laptop = h.desk.linkNew("laptop")
	h.laptop.until("it is an administrator", func() bool { return h.laptop.state(h.room).Admin })
	h.meet()
	return h
}

func (h *twoDevices) all() []*rig { return []*rig{h.desk, h.laptop, h.bob} }

// meet lets the running computers exchange everything, and come to rest.
func (h *twoDevices) meet() { time.Sleep(30 * time.Second) }

// offline lets the laptop act alone and write much. Then the desktop and Bob are on again, and the laptop is off.
func (h *twoDevices) offline(act func(laptop *rig)) {
	stopNodes(h.desk, h.bob)
	for i := range 12 { // gives the laptop's changes the higher Lamport timestamps
		h.send(h.laptop, chat.Draft{Text: fmt.Sprint("on the train ", i)})
	}
	act(h.laptop)
	h.send(h.laptop, chat.Draft{Text: "arrived"})
	h.laptop.stop()
	time.Sleep(time.Minute)
	h.desk, h.bob = h.desk.again(), h.bob.again()
	h.meet()
}

// laptopReturns starts the laptop, and waits until all have everything.
func (h *twoDevices) laptopReturns() {
	h.meet()
	h.laptop = h.laptop.again()
	h.meet()
}

func (h *twoDevices) send(r *rig, d chat.Draft) string {
	r.t.Helper()
	d.Room = h.room
	return must(r.Send(r.t.Context(), d))(r.t).ID
}

func (h *twoDevices) change(r *rig, kind chat.Kind, text string) {
	r.t.Helper()
	h.send(r, chat.Draft{Kind: kind, ReplyTo: h.message, Text: text})
}

// set gives each value of the room and of the message a state that depends on n.
func (h *twoDevices) set(r *rig, n int) {
	r.t.Helper()
	ctx := r.t.Context()
	h.change(r, chat.KindEdited, fmt.Sprint("we meet at ", n))
	for _, on := range []bool{n%2 == 0, n%2 == 1} {
		pin, reaction := chat.KindUnpinned, chat.KindUnreacted
		if on {
			pin, reaction = chat.KindPinned, chat.KindReacted
		}
		h.change(r, pin, "")
		h.change(r, reaction, "👍")
	}
	r.succeeds(r.RenameRoom(ctx, h.room, fmt.Sprint("room ", n)))
	r.succeeds(r.SetRoomDescription(ctx, h.room, fmt.Sprint("about ", n)))
	r.succeeds(r.SetRoomPicture(ctx, h.room, square(r.t.(*testing.T), 8*n)))
	r.succeeds(r.SetUsername(ctx, fmt.Sprint("Ana ", n)))
	time.Sleep(time.Second)
}

// want checks that the computers show the state that set gives for n.
func (h *twoDevices) want(n int, nodes ...*rig) {
	for _, r := range nodes {
		r.t.Helper()
		ctx := r.t.Context()
		m, room := must(r.Info(ctx, h.room, h.message))(r.t).Message, r.state(h.room)
		v := r.inner().View()
		got := []any{
			m.Text, m.Pinned, len(must(r.Pins(ctx, h.room))(r.t)), len(m.Reactions),
			room.Name, room.Description, r.sideOf(h.room),
			v.TitleOf(h.desk.device()), strings.TrimSuffix(v.TitleOf(h.laptop.device()), " (laptop)"),
		}
		name := fmt.Sprint("Ana ", n)
		want := []any{
			fmt.Sprint("we meet at ", n), n%2 == 1, n % 2, n % 2,
			fmt.Sprint("room ", n), fmt.Sprint("about ", n), 8 * n,
			name, name,
		}
		if r != h.bob {
			got, want = append(got, r.people.Chosen()), append(want, name)
		}
		if !slices.Equal(got, want) {
			r.t.Errorf("%s shows %v, want %v", r.NodeID(), got, want)
		}
	}
}

// wantRest checks that nobody writes anything more.
func (h *twoDevices) wantRest() {
	h.bob.t.Helper()
	before := h.bob.inner().View().Entries
	h.meet()
	if after := h.bob.inner().View().Entries; after != before {
		h.bob.t.Errorf("the room has grown from %d to %d entries", before, after)
	}
}

func laterTest(t *testing.T, test func(*testing.T, *twoDevices)) {
	t.Helper()
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) { test(t, newTwoDevices(t)) })
}

func TestLaterChangesWinOverThoseOfAnOfflineLaptop(t *testing.T) {
	laterTest(t, func(t *testing.T, h *twoDevices) {
		h.offline(func(laptop *rig) { h.set(laptop, 6) })
		h.set(h.desk, 7)
		h.laptopReturns()
		h.want(7, h.all()...)
		h.wantRest()
		h.bob.stop()
		h.bob = h.bob.again()
		h.want(7, h.bob)
	})
}

func TestLaterChangesWinWhenOnlyAnotherMemberCarriesThem(t *testing.T) {
	laterTest(t, func(t *testing.T, h *twoDevices) {
		h.offline(func(laptop *rig) { h.set(laptop, 7) })
		h.set(h.desk, 8)
		h.meet()
		h.desk.stop()
		h.laptopReturns()
		h.want(8, h.laptop, h.bob)
		h.laptop.stop()
		h.laptopReturns() // a device announces its name at each start
		h.want(8, h.laptop, h.bob)
	})
}

func TestChangesAfterThoseOfAComputerInTheFutureWin(t *testing.T) {
	laterTest(t, func(t *testing.T, h *twoDevices) {
		h.laptop.stop()
		h.laptop = h.laptop.again(dateOffBy(5 * 365 * 24 * time.Hour))
		h.set(h.laptop, 6)
		h.meet()
		h.want(6, h.all()...)
		h.laptop.stop()
		h.send(h.bob, chat.Draft{Text: "stands between the changes"})
		h.meet()
		h.set(h.desk, 7)
		h.laptopReturns()
		h.want(7, h.all()...)
		h.wantArchived("we meet at 7")
	})
}

// wantArchived checks the text of the message in an imported export of the room.
func (h *twoDevices) wantArchived(text string) {
	t := h.bob.t
	t.Helper()
	var file bytes.Buffer
	h.bob.succeeds(h.bob.Export(t.Context(), h.room, true, func(object []byte) error {
		file.Write(object)
		return file.WriteByte('\n')
	}))
	archive, _, err := h.bob.Import(t.Context(), "archive", &file)
	h.bob.succeeds(err)
	if got := must(h.bob.Info(t.Context(), archive.ID, h.message))(t).Message.Text; got != text {
		t.Errorf("the archive has %q, want %q", got, text)
	}
}

func TestOutdatedEditAppearsOnlyAsAnEarlierVersion(t *testing.T) {
	laterTest(t, func(t *testing.T, h *twoDevices) {
		ctx := t.Context()
		h.offline(func(laptop *rig) { h.change(laptop, chat.KindEdited, "we meet at six") })
		h.change(h.desk, chat.KindEdited, "we meet at seven")
		h.laptopReturns()
		h.change(h.desk, chat.KindPinned, "")
		h.change(h.desk, chat.KindUnpinned, "")
		caughtUp(h.all()...)

		earlier := must(h.bob.Info(ctx, h.room, h.message))(t).Earlier
		if len(earlier) != 2 || earlier[0].Text != "we meet at 5" || earlier[1].Text != "we meet at six" {
			t.Errorf("the earlier versions are %+v", earlier)
		}
		for word, want := range map[string]int{"six": 0, "seven": 1} {
			if found := must(h.bob.Search(ctx, chat.SearchQuery{Text: word}))(t); len(found) != want {
				t.Errorf("a search for %q finds %d messages, want %d", word, len(found), want)
			}
		}
		for _, r := range h.all() {
			var live chat.Message // what a client shows that applies each event
			for _, m := range must(r.Since(ctx, h.room, 0, chat.MaxPage))(t) {
				if m.ReplyTo == h.message {
					live.Take(&m)
				}
				if m.Change.Overruled != (m.Text == "we meet at six") {
					t.Errorf("%s: the line %s %q is overruled: %t", r.NodeID(), m.Kind, m.Text, m.Change.Overruled)
				}
			}
			if live.Text != "we meet at seven" {
				t.Errorf("a client of %s shows %q", r.NodeID(), live.Text)
			}
		}
		h.wantArchived("we meet at seven")
	})
}

func TestMinutesRecordTheLatestEdit(t *testing.T) {
	laterTest(t, func(t *testing.T, h *twoDevices) {
		h.offline(func(laptop *rig) { h.change(laptop, chat.KindEdited, "we meet at six") })
		h.change(h.desk, chat.KindEdited, "we meet at seven")
		h.laptopReturns()
		caughtUp(h.all()...)
		id := h.desk.openCard(chat.CardSpec{Type: chat.CardMinutes, Title: "Plans", First: h.message, Conversation: true})
		caughtUp(h.all()...)
		h.bob.succeeds(h.bob.move(id, chat.Move{Do: chat.DoSign}))
		page := h.bob.minutesAs(id, chat.MinutesPage)
		text := must(minutes.Verify(page))(t).Text()
		if !strings.Contains(text, "we meet at seven") || strings.Contains(text, "we meet at six") {
			t.Errorf("the minutes say:\n%s", text)
		}
		unmarked := bytes.Replace(page, []byte(`"outdated":true,`), nil, 1)
		unmarked = bytes.Replace(unmarked, []byte("we meet at seven"), []byte("we meet at six"), 1)
		if _, err := minutes.Verify(unmarked); err == nil {
			t.Error("the minutes verify without the mark of the outdated edit")
		}
		h.change(h.desk, chat.KindDeleted, "")
		caughtUp(h.all()...)
		h.meet()
		must(minutes.Verify(h.bob.minutesAs(id, chat.MinutesPage)))(t)
	})
}

func TestLaterOfTwoPeoplesConcurrentChangesWins(t *testing.T) {
	laterTest(t, func(t *testing.T, h *twoDevices) {
		h.desk.succeeds(h.desk.PromoteMember(t.Context(), h.room, "Bob"))
		h.change(h.desk, chat.KindPinned, "")
		h.meet()
		h.offline(func(laptop *rig) {
			laptop.succeeds(laptop.RenameRoom(t.Context(), h.room, "by Ana"))
			h.change(laptop, chat.KindUnpinned, "")
			h.change(laptop, chat.KindPinned, "")
		})
		h.bob.succeeds(h.bob.RenameRoom(t.Context(), h.room, "by Bob"))
		h.change(h.bob, chat.KindUnpinned, "")
		h.laptopReturns()
		for _, r := range h.all() {
			if name, pins := r.state(h.room).Name, must(r.Pins(t.Context(), h.room))(t); name != "by Bob" || len(pins) > 0 {
				t.Errorf("%s has the name %q and %d pins", r.NodeID(), name, len(pins))
			}
		}
	})
}

func TestLaterSettingsWinOverThoseOfAnOfflineLaptop(t *testing.T) {
	laterTest(t, func(t *testing.T, h *twoDevices) {
		ctx := t.Context()
		toggle := func(r *rig, last bool) {
			for _, on := range []bool{!last, last} {
				r.succeeds(r.SetRule(ctx, h.room, chat.RuleAsk, on))
				r.succeeds(r.SetRule(ctx, h.room, chat.RulePhones, on))
			}
		}
		h.offline(func(laptop *rig) {
			laptop.succeeds(laptop.SetTimer(ctx, h.room, 7*24*time.Hour))
			toggle(laptop, false)
			laptop.succeeds(laptop.SwitchOrder(ctx, h.room, chat.Leader))
			laptop.succeeds(laptop.SwitchOrder(ctx, h.room, chat.Lamport))
			laptop.succeeds(laptop.SetRoomSettings(ctx, h.room, chat.RoomSettings{Notify: chat.NotifyNone}))
			time.Sleep(time.Second)
		})
		h.desk.succeeds(h.desk.SetTimer(ctx, h.room, 24*time.Hour))
		toggle(h.desk, true)
		h.desk.succeeds(h.desk.SwitchOrder(ctx, h.room, chat.Leader))
		h.desk.succeeds(h.desk.SetRoomSettings(ctx, h.room, chat.RoomSettings{Notify: chat.NotifyMentions}))
		h.laptopReturns()
		for _, r := range h.all() {
			room := r.state(h.room)
			if room.Timer != 24*time.Hour || len(room.Rules) != 2 || room.Order != chat.Leader {
				t.Errorf("%s has the timer %v, the rules %v and the mode %s", r.NodeID(), room.Timer, room.Rules, room.Order)
			}
			if r != h.bob && room.Settings.Notify != chat.NotifyMentions {
				t.Errorf("%s notifies of %q", r.NodeID(), room.Settings.Notify)
			}
		}
		h.wantRest()
	})
}

func TestJuniorDevicesLaterRuleWinsOverTheCreatorsDevice(t *testing.T) {
	laterTest(t, func(t *testing.T, h *twoDevices) {
		ctx := t.Context()
		stopNodes(h.laptop, h.bob)
		h.desk.succeeds(h.desk.SetRule(ctx, h.room, chat.RuleAsk, true))
		h.desk.succeeds(h.desk.SetRule(ctx, h.room, chat.RuleAsk, false))
		h.desk.stop()
		h.laptop = h.laptop.again()
		h.laptop.succeeds(h.laptop.SetRule(ctx, h.room, chat.RuleAsk, true))
		h.desk, h.bob = h.desk.again(), h.bob.again()
		h.meet()
		for _, r := range h.all() {
			if rules := r.state(h.room).Rules; !slices.Contains(rules, chat.RuleAsk) {
				t.Errorf("%s has the rules %v", r.NodeID(), rules)
			}
		}
	})
}

func TestLaterPromotionWinsOverTheDemotionByAnOfflineLaptop(t *testing.T) {
	laterTest(t, func(t *testing.T, h *twoDevices) {
		ctx := t.Context()
		h.desk.succeeds(h.desk.PromoteMember(ctx, h.room, "Bob"))
		h.meet()
		h.offline(func(laptop *rig) { laptop.succeeds(laptop.DemoteMember(ctx, h.room, "Bob")) })
		h.desk.succeeds(h.desk.DemoteMember(ctx, h.room, "Bob"))
		h.desk.succeeds(h.desk.PromoteMember(ctx, h.room, "Bob"))
		h.laptopReturns()
		if !h.bob.state(h.room).Admin {
			t.Error("Bob is no administrator")
		}
		h.wantRest()
	})
}

func TestPromotionIsNotRestatedForAMemberWhoHasLeftSince(t *testing.T) {
	laterTest(t, func(t *testing.T, h *twoDevices) {
		ctx := t.Context()
		h.desk.succeeds(h.desk.PromoteMember(ctx, h.room, "Bob"))
		h.meet()
		h.offline(func(laptop *rig) { laptop.succeeds(laptop.DemoteMember(ctx, h.room, "Bob")) })
		h.desk.succeeds(h.desk.DemoteMember(ctx, h.room, "Bob"))
		h.desk.succeeds(h.desk.PromoteMember(ctx, h.room, "Bob"))
		h.meet()
		h.bob.succeeds(h.bob.LeaveRoom(ctx, h.room))
		h.meet()
		h.bob.join(h.desk.invite(chat.InviteOptions{}))
		h.laptopReturns()
		if h.bob.state(h.room).Admin {
			t.Error("Bob is an administrator again")
		}
	})
}

func TestRepostAfterRollbackKeepsLaterChanges(t *testing.T) {
	laterTest(t, func(t *testing.T, h *twoDevices) {
		h.laptop.stop()
		backup := h.laptop.copyDir()
		h.laptop = h.laptop.again()
		h.send(h.laptop, chat.Draft{Text: "lost with the disk"})
		h.meet()
		was := h.laptop.inner().View().Origin
		stopNodes(h.all()...)
		h.laptop.restore(backup)
		h.laptop = h.laptop.again()
		var other string
		h.offline(func(laptop *rig) {
			h.set(laptop, 6)
			laptop.succeeds(laptop.SetTimer(t.Context(), h.room, time.Hour))
			other = h.send(laptop, chat.Draft{Kind: chat.KindReacted, ReplyTo: h.message, Text: "🎉"})
		})
		h.set(h.desk, 7)
		h.desk.succeeds(h.desk.SetTimer(t.Context(), h.room, 24*time.Hour))
		h.laptopReturns()
		h.laptop.untilAnew(was)
		h.meet()
		if reactions := must(h.bob.Info(t.Context(), h.room, h.message))(t).Message.Reactions; len(reactions) != 2 {
			t.Errorf("the reaction %s has no rival, but the message has %+v", other, reactions)
		}
		h.change(h.laptop, chat.KindUnreacted, "🎉")
		h.meet()
		h.want(7, h.all()...)
		if timer := h.bob.state(h.room).Timer; timer != 24*time.Hour {
			t.Errorf("the timer is %v", timer)
		}
	})
}

func TestRestoredBackupTakesTheLaterName(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana, bob := anaWithBob(t)
		backup := bob.backup()
		bob.succeeds(bob.SetUsername(t.Context(), "Robert"))
		caughtUp(ana, bob)
		bob.stop()
		bob = bob.again(func(c *Config) { c.Dir = backup })
		time.Sleep(time.Minute)
		if own, title := bob.people.Chosen(), ana.inner().View().TitleOf(bob.device()); own != "Robert" || title != "Robert" {
			t.Errorf("Bob calls himself %q, and Ana calls him %q", own, title)
		}
	})
}

func TestPhoneUserKeepsNewNameWhenOlderMessagesArrive(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := hosts(t, "n1", "n2")
		first, second := nodes[0], nodes[1]
		atFirst, atSecond := first.openPhones(), second.openPhones()
		time.Sleep(5 * time.Second)
		early := first.visit(passOf(atFirst, 1, "Pia"))
		time.Sleep(5 * time.Second)
		second.stop()
		early.say("under the old name")
		first.stop()
		second = second.again()
		second.visit(passOf(atSecond, 1, "Pia Lima"))
		first = first.again()
		time.Sleep(30 * time.Second)
		for _, r := range []*rig{first, second} {
			if name := r.inner().View().Phones.List[0].Name; name != "Pia Lima" {
				t.Errorf("%s calls the phone user %q", r.NodeID(), name)
			}
		}
	})
}

func TestChangesTakeEffectWithoutMajority(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ctx := t.Context()
		nodes := hosts(t, "Ana", "Bob", "Cid", "Dee", "Eva")
		ana, bob := nodes[0], nodes[1]
		ana.until("all vote", func() bool { return len(ana.inner().View().Order.Voters) == len(nodes) })
		caughtUp(nodes...)
		id, address := ana.state(lobby).ID, bob.openPhones()
		stopNodes(nodes[2:]...)
		time.Sleep(time.Minute)
		final := bob.state(id).FinalIndex

		ana.succeeds(ana.RenameRoom(ctx, id, "Family"))
		if name := ana.state(id).Name; name != "Family" {
			t.Errorf("after the call, the room is called %q", name)
		}
		ana.succeeds(ana.SetRoomDescription(ctx, id, "All of us"))
		ana.succeeds(ana.SetRoomPicture(ctx, id, square(t, 32)))
		ana.succeeds(ana.SetUsername(ctx, "Ana Lima"))
		portrait := ana.poses("Ana Lima", square(t, 48))
		ana.succeeds(ana.SetTimer(ctx, id, time.Hour))
		ana.succeeds(ana.PromoteMember(ctx, id, "Bob"))
		time.Sleep(time.Second)
		phone := bob.visit(passOf(address, 1, "Pia"))
		bob.succeeds(bob.SetRule(ctx, id, chat.RuleAsk, true))
		bob.succeeds(bob.RemoveMember(ctx, id, "Eva"))
		time.Sleep(time.Second)
		if room := must(bob.Room(phone.ctx, id))(t); room.Name != "Family" || room.Description != "All of us" {
			t.Errorf("the phone shows %q and %q", room.Name, room.Description)
		}
		check := func(r *rig) {
			t.Helper()
			room, v := r.state("Family"), r.inner().View()
			got := []any{
				room.Description, r.sideOf(id), v.TitleOf(ana.device()), r.sideOf(portrait), room.Timer,
				v.IsAdmin(bob.device()), slices.Contains(room.Rules, chat.RuleAsk), room.Members, room.FinalIndex,
			}
			if want := []any{"All of us", 32, "Ana Lima", 48, time.Hour, true, true, 4, final}; !slices.Equal(got, want) {
				t.Errorf("%s shows %v, want %v", r.NodeID(), got, want)
			}
		}
		check(ana)
		check(bob)
		stopNodes(ana, bob)
		check(bob.again())
	})
}

func TestEditedAtIsTheTimeOfTheNewestEdit(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		ana := acquainted(t, "Ana")[0]
		sent := must(ana.Send(t.Context(), chat.Draft{Room: lobby, Text: "at 1", ClientID: "taxi"}))(t)
		var last time.Time
		for _, text := range []string{"at 2", "at 3"} {
			time.Sleep(time.Minute)
			last = time.Now()
			must(ana.Send(t.Context(), chat.Draft{Room: lobby, Kind: chat.KindEdited, ReplyTo: sent.ID, Text: text}))(t)
		}
		if got := ana.onlyMessage("taxi").EditedAt; got.Sub(last).Abs() > time.Second {
			t.Errorf("edited at %v, want %v", got, last)
		}
	})
}
