// Package sequencer queues a room's runs until they are final. On the leader it groups them into batches to
// propose (P1, P2). On a follower it decides when to resend them to the leader (P3).
package sequencer

import (
	"slices"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/mutant"
)

const (
	maxBodies = 16 << 20 // bytes of runs in memory; a run beyond that is read back from disk
	maxWants  = 64       // runs examined per call to Missing
)

// Config has the parameters of a Queue.
type Config struct {
	Self   ordering.Origin
	Mutant mutant.Mutant
}

// Queue holds the runs that are accepted but not final, in order of acceptance, which is a causal order.
// Create one with New.
//
// A leader calls Next after every change, proposes the batch, and then calls Proposed or Dropped. A follower
// calls Overdue. Both stop at a run that is not in memory, and Missing then reports what to load from disk.
type Queue struct {
	cfg    Config
	runs   []*queued                     // in order; removed runs stay until compact
	chains map[ordering.Origin][]*queued // the runs of each origin, without the removed ones
	byHash map[ordering.Hash]*queued     // the same runs, by hash of their last entry

	removed int // number of removed elements in runs
	bodies  int // total bytes of the runs in memory

	wanted *queued // the unloaded run that blocks Next or Overdue
	asked  bool    // Missing has already requested wanted

	proposals
	offers
}

// queued is a run in the queue.
type queued struct {
	origin      ordering.Origin
	first, last uint64        // seqs of the first and last entry
	hash        ordering.Hash // hash of the last entry
	run         ordering.Run  // empty if the run is only on disk
	size        int           // size of run in bytes
	addedAt     time.Time
	offerAt     time.Time
	offers      int // resends since the run was added, or since OfferAgain
	proposed    bool
	removed     bool
}

func (r *queued) inMemory() bool { return len(r.run.Entries) > 0 }

// New returns an empty queue.
func New(cfg Config) *Queue {
	return &Queue{
		cfg:    cfg,
		chains: make(map[ordering.Origin][]*queued),
		byHash: make(map[ordering.Hash]*queued),
	}
}

// Len returns the number of runs that are not final.
func (q *Queue) Len() int { return len(q.runs) - q.removed }

// InMemory returns the runs that are not final, in order of acceptance, except those that are only on disk.
func (q *Queue) InMemory() []ordering.Run {
	var runs []ordering.Run
	for _, r := range q.runs {
		if r.inMemory() {
			runs = append(runs, r.run)
		}
	}
	return runs
}

// Add appends a run that the graph has accepted.
func (q *Queue) Add(run ordering.Run, now time.Time) {
	r := &queued{origin: run.Origin(), first: run.First().Seq, last: run.Last().Seq, hash: run.Last().Hash()}
	if q.push(r, now) && q.bodies+run.Size() <= maxBodies {
		q.keepBody(r, run)
	}
}

// Restore appends a run without loading it from disk. After a restart, call it for every run that is not
// final, in order of acceptance, before any Add.
func (q *Queue) Restore(last ordering.Ref, first uint64, now time.Time) {
	q.push(&queued{origin: last.Origin, first: first, last: last.Seq, hash: last.Hash}, now)
}

// push appends a run, unless it is in the queue already.
func (q *Queue) push(r *queued, now time.Time) bool {
	if q.byHash[r.hash] != nil {
		return false
	}
	q.byHash[r.hash] = r
	r.addedAt, r.offerAt = now, now.Add(offerAfter)
	q.chains[r.origin] = append(q.chains[r.origin], r)
	q.runs = append(q.runs, r)
	q.pending = append(q.pending, r)
	return true
}

func (q *Queue) keepBody(r *queued, run ordering.Run) {
	r.run, r.size = run, run.Size()
	q.bodies += r.size
}

func (q *Queue) dropBody(r *queued) {
	q.bodies -= r.size
	r.run, r.size = ordering.Run{}, 0
}

// Emitted removes the runs that are final, up to v.
func (q *Queue) Emitted(v ordering.Vector) {
	for o, chain := range q.chains {
		if chain[0].last <= v[o] {
			q.removeFrom(o, func(r *queued) bool { return r.last <= v[o] })
		}
	}
	q.compact()
}

// Lost removes the run that ends at last, because another branch of its forked chain became final
// (docs/protocol/entries.md#forks).
func (q *Queue) Lost(last ordering.Ref) {
	if lost := q.byHash[last.Hash]; lost != nil {
		q.removeFrom(lost.origin, func(r *queued) bool { return r == lost })
		q.compact()
	}
}

// removeFrom removes the runs of a chain for which del returns true.
func (q *Queue) removeFrom(o ordering.Origin, del func(*queued) bool) {
	q.chains[o] = slices.DeleteFunc(q.chains[o], func(r *queued) bool {
		if !del(r) {
			return false
		}
		q.dropBody(r)
		r.removed = true
		q.removed++
		delete(q.byHash, r.hash)
		if r == q.wanted {
			q.wanted = nil
		}
		return true
	})
	if len(q.chains[o]) == 0 {
		delete(q.chains, o)
	}
}

// compact drops the removed runs from the lists when they are more than half.
func (q *Queue) compact() {
	if 2*q.removed <= len(q.runs) {
		return
	}
	kept := 0
	for i, r := range q.runs {
		if i == q.next {
			q.next = kept
		}
		if !r.removed {
			q.runs[kept] = r
			kept++
		}
	}
	q.next = min(q.next, kept)
	clear(q.runs[kept:])
	q.runs, q.removed = q.runs[:kept], 0
	q.pending = slices.DeleteFunc(q.pending, func(r *queued) bool { return r.removed })
}

// find returns the queue element for run, or nil.
func (q *Queue) find(run ordering.Run) *queued {
	if r := q.byHash[run.Last().Hash()]; r != nil && r.first == run.First().Seq {
		return r
	}
	return nil
}

func (q *Queue) want(r *queued) {
	if q.wanted != r {
		q.wanted, q.asked = r, false
	}
}

// Missing returns the runs to load from the local disk, as a starting seq per origin. Each request is
// returned only once and must be answered with Loaded.
func (q *Queue) Missing() []ordering.Want {
	if q.wanted == nil || q.asked {
		return nil
	}
	q.asked = true
	var wants []ordering.Want
	from := slices.Index(q.runs, q.wanted)
	for _, r := range q.runs[from:min(from+maxWants, len(q.runs))] {
		known := slices.ContainsFunc(wants, func(w ordering.Want) bool { return w.Origin == r.origin })
		if !r.removed && !r.inMemory() && !known {
			wants = append(wants, ordering.Want{Origin: r.origin, After: r.first - 1})
		}
	}
	return wants
}

// Loaded supplies the runs that Missing requested. If the run that blocks Next or Overdue does not fit in
// memory, the newest runs are evicted for it.
func (q *Queue) Loaded(runs []ordering.Run) {
	for _, run := range runs {
		r := q.find(run)
		if r == nil || r.inMemory() {
			continue
		}
		for i := len(q.runs) - 1; i >= 0 && r == q.wanted && q.bodies+run.Size() > maxBodies; i-- {
			q.dropBody(q.runs[i])
		}
		if q.bodies+run.Size() <= maxBodies {
			q.keepBody(r, run)
		}
	}
	q.wanted = nil
}

// Deadline returns when Next (for a leader) or Overdue (for a follower) has something to
// return if nothing changes until then; zero means never.
func (q *Queue) Deadline(leading bool) time.Time {
	if leading {
		return q.proposalDue()
	}
	return q.offerDue()
}

func later(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}
