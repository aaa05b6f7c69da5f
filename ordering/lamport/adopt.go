package lamport

import (
	"slices"
	"time"

	"tertulia/ordering"
)

const (
	adoptAfter = 200 * time.Millisecond // delay before linking to entries from outside the view (L8)
	adoptStep  = 50 * time.Millisecond  // extra delay per preceding member of the view
)

// markOrphan updates the orphan flags for x. Call it for each entry after the entry's dependencies.
//
// An orphan is an entry from outside the view that no other entry links to, and that either has content or has taken
// the flag over from a dependency. An empty entry is therefore never adopted for its own sake. Otherwise two members
// in the views of different epochs would adopt each other's adoptions without end (L8).
func (q *Queue) markOrphan(x *entry) {
	needsPlace := x.Kind != ordering.KindNull
	takeOver := func(dependency ordering.Hash) {
		if d := q.held[dependency]; d != nil && d.orphan {
			q.setOrphan(d, false)
			needsPlace = true
		}
	}
	takeOver(x.Prev)
	for _, d := range x.Deps {
		takeOver(d.Hash)
	}
	q.setOrphan(x, needsPlace && !q.isViewEntry(x))
}

func (q *Queue) setOrphan(x *entry, orphan bool) {
	if x.orphan {
		q.orphans--
	}
	x.orphan = orphan
	if orphan {
		q.orphans++
	}
}

// AdoptDue returns when this member should adopt entries from outside the view, or zero if there is no need.
// To adopt is to write an empty entry that links to them, so that they become final with it (L8).
func (q *Queue) AdoptDue() time.Time {
	rank := slices.Index(q.view, q.cfg.Self)
	if rank < 0 || q.orphans == 0 || q.cfg.mutantNoAdoption() {
		return time.Time{}
	}
	for _, x := range q.others {
		if x.orphan {
			since := later(later(x.addedAt, q.openedAt), q.adoptedAt)
			return since.Add(adoptAfter + time.Duration(rank)*adoptStep)
		}
	}
	return time.Time{}
}

// Adopted records that this member wrote the entry that AdoptDue called for.
func (q *Queue) Adopted(now time.Time) { q.adoptedAt = now }

// AdoptedAt returns the time of the last Adopted call or the start of the epoch, whichever is later.
func (q *Queue) AdoptedAt() time.Time { return later(q.adoptedAt, q.openedAt) }
