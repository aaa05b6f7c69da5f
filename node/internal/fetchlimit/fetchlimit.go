// Package fetchlimit throttles members that download a room's history repeatedly. It only delays requests and
// never refuses them.
package fetchlimit

import (
	"context"
	"sync"
	"time"

	"tertulia/ordering"
)

// A member is throttled once it has fetched, within a day, [freeFetches] times the size of the room or
// FreeBytes, whichever is more.
const (
	freeFetches  = 3
	FreeBytes    = 64 << 20
	SlowBytes    = 64 << 10 // throttled rate per second; peers give up below 1,000 bytes/s
	servedDay    = 24 * time.Hour
	measureEvery = time.Hour // minimum interval between measurements of the room's size
)

// Limiter counts the bytes that each member fetches from one room, and throttles members over their quota.
type Limiter struct {
	Measure func(context.Context) (bytes int, err error)

	Mu       sync.Mutex
	since    time.Time
	Bytes    map[ordering.DeviceKey]int // bytes served in the current day
	size     int                        // size of the room in bytes
	measured time.Time
}

// Charge counts bytes about to be sent to member d, and sleeps if d is over its quota.
func (s *Limiter) Charge(ctx context.Context, d ordering.DeviceKey, bytes int) error {
	if !s.overQuota(ctx, d, bytes, time.Now()) {
		return nil
	}
	select {
	case <-time.After(time.Duration(bytes) * time.Second / SlowBytes):
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// overQuota counts bytes about to be sent to member d, and reports whether d is over its quota.
func (s *Limiter) overQuota(ctx context.Context, d ordering.DeviceKey, bytes int, now time.Time) bool {
	s.Mu.Lock()
	if now.Sub(s.since) > servedDay {
		s.since, s.Bytes = now, make(map[ordering.DeviceKey]int)
	}
	s.Bytes[d] += bytes
	had, size := s.Bytes[d], s.size
	old := had > max(FreeBytes, freeFetches*size) && now.Sub(s.measured) > measureEvery
	if old {
		s.measured = now
	}
	s.Mu.Unlock()
	if old {
		if now, err := s.Measure(ctx); err == nil {
			size = now
		}
		s.Mu.Lock()
		s.size = size
		s.Mu.Unlock()
	}
	return had > max(FreeBytes, freeFetches*size)
}
