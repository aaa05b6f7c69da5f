package node

import (
	"context"
	"fmt"
	"net"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/testing/testenv"
	"tertulia/node/internal/host"
	"tertulia/node/internal/replica"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/storage"
)

// Where somebody is who was never met is known by a third, and still so when that
// one is away.
func TestAddressesLearnedFromMemberSurviveRestart(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a, b, c := start(t, loopback(t, "a")), start(t, loopback(t, "b")), start(t, loopback(t, "c"))
		a.create(lobby)
		b.join(a.invite(chat.InviteOptions{}))
		b.stop()
		c.join(a.invite(chat.InviteOptions{}))
		c.until("it is told where b is", func() bool {
			return slices.ContainsFunc(must(c.host.Store.Peers(t.Context()))(t), func(p storage.Peer) bool { return p.Device == b.device() })
		})
		c.stop()
		c = c.again()
		if addrs := c.host.Net.AddrsOf(b.device()); !slices.ContainsFunc(addrs, func(s string) bool { return host.WithoutPeer(s) == b.addr }) {
			t.Errorf("%s is at %v", b.addr, addrs)
		}
	})
}

func TestExpiredInviteIsRejectedLocallyAndByAdmittingMember(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a, b := start(t, loopback(t, "n1")), start(t, loopback(t, "n2"))
		a.create(lobby)
		link := a.invite(chat.InviteOptions{Expires: time.Millisecond})
		l, _ := invite.Parse(link, time.Time{})
		timer := time.NewTimer(time.Until(l.Expires))
		<-timer.C
		_, err := b.JoinRoom(t.Context(), link)
		wantCode(t, err, chat.CodeExpired)
		if rooms := must(b.Rooms(t.Context()))(t); len(rooms) != 0 {
			t.Errorf("an expired invite made %+v", rooms)
		}
		l.Expires = time.Time{} // the device that asks hides it
		room := must(b.JoinRoom(t.Context(), l.String()))(t)
		if got := b.untilState(room.ID, chat.Failed); got.Waiting.Reason != chat.WaitExpired {
			t.Errorf("reason %q", got.Waiting.Reason)
		}
		later := a.invite(chat.InviteOptions{Expires: time.Hour})
		b.join(later)
	})
}

func TestInviteUseLimitIsEnforced(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a, b, c := start(t, loopback(t, "n1")), start(t, loopback(t, "n2")), start(t, loopback(t, "n3"))
		a.create(lobby)
		link := a.invite(chat.InviteOptions{Uses: 1})
		b.join(link)
		room := must(c.JoinRoom(t.Context(), link))(t)
		got := c.untilState(room.ID, chat.Failed)
		if got.Waiting.Reason != chat.WaitUsedUp {
			t.Errorf("reason %q", got.Waiting.Reason)
		}
		if _, err := c.Send(t.Context(), chat.Draft{Room: lobby, Text: "hello"}); err == nil {
			t.Error("who was refused may write")
		}
		events := c.Events(t.Context())
		c.join(a.invite(chat.InviteOptions{}))
		for e := range events {
			if e.Type == chat.EventRoom && e.State == string(chat.Joined) {
				break
			}
		}
	})
}

func TestAWrongInviteAdmitsNobody(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a, b := start(t, loopback(t, "n1")), start(t, loopback(t, "n2"))
		a.create(lobby)
		link := a.invite(chat.InviteOptions{})
		middle := len(link) / 2
		swap := "a"
		if link[middle] == 'a' {
			swap = "b"
		}
		_, err := b.JoinRoom(t.Context(), link[:middle]+swap+link[middle+1:])
		wantCode(t, err, chat.CodeInvalid)
		l := must(invite.Parse(link, time.Now()))(t)
		l.Secret[0] ^= 1
		room := must(b.JoinRoom(t.Context(), l.String()))(t)
		b.until("it says why", func() bool {
			r := must(b.Room(t.Context(), room.ID))(t)
			return r.State == chat.Joining && r.Waiting.Reason == chat.WaitInvite
		})
		if m := must(a.Members(t.Context(), lobby))(t); len(m) != 1 {
			t.Errorf("members %+v", m)
		}
		l.Peers = nil
		_, err = start(t, loopback(t, "n3")).JoinRoom(t.Context(), l.String())
		wantCode(t, err, chat.CodeInvalid)
		b.join(link) // another invite takes its place
	})
}

func TestJoiningAlreadyJoinedRoomIsNoOp(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		link := nodes[0].invite(chat.InviteOptions{})
		expired := must(invite.Parse(link, time.Now()))(t)
		expired.Expires = time.UnixMilli(1)
		before := nodes[0].inner().View().Entries
		for _, r := range nodes {
			for _, l := range []string{link, expired.String()} {
				room := must(r.JoinRoom(t.Context(), l))(t)
				if room.State != chat.Joined || len(must(r.Rooms(t.Context()))(t)) != 1 {
					t.Errorf("%s: %+v", r.NodeID(), room)
				}
			}
		}
		if after := nodes[0].inner().View().Entries; after != before {
			t.Errorf("%d entries became %d", before, after)
		}
	})
}

func TestPendingJoinCompletesWhenInviterComesOnline(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a, b := start(t, loopback(t, "n1")), start(t, loopback(t, "n2"))
		a.create(lobby)
		link := a.invite(chat.InviteOptions{})
		a.say("welcome")
		a.stop()
		room := must(b.JoinRoom(t.Context(), link))(t)
		if room.State != chat.Joining || room.Name != lobby {
			t.Errorf("listed as %+v", room)
		}
		_, err := b.Send(t.Context(), chat.Draft{Room: lobby, Text: "too early"})
		wantCode(t, err, chat.CodeBusy)
		b.until("it says what it waits for", func() bool { return b.state(lobby).Waiting.Reason == chat.WaitInviters })
		b.stop() // and it goes on after a restart
		b = b.again()
		if got := b.state(lobby); got.State != chat.Joining {
			t.Errorf("after a restart %+v", got)
		}
		a = a.again()
		b.untilState(lobby, chat.Joined)
		sameLists(1, a, b)
		b.until("it waits for nothing", func() bool { return b.state(lobby).Waiting.Reason == "" })
	})
}

func TestLeavingCancelsPendingJoin(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a, b := start(t, loopback(t, "n1")), start(t, loopback(t, "n2"))
		a.create(lobby)
		link := a.invite(chat.InviteOptions{})
		a.stop()
		must(b.JoinRoom(t.Context(), link))(t)
		b.until("it asked once", func() bool { return b.state(lobby).Waiting.Reason == chat.WaitInviters })
		if err := b.LeaveRoom(t.Context(), lobby); err != nil {
			t.Fatal(err)
		}
		if rooms := must(b.Rooms(t.Context()))(t); len(rooms) != 0 {
			t.Errorf("listed %+v", rooms)
		}
		// What asked ends by itself, without a word.
		b.inner().Probe().Joining.AskToJoin(t.Context())
		b.inner().Probe().Joining.GiveUp(t.Context(), chat.WaitExpired, nil)
		inRoom(b, func(*replica.Room) bool { return true })
		if rooms := must(b.Rooms(t.Context()))(t); len(rooms) != 0 {
			t.Errorf("listed again %+v", rooms)
		}
		a.again()
		if again := must(b.JoinRoom(t.Context(), link))(t); again.State != chat.Joining {
			t.Errorf("again %+v", again)
		}
		b.untilState(lobby, chat.Joined)
	})
}

func TestNonCreatorCanAdmitNewcomerWhileCreatorIsOffline(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b := nodes[0], nodes[1]
		a.say("from the creator")
		sameLists(1, a, b)
		a.stop()
		c := start(t, loopback(t, "n3"))
		c.join(b.invite(chat.InviteOptions{}))
		c.say("hello")
		a = a.again()
		allConnected(a, b, c)
		sameLists(2, a, b, c)
		for _, r := range []*rig{a, b, c} {
			var names []string
			for _, m := range must(r.Members(t.Context(), lobby))(t) {
				names = append(names, fmt.Sprintf("%s %t %t %s", m.Name, m.Creator, m.Self, m.State))
			}
			self := "n1 true %t connected, n2 false %t connected, n3 false %t connected"
			if got := strings.Join(names, ", "); got != fmt.Sprintf(self, r == a, r == b, r == c) {
				t.Errorf("%s: members %s", r.NodeID(), got)
			}
		}
	})
}

func TestLateJoinerSeesNewestMessagesFirstThenFullHistory(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		const count = 3000
		a, b := start(t, loopback(t, "n1")), start(t, loopback(t, "n2"))
		a.create(lobby)
		a.sayMany("message", count)
		a.until("all is final", func() bool { r := a.state(lobby); return r.Total >= count && r.FinalIndex == r.Total })
		page := must(a.Page(t.Context(), chat.PageQuery{Room: lobby, Limit: replica.PreviewSize}))(t)
		newest := page.Messages[len(page.Messages)-1]

		changes := b.Changes(t.Context())
		must(b.JoinRoom(t.Context(), a.invite(chat.InviteOptions{})))(t)
		previewed := 0
		steps := make(map[uint64]bool)
		for b.state(lobby).State == chat.Joining {
			if _, ok := within(changes); !ok {
				t.Fatal("it does not go on")
			}
			room := b.state(lobby)
			if room.Progress.Have > 0 && room.Progress.Have < room.Progress.Want {
				steps[room.Progress.Have] = true
				if room.Last != nil && room.Last.ID == newest.ID && room.Last.Text == newest.Text {
					p := must(b.Page(t.Context(), chat.PageQuery{Room: lobby, Limit: replica.PreviewSize}))(t)
					previewed = max(previewed, len(p.Messages))
				}
			}
		}
		if previewed < replica.PreviewSize || len(steps) < 2 {
			t.Errorf("%d of the newest %d were there early, in %d steps", previewed, replica.PreviewSize, len(steps))
		}
		if refused := must(a.Status(t.Context()))(t).Refused; refused[string(ordering.NotMember)] > 0 {
			t.Errorf("who admits a member refuses what it asks for: %v", refused)
		}
		sameLists(count, a, b)
		ids := make(map[string]bool)
		for _, m := range b.history() { // a preview that stayed would be here twice
			ids[m.ID] = true
		}
		if len(ids) != count {
			t.Errorf("%d different messages of %d", len(ids), count)
		}
		seen := must(b.Since(t.Context(), lobby, 0, chat.MaxPage))(t)
		for len(seen) > 0 && len(ids) > 0 { // a preview is no arrival
			for _, m := range seen {
				delete(ids, m.ID)
			}
			seen = must(b.Since(t.Context(), lobby, seen[len(seen)-1].Arrival, chat.MaxPage))(t)
		}
		if len(ids) > 0 {
			t.Errorf("%d messages never arrived", len(ids))
		}
	})
}

func TestInvalidInviteInConfigFailsStartup(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		cfg := loopback(t, "n1")
		cfg.Join = []string{"tertulia:mistyped"}
		_, err := Open(cfg) // a first start makes no data directory
		wantCode(t, err, chat.CodeInvalid)
		cfg.Join = nil
		start(t, cfg).stop()
		cfg.Join = []string{"tertulia:mistyped"}
		n := must(Open(cfg))(t)
		ctx, cancel := context.WithTimeout(t.Context(), patience)
		defer cancel()
		err = n.Run(ctx)
		wantCode(t, err, chat.CodeInvalid)
		if ctx.Err() != nil {
			t.Error("it ran on")
		}
	})
}

func TestBootstrapNodeCreatesLobbyOnceAndKeepsItAcrossRestart(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		cfg := loopback(t, "n1")
		cfg.Bootstrap, cfg.Ordering = true, chat.Leader
		a := start(t, cfg)
		room := a.state(lobby)
		if room.Order != chat.Leader || room.State != chat.Joined {
			t.Errorf("lobby %+v", room)
		}
		b := loopback(t, "n2")
		b.Join = []string{a.invite(chat.InviteOptions{})}
		other := start(t, b)
		other.untilState(lobby, chat.Joined)
		a.stop()
		again := a.again(func(c *Config) { c.Ordering = chat.Lamport })
		if rooms := must(again.Rooms(t.Context()))(t); len(rooms) != 1 || rooms[0].ID != room.ID || rooms[0].Order != chat.Leader {
			t.Errorf("after a restart %+v", rooms)
		}
	})
}

func TestBootstrapNodeWithJoinInviteCreatesNoSecondLobby(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		first := loopback(t, "n1")
		first.Bootstrap = true
		a := start(t, first)
		second := loopback(t, "n2")
		second.Bootstrap, second.Join = true, []string{a.invite(chat.InviteOptions{})}
		b := start(t, second)
		b.untilState(lobby, chat.Joined)
		b.stop()
		again := b.again()
		if rooms := must(again.Rooms(t.Context()))(t); len(rooms) != 1 || rooms[0].ID != a.state(lobby).ID {
			t.Errorf("it is in %+v", rooms)
		}
	})
}

func TestRejoiningMemberSeesLatestRoomName(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a, b := start(t, loopback(t, "n1")), start(t, loopback(t, "n2"))
		id := a.create("alpha").ID
		for _, name := range []string{"gamma", "beta"} {
			if err := a.RenameRoom(t.Context(), id, name); err != nil {
				t.Fatal(err)
			}
			a.until("it is "+name, func() bool { return a.state(id).Name == name })
		}
		for range 2 {
			b.join(a.invite(chat.InviteOptions{Room: id}))
			b.until("it is beta", func() bool { return b.state(id).Name == "beta" })
			if err := b.LeaveRoom(t.Context(), id); err != nil {
				t.Fatal(err)
			}
		}
	})
}

func TestLeaveAndRejoinAppearAsSystemLines(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a, b := start(t, loopback(t, "n1")), start(t, loopback(t, "n2"))
		called(map[*rig]string{b: "Bob"})
		a.create(lobby)
		b.join(a.invite(chat.InviteOptions{}))
		changes := func(n int) {
			t.Helper()
			a.until("it has the lines", func() bool { return len(a.lines()) == n })
		}
		changes(1)
		if err := b.LeaveRoom(t.Context(), lobby); err != nil {
			t.Fatal(err)
		}
		changes(2)
		b.join(a.invite(chat.InviteOptions{}))
		changes(3)
		for i, kind := range []chat.Kind{chat.KindJoined, chat.KindLeft, chat.KindJoined} {
			if l := a.lines()[i]; l.Kind != kind || l.Change.Who != "Bob" {
				t.Errorf("line %d is %s of %q, want %s", i, l.Kind, l.Change.Who, kind)
			}
		}
	})
}

func TestStalledJoinRetriesEvenWhileRoomGoroutineIsBusy(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a, b := start(t, loopback(t, "n1")), start(t, loopback(t, "n2"))
		a.create(lobby)
		link := must(invite.Parse(a.invite(chat.InviteOptions{}), time.Now()))(t)
		meta := replica.Unjoined(link, ordering.Lamport)
		meta.Via = ordering.DeviceKey{7} // it has admitted this device, and is gone
		must(b.open(t.Context(), &storage.Write{Room: link.Room, Meta: &meta}))(t)
		r := b.rooms.Room(link.Room)
		err := r.Probe().Do(t.Context(), func() error {
			r.Probe().Joining.StallAt = time.Now()
			r.Probe().Joining.CheckProgress(time.Now())
			a.until("the newcomer has asked", func() bool { return a.state(lobby).Members == 2 })
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	})
}

func TestRejoinRacingWithOwnLeaveIsRetriedSoon(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b := nodes[0], nodes[1]
		wantCode(t, b.LeaveRoom(t.Context(), lobby), "")
		a.until("the other has left", func() bool { return !a.inner().View().Eligible(b.device()) })
		r := b.rooms.Room(a.inner().ID)
		b.until("nobody shares the room", func() bool { return len(r.View().Connected) == 0 })
		a.say("not served to a former member")
		link := must(invite.Parse(a.invite(chat.InviteOptions{}), time.Now()))(t)

		// This is what a member replies while it still takes the device for a member.
		meta := replica.Unjoined(link, ordering.Lamport)
		meta.Via = a.device()
		meta.Target = inRoom(a, func(r *replica.Room) ordering.Vector { return r.Probe().Core().Graph().Have().Clone() })
		wantCode(t, r.Probe().Do(t.Context(), func() error {
			*r.Probe().Meta = meta
			return nil
		}), "")

		time.Sleep(10 * time.Second)
		if !r.View().Inside() {
			t.Errorf("the room is %s", r.View().Meta.State)
		}
	})
}

// The first invite leads to a port that accepts connections and never answers.
func TestANewInviteInterruptsTheAttemptWithTheOldOne(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a, b := start(t, loopback(t, "n1")), start(t, loopback(t, "n2"))
		a.create(lobby)
		good := a.invite(chat.InviteOptions{})
		silent := must(socketsOf(t).Listen("127.0.0.1:0"))(t)
		defer silent.Close()
		stale := must(invite.Parse(good, time.Now()))(t)
		_, absent := testDevice(9)
		addr := fmt.Sprintf("/ip4/127.0.0.1/tcp/%d", silent.Addr().(*net.TCPAddr).Port)
		stale.Peers = []invite.Peer{{Device: absent, Addrs: []string{addr}}}
		must(b.JoinRoom(t.Context(), stale.String()))(t)
		defer must(silent.Accept())(t).Close()

		must(b.JoinRoom(t.Context(), good))(t)
		b.until("it has joined", func() bool {
			room := b.state(lobby)
			if room.Waiting.Reason == chat.WaitInviters {
				t.Fatal("the failure of the old invite is reported for the new one")
			}
			return room.State == chat.Joined
		})
	})
}
