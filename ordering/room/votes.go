package room

import (
	"maps"
	"slices"

	"tertulia/ordering"
)

// This file detects double voting (docs/protocol.md#twice). A replica's signed hard state includes its vote.
// A leader sends out its voters' signed states, and each replica compares them with its own copies. Two
// different votes in one term prove that the voter is malicious or was rolled back.

// votesFor returns the current term's signed votes to attach to a leader's message. It returns nil if we do
// not lead, or have already sent them to this peer in this term and connection.
func (l *ledger) votesFor(to ordering.Origin) (votes []*ordering.Pledge) {
	term, leads := l.log.Leads()
	k := l.peers.knownOf(to)
	if !leads || k.shown == term {
		return nil
	}
	k.shown = term
	for _, v := range l.voters() {
		p := l.pledged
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
func (f *finality) handleVotes(votes []*ordering.Pledge) {
	for i, p := range votes {
		if p.Origin == f.cfg.Self {
			if f.forgot(p) {
				f.fallSilent()
			}
			continue
		}
		if i > 0 && votes[i-1].Origin == p.Origin && votedTwice(votes[i-1], p) {
			f.convict(votes[i-1], p)
		}
		k := f.peers.known[p.Origin]
		if k == nil || k.seen.Pledge != nil && p.Term <= k.seen.Pledge.Term && !votedTwice(k.seen.Pledge, p) {
			continue
		}
		if !p.Verify(f.cfg.Room) {
			return
		}
		f.remember(p.Origin, p)
	}
}

// votedTwice reports whether two states of one replica have different votes in the same term.
func votedTwice(a, b *ordering.Pledge) bool {
	return a != nil && a.Term == b.Term && a.Vote != b.Vote && a.Vote != 0 && b.Vote != 0
}

// convict handles two conflicting votes by one replica. If both signatures are valid, it sends the proof to
// all peers and excludes the replica from ordering.
func (f *finality) convict(a, b *ordering.Pledge) {
	if f.peers.liars[b.Origin] != nil || len(f.peers.liars) >= ordering.MaxMembers || f.cfg.mutantVoteTwice() || !a.Verify(f.cfg.Room) || !b.Verify(f.cfg.Room) {
		return
	}
	f.peers.liars[b.Origin] = &ordering.Votes{Pledges: []*ordering.Pledge{a, b}}
	f.tellPeople(Event{Kind: Forked, Origin: b.Origin})
	for _, p := range f.peers.all() {
		f.peers.signal(p.device, f.peers.liars[b.Origin])
	}
	f.wake()
}

// accuse sends p every known proof of double voting.
func (f *finality) accuse(p *peer) {
	for _, v := range f.peers.accused() {
		f.peers.signal(p.device, f.peers.liars[v])
	}
}

// accused returns the replicas that voted twice.
func (ps *peers) accused() []ordering.Origin {
	return slices.SortedFunc(maps.Keys(ps.liars), ordering.Origin.Compare)
}
