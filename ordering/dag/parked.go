package dag

import (
	"cmp"
	"math"
	"slices"

	"tertulia/ordering"
)

// Limits on parked runs.
const (
	MaxParkedRuns          = 4096
	maxParkedBytes         = 16 << 20
	maxParkedRunsOfMember  = MaxParkedRuns / 4 // sent by one member
	maxParkedBytesOfMember = maxParkedBytes / 4
)

// load is a number of parked runs and their bytes.
type load struct{ runs, bytes int }

// parked is a run that is buffered because it has missing dependencies or its author was removed.
type parked struct {
	run     ordering.Verified
	from    ordering.DeviceKey
	missing []ordering.Ref
	needed  bool // an entry of another member depends on it
}

func (p *parked) last() ordering.Ref { return p.run.Run().Last().Ref() }

// Parked returns the number of parked runs.
func (g *Graph) Parked() int { return g.load.runs }

// Missing returns the missing dependencies of a parked run, as the highest needed seq of each chain. The
// run's sender has these entries. The result is empty if v is not parked.
func (g *Graph) Missing(v ordering.Verified) ordering.Vector {
	want := make(ordering.Vector)
	for _, r := range g.Awaits(v) {
		want[r.Origin] = max(want[r.Origin], r.Seq)
	}
	return want
}

// Awaits returns the entries for which a parked run waits.
func (g *Graph) Awaits(v ordering.Verified) []ordering.Ref {
	p, ok := g.parked[v.Run().Last().Hash()]
	if !ok {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(p.missing), g.HoldsRef)
}

// ResolveParked looks up a tip of o's chain among the runs that are parked because their author is not a
// member.
func (g *Graph) ResolveParked(o ordering.Origin, t ordering.Tip) (ordering.Ref, bool) {
	if t.Seq == 0 || g.load.runs == 0 {
		return ordering.Ref{}, false
	}
	for _, p := range g.heldBack()[o] {
		for _, e := range p.run.Run().Entries {
			if ordering.TipOf(e.Seq, e.Hash()) == t {
				return e.Ref(), true
			}
		}
	}
	return ordering.Ref{}, false
}

// Reach returns, for each origin, the seq up to which nothing needs to be fetched. It equals Sync, except
// that it also covers parked runs by removed authors, which may never be accepted, and all entries of origins
// that exceeded the fork limit. The caller must not modify it.
func (g *Graph) Reach() ordering.Vector {
	if g.load.runs == 0 && len(g.forks) == 0 {
		return g.have
	}
	reach := g.Sync().Clone()
	for _, last := range g.parkedRefs() {
		if !g.IsMember(last.Origin.Device) && g.parked[last.Hash].run.Run().First().Seq <= reach[last.Origin]+1 {
			reach[last.Origin] = max(reach[last.Origin], last.Seq)
		}
	}
	for o, f := range g.forks {
		if f.full {
			reach[o] = math.MaxUint64
		}
	}
	return reach
}

// park buffers a run until its dependencies arrive or, if its author was removed, until another member
// depends on it.
func (g *Graph) park(
	from ordering.DeviceKey,
	v ordering.Verified,
	missing []ordering.Ref,
	needed bool,
) *ordering.Refusal {
	run := v.Run()
	id, size := run.Last().ID(), run.Size()
	if p, ok := g.parked[run.Last().Hash()]; ok {
		p.needed = p.needed || needed
		return ordering.Refuse(ordering.Duplicate, id)
	}
	senderLoad := g.loadOf[from]
	overTotalQuota := g.load.runs >= MaxParkedRuns || g.load.bytes+size > maxParkedBytes
	overSenderQuota := senderLoad.runs >= maxParkedRunsOfMember || senderLoad.bytes+size > maxParkedBytesOfMember
	if overTotalQuota || overSenderQuota {
		return ordering.Refuse(ordering.TooMany, id)
	}
	p := &parked{run: v, from: from, missing: missing, needed: needed}
	g.parked[run.Last().Hash()] = p
	g.count(p, 1)
	for _, m := range missing {
		g.waiting[m.Hash] = append(g.waiting[m.Hash], p)
	}
	if needed || g.IsMember(run.Origin().Device) {
		g.markNeeded(missing)
	}
	return nil
}

// releaseWaiting unparks the runs whose last missing dependencies are in a.
func (g *Graph) releaseWaiting(a Accepted) {
	for _, e := range a.Entries() {
		for _, p := range slices.Clone(g.waiting[e.Hash()]) {
			if !slices.ContainsFunc(p.missing, func(r ordering.Ref) bool { return !g.HoldsRef(r) }) {
				g.release(p)
			}
		}
	}
}

// release unparks p and queues it for another attempt before Accept returns.
func (g *Graph) release(p *parked) {
	g.unpark(p.last().Hash)
	g.released = append(g.released, p)
}

// parkedRefs returns the last entry of each parked run, in a fixed order.
func (g *Graph) parkedRefs() []ordering.Ref {
	refs := make([]ordering.Ref, 0, len(g.parked))
	for _, p := range g.parked {
		refs = append(refs, p.last())
	}
	slices.SortFunc(refs, func(a, b ordering.Ref) int {
		byID := ordering.Key{EntryID: a.EntryID}.Compare(ordering.Key{EntryID: b.EntryID})
		return cmp.Or(byID, compareHashes(a.Hash, b.Hash))
	})
	return refs
}

// neededByOthers reports whether a parked run of another member waits for this run.
func (g *Graph) neededByOthers(run ordering.Run) bool {
	for _, e := range run.Entries {
		for _, p := range g.waiting[e.Hash()] {
			if p.needed || p.run.Run().Origin() != run.Origin() && g.IsMember(p.run.Run().Origin().Device) {
				return true
			}
		}
	}
	return false
}

// markNeeded marks the parked runs with these entries as needed, and all runs for which they
// wait. It releases runs that were only parked because their author was removed.
func (g *Graph) markNeeded(refs []ordering.Ref) {
	runs := g.heldBack()
	for len(runs) > 0 && len(refs) > 0 {
		r := refs[0]
		refs = refs[1:]
		for _, p := range runs[r.Origin] {
			if p.needed || !holds(p.run.Run(), r) {
				continue
			}
			p.needed = true
			if len(p.missing) == 0 {
				g.release(p)
			}
			refs = append(refs, p.missing...)
		}
	}
}

// heldBack returns the parked runs whose authors are not members and on which no member
// depends, by origin, in the order of their seqs.
func (g *Graph) heldBack() map[ordering.Origin][]*parked {
	member := make(map[ordering.DeviceKey]bool)
	back := make(map[ordering.Origin][]*parked)
	for _, p := range g.parked {
		last := p.last()
		d := last.Origin.Device
		is, known := member[d]
		if !known {
			is = g.IsMember(d)
			member[d] = is
		}
		if !is && !p.needed {
			back[last.Origin] = append(back[last.Origin], p)
		}
	}
	for _, runs := range back {
		slices.SortFunc(runs, func(a, b *parked) int { return cmp.Compare(a.last().Seq, b.last().Seq) })
	}
	return back
}

// reviewParked re-examines all parked runs after a membership change. It releases the runs of new members and
// their dependencies.
func (g *Graph) reviewParked() {
	var refs []ordering.Ref
	for _, last := range g.parkedRefs() {
		p := g.parked[last.Hash]
		if !p.needed && !g.IsMember(last.Origin.Device) && !g.admitterHas(last.Origin) {
			continue
		}
		if len(p.missing) == 0 {
			g.release(p)
		}
		refs = append(refs, p.missing...)
	}
	g.markNeeded(refs)
}

// unpark drops a parked run, if it is there.
func (g *Graph) unpark(last ordering.Hash) {
	p, ok := g.parked[last]
	if !ok {
		return
	}
	delete(g.parked, last)
	g.count(p, -1)
	for _, m := range p.missing {
		rest := slices.DeleteFunc(g.waiting[m.Hash], func(q *parked) bool { return q == p })
		if len(rest) == 0 {
			delete(g.waiting, m.Hash)
		} else {
			g.waiting[m.Hash] = rest
		}
	}
}

// count adds p to the total and per-sender parked sizes, or subtracts it if sign is -1.
func (g *Graph) count(p *parked, sign int) {
	size := sign * p.run.Run().Size()
	g.load.runs += sign
	g.load.bytes += size
	l := g.loadOf[p.from]
	l.runs += sign
	l.bytes += size
	if l.runs == 0 {
		delete(g.loadOf, p.from)
	} else {
		g.loadOf[p.from] = l
	}
}
