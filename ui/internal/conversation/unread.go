package conversation

import (
	"slices"

	"tertulia/internal/present"
)

// Two ways lead to the end of a room, and so would mark all of it as read. Both stop at the first unread message.

// toNew goes to the first unread message. From the unread line on, it goes to the newest.
func (c *View) toNew() {
	room, _ := c.shown.OpenedRoom()
	line, viewed := c.List.Find(present.UnreadKey), c.session.IdsInView()
	if room.FirstUnread == "" || line >= 0 && slices.ContainsFunc(viewed, func(id string) bool { return c.List.Find(id) > line }) {
		c.ToNewest()
		return
	}
	c.OnDone()
	c.toUnread(room.FirstUnread)
}

// ShowMissed goes back to the first unread message, if the list has followed the end past it while nobody looked.
func (c *View) ShowMissed() {
	room, _ := c.shown.OpenedRoom()
	if room.FirstUnread != "" && c.List.Stuck && !slices.Contains(c.session.IdsInView(), room.FirstUnread) {
		c.toUnread(room.FirstUnread)
	}
}

func (c *View) toUnread(first string) {
	if c.List.Find(present.UnreadKey) >= 0 && c.List.Find(first) >= 0 {
		c.List.GoTo(present.Aim{Kind: present.AimUnread})
		return
	}
	c.Seeking = true
	c.session.GoToUnread()
}
