package present

import (
	"slices"

	"tertulia/chat"
	"tertulia/internal/locale"
)

// The reader calls the methods of this file from its own goroutine. None blocks: the answer is a snapshot.

// LoadOlder adds the page before the held messages.
func (l *Session) LoadOlder() { l.ask(want{kind: wantOlder}) }

// LoadNewer adds the page after the held messages.
func (l *Session) LoadNewer() { l.ask(want{kind: wantNewer}) }

// GoToNewest goes to the end of the open room.
func (l *Session) GoToNewest() { l.ask(want{kind: wantNewest}) }

// LookAgain asks for a new snapshot, and takes back the notification of a room that is seen.
func (l *Session) LookAgain() { l.ask(want{kind: wantLook}) }

// NoteAnswer notes that the reader wrote: the held messages count as read.
func (l *Session) NoteAnswer() { l.ask(want{kind: wantAnswer}) }

// GoToUnread goes to the first unread message.
func (l *Session) GoToUnread() { l.ask(want{kind: wantUnread}) }

// OpenFirst chooses the room that is opened first, and the place in it. It is called before Run.
func (l *Session) OpenFirst(room string, at Place) { l.begin = want{room: room, at: at} }

// OpenRoom opens a room at its first unread message, else at a place. "" is any room.
func (l *Session) OpenRoom(room string, at Place) { l.ask(want{kind: wantRoom, room: room, at: at}) }

// GoToMessage goes to a message, and opens its room if that is another.
func (l *Session) GoToMessage(room, id string) { l.ask(want{kind: wantMessage, room: room, id: id}) }

// GoToPage goes to the first message of a page of the open room.
func (l *Session) GoToPage(q chat.PageQuery) { l.ask(want{kind: wantPage, page: q}) }

// SetSeen says whether the reader looks at the open room. Only then do messages count as read.
func (l *Session) SetSeen(seen bool) {
	if l.seen.Swap(seen) != seen {
		l.LookAgain()
	}
}

// SetInView says which messages of a room are in view, topmost first.
func (l *Session) SetInView(room string, ids []string) {
	was := l.inView.Swap(&inView{room, ids})
	if (was.room != room || !slices.Equal(was.ids, ids)) && !l.moved.Swap(true) {
		l.ask(want{kind: wantRead})
	}
}

// IdsInView returns the messages that were last said to be in view.
func (l *Session) IdsInView() []string { return l.inView.Load().ids }

// WatchNetwork has the network of a room read again and again, until it is called with "".
func (l *Session) WatchNetwork(room string) { l.watch.look(room) }

// SetAlert chooses the messages that the reader is told of. A room can be stricter.
func (l *Session) SetAlert(level chat.Notify) { l.alert.Store(&level) }

// SetLanguage sets the language of the next snapshots and notifications.
func (l *Session) SetLanguage(lang locale.Language) { l.lang.Store(lang) }

func (l *Session) language() locale.Language { return l.lang.Load().(locale.Language) }

// Waiting returns the messages that no node elsewhere has taken yet.
func (l *Session) Waiting() []chat.Draft { return l.outbox.unsent() }

// Seen reports whether the reader was last said to look at the open room.
func (l *Session) Seen() bool { return l.seen.Load() }

// Alert returns the choice of SetAlert.
func (l *Session) Alert() chat.Notify { return *l.alert.Load() }

// Followed returns the room whose end the reader follows, or "".
func (l *Session) Followed() string { return *l.followed.Load() }

// Backlog returns the number of requests that wait.
func (l *Session) Backlog() int { return len(l.wants) }
