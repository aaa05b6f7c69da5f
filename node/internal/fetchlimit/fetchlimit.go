// Package fetchlimit slows down a member that fetches a room again and again. It refuses nobody, and knows no room.
package fetchlimit

import (
	"context"
	"sync"
	"time"

	"tertulia/ordering"
)

// A member that fetched a room freeFetches times within a day, or FreeBytes if that is more, gets the rest slowly.
const (
	freeFetches  = 3
	FreeBytes    = 64 << 20
	SlowBytes    = 64 << 10 // a second; the peer gives up below a thousand
	servedDay    = 24 * time.Hour
	measureEvery = time.Hour // how large the room is
)

// Ration counts what members fetched of a room.
type Ration struct {
	Measure func(context.Context) (bytes int, err error)

	Mu       sync.Mutex
	since    time.Time
	Bytes    map[ordering.DeviceKey]int // since then
	size     int                        // of the room
	measured time.Time
}

// Charge counts bytes that a member is about to get, and waits if it has had too much.
func (s *Ration) Charge(ctx context.Context, d ordering.DeviceKey, bytes int) error {
	if !s.tooMuch(ctx, d, bytes, time.Now()) {
		return nil
	}
	select {
	case <-time.After(time.Duration(bytes) * time.Second / SlowBytes):
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// tooMuch counts bytes that a member is about to get, and reports whether it has had too much.
func (s *Ration) tooMuch(ctx context.Context, d ordering.DeviceKey, bytes int, now time.Time) bool {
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
