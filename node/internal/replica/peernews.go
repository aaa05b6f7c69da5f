package replica

import (
	"slices"
	"sync"

	"tertulia/internal/async/wake"
	"tertulia/ordering"
	core "tertulia/ordering/room"
)

// peerNews holds the changes of the node's connections that a room has not applied yet. Unlike the inbox, it never drops
// a change. It is safe for concurrent use.
type peerNews struct {
	added wake.Signal

	mu        sync.Mutex
	reconcile bool           // the set of peers that share the room may have changed
	reports   []healthReport // oldest first
}

// healthReport is the failure detector's report on a peer.
type healthReport struct {
	peer   ordering.DeviceKey
	health core.PeerHealth
}

func (n *peerNews) addReconcile() {
	n.mu.Lock()
	n.reconcile = true
	n.mu.Unlock()
	n.added.Wake()
}

// addReport replaces a waiting report on the same peer, unless only one of the two suspects it. So at most two reports
// wait for each peer, and the room learns of a suspicion even if it has ended.
func (n *peerNews) addReport(report healthReport) {
	isOutdated := func(old healthReport) bool {
		return old.peer == report.peer && old.health.Suspected == report.health.Suspected
	}
	n.mu.Lock()
	n.reports = slices.DeleteFunc(n.reports, isOutdated)
	n.reports = append(n.reports, report)
	n.mu.Unlock()
	n.added.Wake()
}

// take removes and returns the waiting changes.
func (n *peerNews) take() (reconcile bool, reports []healthReport) {
	select {
	case <-n.added:
	default:
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	reconcile, reports = n.reconcile, n.reports
	n.reconcile, n.reports = false, nil
	return reconcile, reports
}
