package chat

import (
	"context"
	"strconv"
	"time"
)

// Timers controls disappearing messages. A [Node] may implement it. The current timer is Room.Timer.
type Timers interface {
	// SetTimer makes the messages that are written from now on disappear for everybody after d, a whole number of
	// seconds from MinTimer to MaxTimer. 0 turns the timer off. Earlier messages keep the timer that they were written under.
	// It requires an administrator, or either person of a direct conversation, and returns once the room's line is durable.
	SetTimer(ctx context.Context, room string, d time.Duration) error
	// IgnoringTimer returns the sorted names of the members whose version is known to lack disappearing messages. The
	// version of a member who is offline may be unknown.
	IgnoringTimer(ctx context.Context, room string) ([]string, error)
}

// Limits of the timer of disappearing messages.
const (
	MinTimer = 5 * time.Second
	MaxTimer = 365 * 24 * time.Hour
)

// DeliveryLimit is how long members and mailboxes keep a disappearing message, encrypted, for a member who has not
// received it. Afterwards its author gets a [WarnUndelivered].
const DeliveryLimit = 30 * 24 * time.Hour

// CheckTimer returns an error unless d is 0 or a valid timer.
func CheckTimer(d time.Duration) error {
	valid := d >= MinTimer && d <= MaxTimer && d%time.Second == 0
	if d != 0 && !valid {
		return Errorf(CodeInvalid,
			"The timer for disappearing messages must be between 5 seconds and 365 days, in whole seconds.")
	}
	return nil
}

// Timer returns the timer that a message of KindTimer sets, or 0 if it turns the timer off.
func (c *Change) Timer() time.Duration {
	seconds, _ := strconv.ParseUint(c.New, 10, 32) // 0 if New is not a number
	return time.Duration(seconds) * time.Second
}

// TimerUnit returns the largest of a week, a day, an hour, a minute and a second of which d is a multiple, and the factor.
func TimerUnit(d time.Duration) (count int, unit time.Duration) {
	for _, unit = range []time.Duration{7 * 24 * time.Hour, 24 * time.Hour, time.Hour, time.Minute, time.Second} {
		if d%unit == 0 {
			break
		}
	}
	return int(d / unit), unit
}
