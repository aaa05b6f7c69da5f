package present

import (
	"context"
	"log/slog"

	"tertulia/chat"
)

// reading tracks how far the person has read in the open room. All messages that arrived up to a certain one count
// as read, whatever their place in the order.
type reading struct {
	upTo uint64 // arrival of the newest message read
	told mark   // the mark that the node got last

	skipped bool // as in Snapshot

	line   bool   // the unread line is shown,
	lineID string // above this message while it is held, else
	lineAt uint64 // above the first message of another that arrived after this one
}

// mark is a read position, with the counters that decide whether the node needs a new one.
type mark struct {
	position       string
	arrival, final uint64 // the newest arrival, and the newest index
}

// beyond reports whether more was read than at the mark other.
func (m mark) beyond(other mark) bool {
	return m.position > other.position || m.arrival > other.arrival || m.final > other.final
}

// open starts on a room with these held messages. unread is the ID of the first unread message, or "".
func (r *reading) open(messages []chat.Message, unread string) {
	*r = reading{upTo: newestArrival(messages)}
	i := IndexOf(messages, unread)
	if i < 0 {
		return
	}
	r.upTo = messages[i].Arrival - 1
	r.line, r.lineID, r.lineAt = true, unread, r.upTo
}

// miss notes the messages that came while the person was not looking. The unread line moves if any of them is new
// since the person last looked.
func (r *reading) miss(messages []chat.Message) {
	for i := range messages {
		if m := &messages[i]; m.Arrival > r.upTo && !Own(m) {
			if !r.line || r.lineAt != r.upTo {
				r.line, r.lineID, r.lineAt = true, "", r.upTo
			}
			return
		}
	}
}

// answer marks all held messages as read, because the person has written one. Messages that a jump has led past
// stay unread.
func (r *reading) answer(messages []chat.Message) {
	if !r.skipped {
		r.line, r.upTo = false, max(r.upTo, newestArrival(messages))
	}
}

// firstUnread is the ID of the message above which the unread line stands, ""
// when there is no line. Below the first of all held messages nobody can tell.
func (r *reading) firstUnread(messages []chat.Message) string {
	if !r.line {
		return ""
	}
	if r.lineID != "" && IndexOf(messages, r.lineID) >= 0 {
		return r.lineID
	}
	if r.lineID != "" && len(messages) > 0 && messages[0].Arrival > r.lineAt { // the line is above the held messages
		return ""
	}
	for i := range messages {
		if m := &messages[i]; m.Arrival > r.lineAt && !Own(m) {
			if i == 0 {
				return ""
			}
			return m.ID
		}
	}
	return ""
}

func newestArrival(messages []chat.Message) (newest uint64) {
	for i := range messages {
		newest = max(newest, messages[i].Arrival)
	}
	return newest
}

func finals(messages []chat.Message) (newest uint64) {
	for i := range messages {
		newest = max(newest, messages[i].Index)
	}
	return newest
}

// markRead tells the node how far the person has read. It does so again whenever a line came or moved, because
// only the node knows which lines count. It reports whether the node was told.
func (s *Session) markRead(ctx context.Context) bool {
	f, room := &s.feed, s.room(s.feed.room)
	if s.read.skipped {
		top := f.index(s.top())
		s.read.skipped = room.FirstUnread != "" && (top < 0 || top > f.index(room.FirstUnread))
	}
	read, looks, atEnd := f.Messages, s.Seen() && !s.read.skipped, !f.Newer && s.follows()
	if !looks || !atEnd {
		s.read.miss(f.Messages)
	}
	if !atEnd {
		read = read[:s.lowest()+1]
	}
	if !looks || len(read) == 0 || !atEnd && room.Unread == 0 {
		return false
	}
	last := &read[len(read)-1]
	now := mark{position: last.Position, arrival: newestArrival(read), final: finals(read)}
	if !now.beyond(s.read.told) {
		return false
	}
	if atEnd && (room.Last == nil || room.Last.ID != last.ID) { // the messages were read later than the room
		if fresh, err := s.node.Room(ctx, f.room); err == nil {
			room = fresh
		}
	}
	if err := s.node.MarkRead(ctx, f.room, now.position); err != nil {
		if ctx.Err() == nil {
			slog.Warn("room not marked as read", "room", f.room, "err", err)
		}
		return false
	}
	s.owed.keep(room, func(id string) bool { // those below stay unread at the node
		i := f.index(id)
		return i < len(read) && (i >= 0 || atEnd || f.isBehind(ctx, last.ID, id))
	})
	s.read.told = now
	if atEnd {
		s.read.upTo = max(s.read.upTo, now.arrival)
	}
	return true
}

// readAll tells the node that a room was read to its end.
func readAll(ctx context.Context, node Node, id string) error {
	newest, err := node.Page(ctx, chat.PageQuery{Room: id, Limit: 1})
	if err == nil && len(newest.Messages) > 0 {
		err = node.MarkRead(ctx, id, newest.Messages[0].Position)
	}
	if err != nil {
		return err
	}
	room, err := node.Room(ctx, id)
	if err != nil {
		return err
	}
	return unmark(ctx, node, room)
}

// unmark takes back that the person has marked a room as unread.
func unmark(ctx context.Context, node Node, r chat.Room) error {
	if !r.Settings.MarkedUnread {
		return nil
	}
	r.Settings.MarkedUnread = false
	return node.SetRoomSettings(ctx, r.ID, r.Settings)
}
