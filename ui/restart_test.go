package ui

import (
	"testing"

	"tertulia/chat"
	"tertulia/internal/testing/fakenode"
)

// restart opens another window with the state that this one would keep.
func (s *stage) restart(n *fakenode.Node) *stage {
	s.t.Helper()
	config := Config{Settings: stageSettings()}
	config.State = s.stateNow()
	s.stop() // the fake node signals a change to only one window
	return newStageWith(s.t, n, config)
}

func TestARefusedJoinLeavesSkippedMessagesUnread(t *testing.T) {
	for _, open := range []string{"a", "b"} {
		t.Run("pasted in "+open, func(t *testing.T) {
			n := longRooms()
			n.ChangeRoom("a", func(r *chat.Room) { r.Unread, r.FirstUnread = 994, "m/6" })
			s := newStage(t, n)
			s.goTo("m/600")
			s = s.restart(n)
			s.untilInView("m/600")
			s.visit(open)
			become := func(state chat.RoomState, unread int, first string) {
				changeNode(n, func() {
					n.ChangeRoom("a", func(r *chat.Room) { r.State, r.Unread, r.FirstUnread = state, unread, first })
				})
				s.Until(string(state), func() bool { return s.room("a").State == state })
			}
			become(chat.Joining, 0, "") // a node counts nothing as unread during a join
			s.win.entered(chat.Room{ID: "a"})
			s.Until("the room", func() bool { return s.loadedRoom() == "a" })
			become(chat.Failed, 994, "m/6")
			s.untilInView("m/600")
			if !s.win.room.Skipped.Visible() {
				t.Error("nothing leads to the unread messages")
			}
			s.visit("b")
			for _, call := range n.CallsWithPrefix("read a") {
				if call > "read a "+n.Messages["a"][100].Position {
					t.Errorf("the node was told: %s", call)
				}
			}
		})
	}
}

func TestAVisitedMentionStaysSeenOverARestart(t *testing.T) {
	n := longRooms()
	n.ChangeRoom("a", func(r *chat.Room) {
		r.Unread, r.FirstUnread, r.Mentioned, r.Mentions = 994, "m/6", true, []string{"m/600", "m/900"}
	})
	s := newStage(t, n)
	s.untilInView("m/6")
	s.win.room.ToMention()
	s.untilInView("m/600")
	s.goTo("m/300")
	s = s.restart(n)
	s.untilInView("m/300")
	if left := s.room("a").Mentions; len(left) != 1 || left[0] != "m/900" {
		t.Errorf("the unseen mentions are %q", left)
	}
}
