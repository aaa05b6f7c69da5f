package room

import (
	"bytes"
	"slices"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/control"
	"tertulia/ordering/linear"
)

// This file brings other replicas up to date. Observers, the members outside the Raft group, are sent
// committed records. A replica that needs compacted records receives a snapshot instead, and fetches the
// final list up to the snapshot from any peer.

// Limits on sending committed records to observers.
const (
	feedAhead = 1024            // records sent beyond an observer's reported commit index
	feedRetry = 2 * time.Second // timeout after which unconfirmed records are resent

	maxRefusals = 10 // how often a retry interval doubles while records or a final list are refused
)

// feed sends committed records to observers (P5).
func (f *finality) feed() {
	if !f.feedDue && (f.feedAt.IsZero() || f.now.Before(f.feedAt)) {
		return
	}
	if f.peers.awaitsSuccessor() || f.leader.isSettling() {
		f.feedDue, f.feedAt = true, time.Time{} // feed as soon as the wait ends
		return
	}
	f.feedDue, f.feedAt = false, time.Time{}
	if f.rolledBack {
		return
	}
	for _, v := range f.replicasToFeed() {
		k := f.peers.known[v]
		has := k.status.Commit
		if has != k.lastCommit {
			k.lastCommit, k.lastCommitAt = has, f.now
			k.refusals = 0
		}
		if !f.mayRefuseRecords(v) || k.refusedTerm != f.status.Term {
			k.refusals, k.refusedTerm = 0, f.status.Term
		}
		retry := (feedRetry + f.peers.replyLagOf(v.Device)) << min(k.refusals, maxRefusals)
		// An observer is stuck if it makes no progress, even though newer records were sent.
		stuck := !k.at.Before(k.lastCommitAt.Add(retry)) && !f.cfg.mutantFeedsOnward()
		if k.fed <= has || stuck || !f.now.Before(k.fedAt.Add(retry)) {
			k.fed = has
			k.installs = false
			k.lastCommitAt = f.now
			k.refusals++
		}
		for k.fed < f.status.Commit && k.fed < has+feedAhead && !k.installs {
			snapshot := f.log.FeedsSnapshot(k.fed)
			data, upTo := f.log.Feed(k.fed)
			if data == nil || upTo <= k.fed {
				break
			}
			k.fed = upTo
			k.fedAt = f.now
			k.installs = snapshot
			f.peers.signal(v.Device, &ordering.Raft{Data: data})
		}
		if again := k.fedAt.Add(retry); f.leader.pause.on && again.After(f.now) && again.Before(f.leader.quiesceAt) {
			f.feedAt = earliest(f.feedAt, again)
		}
	}
}

// mayRefuseRecords reports whether v may refuse every record from this replica. That is so on the other side of a split,
// and for an observer whose log says that this replica has no seat (P9).
func (f *finality) mayRefuseRecords(v ordering.Origin) bool {
	neitherHasSeat := !f.status.Conf.Seats(f.cfg.Self) && !f.status.Conf.Seats(v)
	takesAnyRecord := f.graph.IsFounder(v.Device) || f.mayInherit(v) // see P11 and P14
	return f.isOnOtherSide(v) || neitherHasSeat && !takesAnyRecord
}

// replicasToFeed returns the replicas to which this one should send committed records, sorted.
func (f *finality) replicasToFeed() (list []ordering.Origin) {
	lacksMajority := len(f.lostVoters()) > 0
	for v, k := range f.peers.known {
		if f.feeds(v, k, lacksMajority) {
			list = append(list, v)
		}
	}
	slices.SortFunc(list, ordering.Origin.Compare)
	return list
}

// feeds reports whether this replica should send committed records to v. The leader serves all observers, and
// other seat holders serve those that cannot reach the leader. The creator also serves those with no known
// leader: seats granted by older versions have no certificate, so such observers trust only the creator (P9).
func (f *finality) feeds(v ordering.Origin, k *replicaInfo, lacksMajority bool) bool {
	s := k.status
	isBehind := s != nil && s.Commit > 0 && s.Commit < f.status.Commit
	isLive := f.peers.live[v.Device] == v // the status of an earlier instance stays behind for ever
	if !isBehind || !isLive || v == f.cfg.Self || !f.isReplica(v.Device) {
		return false
	}
	if lacksMajority && f.peers.reachable(v) {
		if f.feedsFounder(v, k) || f.mayInherit(v) {
			return true // v needs every record to recover the room (P11), or to inherit its vote (P14)
		}
		if f.now.Before(k.electsAt.Add(feedRetry)) {
			return true // v counts this replica as a voter, and may campaign without end among outdated seats
		}
	}
	isCreator := f.cfg.Self.Device == f.graph.Creator().Device // also as a new instance
	if f.status.Conf.Seats(v) || !f.status.Conf.Seats(f.cfg.Self) && !isCreator {
		return false
	}
	needsCreator := s.Leader == (ordering.Origin{}) && isCreator
	leads := f.status.Role == control.Leader
	p := f.peers.connected[v.Device]
	if p == nil {
		return leads && !k.direct // only if v's status arrived through a relay
	}
	if !p.handshakeDone || p.health.Suspected {
		return false
	}
	reachesLeader := f.status.Leader != (ordering.Origin{}) && p.reaches[f.status.Leader.Device]
	return leads || needsCreator || !reachesLeader
}

// feedsFounder reports whether v may recover the room, and could use the records of this replica. A founder takes records
// from a replica without a seat only during a recovery, in which it repeats its status every second.
func (f *finality) feedsFounder(v ordering.Origin, k *replicaInfo) bool {
	mayBeRecovering := f.now.Before(k.urgedAt.Add(feedRetry))
	return f.graph.IsFounder(v.Device) && (f.status.Conf.Seats(f.cfg.Self) || mayBeRecovering)
}

// install installs a snapshot that the control log has received (P8). It waits until the graph has all the
// entries that the snapshot covers, then fetches the missing part of the final list from a peer and verifies
// it.
type install struct {
	*ledger
	snapshot
	busy bool               // a part of the list is being fetched
	from ordering.DeviceKey // the peer that was asked last
}

// snapshot is a pending snapshot and the part of its final list fetched so far.
type snapshot struct {
	control.Snapshot
	state   linear.State
	base    uint64 // index after which order begins
	order   []ordering.Listed
	got     bool               // the last fetch returned data
	failed  ordering.DeviceKey // the last peer whose fetch failed
	retryAt time.Time          // earliest time of the next attempt
	done    bool               // installed, or unusable

	mismatches int // how many fetched lists had other hashes than the snapshot
}

// proceed advances the installation of the pending snapshot, if any.
func (in *install) proceed() {
	held := in.log.Held()
	if held == nil {
		return
	}
	isSame := in.Index == held.Index && in.Term == held.Term && bytes.Equal(in.State, held.State)
	if !isSame || in.base != in.list.Index() {
		state, err := linear.ParseState(held.State)
		var order []ordering.Listed
		if err == nil && in.base == in.list.Index() && state.Index >= in.state.Index {
			order = in.order // the part already fetched is also valid for a newer snapshot
		}
		in.snapshot = snapshot{Snapshot: *held, state: state, base: in.list.Index(), order: order}
		in.done = err != nil // no correct leader sends an unreadable snapshot
	}
	switch {
	case in.done:
	case in.isOvertaken():
		in.log.DropHeld()
	case in.now.Before(in.retryAt):
	case !in.holdsChains():
		in.retryAt = in.now.Add(FetchRetry)
		in.exchange.scheduleFetch()
	case uint64(len(in.order)) == in.state.Index-in.base:
		in.finish()
	case in.isRefused():
		in.retryAt = time.Time{}
	case !in.busy:
		in.fetch()
	}
}

// isOvertaken reports whether the local list has emitted entries that the snapshot lacks, as it can within an open Lamport
// epoch. Entries without an index count too: the snapshot would undo an Admit among them, and void the newcomer's messages.
func (in *install) isOvertaken() bool {
	return in.state.Index < in.base || !in.state.Vector().Covers(in.list.Emitted())
}

// isRefused reports whether this device is a former member whose request for the final list has failed. Peers serve
// that list only to members, so another request would fail too.
func (in *install) isRefused() bool {
	return in.failed != (ordering.DeviceKey{}) && in.peers.former(in.cfg.Self.Device)
}

// wake cancels the retry delay, unless it is due to a failed fetch of the list.
func (in *install) wake() {
	if in.failed == (ordering.DeviceKey{}) {
		in.retryAt = time.Time{}
	}
}

// covers reports whether run is already final in the pending snapshot.
func (in *install) covers(run ordering.Run) bool {
	return in.log.Held() != nil && slices.ContainsFunc(in.state.Emitted, func(e ordering.Ref) bool {
		return e.Origin == run.Origin() && e.Seq >= run.Last().Seq
	})
}

// holdsChains reports whether the graph holds all entries that the snapshot covers.
func (in *install) holdsChains() bool {
	all := true
	for _, e := range in.state.Emitted {
		if !in.graph.HoldsRef(e) {
			all = false
			if e.Seq <= in.graph.Sync()[e.Origin] {
				in.exchange.seekTip(e.Origin, ordering.TipOf(e.Seq, e.Hash))
			}
		}
	}
	return all
}

// fetch asks a peer for the rest of the list: if possible, not the one that failed last.
func (in *install) fetch() {
	var from ordering.DeviceKey
	found := false
	for _, p := range in.peers.all() {
		s := in.peers.statusOf(in.peers.live[p.device])
		hasList := s != nil && s.FinalIndex >= in.state.Index && !s.Diverged
		if hasList && (!found || from == in.failed) {
			from, found = p.device, true
		}
	}
	if !found {
		for _, p := range in.peers.all() {
			p.regained = p.regained || in.isLarge() // request a fresh status; in large rooms it may be stale
		}
		in.retryAt = in.now.Add(FetchRetry)
		return
	}
	in.from = from
	in.busy = true
	in.got = false
	in.ready.FetchFinals = &FetchFinals{From: from, After: in.base + uint64(len(in.order))}
}

// pulled appends a fetched part of the final list that starts at index first.
func (in *install) pulled(from ordering.DeviceKey, first uint64, part []ordering.Listed) {
	have, want := in.base+uint64(len(in.order)), in.state.Index
	requested := in.busy && in.from == from
	if !requested || first != have+1 || have >= want {
		return
	}
	in.order = append(in.order, part[:min(uint64(len(part)), want-have)]...)
	in.got = true
}

func (in *install) ended(from ordering.DeviceKey, err error) {
	if !in.busy || in.from != from {
		return
	}
	in.busy = false
	if err != nil || !in.got {
		in.retryAt, in.failed = in.now.Add(FetchRetry), from
	}
}

// finish verifies the fetched list against the snapshot's two hashes and adds the installation to the Ready.
// A quorum agreed on the snapshot, so a peer that sends a wrong list can only cause another fetch. The pause before
// that fetch doubles, because no list will ever match if the snapshot is from the other side of a split.
func (in *install) finish() {
	hash, sources := in.list.OrderHash(), in.list.SourceHash()
	hashes := make([]ordering.Hash, 0, len(in.order))
	entries := make([]ordering.Hash, 0, len(in.order))
	tips := make(map[ordering.Origin]ordering.Ref, len(in.state.Emitted))
	for _, e := range in.state.Emitted {
		tips[e.Origin] = e
	}
	for _, f := range in.order {
		h, ok := in.graph.At(tips[f.Origin], f.Seq)
		if !ok {
			break
		}
		hash = ordering.NextOrderHash(hash, h)
		hashes = append(hashes, hash)
		entries = append(entries, h)
		sources = ordering.NextSourceHash(sources, f.Source)
	}
	if len(hashes) != len(in.order) || hash != in.state.OrderHash || sources != in.state.SourceHash {
		in.order = nil
		in.retryAt = in.now.Add(FetchRetry << min(in.mismatches, maxRefusals))
		in.mismatches++
		in.failed = in.from
		return
	}
	in.ready.Install = &control.Install{
		Saved:   in.log.Installed(in.Snapshot),
		Mark:    in.state.Mark,
		First:   in.base + 1,
		Order:   in.order,
		Entries: entries,
		Hashes:  hashes,
		Emitted: in.state.Emitted,
	}
	in.done = true
}

// deadline returns when proceed should be retried, or zero.
func (in *install) deadline() time.Time {
	if in.log.Held() == nil || in.busy || in.done {
		return time.Time{}
	}
	return in.retryAt
}
