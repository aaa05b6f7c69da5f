package present

import (
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/testing/fakenode"
)

func TestPinnedRoomsSortFirstAndNextRoomFollowsListOrder(t *testing.T) {
	listed, archived := Arrange([]chat.Room{
		{ID: "a"}, {ID: "b", Name: "B", Unread: 3, Settings: chat.RoomSettings{Archived: true}}, {ID: "c", Settings: chat.RoomSettings{Pinned: true}},
		{ID: "d", Settings: chat.RoomSettings{MarkedUnread: true}}, {ID: "e", Name: "E", Settings: chat.RoomSettings{Archived: true, Pinned: true}},
	})
	if names, unread := ArchiveLine(archived); names != "E, B" || unread != 1 {
		t.Errorf("the row says %q and %d", names, unread)
	}
	every := func(*chat.Room) bool { return true }
	for _, c := range []struct {
		open   string
		by     int
		wanted func(*chat.Room) bool
		next   string
	}{{"c", 1, every, "a"}, {"d", 1, every, "c"}, {"c", -1, every, "d"}, {"b", 1, every, "c"}, {"b", -1, every, "d"}, {"c", 1, IsUnread, "d"}, {"d", 1, IsUnread, ""}} {
		if got := NextRoom(listed, c.open, c.by, c.wanted); got != c.next {
			t.Errorf("%d from %s is %q, want %q", c.by, c.open, got, c.next)
		}
	}
}

func TestConcurrentSettingsChangesDoNotOverwriteEachOther(t *testing.T) {
	n := fakenode.New()
	fakenode.Lobby(n, 0)
	calls, run := handCalls(t)
	s, done := &Settings{Calls: calls, Node: n}, func(err error) {
		if err != nil {
			t.Error(err)
		}
	}
	s.Change("lobby", func(s *chat.RoomSettings) { s.Pinned = true }, done)
	s.Change("lobby", func(s *chat.RoomSettings) { s.KeepDays = 7 }, done)
	if len(calls.actions) != 1 {
		t.Errorf("%d changes are under way at once", len(calls.actions))
	}
	n.State.Rooms[0].Settings.MarkedUnread = true // by another client
	if run(); n.State.Rooms[0].Settings != (chat.RoomSettings{Pinned: true, KeepDays: 7, MarkedUnread: true}) {
		t.Errorf("the settings are %+v", n.State.Rooms[0].Settings)
	}
}

func TestRoomMovesUpInListAfterPartitionMerge(t *testing.T) {
	now := time.Now()
	listed, _ := Arrange([]chat.Room{
		{ID: "recent", Last: &chat.Message{Time: now.Add(-time.Minute)}},
		{ID: "merged", Last: &chat.Message{Time: now.Add(-time.Hour)}, Merges: []chat.Merge{{To: now}}},
	})
	if first := &listed[0]; first.ID != "merged" || !activeAt(first).Equal(now) {
		t.Errorf("the first room is %s, active at %s", first.ID, activeAt(first))
	}
}
