package sim

import (
	"maps"
	"slices"

	"tertulia/ordering"
	"tertulia/ordering/linear"
)

// canon is the canonical history against which replicas are checked. The first replica to finalize an entry
// or commit a record extends it, and all others must match.
type canon struct {
	entries       map[ordering.Hash]*ordering.Entry  // every entry ever stored on any disk
	firstAt       map[ordering.EntryID]ordering.Hash // the first entry stored under each ID, to detect forks
	checkedAdmits map[ordering.Hash]bool             // Admit entries that were checked

	order   []slot                             // the final list
	fates   map[ordering.EntryID]fate          // the outcome of each final entry
	emitted map[ordering.EntryID]ordering.Hash // the branch that became final under each ID
	lost    map[ordering.Hash]bool             // entries discarded in favor of another branch
	stamps  map[linear.Digest]ordering.EntryID // client stamps of shown messages

	records   map[logPos]*record      // every log record ever stored on any disk
	committed map[uint64]*record      // by index
	confs     []confAt                // ascending by index
	origins   map[ordering.Origin]int // each origin's position in bit sets; see bit

	leaders    map[uint64]*node // by term
	leadership leadership
	views      map[uint64]string // mode and view as text, by epoch
	epochs     epochHistory
}

func newCanon() *canon {
	return &canon{
		entries:       make(map[ordering.Hash]*ordering.Entry),
		firstAt:       make(map[ordering.EntryID]ordering.Hash),
		checkedAdmits: make(map[ordering.Hash]bool),
		fates:         make(map[ordering.EntryID]fate),
		emitted:       make(map[ordering.EntryID]ordering.Hash),
		lost:          make(map[ordering.Hash]bool),
		stamps:        make(map[linear.Digest]ordering.EntryID),
		records:       make(map[logPos]*record),
		committed:     make(map[uint64]*record),
		origins:       make(map[ordering.Origin]int),
		leaders:       make(map[uint64]*node),
		views:         make(map[uint64]string),
		leadership:    leadership{since: -1},
		epochs:        newEpochHistory(),
	}
}

// branch returns a copy of c that can diverge from it. The two still share their entries.
func (c *canon) branch() *canon {
	b := *c
	b.order = slices.Clone(c.order)
	b.confs = slices.Clone(c.confs)
	b.fates = maps.Clone(c.fates)
	b.emitted = maps.Clone(c.emitted)
	b.lost = maps.Clone(c.lost)
	b.stamps = maps.Clone(c.stamps)
	b.records = maps.Clone(c.records)
	b.committed = maps.Clone(c.committed)
	b.views = maps.Clone(c.views)
	x := &b.epochs
	x.views = maps.Clone(x.views)
	x.cuts = maps.Clone(x.cuts)
	x.stable = maps.Clone(x.stable)
	x.seals = maps.Clone(x.seals)
	return &b
}

// history returns the history with which n is compared. That is the world's, unless n is in a partition whose
// order a recovery will discard.
func (n *node) history() *canon {
	if n.doomed != nil {
		return n.doomed
	}
	return n.w.canon
}

// checkEntry checks an entry that n has just stored. onSideBranch means that the entry is on a fork branch other
// than the one n received first.
func (c *canon) checkEntry(n *node, e *ordering.Entry, onSideBranch bool) {
	w := n.w
	c.entries[e.Hash()] = e
	if w.isMailbox(e.Origin) {
		w.failf(n.i, "M1", "a mailbox has written %s", w.id(e.ID()))
	}
	first, known := c.firstAt[e.ID()]
	switch {
	case !known:
		c.firstAt[e.ID()] = e.Hash()
	case first != e.Hash() && !w.mayFork(e.Origin):
		w.failf(n.i, "U12", "%s has two hashes", w.id(e.ID()))
	}
	if onSideBranch && !w.mayFork(e.Origin) {
		w.failf(n.i, "U12", "%s is on another branch", w.id(e.ID()))
	}
	c.checkPromises(n, e)
	if e.Seq != n.disk.have[e.Origin]+1 && !w.mayFork(e.Origin) {
		w.failf(n.i, "U4", "%s is stored after seq %d", w.id(e.ID()), n.disk.have[e.Origin])
	}
	ts := uint64(0) // the highest timestamp among the entry's direct predecessors
	for _, d := range e.Deps {
		if n.disk.have[d.Origin] < d.Seq {
			w.failf(n.i, "U5", "%s is stored before %s", w.id(e.ID()), w.id(d.EntryID))
			return
		}
		if dep := c.entries[d.Hash]; dep != nil {
			ts = max(ts, dep.TS)
		}
	}
	if prev := c.entries[e.Prev]; prev != nil {
		ts = max(ts, prev.TS)
	}
	if e.TS != ts+1 {
		w.failf(n.i, "L-2", "%s has ts %d, not %d", w.id(e.ID()), e.TS, ts+1)
	}
	c.checkAdmit(n, e)
}

// bit returns o's mask in bit sets of origins.
func (c *canon) bit(o ordering.Origin) uint64 {
	i, ok := c.origins[o]
	if !ok {
		i = len(c.origins)
		c.origins[o] = i
	}
	return 1 << (i & 63)
}
