package phones

import (
	"context"

	"tertulia/chat"
	"tertulia/node/internal/people"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/storage"
)

// MarkRead records a phone user's read receipt for the final messages up to the position place.
func MarkRead(ctx context.Context, r *replica.Room, g *chat.Guest, place []byte) error {
	if g.Key == nil {
		return nil
	}
	v := r.View()
	upTo := min(storage.FinalsUpTo(place), v.Order.FinalIndex)
	if upTo <= v.Read[roomview.ReaderKey{Device: r.Host.Device, Person: people.PersonKey(g.Key)}] {
		return nil
	}
	return r.TakeReceipt(ctx, ordering.SignReceipt(r.Host.Key, g.Key, r.ID, g.Username, upTo)) // sign here to keep the work off the room's goroutine
}
