package lamport

import (
	"bytes"
	"cmp"
	"math"
	"slices"
	"time"

	"tertulia/ordering"
)

// Stable returns the entries that can leave the hold-back queue, in their final order. have is the end of each
// chain in the graph.
//
// The stability rule is from Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System"
// (1978): an entry with timestamp T is stable once every member has reported a clock of at least T, because
// all further entries will have higher timestamps. We also require that every member of the view has stored
// the entry (L6), and put the entry's queued dependencies before it (L7).
func (q *Queue) Stable(have ordering.Vector) []*ordering.Entry {
	if len(q.viewEntries) == 0 || q.forked() {
		return nil
	}
	// Find the lowest clock that a member of the view has acknowledged.
	acks := make([]ordering.Ack, len(q.view))
	clock := uint64(math.MaxUint64)
	for i := range q.view {
		a, ok := q.usableAck(i, have)
		if !ok {
			return nil
		}
		acks[i], clock = a, min(clock, a.Clock)
	}
	// The queue is sorted by timestamp, so the stable entries are a prefix of it.
	n := 0
	for n < len(q.viewEntries) && q.viewEntries[n].TS <= clock && q.covered(q.viewEntries[n], acks) {
		n++
	}
	return q.withPast(q.viewEntries[:n])
}

// usableAck returns the latest Ack of the i-th member of the view, and whether Stable may rely on it. Lamport
// assumes FIFO channels, but here an Ack can overtake an entry. An Ack therefore counts only once we have all
// the entries that its sender wrote before it.
func (q *Queue) usableAck(i int, have ordering.Vector) (ordering.Ack, bool) {
	o := q.view[i]
	a, ok := q.acks[o]
	if o == q.cfg.Self {
		a, ok = q.currentAck(), true
		q.mutateOwnAck(&a)
	} else if q.cfg.mutantOwnClock() {
		return unlimitedAck(), true
	}
	if !ok || a.Epoch != q.epoch {
		return a, false
	}
	return a, a.Have[i].Seq <= have[o] || q.cfg.mutantBlindClock()
}

// forked reports whether a view member acknowledged a branch of a chain that differs from the local one. If
// so, nothing more becomes final until the view changes (docs/protocol/entries.md#forks).
func (q *Queue) forked() bool {
	for _, from := range q.view {
		a, ok := q.acks[from]
		if from == q.cfg.Self || !ok || a.Epoch != q.epoch {
			continue
		}
		for i, t := range a.Have {
			h, held := q.cfg.Chains.HashOf(ordering.EntryID{Origin: q.view[i], Seq: t.Seq})
			if held && ordering.TipOf(t.Seq, h) != t {
				return true
			}
		}
	}
	return false
}

// covered reports whether all members of the view have an entry on disk, on the same branch.
func (q *Queue) covered(x *entry, acks []ordering.Ack) bool {
	if q.cfg.mutantUncovered() || q.cfg.mutantOwnClock() {
		return true
	}
	i := slices.Index(q.view, x.Origin)
	for _, a := range acks {
		t := a.Have[i]
		h, ok := q.cfg.Chains.HashOf(ordering.EntryID{Origin: x.Origin, Seq: t.Seq})
		if t.Seq < x.Seq || !ok || ordering.TipOf(t.Seq, h) != t {
			return false
		}
	}
	return true
}

// WaitsFor returns the view members whose missing acknowledgements block the head of the queue.
func (q *Queue) WaitsFor() []ordering.Origin {
	if len(q.viewEntries) == 0 {
		return nil
	}
	first := q.viewEntries[0]
	var missing []ordering.Origin
	for _, o := range q.view {
		a, ok := q.acks[o]
		if o == q.cfg.Self {
			a, ok = q.currentAck(), true
		}
		inThisEpoch := ok && a.Epoch == q.epoch
		if !inThisEpoch || a.Clock < first.TS || !q.ackCovers(o, a, first) {
			missing = append(missing, o)
		}
	}
	return missing
}

// ackCovers reports whether o's Ack counts towards making x final. The Ack must cover x and match the local
// branches, and its tips for o and for x's author must be stored locally.
func (q *Queue) ackCovers(o ordering.Origin, a ordering.Ack, x *entry) bool {
	for i, t := range a.Have {
		h, held := q.cfg.Chains.HashOf(ordering.EntryID{Origin: q.view[i], Seq: t.Seq})
		isAuthor := q.view[i] == x.Origin
		if isAuthor && t.Seq < x.Seq {
			return false
		}
		onOtherBranch := held && ordering.TipOf(t.Seq, h) != t
		lacksNeededTip := !held && (isAuthor || q.view[i] == o)
		if t.Seq > 0 && (onOtherBranch || lacksNeededTip) {
			return false
		}
	}
	return true
}

// Late returns the members to evict from the view (L10): those that backdated an entry, and those that have
// blocked the head of the queue for too long. The timeout is longer if more than half of the view is
// blocking, and does not apply if the local replica is itself blocking.
func (q *Queue) Late(now time.Time) []ordering.Origin {
	late := slices.DeleteFunc(slices.Clone(q.view), func(o ordering.Origin) bool { return !q.backdated[o] })
	// A member may need two exchanges: one to fetch the entry, and one to acknowledge it.
	since := later(q.Since(), q.openedAt).Add(2 * q.replyLag)
	if len(q.viewEntries) == 0 || now.Before(since.Add(lateAfter)) || q.cfg.mutantWaitForever() {
		return late
	}
	slow := q.WaitsFor()
	patient := 2*len(slow) > len(q.view) && now.Before(since.Add(majorityLateAfter))
	if !patient && !slices.Contains(slow, q.cfg.Self) {
		late = append(late, slow...)
	}
	return late
}

// Cut returns the view members' entries up to cut, where the open epoch ends, each preceded by its queued
// dependencies (L9, step 5). On a forked chain, cut selects the branch.
func (q *Queue) Cut(cut []ordering.Ref) []*ordering.Entry {
	var natives []*entry
	for _, r := range cut {
		if !slices.Contains(q.view, r.Origin) {
			continue
		}
		for _, x := range q.held {
			if x.Origin != r.Origin || x.Seq > r.Seq {
				continue
			}
			if h, ok := q.cfg.Chains.At(r, x.Seq); ok && h == x.Hash() {
				natives = append(natives, x)
			}
		}
	}
	slices.SortFunc(natives, compareEntries)
	return q.withPast(natives)
}

// compareEntries orders entries by key. Ties, which occur only between fork branches, are broken by hash.
func compareEntries(a, b *entry) int {
	x, y := a.Hash(), b.Hash()
	return cmp.Or(a.Key().Compare(b.Key()), bytes.Compare(x[:], y[:]))
}

// withPast returns the given entries, each preceded by its transitive dependencies that are not yet final,
// sorted by key (L7).
func (q *Queue) withPast(natives []*entry) []*ordering.Entry {
	var all []*ordering.Entry
	done := make(map[ordering.Hash]bool)
	for _, native := range natives {
		if done[native.Hash()] {
			continue
		}
		done[native.Hash()] = true
		part := []*entry{native}
		add := func(r ordering.Ref) {
			q.mutateLink(&r)
			h := r.Hash
			if x := q.held[h]; x != nil && !done[h] {
				done[h] = true
				part = append(part, x)
			}
		}
		for i := 0; i < len(part); i++ {
			x := part[i]
			for _, d := range x.Deps {
				add(d)
			}
			add(ordering.Ref{EntryID: ordering.EntryID{Origin: x.Origin, Seq: x.Seq - 1}, Hash: x.Prev})
		}
		slices.SortFunc(part, compareEntries)
		for _, x := range part {
			all = append(all, x.Entry)
		}
	}
	return all
}
