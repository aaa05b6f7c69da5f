package erasure

import (
	"context"
	"errors"
	"slices"

	"tertulia/chat"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	core "tertulia/ordering/room"
	"tertulia/storage"
)

// EraseDeleted erases the texts of messages whose deletion is final, and of their edits. It pages through all
// candidate deletions, because members may write many that have no effect.
func (x *Eraser) EraseDeleted(ctx context.Context, r *replica.Room) error {
	noted, allFinal := r.Deletes.Load(), true
	for after, more := uint64(0), noted > r.Erased.Load(); more; {
		page, err := x.host.Store.Deletions(ctx, r.ID, after, chat.MaxPage)
		if err != nil {
			return err
		}
		waits, err := x.eraseBy(ctx, r, page)
		if err != nil {
			return err
		}
		allFinal = allFinal && !waits
		more = len(page) == chat.MaxPage
		if more {
			after = page[len(page)-1].Arrival
		}
	}
	if allFinal {
		r.Erased.Store(noted) // deletions that arrived meanwhile stay pending
	}
	return nil
}

// eraseBy erases the targets of the final deletions, and reports whether any other deletion may still take
// effect. The texts are erased last, because a remaining text marks the work as unfinished.
func (x *Eraser) eraseBy(ctx context.Context, r *replica.Room, deletions []storage.Row) (waits bool, err error) {
	var texts []storage.Row
	released := make(ordering.Released)
	awaitsElder := make(map[ordering.EntryID]bool)
	for _, d := range deletions { // first, so that overruled includes the decisions of the elders that are no longer awaited
		awaitsElder[d.ID] = x.awaitsElder(ctx, r, &d)
	}
	overruled, err := overruledAmong(ctx, r, deletions)
	if err != nil {
		return false, err
	}
	for _, d := range deletions {
		of, err := x.host.Store.Find(ctx, r.ID, ordering.OriginTag(d.Line.ReplyTo.Origin), d.Line.ReplyTo.Seq)
		if err != nil || !entrytext.Changes(&d, &of) || x.history.IsExpiry(ctx, r, &d, &of) {
			continue
		}
		switch {
		case r.View().MayBeByFinder(&d) && !of.Line.Empty():
			if err := x.restoreUnread(ctx, r, &of); err != nil {
				return false, err
			}
		case r.View().MayBeDisowned(&d) && !of.Line.Empty():
			waits = true // following the offer would bring the message back
		case roomview.IsVoidDeletion(&d, &of, overruled):
			waits = true // the entry that overrules it may be overruled in turn
			if err := x.restoreUnread(ctx, r, &of); err != nil {
				return false, err
			}
		case d.Index == 0, !of.Line.Empty() && awaitsElder[d.ID]:
			waits = true
			err := errors.Join(x.anticipate(ctx, &d, &of), x.collectRetracted(ctx, r, &d, &of, released))
			if err != nil {
				return false, err
			}
		default:
			all, err := x.host.Store.Changes(ctx, r.ID, of.ID, of.ClientKey) // includes changes that had no effect
			moves, unread := x.host.Store.Moves(ctx, r.ID, of.ID, storage.FinalPlace(0))
			if err := errors.Join(err, unread, x.collectReleased(ctx, r, &d, &of, released)); err != nil {
				return false, err
			}
			texts = append(append(texts, of), all...)
			for _, m := range moves {
				if m.Line.Readable && m.Line.Text != "" {
					texts = append(texts, m)
				}
			}
		}
	}
	if err := r.EraseBodies(ctx, released); err != nil {
		return false, err
	}
	if waits || len(texts) > 0 { // the unread count may have dropped
		defer x.host.Notify(chat.Changes{Rooms: map[string]string{r.ID.String(): ""}})
	}
	return waits, x.Forget(ctx, texts)
}

// overruledAmong returns the room's overruled decisions, or none if no deletion is an administrator's. It asks the graph,
// because the room's view may be older than the deletions.
func overruledAmong(ctx context.Context, r *replica.Room, deletions []storage.Row) ([]ordering.EntryID, error) {
	if !slices.ContainsFunc(deletions, func(d storage.Row) bool { return d.Deed == ordering.Delete }) {
		return nil, nil
	}
	return replica.Inspect(ctx, r, func(c *core.Core) []ordering.EntryID { return c.Graph().Overruled() })
}

// anticipate does what need not wait until a deletion is final, which can take months without a majority. The message is
// already shown as deleted. An administrator's deletion may still be overruled, so it leaves the file alone.
func (x *Eraser) anticipate(ctx context.Context, deletion, of *storage.Row) error {
	if of.Line.File != nil && deletion.Kind == ordering.LineDeleted {
		if err := x.cache.DropDeleted(ctx, of.Line.File); err != nil {
			return err
		}
	}
	return x.host.Store.Skip(ctx, of.Arrival)
}

// restoreUnread undoes what anticipate has done to the unread count, once for each message whose deletion is void.
func (x *Eraser) restoreUnread(ctx context.Context, r *replica.Room, of *storage.Row) error {
	if x.restored[of.Arrival] {
		return nil
	}
	if m := x.history.MessageOf(ctx, r, *of); m.Deleted() { // by another deletion
		return nil
	}
	x.restored[of.Arrival] = true
	defer x.host.Notify(chat.Changes{Rooms: map[string]string{r.ID.String(): ""}})
	return r.UnskipMessage(ctx, of)
}

// collectRetracted is collectReleased for a tentative deletion. It applies if the author has deleted a tentative message on
// this device, so that members who lack the message never get its text. A card keeps its body, because other members may
// have to count it.
func (x *Eraser) collectRetracted(
	ctx context.Context,
	r *replica.Room,
	deletion, of *storage.Row,
	into ordering.Released,
) error {
	isByAuthorHere := deletion.Kind == ordering.LineDeleted && deletion.ID.Origin.Device == x.host.Device
	if !isByAuthorHere || of.Index > 0 {
		return nil
	}
	stored, _, err := x.host.Store.Entry(ctx, r.ID, of.ID)
	if err != nil || stored.Erased {
		return err
	}
	moves, err := x.host.Store.Moves(ctx, r.ID, of.ID, storage.FinalPlace(0))
	if err != nil || len(moves) > 0 {
		return err
	}
	return x.collectReleased(ctx, r, deletion, of, into)
}

// releasesIn returns a deletion's releases (signed permissions to erase an entry's body) and the key that
// should have signed them.
func releasesIn(r *replica.Room, e *ordering.Entry) ([]ordering.Release, [32]byte) {
	if d, ok := entrytext.DecisionIn(e); ok {
		return d.Releases, e.Origin.Device
	}
	if p, err := r.Keyring().Read(e); err == nil {
		return p.Releases, e.Client.Key
	}
	return nil, [32]byte{}
}

// collectReleased adds to into the entries whose bodies a deletion allows to be erased. That includes entries that are
// erased already, because the control log may have stored them again while they were tentative.
func (x *Eraser) collectReleased(
	ctx context.Context,
	r *replica.Room,
	deletion, of *storage.Row,
	into ordering.Released,
) error {
	return x.eachReleased(ctx, r, deletion, of, func(e, erased *ordering.Entry) error {
		may, err := replica.Inspect(ctx, r, func(c *core.Core) bool { return c.Graph().MayLackBody(erased) })
		if may {
			into[e.Hash()] = erased
		}
		return err
	})
}

// Released returns the erased form of the entries that a deletion covers, with a signed release in place of
// each body. It does not check that the deletion is final, and also works after the erasure.
func (x *Eraser) Released(
	ctx context.Context,
	r *replica.Room,
	deletion *storage.Row,
) (all []*ordering.Entry, err error) {
	to := deletion.Line.ReplyTo
	of, err := x.host.Store.Find(ctx, r.ID, ordering.OriginTag(to.Origin), to.Seq)
	if errors.Is(err, storage.ErrNotFound) || err == nil && !entrytext.Changes(deletion, &of) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	if r.View().Overrules(deletion, &of) {
		return nil, nil
	}
	if x.history.IsExpiry(ctx, r, deletion, &of) { // its releases are queued when no member needs the message
		return nil, nil
	}
	err = x.eachReleased(ctx, r, deletion, &of, func(_, erased *ordering.Entry) error {
		all = append(all, erased)
		return nil
	})
	return all, err
}

// eachReleased calls each with the stored and the erased form of every entry for which a deletion carries a
// release. Edits that the deleter had not received have no release.
func (x *Eraser) eachReleased(
	ctx context.Context,
	r *replica.Room,
	deletion, of *storage.Row,
	each func(e, erased *ordering.Entry) error,
) error {
	said, err := x.host.Store.Copies(ctx, deletion.Arrival)
	if err != nil || len(said) == 0 {
		return err
	}
	releases, by := releasesIn(r, said[0])
	rows, err := x.history.Revisions(ctx, r, of, 2*ordering.MaxReleases)
	for ; err == nil && len(rows) > 0 && len(releases) > 0; rows = rows[1:] {
		var copies []*ordering.Entry
		copies, err = x.host.Store.Copies(ctx, rows[0].Arrival)
		if len(copies) == 0 || !copies[0].Release(releases[0]).ReleasedBy(by) {
			continue
		}
		for _, e := range copies {
			if err := each(e, e.Release(releases[0])); err != nil {
				return err
			}
		}
		releases = releases[1:]
	}
	return err
}
