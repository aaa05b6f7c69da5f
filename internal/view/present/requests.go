package present

import (
	"slices"

	"tertulia/chat"
	"tertulia/internal/locale"
)

// The methods in this file are called on the reader's goroutine. They never block; results arrive as a new
// snapshot.

// LoadOlder requests the page before the loaded messages.
func (s *Session) LoadOlder() { s.ask(request{kind: reqOlder}) }

// LoadNewer requests the page after the loaded messages.
func (s *Session) LoadNewer() { s.ask(request{kind: reqNewer}) }

// GoToNewest goes to the end of the open room.
func (s *Session) GoToNewest() { s.ask(request{kind: reqNewest}) }

// LookAgain requests a new snapshot, and withdraws the open room's notification if the reader is watching it.
func (s *Session) LookAgain() { s.ask(request{kind: reqRefresh}) }

// NoteAnswer marks the loaded messages as read, because the reader has sent a message.
func (s *Session) NoteAnswer() { s.ask(request{kind: reqAnswer}) }

// NoteMove reads the cards again, because the reader has made a move on one.
func (s *Session) NoteMove() { s.ask(request{kind: reqCards}) }

// GoToUnread goes to the first unread message.
func (s *Session) GoToUnread() { s.ask(request{kind: reqUnread}) }

// MarkRoomRead marks a whole room as read, including its mentions.
func (s *Session) MarkRoomRead(room string) { s.ask(request{kind: reqAllRead, room: room}) }

// OpenFirst sets the initial room and scroll position. Call it before Run.
func (s *Session) OpenFirst(room string, at Place) { s.begin = request{room: room, at: at} }

// Resume is like OpenFirst for a reader who is reconnecting: reading continues at the message top. Both
// arguments may be "".
func (s *Session) Resume(room, top string) { s.OpenFirst(room, Place{ID: top, stay: top != ""}) }

// RestoreUnseenMentions restores the unseen mentions that an earlier session reported in Snapshot.Passed. Call it before Run.
func (s *Session) RestoreUnseenMentions(room string, mentions []string) {
	s.mentions.keep(chat.Room{ID: room, Mentions: mentions}, func(string) bool { return true })
}

// RestoreSeenMentions restores the mentions that an earlier session reported in Snapshot.Visited. Call it before Run.
func (s *Session) RestoreSeenMentions(room string, mentions []string) {
	s.mentions.see(chat.Room{ID: room, Mentions: mentions}, mentions)
}

// SetPageSize overrides PageMessages, the number of messages per request. Call it before Run.
func (s *Session) SetPageSize(messages int) { s.feed.size = messages }

// OpenRoom opens a room at a scroll position, or at its first unread message if at is zero. If room is "",
// the session picks a room.
func (s *Session) OpenRoom(room string, at Place) { s.ask(request{kind: reqRoom, room: room, at: at}) }

// GoToMessage jumps to a message, opening its room if necessary.
func (s *Session) GoToMessage(room, id string) { s.ask(request{kind: reqMessage, room: room, id: id}) }

// GoToPage goes to the first message of a page of the open room.
func (s *Session) GoToPage(q chat.PageQuery) { s.ask(request{kind: reqPage, page: q}) }

// Seek goes to about the nth message of the open room, counting from 0.
func (s *Session) Seek(n uint64) { s.ask(request{kind: reqSeek, nth: n}) }

// SetSeen records whether the reader is watching the open room. Messages are marked as read only while this
// is true.
func (s *Session) SetSeen(seen bool) {
	if s.seen.Swap(seen) != seen {
		s.LookAgain()
	}
}

// SetInView records which messages of a room are visible, topmost first.
func (s *Session) SetInView(room string, ids []string) {
	was := s.inView.Swap(&inView{room, ids})
	if (was.room != room || !slices.Equal(was.ids, ids)) && !s.moved.Swap(true) {
		s.ask(request{kind: reqRead})
	}
}

// HasJumped reports whether the session has requested a jump after the given snapshot. If so, scroll reports
// based on that snapshot are stale and must be ignored.
func (s *Session) HasJumped(since *Snapshot) bool { return int(s.jumps.Load()) != since.Jumps }

// IdsInView returns the IDs of the visible messages, as recorded by SetInView.
func (s *Session) IdsInView() []string { return s.inView.Load().ids }

// WatchNetwork starts polling a room's network status for OnNetwork. Passing "" stops the polling.
func (s *Session) WatchNetwork(room string) { s.watch.look(room) }

// SetAlert sets the global notification level. A room's own setting can be stricter.
func (s *Session) SetAlert(level chat.Notify) { s.alert.Store(&level) }

// SetLanguage sets the language of the next snapshots and notifications.
func (s *Session) SetLanguage(lang locale.Language) {
	if s.lang.Swap(lang) != lang {
		s.LookAgain() // the name of the notes is a translated text
	}
}

func (s *Session) language() locale.Language { return s.lang.Load().(locale.Language) }

// Waiting returns the drafts that no remote node has accepted yet.
func (s *Session) Waiting() []chat.Draft { return s.outbox.unsent() }

// Seen returns the value set by SetSeen.
func (s *Session) Seen() bool { return s.seen.Load() }

// Alert returns the level set by SetAlert.
func (s *Session) Alert() chat.Notify { return *s.alert.Load() }

// Followed returns the room in which the list auto-scrolls to new messages, or "".
func (s *Session) Followed() string { return *s.followed.Load() }

// Backlog returns the number of queued requests.
func (s *Session) Backlog() int { return len(s.requests) }
