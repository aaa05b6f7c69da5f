package p2p

import (
	"testing"
	"time"

	"tertulia/p2p/internal/netwatch"
)

func TestNetworkLossRequestsHeartbeatOnIdleLink(t *testing.T) {
	a, b := pair(t)
	eventually(t, "the link slows down", func() bool { return a.intervalWith(b) > time.Second })
	a.handleNetworkChange(netwatch.State{}, netwatch.State{})
	s := a.session(b.Self())
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.doubtedAt.IsZero() {
		t.Error("no heartbeat is requested")
	}
}
