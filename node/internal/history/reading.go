package history

import (
	"context"

	"tertulia/chat"
	"tertulia/internal/earlier"
	"tertulia/node/internal/people"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/storage"
)

// Confirmations scans the newest [confirmedAmong] messages and returns at most [confirmedMost].
const (
	confirmedAmong = 200
	confirmedMost  = 20
)

// Confirmations returns the read receipts of a message. If id is empty, it returns those of the user's newest
// messages, oldest first.
func (h *History) Confirmations(ctx context.Context, ref, username, id string) ([]chat.Confirmation, error) {
	r, err := h.rooms.Find(ctx, ref)
	if err != nil {
		return nil, err
	}
	if earlier.Is(id) {
		holder, idThere := earlier.Locate(ref, id)
		return h.earlierConfirmations(ctx, r, holder, username, idThere)
	}
	if id != "" {
		row, err := h.Row(ctx, r, id)
		if err != nil {
			return nil, err
		}
		m := h.MessageOf(ctx, r, row)
		return []chat.Confirmation{confirmationOf(r.View(), m)}, nil
	}
	name, err := r.AuthorIn(ctx, username)
	if err != nil {
		return nil, err
	}
	rows, _, _, err := h.host.Store.Page(ctx, r.ID, storage.Query{Limit: confirmedAmong})
	if err != nil {
		return nil, err
	}
	ownID := "" // the node's own person may have written under an earlier name
	if own, ok := h.people.Profile(); ok && own.Name == name {
		ownID = people.PersonOf(own.Person, name).ID
	}
	var list []chat.Confirmation
	for _, m := range h.messagesOf(ctx, r, rows) {
		byUser := m.Mine && (m.Sender == name || ownID != "" && m.SenderID == ownID)
		if byUser && m.Kind.Said() && !m.Disappeared {
			list = append(list, confirmationOf(r.View(), m))
		}
	}
	if old := h.rooms.Predecessor(r.ID); old != nil && len(list) < confirmedMost {
		before, _ := h.earlierConfirmations(ctx, r, old.ID.String(), username, "") // none if the person has not written there
		list = append(before, list...)
	}
	return list[max(0, len(list)-confirmedMost):], nil
}

// earlierConfirmations is like Confirmations, for a message that is stored in the continued room holder and shown in successor.
func (h *History) earlierConfirmations(
	ctx context.Context,
	successor *replica.Room,
	holder, username, id string,
) ([]chat.Confirmation, error) {
	list, err := h.Confirmations(ctx, holder, username, id)
	for i := range list {
		if !earlier.Is(list[i].Message.ID) {
			h.ShowIn(successor, &list[i].Message)
		}
	}
	return list, err
}

// confirmationOf lists the readers of any version of m. A read receipt can arrive through others, and does not say whether its
// sender has an edit.
func confirmationOf(v *roomview.View, m chat.Message) chat.Confirmation {
	anyVersion := m
	anyVersion.LackEdit = nil
	return chat.Confirmation{Message: m, Readers: roomview.ReadersOf(v, anyVersion)}
}
