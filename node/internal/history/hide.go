package history

import (
	"context"

	"tertulia/chat"
	"tertulia/internal/earlier"
	"tertulia/ordering"
)

var errHidden = chat.Errorf(chat.CodeNotFound, "The message was deleted on this computer.")

// Hide deletes messages for the users of this node only.
func (h *History) Hide(ctx context.Context, ref string, ids []string) error {
	if len(ids) > chat.MaxPage {
		return chat.Errorf(chat.CodeInvalid, "At most %d messages can be deleted at once.", chat.MaxPage)
	}
	for holder, ids := range earlier.ByRoom(ref, ids) {
		if err := h.hideIn(ctx, holder, ids); err != nil {
			return err
		}
	}
	return nil
}

func (h *History) hideIn(ctx context.Context, ref string, ids []string) error {
	r, err := h.rooms.FindOpen(ctx, ref)
	if err != nil {
		return err
	}
	lines := make([]ordering.EntryID, len(ids))
	for i, id := range ids {
		row, err := h.Row(ctx, r, id)
		switch {
		case err != nil:
			return err
		case row.Line.Changes:
			return chat.Errorf(chat.CodeInvalid,
				"%s is a change to another message, so it cannot be deleted separately.", id).WithHint(
				"Specify the original message.")
		case row.Arrival == 0: // a preview
			return r.WhyClosed(ctx)
		}
		lines[i] = row.ID
	}
	if err := h.host.Store.Dismiss(ctx, r.ID, lines); err != nil {
		return err
	}
	h.host.Notify(chat.Changes{Rooms: map[string]string{r.ID.String(): chat.BeforeAll}})
	return nil
}
