package history

import (
	"context"
	"slices"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/internal/meeting/card"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/storage"
)

// asResult replaces the content of a posted result with this node's own count of the card id. Nothing that the
// sender wrote is kept, since an older or modified node may have written anything.
// The posted text exists for version 0.2.0, which shows it. Search matches the card and that text, but not the
// translated count.
func (h *History) asResult(ctx context.Context, r *replica.Room, m *chat.Message, id string) {
	posted := m.Text
	m.Text = ""
	m.File, m.Album = nil, ""
	m.Forwarded = ""
	m.Card = ""
	m.ReplyTo = ""
	of, err := h.Row(ctx, r, id)
	if err != nil || entrytext.IsResult(&of) {
		m.Unreadable = true
		return
	}
	m.ReplyTo = of.ID.String()
	original := h.MessageOf(ctx, r, of)
	m.Blocked = m.Blocked || original.Blocked // the result repeats the card's texts
	switch {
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
	// A result often arrives just before its close becomes final here. It is then believable if both counts agree.
	isBelievable := c.State == chat.Final || m.State != chat.Final && m.Text == posted
	if !c.Closed || !isBelievable { // the short form would pass for a final result
		m.Text = card.Report(&c, c.Language)
	}
}

// postedResult returns the line with which the device that closed a card posted its result. A line that cannot be read
// from the disk counts as missing.
func (h *History) postedResult(ctx context.Context, r *replica.Room, of *storage.Row) (storage.Row, bool) {
	changes, _ := h.storedChanges(ctx, r, of)
	for i := range changes {
		c := &changes[i]
		if !h.closesCard(c) {
			continue
		}
		for _, person := range ResultAuthors(r.View(), of, c) {
			if row, found, _ := h.ResultBy(ctx, r, person, of.ID); found {
				return row, true
			}
		}
	}
	return storage.Row{}, false
}

// ResultBy returns the line in which a person has posted the result of a card.
func (h *History) ResultBy(
	ctx context.Context,
	r *replica.Room,
	person ordering.PersonKey,
	of ordering.EntryID,
) (storage.Row, bool, error) {
	for _, id := range clientid.OfResult(of.String()) {
		if row, found, err := h.host.Store.Client(ctx, r.ID, person, id); found || err != nil {
			return row, found, err
		}
	}
	return storage.Row{}, false, nil
}

// ResultAuthors returns the people in whose name the device of a closing move may post the result of a card: its own
// users, or the phone user who opened or closed the card.
func ResultAuthors(v *roomview.View, opening, closing *storage.Row) (people []ordering.PersonKey) {
	for _, author := range v.Authors[closing.ID.Origin.Device] {
		people = append(people, author.Person)
	}
	for _, person := range []ordering.PersonKey{closing.ClientKey, opening.ClientKey} {
		if v.Phones.Find(person) != nil && !slices.Contains(people, person) {
			people = append(people, person)
		}
	}
	return people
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
