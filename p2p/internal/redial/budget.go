// Package redial limits the traffic that a node spends on redialling absent peers. It has no clock or I/O.
//
// A full dial tries every address of a peer, and is expensive because QUIC pads and repeats its first packets. A
// knock tries only the cheap addresses, mostly with a single TCP packet each. All absent peers share one [Budget] for
// both.
package redial

import (
	"sync"
	"time"
)

const day = 24 * time.Hour

// The budget, in bytes.
const (
	knocksPerDay = 2_500_000 // for regular knocks, divided equally among the absent peers
	refillPerDay = 1_500_000 // rate of the token bucket that pays for full dials and early knocks
	bucketSize   = 1_500_000
)

const (
	eagerFor     = time.Minute      // for this long, every attempt may be a full dial
	recentFor    = 5 * time.Minute  // for this long, a peer has priority over those that left earlier
	maxDialPause = 10 * time.Minute // longest pause between full dials, if the budget allows them
)

// Budget is the allowance of all absent peers. The zero value is a full budget. It is safe for concurrent use.
type Budget struct {
	mu      sync.Mutex
	spent   float64 // bytes missing from the bucket at spentAt
	spentAt time.Time
	sharers int // searches that share knocksPerDay
}

// take removes cost bytes from the bucket if it holds more than reserve. The cost does not affect the decision, so
// that peers with few addresses cannot starve those with many.
func (b *Budget) take(now time.Time, cost, reserve int) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	if now.After(b.spentAt) {
		refill := refillPerDay * now.Sub(b.spentAt).Seconds() / day.Seconds()
		b.spent, b.spentAt = max(0, b.spent-refill), now
	}
	if bucketSize-b.spent <= float64(reserve) {
		return false
	}
	b.spent += float64(cost)
	return true
}

func (b *Budget) addSharers(n int) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.sharers += n
}

// knockPause returns the time in which one peer's share pays for a knock.
func (b *Budget) knockPause(cost int) time.Duration {
	b.mu.Lock()
	defer b.mu.Unlock()
	return day / knocksPerDay * time.Duration(cost*b.sharers)
}

// Search is the schedule for one absent peer. It is not safe for concurrent use.
type Search struct {
	budget  *Budget
	began   time.Time
	dialled time.Time // zero before the first full dial
	knocked time.Time // zero before the first knock
}

// Begin starts a search for a peer that was just lost, or may just have become reachable. The caller must call End.
func (b *Budget) Begin(now time.Time) *Search { return &Search{budget: b, began: now} }

// End returns the search's share of the budget to the other peers.
func (s *Search) End() {
	if !s.knocked.IsZero() {
		s.budget.addSharers(-1)
	}
}

// Dial reports whether a full dial of cost bytes may be made now, and if so pays for it. The bucket's last third is
// reserved for first dials and early knocks, and its second third for recently lost peers.
func (s *Search) Dial(now time.Time, cost int) bool {
	if cost == 0 {
		return true
	}
	absent := now.Sub(s.began)
	if absent > eagerFor && now.Sub(s.dialled) < min(absent/3, maxDialPause) {
		return false
	}
	reserve := 0
	switch {
	case absent > recentFor:
		reserve = bucketSize * 2 / 3
	case !s.dialled.IsZero():
		reserve = bucketSize / 3
	}
	if !s.budget.take(now, cost, reserve) {
		return false
	}
	s.dialled = now
	return true
}

// Knock reports whether a knock of cost bytes may be made now, and if so pays for it. The first is always allowed.
// A recently lost peer gets early knocks beyond its share, with exponential backoff.
func (s *Search) Knock(now time.Time, cost int) bool {
	pause := now.Sub(s.knocked)
	switch {
	case cost == 0:
		return true
	case s.knocked.IsZero():
		s.budget.addSharers(1)
	case pause >= s.budget.knockPause(cost):
	case pause >= now.Sub(s.began)/2 && s.budget.take(now, cost, 0):
	default:
		return false
	}
	s.knocked = now
	return true
}
