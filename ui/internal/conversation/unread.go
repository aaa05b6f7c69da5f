package conversation

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/present"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
)

// navButtons holds the floating buttons that navigate to unread messages.
type navButtons struct {
	Newest   *kit.Round
	Skipped  *kit.Round // returns to unread messages that a jump skipped
	Mention  *kit.Round
	Reaction *kit.Round
	corner   fyne.CanvasObject // container of the buttons
	jumping  bool              // the list has a jump's rows, but has not scrolled yet
	// Seeking is set during a jump to the first unread message. Nothing is marked as read meanwhile.
	Seeking bool
}

func (c *View) buildNavButtons() {
	c.Newest = kit.NewRound(theme.MoveDownIcon(), c.toNew)
	c.Skipped = kit.NewRound(theme.MoveUpIcon(), c.toSkipped)
	c.Mention = kit.NewRound(nil, c.ToMention)
	c.Newest.Label = kit.Tr(phrase.NewMessages)
	c.Reaction = kit.NewRound(heartIcon, c.toReaction)
	c.corner = container.New(cornerLayout{}, c.Reaction, c.Mention, c.Skipped, c.Newest)
}

// cornerLayout stacks buttons in the bottom right corner, the last one lowest. Buttons that would reach above the
// top begin a new column to the left.
type cornerLayout struct{}

// MinSize implements fyne.Layout.
func (cornerLayout) MinSize([]fyne.CanvasObject) fyne.Size { return fyne.Size{} }

// Layout implements fyne.Layout.
func (cornerLayout) Layout(buttons []fyne.CanvasObject, area fyne.Size) {
	const margin, gap = 10, 2
	right, bottom := area.Width-kit.PadEdge, area.Height-margin
	y := bottom
	for _, b := range slices.Backward(buttons) {
		if !b.Visible() {
			continue
		}
		size := b.MinSize()
		if y < size.Height && y < bottom {
			right, y = right-size.Width-margin, bottom
		}
		kit.Put(b, right-size.Width, max(y-size.Height, 0), size.Width, size.Height)
		y -= size.Height + gap
	}
}

// UpdateUnreadCounts updates the buttons' counts of unread messages and mentions.
func (c *View) UpdateUnreadCounts(r *chat.Room) {
	news, count := kit.Lang().NewMessages(r.Unread), kit.Lang().Unread(r.Unread)
	newest, below := kit.Tr(phrase.NewMessages), ""
	if !c.shown.Skipped && r.Unread > 0 {
		newest, below = news, count
	}
	n := len(c.unseen(r))
	mentions := kit.Lang().Plural(phrase.PluralMentions, n, locale.Args{"Count": n})
	changed := c.Newest.Set(newest, below)
	changed = c.Skipped.Set(news, count) || changed
	changed = c.showNavButton(c.Skipped, c.shown.Skipped) || changed
	changed = c.Mention.Set(mentions, kit.Lang().Unread(n)) || changed
	changed = c.showNavButton(c.Mention, n > 0) || changed
	if changed {
		c.corner.Refresh()
	}
	c.showReactions()
}

// showNavButton shows or hides a button and reports whether its visibility changed. A hidden button loses the
// focus.
func (c *View) showNavButton(b *kit.Round, visible bool) bool {
	if visible == b.Visible() {
		return false
	}
	kit.SetVisible(b, visible)
	if c.Win.Canvas().Focused() == b {
		c.OnDone()
	}
	return true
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

// ToMention goes to the oldest mention that the person has not seen.
func (c *View) ToMention() {
	room, _ := c.shown.OpenedRoom()
	if ids := c.unseen(&room); len(ids) > 0 {
		c.GoTo(ids[0])
	}
	c.OnDone()
}

// viewed is the list's callback with the visible messages, topmost first.
func (c *View) viewed(keys []string) {
	if c.isSteady() {
		if !c.List.Stuck { // the session must know that first, or it would take everything up to the end as read
			c.session.Follow("")
		}
		c.session.SetInView(c.Listed, keys)
	}
	c.showReactions()
	c.explainBoxes(keys)
	c.OnChange()
}

// isSteady reports whether no jump is in progress, so that the list's position is what the user really sees.
func (c *View) isSteady() bool {
	return !c.jumping && !c.shown.Opening && !c.session.HasJumped(c.shown)
}

// SetAtEnd records whether the list is pinned to the newest message.
func (c *View) SetAtEnd(stuck bool) {
	room := ""
	if stuck && !c.Seeking { // otherwise a stale snapshot would send the session back to the end
		room = c.Listed
	}
	if c.isSteady() && c.session.Follow(room) != room && stuck {
		c.session.LookAgain()
	}
	if c.showNavButton(c.Newest, !stuck && !c.shown.Opening) {
		c.corner.Refresh()
	}
}

// ShowMessages updates the list from s. all is the room's total number of messages. If jump is set, the list
// scrolls to the snapshot's target.
func (c *View) ShowMessages(s *present.Snapshot, all uint64, jump bool) {
	if jump {
		c.List.Stuck = s.Aim.Kind == present.ScrollToEnd
	}
	if c.boxesIn != "" && c.boxesIn != s.Room {
		c.boxesIn = ""
		defer c.Advice.Note("", nil) // last, because the bar resizes the list
	}
	c.List.Before, c.List.All = s.Before, all
	c.jumping = jump
	c.List.SetRows(s.Rows, s.Older, s.Newer)
	c.jumping = false
	c.List.Several.SetLoaded(s.Messages)
	c.forgetDeleted()
	c.skipRefetchedReactions(s.View.Rooms)
	if !jump {
		return
	}
	c.List.GoTo(s.Aim)
	c.Seeking = false
	c.OnJump()
	if s.Aim.Kind == present.ScrollToMessage {
		c.fade(s.Aim.Key)
	}
}

// Reaching the end of a room marks everything as read. The next two functions avoid that by going to the
// first unread message.

// toNew scrolls to the first unread message, or to the newest message if the user is already past the unread
// divider.
func (c *View) toNew() {
	room, _ := c.shown.OpenedRoom()
	line, viewed := c.List.Find(rowview.UnreadKey), c.session.IdsInView()
	isPastDivider := func(id string) bool { return line >= 0 && c.List.Find(id) > line }
	if c.shown.Skipped || room.FirstUnread == "" || slices.ContainsFunc(viewed, isPastDivider) {
		c.ToNewest()
		return
	}
	c.OnDone()
	c.toUnread(room.FirstUnread)
}

// ShowMissed scrolls back to the first unread message if the list auto-scrolled past it while the user was
// away. A skipped message has a button of its own, and does not move the list.
func (c *View) ShowMissed() {
	room, _ := c.shown.OpenedRoom()
	isMissed := room.FirstUnread != "" && !c.shown.Skipped
	if isMissed && c.List.Stuck && !slices.Contains(c.session.IdsInView(), room.FirstUnread) {
		c.toUnread(room.FirstUnread)
	}
}

func (c *View) toUnread(first string) {
	if c.List.Find(rowview.UnreadKey) >= 0 && c.List.Find(first) >= 0 {
		c.List.GoTo(present.ScrollTarget{Kind: present.ScrollToUnread})
		return
	}
	c.Seeking = true
	c.session.GoToUnread()
}
