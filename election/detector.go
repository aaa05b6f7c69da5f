// Package election implements the failure detector (B1) and the Bully algorithm that chooses a room's leader
// (docs/protocol/election.md#election). Both are pure state machines: the caller passes in the time, and neither
// starts a goroutine.
package election

import "time"

// Interval is the time between two heartbeats on a busy link.
const Interval = 100 * time.Millisecond

// Heartbeats slow down after these periods without traffic, because the failure of an unused link is less
// urgent. The next message restores the fast rate.
const (
	offerAfter = 2 * time.Second // see OfferIdle
	offerSoon  = 2 * Interval    // see OfferIdleSoon
	idleAfter  = 30 * time.Second
	quietAfter = 3 * time.Minute
)

// An idle link slows down much sooner if both ends detect failures on demand; see [Detector.OnDemand].
const (
	quietOnDemandAfter = 4 * time.Second
	restAfter          = idleAfter
)

// pace is a heartbeat rate. A greater pace is slower.
type pace int

const (
	busyPace pace = iota
	idlePace
	quietPace
	calmPace // also that of a link that rests
)

// paces lists the heartbeat interval and the failure timeout of each pace. The longest interval is below the 30 s
// after which some routers forget a path.
var paces = [...]struct{ interval, timeout time.Duration }{
	busyPace:  {Interval, 0}, // the timeout is computed from the jitter
	idlePace:  {time.Second, 3 * time.Second},
	quietPace: {5 * time.Second, 12 * time.Second},
	calmPace:  {20 * time.Second, 45 * time.Second},
}

const (
	minTimeout = 300 * time.Millisecond
	maxTimeout = 2 * time.Second
	answerWait = 3 * time.Second // see Ask and Doubt

	// maxStall is how overdue a call to Suspects may be. A longer delay means that this process was stalled,
	// so the silence is no evidence that the peer failed.
	maxStall = 200 * time.Millisecond

	jitterWeight = 8 // a new sample has a weight of 1/8 in the average

	// A hiccup is a silence that caused a suspicion, and ended within maxHiccup. See noteAlive.
	maxHiccup    = time.Second
	hiccupMemory = 10 * time.Minute
)

// Detector is a heartbeat-based failure detector for one peer.
//
// Both ends of a link see the same traffic, so they change their heartbeat rate together without negotiating.
// They negotiate only whether to enter the idle rate early, whether they detect failures on demand, and whether
// the link is calm, meaning that neither end needs fast failure detection.
type Detector struct {
	alive   time.Time // last sign of life, or last restart of the timeout
	beat    time.Time // the last heartbeat; zero after a change of rate
	traffic time.Time // last non-heartbeat frame in either direction
	checked time.Time // the last call of Suspects
	asked   time.Time // last heartbeat request; answered if alive is later
	jitter  time.Duration
	lag     time.Duration // added to every timeout; see SetRTT
	pace    pace
	calm    bool

	hiccupAt time.Time     // when the last hiccup ended
	patience time.Duration // the least timeout until hiccupMemory after that

	onDemand bool // see OnDemand

	// offered and peerOffered are set if that side's last heartbeat offered the idle rate and there has been
	// no traffic since.
	offered, peerOffered bool
}

// NewDetector returns a detector that considers the peer alive as of now.
func NewDetector(now time.Time) *Detector {
	return &Detector{alive: now, traffic: now, checked: now}
}

// Beat records a heartbeat.
func (d *Detector) Beat(now time.Time) {
	d.updateRate(now)
	timeout := d.Timeout()
	d.noteAlive(now)
	if !d.beat.IsZero() && !d.usesRequests() { // a requested heartbeat is off schedule
		// A gap longer than the timeout is an outage rather than jitter. Cap the sample, so that one outage
		// does not delay detection of the next. Repeated gaps still raise the average to what the link needs.
		off := min((now.Sub(d.beat) - d.Interval()).Abs(), timeout)
		d.jitter += (off - d.jitter) / jitterWeight
	}
	d.beat = now
}

// noteAlive records a sign of life. From the second hiccup on, the timeout outlasts such a silence. On a link that loses
// packets, each false suspicion would otherwise cause the traffic that leads to the next one.
func (d *Detector) noteAlive(now time.Time) {
	silence := d.Silence(now)
	if d.pace == busyPace && silence > d.Timeout() && silence <= maxHiccup {
		d.patience = 0
		if now.Sub(d.hiccupAt) < hiccupMemory {
			d.patience = silence + Interval
		}
		d.hiccupAt = now
	}
	d.alive = now
}

// BeatAfter is like Beat, given the pause that the sender measured since its previous heartbeat. A heartbeat
// sent early, as a request or reply, does not count as jitter.
func (d *Detector) BeatAfter(now time.Time, pause time.Duration) {
	if pause < d.Interval()*9/10 && now.Sub(d.beat) < d.Interval() {
		d.beat = time.Time{}
	}
	d.Beat(now)
}

// Heard records a frame from the peer that is not a heartbeat.
func (d *Detector) Heard(now time.Time) {
	d.Said(now)
	d.noteAlive(now)
}

// Said records a frame sent to the peer. This restores the fast heartbeat rate but is not a sign of life.
func (d *Detector) Said(now time.Time) {
	d.traffic = now
	d.offered, d.peerOffered = false, false
	d.updateRate(now)
}

// OfferIdle reports whether the outgoing heartbeat should offer the idle rate, which takes effect once both
// sides have offered it.
//
// No offer is made to an overdue peer, because a rate change restarts the timeout. Nor is one made on a
// high-latency link, where the first fast heartbeat after new traffic could arrive too late.
func (d *Detector) OfferIdle(now time.Time, rtt time.Duration) bool {
	return d.offerIdle(now, rtt, offerAfter)
}

// OfferIdleSoon is like OfferIdle, given when this node last sent or received an entry on any link. If that was long
// ago, the link's traffic was only about seats and leaders. No more is likely to follow, so the offer comes sooner.
func (d *Detector) OfferIdleSoon(now time.Time, rtt time.Duration, lastEntry time.Time) bool {
	if now.Sub(lastEntry) < offerAfter {
		return d.OfferIdle(now, rtt)
	}
	return d.offerIdle(now, rtt, offerSoon)
}

func (d *Detector) offerIdle(now time.Time, rtt, after time.Duration) bool {
	if !d.offered {
		noTraffic := now.Sub(d.traffic) >= after
		d.offered = noTraffic && d.Silence(now) <= 2*Interval && rtt <= Interval
	}
	d.updateRate(now)
	return d.offered
}

// PeerOffersIdle records whether the peer's heartbeat offered the idle rate.
func (d *Detector) PeerOffersIdle(now time.Time, idle bool) {
	d.peerOffered = idle
	d.updateRate(now)
}

// Ask reports whether the caller, having sent something important on a calm link, should request a heartbeat.
// If so, the peer is suspected unless it responds within 3 s.
func (d *Detector) Ask(now time.Time) bool {
	if !d.calm || d.awaitsReply() || d.Silence(now) < answerWait {
		return false
	}
	d.asked = now
	return true
}

// OnDemand records that both ends detect failures on demand. They then count typing as traffic, and call Doubt when
// there is a reason. In return, the link needs hardly any heartbeats while it is unused.
func (d *Detector) OnDemand() { d.onDemand = true }

// Doubt is like Ask, for a hint that the peer may have failed. It applies to a calm link, and to one that has slowed
// down because its ends detect failures on demand.
func (d *Detector) Doubt(now time.Time) bool {
	if !d.usesRequests() || d.awaitsReply() {
		return false
	}
	d.asked = now
	return true
}

// usesRequests reports whether the regular heartbeats are so rare that failures are detected by requesting one.
func (d *Detector) usesRequests() bool { return d.calm || d.onDemand && d.pace >= quietPace }

func (d *Detector) awaitsReply() bool { return d.usesRequests() && d.asked.After(d.alive) }

// Alive records a sign of life that does not change the rate.
func (d *Detector) Alive(now time.Time) { d.noteAlive(now) }

// Interval returns the time between two heartbeats at the present rate.
func (d *Detector) Interval() time.Duration { return paces[d.pace].interval }

// Timeout returns the silence after which the peer is suspected: on a busy link 300 ms + 4*jitter, at
// most 2 s, plus the ReplyLag of a slow link.
func (d *Detector) Timeout() time.Duration { return d.fastTimeout() + d.lag }

// SetRTT records the link's round-trip time, which lengthens the timeout by its ReplyLag (B14).
func (d *Detector) SetRTT(rtt time.Duration) { d.lag = ReplyLag(rtt) }

// fastTimeout returns the timeout for a link without lag.
func (d *Detector) fastTimeout() time.Duration {
	if d.awaitsReply() {
		return min(d.asked.Sub(d.alive)+answerWait, paces[d.pace].timeout)
	}
	if t := paces[d.pace].timeout; t > 0 {
		return t
	}
	timeout := min(minTimeout+4*d.jitter, maxTimeout)
	if d.alive.Sub(d.hiccupAt) < hiccupMemory {
		return max(timeout, d.patience)
	}
	return timeout
}

// Suspects reports whether the peer has been silent for too long. Call it at least once per Interval; a
// longer gap between calls restarts the timeout.
func (d *Detector) Suspects(now time.Time) bool {
	due := d.checked.Add(d.Interval())
	if d.awaitsReply() && d.checked.Before(d.Deadline()) {
		due = d.Deadline()
	}
	if now.Sub(due) > maxStall {
		d.alive, d.beat = now, time.Time{}
	}
	d.checked = now
	d.updateRate(now)
	return d.Silence(now) > d.Timeout()
}

// Silence returns the time since the last sign of life or the last restart of the timeout.
func (d *Detector) Silence(now time.Time) time.Duration { return now.Sub(d.alive) }

// updateRate selects the heartbeat rate from the time since the last traffic.
func (d *Detector) updateRate(now time.Time) { d.setRate(now, d.calm) }

// Calm records whether both sides have agreed on the slowest heartbeat rate.
func (d *Detector) Calm(now time.Time, calm bool) { d.setRate(now, calm) }

// setRate changes the rate if necessary. A change restarts the timeout, except when a link that detects failures on
// demand slows down. Its steps follow each other closely, and the restarts would add up.
func (d *Detector) setRate(now time.Time, calm bool) {
	d.calm = calm
	wanted := d.wantedPace(now)
	slowsOnDemand := d.onDemand && !calm && wanted > d.pace
	switch {
	case wanted == d.pace:
	case !slowsOnDemand:
		d.pace = wanted
		d.alive = now
		d.beat = time.Time{}
	case d.Silence(now) <= d.Timeout(): // a longer timeout must not end a suspicion
		d.pace = wanted
		d.beat = time.Time{}
	}
}

// wantedPace returns the pace that the time since the last traffic calls for.
func (d *Detector) wantedPace(now time.Time) pace {
	unused := now.Sub(d.traffic)
	isIdle := unused >= idleAfter || d.offered && d.peerOffered
	switch {
	case d.calm:
		return calmPace
	case !isIdle:
		return busyPace
	case d.onDemand && unused >= restAfter:
		return calmPace
	case d.onDemand && unused >= quietOnDemandAfter, unused >= quietAfter:
		return quietPace
	}
	return idlePace
}

// Deadline returns when Suspects becomes true if the peer stays silent.
func (d *Detector) Deadline() time.Time { return d.alive.Add(d.Timeout() + 1) }
