package node

import (
	"crypto/ed25519"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
)

// called gives each node's window a person.
func called(names map[*rig]string) {
	for r, name := range names {
		if err := r.SetUsername(r.t.Context(), name); err != nil {
			r.t.Fatal(err)
		}
	}
}

// introduced waits until the line that each joined, who are called so already, is final
// everywhere.
func introduced(nodes ...*rig) {
	for _, r := range nodes {
		r.t.Helper()
		r.until("all have joined", func() bool {
			s := r.state(lobby)
			return s.Total == uint64(len(nodes)) && s.FinalIndex == s.Total
		})
	}
}

func (r *rig) markRead(m chat.Message) {
	r.t.Helper()
	if err := r.MarkRead(r.t.Context(), lobby, m.Position); err != nil {
		r.t.Fatal(err)
	}
}

// reads returns how far a person is known to have read.
func (r *rig) reads(name string) uint64 {
	r.t.Helper()
	for _, x := range must(r.Readers(r.t.Context(), lobby))(r.t) {
		if x.Name == name {
			return x.UpTo
		}
	}
	return 0
}

// writes has a person write at a node, whose receipts count from then on.
func (r *rig) writes(name string) {
	r.t.Helper()
	r.untilFinal(must(r.Send(r.t.Context(), chat.Draft{Room: lobby, Username: name, Text: "hello"}))(r.t).ID)
}

func (r *rig) untilReads(name string, upTo uint64) {
	r.t.Helper()
	r.until(fmt.Sprintf("%s has read up to %d", name, upTo), func() bool { return r.reads(name) == upTo })
}

func TestReceiptsReachEverybodyAndOutlastARestart(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2", "n3")
		a, b, c := nodes[0], nodes[1], nodes[2]
		called(map[*rig]string{a: "Ana", b: "Bea", c: "Cid"})
		introduced(nodes...)
		c.writes("Dora")
		id := a.say("read this").ID
		for _, r := range nodes {
			r.untilFinal(id)
		}
		m := b.untilFinal(id)
		b.markRead(m)
		for _, r := range nodes {
			r.untilReads("Bea", m.Index)
		}
		if got := b.state(lobby).Readers; slices.ContainsFunc(got, func(r chat.Reader) bool { return r.Name == "Bea" }) {
			t.Errorf("Bea is shown that she has read: %+v", got)
		}
		if got := a.state(lobby).Readers; !slices.ContainsFunc(got, func(r chat.Reader) bool { return r.Name == "Bea" && len(r.ID) == 16 }) {
			t.Errorf("Ana sees %+v", got)
		}
		list := must(a.Confirmations(t.Context(), lobby, "Ana", ""))(t)
		if len(list) != 1 || list[0].Message.ID != id || len(list[0].Readers) != 1 || list[0].Readers[0].Name != "Bea" {
			t.Errorf("confirmations: %+v", list)
		}
		// A terminal's person reads as well; nobody goes back.
		if err := c.ConfirmRead(t.Context(), lobby, "Dora", id); err != nil {
			t.Fatal(err)
		}
		a.untilReads("Dora", m.Index)
		b.markRead(b.lines()[0])

		// Bea and Cid are away: who comes later hears it from Ana, who was restarted.
		b.stop()
		c.stop()
		a.stop()
		a = a.again()
		if a.reads("Bea") != m.Index || a.reads("Dora") != m.Index {
			t.Errorf("after a restart: Bea %d, Dora %d, want %d", a.reads("Bea"), a.reads("Dora"), m.Index)
		}
		d := start(t, loopback(t, "n4"))
		d.join(a.invite(chat.InviteOptions{}))
		d.untilReads("Bea", m.Index)
		d.untilReads("Dora", m.Index)
	})
}

func TestReadReceiptForTentativeMessageArrivesOnceFinal(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b := nodes[0], nodes[1]
		called(map[*rig]string{a: "Ana", b: "Bea"})
		introduced(a, b)
		id := a.say("one").ID
		b.untilShown(id)
		b.markRead(b.lines()[len(b.lines())-1]) // wherever it stands now
		a.untilReads("Bea", a.untilFinal(id).Index)
	})
}

func TestHideReadSettingSuppressesReadReceipts(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b := nodes[0], nodes[1]
		called(map[*rig]string{a: "Ana", b: "Bea"})
		introduced(a, b)
		settings := chat.RoomSettings{Notify: chat.NotifyMentions, HideRead: true}
		set := func(r *rig, s chat.RoomSettings) {
			t.Helper()
			if err := r.SetRoomSettings(t.Context(), lobby, s); err != nil {
				t.Fatal(err)
			}
		}
		set(b, settings)
		b.writes("Dora")
		id := a.say("one").ID
		m := b.untilFinal(id)
		b.markRead(m)
		if err := b.ConfirmRead(t.Context(), lobby, "Bea", id); err != nil {
			t.Fatal(err)
		}
		if err := b.ConfirmRead(t.Context(), lobby, "Dora", id); err != nil {
			t.Fatal(err)
		}
		a.untilReads("Dora", m.Index) // told after Bea had read
		// What she had read before she hid it may be known.
		if got := a.reads("Bea"); got >= m.Index {
			t.Errorf("Bea hides it, and %d is known", got)
		}
		b.stop()
		b = b.again()
		if got := b.state(lobby).Settings; got != settings {
			t.Errorf("after a restart the settings are %+v", got)
		}
		wantCode(t, b.SetRoomSettings(t.Context(), lobby, chat.RoomSettings{Notify: "loudly"}), chat.CodeInvalid)
		set(b, chat.RoomSettings{})
		a.untilReads("Bea", m.Index)
	})
}

func TestForgedReceiptsAreRefusedAndCounted(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b := nodes[0], nodes[1]
		r := a.inner()
		b.writes("Bea")
		for i := range 5 {
			a.untilFinal(a.say(fmt.Sprint("message ", i)).ID)
		}
		person := must(b.people.ClientKey(t.Context(), "Bea"))(t)
		stranger, strange := testDevice(99)
		told := ordering.SignReceipt(b.host.Key, person, r.ID, "Bea", 5)
		further, another := told, told
		further.UpTo++
		another.Person[0] ^= 1
		foreign := ordering.SignReceipt(stranger, person, r.ID, "Bea", 6)
		elsewhere := ordering.SignReceipt(b.host.Key, person, ordering.RoomID{1}, "Bea", 7)
		refused := func(reason ordering.Reason) uint64 { return must(a.Status(t.Context()))(t).Refused[string(reason)] }

		r.Probe().Presence.HandleEphemeral(b.device(), &ordering.Ephemeral{Receipts: []ordering.Receipt{further, another, foreign, elsewhere, told}})
		r.Probe().Presence.HandleEphemeral(strange, &ordering.Ephemeral{Receipts: []ordering.Receipt{told}})
		a.untilReads("Bea", 5)
		if bad, strangers := refused(ordering.BadSignature), refused(ordering.NotMember); bad != 3 || strangers != 1 {
			t.Errorf("%d bad signatures and %d of strangers are counted, want 3 and 1", bad, strangers)
		}
		if got := a.reads("Bea"); got != 5 {
			t.Errorf("the receipt of a device that is no member counts: %d", got)
		}
	})
}

// A new member is told what people have read, maybe before it knows who they are.
func TestAReceiptWaitsUntilItsDeviceIsAMember(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b := nodes[0], nodes[1]
		c := start(t, loopback(t, "n3"))
		early := ordering.SignReceipt(c.host.Key, must(c.people.ClientKey(t.Context(), "Cid"))(t), a.inner().ID, "Cid", 1)
		b.inner().Probe().Presence.HandleEphemeral(a.device(), &ordering.Ephemeral{Receipts: []ordering.Receipt{early}})
		if held := inRoom(b, func(r *replica.Room) int { return len(r.Probe().Presence.Early) }); held != 1 || b.reads("Cid") != 0 {
			t.Fatalf("%d are held, and read up to %d", held, b.reads("Cid"))
		}
		c.join(a.invite(chat.InviteOptions{}))
		c.writes("Cid")
		b.untilReads("Cid", 1)
	})
}

func TestReceiptsCannotSpoofReaderNameOrFutureIndex(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b := nodes[0], nodes[1]
		b.writes("Eve")
		m := a.untilFinal(a.say("one").ID)
		eve := must(b.people.ClientKey(t.Context(), "Eve"))(t)
		nobody, _ := testDevice(77)
		tells := func(key ed25519.PrivateKey, name string, upTo uint64) {
			told := ordering.SignReceipt(b.host.Key, key, a.inner().ID, name, upTo)
			a.inner().Probe().Presence.HandleEphemeral(b.device(), &ordering.Ephemeral{Receipts: []ordering.Receipt{told}})
		}
		tells(nobody, "Bob", 1)      // nobody has written with this key
		tells(eve, "Bob", m.Index)   // under another name
		tells(eve, "Bob", m.Index+1) // before it is written
		a.untilReads("Eve", m.Index)
		if list := must(a.Readers(t.Context(), lobby))(t); slices.ContainsFunc(list, func(r chat.Reader) bool { return r.Name == "Bob" }) {
			t.Errorf("shown as readers: %+v", list)
		}
		tells(eve, "Bob", 1<<40)
		next := a.untilFinal(a.say("two").ID)
		a.untilFinal(a.say("three").ID)
		if got := a.reads("Eve"); got > next.Index {
			t.Errorf("Eve has read up to %d", got)
		}
	})
}

func TestTypingIndicatorIsShownToOthersUntilMessageIsSent(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b := nodes[0], nodes[1]
		if err := a.Typing(t.Context(), lobby); err != nil { // nobody yet
			t.Fatal(err)
		}
		called(map[*rig]string{a: "Ana"})
		for range 3 {
			if err := a.Typing(t.Context(), lobby); err != nil {
				t.Fatal(err)
			}
		}
		b.until("Ana is writing", func() bool {
			w := b.state(lobby).Typing
			return len(w) == 1 && w[0].Name == "Ana"
		})
		if w := a.state(lobby).Typing; len(w) != 0 {
			t.Errorf("Ana sees herself writing: %+v", w)
		}
		a.say("done")
		b.until("she has written", func() bool { return len(b.state(lobby).Typing) == 0 })
	})
}

func TestRoomReportsUnreadAndDeliveryCounts(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2", "n3")
		a, b := nodes[0], nodes[1]
		called(map[*rig]string{b: "Bea"})
		id := a.say("one").ID
		a.until("all have it", func() bool {
			m := a.history()[0]
			return m.Mine && m.Received == 3
		})
		b.untilFinal(id)
		if m := b.untilShown(id); m.Received != 0 {
			t.Errorf("another's message was received by %d", m.Received)
		}
		b.say("an own word")
		two := a.say("two").ID
		b.untilFinal(two)
		for i, m := range []chat.Message{b.untilShown(id), b.untilShown(two)} { // lines of people who joined, and own messages, are not counted
			if got := b.state(lobby); got.FirstUnread != m.ID || got.Unread != 2-i {
				t.Errorf("%d are unread, the first %s; want %d, %s", got.Unread, got.FirstUnread, 2-i, m.ID)
			}
			b.markRead(m)
		}
		if got := b.state(lobby); got.FirstUnread != "" {
			t.Errorf("all is read but %s", got.FirstUnread)
		}
		nodes[2].stop()
		a.until("one is missed", func() bool { return a.state(lobby).Online == 2 })
		if m := a.history()[0]; m.Received != 3 {
			t.Errorf("who has gone does not have it any more: %d", m.Received)
		}
	})
}

func TestInfoReportsAuthorParentsReadersAndHolders(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b := nodes[0], nodes[1]
		called(map[*rig]string{a: "Ana", b: "Bea"})
		a.untilShown(b.say("hello").ID)
		first := a.say("the first").ID
		b.untilShown(first)
		id := b.say("the second").ID
		m := a.untilFinal(id)
		b.untilFinal(id)
		a.markRead(m)
		b.untilReads("Ana", m.Index)
		info := must(b.Info(t.Context(), lobby, id))(t)
		if info.Message.ID != id || !info.Signed || info.Seq == 0 || info.Author.Name != "n2" || info.Author.Fingerprint != b.device().Fingerprint() {
			t.Errorf("%+v", info)
		}
		if !slices.ContainsFunc(info.Parents, func(p chat.Parent) bool { return p.ID == first && p.Text == "the first" && p.Name == "Ana" }) {
			t.Errorf("parents: %+v", info.Parents)
		}
		if since := time.Since(info.Arrived); since < 0 || since > patience {
			t.Errorf("arrived %s", info.Arrived)
		}
		if len(info.Readers) != 1 || info.Readers[0].Name != "Ana" {
			t.Errorf("read by %+v", info.Readers)
		}
		b.until("both hold it", func() bool {
			info := must(b.Info(t.Context(), lobby, id))(t)
			return slices.Equal(info.Holders, []string{"Ana", "Bea"}) && len(info.Missing) == 0
		})
		_, err := b.Info(t.Context(), lobby, "nonsense")
		wantCode(t, err, chat.CodeNotFound)
	})
}

func TestPageQueryStartsAtGivenTimestamp(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a := start(t, loopback(t, "n1"))
		a.create(lobby)
		ids := a.sayMany("m", 3)
		a.until("all is final", func() bool { r := a.state(lobby); return r.Total > 3 && r.FinalIndex == r.Total })
		all := a.lines()
		page := must(a.Page(t.Context(), chat.PageQuery{Room: lobby, At: all[1].Time}))(t)
		if len(page.Messages) == 0 || page.Messages[0].Time.Before(all[1].Time) || page.Older && page.Messages[0].ID == all[0].ID {
			t.Errorf("it begins with %+v", page.Messages)
		}
		if page = must(a.Page(t.Context(), chat.PageQuery{Room: lobby, At: time.Now().Add(time.Hour)}))(t); len(page.Messages) != 0 || !page.Older {
			t.Errorf("in an hour %d of %d", len(page.Messages), len(ids))
		}
	})
}

func TestCreatorCanRenameRoomAndOrdinaryMemberCannot(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b := nodes[0], nodes[1]
		room := a.state(lobby).ID
		wantCode(t, b.RenameRoom(t.Context(), lobby, "theirs"), chat.CodeForbidden)
		wantCode(t, a.RenameRoom(t.Context(), lobby, "\x00"), chat.CodeInvalid)
		if err := a.RenameRoom(t.Context(), room, "foyer"); err != nil {
			t.Fatal(err)
		}
		for _, r := range nodes {
			r.until("it has the name", func() bool { return r.state(room).Name == "foyer" })
		}
		page := must(b.Page(t.Context(), chat.PageQuery{Room: "foyer"}))(t)
		i := slices.IndexFunc(page.Messages, func(m chat.Message) bool { return m.Kind == chat.KindTitle })
		if i < 0 || page.Messages[i].Change.New != "foyer" {
			t.Errorf("lines: %+v", page.Messages)
		}
		b.stop()
		b = b.again()
		if got := b.state(room).Name; got != "foyer" {
			t.Errorf("after a restart it is called %q", got)
		}
		d := start(t, loopback(t, "n3"))
		link := must(a.Invite(t.Context(), chat.InviteOptions{Room: room}))(t)
		must(d.JoinRoom(t.Context(), link))(t)
		d.untilState(room, chat.Joined)
		d.until("a newcomer has the name", func() bool { return d.state(room).Name == "foyer" })

		// A member's own pen does not write it either.
		err := b.inner().WriteAndWait(t.Context(), replica.PlainEntry(ordering.LineTitle, ordering.Title{Name: "mine"}.Encode(), nil))
		if refusal, ok := errors.AsType[*ordering.Refusal](err); !ok || refusal.Reason != ordering.NotAllowed {
			t.Errorf("another member renames it: %v", err)
		}
	})
}

func TestStatusReportsLinksAndLeaderChanges(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2", "n3")
		a := nodes[0]
		a.until("all links are known", func() bool {
			links := a.status().Links
			return slices.EqualFunc(links, [][2]string{{"n1", "n2"}, {"n1", "n3"}, {"n2", "n3"}}, func(l chat.Link, want [2]string) bool {
				return l.A == want[0] && l.B == want[1]
			})
		})
		turns := a.status().Turns
		if len(turns) == 0 || turns[0].Time.IsZero() || !slices.ContainsFunc(turns, func(x chat.LeaderChange) bool { return x.Type == chat.EventLeader && x.Leader == "n1" }) {
			t.Errorf("turns: %+v", turns)
		}
	})
}

func TestChangesStreamIsQuietWhenIdleAndFiresOnMarkRead(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		r := start(t, loopback(t, "n1"))
		r.create(lobby)
		r.untilShown(r.say("all is said").ID)
		changes := r.Changes(t.Context())
		r.untilQuiet(changes)
		page := must(r.Page(t.Context(), chat.PageQuery{Room: lobby}))(t)
		if err := r.MarkRead(t.Context(), lobby, page.Messages[len(page.Messages)-1].Position); err != nil {
			t.Fatal(err)
		}
		if _, ok := within(changes); !ok {
			t.Error("nobody is told that a room was read")
		}
	})
}

// untilQuiet waits until all that was said has settled, and nothing is told any more.
func (r *rig) untilQuiet(changes <-chan chat.Changes) {
	r.t.Helper()
	deadline := time.Now().Add(patience)
	for quiet := false; !quiet; {
		if time.Now().After(deadline) {
			r.t.Fatal("people are told of changes all the time")
		}
		select {
		case <-changes:
		default:
		}
		quiet = inRoom(r, func(room *replica.Room) bool {
			for range 20 {
				room.Probe().Flush()
			}
			return len(changes) == 0
		})
	}
}

func TestChangeNotificationNamesAffectedRoomAndPosition(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b := nodes[0], nodes[1]
		if err := b.SetUsername(t.Context(), "Bea"); err != nil {
			t.Fatal(err)
		}
		a.untilShown(b.say("the first words").ID)
		a.until("all is final", func() bool { return a.state(lobby).Last.State == chat.Final })
		a.create("elsewhere")
		changes := a.Changes(t.Context())
		a.untilQuiet(changes)
		room := a.state(lobby)
		next := func() (c chat.Changes) { // but what concerns Status alone
			for ok := true; ok && reflect.DeepEqual(c, chat.Changes{}); {
				c, ok = within(changes)
			}
			return c
		}

		if err := b.Typing(t.Context(), lobby); err != nil {
			t.Fatal(err)
		}
		c := next()
		if from, ok := c.Rooms[room.ID]; !ok || from != "" || len(c.Rooms) != 1 || c.Node || c.All || len(a.state(lobby).Typing) == 0 {
			t.Errorf("Bea is writing, and told is %+v", c)
		}

		b.say("more")
		c = next()
		if from := c.Rooms[room.ID]; from <= room.Last.Position || len(c.Rooms) != 1 || c.Node || c.All {
			t.Errorf("there is a message after %s, and told is %+v", room.Last.Position, c)
		}
	})
}

func BenchmarkView(b *testing.B) {
	r := start(b, loopback(b, "n1"))
	r.create(lobby)
	if err := r.SetUsername(b.Context(), "Ana"); err != nil {
		b.Fatal(err)
	}
	r.sayMany("m", 500)
	for b.Loop() {
		if _, err := r.View(b.Context()); err != nil {
			b.Fatal(err)
		}
	}
}

// Ana uses two nodes from elsewhere, with one key.
func TestGuestUsingSameKeyOnTwoNodesHasOneIdentity(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2", "n3")
		a, b, c := nodes[0], nodes[1], nodes[2]
		key := must(a.people.GuestKey(t.Context(), "Ana", [32]byte{}))(t)
		must(b.people.GuestKey(t.Context(), "Ana", [32]byte(key.Seed())))(t)
		ana := chat.WithGuest(t.Context(), &chat.Guest{Grant: chat.Grant{Username: "Ana", Owner: true}, Key: key})
		id := must(a.Send(ana, chat.Draft{Room: lobby, Text: "from afar"}))(t).ID
		if m := b.untilShown(id); !m.Mine || m.Received < 2 {
			t.Errorf("at the other node her message is %+v", m)
		}
		m := b.untilFinal(id)
		if err := errors.Join(b.MarkRead(ana, lobby, m.Position), b.Typing(ana, lobby)); err != nil {
			t.Fatal(err)
		}
		c.untilReads("Ana", m.Index)
		c.until("Ana is writing", func() bool {
			w := c.state(lobby).Typing
			return len(w) == 1 && w[0].Name == "Ana"
		})
	})
}

func TestJoinLineOfSecondUserOnDeviceNamesItsOwner(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		called(map[*rig]string{nodes[0]: "Ana", nodes[1]: "Bob"})
		introduced(nodes...)
		said := must(nodes[0].Send(t.Context(), chat.Draft{Room: lobby, Username: "Eva", Text: "a second name"}))(t)
		want := []chat.Change{{Who: "Ana"}, {Who: "Bob"}, {Who: "Eva", At: "Ana"}}
		for _, r := range nodes {
			r.untilShown(said.ID)
			var got []chat.Change
			for _, m := range r.lines() {
				if m.Kind == chat.KindJoined {
					got = append(got, m.Change)
				}
			}
			slices.SortFunc(got, func(a, b chat.Change) int { return strings.Compare(a.Who, b.Who) })
			if !slices.Equal(got, want) {
				t.Errorf("%s reads %+v", r.NodeID(), got)
			}
		}
	})
}
