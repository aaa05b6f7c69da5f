// Package bulk keeps files and histories from filling the queues of a slow link, so that text and
// heartbeats do not wait behind them. The sender does it alone: the receiver only has to answer probes.
//
// A sender may have as many bytes on their way as the receiver confirmed within the last horizon, which is
// a round trip of the empty link and a short wait. On a link that has room, that amount grows with every
// round trip. On a full link, it settles where the queue is as long as that wait, whatever the speed is.
// The idea is that of FAST TCP and LEDBAT (RFC 6817).
//
// On a radio link, loss and jitter delay most probes, though there is no queue. A queue delays all of them. So the
// amount is never less than what the quickest recent probe has shown to fit within the horizon.
package bulk

import (
	"cmp"
	"math"
	"time"
)

const (
	queueWait   = 200 * time.Millisecond // that bulk adds to a round trip, with half of the shortest one
	longestBase = 600 * time.Millisecond // a round trip that takes longer has waited in a queue
	proofLasts  = 2 * time.Second        // for so long, a quick probe counts

	// leastStep is the fewest bytes between two probes. With fewer, headers and probes take more than a tenth of the link.
	leastStep = 4 << 10
	steps     = 4 // probes in a full window
)

// Window says how many bytes may be sent. A probe is anything that travels behind the bytes and that the
// receiver answers. The zero value lets 4 KiB be on their way at first. It is not safe for concurrent use.
type Window struct {
	Least int // bytes that may always be on their way

	sent, confirmed int64
	probes          []probe       // without an answer, the oldest first
	base            time.Duration // the shortest round trip; 0: not known
	credit          float64       // confirmed bytes, which fade with their age
	creditAt        time.Time
	sentAt          time.Time
	waits           time.Time // since when the oldest bytes on their way have been the oldest
	proven          float64   // bytes that fit within the horizon, by the best recent probe
	provenAt        time.Time
}

// probe travels behind so many bytes.
type probe struct {
	id    uint64
	sent  int64
	late  time.Duration // after the last of them
	at    time.Time
	ahead int64 // of these, the bytes that were on their way
}

// Room returns how many more bytes may be sent now. It may be negative.
func (w *Window) Room(now time.Time) int { return w.size(now) - int(w.sent-w.confirmed) }

// Step returns how many bytes to send between two probes.
func (w *Window) Step(now time.Time) int { return max(leastStep, w.size(now)/steps) }

// Sent notes bytes that are on their way.
func (w *Window) Sent(now time.Time, bytes int) {
	if w.sent == w.confirmed {
		w.waits = now
	}
	w.sent, w.sentAt = w.sent+int64(bytes), now
}

// Unprobed returns how many bytes on their way have no probe behind them.
func (w *Window) Unprobed() int {
	if n := len(w.probes); n > 0 {
		return int(w.sent - w.probes[n-1].sent)
	}
	return int(w.sent - w.confirmed)
}

// Probed notes a probe behind all that was sent. Its id is greater than those before.
func (w *Window) Probed(now time.Time, id uint64) {
	if w.Unprobed() > 0 {
		w.probes = append(w.probes, probe{id, w.sent, now.Sub(w.sentAt), now, w.sent - w.confirmed})
	}
}

// Answered notes that the probe with an id has arrived, and all before it. It reports whether that is news.
func (w *Window) Answered(now time.Time, id uint64) bool {
	before, arrived := w.confirmed, 0.0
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
	// A long frame is confirmed at once, but only a part of it has arrived within the horizon.
	recent := w.horizon().Seconds() / max(w.horizon(), now.Sub(w.waits)).Seconds()
	w.credit, w.creditAt, w.waits = w.faded(now)+recent*arrived, now, now
	return true
}

// RoundTrip notes a measured round trip; 0 is none.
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
	if now.Sub(w.provenAt) > proofLasts {
		return 0
	}
	return w.proven
}

func (w *Window) horizon() time.Duration { return min(w.base, longestBase)*3/2 + queueWait }

func (w *Window) faded(now time.Time) float64 {
	return w.credit * w.fade(now.Sub(w.creditAt))
}

// fade returns the weight of bytes of an age.
func (w *Window) fade(age time.Duration) float64 {
	return math.Exp(-max(0, age).Seconds() / w.horizon().Seconds())
}
