package ui

import "slices"

// Two ways lead to the end of a room, and so would mark all of it as read. Both stop at the first unread message.

// toNew goes to the first unread message. From the unread line on, it goes to the newest.
func (c *conversation) toNew() {
	room, _ := c.shown.openRoom()
	line, viewed := c.list.find(unreadKey), c.loop.idsInView()
	if room.FirstUnread == "" || line >= 0 && slices.ContainsFunc(viewed, func(id string) bool { return c.list.find(id) > line }) {
		c.toNewest()
		return
	}
	c.OnDone()
	c.toUnread(room.FirstUnread)
}

// showMissed goes back to the first unread message, if the list has followed the end past it while nobody looked.
func (c *conversation) showMissed() {
	room, _ := c.shown.openRoom()
	if room.FirstUnread != "" && c.list.stuck && !slices.Contains(c.loop.idsInView(), room.FirstUnread) {
		c.toUnread(room.FirstUnread)
	}
}

func (c *conversation) toUnread(first string) {
	if c.list.find(unreadKey) >= 0 && c.list.find(first) >= 0 {
		c.list.goTo(aim{kind: aimUnread})
		return
	}
	c.seeking = true
	c.loop.goToUnread()
}
