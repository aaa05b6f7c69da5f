package room

import (
	"maps"
	"slices"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/control"
	"tertulia/ordering/linear"
	"tertulia/ordering/mutant"
)

// Observers are fed committed records. A replica that needs records which the log no longer has
// gets a snapshot, and the final list up to it from any peer.

// Limits of feeding.
const (
	feedAhead = 1024            // records sent to an observer beyond those that it said to have
	feedRetry = 2 * time.Second // after that, records that were sent count as lost
)

// feed sends committed records to observers (P5).
func (f *finality) feed() {
	if !f.feedDue {
		return
	}
	f.feedDue = false
	if f.silent {
		return
	}
	for _, v := range slices.SortedFunc(maps.Keys(f.peers.known), ordering.Origin.Compare) {
		k := f.peers.known[v]
		if !f.feeds(v, k) {
			continue
		}
		has := k.standing.Commit
		if has != k.had {
			k.had, k.hadAt = has, f.now
		}
		stuck := !k.at.Before(k.hadAt.Add(feedRetry)) && f.cfg.Mutant != mutant.FeedsOnward // while newer records keep coming
		if k.fed <= has || stuck || !f.now.Before(k.fedAt.Add(feedRetry)) {
			k.fed, k.installs, k.hadAt = has, false, f.now
		}
		for k.fed < f.status.Commit && k.fed < has+feedAhead && !k.installs {
			snapshot := f.log.FeedsSnapshot(k.fed)
			data, upTo := f.log.Feed(k.fed)
			if data == nil || upTo <= k.fed {
				break
			}
			k.fed, k.fedAt, k.installs = upTo, f.now, snapshot
			f.peers.signal(v.Device, &ordering.Raft{Data: data})
		}
	}
}

// feeds reports whether this replica is to feed another. The leader feeds all observers, and other
// seat holders those that do not hear the leader. The creator also feeds those that follow no leader:
// nothing proves to them the seats that earlier versions gave, and they believe the creator (P9).
func (f *finality) feeds(v ordering.Origin, k *known) bool {
	s := k.standing
	if s == nil || s.Commit == 0 || s.Commit >= f.status.Commit || v == f.cfg.Self || !f.keeps(v.Device) {
		return false
	}
	if f.graph.IsFounder(v.Device) && f.peers.hears(v) && len(f.lostVoters()) > 0 {
		return true // it may have to go on alone, and must know all (P11)
	}
	if f.status.Conf.Seats(v) || !f.status.Conf.Seats(f.cfg.Self) && f.cfg.Self != f.graph.Creator() {
		return false
	}
	lost := s.Leader == (ordering.Origin{}) && f.cfg.Self == f.graph.Creator()
	p, leads := f.peers.connected[v.Device], f.status.Role == control.Leader
	if p == nil {
		return leads && !k.direct // it asked through others
	}
	return p.met && !p.vital.Suspected && (leads || lost || f.status.Leader == ordering.Origin{} || !p.hears[f.status.Leader.Device])
}

// install brings in a snapshot that the control log holds back (P8). First the graph must hold all
// entries that it covers; then the final list up to it is fetched from a peer, and checked.
type install struct {
	*ledger
	snapshot
	busy bool               // a part of the list is being fetched
	from ordering.DeviceKey // the peer that was asked last
}

// snapshot is a snapshot, with the part of its list that is here.
type snapshot struct {
	control.Snapshot
	state  linear.State
	base   uint64 // index after which order begins
	order  []ordering.Listed
	got    bool               // the last fetch brought something
	failed ordering.DeviceKey // the peer that brought nothing last
	again  time.Time          // nothing to do before it
	done   bool               // it is installed, or of no use
}

// proceed takes the next step, if there is a snapshot.
func (in *install) proceed() {
	held := in.log.Held()
	if held == nil {
		return
	}
	if in.Index != held.Index || in.Term != held.Term || in.base != in.list.Index() {
		state, err := linear.ParseState(held.State)
		var order []ordering.Listed
		if err == nil && in.base == in.list.Index() && state.Index >= in.state.Index {
			order = in.order // a newer snapshot has the same beginning
		}
		in.snapshot = snapshot{Snapshot: *held, state: state, base: in.list.Index(), order: order}
		// No leader makes a snapshot that cannot be read. If the list here went further, in the
		// open epoch, a newer snapshot will do.
		in.done = err != nil || state.Index < in.base
	}
	switch {
	case in.done || in.now.Before(in.again):
	case !in.holdsChains():
		in.again = in.now.Add(FetchRetry)
		in.exchange.scheduleFetch()
	case uint64(len(in.order)) == in.state.Index-in.base:
		in.finish()
	case !in.busy:
		in.fetch()
	}
}

// wake ends a wait for entries, or for a peer that has the list.
func (in *install) wake() {
	if in.failed == (ordering.DeviceKey{}) {
		in.again = time.Time{}
	}
}

// covers reports whether a run has its place in the snapshot that waits.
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
		s := in.peers.standing(in.peers.live[p.device])
		if s != nil && s.FinalIndex >= in.state.Index && !s.Diverged && (!found || from == in.failed) {
			from, found = p.device, true
		}
	}
	if !found {
		for _, p := range in.peers.all() {
			p.regained = p.regained || in.isLarge() // it is asked: there, standings may be old
		}
		in.again = in.now.Add(FetchRetry)
		return
	}
	in.from, in.busy, in.got = from, true, false
	in.ready.FetchFinals = &FetchFinals{From: from, After: in.base + uint64(len(in.order))}
}

// pulled takes a part of the list; first is the index of its first entry.
func (in *install) pulled(from ordering.DeviceKey, first uint64, part []ordering.Listed) {
	have, want := in.base+uint64(len(in.order)), in.state.Index
	if !in.busy || in.from != from || first != have+1 || have >= want {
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
		in.again, in.failed = in.now.Add(FetchRetry), from
	}
}

// finish checks the list and puts it into the Ready. A quorum vouches for the snapshot, and its two
// hashes for the list: a peer that sends another list causes nothing but another fetch.
func (in *install) finish() {
	hash, sources := in.list.OrderHash(), in.list.SourceHash()
	hashes, entries := make([]ordering.Hash, 0, len(in.order)), make([]ordering.Hash, 0, len(in.order))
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
		hashes, entries = append(hashes, hash), append(entries, h)
		sources = ordering.NextSourceHash(sources, f.Source)
	}
	if len(hashes) != len(in.order) || hash != in.state.OrderHash || sources != in.state.SourceHash {
		in.order, in.again, in.failed = nil, in.now.Add(FetchRetry), in.from
		return
	}
	in.ready.Install = &control.Install{
		Saved: in.log.Installed(in.Snapshot), Mark: in.state.Mark, First: in.base + 1,
		Order: in.order, Entries: entries, Hashes: hashes, Emitted: in.state.Emitted,
	}
	in.done = true
}

// deadline returns when proceed is to be tried again.
func (in *install) deadline() time.Time {
	if in.log.Held() == nil || in.busy || in.done {
		return time.Time{}
	}
	return in.again
}
