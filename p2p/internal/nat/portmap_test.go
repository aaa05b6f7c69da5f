package nat

import (
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	basichost "github.com/libp2p/go-libp2p/p2p/host/basic"
)

// router is the port mapping of one search for a router.
type router struct {
	basichost.NATManager
	found bool
	open  *atomic.Int32
}

func (r router) HasDiscoveredNAT() bool { return r.found }

func (r router) Close() error { r.open.Add(-1); return nil }

func TestTheRouterIsLookedForUntilItAnswersAndInEachNetwork(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var searches, open atomic.Int32
		p := NewPortMap(func() basichost.NATManager {
			open.Add(1)
			return router{found: searches.Add(1) >= 3, open: &open}
		})
		time.Sleep(24 * time.Hour)
		if !p.HasDiscoveredNAT() || searches.Load() != 3 {
			t.Errorf("%d searches for a router that answers the third", searches.Load())
		}
		p.Renew()
		if synctest.Wait(); searches.Load() != 4 || open.Load() != 1 {
			t.Errorf("in another network: %d searches, %d open", searches.Load(), open.Load())
		}
		if p.Close(); open.Load() != 0 {
			t.Error("a mapping stays")
		}
	})
}
