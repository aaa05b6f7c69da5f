package terminal

import (
	"context"

	"tertulia/chat"
)

// When two people ask each other at once, the node gives up one of the two rooms, and says its messages in the other.

// awaitSuccessor notes the room that takes the place of a direct one, if that happens before the other person answers.
func (l *listener) awaitSuccessor(ctx context.Context, room chat.Room) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	changes := l.node.Changes(ctx)
	for open := true; open; _, open = <-changes {
		rooms, _ := l.node.Rooms(ctx) // after an error the next change asks again
		var next *chat.Room
		gone := true
		for _, r := range rooms {
			switch {
			case r.ID == room.ID && r.Members > 1 && r.Waiting.Reason == "":
				return
			case r.ID == room.ID:
				gone = false
			case r.Kind == chat.Direct && r.With.ID == room.With.ID && r.State == chat.Joined && r.Waiting.Reason != chat.WaitOver:
				next = &r
			}
		}
		if gone && next != nil {
			l.post(ctx, func() {
				if l.room.ID == room.ID {
					l.successor = next
				}
			})
			return
		}
	}
}

// moveOn enters the successor, once the node has answered for all lines that it was given.
func (s *session) moveOn() {
	if s.listener.successor == nil || len(s.sending) > 0 {
		return
	}
	for _, l := range s.own.inOrder() {
		if l.room.ID == s.listener.room.ID {
			delete(s.own.lines, ownKey{l.room.ID, l.clientID})
			l.room = *s.listener.successor
			s.own.lines[ownKey{l.room.ID, l.clientID}] = l
		}
	}
	s.awaited = ""
	s.listener.enter(*s.listener.successor, s.console == nil || s.cfg.Replay, 1) // all of it is new; a pane shows it anyway
}
