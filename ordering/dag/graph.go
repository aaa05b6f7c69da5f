package dag

import (
	"cmp"
	"slices"

	"tertulia/ordering"
	"tertulia/ordering/mutant"
)

// Graph is the graph of one room. Use New.
type Graph struct {
	room        ordering.RoomID
	chains      map[ordering.Origin][]vertex // main branch of each origin: the one stored first
	sideEntries map[ordering.Hash]sideEntry  // entries on the side branches of forks
	forks       map[ordering.Origin]*fork
	heads       map[ordering.Hash]head // entries that no other entry depends on
	clock       uint64                 // the highest ts
	have        ordering.Vector        // the ends of chains
	members     membership

	parked   map[ordering.Hash]*parked   // keyed by the hash of the run's last entry
	waiting  map[ordering.Hash][]*parked // parked runs, keyed by missing dependency
	released []*parked                   // unblocked runs to retry before Accept returns
	reviewed int                         // number of membership facts at the last reviewParked
	load     load                        // size of all parked runs
	loadOf   map[ordering.DeviceKey]load // size of the parked runs per sender
	refused  map[ordering.Reason]uint64
	admitter ordering.Vector // what the member that admitted this replica had accepted
}

type vertex struct {
	hash ordering.Hash
	ts   uint64
	past *facts // membership entries in its causal past, and the entry itself
}

// head is an entry that no other entry depends on.
type head struct {
	ordering.Ref
	ts uint64
}

// New returns an empty graph. The genesis entry of the room must be accepted first. M is
// mutant.None except in tests.
func New(room ordering.RoomID, m mutant.Mutant) *Graph {
	return &Graph{
		room:        room,
		chains:      make(map[ordering.Origin][]vertex),
		sideEntries: make(map[ordering.Hash]sideEntry),
		forks:       make(map[ordering.Origin]*fork),
		heads:       make(map[ordering.Hash]head),
		have:        make(ordering.Vector),
		members:     newMembership(m),
		parked:      make(map[ordering.Hash]*parked),
		waiting:     make(map[ordering.Hash][]*parked),
		loadOf:      make(map[ordering.DeviceKey]load),
		refused:     make(map[ordering.Reason]uint64),
	}
}

// Room returns the room's id.
func (g *Graph) Room() ordering.RoomID { return g.room }

// Have returns the last seq of each chain. For a forked chain it uses the branch that was stored first. The
// caller must not modify the result.
func (g *Graph) Have() ordering.Vector { return g.have }

// Clock returns the highest ts in the graph.
func (g *Graph) Clock() uint64 { return g.clock }

// ClockOf returns the ts of the last entry of an origin; 0 if there is none.
func (g *Graph) ClockOf(o ordering.Origin) uint64 {
	if c := g.chains[o]; len(c) > 0 {
		return c[len(c)-1].ts
	}
	return 0
}

// Holds reports whether the graph has an entry with this id.
func (g *Graph) Holds(id ordering.EntryID) bool { return id.Seq <= g.have[id.Origin] }

// HashOf returns the hash of the entry with this id. For a forked origin it uses the branch that was stored
// first.
func (g *Graph) HashOf(id ordering.EntryID) (ordering.Hash, bool) {
	if id.Seq == 0 || !g.Holds(id) {
		return ordering.Hash{}, false
	}
	return g.chains[id.Origin][id.Seq-1].hash, true
}

// Refused returns the number of refusals by reason.
func (g *Graph) Refused() map[ordering.Reason]uint64 { return g.refused }

// Next returns a template for o's next entry, with its seq, links and timestamp filled in (L1).
//
// The timestamp follows the clock rule of Lamport, "Time, Clocks, and the Ordering of Events in a Distributed
// System" (1978): a new entry gets the clock plus one, and every accepted entry, local or remote, raises the
// clock to its timestamp (see advanceClock). If entry a happened before entry b, then a.TS < b.TS.
func (g *Graph) Next(o ordering.Origin) ordering.Entry {
	chain := g.chains[o]
	e := ordering.Entry{Room: g.room, Origin: o, Seq: uint64(len(chain)) + 1, TS: g.clock + 1}
	if len(chain) > 0 {
		e.Prev = chain[len(chain)-1].hash
	}
	g.linkHeads(&e)
	return e
}

// advanceClock is the receiving half of the clock rule. Receiving an entry is not an event with a timestamp of
// its own, so the increment is left to Next.
func (g *Graph) advanceClock(ts uint64) { g.clock = max(g.clock, ts) }

// linkHeads makes e depend on the newest heads of other origins, at most one per origin and MaxDeps in all.
func (g *Graph) linkHeads(e *ordering.Entry) {
	var heads []head
	for _, h := range g.heads {
		if h.Origin != e.Origin {
			heads = append(heads, h)
		}
	}
	slices.SortFunc(heads, func(a, b head) int {
		keyA := ordering.Key{TS: a.ts, EntryID: a.EntryID}
		keyB := ordering.Key{TS: b.ts, EntryID: b.EntryID}
		return cmp.Or(keyB.Compare(keyA), compareHashes(a.Hash, b.Hash)) // newest first
	})
	for _, h := range heads {
		// e may already link to another branch of this origin.
		linked := slices.ContainsFunc(e.Deps, func(d ordering.Ref) bool { return d.Origin == h.Origin })
		if !linked && len(e.Deps) < ordering.MaxDeps {
			e.Deps = append(e.Deps, h.Ref)
		}
	}
	if len(e.Deps) < len(heads) && !g.members.mutantHiddenAdmit() {
		g.linkAdmit(e)
	}
	slices.SortFunc(e.Deps, func(a, b ordering.Ref) int { return a.Origin.Compare(b.Origin) })
}

// linkAdmit adds a link from e to its author's Admit entry, unless an existing link reaches it. Otherwise a
// member could crowd out the Admit with MaxDeps entries of its own, and all of the author's entries would be
// rejected.
func (g *Graph) linkAdmit(e *ordering.Entry) {
	admits, _ := g.members.admits(g.members.all, e.Origin.Device)
	reachesAdmit := func(r ordering.Ref) bool {
		v, _ := g.find(r)
		return slices.ContainsFunc(admits, v.past.has)
	}
	if len(admits) == 0 || slices.ContainsFunc(e.Deps, reachesAdmit) {
		return
	}
	if e.Seq > 1 && reachesAdmit(previous(e)) {
		return
	}
	f := &g.members.list[admits[0]]
	// Make room for the link: only one per origin is allowed, and MaxDeps in all.
	e.Deps = slices.DeleteFunc(e.Deps, func(d ordering.Ref) bool { return d.Origin == f.at.Origin })
	e.Deps = e.Deps[:min(len(e.Deps), ordering.MaxDeps-1)]
	e.Deps = append(e.Deps, ordering.Ref{EntryID: f.at.EntryID, Hash: f.hash})
}

// add appends e to its main branch or, if root is nonzero, to the side branch that starts at root.
func (g *Graph) add(e *ordering.Entry, root ordering.Hash) {
	var past *facts
	if e.Seq > 1 {
		prev, _ := g.find(previous(e))
		past = prev.past
		delete(g.heads, e.Prev)
	}
	for _, d := range e.Deps {
		v, _ := g.find(d)
		past = g.members.union(past, v.past)
		delete(g.heads, d.Hash)
	}
	v := vertex{hash: e.Hash(), ts: e.TS, past: g.members.record(past, e)}
	if root == (ordering.Hash{}) {
		g.chains[e.Origin] = append(g.chains[e.Origin], v)
		g.have[e.Origin] = e.Seq
	} else {
		g.sideEntries[v.hash] = sideEntry{v, e.Ref(), e.Prev, root}
		g.forkOf(e.Origin).entries++
	}
	g.heads[v.hash] = head{e.Ref(), e.TS}
	g.advanceClock(e.TS)
}

// Restore adds an entry loaded from disk without validating it, and returns its branch (see [Accepted]). Call
// it in the original order of acceptance. beside marks an entry on a side branch of a fork.
func (g *Graph) Restore(e *ordering.Entry, beside bool) ordering.Hash {
	root := ordering.Hash{}
	if beside || !g.continues(e) {
		root = g.rootOf(e)
	}
	g.add(e, root)
	return root
}
