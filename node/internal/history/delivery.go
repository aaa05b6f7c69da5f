package history

import (
	"context"

	"tertulia/chat"
	"tertulia/node/internal/replica"
	"tertulia/storage"
)

// addDelivery fills in who has an own message. A message with a file counts only where the file is complete, too.
func (h *History) addDelivery(ctx context.Context, r *replica.Room, m *chat.Message, row *storage.Row) {
	v := r.View()
	m.Received = 1
	for _, by := range v.Held {
		if by.Origin == row.ID.Origin {
			m.Received += by.By(row.ID.Seq)
			m.Mailed = row.ID.Seq <= by.Mailed
		}
	}
	// Another node has a message that the person wrote there, or that was delivered before the last start.
	elsewhere := row.ID.Origin.Device != v.Origin.Device || r.WasDelivered(row.ID)
	if elsewhere {
		m.Received = max(m.Received, 2)
	}
	if m.File == nil {
		return
	}
	file, tracked := h.cache.Deliveries.Of(ctx, r, row)
	m.Mailed = file.Mailed && (m.Mailed || elsewhere)
	if tracked {
		m.Received, m.File.Unfetched = min(m.Received, 1+file.People), !file.Fetched
	}
}
