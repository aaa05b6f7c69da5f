package history

import (
	"context"
	"crypto/ed25519"
	"slices"

	"tertulia/chat"
	"tertulia/internal/meeting/card"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/storage"
)

// asChange makes m read as a line that changes another one.
func (h *History) asChange(ctx context.Context, r *replica.Room, m *chat.Message, c *storage.Row) {
	var of storage.Row // none that can be changed, unless it is found
	if id := c.Line.ReplyTo; id != nil {
		of, _ = h.host.Store.Find(ctx, r.ID, ordering.OriginTag(id.Origin), id.Seq)
	}
	switch {
	case c.Kind == ordering.LineEdited && of.Line.Empty() && of.Line.Sender == "": // the message came without its body
		m.Hide()
	case c.Kind == ordering.LineEdited && entrytext.IsResult(&of): // earlier versions allowed that
		m.Hide()
	case entrytext.Changes(c, &of):
		m.Change.Overruled = r.View().OverrulesPin(c)
	case c.Kind == ordering.LineEdited && c.Line.Empty() && c.Line.ReplyTo == nil, // it came without its body
		of.Kind.Said() && of.Line.Empty() && c.Line.Empty() && c.Kind != ordering.LineDeleted: // erased with the message
		m.Hide()
	default: // as one that corrects what another person wrote
		m.Kind, m.Text, m.ReplyTo = chat.KindUnknown, "", ""
	}
}

// changesOf returns what changes a message, in the order of the room.
func (h *History) changesOf(ctx context.Context, r *replica.Room, of *storage.Row) []storage.Row {
	all, err := h.host.Store.Changes(ctx, r.ID, of.ID, of.ClientKey)
	if err != nil && ctx.Err() == nil {
		r.Log.Warn("could not read how a message was changed", "entry", of.ID.String(), "err", err)
	}
	v := r.View()
	return slices.DeleteFunc(all, func(c storage.Row) bool { return !entrytext.Changes(&c, of) || v.OverrulesPin(&c) })
}

// asChanged makes m read as it was changed.
func (h *History) asChanged(ctx context.Context, r *replica.Room, m *chat.Message, of *storage.Row) {
	v := r.View()
	for _, c := range h.changesOf(ctx, r, of) {
		if c.Kind == ordering.LineMove {
			if move := card.Decode(c.Line.Text); m.Card == "" && m.Text != "" {
				m.Card = move.Opens()
			}
			continue
		}
		if c.Kind == ordering.LineReacted && h.people.Blocks.Hides(ctx, c.ClientKey) {
			continue
		}
		by := v.PersonOf(c.ClientKey, c.Line.Sender)
		mine := h.isMine(ctx, c.ClientKey)
		m.Take(&chat.Message{Kind: entrytext.KindOf(c.Kind, c.Deed), Text: c.Line.Text, Sender: by.Name, SenderID: by.ID, Tag: by.Tag, Mine: mine})
	}
}

// Earlier returns what a message said before it was corrected.
func (h *History) Earlier(ctx context.Context, r *replica.Room, of *storage.Row) (list []chat.Version) {
	last := chat.Version{Text: of.Line.Text, Time: entrytext.WrittenAt(of.WallMS)}
	for _, c := range h.changesOf(ctx, r, of) {
		//exhaustive:ignore
		switch c.Kind {
		case ordering.LineEdited:
			list = append(list, last)
			last = chat.Version{Text: c.Line.Text, Time: entrytext.WrittenAt(c.WallMS)}
		case ordering.LineDeleted, ordering.LineDecision:
			return nil
		}
	}
	return list
}

// A deletion has releases, with which members erase also the encrypted form of a message and of its
// corrections (docs/protocol.md#erasure).

// Wordings returns a message and its corrections, at most limit.
func (h *History) Wordings(ctx context.Context, r *replica.Room, of *storage.Row, limit int) ([]storage.Row, error) {
	all, err := h.host.Store.Changes(ctx, r.ID, of.ID, of.ClientKey)
	all = slices.DeleteFunc(all, func(c storage.Row) bool { return c.Kind != ordering.LineEdited || c.ClientKey != of.ClientKey })
	return append([]storage.Row{*of}, all[:min(len(all), limit-1)]...), err
}

// Releases signs those for the deletion of a message.
func (h *History) Releases(ctx context.Context, r *replica.Room, of *storage.Row, key ed25519.PrivateKey, limit int) (list []ordering.Release, err error) {
	rows, err := h.Wordings(ctx, r, of, limit)
	for _, row := range rows {
		list = append(list, ordering.SignRelease(key, r.ID, row.ClientKey, row.ClientHash))
	}
	return list, err
}
