package history

import (
	"context"
	"slices"

	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/storage"
)

// This file applies the rule of the latest change (docs/protocol/changes.md#latest) to the changes of a message.

// sortByValue reorders the changes to one message, which are in room order, so that the latest change to each value
// comes after the other changes to that value. The changes to a value only swap places with each other.
func (h *History) sortByValue(ctx context.Context, room ordering.RoomID, changes []storage.Row) error {
	places := make(map[entrytext.Value][]int)
	for i := range changes {
		if value, sets := entrytext.ValueOf(&changes[i]); sets {
			places[value] = append(places[value], i)
		}
	}
	for _, at := range places {
		isOfOtherOrigin := func(i int) bool { return changes[i].ID.Origin != changes[at[0]].ID.Origin }
		if !slices.ContainsFunc(at, isOfOtherOrigin) { // the room order keeps the order of a chain
			continue
		}
		rivals := make([]storage.Row, len(at))
		for n, i := range at {
			rivals[n] = changes[i]
		}
		if err := h.host.Store.SortChanges(ctx, room, rivals); err != nil {
			return err
		}
		for n, i := range at {
			changes[i] = rivals[n]
		}
	}
	return nil
}

// isOutdated reports whether the valid change c has lost to a concurrent change. A client that applies changes as they
// arrive must skip c, because c may arrive, or become final, after that change.
func (h *History) isOutdated(ctx context.Context, r *replica.Room, c, of *storage.Row) bool {
	if _, sets := entrytext.ValueOf(c); !sets {
		return false
	}
	outdated, err := h.lostToConcurrent(ctx, r, c, of)
	if err != nil && ctx.Err() == nil {
		r.Log.Warn("could not compare a change with the others", "entry", c.ID.String(), "err", err)
	}
	return outdated
}

func (h *History) lostToConcurrent(ctx context.Context, r *replica.Room, c, of *storage.Row) (bool, error) {
	rivals, err := h.rivalsOf(ctx, r, c, of)
	if err != nil {
		return false, err
	}
	if err := h.host.Store.SortChanges(ctx, r.ID, rivals); err != nil {
		return false, err
	}
	at := slices.IndexFunc(rivals, func(x storage.Row) bool { return x.Hash == c.Hash })
	if at < 0 {
		return false, nil
	}
	hasSeen := make(map[ordering.Origin]bool) // the origins whose further changes have c in their causal past
	for _, later := range rivals[at+1:] {
		if hasSeen[later.ID.Origin] {
			continue
		}
		seen, err := h.host.Store.HappenedBefore(ctx, r.ID, c, &later)
		if err != nil {
			return false, err
		}
		if !seen {
			return true, nil
		}
		hasSeen[later.ID.Origin] = true
	}
	return false, nil
}

// rivalsOf returns the valid changes to the message of that set the same value as c, including c.
func (h *History) rivalsOf(ctx context.Context, r *replica.Room, c, of *storage.Row) (rivals []storage.Row, err error) {
	if c.Kind.Pins() {
		rivals, err = h.storedChanges(ctx, r, of)
	} else { // a message may have thousands of reactions by other people
		rivals, err = h.host.Store.ChangesBy(ctx, r.ID, of.ID, c.ClientKey)
	}
	v := r.View()
	return slices.DeleteFunc(rivals, func(x storage.Row) bool {
		return !entrytext.SetSameValue(c, &x) || !entrytext.Changes(&x, of) || v.Overrules(&x, of)
	}), err
}
