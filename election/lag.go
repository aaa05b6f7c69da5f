package election

import "time"

const (
	// FastRTT is the longest round-trip time for which the fixed part of every timeout is enough.
	FastRTT = 100 * time.Millisecond
	// MaxRTT is the longest round-trip time that timeouts follow. A peer cannot lengthen them further by
	// answering late.
	MaxRTT = 3 * time.Second
)

// Lag returns the part of a round-trip time between FastRTT and MaxRTT (B14). A timeout grows by one lag for each
// round trip that it must allow for, so it is unchanged on a local network.
func Lag(rtt time.Duration) time.Duration { return max(0, min(rtt, MaxRTT)-FastRTT) }

// ReplyLag returns how much longer than on a local network a reply may take. It allows for one round trip and two
// retransmissions, because a lost packet blocks its stream for about a round trip.
func ReplyLag(rtt time.Duration) time.Duration { return 3 * Lag(rtt) }
