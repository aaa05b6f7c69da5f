package terminal

import (
	"context"
	"slices"

	"tertulia/chat"
	"tertulia/client"
	"tertulia/internal/remote/sendretry"
)

// warningsWithoutDelay lists the warnings of a chat.View that do not explain a delayed message.
var warningsWithoutDelay = []chat.WarningKind{
	chat.WarnTwin, // it is printed when it is found
	chat.WarnUndelivered,
	chat.WarnEditUndelivered,
	chat.WarnStray,
	chat.WarnReinstated,
	chat.WarnRemovedAgain,
	chat.WarnUninvited,
	chat.WarnVoidAdmission,
	chat.WarnLateRefusal,
	chat.WarnLeftBehind,
	chat.WarnMissedSettings,
	chat.WarnMissedMembers,
	chat.WarnLeftOutGuests,
	chat.WarnLostMailbox,
	chat.WarnRemovedCreator,
	chat.WarnInviteEnded,
	chat.WarnReordered,
	chat.WarnGuestOutOfReach,
	chat.WarnNeedsMailbox,
}

// CauseWords returns one line that explains why a room is stalled and what to do, based on the warnings of a
// chat.View. It returns "" if no warning applies.
func CauseWords(room chat.Room, warnings []chat.Warning) string {
	i := slices.IndexFunc(warnings, func(w chat.Warning) bool {
		if slices.Contains(warningsWithoutDelay, w.Kind) {
			return false
		}
		coversJoinedRoom := w.RoomID == "" && room.State == chat.Joined
		return w.Kind == chat.WarnNoNetwork || w.RoomID == room.ID || coversJoinedRoom
	})
	if i < 0 {
		return ""
	}
	message, hint := WarningWords(warnings[i])
	return message + " " + hint
}

// deliveryMonitor explains to the user why their messages reach no other member.
type deliveryMonitor struct {
	*loop
	node  *client.Client
	print *Printer

	room      string // room id
	newest    *item  // last message typed in this room and sent to the node
	asking    bool   // a query to the node is scheduled or running
	again     bool   // something changed meanwhile, so query again
	lastCause string // cause last printed; cleared once a message is delivered
}

// explainLater prints why the user's last message is undelivered, if it still is after stallAfter. It is
// called after every change.
func (k *deliveryMonitor) explainLater() {
	if k.newest == nil || k.newest.progress != ownStored {
		k.unstuck()
		return
	}
	k.again = k.asking
	if k.asking {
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
			case cause != "" && cause != k.lastCause:
				k.lastCause = cause
				k.print.status(cause)
			}
			if k.again {
				k.explainLater()
			}
		})
	})
}

// unstuck clears the reported cause and, if delivery has resumed, prints a notice.
func (k *deliveryMonitor) unstuck() {
	delivered := k.newest != nil && (k.newest.progress == ownReceived || k.newest.progress == ownRead)
	if k.lastCause != "" && delivered {
		k.print.status("Your messages have been delivered.")
	}
	k.lastCause = ""
}

// askCause asks the node why a room's messages are undelivered. It returns "" if the cause is unknown or the
// call fails.
func (k *deliveryMonitor) askCause(id string) string {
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
