package node

import (
	"cmp"
	"context"
	"encoding/hex"
	"slices"

	"tertulia/chat"
	"tertulia/internal/earlier"
	"tertulia/node/internal/history"
	"tertulia/node/internal/host"
	"tertulia/node/internal/people"
	"tertulia/node/internal/phones"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/storage"
)

// MarkRead advances this node's read position in a room. The position never moves backwards.
func (n *Node) MarkRead(ctx context.Context, ref, position string) error {
	return n.markRead(ctx, ref, position, nil)
}

// MarkKnownRead implements chat.CarefulReading.
func (n *Node) MarkKnownRead(ctx context.Context, ref, position, firstUnread string) error {
	return n.markRead(ctx, ref, position, &firstUnread)
}

// MarkSeen implements chat.CarefulReading.
func (n *Node) MarkSeen(ctx context.Context, ref string, ids []string) error {
	if !host.IsOwner(ctx) {
		return host.ErrPhone
	}
	for holder, ids := range earlier.ByRoom(ref, ids[:min(len(ids), chat.MaxPage)]) {
		if err := n.markSeenIn(ctx, holder, ids); err != nil {
			return err
		}
	}
	return nil
}

func (n *Node) markSeenIn(ctx context.Context, ref string, ids []string) error {
	r, err := n.rooms.FindOpen(ctx, ref)
	if err != nil {
		return err
	}
	var lines []ordering.EntryID
	for _, id := range ids {
		row, err := n.history.Row(ctx, r, id)
		if err != nil {
			return err
		}
		lines = append(lines, row.ID)
	}
	slices.SortFunc(lines, func(a, b ordering.EntryID) int { return cmp.Compare(a.Seq, b.Seq) })
	return r.MarkSeen(ctx, lines)
}

func (n *Node) markRead(ctx context.Context, ref, position string, knownUnread *string) error {
	r, err := n.rooms.Find(ctx, ref)
	if err != nil {
		return err
	}
	predecessors := n.rooms.Predecessors(r)
	if len(predecessors) == 0 {
		return n.markReadIn(ctx, r, position, knownUnread)
	}
	room, err := n.history.RoomOf(ctx, r)
	if err != nil || knownUnread != nil && room.FirstUnread != "" && room.FirstUnread != *knownUnread {
		return err
	}
	position, depth := earlier.SplitPosition(position)
	isPhone := host.PhoneOf(ctx) != nil // a phone user's marks cover only the room itself
	if depth > len(predecessors) || depth > 0 && isPhone {
		return nil
	}
	if earlier.Is(room.FirstUnread) {
		if err := n.markAllRead(ctx, predecessors[depth:]); err != nil {
			return err
		}
	}
	if depth > 0 {
		r = predecessors[depth-1]
	}
	return n.markReadIn(ctx, r, position, nil)
}

// markAllRead marks all messages that were written in the given rooms as read.
func (n *Node) markAllRead(ctx context.Context, rooms []*replica.Room) error {
	for _, r := range rooms {
		newest, _, _, err := n.host.Store.Page(ctx, r.ID, storage.Query{Limit: 1})
		if err == nil && len(newest) > 0 {
			err = n.markReadIn(ctx, r, hex.EncodeToString(newest[0].Place()), nil)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// markReadIn marks the messages that were written in r as read, up to a position of r.
func (n *Node) markReadIn(ctx context.Context, r *replica.Room, position string, knownUnread *string) error {
	to, err := history.PositionBytes(position)
	if err != nil {
		return err
	}
	if g := host.PhoneOf(ctx); g != nil { // a phone user must not move the host's read position
		if n.history.ShowsMissed(ctx, r.ID, g) { // the receipt would also cover that message
			return nil
		}
		return phones.MarkRead(ctx, r, g, to)
	}
	if err := r.KeepRead(ctx, to, knownUnread); err != nil {
		return err
	}
	name := n.people.Reader(ctx)
	if name == "" {
		return nil
	}
	key, err := n.people.ClientKey(ctx, name)
	if err != nil {
		return err
	}
	return r.NoteRead(ctx, key, name)
}

// MarkSetRead implements chat.PhoneReading.
func (n *Node) MarkSetRead(ctx context.Context, ref string, read chat.MessageSet) error {
	r, err := n.rooms.Find(ctx, ref)
	if err != nil {
		return err
	}
	g := host.PhoneOf(ctx)
	if g == nil || n.history.ShowsMissed(ctx, r.ID, g) { // as in MarkRead
		return nil
	}
	return phones.MarkSetRead(ctx, r, g, read)
}

// ConfirmRead sends a receipt that a local user has read up to the message id. The position never moves
// backwards.
func (n *Node) ConfirmRead(ctx context.Context, ref, username, id string) error {
	ref, id = earlier.Locate(ref, id)
	r, err := n.rooms.FindOpen(ctx, ref)
	if err != nil {
		return err
	}
	name, err := r.AuthorIn(ctx, username)
	if err != nil {
		return err
	}
	row, err := n.history.Row(ctx, r, id)
	if err != nil {
		return err
	}
	key, err := n.people.ClientKey(ctx, name)
	if err != nil {
		return err
	}
	own, ok := n.people.Profile()
	if ok && own.Name == name {
		return n.MarkRead(ctx, ref, hex.EncodeToString(row.Place()))
	}
	// The node has no person of its own, so all local users share its read position.
	if !ok {
		if err := r.KeepRead(ctx, row.Place(), nil); err != nil {
			return err
		}
	}
	if !r.View().Self {
		return r.WhyClosed(ctx)
	}
	index := cmp.Or(row.Final.Index, r.View().Order.FinalIndex) // the whole final list precedes a tentative message
	if err := r.ConfirmRead(ctx, key, name, index); err != nil {
		return err
	}
	return r.ConfirmTentative(ctx, key, name, row.Place())
}

// Typing reports that the caller is typing in a room. Connected members get a rate-limited typing indicator.
func (n *Node) Typing(ctx context.Context, ref string) error {
	r, err := n.rooms.FindToWrite(ctx, ref)
	if err != nil {
		return err
	}
	name := n.people.Reader(ctx)
	if name == "" {
		return nil
	}
	key, err := n.people.ClientKey(ctx, name)
	if err != nil {
		return err
	}
	r.Typing(ordering.Typing{Person: people.PersonKey(key), Name: name})
	return nil
}

// Readers returns each person's read position in a room, sorted by name.
func (n *Node) Readers(ctx context.Context, ref string) ([]chat.Reader, error) {
	r, err := n.rooms.Find(ctx, ref)
	if err != nil {
		return nil, err
	}
	return r.View().ReadersBut(ordering.PersonKey{}), nil
}
