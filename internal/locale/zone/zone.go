// Package zone tracks the system's current time zone. [time.Local] is loaded only once and cannot safely be
// changed while other goroutines run. This package re-reads the zone on demand, so it needs no goroutine or
// timer.
package zone

import (
	"sync"
	"time"
)

// maxAge is how long the system's zone is cached.
const maxAge = time.Second

var system = cache{ask: follow()}

// Here returns the system's current time zone. The pointer stays the same until the zone changes.
func Here() *time.Location { return system.at(time.Now()) }

// Local converts t to the system's time zone, unless its location came from [OfReader].
func Local(t time.Time) time.Time {
	if _, elsewhere := readers.Load(t.Location()); elsewhere {
		return t
	}
	return t.In(Here())
}

// Now returns the current time in the system's time zone, without a monotonic clock reading.
func Now() time.Time { return Local(time.Now()) }

// cache holds the system's zone for up to maxAge.
type cache struct {
	ask func() *time.Location // reads the system's zone; called with mu held

	mu    sync.Mutex
	zone  *time.Location
	asked time.Time
}

func (c *cache) at(now time.Time) *time.Location {
	c.mu.Lock()
	defer c.mu.Unlock()
	if now.Sub(c.asked).Abs() >= maxAge {
		c.zone = c.ask()
		c.asked = now
	}
	return c.zone
}
