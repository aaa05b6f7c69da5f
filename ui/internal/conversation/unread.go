package conversation

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/layout"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/present"
	"tertulia/ui/internal/kit"
)

// ways are the buttons that lead to what is unread.
type ways struct {
	Newest  *widget.Button
	corner  *fyne.Container // of the buttons
	Seeking bool            // the list is on its way to the first unread message, so nothing counts as read
}

func (c *View) buildWays() {
	c.Newest = widget.NewButtonWithIcon(kit.Tr(phrase.NewMessages), theme.MoveDownIcon(), c.toNew)
	c.Newest.Hide()
	c.corner = container.NewVBox(layout.NewSpacer(), container.NewHBox(layout.NewSpacer(), kit.Padded(0, 10, 0, 22, c.Newest)))
}

// TellNew says on the way to the newest how many of them are new.
func (c *View) TellNew(r *chat.Room) {
	text := kit.Tr(phrase.NewMessages)
	if r.Unread > 0 {
		text = kit.Lang().NewMessages(r.Unread)
	}
	if c.Newest.Text != text {
		c.Newest.SetText(text)
		c.corner.Refresh()
	}
}

// viewed is told which messages are in view, topmost first.
func (c *View) viewed(keys []string) {
	c.session.SetInView(c.Listed, keys)
	c.OnChange()
}

// Stuck is told whether the list follows the end.
func (c *View) Stuck(stuck bool) {
	room := ""
	if stuck && !c.Seeking { // else an older snapshot would call the session back to the end
		room = c.Listed
	}
	if c.session.Follow(room) != room && stuck {
		c.session.LookAgain()
	}
	if stuck == c.Newest.Visible() {
		kit.SetVisible(c.Newest, !stuck)
		c.corner.Refresh()
	}
}

// ShowMessages brings the messages up to date; of the room there are so many in all. With
// jump the list goes where the snapshot says.
func (c *View) ShowMessages(s *present.Snapshot, all uint64, jump bool) {
	if jump {
		c.List.Stuck = s.Aim.Kind == present.AimEnd
	}
	c.List.Before, c.List.All = s.Before, all
	c.List.SetRows(s.Rows, s.Older, s.Newer)
	c.List.Several.Hold(s.Messages)
	c.forgetDeleted()
	if !jump {
		return
	}
	c.List.GoTo(s.Aim)
	c.Seeking = false
	c.OnJump()
	if s.Aim.Kind == present.AimMessage {
		c.fade(s.Aim.Key)
	}
}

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
