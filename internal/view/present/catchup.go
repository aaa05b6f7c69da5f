package present

import (
	"context"
	"slices"
	"time"

	"tertulia/chat"
)

// A backlog is what a computer that was away delivers: messages that are older than backlogAge. It is either a batch of
// at least minBacklog messages, or several batches with pauses below backlogPause.
const (
	minBacklog   = 3
	backlogAge   = 10 * time.Second
	backlogPause = 10 * time.Second
)

// linkedMarksDelay is how long after old messages the read marks of the user's other devices may arrive.
const linkedMarksDelay = 2500 * time.Millisecond

// catchUp tracks the batches of old messages that arrive while the list follows the end of the open room.
type catchUp struct {
	room        string
	first       chat.Message // the topmost message of those batches
	lastBatchAt time.Time
	hasLinked   bool // the user has another device in the room
}

// trackBacklog is called before the changes of the open room are loaded. If they belong to a backlog, it returns the ID of
// the backlog's first message. The list must stop there, or the messages that scroll past would count as read.
func (s *Session) trackBacklog(ctx context.Context) (first string) {
	room := s.room(s.feed.room)
	hasNewBatch := room.FirstUnread != "" && s.feed.index(room.FirstUnread) < 0
	if !hasNewBatch || !s.follows() || s.read.skipped {
		return ""
	}
	unread, err := s.feed.find(ctx, room.FirstUnread)
	if err != nil || s.Now().Sub(unread.Time) <= backlogAge {
		return ""
	}

	c := &s.catchUp
	isRecent := c.room == room.ID && s.Now().Sub(c.lastBatchAt) < backlogPause
	continues := isRecent && slices.Contains(s.viewed(), c.first.ID) // otherwise the user has scrolled on
	if !continues || unread.Position < c.first.Position {
		c.first = unread
	}
	c.room = room.ID
	c.lastBatchAt = s.Now()
	c.hasLinked = s.hasLinkedDevice()
	if c.hasLinked {
		time.AfterFunc(linkedMarksDelay, func() { s.ask(request{kind: reqRead}) })
	}
	if !continues && room.Unread < minBacklog {
		return ""
	}
	return c.first.ID
}

// awaitsLinkedMarks reports whether old messages have just arrived that the user may have read on another device. Marking
// them as read here would keep the unread divider above them.
func (s *Session) awaitsLinkedMarks() bool {
	c := &s.catchUp
	return c.hasLinked && c.room == s.feed.room && s.Now().Sub(c.lastBatchAt) < linkedMarksDelay
}

// hasLinkedDevice reports whether the last snapshot lists another device of the node's owner, and the reader is that owner.
func (s *Session) hasLinkedDevice() bool {
	shown := s.latest.Load()
	if shown == nil || s.person != "" {
		return false
	}
	return slices.ContainsFunc(shown.Members, func(m chat.Member) bool {
		return m.LinkedTo != "" && (m.Self || m.LinkedTo == s.view.PeerID)
	})
}
