// Package zone knows the system's time zone as it is now. [time.Local] is read once, and cannot be
// changed while other goroutines run. This package asks the system again when a time is shown, so
// it has no goroutine and no timer.
package zone

import (
	"sync"
	"time"
)

// maxAge is how long an answer of the system is used.
const maxAge = time.Second

var system = cache{ask: follow()}

// Here returns the time zone. It is the same pointer until the zone changes.
func Here() *time.Location { return system.at(time.Now()) }

// Local returns t in the time zone, unless it is in that of a reader elsewhere.
func Local(t time.Time) time.Time {
	if _, elsewhere := readers.Load(t.Location()); elsewhere {
		return t
	}
	return t.In(Here())
}

// Now returns the time in the time zone. It has no monotonic reading.
func Now() time.Time { return Local(time.Now()) }

type cache struct {
	ask func() *time.Location // is called under mu

	mu    sync.Mutex
	zone  *time.Location
	asked time.Time
}

func (c *cache) at(now time.Time) *time.Location {
	c.mu.Lock()
	defer c.mu.Unlock()
	if now.Sub(c.asked).Abs() >= maxAge {
		c.zone, c.asked = c.ask(), now
	}
	return c.zone
}
