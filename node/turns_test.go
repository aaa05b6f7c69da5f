package node

import (
	"time"

	"tertulia/node/internal/host"
)

// The helpers in this file play groups whose computers are on in turns.

const (
	aWeek = 7 * host.Day
	// meetingTime is how long two computers stay on together. It is longer than the pause between two dials.
	meetingTime = 2 * time.Minute
)

// switchOff stops the nodes.
func switchOff(nodes ...*rig) {
	for _, r := range nodes {
		r.stop()
	}
}

// switchOn starts stopped nodes again, in place. Like computers on one local network, they learn each other's addresses.
func switchOn(nodes ...*rig) {
	for i, r := range nodes {
		*r = *r.again()
		for _, earlier := range nodes[:i] {
			r.host.Net.Meet(earlier.Addrs())
		}
	}
}

// meetBriefly starts two stopped nodes, and stops them again after meetingTime.
func meetBriefly(a, b *rig) {
	switchOn(a, b)
	time.Sleep(meetingTime)
	switchOff(a, b)
}

// workAlone starts a stopped node, runs act, and stops the node again.
func (r *rig) workAlone(act func()) {
	switchOn(r)
	time.Sleep(10 * time.Second)
	act()
	r.stop()
}
