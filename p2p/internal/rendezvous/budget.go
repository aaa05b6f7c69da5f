package rendezvous

import (
	"sync"
	"time"
)

const (
	dailyBytes   = 14_000_000 // refill of the budget
	burstBytes   = 3_000_000  // capacity of the budget, which is full at the start
	serverFactor = 10         // multiplies both at a server
	// maxDebtBytes is how far the budget can be overdrawn. It covers the steps that run at once, which are charged afterwards.
	// More is forgiven, so that new invites cannot stop the search for members for long.
	maxDebtBytes = 400_000
)

// The share of the budget that must be left for each kind of work, so that less important work stops first. Polling
// the inbox, answering calls and new invites (channel.isAwaited) are charged, but never wait.
const (
	reserveForFavourites = 0.01
	reserveForRetries    = 0.25
	reserveForOthers     = 0.5
)

// budget is a token bucket for the traffic of the search. Traffic is charged after it has occurred.
type budget struct {
	scale   float64      // 1, or serverFactor
	traffic func() int64 // all bytes so far

	mu      sync.Mutex
	used    float64 // bytes missing from a full bucket, divided by scale
	charged int64   // the result of traffic at the last update
	updated time.Time
}

// hasLeft reports whether at least the given share of the capacity is available.
func (b *budget) hasLeft(share float64) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	traffic := b.traffic()
	b.used += float64(traffic-b.charged) / b.scale
	b.used -= dailyBytes * time.Since(b.updated).Hours() / 24
	b.used = min(max(b.used, 0), burstBytes+maxDebtBytes)
	b.charged = traffic
	b.updated = time.Now()
	return b.used <= (1-share)*burstBytes
}
