package node

import (
	"context"
	"crypto/ed25519"
	"slices"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/ordering/dag"
	"tertulia/storage"
)

// A deletion has releases, with which members erase also the encrypted form of a message and of its
// corrections (docs/protocol.md#erasure).

// wordings returns a message and its corrections, at most limit.
func (h *history) wordings(ctx context.Context, r *room, of *storage.Row, limit int) ([]storage.Row, error) {
	all, err := h.store.Changes(ctx, r.id, of.ID, of.ClientKey)
	all = slices.DeleteFunc(all, func(c storage.Row) bool { return c.Kind != ordering.LineEdited || c.ClientKey != of.ClientKey })
	return append([]storage.Row{*of}, all[:min(len(all), limit-1)]...), err
}

// releases signs those for the deletion of a message.
func (h *history) releases(ctx context.Context, r *room, of *storage.Row, key ed25519.PrivateKey, limit int) (list []ordering.Release, err error) {
	rows, err := h.wordings(ctx, r, of, limit)
	for _, row := range rows {
		list = append(list, ordering.SignRelease(key, r.id, row.ClientKey, row.ClientHash))
	}
	return list, err
}

// releasesIn returns the releases of a deletion, and the key that should have signed them.
func (r *room) releasesIn(e *ordering.Entry) ([]ordering.Release, [32]byte) {
	if d, ok := decisionIn(e); ok {
		return d.Releases, e.Origin.Device
	}
	if p, err := r.keys.ring.read(e); err == nil {
		return p.Releases, e.Client.Key
	}
	return nil, [32]byte{}
}

// collectReleased adds the entries that a final deletion has released. Corrections that it did not know of
// have no release.
func (r *room) collectReleased(ctx context.Context, deletion, of *storage.Row, into ordering.Released) error {
	said, err := r.n.store.Copies(ctx, deletion.Arrival)
	if err != nil || len(said) == 0 {
		return err
	}
	releases, by := r.releasesIn(said[0])
	rows, err := r.n.wordings(ctx, r, of, 2*ordering.MaxReleases)
	for ; err == nil && len(rows) > 0 && len(releases) > 0; rows = rows[1:] {
		var copies []*ordering.Entry
		if copies, err = r.n.store.Copies(ctx, rows[0].Arrival); len(copies) == 0 || !copies[0].Release(releases[0]).ReleasedBy(by) {
			continue
		}
		for _, e := range copies {
			erased := e.Release(releases[0])
			may, err := ask(ctx, r.shared, func() bool { return !e.Erased && r.core.Graph().MayLackBody(erased) })
			if err != nil {
				return err
			}
			if may {
				into[e.Hash()] = erased
			}
		}
		releases = releases[1:]
	}
	return err
}

// eraseBodies erases bodies on the disk, and in the control log that members may still be sent.
func (r *room) eraseBodies(ctx context.Context, released ordering.Released) error {
	if len(released) == 0 {
		return nil
	}
	return r.do(ctx, func() error {
		r.core.Erase(released)
		return r.n.store.EraseBodies(ctx, r.id, released)
	})
}

// eraseOverlaps takes the releases of entries that were here already when a longer run brought them again. Runs
// are read back from their entries, and with the bodies that one could be too large for anybody to fetch.
func (r *room) eraseOverlaps(w *storage.Write, accepted []dag.Accepted) error {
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
	return r.n.store.EraseBodies(context.WithoutCancel(r.ctx), r.id, released)
}

// beforeDeletion returns how many drafts may be said together. A deletion has to find the corrections before it on the disk.
func beforeDeletion(drafts []chat.Draft) int {
	edited := false
	for i := range drafts {
		if edited && drafts[i].Kind == chat.KindDeleted {
			return i
		}
		edited = edited || drafts[i].Kind == chat.KindEdited
	}
	return len(drafts)
}
