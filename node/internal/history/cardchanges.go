package history

import (
	"context"
	"slices"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/storage"
)

// The changes to a card's message include the move that opens the card. That move may hold a whole voter roll, and is
// needed for every page that has the card, after every vote. This file caches the move and its decoded type.

// Sizes of the caches.
const (
	maxOpenings    = 256 // moves whose card types are cached
	maxCachedCards = 64  // messages whose changes are cached
)

// cardChanges are the stored changes to the message of a card.
type cardChanges struct {
	revision storage.Revision // empty until rows is read
	rows     []storage.Row
}

// storedChanges is like [storage.Store.Changes], but caches the result for the message of a card.
func (h *History) storedChanges(ctx context.Context, r *replica.Room, of *storage.Row) ([]storage.Row, error) {
	store := h.host.Store
	cached, isCard := h.cardChanges.Get(of.Hash)
	if !isCard {
		rows, err := store.Changes(ctx, r.ID, of.ID, of.ClientKey)
		if slices.ContainsFunc(rows, isMove) {
			h.cardChanges.Add(of.Hash, cardChanges{})
		}
		return rows, err
	}
	revision, err := store.ChangesRevision(ctx, r.ID, of.ID)
	if err != nil {
		return nil, err
	}
	if revision != cached.revision {
		rows, err := store.Changes(ctx, r.ID, of.ID, of.ClientKey)
		if err != nil {
			return nil, err
		}
		cached = cardChanges{revision: revision, rows: rows}
		h.cardChanges.Add(of.Hash, cached)
	}
	return slices.Clone(cached.rows), nil
}

func isMove(row storage.Row) bool { return row.Kind == ordering.LineMove }

// typeOpenedBy returns the type of card that a move opens, or "".
func (h *History) typeOpenedBy(move *storage.Row) chat.CardType {
	of, known := h.openings.Get(move.Hash)
	if !known || move.Line.Text == "" {
		decoded := card.Decode(move.Line.Text)
		of = decoded.Opens()
		if of != "" {
			h.openings.Add(move.Hash, of)
		}
	}
	return of
}

// closesCard reports whether a change is a move that closes a card. It does not decode a known opening again.
func (h *History) closesCard(change *storage.Row) bool {
	return isMove(*change) && !h.openings.Contains(change.Hash) && card.Decode(change.Line.Text).Do == chat.DoClose
}
