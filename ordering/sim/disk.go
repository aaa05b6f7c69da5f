package sim

import (
	"maps"
	"slices"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/control"
	"tertulia/ordering/dag"
	"tertulia/ordering/linear"
	"tertulia/ordering/room"
)

// disk models a replica's persistent state. Commits are atomic. It stores only the length of the final list,
// since every commit is checked to be a prefix of the canonical list.
type disk struct {
	runs       []dag.Accepted                   // in the order of acceptance
	have       ordering.Vector                  // highest stored seq of each chain
	clock      uint64                           // highest Lamport timestamp
	control    control.Saved                    // Raft's state and log
	mark       []byte                           // encoded state of the linearizer; see parseMark
	seal       []byte                           // encoded seal of the last sealed epoch; see parseSeal
	applied    uint64                           // last log record applied to the final list, from mark
	finalCount uint64                           // entries in the final list
	emitted    map[ordering.Origin]ordering.Ref // last final entry of each chain
	seen       map[ordering.Origin]ordering.Seen
	removal    ordering.Ref // this device's removal, if received without its causal past
	synced     *disk        // the state that survives a power cut; nil if fully synced

	attestations []byte

	// State used only by the invariant checks.
	term, vote    uint64
	checkedCommit uint64 // committed records up to here were checked
	commits       []commitAt
	admitted      map[ordering.DeviceKey]bool // membership according to the final list; false means removed
	epoch         uint64                      // epoch of the newest final entry
	frozen        bool                        // a committed checkpoint had the wrong order hash
	openEpoch     uint64                      // current epoch, from mark
	lastViewEntry ordering.Key                // key of the newest final entry written by a Lamport view member
	lastViewEpoch uint64                      // the epoch of that entry
}

// commitAt records when the commit index reached index.
type commitAt struct {
	at    time.Duration
	index uint64
}

// committedBefore returns the commit index as of time t.
func (d *disk) committedBefore(t time.Duration) uint64 {
	for _, v := range slices.Backward(d.commits) {
		if v.at <= t {
			return v.index
		}
	}
	return 0
}

func newDisk() *disk {
	return &disk{
		have:    make(ordering.Vector),
		emitted: make(map[ordering.Origin]ordering.Ref),
		seen:    make(map[ordering.Origin]ordering.Seen),
	}
}

// outline returns a dag.Outline of the leading emitted runs, and the remaining runs. As in package storage, a
// disk with a fork has no outline.
func (d *disk) outline() (_ []byte, rest []dag.Accepted) {
	if slices.ContainsFunc(d.runs, func(a dag.Accepted) bool { return a.Branch != ordering.Hash{} }) {
		return nil, d.runs
	}
	var entries []*ordering.Entry
	for rest = d.runs; len(rest) > 0; rest = rest[1:] {
		last := rest[0].Run.Run().Last()
		if last.Seq > d.emitted[last.Origin].Seq {
			break
		}
		entries = append(entries, rest[0].Entries()...)
	}
	return dag.Outline(entries), rest
}

// image returns a copy that later commits do not change.
func (d *disk) image() *disk {
	c := *d
	c.synced = nil
	c.runs = slices.Clip(d.runs)
	c.have = d.have.Clone()
	c.control.Log = slices.Clone(d.control.Log)
	c.admitted = maps.Clone(d.admitted)
	c.emitted = maps.Clone(d.emitted)
	c.seen = maps.Clone(d.seen)
	return &c
}

// saved returns the state from which a new core resumes.
func (d *disk) saved(c *canon) room.Saved {
	s := room.Saved{Control: d.control, Mark: d.mark, Seal: d.seal, Attestations: d.attestations}
	s.Control.Log = slices.Clone(d.control.Log)
	for _, o := range slices.SortedFunc(maps.Keys(d.emitted), ordering.Origin.Compare) {
		s.Emitted = append(s.Emitted, d.emitted[o])
	}
	firstRecent := d.finalCount - min(d.finalCount, linear.Window) + 1
	for i := firstRecent; i <= d.finalCount; i++ {
		x := &c.order[i-1]
		s.Recent = append(s.Recent, linear.Recent{Index: i, ID: x.id, Stamp: x.stamp, OrderHash: x.order})
	}
	for i := uint64(ordering.CheckpointEvery); i <= d.finalCount; i += ordering.CheckpointEvery {
		s.Kept = append(s.Kept, ordering.Checkpoint{Index: i, Hash: c.order[i-1].order})
	}
	for _, o := range slices.SortedFunc(maps.Keys(d.seen), ordering.Origin.Compare) {
		s.Seen = append(s.Seen, d.seen[o])
	}
	return s
}

// Limits on one response to a fetch.
const (
	pageRuns   = 40
	pageFinals = 300
	pageBytes  = 1 << 20
)

// stores reports whether an entry is on the disk.
func (d *disk) stores(h ordering.Hash) bool {
	return slices.ContainsFunc(d.runs, func(a dag.Accepted) bool {
		return slices.ContainsFunc(a.Entries(), func(e *ordering.Entry) bool { return e.Hash() == h })
	})
}

// page returns the runs that wants ask for: first those requested by their tip, then ranges of chains in acceptance
// order. The ranges end when the page has maxRuns runs, or when they would exceed pageBytes.
func (d *disk) page(wants []ordering.Want, maxRuns int) []ordering.Verified {
	var page []ordering.Verified
	after := make(map[ordering.Origin]uint64, len(wants))
	asked := make(map[ordering.Origin]bool, len(wants))
	for _, w := range wants {
		if w.Tip == (ordering.Tip{}) {
			after[w.Origin] = w.After
			asked[w.Origin] = true
			continue
		}
		isWanted := func(e *ordering.Entry) bool {
			return e.Origin == w.Origin && ordering.TipOf(e.Seq, e.Hash()) == w.Tip
		}
		for _, a := range d.runs {
			if slices.ContainsFunc(a.Run.Run().Entries, isWanted) {
				page = append(page, a.Run)
				break
			}
		}
	}
	size := 0
	for _, a := range d.runs {
		run := a.Run.Run()
		o := run.Origin()
		if !asked[o] || run.Last().Seq <= after[o] {
			continue
		}
		size += run.Size()
		if len(page) >= maxRuns || size > pageBytes {
			break
		}
		page = append(page, a.Run)
	}
	return page
}

// listed returns up to limit items of the final list after the given index.
func (d *disk) listed(c *canon, after uint64, limit int) []ordering.Listed {
	var part []ordering.Listed
	for i := after; i < d.finalCount && len(part) < limit; i++ {
		part = append(part, ordering.Listed{EntryID: c.order[i].id, Source: c.order[i].source})
	}
	return part
}

// commitLatency returns how long the next commit takes.
func (n *node) commitLatency() time.Duration {
	if n.w.plan.teaching {
		return 0
	}
	d := 300*time.Microsecond + time.Duration(n.rng.Int64N(int64(n.w.plan.fsync)))
	if n.stallEnd > n.w.now {
		d += n.stallEnd - n.w.now
	}
	return d
}

// apply commits a Ready to the disk, and checks the result.
func (n *node) apply(r *room.Ready) {
	d := n.disk
	w := n.w
	w.stats.Commits++
	w.rec.commit(n, r)
	if w.story != nil {
		w.story.Commit(n.i, r)
	}
	// A commit with Follows is not synced, so a power cut restores the state before it.
	if !r.Follows {
		d.synced = nil
	} else if d.synced == nil {
		d.synced = d.image()
	}
	for _, a := range r.Persist {
		n.storeRun(a)
	}
	d.control.Apply(r.Control)
	n.history().checkLog(n, &r.Control)
	for i := range r.Final {
		n.history().checkFinal(n, &r.Final[i])
	}
	for _, s := range r.Seen {
		d.seen[s.Origin] = s
	}
	if r.Seal != nil {
		d.seal = r.Seal
	}
	if r.Attestations != nil {
		d.attestations = r.Attestations
	}
	if r.Mark != nil {
		d.mark = r.Mark
	}
	if r.Install != nil {
		n.install(r.Install)
	}
	n.history().checkMark(n)
	n.history().checkEpochCommit(n, r)
}

// storeRun adds a run to n's disk and checks its entries.
func (n *node) storeRun(a dag.Accepted) {
	d := n.disk
	d.runs = append(d.runs, a)
	n.w.runs[a.Run.Run().Last().Hash()] = a.Run
	onSideBranch := a.Branch != ordering.Hash{}
	for _, e := range a.Entries() {
		n.history().checkEntry(n, e, onSideBranch)
		d.have[e.Origin] = max(d.have[e.Origin], e.Seq)
		d.clock = max(d.clock, e.TS)
	}
}

// install replaces n's control log and linearizer state with a snapshot.
func (n *node) install(i *control.Install) {
	d := n.disk
	d.control = i.Saved
	d.mark = i.Mark
	d.control.Log = slices.Clone(i.Saved.Log)
	n.history().checkInstall(n, i)
}
