package terminal

import (
	"context"
	"slices"

	"tertulia/chat"
	"tertulia/client"
	"tertulia/internal/remote/sendretry"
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
	*loop
	node  *client.Client
	print *Printer

	room   string // its id
	newest *item  // that was typed in this room and sent to the node
	asking bool   // the node will be asked
	again  bool   // something has changed since then
	told   string // the cause that was said, until a message arrives
}

// explainLater says why the newest own message waits, if it still does after stallAfter. It is called after each change.
func (k *stuck) explainLater() {
	if k.newest == nil || k.newest.progress != ownStored {
		k.unstuck()
		return
	}
	if k.again = k.asking; k.asking {
		return
	}
	k.asking = true
	waits, id := k.newest, k.room
	k.spawn(func() {
		sendretry.Wait(k.ctx, stallAfter)
		cause := k.askCause(id)
		k.post(k.ctx, func() {
			k.asking = false
			switch {
			case waits.progress != ownStored || id != k.room:
				k.unstuck()
			case cause != "" && cause != k.told:
				k.told = cause
				k.print.status(cause)
			}
			if k.again {
				k.explainLater()
			}
		})
	})
}

// unstuck takes back the cause that was said.
func (k *stuck) unstuck() {
	if k.told != "" && k.newest != nil && (k.newest.progress == ownReceived || k.newest.progress == ownRead) {
		k.print.status("Your messages arrive again.")
	}
	k.told = ""
}

// askCause returns why nobody gets the messages of a room, "" if the node does not know or does not answer.
func (k *stuck) askCause(id string) string {
	ctx, cancel := context.WithTimeout(k.ctx, stallAfter)
	defer cancel()
	room, err := k.node.Room(ctx, id)
	if err != nil || room.Kind == chat.Notes || hasPhones(&room) {
		return ""
	}
	view, _ := k.node.View(ctx)
	cause := CauseWords(room, view.Warnings)
	switch reason := room.Waiting.Reason; {
	case reason == chat.WaitAlone, cause == "" && reason == chat.WaitNobody:
		return WaitingWords(id, room.Waiting)
	case cause == "" && reason == "" && room.Private() && room.Online <= 1:
		return WaitingWords(id, chat.Waiting{Reason: chat.WaitNobody})
	}
	return cause
}
