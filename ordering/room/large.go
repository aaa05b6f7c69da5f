package room

import (
	"time"

	"tertulia/ordering"
)

// In a large room, the cost of a message must not grow with the square of the members
// (docs/protocol.md#large-rooms). So the leader passes entries on, only seat holders acknowledge
// them, and the other members seldom tell how far they are.

// SmallRoom is the number of members up to which all are connected with each other, and may be in the view.
const SmallRoom = ordering.MaxView

// Waits of large rooms.
const (
	adoptPause     = 50 * time.Millisecond  // between two adoptions by the leader (L8)
	adoptPatience  = time.Second            // that the others wait longer: each adoption makes work for all members
	calmFetchDelay = 250 * time.Millisecond // FetchDelay of a member that gets most entries by way of the leader
)

// isLarge reports whether the room has too many members for all to talk with each other.
func (s *shared) isLarge() bool { return s.graph.MemberCount() > s.cfg.Small }

// spreader returns the device that passes entries on to all others: the leader of a large room.
// It returns false if the room is small, or this replica does not hear a leader.
func (ps *peers) spreader() (ordering.DeviceKey, bool) {
	if !ps.isLarge() {
		return ordering.DeviceKey{}, false
	}
	leader := ps.leader()
	return leader.Device, leader == ps.cfg.Self || ps.hears(leader)
}

// Spreader returns the member that passes on to all others what concerns them; zero if there is none.
func (c *Core) Spreader() ordering.DeviceKey {
	if d, ok := c.peers.spreader(); ok {
		return d
	}
	return ordering.DeviceKey{}
}

// markCalm works out which peers need not know soon how far this replica is. That is so while the
// leader serves both, unless both have a seat. The leader itself has to know it of everybody.
func (ps *peers) markCalm() {
	spreader, spreads := ps.spreader()
	leads, seated := spreader == ps.cfg.Self.Device, ps.hasSeat(ps.cfg.Self.Device)
	for _, p := range ps.all() {
		p.calm = spreads && (leads || p.device != spreader && ps.connected[spreader].hears[p.device]) && !(seated && ps.hasSeat(p.device))
	}
}

// withoutProgress returns a standing without the values that change with every message.
func withoutProgress(s ordering.Standing) ordering.Standing {
	s.Commit, s.LastIndex, s.Applied, s.FinalIndex, s.Clock = 0, 0, 0, 0, 0
	s.OrderHash, s.Seen.Pledge = ordering.Hash{}, nil
	return s
}
