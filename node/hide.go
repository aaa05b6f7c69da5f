package node

import (
	"context"

	"tertulia/chat"
	"tertulia/ordering"
)

var errHidden = chat.Errorf(chat.CodeNotFound, "The message was deleted on this computer.")

// Hide deletes messages for the people of this node alone. Finals and Since still have their places.
func (n *Node) Hide(ctx context.Context, ref string, ids []string) error {
	r, err := n.findOpen(ctx, ref)
	if err != nil {
		return err
	}
	if len(ids) > chat.MaxPage {
		return chat.Errorf(chat.CodeInvalid, "At most %d messages can be deleted at once.", chat.MaxPage)
	}
	lines := make([]ordering.EntryID, len(ids))
	for i, id := range ids {
		row, err := n.row(ctx, r, id)
		switch {
		case err != nil:
			return err
		case row.Line.Changes:
			return chat.Errorf(chat.CodeInvalid, "%s only changes another message.", id).WithHint("Name that message.")
		case row.Arrival == 0: // a preview
			return r.outbox.whyClosed(ctx)
		}
		lines[i] = row.ID
	}
	if err := n.store.Dismiss(ctx, r.id, lines); err != nil {
		return err
	}
	n.notify(chat.Changes{Rooms: map[string]string{r.id.String(): chat.BeforeAll}})
	return nil
}
