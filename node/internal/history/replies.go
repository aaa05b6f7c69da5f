package history

import (
	"context"
	"strings"

	"tertulia/chat"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/storage"
)

// countReplies sets Replies in the messages that were made from rows. Cards get no count, because the message that posts a
// card's result is also a reply to it.
func (h *History) countReplies(
	ctx context.Context,
	r *replica.Room,
	rows []storage.Row,
	messages []chat.Message,
) error {
	var ids []ordering.EntryID
	byID := make(map[ordering.EntryID]*chat.Message, len(rows))
	for i := range messages {
		if m := &messages[i]; m.Kind.Said() && m.Card == "" && !m.Deleted() {
			ids = append(ids, rows[i].ID)
			byID[rows[i].ID] = m
		}
	}
	if ids == nil {
		return nil
	}
	counts, err := h.host.Store.ReplyCounts(ctx, r.ID, ids)
	for _, c := range counts {
		if r.View().Private() || !h.people.Blocks.Hides(ctx, c.By) {
			byID[c.To].Replies += c.Count
		}
	}
	return err
}

// repliedTo resolves the value of chat.SearchQuery.ReplyTo.
func (h *History) repliedTo(ctx context.Context, r *replica.Room, list string) (ids []ordering.EntryID, err error) {
	for id := range strings.SplitSeq(list, " ") {
		if len(ids) == chat.MaxAlbum {
			return nil, chat.Errorf(chat.CodeInvalid, "Replies can be listed for at most %d messages at once.",
				chat.MaxAlbum)
		}
		row, err := h.Row(ctx, r, id)
		if err != nil {
			return nil, err
		}
		ids = append(ids, row.ID)
	}
	return ids, nil
}
