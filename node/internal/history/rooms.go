package history

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
	"tertulia/storage"
)

// previewScanLimit is how many recent messages are scanned for the preview in the room list.
const previewScanLimit = 20

// completePair fills in the fields of a private room that depend on state outside it, such as whether the
// other person is verified.
func (h *History) completePair(ctx context.Context, v *roomview.View, c *chat.Room) {
	if c.Kind == chat.Direct {
		c.With.Verified = h.people.IsVerified(ctx, v.Pair.Other)
		c.With.Namesake = h.people.CurrentWarningOf(ctx, v.Pair.Other)
	}
	if c.Kind == chat.Direct && c.Online <= 1 && host.IsOwner(ctx) {
		if seen := h.rooms.LastSeen(v.MembersOf(v.Pair.Other)...); seen.After(c.Seen) {
			c.Seen = seen
		}
	}
	if c.Waiting.Reason == chat.WaitConsent {
		c.Waiting.Removed = !h.rooms.MayShareRoomWith(v.Pair.Other)
	}
	c.Outsiders = h.rooms.Outsiders(v)
}

// Rooms lists the rooms, as chat.ByNewest orders them.
func (h *History) Rooms(ctx context.Context) ([]chat.Room, error) {
	var list []chat.Room
	for _, r := range slices.Backward(h.rooms.Readable(ctx)) {
		c, err := h.RoomOf(ctx, r)
		if err != nil {
			return nil, err
		}
		list = append(list, c)
	}
	slices.SortStableFunc(list, chat.ByNewest)
	return list, nil
}

// RoomsWithoutMessages lists the rooms, newest first, without the fields that are read from their messages.
func (h *History) RoomsWithoutMessages(ctx context.Context) []chat.Room {
	var list []chat.Room
	for _, r := range slices.Backward(h.rooms.Readable(ctx)) {
		list = append(list, h.withoutMessages(ctx, r.ID, r.View()))
	}
	return list
}

func (h *History) withoutMessages(ctx context.Context, id ordering.RoomID, v *roomview.View) chat.Room {
	c := v.Room
	if c.Private() {
		h.completePair(ctx, v, &c)
	}
	if h.Complete != nil {
		h.Complete(ctx, id, &c)
	}
	return c
}

// RoomOf returns a room's summary for the room list.
func (h *History) RoomOf(ctx context.Context, r *replica.Room) (chat.Room, error) {
	v := r.View()
	c := h.withoutMessages(ctx, r.ID, v)
	if host.PhoneOf(ctx) != nil {
		return h.forPhones(ctx, r, v, c)
	}
	c.UndeliveredFiles = h.cache.Deliveries.Undelivered(ctx, v)
	c.KeeperDelivers = h.keeperDelivers(ctx, v)
	total, unread, err := h.host.Store.Counts(ctx, r.ID)
	if unread == storage.MaxUnread && c.State != chat.Joining {
		unread, err = h.host.Store.Unread(ctx, r.ID, chat.MaxUnread)
	}
	if err != nil {
		return c, err
	}
	// History fetched while joining is not new, and its count would keep changing.
	if c.State == chat.Joining {
		unread = 0
	}
	c.Total, c.Unread = total, int(unread)
	if unread > 0 {
		switch first, err := h.host.Store.FirstUnread(ctx, r.ID); {
		case err == nil:
			c.FirstUnread = first.String()
		case !errors.Is(err, storage.ErrNotFound): // ErrNotFound means that the user has just read everything
			return c, err
		}
	}
	c.Last, err = h.lastOf(ctx, r)
	c.UndeliveredChange = h.hasUndeliveredChange(ctx, r, c.Last)
	c.Mentions = h.mentions.unread(ctx, h, r, &c, h.people.Reader(ctx))
	c.Mentioned = len(c.Mentions) > 0
	return c, cmp.Or(err, h.addEarlier(ctx, r, &c, c.State != chat.Joining))
}

// lastOf returns the newest message, for the preview in the room list. Deleted messages, name changes, device changes and
// changes without effect are used only if there is no other recent message.
func (h *History) lastOf(ctx context.Context, r *replica.Room) (last *chat.Message, err error) {
	for _, limit := range []int{1, previewScanLimit} {
		rows, _, _, err := h.host.Store.Page(ctx, r.ID, storage.Query{Limit: limit})
		if err != nil {
			return nil, err
		}
		for _, row := range slices.Backward(rows) {
			m := h.MessageOf(ctx, r, row)
			if m.Hidden {
				continue
			}
			changesNameOrDevice := m.Kind == chat.KindRenamed || m.Change.OwnDevice
			isGone := m.Deleted() || m.Disappeared
			isOutdated := m.Kind.SetsValue() && m.Change.Overruled
			if !changesNameOrDevice && !isGone && !isOutdated {
				useCurrentName(r.View(), &m, &row)
				return &m, h.caption(ctx, r, &m)
			}
			last = cmp.Or(last, &m)
		}
	}
	return last, nil
}

// useCurrentName gives a message its author's current name, as the open conversation does. A message under another person's
// name keeps that name, which its warning is about.
func useCurrentName(v *roomview.View, m *chat.Message, row *storage.Row) {
	author, known := v.AuthorAt(row.ID.Origin.Device, row.ClientKey)
	if known && m.Kind.Said() && m.Namesake == "" {
		m.Sender = author.Name
		m.Tag = v.NameOwners.TagOf(row.ClientKey, author.Name)
	}
}

// caption copies an album's caption, which is stored with its first picture, to last.
func (h *History) caption(ctx context.Context, r *replica.Room, last *chat.Message) error {
	if last.Album == "" || last.Text != "" {
		return nil
	}
	rows, _, _, err := h.host.Store.Page(ctx, r.ID, storage.Query{Limit: chat.MaxAlbum})
	for _, m := range h.messagesOf(ctx, r, rows) {
		if m.Album == last.Album && m.SenderID == last.SenderID {
			last.Text = cmp.Or(last.Text, m.Text)
		}
	}
	return err
}
