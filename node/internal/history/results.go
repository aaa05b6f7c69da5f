package history

import (
	"context"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/storage"
)

// asResult replaces the content of a posted result with this node's own count of the card id. Nothing that the
// sender wrote is kept, since an older or modified node may have written anything.
func (h *History) asResult(ctx context.Context, r *replica.Room, m *chat.Message, id string) {
	m.Text, m.File, m.Album, m.Forwarded, m.Card, m.ReplyTo = "", nil, "", "", "", ""
	of, err := h.Row(ctx, r, id)
	if err != nil || entrytext.IsResult(&of) {
		m.Unreadable = true
		return
	}
	m.ReplyTo = of.ID.String()
	switch original := h.MessageOf(ctx, r, of); {
	case original.Deleted():
		m.Take(&chat.Message{Kind: chat.KindDeleted})
		m.DeletedBy = original.DeletedBy
		return
	case original.Hidden, original.Forgotten():
		return // a result without text is displayed as expired
	}
	c, err := h.Count(ctx, r, m.ReplyTo)
	if err != nil { // the card's key or its opening may still arrive
		m.Unreadable = true
		return
	}
	m.Result, m.Text = &c, card.Result(&c)
	if !c.Closed || m.State == chat.Final && c.State != chat.Final { // the short form would pass for a final result
		m.Text = card.Report(&c, c.Language)
	}
}

// postedResult returns the line with which the device that closed a card posted its result. A line that cannot be read
// from the disk counts as missing.
func (h *History) postedResult(ctx context.Context, r *replica.Room, of *storage.Row) (storage.Row, bool) {
	changes, _ := h.host.Store.Changes(ctx, r.ID, of.ID, of.ClientKey)
	asked := map[ordering.DeviceKey]bool{}
	for i := range changes {
		c, device := &changes[i], changes[i].ID.Origin.Device
		if c.Kind != ordering.LineMove || asked[device] || card.Decode(c.Line.Text).Do != chat.DoClose {
			continue
		}
		asked[device] = true
		for _, author := range r.View().Authors[device] {
			if row, found, _ := h.host.Store.Client(ctx, r.ID, author.Person, card.ResultID(of.ID.String())); found {
				return row, true
			}
		}
	}
	return storage.Row{}, false
}

// Misstates reports whether a stored line must not be exported with its signed text: it is a result that differs from
// this node's count or whose card is gone, or it edits a result.
func (h *History) Misstates(ctx context.Context, r *replica.Room, row *storage.Row) bool {
	if row.Kind == ordering.LineEdited && row.Line.ReplyTo != nil {
		of, err := h.Row(ctx, r, row.Line.ReplyTo.String())
		return err == nil && entrytext.IsResult(&of)
	}
	return entrytext.IsResult(row) && h.MessageOf(ctx, r, *row).Text != row.Line.Text
}
