package cards

import (
	"context"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
	"tertulia/node/internal/replica"
	"tertulia/storage"
)

// A card is official if an administrator opened it. Administrators are devices, and people on phones and guests also
// write through such a device, so the card's author must be one of the device's own people.

// isOfficial reports whether an administrator wrote the message of a card.
func isOfficial(ctx context.Context, r *replica.Room, message *storage.Row) (bool, error) {
	office, err := ByAdministrator(ctx, r, message)
	return office && isAtHome(r, message), err
}

// isAtHome reports whether a message's author is a local user of the device that wrote it, not a guest or
// phone user. Archives do not record this, so it is always true for them.
func isAtHome(r *replica.Room, message *storage.Row) bool {
	a, _ := r.View().AuthorAt(message.ID.Origin.Device, message.ClientKey)
	return a.Marks&storage.AuthorAtHome != 0 || r.IsArchive()
}

// loadByAdmin looks up whether the device that wrote a card was an administrator. The answer never changes once the
// message is in the room's graph, so it is cached.
func (b *board) loadByAdmin(ctx context.Context, r *replica.Room) (err error) {
	if !b.byAdminKnown && (r.Running() || r.IsArchive()) {
		b.byAdmin, err = ByAdministrator(ctx, r, &b.message)
		b.byAdminKnown = err == nil && b.message.Arrival > 0 // a preview is not in the graph
	}
	return err
}

func (b *board) isOfficial(r *replica.Room) bool { return b.byAdmin && isAtHome(r, &b.message) }

// show returns the card as a reader sees it in a room.
func (b *board) show(r *replica.Room, to card.Reader) chat.Card {
	c, _ := b.Show(to)
	c.RoomID, c.Unofficial = r.ID.String(), !b.isOfficial(r)
	c.LeftBehindVoters = len(b.disowned)
	return c
}
