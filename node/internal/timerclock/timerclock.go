// Package timerclock measures the periods of disappearing messages on a computer whose date may be wrong
// (docs/protocol/entries.md#timer-clock).
//
// It offers two measures. Timer time follows the date, so it includes the time for which the computer was off, but it
// does not go back. It decides only what this node shows. A [storage.Deadline] counts the time for which the node has
// run, and dates that a peer confirms. It decides when to erase what other members may still need.
package timerclock

import (
	"slices"
	"sync"
	"time"

	"tertulia/storage"
)

const (
	// tolerance is the largest difference between two clocks that agree, and the largest step that is no jump.
	tolerance = time.Minute
	// catchUpTime is how long after its confirmation a date begins to end deadlines. A node that was off first
	// fetches what happened meanwhile.
	catchUpTime = 30 * time.Second
	// maxPeerError is how wrong the peers may have been, when a later date is taken for a correction towards theirs.
	maxPeerError = 3 * 24 * time.Hour
	// minCorrectionRatio lets a slow date that jumps forward count as corrected even if it is still slow by more than
	// maxPeerError. The jump must be this many times larger than the remaining error.
	minCorrectionRatio = 10
	// maxRounding is the maximum delay by which the ends of timers are batched.
	maxRounding = time.Minute
)

// State is the part of a Clock that is saved between runs. All values are in milliseconds.
type State struct {
	Time   int64 // timer time at the last reading
	Uptime int64 // total running time at the last reading
	// Floor is the last date that peers confirmed, or else the date of the first run. An earlier date is certainly wrong.
	Floor int64
	// Unchecked means that a timer has started on a date that no peer has confirmed since.
	Unchecked bool
	Offsets
}

// Offsets relate timer time to the date.
type Offsets struct {
	Offset int64 // timer time minus the date
	// Corrected is the Offset that applies if the date turns out to be wrong and is corrected. It equals Offset
	// unless the date went back or the peers disagree with it.
	Corrected int64
	WentBack  bool  // Corrected is the Offset from before the date first went back
	Previous  int64 // the Offset from before the date last went back, or else Offset
	// Pinned means that a timer has started since the date went back. Adding the lost time would cut that timer short.
	Pinned bool
}

// Clock is a node's clock for disappearing messages. It is safe for concurrent use.
type Clock struct {
	date         func() time.Time
	started      time.Time // for its monotonic reading
	uptimeBefore int64

	mu          sync.Mutex
	state       State
	confirmedAt time.Time // when a peer first agreed with the date since its last jump; zero if none has
}

// New returns a clock that continues from saved, which is zero at first. date returns the computer's date.
func New(date func() time.Time, saved State) *Clock {
	return &Clock{date: date, started: time.Now(), uptimeBefore: saved.Uptime, state: saved}
}

// advance brings the state up to date. The caller holds c.mu.
func (c *Clock) advance() {
	s := &c.state
	date := c.date().UnixMilli()
	uptime := c.uptimeBefore + time.Since(c.started).Milliseconds()
	expected := s.Time + uptime - s.Uptime
	step := date + s.Offset - expected
	if max(step, -step) > tolerance.Milliseconds() {
		// If the date was slow, its correction restores true time. That can cut short only a timer that started meanwhile.
		if !s.Unchecked && !s.WentBack && s.Corrected < s.Offset && s.Previous == s.Offset {
			s.Corrected = s.Offset
		}
		formerDate := expected - s.Offset
		isCorrection := formerDate < s.Floor && date >= s.Floor
		if s.Pinned && isCorrection {
			s.Offsets = certain(expected - date) // the jump says nothing about how long the new timers have run
		} else {
			s.Offsets = s.afterJump(date, expected, date < s.Floor)
		}
		c.confirmedAt = time.Time{}
		// A plausible date that has kept time while the computer was off shows that the date before it was the wrong one.
		keptTime := s.WentBack && step > 0 && date >= s.Floor
		if keptTime {
			s.Offsets = certain(s.Offset)
		}
	}
	if s.Floor == 0 || !c.confirmedAt.IsZero() {
		s.Floor = date
	}
	s.Time = date + s.Offset
	s.Uptime = uptime
}

// afterJump returns the offsets after the computer was off or its date was set. Timer time has reached at least
// expected. Of the possible explanations, it takes the one by which the least time has passed. isWrong means that the
// new date is certainly wrong.
func (o Offsets) afterJump(date, expected int64, isWrong bool) Offsets {
	candidates := []int64{o.Offset, o.Corrected, o.Previous}
	slices.Sort(candidates)
	for _, offset := range candidates {
		switch {
		case date+offset < expected-tolerance.Milliseconds():
		case offset == o.Offset:
			// The peers' clocks may have been somewhat wrong too, or the date was corrected only in part. The
			// corrected date then seems to lie in the past.
			behind, ahead := expected-(date+o.Corrected), date+o.Offset-expected
			isPlausible := isWrong || behind < max(maxPeerError.Milliseconds(), ahead/minCorrectionRatio)
			if behind > 0 && behind < ahead && isPlausible {
				o.Offset = expected - date
			}
			return o
		case o.Pinned:
			return certain(expected - date)
		default:
			next := certain(offset)
			next.Previous = min(offset, o.Offset) // a date that went back as the peers said may share their error
			return next
		}
	}
	// The date may have been wrong before it went back. If the peers said that it was slow, their offset still applies.
	corrected := min(o.Offset, o.Corrected)
	next := Offsets{Offset: expected - date, Corrected: corrected, Previous: o.Offset, WentBack: true}
	if o.WentBack { // as on a computer that always starts with the same date
		next.Corrected = o.Corrected
		next.Pinned = o.Pinned
	}
	return next
}

// certain returns the offsets for a date that is believed to be right.
func certain(offset int64) Offsets {
	return Offsets{Offset: offset, Corrected: offset, Previous: offset}
}

// Compare takes note of how far the clock of each connected peer is ahead of the date.
func (c *Clock) Compare(peers []time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.advance()
	if len(peers) == 0 || !c.confirmedAt.IsZero() {
		return
	}
	s := &c.state
	differing := slices.DeleteFunc(slices.Clone(peers), func(d time.Duration) bool { return d.Abs() <= tolerance })
	rivals := largestAgreement(differing)
	if len(rivals) <= len(peers)-len(differing) {
		c.confirmedAt = time.Now()
		s.Offsets = certain(s.Offset)
		s.Unchecked = false
		return
	}
	ahead := rivals[len(rivals)/2].Milliseconds()
	lost := s.Corrected + ahead - s.Offset
	isSmall := max(lost, -lost) <= tolerance.Milliseconds()
	wasOff := s.WentBack && lost > 0 // even a few lost seconds would cut a timer short when the date is corrected
	switch {
	case isSmall && !wasOff: // the peers say nothing new
	case wasOff && !isSmall && !s.Pinned: // the peers show for how long the computer was off
		s.Time += lost
		s.Offset += lost
	default:
		s.Corrected = s.Offset - ahead
	}
	s.WentBack, s.Pinned = false, false
}

// largestAgreement returns the largest group of clocks that agree with each other, sorted. Of equally large groups, it
// returns the one that is least far ahead or behind.
func largestAgreement(ahead []time.Duration) (largest []time.Duration) {
	sorted := slices.Sorted(slices.Values(ahead))
	for i, first := range sorted {
		end, _ := slices.BinarySearch(sorted, first+tolerance+1)
		group := sorted[i:end]
		if len(group) > len(largest) || len(group) == len(largest) && first.Abs() < largest[0].Abs() {
			largest = group
		}
	}
	return largest
}

// StartTime returns the timer time for a timer that starts now.
func (c *Clock) StartTime() int64 {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.advance()
	c.state.Pinned = c.state.WentBack
	c.state.Unchecked = c.confirmedAt.IsZero()
	return c.state.Time
}

// Reading is a Clock's state at one moment.
type Reading struct {
	State
	Confirmed   bool          // a peer agrees with the date
	catchUpLeft time.Duration // how long until the confirmed date ends deadlines
}

// Read returns the current reading.
func (c *Clock) Read() Reading {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.advance()
	r := Reading{State: c.state, Confirmed: !c.confirmedAt.IsZero()}
	if r.Confirmed {
		r.catchUpLeft = max(0, catchUpTime-time.Since(c.confirmedAt))
	}
	return r
}

// DateOf converts timer time to a date.
func (r Reading) DateOf(timerMS int64) time.Time { return time.UnixMilli(timerMS - r.Offset) }

// LatestDateOf is like DateOf, but disregards that the date went back, until a peer has confirmed the new date.
func (r Reading) LatestDateOf(timerMS int64) time.Time {
	return time.UnixMilli(timerMS - min(r.Offset, r.Previous))
}

// TimeOf converts a date to timer time.
func (r Reading) TimeOf(date time.Time) int64 { return date.UnixMilli() + r.Offset }

// IsFuture reports whether a timer time is further ahead than agreeing clocks can differ.
func (r Reading) IsFuture(timerMS int64) bool { return timerMS > r.Time+tolerance.Milliseconds() }

// After returns the deadline that is d from now.
func (r Reading) After(d time.Duration) storage.Deadline {
	deadline := storage.Deadline{UptimeMS: r.Uptime + d.Milliseconds()}
	if r.Confirmed {
		deadline.DateMS = r.DateOf(r.Time).Add(d).UnixMilli()
	}
	return deadline
}

// Reached returns the present moment as a cutoff, for finding the deadlines that have passed. The cutoff includes the
// date only if the date is confirmed and the node has had time to catch up; otherwise only the uptime counts.
func (r Reading) Reached() storage.Deadline {
	if r.Confirmed && r.catchUpLeft == 0 {
		return r.After(0)
	}
	return storage.Deadline{UptimeMS: r.Uptime}
}

// Until returns the time that is left until a deadline, if the node keeps running.
func (r Reading) Until(d storage.Deadline) time.Duration {
	left := time.Duration(d.UptimeMS-r.Uptime) * time.Millisecond
	if !r.Confirmed || d.DateMS == 0 {
		return left
	}
	byDate := time.UnixMilli(d.DateMS).Sub(r.DateOf(r.Time))
	return min(left, max(byDate, r.catchUpLeft))
}

// Start runs the timer of a message from sinceMS. It rounds the end up by at most a twentieth of the period, because
// each erasure rewrites the search index.
func Start(x *storage.Expiry, sinceMS int64) {
	period := int64(x.Seconds) * time.Second.Milliseconds()
	step := max(1, min(period/20, maxRounding.Milliseconds()))
	x.Stage = storage.StageRunning
	x.SinceMS = sinceMS
	x.DueMS = (sinceMS + period + step - 1) / step * step
}
