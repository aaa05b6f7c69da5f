package schema

import (
	"time"

	"tertulia/chat"
)

// ErrNoTimers is the error of a node that does not implement [chat.Timers].
var ErrNoTimers = chat.Errorf(chat.CodeInvalid, "This node does not support disappearing messages.").
	WithHint("Update Tertulia on the node's computer.")

// TimerSeconds converts a timer that [chat.CheckTimer] accepts to its form in the schema.
func TimerSeconds(d time.Duration) uint32 {
	return uint32(d / time.Second)
}
