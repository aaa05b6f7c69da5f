package room

import (
	"maps"
	"slices"

	"tertulia/ordering"
)

// This file detects double voting (docs/protocol/control-log.md#twice). A replica's signed hard state includes its vote.
// A leader sends out its voters' signed states, and each replica compares them with its own copies. Two
// different votes in one term prove that the voter is malicious or was rolled back.

// votesFor returns the current term's signed votes to attach to a leader's message. It returns nil if we do
// not lead, or have already sent them to this peer in this term and connection.
func (l *ledger) votesFor(to ordering.Origin) (votes []*ordering.SignedHardState) {
	term, leads := l.log.Leads()
	k := l.peers.knownOf(to)
	if !leads || k.votesSentTerm == term {
		return nil
	}
	k.votesSentTerm = term
	for _, v := range l.voters() {
		p := l.signedState
		if v != l.cfg.Self {
			p = l.peers.knownOf(v).seen.Pledge
		}
		if p != nil && p.Term == term && p.Vote != 0 {
			votes = append(votes, p)
		}
	}
	return votes
}

// handleVotes checks signed hard states forwarded by a peer for double votes and for a local rollback. States
// that are already known are not verified again.
func (f *finality) handleVotes(votes []*ordering.SignedHardState) {
	for i, p := range votes {
		if p.Origin == f.cfg.Self {
			if f.provesRollback(p) {
				f.markRolledBack()
			}
			continue
		}
		if i > 0 && votes[i-1].Origin == p.Origin && votedTwice(votes[i-1], p) {
			f.recordDoubleVote(votes[i-1], p)
		}
		k := f.peers.known[p.Origin]
		if k == nil {
			continue
		}
		known := k.seen.Pledge
		isNews := known == nil || p.Term > known.Term || votedTwice(known, p)
		if !isNews {
			continue
		}
		if !p.Verify(f.cfg.Room) {
			return
		}
		f.recordHardState(p.Origin, p)
	}
}

// votedTwice reports whether two states of one replica have different votes in the same term.
func votedTwice(a, b *ordering.SignedHardState) bool {
	if a == nil || a.Term != b.Term {
		return false
	}
	bothVoted := a.Vote != 0 && b.Vote != 0
	return bothVoted && a.Vote != b.Vote
}

// recordDoubleVote handles two conflicting votes by one replica. If both signatures are valid, it sends the proof to
// all peers and excludes the replica from ordering.
func (f *finality) recordDoubleVote(a, b *ordering.SignedHardState) {
	recorded := f.peers.doubleVoters[b.Origin] != nil
	full := len(f.peers.doubleVoters) >= ordering.MaxMembers
	if recorded || full || f.cfg.mutantVoteTwice() {
		return
	}
	if !a.Verify(f.cfg.Room) || !b.Verify(f.cfg.Room) {
		return
	}
	f.peers.doubleVoters[b.Origin] = &ordering.Votes{Pledges: []*ordering.SignedHardState{a, b}}
	f.addEvent(Event{Kind: Forked, Origin: b.Origin})
	for _, p := range f.peers.all() {
		f.peers.signal(p.device, f.peers.doubleVoters[b.Origin])
	}
	f.wake()
}

// sendDoubleVotes sends p every known proof of double voting.
func (f *finality) sendDoubleVotes(p *peer) {
	for _, v := range f.peers.sortedDoubleVoters() {
		f.peers.signal(p.device, f.peers.doubleVoters[v])
	}
}

// sortedDoubleVoters returns the replicas that voted twice.
func (ps *peers) sortedDoubleVoters() []ordering.Origin {
	return slices.SortedFunc(maps.Keys(ps.doubleVoters), ordering.Origin.Compare)
}
