package conversation

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/layout"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/present"
	"tertulia/ui/internal/kit"
)

// ways are the buttons that lead to what is unread.
type ways struct {
	Newest  *widget.Button
	Skipped *widget.Button // back to the messages that a jump has led past
	Mention *widget.Button
	corner  fyne.CanvasObject // of the buttons
	jumping bool              // the list has the rows of a jump, but not its place
	Seeking bool              // the list is on its way to the first unread message, so nothing counts as read
}

func (c *View) buildWays() {
	c.Newest = widget.NewButtonWithIcon(kit.Tr(phrase.NewMessages), theme.MoveDownIcon(), c.toNew)
	c.Mention = widget.NewButton("", c.toMention)
	c.Mention.Importance = widget.HighImportance
	c.Skipped = widget.NewButtonWithIcon("", theme.MoveUpIcon(), c.toSkipped)
	c.Newest.Hide()
	c.Skipped.Hide()
	c.Mention.Hide()
	right := func(b *widget.Button) fyne.CanvasObject { return container.NewHBox(layout.NewSpacer(), b) }
	c.corner = kit.Padded(0, 10, 0, 22, container.NewVBox(layout.NewSpacer(), right(c.Mention), right(c.Skipped), right(c.Newest)))
}

// TellNew says on the buttons how many messages are new, and how many of them are for the person.
func (c *View) TellNew(r *chat.Room) {
	newest, skipped, mention := kit.Tr(phrase.NewMessages), "", ""
	switch {
	case c.shown.Skipped:
		skipped = kit.Lang().NewMessages(r.Unread)
	case r.Unread > 0:
		newest = kit.Lang().NewMessages(r.Unread)
	}
	if n := len(c.unseen(r)); n > 0 {
		mention = kit.Lang().Plural(phrase.PluralMentions, n, locale.Args{"Count": n})
	}
	if c.Newest.Text != newest || c.Skipped.Text != skipped || c.Mention.Text != mention {
		c.Newest.Text, c.Skipped.Text, c.Mention.Text = newest, skipped, mention
		kit.SetVisible(c.Skipped, skipped != "")
		kit.SetVisible(c.Mention, mention != "")
		c.corner.Refresh()
	}
}

func (c *View) toSkipped() {
	c.OnDone()
	if room, _ := c.shown.OpenedRoom(); room.FirstUnread != "" {
		c.toUnread(room.FirstUnread)
	}
}

// unseen returns the mentions of a room without those that have just come into view.
func (c *View) unseen(r *chat.Room) []string {
	viewed := c.session.IdsInView()
	return slices.DeleteFunc(slices.Clone(r.Mentions), func(id string) bool { return slices.Contains(viewed, id) })
}

func (c *View) toMention() {
	room, _ := c.shown.OpenedRoom()
	if ids := c.unseen(&room); len(ids) > 0 {
		c.GoTo(ids[0])
	}
	c.OnDone()
}

// viewed is told which messages are in view, topmost first.
func (c *View) viewed(keys []string) {
	if c.isSteady() {
		c.session.SetInView(c.Listed, keys)
	}
	c.OnChange()
}

// isSteady reports whether the list stands where the person sees it, and no jump is under way.
func (c *View) isSteady() bool { return !c.jumping && !c.session.HasJumped(c.shown) }

// Stuck is told whether the list follows the end.
func (c *View) Stuck(stuck bool) {
	room := ""
	if stuck && !c.Seeking { // else an older snapshot would call the session back to the end
		room = c.Listed
	}
	if c.isSteady() && c.session.Follow(room) != room && stuck {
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
	c.jumping = jump
	c.List.SetRows(s.Rows, s.Older, s.Newer)
	c.jumping = false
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
	if c.shown.Skipped {
		c.OnDone()
		c.session.GoToNewest()
		return
	}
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
