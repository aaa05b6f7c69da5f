package phones

import (
	"context"
	"errors"

	"tertulia/chat"
	"tertulia/node/internal/people"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/storage"
)

// MarkRead records a phone user's read receipts for the messages up to the position place.
func MarkRead(ctx context.Context, r *replica.Room, g *chat.Guest, place []byte) error {
	if g.Key == nil {
		return nil
	}
	v := r.View()
	upTo := min(storage.FinalsUpTo(place), v.Order.FinalIndex)
	if upTo > v.Read[roomview.ReaderKey{Device: r.Host.Device, Person: people.PersonKey(g.Key)}] {
		mark := ordering.SignReceipt(r.Host.Key, g.Key, r.ID, g.Username, upTo) // signed here to spare the room's goroutine
		if err := r.TakeReceipt(ctx, mark); err != nil {
			return err
		}
	}
	return r.ConfirmTentative(ctx, g.Key, g.Username, place)
}

// MarkSetRead records a phone user's read receipt for a set of messages. It ignores the chains whose last message in the
// set is missing here, because the phone may have read those at another computer.
func MarkSetRead(ctx context.Context, r *replica.Room, g *chat.Guest, set chat.MessageSet) error {
	if g.Key == nil {
		return nil
	}
	ids := set.IDs()
	read := make(ordering.Vector)
	for _, id := range ids[:min(len(ids), ordering.MaxMarkedChains)] {
		tag, seq, err := ordering.ParseEntryID(id)
		if err != nil {
			continue
		}
		row, err := r.Host.Store.Find(ctx, r.ID, tag, seq)
		switch {
		case err == nil:
			read[row.ID.Origin] = seq
		case !errors.Is(err, storage.ErrNotFound):
			return err
		}
	}
	return r.ConfirmEntries(ctx, g.Key, g.Username, read)
}
