package ui

import "slices"

// Two ways lead to the end of a room, and so would mark all of it as read. Both stop at the first unread message.

// toNew goes to the first unread message. From the unread line on, it goes to the newest.
func (w *Window) toNew() {
	room, _ := w.shown.openRoom()
	line, viewed := w.list.find(unreadKey), w.loop.inView.Load().ids
	if room.FirstUnread == "" || line >= 0 && slices.ContainsFunc(viewed, func(id string) bool { return w.list.find(id) > line }) {
		w.toNewest()
		return
	}
	w.home()
	w.toUnread(room.FirstUnread)
}

// showMissed goes back to the first unread message, if the list has followed the end past it while nobody looked.
func (w *Window) showMissed() {
	room, _ := w.shown.openRoom()
	if room.FirstUnread != "" && w.list.stuck && !slices.Contains(w.loop.inView.Load().ids, room.FirstUnread) {
		w.toUnread(room.FirstUnread)
	}
}

func (w *Window) toUnread(first string) {
	if w.list.find(unreadKey) >= 0 && w.list.find(first) >= 0 {
		w.list.goTo(aim{kind: aimUnread})
		return
	}
	w.seeking = true
	w.loop.ask(want{kind: wantUnread})
}
