package election

import (
	"time"

	"tertulia/ordering"
	"tertulia/ordering/mutant"
)

// DefaultHold is T_hold for a voter without flaps (B8).
const DefaultHold = 10 * time.Second

const (
	maxHold       = 10 * time.Minute        // B8: T_hold doubles up to this; a voter that was steady for as long starts afresh
	lagGrace      = time.Second             // B8: how long a voter under load may lag and still count as caught up
	transferRetry = 1500 * time.Millisecond // B9: the control log gives up a transfer after 1 s
)

// holdOf returns the present T_hold of a voter (B8).
func (b *Bully) holdOf(o ordering.Origin, now time.Time) time.Duration {
	p := b.peers[o]
	if b.cfg.Mutant == mutant.TakesOverAtOnce {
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

// takeoverAt returns when a voter takes over if it stays ready: after its T_hold, or
// earlier, when its last flap is maxHold ago and T_hold is short again.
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

// flap counts a loss or a takeover of the voter (B8).
func (p *peer) flap(now time.Time) {
	if now.Sub(p.flappedAt) >= maxHold {
		p.flaps = 0
	}
	const enough = 62 // even 1 ns, doubled so often, is above maxHold
	p.flaps, p.flappedAt = min(p.flaps+1, enough), now
}

// trackPeers counts the voters that were lost since the last call, and drops what is
// known of origins that vote no more. If a majority was lost, this replica itself was
// cut off, and after a sleep nothing is known. Neither counts as a flap.
func (b *Bully) trackPeers(s *Scene, justWoke bool) {
	heard := 0
	for i := range s.Voters {
		if v := &s.Voters[i]; v.Heard || v.Origin == b.cfg.Self {
			heard++
		}
	}
	for i := range s.Voters {
		v := &s.Voters[i]
		p := b.peer(v.Origin)
		if p.heard && !v.Heard && !justWoke && heard >= s.majority() {
			p.flap(s.Now)
		}
		p.heard = v.Heard && !justWoke
		if s.Role != Leader || justWoke {
			p.readySince, p.caughtUpAt, p.offered = time.Time{}, time.Time{}, false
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

// lead does the duties of a leader: announce itself (B7), and hand over when it is
// about to leave (B9) or a voter of higher rank is ready (B8).
func (b *Bully) lead(s *Scene, self *Voter) {
	if s.Leading && b.announcedTerm != s.Term {
		b.announcedTerm = s.Term
		for i := range s.Voters {
			if v := &s.Voters[i]; v != self {
				b.send(s, v.Origin, ordering.Coordinator)
			}
		}
	}
	if s.Draining {
		for _, p := range b.peers { // if it stays after all, each T_hold begins anew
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
func (b *Bully) handOver(s *Scene, self *Voter) {
	if retry := b.transferredAt.Add(transferRetry); !b.transferredAt.IsZero() && s.Now.Before(retry) {
		b.wakeAt(retry)
		return
	}
	best := b.bestHeir(s, self)
	if best == nil { // all had their chance: begin again
		for _, p := range b.peers {
			p.offered = false
		}
		best = b.bestHeir(s, self)
	}
	if best == nil {
		return
	}
	b.peer(best.Origin).offered = true
	b.transferredAt = s.Now
	b.act(Transfer{best.Origin})
	b.wakeAt(s.Now.Add(transferRetry))
}

// bestHeir returns the best voter that was not offered the leadership yet: caught up
// first, then of highest rank.
func (b *Bully) bestHeir(s *Scene, self *Voter) *Voter {
	var best *Voter
	for i := range s.Voters {
		v := &s.Voters[i]
		if v == self || !v.Heard || !v.Eligible || v.Former || b.peer(v.Origin).offered {
			continue
		}
		if best == nil || v.CaughtUp && !best.CaughtUp || v.CaughtUp == best.CaughtUp && b.compare(v, best) > 0 {
			best = v
		}
	}
	return best
}

// yield transfers the leadership to the highest-ranking voter above this one that was
// ready for its T_hold (B8).
func (b *Bully) yield(s *Scene, self *Voter) {
	var best *Voter
	for i := range s.Voters {
		v := &s.Voters[i]
		if v != self && b.mayTakeOver(s, self, v) && (best == nil || b.compare(v, best) > 0) {
			best = v
		}
	}
	if best == nil || s.Busy || !s.Leading {
		return // when this changes, Update is called
	}
	p := b.peer(best.Origin)
	p.flap(s.Now)
	p.readySince = s.Now
	b.act(Transfer{best.Origin})
	b.wakeAt(s.Now.Add(b.holdOf(best.Origin, s.Now)))
}

// mayTakeOver reports whether v is caught up and was ready for its T_hold. If it is
// only a matter of time, it sets the deadline.
func (b *Bully) mayTakeOver(s *Scene, self, v *Voter) bool {
	p := b.peer(v.Origin)
	caughtUp := v.CaughtUp || b.cfg.Mutant == mutant.TakesOverBehind
	if caughtUp {
		p.caughtUpAt = s.Now
	}
	if !v.Heard || !v.Eligible || b.compare(v, self) <= 0 || s.Now.Sub(p.caughtUpAt) > lagGrace {
		p.readySince = time.Time{}
		return false
	}
	if p.readySince.IsZero() {
		p.readySince = s.Now
	}
	if !caughtUp {
		b.wakeAt(p.caughtUpAt.Add(lagGrace + 1))
		return false
	}
	if at := b.takeoverAt(v.Origin, p, s.Now); s.Now.Before(at) {
		b.wakeAt(at)
		return false
	}
	return true
}
