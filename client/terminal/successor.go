package terminal

import (
	"context"

	"tertulia/chat"
)

// A room is replaced by a successor in two cases. The user may follow a group that is continued. And if two people request a direct
// conversation with each other at the same time, the node discards one of the two rooms, and reposts its messages in the other.

// awaitFollowing sets l.successor once the user has followed a group to its successor, and the node has joined that room.
func (l *listener) awaitFollowing(ctx context.Context, group chat.Room) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	successor := ""
	for c := range l.node.Changes(ctx) {
		if c.All {
			room, _ := l.node.Room(ctx, group.ID) // on error, the next change retries
			successor = room.Successor
		}
		if successor == "" {
			continue
		}
		if next, err := l.node.Room(ctx, successor); err == nil && next.State == chat.Joined {
			l.replace(ctx, group, &next)
			return
		}
	}
}

// replace sets l.successor, unless the listener has left room meanwhile.
func (l *listener) replace(ctx context.Context, room chat.Room, successor *chat.Room) {
	l.post(ctx, func() {
		if l.room.ID == room.ID {
			l.successor = successor
		}
	})
}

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
			l.replace(ctx, room, next)
			return
		}
	}
}

// enterSuccessor switches to the room that replaced the current one, if any, once no lines are in flight.
func (s *session) enterSuccessor() {
	if s.listener.successor == nil || len(s.sending) > 0 {
		return
	}
	areReposted := s.listener.successor.Kind == chat.Direct
	for _, l := range s.own.inOrder() {
		if areReposted && l.room.ID == s.listener.room.ID {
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
