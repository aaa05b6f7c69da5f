package history

import (
	"context"
	"errors"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/earlier"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/storage"
)

// This file shows the messages of the rooms that a room continues above its own (docs/protocol/continuing.md#history).

// chain is a room followed by its predecessors, newest first. The index of a room is its depth.
type chain struct {
	history *History
	rooms   []*replica.Room
}

func (h *History) chainOf(r *replica.Room) chain {
	return chain{history: h, rooms: append([]*replica.Room{r}, h.rooms.Predecessors(r)...)}
}

// page answers q from all rooms of the chain. A query for the messages after a position of the newest room returns none of
// the earlier ones, so programs that follow a room do not get old messages again.
func (c chain) page(ctx context.Context, q chat.PageQuery) (chat.Page, error) {
	page, depth, err := c.startingPage(ctx, q)
	if err != nil {
		return chat.Page{}, err
	}
	readsForward := q.After != "" || !q.At.IsZero()
	readsBackward := !readsForward && q.Around == ""
	oldest, newest := depth, depth
	for !readsForward && !page.Older && len(page.Messages) < q.Limit && oldest < len(c.rooms)-1 {
		oldest++
		more, err := c.pageAt(ctx, oldest, chat.PageQuery{Limit: q.Limit - len(page.Messages)})
		if err != nil {
			return chat.Page{}, err
		}
		page.Messages, page.Older = append(more.Messages, page.Messages...), more.Older
	}
	for !readsBackward && !page.Newer && len(page.Messages) < q.Limit && newest > 0 {
		newest--
		more, err := c.pageAt(ctx, newest, chat.PageQuery{After: chat.BeforeAll, Limit: q.Limit - len(page.Messages)})
		if err != nil {
			return chat.Page{}, err
		}
		page.Messages, page.Newer = append(page.Messages, more.Messages...), more.Newer
	}
	page.Older = page.Older || oldest < len(c.rooms)-1
	page.Newer = page.Newer || newest > 0
	page.Total, err = c.history.host.Store.Total(ctx, c.rooms[0].ID)
	return page, err
}

// startingPage answers q from the one room in which the page is anchored, and returns that room's depth.
func (c chain) startingPage(ctx context.Context, q chat.PageQuery) (page chat.Page, depth int, err error) {
	switch {
	case earlier.Is(q.Around):
		var room string
		room, q.Around = earlier.Locate("", q.Around)
		depth = slices.IndexFunc(c.rooms, func(r *replica.Room) bool { return strings.HasPrefix(r.ID.String(), room) })
	case q.Before != "":
		q.Before, depth = earlier.SplitPosition(q.Before)
	case q.After != "":
		q.After, depth = earlier.SplitPosition(q.After)
	case !q.At.IsZero():
		for depth = len(c.rooms) - 1; depth > 0; depth-- {
			page, err = c.pageAt(ctx, depth, q)
			if err != nil || len(page.Messages) > 0 {
				return page, depth, err
			}
		}
	}
	if depth < 0 || depth >= len(c.rooms) {
		return chat.Page{}, 0, chat.Errorf(chat.CodeNotFound, "This message was not found.")
	}
	page, err = c.pageAt(ctx, depth, q)
	return page, depth, err
}

// pageAt answers q from the room at a depth.
func (c chain) pageAt(ctx context.Context, depth int, q chat.PageQuery) (chat.Page, error) {
	page, err := c.history.pageOf(ctx, c.rooms[depth], q)
	for i := range page.Messages {
		c.show(&page.Messages[i], depth)
	}
	return page, err
}

// show adapts a message of the room at a depth for the newest room.
func (c chain) show(m *chat.Message, depth int) {
	if depth > 0 {
		if m.Mine && m.Kind.Said() {
			m.EarlierReaders = roomview.ReadersOf(c.rooms[depth].View(), *m)
		}
		earlier.Show(m, c.rooms[0].ID.String(), depth)
		m.Room = c.rooms[0].View().Meta.Name
	}
}

// ShowIn adapts a message for the room r, if it is a message of a room that r continues.
func (h *History) ShowIn(r *replica.Room, m *chat.Message) {
	c := h.chainOf(r)
	c.show(m, slices.IndexFunc(c.rooms, func(holder *replica.Room) bool { return holder.ID.String() == m.RoomID }))
}

// addEarlier adds what the predecessors of r contribute to its summary. Members who have not followed yet still write
// there, so those rooms can have unread messages.
func (h *History) addEarlier(ctx context.Context, r *replica.Room, c *chat.Room, countsUnread bool) error {
	for _, p := range h.rooms.Predecessors(r) {
		total, unread, err := h.host.Store.Counts(ctx, p.ID)
		if err != nil {
			return err
		}
		c.EarlierTotal += total
		if unread == 0 || !countsUnread {
			continue
		}
		first, err := h.host.Store.FirstUnread(ctx, p.ID)
		if errors.Is(err, storage.ErrNotFound) { // the user has just read everything
			continue
		}
		if err != nil {
			return err
		}
		c.Unread = min(c.Unread+int(unread), chat.MaxUnread)
		c.FirstUnread = earlier.ID(first.String(), p.ID.String())
	}
	return nil
}
