//go:build e2e

package e2e

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"
)

// With the flags that people use nobody chooses a port.
func TestAllNodesReconnectAfterBeingKilledAndRestarted(t *testing.T) {
	var members []*member
	var invite string
	for i := range 5 {
		m := newMember(t, fmt.Sprintf("n%d", i+1))
		m.addr = ""
		members = append(members, m)
		if i == 0 {
			invite = m.up("--bootstrap").Invite
			continue
		}
		m.up("--join", invite)
		m.expect("the room", 1, func(l line) bool { return l.Event == "room" && l.State == "joined" })
	}
	// whole waits until each is connected with each, and returns when that was so.
	whole := func() (at time.Time) {
		t.Helper()
		for _, m := range members {
			for _, other := range members {
				if m != other {
					l := m.expect("a connection with "+other.name, 1, func(l line) bool {
						return l.Event == "peer" && l.NodeID == other.name && l.State == "connected"
					})
					at = latest(at, l.at)
				}
			}
		}
		return at
	}
	whole()
	for _, m := range members {
		m.kill()
	}
	var up time.Time
	for _, i := range rand.Perm(len(members)) {
		up = latest(up, members[i].up().at)
	}
	t.Logf("whole again %s after the last was up", whole().Sub(up))
	late := newMember(t, "late")
	late.addr = ""
	late.up("--join", invite)
	late.expect("the room", 1, func(l line) bool { return l.Event == "room" && l.State == "joined" })
}

func latest(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}
