package election

import (
	"time"

	"tertulia/ordering"
)

// DefaultHold is how long a higher-ranking voter with no recent outages must be ready before it takes over
// leadership (T_hold in B8).
const DefaultHold = 10 * time.Second

const (
	// maxHold caps the doubling of the hold time. The hold time is reset once a voter has been stable for
	// this long (B8).
	maxHold       = 10 * time.Minute
	lagGrace      = time.Second             // B8: how long a voter under load may lag and still count as caught up
	transferRetry = 1500 * time.Millisecond // B9: the control log gives up a transfer after 1 s
)

// holdOf returns how long voter o must be ready before it takes over. The time doubles with each recent flap
// (B8).
func (b *Bully) holdOf(o ordering.Origin, now time.Time) time.Duration {
	p := b.peers[o]
	if b.cfg.mutantTakesOverAtOnce() {
		return time.Millisecond
	}
	if p == nil || p.flaps == 0 || now.Sub(p.flappedAt) >= maxHold {
		return min(b.cfg.Hold, maxHold)
	}
	d := b.cfg.Hold
	for i := 0; i < p.flaps && d < maxHold; i++ {
		d *= 2
	}
	return min(d, maxHold)
}

// takeoverAt returns when a voter will take over if it stays ready. That is when its hold time expires, or
// sooner if the hold time is reset first, maxHold after the last flap.
func (b *Bully) takeoverAt(o ordering.Origin, p *peer, now time.Time) time.Time {
	at := p.readySince.Add(b.holdOf(o, now))
	short := p.readySince.Add(min(b.cfg.Hold, maxHold))
	if steady := p.flappedAt.Add(maxHold); steady.After(short) {
		short = steady
	}
	if short.Before(at) {
		return short
	}
	return at
}

// flap records that the voter became unreachable or took over leadership (B8).
func (p *peer) flap(now time.Time) {
	if now.Sub(p.flappedAt) >= maxHold {
		p.flaps = 0
	}
	const enough = 62 // even 1 ns exceeds maxHold after this many doublings
	p.flaps, p.flappedAt = min(p.flaps+1, enough), now
}

// trackPeers records a flap for each voter that became unreachable since the last call, and drops the state
// of former voters. It records no flaps after a sleep, or if a majority is unreachable, which suggests that
// the local replica is the one cut off.
func (b *Bully) trackPeers(s *Input, justWoke bool) {
	heard := 0
	for i := range s.Voters {
		if v := &s.Voters[i]; v.Heard || v.Origin == b.cfg.Self {
			heard++
		}
	}
	for i := range s.Voters {
		v := &s.Voters[i]
		p := b.peer(v.Origin)
		becameUnreachable := p.heard && !v.Heard
		if becameUnreachable && !justWoke && heard >= s.majority() {
			p.flap(s.Now)
		}
		p.heard = v.Heard && !justWoke
		if s.Role != Leader || justWoke {
			p.readySince = time.Time{}
			p.caughtUpAt = time.Time{}
			p.offered = false
		}
	}
	if len(b.peers) > len(s.Voters) {
		for o := range b.peers {
			if s.voter(o) == nil {
				delete(b.peers, o)
			}
		}
	}
}

// lead runs on the leader. It announces the leadership (B7), and transfers it when draining (B9) or when a
// higher-ranking voter is ready (B8).
func (b *Bully) lead(s *Input, self *Voter) {
	if s.Leading && b.announcedTerm != s.Term {
		b.announcedTerm = s.Term
		for i := range s.Voters {
			if v := &s.Voters[i]; v != self {
				b.send(s, v.Origin, ordering.Coordinator)
			}
		}
	}
	if s.Draining {
		for _, p := range b.peers { // restart the hold times in case draining is cancelled
			p.readySince, p.caughtUpAt = time.Time{}, time.Time{}
		}
		b.handOver(s, self)
		return
	}
	b.transferredAt = time.Time{}
	b.yield(s, self)
}

// handOver transfers the leadership to the best eligible voter, and to the next one
// if that voter does not take it (B9).
func (b *Bully) handOver(s *Input, self *Voter) {
	wait := transferRetry + ReplyLag(b.rtt(s))
	if retry := b.transferredAt.Add(wait); !b.transferredAt.IsZero() && s.Now.Before(retry) {
		b.wakeAt(retry)
		return
	}
	best := b.bestSuccessor(s, self)
	if best == nil { // every voter was tried; start over
		for _, p := range b.peers {
			p.offered = false
		}
		best = b.bestSuccessor(s, self)
	}
	if best == nil {
		return
	}
	b.peer(best.Origin).offered = true
	b.transferredAt = s.Now
	b.act(Transfer{best.Origin})
	b.wakeAt(s.Now.Add(wait))
}

// bestSuccessor returns the best transfer target that has not been tried yet. It prefers caught-up voters, then
// higher ranks.
func (b *Bully) bestSuccessor(s *Input, self *Voter) *Voter {
	var best *Voter
	for i := range s.Voters {
		v := &s.Voters[i]
		canLead := v.Heard && v.Eligible && !v.Former
		if v == self || !canLead || b.peer(v.Origin).offered {
			continue
		}
		if best == nil || b.isBetterSuccessor(v, best) {
			best = v
		}
	}
	return best
}

// isBetterSuccessor reports whether v is a better transfer target than other. Being caught up counts before rank.
func (b *Bully) isBetterSuccessor(v, other *Voter) bool {
	if v.CaughtUp != other.CaughtUp {
		return v.CaughtUp
	}
	return b.compare(v, other) > 0
}

// yield transfers leadership to the highest-ranking voter that outranks the local replica and has been ready
// for its hold time (B8).
func (b *Bully) yield(s *Input, self *Voter) {
	var best *Voter
	for i := range s.Voters {
		v := &s.Voters[i]
		if v == self || !b.mayTakeOver(s, self, v) {
			continue
		}
		if best == nil || b.compare(v, best) > 0 {
			best = v
		}
	}
	if best == nil || s.Busy || !s.Leading {
		return // Update is called again when these conditions change
	}
	p := b.peer(best.Origin)
	p.flap(s.Now)
	p.readySince = s.Now
	b.act(Transfer{best.Origin})
	b.wakeAt(s.Now.Add(b.holdOf(best.Origin, s.Now)))
}

// mayTakeOver reports whether v is caught up and has been ready for its hold time. If v is still waiting, it
// sets the deadline for the next check.
func (b *Bully) mayTakeOver(s *Input, self, v *Voter) bool {
	p := b.peer(v.Origin)
	caughtUp := v.CaughtUp || b.cfg.mutantTakesOverBehind()
	if caughtUp {
		p.caughtUpAt = s.Now
	}
	grace := lagGrace
	if !b.cfg.mutantFixedLagGrace() {
		grace += ReplyLag(v.RTT)
	}
	isCandidate := v.Heard && v.Eligible && b.compare(v, self) > 0
	lagsTooLong := s.Now.Sub(p.caughtUpAt) > grace
	if !isCandidate || lagsTooLong {
		p.readySince = time.Time{}
		return false
	}
	if p.readySince.IsZero() {
		p.readySince = s.Now
	}
	if !caughtUp {
		b.wakeAt(p.caughtUpAt.Add(grace + 1))
		return false
	}
	if at := b.takeoverAt(v.Origin, p, s.Now); s.Now.Before(at) {
		b.wakeAt(at)
		return false
	}
	return true
}
