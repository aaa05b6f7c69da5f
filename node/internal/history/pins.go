package history

import (
	"context"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/node/internal/replica"
)

// Pins returns the pinned messages of a room, oldest first.
func (h *History) Pins(ctx context.Context, ref string) ([]chat.Message, error) {
	r, err := h.rooms.Find(ctx, ref)
	if err != nil {
		return nil, err
	}
	pins, err := h.Pinned(ctx, r)
	return slices.DeleteFunc(pins, func(m chat.Message) bool { return m.Hidden }), err
}

// Pinned returns a room's pinned messages, including those hidden locally.
func (h *History) Pinned(ctx context.Context, r *replica.Room) (pins []chat.Message, err error) {
	rows, err := h.host.Store.Pinned(ctx, r.ID, r.View().Pinners(), 2*chat.MaxPins) // some may be deleted and not erased yet
	for i := 0; i < len(rows) && len(pins) < chat.MaxPins; i++ {
		if m := h.MessageOf(ctx, r, rows[i]); m.Kind.Said() && !m.Deleted() {
			pins = append(pins, m)
		}
	}
	slices.SortFunc(pins, func(a, b chat.Message) int { return strings.Compare(a.Position, b.Position) })
	return pins, err
}

// MayPin returns an error unless a person may pin or unpin. If adds is set, it also checks that the limit
// allows another pin.
func (h *History) MayPin(ctx context.Context, r *replica.Room, adds, admin bool) error {
	v := r.View()
	if v.Pinners() != nil && !admin {
		return chat.Errorf(chat.CodeForbidden, "In %s, only administrators can pin messages.", v.Meta.Name).
			WithHint("Ask %s.", strings.Join(v.Admins(), " or "))
	}
	if !adds {
		return nil
	}
	pins, err := h.Pinned(ctx, r)
	if len(pins) >= chat.MaxPins {
		return chat.Errorf(chat.CodeInvalid, "The limit of %d pinned messages has been reached.", chat.MaxPins).
			WithHint("Unpin a message first.")
	}
	return err
}
