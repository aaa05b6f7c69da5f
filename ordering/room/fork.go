package room

import (
	"bytes"
	"cmp"
	"maps"
	"slices"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/dag"
)

// An origin has forked if it signed two different entries with the same seq (docs/protocol/entries.md#forks). A
// replica that has both sends them to its peers as proof, and the leader removes the origin from the voters
// and the view. Only one of the branches becomes final.

// provesFork reports whether a starts a previously unknown fork branch.
func provesFork(a dag.Accepted) bool {
	return a.Branch != ordering.Hash{} && a.Branch == a.Entries()[0].Hash()
}

// foundFork handles an accepted run that is on a side branch of a fork.
func (x *exchange) foundFork(a dag.Accepted) {
	first := a.Entries()[0]
	if provesFork(a) {
		x.addEvent(Event{Kind: Forked, Origin: first.Origin})
		if len(x.proofs) < dag.MaxWants {
			x.proofs = append(x.proofs, first.ID())
		}
	}
	if first.Origin == x.cfg.Self {
		x.markRolledBack() // another process is writing under our origin
	}
}

// proofWants returns the runs to load from disk for sendProofs.
func (x *exchange) proofWants() []ordering.Want {
	var wants []ordering.Want
	for _, id := range x.proofs {
		if !slices.ContainsFunc(wants, func(w ordering.Want) bool { return w.Origin == id.Origin }) {
			wants = append(wants, ordering.Want{Origin: id.Origin, After: id.Seq - 1})
		}
	}
	return wants
}

// sendProofs sends the conflicting runs of each newly found fork to all connected members, once.
func (x *exchange) sendProofs(runs []ordering.Run) {
	for _, run := range runs {
		if !slices.ContainsFunc(x.proofs, func(id ordering.EntryID) bool {
			return id.Origin == run.Origin() && run.First().Seq <= id.Seq && id.Seq <= run.Last().Seq
		}) {
			continue
		}
		for _, p := range x.peers.all() {
			if p.handshakeDone {
				x.send(p.device, &ordering.Push{Run: run})
			}
		}
	}
	x.proofs = nil
}

// tipOf identifies an entry that a peer reported, by origin, seq and hash prefix.
type tipOf struct {
	origin ordering.Origin
	tip    ordering.Tip
}

// seekTip records a missing entry on a fork branch and schedules a fetch.
func (x *exchange) seekTip(o ordering.Origin, t ordering.Tip) {
	if len(x.tips) < dag.MaxWants {
		x.tips[tipOf{o, t}] = true
	}
	isBackingOff := x.fetch.branchRounds > branchPatience
	mayAsk := isBackingOff || !x.now.Before(x.fetch.branchRetryAt)
	if mayAsk && len(x.branchWants()) > 0 {
		x.scheduleFetch()
	}
}

// branchWants returns requests for the missing entries on fork branches.
func (x *exchange) branchWants() []ordering.Want {
	var wants []ordering.Want
	want := func(o ordering.Origin, t ordering.Tip) {
		if len(wants) < dag.MaxWants {
			wants = append(wants, ordering.Want{Origin: o, After: t.Seq - 1, Tip: t})
		}
	}
	if x.graph.Parked() > 0 {
		for _, r := range x.graph.Wants() {
			want(r.Origin, ordering.TipOf(r.Seq, r.Hash))
		}
	}
	maps.DeleteFunc(x.tips, func(t tipOf, _ bool) bool {
		_, held := x.graph.Resolve(t.origin, t.tip)
		return held
	})
	compareTips := func(a, b tipOf) int {
		return cmp.Or(
			a.origin.Compare(b.origin),
			cmp.Compare(a.tip.Seq, b.tip.Seq),
			bytes.Compare(a.tip.Hash[:], b.tip.Hash[:]),
		)
	}
	for _, t := range slices.SortedFunc(maps.Keys(x.tips), compareTips) {
		want(t.origin, t.tip)
	}
	return wants
}

// fetchBranches asks the next peer for missing branches, and reports whether it asked.
func (x *exchange) fetchBranches() bool {
	f := &x.fetch
	wants := x.branchWants()
	if !slices.Equal(wants, f.branchesSought) {
		f.branchesSought = wants
		f.hurryBranches(x.now)
	}
	if x.now.Before(f.branchRetryAt) {
		return false
	}
	if len(wants) == 0 {
		f.turn = 0
		return false
	}
	for peers := x.peers.all(); f.turn < len(peers); {
		p := peers[f.turn]
		f.turn++
		if p.handshakeDone && !p.health.Suspected && f.of(p.device) == nil {
			x.startFetch(Fetch{From: p.device, Wants: wants}, true)
			return true
		}
	}
	// All peers were tried, so retry later. Nobody may ever serve the entries, for example those of a removed device.
	pause := FetchRetry
	if f.branchRounds++; f.branchRounds > branchPatience {
		pause = fetchPause(fetchPatience + f.branchRounds - branchPatience)
	}
	f.turn, f.branchRetryAt = 0, x.now.Add(pause)
	return false
}

// branchPatience is the number of fruitless rounds through the peers after which branches are sought rarely.
const branchPatience = 30

// hurryBranches ends the backoff of fetchBranches, because other entries are missing or a peer has new ones.
func (f *fetch) hurryBranches(now time.Time) {
	f.branchRounds = 0
	if soon := now.Add(FetchRetry); f.branchRetryAt.After(soon) {
		f.branchRetryAt = soon
	}
}
