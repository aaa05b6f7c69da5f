package ui

import (
	"slices"

	"tertulia/chat"
)

// The reader calls the methods of this file from its own goroutine. None blocks: the answer is a snapshot.

// loadOlder adds the page before the held messages.
func (l *loop) loadOlder() { l.ask(want{kind: wantOlder}) }

// loadNewer adds the page after the held messages.
func (l *loop) loadNewer() { l.ask(want{kind: wantNewer}) }

// goToNewest goes to the end of the open room.
func (l *loop) goToNewest() { l.ask(want{kind: wantNewest}) }

// lookAgain asks for a new snapshot, and takes back the notification of a room that is seen.
func (l *loop) lookAgain() { l.ask(want{kind: wantLook}) }

// noteAnswer notes that the reader wrote: the held messages count as read.
func (l *loop) noteAnswer() { l.ask(want{kind: wantAnswer}) }

// goToUnread goes to the first unread message.
func (l *loop) goToUnread() { l.ask(want{kind: wantUnread}) }

// openFirst chooses the room that is opened first, and the place in it. It is called before Run.
func (l *loop) openFirst(room string, at place) { l.begin = want{room: room, at: at} }

// openRoom opens a room at its first unread message, else at a place. "" is any room.
func (l *loop) openRoom(room string, at place) { l.ask(want{kind: wantRoom, room: room, at: at}) }

// goToMessage goes to a message, and opens its room if that is another.
func (l *loop) goToMessage(room, id string) { l.ask(want{kind: wantMessage, room: room, id: id}) }

// goToPage goes to the first message of a page of the open room.
func (l *loop) goToPage(q chat.PageQuery) { l.ask(want{kind: wantPage, page: q}) }

// setSeen says whether the reader looks at the open room. Only then do messages count as read.
func (l *loop) setSeen(seen bool) {
	if l.seen.Swap(seen) != seen {
		l.lookAgain()
	}
}

// setInView says which messages of a room are in view, topmost first.
func (l *loop) setInView(room string, ids []string) {
	was := l.inView.Swap(&inView{room, ids})
	if (was.room != room || !slices.Equal(was.ids, ids)) && !l.moved.Swap(true) {
		l.ask(want{kind: wantRead})
	}
}

// idsInView returns the messages that were last said to be in view.
func (l *loop) idsInView() []string { return l.inView.Load().ids }

// watchRoom has the network of a room read again and again, until it is called with "".
func (l *loop) watchRoom(room string) { l.watch.look(room) }

// setAlert chooses the messages that the reader is told of. A room can be stricter.
func (l *loop) setAlert(level chat.Notify) { l.alert.Store(&level) }

// setLanguage sets the language of the next snapshots and notifications.
func (l *loop) setLanguage(lang tongue) { l.lang.Store(lang) }

func (l *loop) language() tongue { return l.lang.Load().(tongue) }

// waiting returns the messages that no node elsewhere has taken yet.
func (l *loop) waiting() []chat.Draft { return l.outbox.unsent() }
