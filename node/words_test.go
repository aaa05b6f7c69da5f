package node

import (
	"slices"
	"testing"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/people"
)

func TestRoomWaitingReasonFollowsMembersOnlineState(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		says := func(r *rig, reason chat.WaitReason, online int, members ...string) {
			t.Helper()
			r.until(string(reason), func() bool {
				v := must(r.View(t.Context()))(t)
				w := v.Rooms[0].Waiting
				return v.Online == online && w.Reason == reason && slices.Equal(w.Members, members)
			})
		}
		a := start(t, loopback(t, "n1"))
		a.create(lobby)
		says(a, chat.WaitAlone, 0)
		link := a.invite(chat.InviteOptions{})
		b, c := start(t, loopback(t, "n2")), start(t, loopback(t, "n3"))
		b.join(link)
		says(a, "", 1)
		c.join(link)
		says(a, "", 2)
		called(map[*rig]string{c: "Carla"})
		a.untilTotal(1) // the line that Carla joined
		c.stop()
		says(a, "", 1) // that one is away is nothing to tell
		handler{a.Node}.PeerSuspected(b.device(), true)
		a.until("the room knows of the silence", func() bool { return len(a.inner().View().Connected) == 0 })
		if r := a.state(lobby); r.Online != 2 || r.Waiting.Reason == chat.WaitNobody {
			t.Errorf("after a brief silence %d are online, and it waits for %q", r.Online, r.Waiting.Reason)
		}
		for _, silent := range []bool{true, false} { // it hangs for longer
			handler{a.Node}.PeerSuspected(b.device(), silent)
			a.host.Connections.Change(b.device(), func(p *host.Peer) {
				if (p.Grace != nil) != silent {
					t.Errorf("silent: %t, but the timer is %v", silent, p.Grace)
				} else if silent {
					p.Grace.Reset(0)
				}
			})
			a.until("it counts as away while it is silent", func() bool {
				r := a.state(lobby)
				return (r.Online == 1) == silent && (r.Waiting.Reason == chat.WaitNobody) == silent
			})
		}
		b.stop()
		says(a, chat.WaitNobody, 0, "Carla", "n2")
	})
}

func TestRenamedUserKeepsIdentityAndOwnMessages(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a, b := start(t, loopback(t, "n1")), start(t, loopback(t, "n2"))
		called(map[*rig]string{a: "Ana", b: "Bob"})
		a.create(lobby)
		b.join(a.invite(chat.InviteOptions{}))
		title := func(of, at *rig) string {
			for _, m := range must(at.Members(t.Context(), lobby))(t) {
				if m.PeerID == of.PeerID() {
					return m.Title
				}
			}
			return ""
		}
		// Nobody has said a word yet.
		b.until("both are known by name", func() bool { return title(a, b) == "Ana" && title(b, b) == "Bob" })
		a.until("both are known by name", func() bool { return title(a, a) == "Ana" && title(b, a) == "Bob" })
		sent := must(a.Send(t.Context(), chat.Draft{Room: lobby, Text: "hello"}))(t)
		called(map[*rig]string{a: "Anabel"})
		for _, r := range []*rig{a, b} {
			r.until("the new name", func() bool { return title(a, r) == "Anabel" })
			if last := r.state(lobby).Last; last.ID != sent.ID {
				t.Errorf("the last message is %+v, not what was said", last.Change)
			}
		}
		again := must(a.Send(t.Context(), chat.Draft{Room: lobby, Text: "hello again"}))(t)
		first, second := b.untilShown(sent.ID), b.untilShown(again.ID)
		if first.Sender != "Ana" || second.Sender != "Anabel" || first.SenderID != second.SenderID {
			t.Errorf("%s (%s) became %s (%s)", first.Sender, first.SenderID, second.Sender, second.SenderID)
		}
		if !a.untilShown(sent.ID).Mine {
			t.Error("what was said under the old name is another's")
		}
		var changes []string
		for _, m := range b.lines() {
			if !m.Kind.Said() {
				changes = append(changes, string(m.Kind)+" "+m.Change.Who+" "+m.Change.Old)
			}
		}
		slices.Sort(changes) // who of the two joined first is not the point
		if want := []string{"joined Ana ", "joined Bob ", "renamed Anabel Ana"}; !slices.Equal(changes, want) {
			t.Errorf("the room tells %q, want %q", changes, want)
		}
		if hits := must(b.Search(t.Context(), chat.SearchQuery{Text: "Ana"}))(t); len(hits) > 0 {
			t.Errorf("a line that nobody spoke is found: %+v", hits)
		}
		a.stop()
		a = a.again()
		if !a.untilShown(sent.ID).Mine || !a.untilShown(again.ID).Mine {
			t.Error("after a restart own words are another's")
		}
		if n := len(a.lines()); n != 5 {
			t.Errorf("%d lines after a restart, want 5", n)
		}
	})
}

func TestServerTitleComesFromOwnerNotGuestsOrBots(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b := nodes[0], nodes[1]
		says := func(want string) {
			t.Helper()
			b.until("the server is called "+want, func() bool {
				members := must(b.Members(t.Context(), lobby))(t)
				at := slices.IndexFunc(members, func(m chat.Member) bool { return m.PeerID == a.PeerID() })
				return members[at].Title == want
			})
		}
		sam := chat.WithGuest(t.Context(), &chat.Guest{Grant: chat.Grant{Username: "Sam"}, Key: people.NewClientKey()})
		if err := a.JoinUser(sam, lobby, ""); err != nil {
			t.Fatal(err)
		}
		must(a.Send(sam, chat.Draft{Room: lobby, Text: "from my phone"}))(t)
		last := must(a.Send(t.Context(), chat.Draft{Room: lobby, Username: "Cron", Text: "done", Bot: true}))(t)
		b.untilShown(last.ID)
		says("n1")
		must(a.Send(t.Context(), chat.Draft{Room: lobby, Username: "Ana", Text: "my server"}))(t)
		says("Ana")
		b.stop()
		b = b.again()
		says("Ana")
		for _, m := range must(b.Members(t.Context(), lobby))(t) {
			for _, p := range m.People {
				if p.Bot != (p.Name == "Cron") || p.Owner != (p.Name == "Ana") {
					t.Errorf("%+v", p)
				}
			}
		}
	})
}

func TestJoinUserAndLeaveUserEachWriteOneSystemLine(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		for range 2 { // the first time alone makes a line
			if err := nodes[0].JoinUser(t.Context(), lobby, "Ana"); err != nil {
				t.Fatal(err)
			}
		}
		if err := nodes[0].LeaveUser(t.Context(), lobby, "Ana"); err != nil {
			t.Fatal(err)
		}
		nodes[1].untilTotal(2)
		sameLists(0, nodes...)
		l := nodes[1].lines()
		if len(l) != 2 || l[0].Kind != chat.KindJoined || l[0].Change.Who != "Ana" || l[1].Kind != chat.KindLeft || l[1].Change.Who != "Ana" {
			t.Errorf("lines %+v", l)
		}
	})
}

func TestReadPositionNeverMovesBackward(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b := nodes[0], nodes[1]
		a.sayMany("unread", 3)
		sameLists(3, a, b)
		l := b.history()
		for _, step := range []struct{ read, unread int }{{1, 1}, {0, 1}, {2, 0}} {
			if err := b.MarkRead(t.Context(), lobby, l[step.read].Position); err != nil {
				t.Fatal(err)
			}
			b.until("the count is right", func() bool { return b.state(lobby).Unread == step.unread })
		}
		wantCode(t, b.MarkRead(t.Context(), lobby, "nonsense"), chat.CodeInvalid)
		b.stop()
		if got := b.again().state(lobby).Unread; got != 0 {
			t.Errorf("%d unread after a restart", got)
		}
	})
}

func TestReplyToAndPageQueriesResolveMessageIDs(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b := nodes[0], nodes[1]
		ids := a.sayMany("text", 9)
		sameLists(9, a, b)
		sent := must(b.Send(t.Context(), chat.Draft{Room: lobby, Text: "answer", ReplyTo: ids[4]}))(t)
		if m := a.untilShown(sent.ID); m.ReplyTo != ids[4] {
			t.Errorf("answers %q", m.ReplyTo)
		}
		_, err := b.Send(t.Context(), chat.Draft{Room: lobby, Text: "answer", ReplyTo: "nothing/1"})
		wantCode(t, err, chat.CodeNotFound)
		all := a.history()
		p := must(a.Page(t.Context(), chat.PageQuery{Room: lobby, Around: all[5].ID, Limit: 3}))(t)
		if len(p.Messages) != 3 || p.Messages[1].ID != all[5].ID || !p.Older || !p.Newer || p.Total != a.state(lobby).Total {
			t.Errorf("around: %+v", p)
		}
		p = must(a.Page(t.Context(), chat.PageQuery{Room: lobby, After: all[5].Position, Limit: 3}))(t)
		if len(p.Messages) != 3 || p.Messages[0].ID != all[6].ID || !p.Newer {
			t.Errorf("after: %+v", p)
		}
		for _, q := range []chat.PageQuery{{Limit: -1}, {Limit: chat.MaxPage + 1}, {Before: "12"}, {After: "xx"}} {
			q.Room = lobby
			_, err := a.Page(t.Context(), q)
			wantCode(t, err, chat.CodeInvalid)
		}
	})
}
