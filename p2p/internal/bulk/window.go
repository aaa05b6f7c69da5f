// Package bulk implements delay-based congestion control for files and histories. It keeps them from filling
// the queues of a slow link, where they would delay chat messages and heartbeats. All logic is in the sender;
// the receiver only answers probes.
//
// The sender may have as many bytes in flight as the receiver acknowledged within the last horizon, which is
// the idle round-trip time plus a target queueing delay. With spare capacity, this window grows on every
// round trip. On a saturated link of any speed, it settles where the queueing delay equals the target. The
// idea comes from FAST TCP and LEDBAT (RFC 6817).
//
// On a wireless link, loss and jitter delay most probes even without a queue, whereas a queue delays all of
// them. The window is therefore never smaller than what the fastest recent probe showed to fit within the
// horizon.
//
// Because the sender does the pacing, it works with any system and version at the receiver. A transfer also yields to
// other programs that saturate the link.
package bulk

import (
	"cmp"
	"math"
	"time"

	"tertulia/election"
)

const (
	queueWait   = 200 * time.Millisecond // target queueing delay, in addition to half the base RTT
	longestBase = election.MaxRTT        // cap on the base RTT; more is assumed to be queueing
	proofLasts  = 2 * time.Second        // how long a fast probe sets the minimum window; at least the horizon

	// leastStep is the fewest bytes between two probes. With fewer, headers and probes take more than a tenth of the link.
	leastStep = 4 << 10
	steps     = 4 // probes in a full window
)

// Window limits the number of unacknowledged bytes in flight. A probe is any message that is sent after the
// data and that the receiver answers, which acknowledges that data. The zero value starts with a window of 4
// KiB. Window is not safe for concurrent use.
type Window struct {
	Least int // minimum window size in bytes

	sent, confirmed int64
	probes          []probe       // unanswered probes, oldest first
	base            time.Duration // the shortest round trip; 0: not known
	credit          float64       // acknowledged bytes, decaying exponentially with age
	creditAt        time.Time
	sentAt          time.Time
	waits           time.Time // time of the last acknowledgement, or of the first send after idling
	proven          float64   // bytes that fit within the horizon, by the best recent probe
	provenAt        time.Time
}

// probe is an unanswered probe. Its reply acknowledges all bytes up to the offset sent.
type probe struct {
	id    uint64
	sent  int64
	late  time.Duration // delay between the last data and the probe
	at    time.Time
	ahead int64 // bytes in flight when the probe was sent
}

// Room returns how many more bytes may be sent now. It may be negative.
func (w *Window) Room(now time.Time) int { return w.size(now) - int(w.sent-w.confirmed) }

// Step returns how many bytes to send between two probes.
func (w *Window) Step(now time.Time) int { return max(leastStep, w.size(now)/steps) }

// Sent records that bytes were sent.
func (w *Window) Sent(now time.Time, bytes int) {
	if w.sent == w.confirmed {
		w.waits = now
	}
	w.sent, w.sentAt = w.sent+int64(bytes), now
}

// Unprobed returns the number of bytes in flight that were sent after the last probe.
func (w *Window) Unprobed() int {
	if n := len(w.probes); n > 0 {
		return int(w.sent - w.probes[n-1].sent)
	}
	return int(w.sent - w.confirmed)
}

// Probed records that a probe was sent. IDs must increase.
func (w *Window) Probed(now time.Time, id uint64) {
	if w.Unprobed() > 0 {
		w.probes = append(w.probes, probe{id, w.sent, now.Sub(w.sentAt), now, w.sent - w.confirmed})
	}
}

// Answered records the reply to probe id, which also covers all earlier probes. It reports whether any new
// bytes were acknowledged.
func (w *Window) Answered(now time.Time, id uint64) bool {
	before := w.confirmed
	arrived := 0.0
	for ; len(w.probes) > 0 && w.probes[0].id <= id; w.probes = w.probes[1:] {
		p := w.probes[0]
		arrived += w.fade(p.late) * float64(p.sent-w.confirmed)
		w.confirmed = p.sent
		took := max(now.Sub(p.at)+p.late, w.horizon()/2)
		if fits := float64(p.ahead) * w.horizon().Seconds() / took.Seconds(); fits >= w.proof(now) {
			w.proven, w.provenAt = fits, now
		}
	}
	if w.confirmed == before {
		return false
	}
	// A large frame is acknowledged all at once, so credit only the part that arrived within the horizon.
	recent := w.horizon().Seconds() / max(w.horizon(), now.Sub(w.waits)).Seconds()
	w.credit = w.faded(now) + recent*arrived
	w.creditAt = now
	w.waits = now
	return true
}

// RoundTrip records a measured round-trip time; 0 is ignored.
func (w *Window) RoundTrip(d time.Duration) {
	if d > 0 {
		w.base = min(cmp.Or(w.base, d), d)
	}
}

// Base returns the shortest round trip, or 0 if none is known.
func (w *Window) Base() time.Duration { return w.base }

func (w *Window) size(now time.Time) int {
	return max(w.Least, leastStep, int(min(max(w.faded(now), w.proof(now)), math.MaxInt32)))
}

func (w *Window) proof(now time.Time) float64 {
	if now.Sub(w.provenAt) > max(proofLasts, w.horizon()) {
		return 0
	}
	return w.proven
}

func (w *Window) horizon() time.Duration { return min(w.base, longestBase)*3/2 + queueWait }

func (w *Window) faded(now time.Time) float64 {
	return w.credit * w.fade(now.Sub(w.creditAt))
}

// fade returns the exponential decay factor for the given age.
func (w *Window) fade(age time.Duration) float64 {
	return math.Exp(-max(0, age).Seconds() / w.horizon().Seconds())
}
