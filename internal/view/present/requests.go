package present

import (
	"slices"

	"tertulia/chat"
	"tertulia/internal/locale"
)

// The reader calls the methods of this file from its own goroutine. None blocks: the answer is a snapshot.

// LoadOlder adds the page before the held messages.
func (s *Session) LoadOlder() { s.ask(want{kind: wantOlder}) }

// LoadNewer adds the page after the held messages.
func (s *Session) LoadNewer() { s.ask(want{kind: wantNewer}) }

// GoToNewest goes to the end of the open room.
func (s *Session) GoToNewest() { s.ask(want{kind: wantNewest}) }

// LookAgain asks for a new snapshot, and takes back the notification of a room that is seen.
func (s *Session) LookAgain() { s.ask(want{kind: wantLook}) }

// NoteAnswer notes that the reader wrote: the held messages count as read.
func (s *Session) NoteAnswer() { s.ask(want{kind: wantAnswer}) }

// GoToUnread goes to the first unread message.
func (s *Session) GoToUnread() { s.ask(want{kind: wantUnread}) }

// MarkRoomRead counts all of a room as read, its mentions too.
func (s *Session) MarkRoomRead(room string) { s.ask(want{kind: wantAllRead, room: room}) }

// OpenFirst chooses the room that is opened first, and the place in it. It is called before Run.
func (s *Session) OpenFirst(room string, at Place) { s.begin = want{room: room, at: at} }

// Resume is OpenFirst for a reader who was there a moment ago: reading goes on at the message top.
// Both may be "".
func (s *Session) Resume(room, top string) { s.OpenFirst(room, Place{ID: top, stay: top != ""}) }

// Owe takes up what an earlier session had in Snapshot.Passed. It is called before Run.
func (s *Session) Owe(room string, mentions []string) {
	s.owed.keep(chat.Room{ID: room, Mentions: mentions}, func(string) bool { return true })
}

// SetPageSize says how many messages are read at once, in place of PageMessages. It is called before Run.
func (s *Session) SetPageSize(messages int) { s.feed.size = messages }

// OpenRoom opens a room at a place; without one, at its first unread message. "" is any room.
func (s *Session) OpenRoom(room string, at Place) { s.ask(want{kind: wantRoom, room: room, at: at}) }

// GoToMessage goes to a message, and opens its room if that is another.
func (s *Session) GoToMessage(room, id string) { s.ask(want{kind: wantMessage, room: room, id: id}) }

// GoToPage goes to the first message of a page of the open room.
func (s *Session) GoToPage(q chat.PageQuery) { s.ask(want{kind: wantPage, page: q}) }

// SetSeen says whether the reader looks at the open room. Only then do messages count as read.
func (s *Session) SetSeen(seen bool) {
	if s.seen.Swap(seen) != seen {
		s.LookAgain()
	}
}

// SetInView says which messages of a room are in view, topmost first.
func (s *Session) SetInView(room string, ids []string) {
	was := s.inView.Swap(&inView{room, ids})
	if (was.room != room || !slices.Equal(was.ids, ids)) && !s.moved.Swap(true) {
		s.ask(want{kind: wantRead})
	}
}

// HasJumped reports whether a later snapshot sends the reader elsewhere. Reports of the old view must be ignored.
func (s *Session) HasJumped(since *Snapshot) bool { return int(s.jumps.Load()) != since.Jumps }

// IdsInView returns the messages that were last said to be in view.
func (s *Session) IdsInView() []string { return s.inView.Load().ids }

// WatchNetwork has the network of a room read again and again, until it is called with "".
func (s *Session) WatchNetwork(room string) { s.watch.look(room) }

// SetAlert chooses the messages that the reader is told of. A room can be stricter.
func (s *Session) SetAlert(level chat.Notify) { s.alert.Store(&level) }

// SetLanguage sets the language of the next snapshots and notifications.
func (s *Session) SetLanguage(lang locale.Language) { s.lang.Store(lang) }

func (s *Session) language() locale.Language { return s.lang.Load().(locale.Language) }

// Waiting returns the messages that no node elsewhere has taken yet.
func (s *Session) Waiting() []chat.Draft { return s.outbox.unsent() }

// Seen reports whether the reader was last said to look at the open room.
func (s *Session) Seen() bool { return s.seen.Load() }

// Alert returns the choice of SetAlert.
func (s *Session) Alert() chat.Notify { return *s.alert.Load() }

// Followed returns the room whose end the reader follows, or "".
func (s *Session) Followed() string { return *s.followed.Load() }

// Backlog returns the number of requests that wait.
func (s *Session) Backlog() int { return len(s.wants) }
