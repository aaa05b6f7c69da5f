package ordering

// SetTimer is the admin action that sets the timer of disappearing messages to Decision.Seconds, or turns it off
// (docs/protocol/entries.md#disappearing).
const SetTimer AdminAction = 12

// Limits of a timer, in seconds. A Decision with any other value except 0 has no effect.
const (
	MinTimer = 5
	MaxTimer = 365 * 24 * 60 * 60
)

// LongerTimer returns the timer under which a message stays longer. 0 stands for no timer, which is the longest.
func LongerTimer(a, b uint32) uint32 {
	if a == 0 || b == 0 {
		return 0
	}
	return max(a, b)
}
