package node

import (
	"context"
	"slices"
	"time"

	"tertulia/node/internal/host"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// A device that leaves a room while no member is in reach goes on dialing the members, because they may not know its
// address. They must still get its last messages and its Leave entry. A member does not confirm that entry, but stops
// sharing the room.

// farewellWait is how long a member must be connected without sharing the room, to count as informed.
const farewellWait = 30 * time.Second

// farewells holds, for each such room, the time since which a member seems to be informed.
type farewells map[ordering.RoomID]time.Time

// checkFarewells ends the dialing for the rooms whose members are informed.
func (n *Node) checkFarewells(since farewells) {
	for _, r := range n.rooms.All() {
		switch v := r.View(); {
		case v.Meta.Reason != roomview.ReasonUntold || !n.hasInformedMember(v):
			delete(since, r.ID)
		case since[r.ID].IsZero():
			since[r.ID] = time.Now()
		case time.Since(since[r.ID]) >= farewellWait:
			delete(since, r.ID)
			n.host.Go(func(ctx context.Context) {
				if err := r.MarkTold(ctx); err != nil && ctx.Err() == nil {
					r.Log.Warn("could not store that the members know of the departure", "err", err)
				}
				n.membersChanged()
			})
		}
	}
}

// hasInformedMember reports whether another person's member is connected, but does not share the room.
func (n *Node) hasInformedMember(v *roomview.View) bool {
	for d := range n.host.Connections.Where(func(p host.Peer) bool { return !p.Vital.Suspected }) {
		if v.Member[d] && !n.people.Linked.Has(d) && !slices.Contains(v.Connected, d) {
			return true
		}
	}
	return false
}
