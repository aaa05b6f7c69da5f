package room

import (
	"slices"
	"time"

	"tertulia/ordering"
)

// signInterval is the minimum interval between signing the hard state when only records or entries were added.
// Signing for each of them would delay finality.
const signInterval = 100 * time.Millisecond

// hardStateUpdate returns the signed hard state to attach to a Raft message or Ack, or nil if it is unchanged or
// signing is rate-limited. The next status message covers any skipped changes.
func (l *ledger) hardStateUpdate() *ordering.SignedHardState {
	if old := l.signedState; old != nil && !l.now.Equal(l.signedAt) {
		p := l.hardState()
		sameVote := p.Term == old.Term && p.Vote == old.Vote
		sameEpoch := p.Epoch == old.Epoch && p.Sealed == old.Sealed
		rateLimited := sameVote && sameEpoch && l.now.Before(l.signedAt.Add(signInterval))
		if old.Covers(&p) || rateLimited {
			return nil
		}
	}
	return l.signedHardState()
}

// signedHardState returns the signed hard state as of the next Ready, signing again only if it has advanced. It
// returns nil if this replica has no seat and is not in the view.
func (l *ledger) signedHardState() *ordering.SignedHardState {
	if !l.status.Conf.Seats(l.cfg.Self) && !l.holdback.Member() {
		return nil
	}
	if p := l.hardState(); l.signedState == nil || !l.signedState.Covers(&p) {
		p.Sign(l.cfg.Key, l.cfg.Room)
		l.signedState, l.signedAt = &p, l.now
	}
	return l.signedState
}

// hardState returns the unsigned hard state that will be on disk once the next Ready is persisted. That Ready
// covers everything that the log and the graph have accepted.
func (l *ledger) hardState() ordering.SignedHardState {
	e := l.list.Epoch()
	p := ordering.SignedHardState{Origin: l.cfg.Self, Epoch: e.N}
	p.Term, p.Vote, p.Match = l.log.Promised()
	if l.isLamport() {
		p.Sealed, p.Clock = l.holdback.SealedHere(), l.graph.Clock()
		have := l.graph.Sync()
		for i, o := range e.View {
			p.Have[i] = have[o]
		}
	}
	return p
}

// provesRollback reports whether p was signed by this replica but is ahead of its disk, which proves a rollback
// (docs/protocol/entries.md#set-back).
func (l *ledger) provesRollback(p *ordering.SignedHardState) bool {
	if p == nil || p.Origin != l.cfg.Self {
		return false
	}
	kept := l.hardState()
	kept.Match = max(kept.Match, l.status.LastIndex) // a snapshot may have replaced the last record
	return !kept.Covers(p) && (p.Verify(l.cfg.Room) || l.cfg.mutantBelieveClaim())
}

// recordHardState stores a peer's newest signed hard state and checks it for a double vote. The signature is
// verified only when the state is used as evidence.
func (f *finality) recordHardState(from ordering.Origin, p *ordering.SignedHardState) {
	switch {
	case p == nil || p.Origin != from || f.cfg.mutantForgetPledge():
		return
	case from != f.peers.live[from.Device] && !slices.Contains(f.list.Epoch().View, from) && !f.status.Conf.Seats(from):
		return // an unknown instance may be fabricated
	}
	k := f.peers.knownOf(from)
	if votedTwice(k.seen.Pledge, p) {
		f.recordDoubleVote(k.seen.Pledge, p)
	}
	if k.seen.Pledge == nil || !k.seen.Pledge.Covers(p) {
		k.seen.Pledge, k.dirty = p, true
	}
}
