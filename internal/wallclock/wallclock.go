// Package wallclock provides the date and time of one node, so that simulated nodes in one process can disagree
// about the date.
//
// Read the node's clock for every time that is stored, sent, or compared with such a time. Use package time for the
// deadlines of sockets and contexts. Never compare times from the two sources.
package wallclock

import "time"

// Clock is a node's clock. The zero value is the system's clock.
type Clock struct {
	Offset time.Duration // how far the clock is ahead of the system's clock
}

// Now is like [time.Now].
func (c Clock) Now() time.Time { return time.Now().Add(c.Offset) }

// Since is like [time.Since].
func (c Clock) Since(t time.Time) time.Duration { return c.Now().Sub(t) }

// Until is like [time.Until].
func (c Clock) Until(t time.Time) time.Duration { return t.Sub(c.Now()) }
