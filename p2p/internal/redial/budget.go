// Package redial limits the traffic that a node spends on redialling absent peers. It has no clock or I/O.
//
// A full dial tries every address of a peer, and is expensive because QUIC pads and repeats its first packets. A
// knock tries only the cheap addresses, mostly with a single small packet each. All absent peers share one [Budget]
// for both.
package redial

import (
	"sync"
	"time"
)

const day = 24 * time.Hour

// The budget, in bytes. The local network and the internet each have a token bucket of their own.
const (
	remoteKnocksPerDay = 2_500_000 // for regular knocks beyond the local network, divided equally among the absent peers
	localKnocksPerDay  = 6_000_000 // the same for knocks on the local network
	refillPerDay       = 1_500_000 // rate of a token bucket, which pays for full dials and early knocks
	bucketSize         = 1_500_000
)

const (
	eagerFor      = time.Minute      // for this long, every attempt may be a full dial
	recentFor     = 3 * time.Minute  // for this long, a peer has priority over those that left earlier
	lateDialPause = 10 * time.Minute // pause between full dials after recentFor, if the budget allows them
	// lateLocalDialPause is the same on the local network, where knocks reach every address.
	lateLocalDialPause = 2 * time.Hour
)

// Budget is the allowance of all absent peers. The zero value is a full budget. It is safe for concurrent use.
type Budget struct {
	remote, local allowance
}

// allowance is the budget for either the local network or the internet.
type allowance struct {
	mu      sync.Mutex
	spent   float64 // bytes missing from the bucket at spentAt
	spentAt time.Time
	sharers int // searches that share the bytes for regular knocks
}

// take removes cost bytes from the bucket if it holds more than reserve. The cost does not affect the decision, so
// that peers with few addresses cannot starve those with many.
func (a *allowance) take(now time.Time, cost, reserve int) bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	if now.After(a.spentAt) {
		refill := refillPerDay * now.Sub(a.spentAt).Seconds() / day.Seconds()
		a.spent, a.spentAt = max(0, a.spent-refill), now
	}
	if bucketSize-a.spent <= float64(reserve) {
		return false
	}
	a.spent += float64(cost)
	return true
}

func (a *allowance) addSharers(n int) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.sharers += n
}

// share is one search's equal part of an allowance's bytes for regular knocks.
type share struct {
	*allowance
	perByte time.Duration // the time in which the whole allowance earns one byte
	knocked time.Time     // zero before the first knock, which makes the search a sharer
}

// covers reports whether the time since the last knock has paid for one of cost bytes. The first knock is free.
func (s *share) covers(now time.Time, cost int) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.knocked.IsZero() || now.Sub(s.knocked) >= s.perByte*time.Duration(cost*s.sharers)
}

// record notes a knock.
func (s *share) record(now time.Time) {
	if s.knocked.IsZero() {
		s.addSharers(1)
	}
	s.knocked = now
}

// release returns the share to the other searches.
func (s *share) release() {
	if !s.knocked.IsZero() {
		s.addSharers(-1)
	}
}

// Search is the schedule for one absent peer. It is not safe for concurrent use.
type Search struct {
	began         time.Time
	dialled       time.Time // zero before the first full dial
	remote, local share
}

// Begin starts a search for a peer that was just lost, or may just have become reachable. The caller must call End.
func (b *Budget) Begin(now time.Time) *Search {
	return &Search{
		began:  now,
		remote: share{allowance: &b.remote, perByte: day / remoteKnocksPerDay},
		local:  share{allowance: &b.local, perByte: day / localKnocksPerDay},
	}
}

// End returns the search's share of the budget to the other peers.
func (s *Search) End() {
	s.remote.release()
	s.local.release()
}

// Dial reports whether a full dial of cost bytes may be made now, and if so pays for it.
func (s *Search) Dial(now time.Time, cost int) bool {
	return s.dial(now, cost, s.remote.allowance, lateDialPause)
}

// DialLocally is like Dial for a peer that has no address beyond the local network.
func (s *Search) DialLocally(now time.Time, cost int) bool {
	return s.dial(now, cost, s.local.allowance, lateLocalDialPause)
}

// dial pays for a full dial if it is due. The bucket's last third is reserved for first dials and early knocks, and its
// second third for recently lost peers.
func (s *Search) dial(now time.Time, cost int, from *allowance, latePause time.Duration) bool {
	if cost == 0 {
		return true
	}
	absent := now.Sub(s.began)
	var pause time.Duration
	reserve := bucketSize / 3
	switch {
	case absent > recentFor:
		pause, reserve = latePause, bucketSize*2/3
	case s.dialled.IsZero():
		reserve = 0
	case absent > eagerFor:
		pause = absent / 3
	}
	if now.Sub(s.dialled) < pause || !from.take(now, cost, reserve) {
		return false
	}
	s.dialled = now
	return true
}

// Knock reports whether a knock of cost bytes beyond the local network may be made now, and if so pays for it. The
// first is always allowed. A recently lost peer gets early knocks beyond its share, with exponential backoff.
func (s *Search) Knock(now time.Time, cost int) bool {
	if cost == 0 {
		return true
	}
	isEarlyKnockDue := now.Sub(s.remote.knocked) >= now.Sub(s.began)/2
	isAllowed := s.remote.covers(now, cost) || isEarlyKnockDue && s.remote.take(now, cost, 0)
	if isAllowed {
		s.remote.record(now)
	}
	return isAllowed
}

// KnockLocally is like Knock for the local network, where a recently lost peer is not limited to its share.
func (s *Search) KnockLocally(now time.Time, cost int) bool {
	if cost == 0 {
		return true
	}
	isAllowed := now.Sub(s.began) <= recentFor || s.local.covers(now, cost)
	if isAllowed {
		s.local.record(now)
	}
	return isAllowed
}
