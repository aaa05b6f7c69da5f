package room

import (
	"time"

	"tertulia/ordering"
	"tertulia/ordering/control"
)

// In a large room, the cost of a message must not grow quadratically with the number of members
// (docs/protocol/election.md#large-rooms). The leader therefore forwards entries (spread.go), only seat holders acknowledge them,
// and other members report their progress infrequently.

// SmallRoom is the largest room size at which all members connect to each other and may be in the view.
const SmallRoom = ordering.MaxView

// maxUnconfirmed is the number of records from which an observer confirms them without waiting for more.
const maxUnconfirmed = feedAhead / 4

// Delays used in large rooms.
const (
	adoptPause         = 50 * time.Millisecond  // minimum interval between the leader's empty linking entries (L8)
	followerAdoptDelay = time.Second            // extra delay for non-leaders; each such entry costs every member work
	calmFetchDelay     = 250 * time.Millisecond // replaces FetchDelay when the leader forwards entries to us

	// confirmAfter is how long an observer waits for more records before it confirms those that it has. The leader
	// would send them again after feedRetry.
	confirmAfter = feedRetry - 500*time.Millisecond
)

// isLarge reports whether the room has too many members for a full mesh.
func (s *shared) isLarge() bool { return s.graph.MemberCount() > s.cfg.Small }

// forwarder returns the leader of a large room, which forwards entries to all members. It returns false if the
// room is small or no leader is reachable.
func (ps *peers) forwarder() (ordering.DeviceKey, bool) {
	if !ps.isLarge() {
		return ordering.DeviceKey{}, false
	}
	leader := ps.leader()
	return leader.Device, leader == ps.cfg.Self || ps.reachable(leader)
}

// Spreader returns the leader of a large room, which forwards messages to all members. It returns zero if the
// room is small or no leader is reachable.
func (c *Core) Spreader() ordering.DeviceKey {
	if d, ok := c.peers.forwarder(); ok {
		return d
	}
	return ordering.DeviceKey{}
}

// markCalm marks the peers that need only infrequent progress updates from us: those that the leader of a
// large room serves, unless both we and the peer have a seat. The leader itself always gets prompt updates.
// The marks stay as they are while a successor is awaited.
func (ps *peers) markCalm() {
	if ps.awaitsSuccessor() {
		return
	}
	spreader, spreads := ps.forwarder()
	leads := spreader == ps.cfg.Self.Device
	seated := ps.hasSeat(ps.cfg.Self.Device)
	leaderServes := func(d ordering.DeviceKey) bool {
		return leads || d != spreader && ps.connected[spreader].reaches[d]
	}
	bothSeated := func(d ordering.DeviceKey) bool { return seated && ps.hasSeat(d) }
	for _, p := range ps.all() {
		p.calm = spreads && leaderServes(p.device) && !bothSeated(p.device)
	}
}

// answersFeeds reports whether this replica sends Raft's replies to committed records. An observer of a large room does
// not, because its status confirms many records at once (P5).
func (l *ledger) answersFeeds() bool {
	isObserver := l.status.Role == control.Follower && !l.status.Conf.Seats(l.cfg.Self)
	return !isObserver || !l.isLarge() || l.cfg.mutantAnswersFeeds()
}

// withoutProgress returns s with the fields that change on every message cleared.
func withoutProgress(s ordering.ReplicaStatus) ordering.ReplicaStatus {
	s.Commit = 0
	s.LastIndex = 0
	s.Applied = 0
	s.FinalIndex = 0
	s.Clock = 0
	s.OrderHash = ordering.Hash{}
	s.Seen.Pledge = nil
	return s
}

// withTermOf returns s with the leader, the term and the epoch of an earlier status. A calm peer learns of these from
// the leader.
func withTermOf(s, earlier ordering.ReplicaStatus) ordering.ReplicaStatus {
	s.Leader = earlier.Leader
	s.Term, s.LastTerm = earlier.Term, earlier.LastTerm
	s.Epoch = earlier.Epoch
	return s
}

// namesOtherLeader reports whether a status names a leader other than its sender.
func namesOtherLeader(s *ordering.ReplicaStatus) bool {
	return s.Leader != ordering.Origin{} && s.Leader != s.Origin
}

// noteReceiptOwed records that the author of an accepted run waits to learn of its delivery. Nobody waits for that
// with an empty entry, which the leader writes for nearly every message (L8).
func (ps *peers) noteReceiptOwed(run ordering.Run) {
	author := ps.connected[run.Origin().Device]
	if author != nil && run.Last().Kind != ordering.KindNull {
		author.awaitsReceipt = true
	}
}

// mayPostpone reports whether our changed status may wait for the next digest. That is so if we are an observer, p is
// the leader of a large room, and the status reports only progress.
func (st *statusExchange) mayPostpone(p *peer, now, last ordering.ReplicaStatus) bool {
	spreader, exists := st.peers.forwarder()
	if !exists || spreader != p.device || st.peers.hasSeat(st.cfg.Self.Device) {
		return false
	}
	isWithDigest := p.digest.After(p.lastSent.at)
	if isWithDigest || p.awaitsReceipt || now.Commit >= last.Commit+maxUnconfirmed {
		return false
	}
	now.Seen.Seq, now.Seen.Hash = last.Seen.Seq, last.Seen.Hash
	return withoutProgress(now) == withoutProgress(last)
}

// confirmationDue returns when a postponed status must confirm the records that the leader has sent, or zero if there
// are none.
func (st *statusExchange) confirmationDue(now, last ordering.ReplicaStatus) time.Time {
	if now.Commit == last.Commit {
		return time.Time{}
	}
	return st.commitAt.Add(confirmAfter)
}
