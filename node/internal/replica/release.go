package replica

import (
	"context"
	"slices"

	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/storage"
)

// noteDeletions calls OnDeletion if the persisted commit w may delete or edit a message. While erasure is
// outstanding, it also does so whenever entries become final.
func (r *Room) noteDeletions(w *storage.Write) {
	deletes := func(e storage.Entry) bool {
		k := e.Entry.Kind
		if k == ordering.LineDecision {
			return e.Line.Changes
		}
		return k == ordering.LineEdited || k == ordering.LineDeleted
	}
	fresh := len(w.Opened) > 0 || w.Redirected() || slices.ContainsFunc(w.Entries, deletes)
	if fresh {
		r.Deletes.Add(1)
	}
	erasureOutstanding := r.Deletes.Load() > r.Erased.Load()
	finalizes := len(w.Finals) > 0 || w.Install != nil
	if erasureOutstanding && (fresh || finalizes) {
		r.OnDeletion()
	}
}

// EraseBodies erases the released entries' bodies from disk, and from control log records that may still be
// sent to members.
func (r *Room) EraseBodies(ctx context.Context, released ordering.Released) error {
	if len(released) == 0 {
		return nil
	}
	return r.calls.do(ctx, func() error {
		r.core.Erase(released)
		return r.Host.Store.EraseBodies(ctx, r.ID, released)
	})
}

// eraseOverlaps erases the bodies of stored entries that arrived again, erased, as part of a longer run. Runs
// are rebuilt from the stored entries, and with those bodies the longer run could be too large to fetch.
func (r *Room) eraseOverlaps(w *storage.Write, accepted []dag.Accepted) error {
	released := make(ordering.Released)
	for _, a := range accepted {
		for _, e := range a.Run.Run().Entries[:a.Skip] {
			if e.Erased {
				released[e.Hash()] = e
			}
		}
	}
	if len(released) == 0 {
		return nil
	}
	for i := range w.Entries {
		w.Entries[i].Entry = released.Of(w.Entries[i].Entry)
	}
	return r.Host.Store.EraseBodies(context.WithoutCancel(r.ctx), r.ID, released)
}
