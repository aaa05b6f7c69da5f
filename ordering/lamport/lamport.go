// Package lamport decides which entries are final in a Lamport epoch, which has no leader
// (docs/protocol/lamport.md#lamport, L3 to L9).
//
// Each epoch has a view, the set of members whose acknowledgements count. Their entries, called view entries,
// wait in a hold-back [Queue] until every view member has stored them and acknowledged their timestamp. Other
// members' entries become final when a view entry depends on them.
//
// A [Change] ends the epoch. Voters seal it by freezing their acknowledgements, and the highest sealed tips
// form the cut, up to which the remaining entries become final.
package lamport

import (
	"slices"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/mutant"
)

const (
	lateAfter         = 5 * time.Second  // how long a member may block an entry before eviction (L10)
	majorityLateAfter = 15 * time.Second // replaces lateAfter if more than half of the view is blocking
)

// Chains looks up the hashes of locally stored entries. On a forked chain, HashOf uses the branch that was
// stored first, and At the branch that ends at tip.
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

// Queue is the hold-back queue of entries that are accepted but not yet final. Create one with New.
type Queue struct {
	cfg       Config
	epoch     uint64
	view      []ordering.Origin // ascending; nil in a leader epoch
	openedAt  time.Time
	adoptedAt time.Time     // time of the last Adopted call
	replyLag  time.Duration // see SetReplyLag

	held        map[ordering.Hash]*entry
	viewEntries []*entry // entries by view members, sorted by key (L5)
	others      []*entry // all other entries, in order of acceptance
	orphans     int      // number of entries whose orphan flag is set

	have    ordering.Vector // persisted end of each chain
	clock   uint64          // the highest ts on disk
	pending []pending
	seal    *Seal // nil unless the open epoch is sealed locally

	acks map[ordering.Origin]ordering.Ack // latest Ack from each origin
	// backdated holds the origins that, in this epoch, wrote an entry at or below a clock that they had
	// acknowledged (L4).
	backdated map[ordering.Origin]bool
	lastAck   ordering.Ack // last Ack sent
	lastAckAt time.Time
	pause     time.Duration // minimum delay after lastAckAt
	askedAt   time.Time     // the last time that this replica asked for Acks
	changedAt time.Time     // see Changed
}

// entry is an entry in the queue.
type entry struct {
	*ordering.Entry
	addedAt     time.Time
	removed     bool
	otherBranch bool // on a fork of the branch that was stored first
	orphan      bool // needs adoption; see markOrphan
}

// pending is an accepted entry that is not on disk yet.
type pending struct {
	origin  ordering.Origin
	seq, ts uint64
}

// New returns an empty queue. have and clock are the chain ends and the highest timestamp already on disk.
func New(cfg Config, have ordering.Vector, clock uint64) *Queue {
	return &Queue{
		cfg:       cfg,
		held:      make(map[ordering.Hash]*entry),
		have:      have.Clone(),
		clock:     clock,
		acks:      make(map[ordering.Origin]ordering.Ack),
		backdated: make(map[ordering.Origin]bool),
	}
}

// SetReplyLag sets how much longer than on a local network a view member's reply may take (B14).
func (q *Queue) SetReplyLag(lag time.Duration) { q.replyLag = lag }

// Add queues an entry that the graph has accepted. The entry is not acknowledged until Persisted covers it.
func (q *Queue) Add(e *ordering.Entry, otherBranch bool, now time.Time) {
	p := pending{e.Origin, e.Seq, e.TS}
	if otherBranch {
		p.seq = 0 // a fork does not extend the main branch
	}
	q.pending = append(q.pending, p)
	if !otherBranch && q.isBackdated(e) && !q.cfg.mutantBackdate() {
		q.backdated[e.Origin] = true
	}
	q.Restore(e, otherBranch, now)
}

// isBackdated reports whether e breaks the promise of its author's latest Ack: e was written after the Ack, but its
// timestamp is not above the Ack's clock.
func (q *Queue) isBackdated(e *ordering.Entry) bool {
	a := q.acks[e.Origin]
	i := slices.Index(q.view, e.Origin)
	if i < 0 || a.Epoch != q.epoch || len(a.Have) != len(q.view) {
		return false
	}
	return a.Have[i].Seq < e.Seq && a.Clock >= e.TS
}

// Restore queues an entry that is persisted but not final. Use it after a restart.
func (q *Queue) Restore(e *ordering.Entry, otherBranch bool, now time.Time) {
	x := &entry{Entry: e.Bare(), addedAt: now, otherBranch: otherBranch}
	q.held[e.Hash()] = x
	q.markOrphan(x)
	if !q.isViewEntry(x) {
		q.others = append(q.others, x)
		return
	}
	i, _ := slices.BinarySearchFunc(q.viewEntries, x.Key(), func(y *entry, k ordering.Key) int {
		return y.Key().Compare(k)
	})
	q.mutateTie(&i, x)
	q.viewEntries = slices.Insert(q.viewEntries, i, x)
}

func (q *Queue) isViewEntry(x *entry) bool {
	return !x.otherBranch && slices.Contains(q.view, x.Origin)
}

// Pending returns the number of accepted entries that are not yet on disk. Read it before a commit and pass
// it to Persisted afterwards.
func (q *Queue) Pending() int { return len(q.pending) }

// Persisted marks the first n pending entries as durable.
func (q *Queue) Persisted(n int) {
	for _, p := range q.pending[:n] {
		q.have[p.origin] = max(q.have[p.origin], p.seq)
		q.clock = max(q.clock, p.ts)
	}
	q.pending = q.pending[n:]
}

// Durable returns the end of each chain on disk.
func (q *Queue) Durable() ordering.Vector { return q.have }

// Open starts an epoch (L9, step 5). view is nil for a leader epoch. seal is the persisted seal or nil, and
// is ignored if it belongs to another epoch.
func (q *Queue) Open(epoch uint64, view []ordering.Origin, seal *Seal, now time.Time) {
	q.epoch = epoch
	q.view = view
	q.openedAt = now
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
	q.viewEntries, q.others = nil, nil
	for _, x := range all {
		q.markOrphan(x)
		if q.isViewEntry(x) {
			q.viewEntries = append(q.viewEntries, x)
		} else {
			q.others = append(q.others, x)
		}
	}
}

// Emitted removes entries that became final or were skipped.
func (q *Queue) Emitted(hashes []ordering.Hash) {
	for _, h := range hashes {
		if x := q.held[h]; x != nil {
			q.remove(h, x)
		}
	}
	q.compact()
}

// Passed drops o's entries up to seq, because another branch of o's chain became final.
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
	q.setOrphan(x, false)
	delete(q.held, h)
}

func (q *Queue) compact() {
	removed := func(x *entry) bool { return x.removed }
	q.viewEntries = slices.DeleteFunc(q.viewEntries, removed)
	q.others = slices.DeleteFunc(q.others, removed)
}

// Len returns the number of entries in the queue.
func (q *Queue) Len() int { return len(q.held) }

// Outstanding is like Len, but returns 0 if the queue has only empty entries from outside a Lamport view. Those need no
// place of their own, and stay queued until another entry links to them (L8).
func (q *Queue) Outstanding() int {
	isLamport := q.view != nil
	if isLamport && len(q.viewEntries) == 0 && q.orphans == 0 {
		return 0
	}
	return len(q.held)
}

// Since returns when the first queued entry by a view member was accepted, or zero if there is none.
func (q *Queue) Since() time.Time {
	if len(q.viewEntries) == 0 {
		return time.Time{}
	}
	return q.viewEntries[0].addedAt
}
