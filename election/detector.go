// Package election has the failure detector (B1) and the Bully algorithm that
// chooses the leader (docs/protocol.md#election). It is told the time, and it starts
// no goroutine.
package election

import "time"

// Interval is the time between two heartbeats on a busy link.
const Interval = 100 * time.Millisecond

// What is said on a link says how soon its failure has to be noticed. The first message brings
// back the fast rate.
const (
	offerAfter = 2 * time.Second // without traffic; see OfferIdle
	idleAfter  = 30 * time.Second
	quietAfter = 3 * time.Minute
)

// paces has the time between two heartbeats and the silence after which a peer is suspected: on a busy
// link, an idle one, a quiet one and a calm one.
var paces = [...]struct{ interval, timeout time.Duration }{
	{Interval, 0}, // the time-out follows from the jitter
	{time.Second, 3 * time.Second},
	{5 * time.Second, 12 * time.Second},
	{20 * time.Second, 45 * time.Second},
}

const (
	minTimeout = 300 * time.Millisecond
	maxTimeout = 2 * time.Second
	answerWait = 3 * time.Second // see Ask

	// maxStall is how late a call of Suspects may come. After a longer pause, this
	// process itself was held up, and the silence says nothing about the peer.
	maxStall = 200 * time.Millisecond

	jitterWeight = 8 // a new sample has a weight of 1/8 in the average
)

// Detector decides whether one peer is suspected. Both sides of a link see the same
// traffic, so both change the rate of their heartbeats at the same time, and neither
// has to announce it. They announce only whether the link is idle early, and whether it is calm: nobody
// needs to know soon if one side fails.
type Detector struct {
	alive   time.Time // the last sign of life, or the last restart of the time-out
	beat    time.Time // the last heartbeat; zero after a change of rate
	traffic time.Time // the last frame of either side that was not a heartbeat
	checked time.Time // the last call of Suspects
	asked   time.Time // when an answer was asked for; it has come if alive is later
	jitter  time.Duration
	pace    int // of paces
	calm    bool

	offered, peerOffered bool // the last heartbeat of each side called the link idle, and no traffic has followed
}

// NewDetector returns a detector for a peer that was heard now.
func NewDetector(now time.Time) *Detector {
	return &Detector{alive: now, traffic: now, checked: now}
}

// Beat records a heartbeat.
func (d *Detector) Beat(now time.Time) {
	d.updateRate(now)
	if !d.beat.IsZero() && !d.calm { // on a calm link, heartbeats also come early
		// A pause above the time-out was an outage, not jitter, so it counts only as much
		// as the time-out. The next loss is then noticed as soon as this one. If the
		// pauses go on, the average still grows to what the link needs.
		off := min((now.Sub(d.beat) - d.Interval()).Abs(), d.Timeout())
		d.jitter += (off - d.jitter) / jitterWeight
	}
	d.beat, d.alive = now, now
}

// BeatAfter is Beat for a heartbeat that its sender made so long after the one before. One that was made
// early, to ask or to answer, is no jitter.
func (d *Detector) BeatAfter(now time.Time, pause time.Duration) {
	if pause < d.Interval()*9/10 && now.Sub(d.beat) < d.Interval() {
		d.beat = time.Time{}
	}
	d.Beat(now)
}

// Heard records a frame from the peer that is not a heartbeat.
func (d *Detector) Heard(now time.Time) {
	d.Said(now)
	d.alive = now
}

// Said records a frame to the peer. It is no sign of life, but it returns the link to
// the fast rate.
func (d *Detector) Said(now time.Time) {
	d.traffic, d.offered, d.peerOffered = now, false, false
	d.updateRate(now)
}

// OfferIdle reports whether the heartbeat that is sent now calls the link idle. The rate slows when both sides have.
// A peer that is overdue gets no offer, because a new rate restarts the time-out. Neither does a distant one: after
// the next message, its first fast heartbeat could come too late.
func (d *Detector) OfferIdle(now time.Time, rtt time.Duration) bool {
	d.offered = d.offered || now.Sub(d.traffic) >= offerAfter && d.Silence(now) <= 2*Interval && rtt <= Interval
	d.updateRate(now)
	return d.offered
}

// PeerOffersIdle records whether a heartbeat of the peer calls the link idle.
func (d *Detector) PeerOffersIdle(now time.Time, idle bool) {
	d.peerOffered = idle
	d.updateRate(now)
}

// Ask reports whether the peer is to be asked for a heartbeat now, because something important was sent
// on a calm link. If so, the peer is suspected unless it is heard within 3 s.
func (d *Detector) Ask(now time.Time) bool {
	if !d.calm || d.waits() || d.Silence(now) < answerWait {
		return false
	}
	d.asked = now
	return true
}

func (d *Detector) waits() bool { return d.calm && d.asked.After(d.alive) }

// Alive records a sign of life that does not change the rate.
func (d *Detector) Alive(now time.Time) { d.alive = now }

// Interval returns the time between two heartbeats at the present rate.
func (d *Detector) Interval() time.Duration { return paces[d.pace].interval }

// Timeout returns the silence after which the peer is suspected: on a busy link 300 ms + 4*jitter, at
// most 2 s.
func (d *Detector) Timeout() time.Duration {
	if d.waits() {
		return min(d.asked.Sub(d.alive)+answerWait, paces[d.pace].timeout)
	}
	if t := paces[d.pace].timeout; t > 0 {
		return t
	}
	return min(minTimeout+4*d.jitter, maxTimeout)
}

// Suspects reports whether the peer was silent for too long. Call it at least once
// an Interval: after a longer pause between two calls, the time-out begins anew.
func (d *Detector) Suspects(now time.Time) bool {
	due := d.checked.Add(d.Interval())
	if d.waits() && d.checked.Before(d.Deadline()) {
		due = d.Deadline()
	}
	if now.Sub(due) > maxStall {
		d.alive, d.beat = now, time.Time{}
	}
	d.checked = now
	d.updateRate(now)
	return d.Silence(now) > d.Timeout()
}

// Silence returns the time since the last sign of life, or since the time-out last
// began anew.
func (d *Detector) Silence(now time.Time) time.Duration { return now.Sub(d.alive) }

// updateRate chooses the rate by the last traffic. If it changes, the time-out begins
// anew.
func (d *Detector) updateRate(now time.Time) { d.setRate(now, d.calm) }

// Calm says whether both sides want the link calm.
func (d *Detector) Calm(now time.Time, calm bool) { d.setRate(now, calm) }

func (d *Detector) setRate(now time.Time, calm bool) {
	pace, silent := 0, now.Sub(d.traffic)
	if silent >= idleAfter || d.offered && d.peerOffered {
		pace++
	}
	if silent >= quietAfter {
		pace++
	}
	if calm {
		pace = len(paces) - 1
	}
	d.calm = calm
	if pace != d.pace {
		d.pace, d.alive, d.beat = pace, now, time.Time{}
	}
}

// Deadline returns when Suspects becomes true if nothing is heard until then.
func (d *Detector) Deadline() time.Time { return d.alive.Add(d.Timeout() + 1) }
