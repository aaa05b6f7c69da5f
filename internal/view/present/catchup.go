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

// catchUp tracks the batches of old messages that arrive while the list follows the end of the open room.
type catchUp struct {
	room        string
	first       chat.Message // the topmost message of those batches
	lastBatchAt time.Time
}

// hasLoadedOldMessages reports whether the feed has old messages of other people that arrived after those in held.
func (s *Session) hasLoadedOldMessages(held []chat.Message) bool {
	newestHeld := newestArrival(held)
	for i := range s.feed.Messages {
		if m := &s.feed.Messages[i]; m.Arrival > newestHeld && countsAsUnread(m) && s.Now().Sub(m.Time) > backlogAge {
			return true
		}
	}
	return false
}

// trackBacklog is called when the changes of the open room are loaded; held has the messages from before. If the changes belong to
// a backlog, it returns the ID of the backlog's first message. The list must stop there, or the messages that scroll past would count as read.
func (s *Session) trackBacklog(ctx context.Context, held []chat.Message) (first string) {
	room := s.room(s.feed.room)
	hasNewBatch := room.FirstUnread != "" && IndexOf(held, room.FirstUnread) < 0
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
	if !continues && room.Unread < minBacklog {
		return ""
	}
	return c.first.ID
}
