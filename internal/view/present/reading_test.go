package present

import (
	"context"
	"slices"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/testing/fakenode"
)

func TestASystemLineGetsNoUnreadDivider(t *testing.T) {
	all := []chat.Message{{ID: "read", Kind: chat.KindText, Arrival: 1}, {ID: "join", Kind: chat.KindJoined, Arrival: 2}, {ID: "new", Kind: chat.KindText, Arrival: 3}}
	var r readState
	r.open(all[:1], "")
	for i, want := range []string{"", "", "new"} {
		if r.miss(all[:i+1]); r.firstUnread(all[:i+1]) != want {
			t.Errorf("the divider is above %q, want %q", r.firstUnread(all[:i+1]), want)
		}
	}
}

// insertOlder adds an unread message of a computer that was away to a room, before the message at index i.
func insertOlder(n *fakenode.Node, room string, i int) chat.Message {
	all := n.Messages[room]
	m := fakenode.Message(len(all), "Dan")
	m.Position = all[i-1].Position + "00"
	n.Messages[room] = slices.Insert(slices.Clone(all), i, m)
	n.ChangeRoom(room, func(r *chat.Room) { r.Unread, r.FirstUnread = 1, m.ID })
	return m
}

// watchEnd returns a session whose user is looking at the end of the room "a".
func watchEnd(t *testing.T) (*fakenode.Node, *Session) {
	n := fakenode.New()
	fakenode.TwoRooms(n)
	s, _, _ := earLoop(n)
	s.feed.room = ""
	s.OpenFirst("a", Place{})
	s.SetSeen(true)
	s.Load(t.Context())
	s.Follow("a")
	return n, s
}

func TestOlderMessageIsMarkedAsReadOnlyOnceItWasVisible(t *testing.T) {
	const visible = 5
	for name, c := range map[string]struct {
		fromEnd int
		isSeen  bool
	}{"on the screen": {2, true}, "pushed off the screen": {visible, false}, "above the screen": {20, false}, "above the loaded messages": {300, false}} {
		t.Run(name, func(t *testing.T) {
			n, s := watchEnd(t)
			look := func(messages []chat.Message) {
				var ids []string
				for _, m := range messages {
					ids = append(ids, m.ID)
				}
				s.SetInView("a", ids)
				s.publish(t.Context())
			}
			end := len(n.Messages["a"])
			look(n.Messages["a"][end-visible:])

			older := insertOlder(n, "a", end-c.fromEnd)
			s.Load(t.Context())
			isMarked := func() bool { return s.read.reported.arrival >= older.Arrival }
			if isMarked() {
				t.Fatal("the message is marked as read before the front end has drawn it")
			}
			if look(n.Messages["a"][end+1-visible:]); isMarked() {
				t.Fatal("the message is marked as read while the next batch may push it off the screen")
			}
			later := s.Now().Add(minLateShown)
			s.Now = func() time.Time { return later }
			look(n.Messages["a"][end+1-visible:])
			if isMarked() != c.isSeen || s.latest.Load().Skipped == c.isSeen {
				t.Fatalf("marked as read: %t; skipped: %t", isMarked(), s.latest.Load().Skipped)
			}
			if err := s.serve(t.Context(), request{kind: reqUnread}); err != nil {
				t.Fatal(err)
			}
			look([]chat.Message{older})
			if !isMarked() {
				t.Error("the message is not marked as read after it was visible")
			}
		})
	}
}

func TestOlderTentativeMessageStaysUnreadUntilTheFinalOrderCanHaveMovedIt(t *testing.T) {
	n, s := watchEnd(t)
	end := len(n.Messages["a"])
	older := insertOlder(n, "a", end-1)
	n.Messages["a"][end-1].Time = s.Now().Add(-time.Hour)
	last := n.Messages["a"][end].ID
	s.SetInView("a", []string{last})
	s.Load(t.Context())
	s.SetInView("a", []string{older.ID, last})
	inserted := s.Now()
	for _, shown := range []time.Duration{2500 * time.Millisecond, minLateTentativeShown} {
		s.Now = func() time.Time { return inserted.Add(shown) }
		s.publish(t.Context())
		if isRead := s.read.reported.arrival >= older.Arrival; isRead != (shown == minLateTentativeShown) {
			t.Errorf("read after %s: %t", shown, isRead)
		}
	}
}

func TestBacklogBelowATentativeMessageStaysUnreadUntilTheFinalOrderCanHaveMovedIt(t *testing.T) {
	n, s := watchEnd(t)
	end := len(n.Messages["a"])
	n.Messages["a"][end-1].State = chat.Tentative
	n.Messages["a"][end-1].Mine = true
	brought := fakenode.Message(end, "Dan")
	brought.State, brought.Time = chat.Tentative, s.Now().Add(-time.Hour)
	n.Messages["a"] = append(n.Messages["a"], brought)
	n.ChangeRoom("a", func(r *chat.Room) { r.Unread, r.FirstUnread, r.Last = 1, brought.ID, &brought })
	s.Load(t.Context())
	s.SetInView("a", []string{n.Messages["a"][end-1].ID, brought.ID})
	arrived := s.Now()
	for _, shown := range []time.Duration{2500 * time.Millisecond, minLateTentativeShown} {
		s.Now = func() time.Time { return arrived.Add(shown) }
		s.publish(t.Context())
		if isRead := s.read.reported.arrival >= brought.Arrival; isRead != (shown == minLateTentativeShown) {
			t.Errorf("read after %s: %t", shown, isRead)
		}
	}
}

func TestOlderTentativeMessageIsNotReadTheMomentThatTheRoomOpens(t *testing.T) {
	n := fakenode.New()
	fakenode.TwoRooms(n)
	older := insertOlder(n, "a", len(n.Messages["a"])-1)
	s, _, clock := earLoop(n)
	*clock = fakenode.Start.AddDate(0, 0, 7)
	s.feed.room = ""
	s.OpenFirst("a", Place{})
	s.SetSeen(true)
	s.Load(t.Context())
	s.SetInView("a", []string{older.ID})
	for _, wantRead := range []bool{false, true} {
		s.publish(t.Context())
		if isRead := s.read.reported.arrival >= older.Arrival; isRead != wantRead {
			t.Errorf("read: %t, want %t", isRead, wantRead)
		}
		*clock = clock.Add(minLateShown)
	}
}

func TestPageThatReportsNoRowsLeavesAnOlderMessageUnread(t *testing.T) {
	n, s := watchEnd(t)
	s.Now = func() time.Time { return fakenode.Start.AddDate(0, 0, 7) }
	s.SetInView("a", nil)
	s.publish(t.Context())
	older := insertOlder(n, "a", len(n.Messages["a"])-1) // the last message may fill the screen
	s.Load(t.Context())
	if s.read.reported.arrival >= older.Arrival || !s.latest.Load().Skipped {
		t.Fatal("the message is marked as read")
	}
	for _, visible := range [][]string{{older.ID}, nil} { // the page reports its rows only while Skipped is set
		s.SetInView("a", visible)
		s.publish(t.Context())
		if s.latest.Load().Skipped {
			t.Fatalf("the message still counts as skipped with the rows %q", visible)
		}
	}
	later := s.Now().Add(minLateTentativeShown)
	s.Now = func() time.Time { return later }
	s.publish(t.Context())
	if s.read.reported.arrival < older.Arrival {
		t.Error("the message is not marked as read after it was visible")
	}
}

func TestVisibleMessagesMayChangeTheirOrder(t *testing.T) {
	n, s := watchEnd(t)
	all := n.Messages["a"]
	end := len(all)
	s.SetInView("a", []string{all[end-1].ID, all[end-5].ID}) // as they were shown before they became final
	insertOlder(n, "a", end-20)
	s.Load(t.Context())
	if !s.latest.Load().Skipped {
		t.Error("the message above the screen is not skipped")
	}
}

func TestListStopsAtTheFirstMessageOfABacklog(t *testing.T) {
	for age, stops := range map[time.Duration]bool{time.Second: false, time.Hour: true} {
		n, s := watchEnd(t)
		end := len(n.Messages["a"])
		for i := range 17 {
			m := fakenode.Message(end+i, "Dan")
			m.Time = s.Now().Add(-age)
			n.Messages["a"] = append(n.Messages["a"], m)
		}
		first := n.Messages["a"][end]
		n.ChangeRoom("a", func(r *chat.Room) { r.Unread, r.FirstUnread = 17, first.ID })
		s.Load(t.Context())
		isAtFirst := s.scrollTarget == ScrollTarget{Kind: ScrollToUnread, Key: first.ID}
		if isMarked := s.read.reported.arrival >= first.Arrival; isAtFirst != stops || isMarked == stops {
			t.Errorf("messages that are %v old: the list stops: %t; they are marked as read: %t", age, isAtFirst, isMarked)
		}
	}
}

func TestListStopsAtTheFirstMessageOfABacklogThatArrivesInBatches(t *testing.T) {
	for name, c := range map[string]struct {
		pause   time.Duration
		visible int
		stops   bool
	}{
		"one batch follows another": {time.Second, 5, true},
		"after a long pause":        {time.Minute, 5, false},
		"the user has scrolled on":  {time.Second, 1, false},
	} {
		t.Run(name, func(t *testing.T) {
			n, s := watchEnd(t)
			now := s.Now()
			s.Now = func() time.Time { return now }
			end := len(n.Messages["a"])
			for range 2 {
				now = now.Add(c.pause)
				all := n.Messages["a"]
				var visible []string
				for _, m := range all[len(all)-c.visible:] {
					visible = append(visible, m.ID)
				}
				s.SetInView("a", visible)
				for i := range 2 {
					m := fakenode.Message(len(all)+i, "Dan")
					m.Time = now.Add(-time.Hour)
					n.Messages["a"] = append(n.Messages["a"], m)
				}
				n.ChangeRoom("a", func(r *chat.Room) { r.Unread, r.FirstUnread = 2, n.Messages["a"][len(all)].ID })
				s.Load(t.Context())
			}
			first := n.Messages["a"][end].ID
			if stops := s.scrollTarget == (ScrollTarget{Kind: ScrollToUnread, Key: first}); stops != c.stops {
				t.Errorf("the list goes to %+v; the backlog begins with %s", s.scrollTarget, first)
			}
		})
	}
}

func TestOlderMessageFarAboveTheNewestCausesANotification(t *testing.T) {
	n := fakenode.New()
	fakenode.TwoRooms(n)
	s, notes, _ := earLoop(n)
	s.feed.room = "b"
	s.view, _ = n.View(t.Context())
	s.sendNotifications(t.Context())
	insertOlder(n, "a", 100)
	s.view, _ = n.View(t.Context())
	s.sendNotifications(t.Context())
	if len(*notes) != 1 || (*notes)[0].Room != "a" {
		t.Errorf("the notifications are %v", *notes)
	}
}

func TestDividerGoesOnlyIfItsMessagesWereReadOnAnotherDevice(t *testing.T) {
	all := []chat.Message{{ID: "read", Kind: chat.KindText, Arrival: 1}, {ID: "new", Kind: chat.KindText, Arrival: 2}}
	for readHere, want := range map[uint64]string{1: "", 2: "new"} {
		var r readState
		r.open(all[:1], "")
		r.miss(all)
		r.reported.arrival = readHere
		r.readElsewhere(all)
		if r.miss(all); r.firstUnread(all) != want {
			t.Errorf("read here up to %d: the divider is above %q, want %q", readHere, r.firstUnread(all), want)
		}
	}
}

func TestDividerMovesPastTheMessagesThatWereReadOnAnotherDevice(t *testing.T) {
	var all []chat.Message
	for i, id := range []string{"old", "first", "second"} {
		all = append(all, chat.Message{ID: id, Kind: chat.KindText, Arrival: uint64(i + 1)})
	}
	for readHere, want := range map[uint64]string{1: "second", 2: "first"} {
		var r readState
		r.open(all[:1], "")
		r.miss(all)
		r.reported.arrival = readHere
		r.readPartlyElsewhere(all, "second")
		if r.miss(all); r.firstUnread(all) != want {
			t.Errorf("read here up to %d: the divider is above %q, want %q", readHere, r.firstUnread(all), want)
		}
	}
}

func TestVisibleMessageThatBecomesUnreadIsMarkedAsRead(t *testing.T) {
	n, s := watchEnd(t)
	visible := n.Messages["a"][len(n.Messages["a"])-2:]
	s.SetInView("a", []string{visible[0].ID, visible[1].ID})
	s.publish(t.Context())

	n.ChangeRoom("a", func(r *chat.Room) { r.Unread, r.FirstUnread = 1, visible[0].ID })
	s.Load(t.Context())
	if s.read.reported.unread != visible[0].ID {
		t.Error("the read position was not sent again")
	}
}

// seeingNode records the calls of MarkSeen and MarkKnownRead.
type seeingNode struct {
	Node
	chat.CarefulReading
	seen     []string
	position string
}

func (n *seeingNode) MarkKnownRead(_ context.Context, _, position, _ string) error {
	n.position = position
	return nil
}

func (n *seeingNode) MarkSeen(_ context.Context, _ string, ids []string) error {
	n.seen = append(n.seen, ids...)
	return nil
}

func TestVisibleMessageIsReadAlthoughAnOlderOneAboveTheScreenIsNot(t *testing.T) {
	n, s := watchEnd(t)
	end := len(n.Messages["a"])
	visible := fakenode.Message(end, "Dan")
	n.Messages["a"] = append(n.Messages["a"], visible)
	s.SetInView("a", []string{visible.ID})
	seeing := &seeingNode{Node: s.node}
	s.node = seeing
	insertOlder(n, "a", end-20)
	s.Load(t.Context())
	later := s.Now().Add(minLateShown)
	s.Now = func() time.Time { return later }
	s.publish(t.Context())
	s.publish(t.Context())
	if !slices.Equal(seeing.seen, []string{visible.ID}) {
		t.Errorf("these messages are marked: %q", seeing.seen)
	}
}

func TestDividerAboveABacklogGoesWhenTheMarksOfALinkedDeviceFollow(t *testing.T) {
	n, s := watchEnd(t)
	var ids []string
	var last chat.Message
	for range minBacklog {
		last = fakenode.Message(len(n.Messages["a"]), "Dan")
		last.Time = s.Now().Add(-time.Hour)
		n.Messages["a"] = append(n.Messages["a"], last)
		ids = append(ids, last.ID)
	}
	n.ChangeRoom("a", func(r *chat.Room) { r.Unread, r.FirstUnread, r.Last = len(ids), ids[0], &last })
	s.Load(t.Context())
	s.SetInView("a", ids)
	s.publish(t.Context())
	for i, want := range []string{ids[1], ids[2], ""} {
		n.ChangeRoom("a", func(r *chat.Room) {
			r.Unread, r.FirstUnread = 0, ""
			r.ReadElsewhere.Beyond = chat.MessageSetOf(ids[i])
		})
		s.Load(t.Context())
		if id := s.read.firstUnread(s.feed.Messages); id != want {
			t.Errorf("the divider is above %q, want %q", id, want)
		}
	}
}

func TestDividerDoesNotMoveToMessagesThatWereReadHereBefore(t *testing.T) {
	inserted, old := fakenode.Message(1, "Dan"), fakenode.Message(2, "Otto")
	old.Arrival, inserted.Arrival = 10, 11
	messages := []chat.Message{fakenode.Message(0, "Dan"), inserted, old}
	for firstUnread, want := range map[string]string{"": "", old.ID: old.ID} {
		var r readState
		r.open(messages, inserted.ID)
		room := chat.Room{FirstUnread: firstUnread, ReadElsewhere: chat.Reader{Beyond: chat.MessageSetOf(inserted.ID)}}
		r.followMarks(messages, &room)
		if got := r.firstUnread(messages); got != want {
			t.Errorf("the divider is above %q, want %q", got, want)
		}
	}
}

func TestMessagesThatARefetchBringsAreReadOnlyIfTheFirstWasVisible(t *testing.T) {
	const fetched = 12
	for fitting, want := range map[int]bool{fetched: true, fetched - 1: false} {
		n, s := watchEnd(t)
		lookAtEnd := func() {
			var ids []string
			for _, m := range n.Messages["a"][len(n.Messages["a"])-fitting:] {
				ids = append(ids, m.ID)
			}
			s.SetInView("a", ids)
			s.publish(t.Context())
		}
		lookAtEnd()
		n.ChangeRoom("a", func(r *chat.Room) { r.State = chat.Joining })
		s.Load(t.Context())

		end := len(n.Messages["a"])
		for i := range fetched {
			n.Messages["a"] = append(n.Messages["a"], fakenode.Message(end+i, "Dan"))
		}
		first := n.Messages["a"][end]
		n.ChangeRoom("a", func(r *chat.Room) { r.State, r.Unread, r.FirstUnread = chat.Joined, fetched, first.ID })
		s.Load(t.Context())
		lookAtEnd()
		later := s.Now().Add(minLateShown)
		s.Now = func() time.Time { return later }
		lookAtEnd()
		if isMarked := s.read.reported.arrival >= first.Arrival; isMarked != want {
			t.Errorf("with %d messages on the screen, all are marked as read: %t", fitting, isMarked)
		}
	}
}

// scrollIntoBacklog appends ten unread messages in the given state, and shows the first of them.
func scrollIntoBacklog(t *testing.T, state chat.State) (*Session, []chat.Message) {
	n, s := watchEnd(t)
	end := len(n.Messages["a"])
	for i := range 10 {
		m := fakenode.Message(end+i, "Dan")
		m.State = state
		n.Messages["a"] = append(n.Messages["a"], m)
	}
	backlog := n.Messages["a"][end:]
	n.ChangeRoom("a", func(r *chat.Room) { r.Unread, r.FirstUnread, r.Last = 10, backlog[0].ID, &backlog[9] })
	s.Follow("")
	s.Load(t.Context())
	if err := s.serve(t.Context(), request{kind: reqUnread}); err != nil {
		t.Fatal(err)
	}
	return s, backlog
}

func TestVisibleMessageThatMovesDownDoesNotMarkThoseThatItPasses(t *testing.T) {
	s, backlog := scrollIntoBacklog(t, chat.Final)
	s.SetInView("a", []string{backlog[0].ID, backlog[1].ID, backlog[9].ID}) // as they were shown before they became final
	s.publish(t.Context())
	if got := s.read.reported.position; got != backlog[1].Position {
		t.Errorf("the room is read up to %q, want %q", got, backlog[1].Position)
	}
}

// The node may have made other messages final above a tentative one by the time that it gets a position.
func TestTentativeMessagesAboveTheEndAreMarkedByTheirIDs(t *testing.T) {
	s, backlog := scrollIntoBacklog(t, chat.Tentative)
	seeing := &seeingNode{Node: s.node}
	s.node = seeing
	s.SetInView("a", []string{backlog[0].ID, backlog[1].ID})
	s.publish(t.Context())
	if want := []string{backlog[0].ID, backlog[1].ID}; !slices.Equal(seeing.seen, want) {
		t.Errorf("these messages are marked: %q, want %q", seeing.seen, want)
	}
	if seeing.position >= backlog[0].Position {
		t.Errorf("the position %q of a tentative message is marked", seeing.position)
	}
}

// racingNode runs beforePage once, just before it returns a page.
type racingNode struct {
	Node
	beforePage func()
}

func (n *racingNode) Page(ctx context.Context, q chat.PageQuery) (chat.Page, error) {
	if f := n.beforePage; f != nil {
		n.beforePage = nil
		f()
	}
	return n.Node.Page(ctx, q)
}

func TestListStopsAtABacklogThatArrivesAfterTheRoomWasLoaded(t *testing.T) {
	n, s := watchEnd(t)
	end := len(n.Messages["a"])
	s.feed.Node = &racingNode{Node: s.node, beforePage: func() {
		for i := range 17 {
			m := fakenode.Message(end+i, "Dan")
			m.Time = s.Now().Add(-time.Hour)
			n.Messages["a"] = append(n.Messages["a"], m)
		}
		n.ChangeRoom("a", func(r *chat.Room) { r.Unread, r.FirstUnread = 17, n.Messages["a"][end].ID })
	}}
	s.Load(t.Context())
	if first := n.Messages["a"][end].ID; s.scrollTarget != (ScrollTarget{Kind: ScrollToUnread, Key: first}) {
		t.Errorf("the list goes to %+v; the backlog begins with %s", s.scrollTarget, first)
	}
}
