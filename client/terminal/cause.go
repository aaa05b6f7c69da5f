package terminal

import (
	"context"
	"slices"

	"tertulia/chat"
)

// CauseWords says in one line why a room does not get on, and what to do. warnings are those of a chat.View. It is ""
// if they name no cause.
func CauseWords(room chat.Room, warnings []chat.Warning) string {
	i := slices.IndexFunc(warnings, func(w chat.Warning) bool {
		return w.Kind == chat.WarnNoNetwork || w.RoomID == room.ID || w.RoomID == "" && room.State == chat.Joined
	})
	if i < 0 {
		return ""
	}
	message, hint := WarningWords(warnings[i])
	return message + " " + hint
}

// stuck finds out why no other member gets the messages that a person types.
type stuck struct {
	newest *item  // that was typed in this room and sent to the node
	asking bool   // the node will be asked
	again  bool   // something has changed since then
	told   string // the cause that was said, until a message arrives
}

// explainLater says why the newest own message waits, if it still does after stallAfter. It is called after each change.
func (s *session) explainLater() {
	k := &s.stuck
	if k.newest == nil || k.newest.progress != ownStored {
		s.unstuck()
		return
	}
	if k.again = k.asking; k.asking {
		return
	}
	k.asking = true
	waits, id := k.newest, s.room.ID
	s.spawn(func() {
		wait(s.ctx, stallAfter)
		cause := s.askCause(id)
		s.post(s.ctx, func() {
			k.asking = false
			switch {
			case waits.progress != ownStored || id != s.room.ID:
				s.unstuck()
			case cause != "" && cause != k.told:
				k.told = cause
				s.print.status(cause)
			}
			if k.again {
				s.explainLater()
			}
		})
	})
}

// unstuck takes back the cause that was said.
func (s *session) unstuck() {
	k := &s.stuck
	if k.told != "" && k.newest != nil && (k.newest.progress == ownReceived || k.newest.progress == ownRead) {
		s.print.status("Your messages arrive again.")
	}
	k.told = ""
}

// askCause returns why nobody gets the messages of a room, "" if the node does not know or does not answer.
func (s *session) askCause(id string) string {
	ctx, cancel := context.WithTimeout(s.ctx, stallAfter)
	defer cancel()
	room, err := s.node.Room(ctx, id)
	if err != nil || room.Kind == chat.Notes {
		return ""
	}
	view, _ := s.node.View(ctx)
	cause := CauseWords(room, view.Warnings)
	switch reason := room.Waiting.Reason; {
	case reason == chat.WaitAlone, cause == "" && reason == chat.WaitNobody:
		return WaitingWords(id, room.Waiting)
	case cause == "" && reason == "" && room.Private() && room.Online <= 1:
		return WaitingWords(id, chat.Waiting{Reason: chat.WaitNobody})
	}
	return cause
}
