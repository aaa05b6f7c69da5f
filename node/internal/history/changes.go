package history

import (
	"context"
	"crypto/ed25519"
	"slices"

	"tertulia/chat"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/storage"
)

// asChange completes m for a line c that modifies another message, such as an edit. It hides m, or marks it
// as unknown, if the change was erased or is invalid.
func (h *History) asChange(ctx context.Context, r *replica.Room, m *chat.Message, c *storage.Row) {
	var of storage.Row // the target message; stays zero if not found
	if id := c.Line.ReplyTo; id != nil {
		of, _ = h.host.Store.Find(ctx, r.ID, ordering.OriginTag(id.Origin), id.Seq)
	}
	arrivedErased := c.Kind == ordering.LineEdited && c.Line.Empty() && c.Line.ReplyTo == nil
	targetErased := of.Kind.Said() && of.Line.Empty()
	erasedWithTarget := targetErased && c.Line.Empty() && c.Kind != ordering.LineDeleted
	isReaction := c.Kind == ordering.LineReacted || c.Kind == ordering.LineUnreacted
	switch {
	case isReaction && targetErased: // it arrived after the erasure, which would have included it
		m.Hide()
	case c.Kind == ordering.LineEdited && of.Line.Empty() && of.Line.Sender == "": // the target arrived already erased
		m.Hide()
	case c.Kind == ordering.LineEdited && entrytext.IsResult(&of): // older versions allowed editing a result
		m.Hide()
	case h.IsExpiry(ctx, r, c, &of):
		m.Hide()
	case c.Kind == ordering.LineEdited && entrytext.Changes(c, &of) && h.isDeleted(ctx, r, &of):
		m.Hide() // the text is erased only once the deletion is final
	case entrytext.Changes(c, &of):
		m.Change.Overruled = r.View().Overrules(c, &of) || h.isOutdated(ctx, r, c, &of)
	case arrivedErased, erasedWithTarget:
		m.Hide()
	default: // for example, an edit of another person's message
		m.Kind = chat.KindUnknown
		m.Text, m.ReplyTo = "", ""
	}
}

// changesOf returns the valid edits, deletions, reactions and other changes to a message, in the order in which they
// apply.
func (h *History) changesOf(ctx context.Context, r *replica.Room, of *storage.Row) []storage.Row {
	all, err := h.storedChanges(ctx, r, of)
	v := r.View()
	valid := slices.DeleteFunc(all, func(c storage.Row) bool {
		return !entrytext.Changes(&c, of) || v.Overrules(&c, of) || h.IsExpiry(ctx, r, &c, of)
	})
	if err == nil {
		err = h.sortByValue(ctx, r.ID, valid)
	}
	if err != nil && ctx.Err() == nil {
		r.Log.Warn("could not read how a message was changed", "entry", of.ID.String(), "err", err)
	}
	return valid
}

// isDeleted reports whether a message has a valid deletion, which may be tentative.
func (h *History) isDeleted(ctx context.Context, r *replica.Room, of *storage.Row) bool {
	return slices.ContainsFunc(h.changesOf(ctx, r, of), func(c storage.Row) bool {
		return entrytext.KindOf(c.Kind, c.Deed) == chat.KindDeleted
	})
}

// applyChanges applies all valid changes to m.
func (h *History) applyChanges(ctx context.Context, r *replica.Room, m *chat.Message, of *storage.Row) {
	v := r.View()
	local := make(map[string]bool) // by person id
	for _, c := range h.changesOf(ctx, r, of) {
		if c.Kind == ordering.LineMove {
			if m.Card == "" && m.Text != "" {
				m.Card = h.typeOpenedBy(&c)
			}
			continue
		}
		if c.Kind == ordering.LineReacted && h.people.Blocks.Hides(ctx, c.ClientKey) {
			continue
		}
		name := c.Line.Sender
		if current, known := v.Authors.NameOf(c.ID.Origin.Device, c.ClientKey); known && c.Kind.Pins() {
			name = current // a pin stays in view long after it was made
		}
		by := v.PersonOf(c.ClientKey, name)
		local[by.ID] = h.isMine(ctx, c.ClientKey)
		m.Take(&chat.Message{
			Kind:     entrytext.KindOf(c.Kind, c.Deed),
			Text:     c.Line.Text,
			Time:     entrytext.WrittenAt(c.WallMS),
			Sender:   by.Name,
			SenderID: by.ID,
			Tag:      by.Tag,
		})
	}
	for i, reaction := range m.Reactions {
		m.Reactions[i].Mine = slices.ContainsFunc(reaction.By, func(p chat.Person) bool { return local[p.ID] })
	}
	if current, known := v.Authors.NameOf(of.ID.Origin.Device, of.ClientKey); known && m.Deleted() {
		m.Sender = current // a member that receives the message already erased knows no other name
		m.Tag = v.NameOwners.TagOf(of.ClientKey, current)
	}
}

// Earlier returns the previous versions of an edited message, or nil if it was deleted.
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

// A deletion carries releases: signatures that allow members to erase the encrypted bodies of a message and
// its edits too (docs/protocol/entries.md#erasure).

// Revisions returns a message followed by its edits, at most limit rows in total.
func (h *History) Revisions(ctx context.Context, r *replica.Room, of *storage.Row, limit int) ([]storage.Row, error) {
	all, err := h.host.Store.Changes(ctx, r.ID, of.ID, of.ClientKey)
	all = slices.DeleteFunc(all, func(c storage.Row) bool {
		return c.Kind != ordering.LineEdited || c.ClientKey != of.ClientKey
	})
	return append([]storage.Row{*of}, all[:min(len(all), limit-1)]...), err
}

// Releases signs the permissions to erase a message and its edits, for inclusion in a deletion.
func (h *History) Releases(
	ctx context.Context,
	r *replica.Room,
	of *storage.Row,
	key ed25519.PrivateKey,
	limit int,
) (list []ordering.Release, err error) {
	rows, err := h.Revisions(ctx, r, of, limit)
	for _, row := range rows {
		list = append(list, ordering.SignRelease(key, r.ID, row.ClientKey, row.ClientHash))
	}
	return list, err
}
