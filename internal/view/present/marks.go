package present

import (
	"context"
	"log/slog"
	"slices"

	"tertulia/chat"
)

// This file tells the node which messages of the open room were read. A position covers every message above it, so
// messages whose order is in doubt are named one by one.

// seenMarker is the part of [chat.CarefulReading] that the readers of web pages implement too.
type seenMarker interface {
	MarkSeen(ctx context.Context, room string, ids []string) error
}

// markVisible marks only the visible messages as read, because a read position would also cover unseen ones above them.
// It reports whether it has called the node.
func (s *Session) markVisible(ctx context.Context) bool {
	node, ok := s.node.(seenMarker)
	if !ok {
		return false
	}
	visible := slices.DeleteFunc(slices.Clone(s.viewed()), func(id string) bool {
		i := s.feed.index(id)
		return i < 0 || !countsAsUnread(&s.feed.Messages[i])
	})
	if len(visible) == 0 || slices.Equal(visible, s.read.seen) {
		return false
	}
	s.read.seen = visible
	if err := node.MarkSeen(ctx, s.feed.room, visible); err != nil && ctx.Err() == nil {
		slog.Warn("messages not marked as read", "room", s.feed.room, "err", err)
	}
	return true
}

// sendMark marks the open room as read up to position. If the node ignores the mark because its first unread message is not
// knownUnread, the session learns of that message with the next change, and decides again.
func (s *Session) sendMark(ctx context.Context, position, knownUnread string) error {
	if node, ok := s.node.(chat.CarefulReading); ok {
		return node.MarkKnownRead(ctx, s.feed.room, position, knownUnread)
	}
	return s.node.MarkRead(ctx, s.feed.room, position)
}

// sendMarks marks read, a prefix of the feed, as read. Above the end of the room, the position of a tentative message
// is not sent, because the node may have made unseen messages final above that message in the meantime.
func (s *Session) sendMarks(ctx context.Context, read []chat.Message, atEnd bool, knownUnread string) error {
	node, namesMessages := s.node.(seenMarker)
	firstUnread := s.feed.index(knownUnread)
	firstTentative := slices.IndexFunc(read, func(m chat.Message) bool { return m.State == chat.Tentative })
	orderMayChange := !atEnd && firstTentative >= 0
	canMarkByID := namesMessages && firstUnread >= 0
	if !orderMayChange || !canMarkByID {
		return s.sendMark(ctx, read[len(read)-1].Position, knownUnread)
	}
	if firstUnread < firstTentative {
		if err := s.sendMark(ctx, read[firstTentative-1].Position, knownUnread); err != nil {
			return err
		}
	}
	var ids []string
	for i := max(firstUnread, firstTentative); i < len(read); i++ {
		if countsAsUnread(&read[i]) {
			ids = append(ids, read[i].ID)
		}
	}
	if len(ids) == 0 {
		return nil
	}
	return node.MarkSeen(ctx, s.feed.room, ids)
}

// endOfVisible returns the feed index after the bottommost visible message. If the order has changed since the front end
// reported what is visible, the result ends before the first message that has moved in between the visible ones.
func (s *Session) endOfVisible() int {
	visible, messages := s.viewed(), s.feed.Messages[:s.lowest()+1]
	isBelowTop := false
	for i := range messages {
		isVisible := slices.Contains(visible, messages[i].ID)
		if isBelowTop && !isVisible && countsAsUnread(&messages[i]) {
			return i
		}
		isBelowTop = isBelowTop || isVisible
	}
	return len(messages)
}
