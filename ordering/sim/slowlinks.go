package sim

import (
	"time"

	"tertulia/election"
)

// This file simulates links with long round trips (B14).

// Extra time that phases and checks get, in multiples of [World.lag].
const (
	warmLags     = 30 // for the first voters to get their seats
	faultLags    = 10 // for the fault phase
	convergeLags = 60 // for several elections, view changes and fetches in a row
	stepDownLags = 6  // P-9: the failure detector's timeout, and then that of B11
	replyLags    = 4  // for one exchange with retransmissions, and jitter
	dialLags     = 3  // for the handshakes of a connection
)

// slowDownLinks applies Options.RTT. Each node gets an uplink that is fast, or adds up to half of that round trip, so
// that worlds mix near and distant members. In a third of the worlds, all uplinks are the slowest.
func (w *World) slowDownLinks() {
	if w.opt.RTT <= 0 {
		return
	}
	r := newRand(w.opt.Seed, streamSlowLinks)
	allSlow := r.IntN(3) == 0
	uplinks := make([]time.Duration, len(w.nodes))
	for i := range uplinks {
		uplinks[i] = w.opt.RTT / 4
		if !allSlow {
			uplinks[i] = uplinks[i] * time.Duration(r.IntN(3)) / 2
		}
	}
	for _, links := range w.links {
		for _, l := range links {
			extra := uplinks[l.i] + uplinks[l.j]
			l.delay += extra
			l.jitter += extra / 4
		}
	}
	w.plan.setupTime += time.Duration(r.IntN(warmLags)) * w.lag()
	w.plan.faultTime += faultLags * w.lag()
}

// lagBetween returns the lag that nodes i and j measure.
func (w *World) lagBetween(i, j int) time.Duration { return election.Lag(w.measuredRTT(i, j)) }

// lag returns the longest lag between two nodes.
func (w *World) lag() (longest time.Duration) {
	for i := range w.nodes {
		for j := range i {
			longest = max(longest, w.lagBetween(i, j))
		}
	}
	return longest
}

// withReplyLag returns a limit of the checks, lengthened for the slowest link.
func (w *World) withReplyLag(limit time.Duration) time.Duration { return limit + replyLags*w.lag() }
