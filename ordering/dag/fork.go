package dag

import (
	"bytes"
	"maps"
	"slices"

	"tertulia/ordering"
)

// An origin has forked if it wrote two different entries with the same seq (docs/protocol/entries.md#forks). The
// branch that was stored first is the main branch and is in [Graph.chains]. The others are side branches, in
// [Graph.sideEntries].

// MaxWants is the most entries that Wants returns.
const MaxWants = 64

// Limits on the entries in fork side branches. They do not apply to entries that another member depends on or
// that the final order references.
const (
	maxSideEntriesPerOrigin = 256
	maxSideEntries          = 4096 // per room
)

// sideEntry is an entry on a side branch of a forked chain.
type sideEntry struct {
	vertex
	ref  ordering.Ref
	prev ordering.Hash
	root ordering.Hash // the first entry of its branch
}

// fork is the state of a forked origin.
type fork struct {
	entries int  // number of entries on side branches
	full    bool // entries were rejected because of the limits
}

// HoldsRef reports whether the graph has the entry with r's ID and hash, on any branch.
func (g *Graph) HoldsRef(r ordering.Ref) bool {
	_, ok := g.find(r)
	return ok
}

func (g *Graph) find(r ordering.Ref) (vertex, bool) {
	if c := g.chains[r.Origin]; r.Seq > 0 && r.Seq <= uint64(len(c)) && c[r.Seq-1].hash == r.Hash {
		return c[r.Seq-1], true
	}
	b, ok := g.sideEntries[r.Hash]
	return b.vertex, ok && b.ref == r
}

// previous returns the entry before e in its chain.
func previous(e *ordering.Entry) ordering.Ref {
	return ordering.Ref{EntryID: ordering.EntryID{Origin: e.Origin, Seq: e.Seq - 1}, Hash: e.Prev}
}

// holds reports whether the run has this entry.
func holds(run ordering.Run, r ordering.Ref) bool {
	first := run.First().Seq
	return first <= r.Seq && r.Seq <= run.Last().Seq && run.Entries[r.Seq-first].Ref() == r
}

// continues reports whether e is the next entry of its chain.
func (g *Graph) continues(e *ordering.Entry) bool {
	c := g.chains[e.Origin]
	return e.Seq == uint64(len(c))+1 && (len(c) == 0 || c[len(c)-1].hash == e.Prev)
}

// rootOf returns the hash of the first entry of e's side branch, which is e's own hash if e starts the
// branch.
func (g *Graph) rootOf(e *ordering.Entry) ordering.Hash {
	if b, ok := g.sideEntries[e.Prev]; ok {
		return b.root
	}
	return e.Hash()
}

func (g *Graph) forkOf(o ordering.Origin) *fork {
	f := g.forks[o]
	if f == nil {
		f = new(fork)
		g.forks[o] = f
	}
	return f
}

// tooManySideEntries reports whether n more side-branch entries by o would exceed a limit.
func (g *Graph) tooManySideEntries(o ordering.Origin, n int) bool {
	of := 0
	if f := g.forks[o]; f != nil {
		of = f.entries
	}
	return of+n > maxSideEntriesPerOrigin || len(g.sideEntries)+n > maxSideEntries
}

// neededLater reports whether a parked run of another member waits for this run, directly or
// through later runs of its author.
func (g *Graph) neededLater(run ordering.Run) bool {
	seen := map[ordering.Hash]bool{}
	for ahead := []ordering.Run{run}; len(ahead) > 0; ahead = ahead[1:] {
		if g.neededByOthers(ahead[0]) {
			return true
		}
		for _, e := range ahead[0].Entries {
			for _, p := range g.waiting[e.Hash()] {
				if last := p.last().Hash; !seen[last] {
					seen[last] = true
					ahead = append(ahead, p.run.Run())
				}
			}
		}
	}
	return false
}

// Forked reports whether the graph has two different entries by o with the same seq.
func (g *Graph) Forked(o ordering.Origin) bool {
	f := g.forks[o]
	return f != nil && f.entries > 0
}

// Forks returns the forked origins, in ascending order.
func (g *Graph) Forks() []ordering.Origin {
	origins := slices.SortedFunc(maps.Keys(g.forks), ordering.Origin.Compare)
	return slices.DeleteFunc(origins, func(o ordering.Origin) bool { return !g.Forked(o) })
}

// Sync returns the vector that replicas exchange to compare their graphs. For a forked origin it uses the
// longest branch. The caller must not modify it.
func (g *Graph) Sync() ordering.Vector {
	if len(g.sideEntries) == 0 {
		return g.have
	}
	v := g.have.Clone()
	for _, b := range g.sideEntries {
		v[b.ref.Origin] = max(v[b.ref.Origin], b.ref.Seq)
	}
	return v
}

// At returns the hash of the entry with this seq, on the branch that has tip.
func (g *Graph) At(tip ordering.Ref, seq uint64) (ordering.Hash, bool) {
	if seq == 0 || seq > tip.Seq || !g.HoldsRef(tip) {
		return ordering.Hash{}, false
	}
	for {
		b, ok := g.sideEntries[tip.Hash]
		switch {
		case !ok:
			return g.chains[tip.Origin][seq-1].hash, true
		case tip.Seq == seq:
			return tip.Hash, true
		}
		tip.Seq, tip.Hash = tip.Seq-1, b.prev
	}
}

// Resolve expands a tip of o's chain, which has only a hash prefix, to a full reference to a stored entry.
func (g *Graph) Resolve(o ordering.Origin, t ordering.Tip) (ordering.Ref, bool) {
	id := ordering.EntryID{Origin: o, Seq: t.Seq}
	if h, ok := g.HashOf(id); ok && ordering.TipOf(t.Seq, h) == t {
		return ordering.Ref{EntryID: id, Hash: h}, true
	}
	if !g.Forked(o) {
		return ordering.Ref{}, false
	}
	for _, b := range g.sideEntries {
		if b.ref.EntryID == id && ordering.TipOf(t.Seq, b.ref.Hash) == t {
			return b.ref, true
		}
	}
	return ordering.Ref{}, false
}

// LastShared returns the last common ancestor of a and b, two entries by the same origin. Its Seq is 0 if
// there is none.
func (g *Graph) LastShared(a, b ordering.Ref) ordering.Ref {
	for seq := min(a.Seq, b.Seq); seq > 0; seq-- {
		x, _ := g.At(a, seq)
		if y, _ := g.At(b, seq); x == y {
			return ordering.Ref{EntryID: ordering.EntryID{Origin: a.Origin, Seq: seq}, Hash: x}
		}
	}
	return ordering.Ref{EntryID: ordering.EntryID{Origin: a.Origin}}
}

// Wants returns up to MaxWants missing dependencies of parked runs that lie on unknown fork branches. The
// graph has other entries with the same seq, so an ordinary fetch would not return them.
func (g *Graph) Wants() []ordering.Ref {
	var refs []ordering.Ref
	sync := g.Sync()
	isParked := make(map[ordering.Hash]bool)
	for _, p := range g.parked {
		if p.run.Run().First().Seq <= sync[p.last().Origin] {
			for _, e := range p.run.Run().Entries {
				isParked[e.Hash()] = true
			}
		}
	}
	for _, last := range g.parkedRefs() {
		for _, r := range g.parked[last.Hash].missing {
			onUnknownBranch := r.Seq <= sync[r.Origin] && !g.HoldsRef(r) && !isParked[r.Hash]
			if onUnknownBranch && len(refs) < MaxWants && !slices.Contains(refs, r) {
				refs = append(refs, r)
			}
		}
	}
	return refs
}

func compareHashes(a, b ordering.Hash) int { return bytes.Compare(a[:], b[:]) }
