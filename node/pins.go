package node

import (
	"context"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/ordering"
	"tertulia/storage"
)

// Of the lines that pin and unpin a message, the last in the order counts. While a room is a class, only the
// lines of its present administrators do. Every member judges that, so a changed program gains nothing.

// pinners returns the devices whose pins count, or nil if those of all do.
func (v *roomView) pinners() (list []ordering.DeviceKey) {
	if !slices.Contains(v.rules, chat.RuleClass) {
		return nil
	}
	for _, m := range v.members {
		if m.Admin > 0 {
			list = append(list, m.Device)
		}
	}
	return list
}

// overrulesPin reports whether a line pins or unpins without the right to it.
func (v *roomView) overrulesPin(c *storage.Row) bool {
	if !c.Kind.Pins() {
		return false
	}
	by := v.pinners()
	return by != nil && !slices.Contains(by, c.ID.Origin.Device)
}

// Pins returns the pinned messages of a room, oldest first. Members that were apart may have pinned more than
// chat.MaxPins; then these are the last pinned.
func (h *history) Pins(ctx context.Context, ref string) ([]chat.Message, error) {
	r, err := h.registry.find(ctx, ref)
	if err != nil {
		return nil, err
	}
	pins, err := h.pinned(ctx, r)
	return slices.DeleteFunc(pins, func(m chat.Message) bool { return m.Hidden }), err
}

// pinned returns what is pinned for everybody, also what is hidden here.
func (h *history) pinned(ctx context.Context, r *room) (pins []chat.Message, err error) {
	rows, err := h.store.Pinned(ctx, r.id, r.view.Load().pinners(), 2*chat.MaxPins) // some may be deleted and not erased yet
	for i := 0; i < len(rows) && len(pins) < chat.MaxPins; i++ {
		if m := h.messageOf(ctx, r, rows[i]); m.Kind.Said() && !m.Deleted() {
			pins = append(pins, m)
		}
	}
	slices.SortFunc(pins, func(a, b chat.Message) int { return strings.Compare(a.Position, b.Position) })
	return pins, err
}

// mayPin returns an error unless a person may pin or unpin. With adds, there would be one more pin.
func (h *history) mayPin(ctx context.Context, r *room, adds, admin bool) error {
	v := r.view.Load()
	if v.pinners() != nil && !admin {
		return chat.Errorf(chat.CodeForbidden, "In %s, only administrators pin messages.", v.meta.Name).WithHint("Ask %s.", strings.Join(v.admins(), " or "))
	}
	if !adds {
		return nil
	}
	pins, err := h.pinned(ctx, r)
	if len(pins) >= chat.MaxPins {
		return chat.Errorf(chat.CodeInvalid, "%d messages are pinned already.", chat.MaxPins).WithHint("Unpin one first.")
	}
	return err
}
