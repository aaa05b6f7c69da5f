// Package lamport decides what is final in a Lamport epoch, which has no leader
// (docs/protocol.md#lamport, L3 to L9). It has the hold-back queue, in which an entry waits
// until every member of the view has acknowledged past it, and the view change that leads
// from one epoch to the next.
package lamport

import (
	"slices"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/mutant"
)

const (
	adoptAfter = 200 * time.Millisecond // before a member adopts entries from outside the view (L8)
	adoptStep  = 50 * time.Millisecond  // added for each member that comes before it in the view
	lateAfter  = 5 * time.Second        // that a native waits for a member, before the view goes on without it (L10)
	lateMost   = 15 * time.Second       // the same, if it waits for more than half of the view
)

// Chains gives the hashes of the entries that a replica holds. For a forked chain, HashOf is
// about the branch that was held first, and At about the one that ends with tip.
type Chains interface {
	HashOf(ordering.EntryID) (ordering.Hash, bool)
	At(tip ordering.Ref, seq uint64) (ordering.Hash, bool)
}

// Config has the parameters of a Queue.
type Config struct {
	Self   ordering.Origin
	Chains Chains
	Mutant mutant.Mutant
}

// Queue is the hold-back queue: the entries that this replica has accepted and not emitted.
// Use New.
type Queue struct {
	cfg       Config
	epoch     uint64
	view      []ordering.Origin // ascending; nil in a leader epoch
	openedAt  time.Time
	adoptedAt time.Time // the last time that this member adopted entries

	held    map[ordering.Hash]*entry
	natives []*entry // by key (L5)
	others  []*entry // not natives, in the order of acceptance

	have    ordering.Vector // on disk
	clock   uint64          // the highest ts on disk
	pending []pending
	seal    *Seal // of the open epoch

	acks      map[ordering.Origin]ordering.Ack // the latest of each origin
	backdated map[ordering.Origin]bool         // origins that broke the promise of an Ack in this epoch (L4)
	lastAck   ordering.Ack                     // of this replica
	lastAckAt time.Time
	pause     time.Duration // after it
	askedAt   time.Time     // the last time that this replica asked for Acks
}

// entry is an entry in the queue.
type entry struct {
	*ordering.Entry
	addedAt     time.Time
	linked      bool // another entry depends on it
	removed     bool
	otherBranch bool // not on the branch of its chain that was held first
}

// pending is an accepted entry that is not on disk yet.
type pending struct {
	origin  ordering.Origin
	seq, ts uint64
}

// New returns the queue of a replica that has these chains on disk, and this as the highest
// ts.
func New(cfg Config, have ordering.Vector, clock uint64) *Queue {
	return &Queue{
		cfg: cfg, held: make(map[ordering.Hash]*entry), have: have.Clone(), clock: clock,
		acks: make(map[ordering.Origin]ordering.Ack), backdated: make(map[ordering.Origin]bool),
	}
}

// Add adds an entry that the graph has accepted. It counts as on disk when Persisted says so.
func (q *Queue) Add(e *ordering.Entry, otherBranch bool, now time.Time) {
	p := pending{e.Origin, e.Seq, e.TS}
	if otherBranch {
		p.seq = 0 // its chain is not longer by it
	}
	q.pending = append(q.pending, p)
	if a, i := q.acks[e.Origin], slices.Index(q.view, e.Origin); i >= 0 && a.Epoch == q.epoch && len(a.Have) == len(q.view) && !otherBranch &&
		a.Have[i].Seq < e.Seq && a.Clock >= e.TS && q.cfg.Mutant != mutant.Backdate {
		q.backdated[e.Origin] = true
	}
	q.Restore(e, otherBranch, now)
}

// Restore adds an entry that is on disk and not emitted. Use it after a restart.
func (q *Queue) Restore(e *ordering.Entry, otherBranch bool, now time.Time) {
	x := &entry{Entry: e.Bare(), addedAt: now, otherBranch: otherBranch}
	q.held[e.Hash()] = x
	for _, d := range e.Deps {
		if on := q.held[d.Hash]; on != nil {
			on.linked = true
		}
	}
	if on := q.held[e.Prev]; on != nil {
		on.linked = true
	}
	if !q.isNative(x) {
		q.others = append(q.others, x)
		return
	}
	i, _ := slices.BinarySearchFunc(q.natives, x.Key(), func(y *entry, k ordering.Key) int { return y.Key().Compare(k) })
	q.natives = slices.Insert(q.natives, i, x)
}

func (q *Queue) isNative(x *entry) bool { return !x.otherBranch && slices.Contains(q.view, x.Origin) }

// Pending returns how many entries are accepted and not on disk. After a commit, call
// Persisted with the number from before.
func (q *Queue) Pending() int { return len(q.pending) }

// Persisted says that the first n pending entries are on disk.
func (q *Queue) Persisted(n int) {
	for _, p := range q.pending[:n] {
		q.have[p.origin] = max(q.have[p.origin], p.seq)
		q.clock = max(q.clock, p.ts)
	}
	q.pending = q.pending[n:]
}

// Durable returns the end of each chain on disk.
func (q *Queue) Durable() ordering.Vector { return q.have }

// Open begins an epoch (L9, step 5). In a leader epoch, view is nil. Seal is the seal on
// disk; nil if there is none. It only counts if it is of this epoch.
func (q *Queue) Open(epoch uint64, view []ordering.Origin, seal *Seal, now time.Time) {
	q.epoch, q.view, q.openedAt = epoch, view, now
	clear(q.backdated)
	q.seal = nil
	if seal != nil && seal.Epoch == epoch && len(seal.Have) == len(view) {
		q.seal = seal
	}
	for o, a := range q.acks {
		if a.Epoch < epoch || a.Epoch == epoch && len(a.Have) != len(view) {
			delete(q.acks, o)
		}
	}
	q.lastAck, q.lastAckAt = ordering.Ack{}, time.Time{}
	all := make([]*entry, 0, len(q.held))
	for _, x := range q.held {
		all = append(all, x)
	}
	slices.SortFunc(all, compareEntries)
	q.natives, q.others = nil, nil
	for _, x := range all {
		if q.isNative(x) {
			q.natives = append(q.natives, x)
		} else {
			q.others = append(q.others, x)
		}
	}
}

// Emitted removes entries that were emitted or passed over.
func (q *Queue) Emitted(hashes []ordering.Hash) {
	for _, h := range hashes {
		if x := q.held[h]; x != nil {
			q.remove(h, x)
		}
	}
	q.compact()
}

// Passed removes the entries of an origin up to seq, because the final list has another
// branch there.
func (q *Queue) Passed(o ordering.Origin, seq uint64) {
	for h, x := range q.held {
		if x.Origin == o && x.Seq <= seq {
			q.remove(h, x)
		}
	}
	q.compact()
}

func (q *Queue) remove(h ordering.Hash, x *entry) {
	x.removed = true
	delete(q.held, h)
}

func (q *Queue) compact() {
	removed := func(x *entry) bool { return x.removed }
	q.natives = slices.DeleteFunc(q.natives, removed)
	q.others = slices.DeleteFunc(q.others, removed)
}

// Len returns the number of entries in the queue.
func (q *Queue) Len() int { return len(q.held) }

// Since returns when the first native was accepted; zero if there is none.
func (q *Queue) Since() time.Time {
	if len(q.natives) == 0 {
		return time.Time{}
	}
	return q.natives[0].addedAt
}

// AdoptDue returns when this member has to write an empty entry, so that an entry from
// outside the view becomes final (L8); zero means never.
func (q *Queue) AdoptDue() time.Time {
	rank := slices.Index(q.view, q.cfg.Self)
	if rank < 0 || q.cfg.Mutant == mutant.NoAdoption {
		return time.Time{}
	}
	for _, x := range q.others {
		if !x.linked {
			since := later(later(x.addedAt, q.openedAt), q.adoptedAt)
			return since.Add(adoptAfter + time.Duration(rank)*adoptStep)
		}
	}
	return time.Time{}
}

// Adopted says that this member has written an entry because of AdoptDue.
func (q *Queue) Adopted(now time.Time) { q.adoptedAt = now }

// AdoptedAt returns when this member last adopted entries, or else when the epoch opened.
func (q *Queue) AdoptedAt() time.Time { return later(q.adoptedAt, q.openedAt) }
