package terminal

import (
	"context"

	"tertulia/chat"
)

// If two people request a direct conversation with each other at the same time, two rooms result. The node
// discards one and reposts its messages in the other, the successor.

// awaitSuccessor sets l.successor if the direct room is replaced by another before the other person accepts
// it.
func (l *listener) awaitSuccessor(ctx context.Context, room chat.Room) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	changes := l.node.Changes(ctx)
	for open := true; open; _, open = <-changes {
		rooms, _ := l.node.Rooms(ctx) // on error, the next change retries
		var next *chat.Room
		gone := true
		for _, r := range rooms {
			withSamePerson := r.Kind == chat.Direct && r.With.ID == room.With.ID
			switch {
			case r.ID == room.ID && r.Members > 1 && r.Waiting.Reason == "":
				return
			case r.ID == room.ID:
				gone = false
			case withSamePerson && r.State == chat.Joined && r.Waiting.Reason != chat.WaitOver:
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

// enterSuccessor switches to the room that replaced the current one, if any, once no lines are in flight.
func (s *session) enterSuccessor() {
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
	s.cards.enter(*s.listener.successor)
	// Replay the whole room, since none of it was printed. An interactive session shows recent messages
	// anyway.
	s.listener.enter(*s.listener.successor, s.console == nil || s.cfg.Replay, 1)
}
