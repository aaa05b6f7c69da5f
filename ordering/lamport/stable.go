package lamport

import (
	"bytes"
	"cmp"
	"slices"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/mutant"
)

// Stable returns the view members' entries that the whole view has acknowledged (L6), each preceded by its
// queued dependencies (L7). have is the end of each chain in the graph. The caller makes the entries final in
// the returned order.
func (q *Queue) Stable(have ordering.Vector) []*ordering.Entry {
	if len(q.natives) == 0 || q.forked() {
		return nil
	}
	acks := make([]ordering.Ack, len(q.view))
	clock := uint64(1<<64 - 1) // minimum clock over all Acks
	for i, o := range q.view {
		a, ok := q.acks[o]
		if o == q.cfg.Self {
			a, ok = q.currentAck(), true
			if q.cfg.Mutant == mutant.OwnAckMoves && q.seal != nil {
				a.Clock, a.Have = q.clock, q.Tips(q.have)
			}
		}
		if q.cfg.Mutant == mutant.OwnClock && o != q.cfg.Self {
			continue
		}
		if !ok || a.Epoch != q.epoch || a.Have[i].Seq > have[o] && q.cfg.Mutant != mutant.BlindClock {
			return nil
		}
		acks[i], clock = a, min(clock, a.Clock)
	}
	n := 0
	for n < len(q.natives) && q.natives[n].TS <= clock && q.covered(q.natives[n], acks) {
		n++
	}
	return q.withPast(q.natives[:n])
}

// forked reports whether a view member acknowledged a branch of a chain that differs from the local one. If
// so, nothing more becomes final until the view changes (docs/protocol.md#forks).
func (q *Queue) forked() bool {
	for _, from := range q.view {
		a, ok := q.acks[from]
		if from == q.cfg.Self || !ok || a.Epoch != q.epoch {
			continue
		}
		for i, t := range a.Have {
			if h, ok := q.cfg.Chains.HashOf(ordering.EntryID{Origin: q.view[i], Seq: t.Seq}); ok && ordering.TipOf(t.Seq, h) != t {
				return true
			}
		}
	}
	return false
}

// covered reports whether all members of the view have an entry on disk, on the same branch.
func (q *Queue) covered(x *entry, acks []ordering.Ack) bool {
	if q.cfg.Mutant == mutant.Uncovered || q.cfg.Mutant == mutant.OwnClock {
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
	if len(q.natives) == 0 {
		return nil
	}
	first := q.natives[0]
	var missing []ordering.Origin
	for _, o := range q.view {
		a, ok := q.acks[o]
		if o == q.cfg.Self {
			a, ok = q.currentAck(), true
		}
		if !ok || a.Epoch != q.epoch || a.Clock < first.TS || !q.backs(o, a, first) {
			missing = append(missing, o)
		}
	}
	return missing
}

// backs reports whether o's Ack counts towards making x final. The Ack must cover x and match the local
// branches, and its tips for o and for x's author must be stored locally.
func (q *Queue) backs(o ordering.Origin, a ordering.Ack, x *entry) bool {
	for i, t := range a.Have {
		h, held := q.cfg.Chains.HashOf(ordering.EntryID{Origin: q.view[i], Seq: t.Seq})
		needed := q.view[i] == x.Origin || q.view[i] == o
		if t.Seq > 0 && (held && ordering.TipOf(t.Seq, h) != t || !held && needed) || q.view[i] == x.Origin && t.Seq < x.Seq {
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
	if len(q.natives) == 0 || now.Before(later(q.Since(), q.openedAt).Add(lateAfter)) || q.cfg.Mutant == mutant.WaitForever {
		return late
	}
	slow := q.WaitsFor()
	patient := 2*len(slow) > len(q.view) && now.Before(later(q.Since(), q.openedAt).Add(lateMost))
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
			h := r.Hash
			if q.cfg.Mutant == mutant.ForkWins {
				h, _ = q.cfg.Chains.HashOf(r.EntryID)
			}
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
