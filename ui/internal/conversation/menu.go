package conversation

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/present"
	"tertulia/ui/internal/composer"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/messages"
)

// AskReaction has an emoji chosen for a message, where its menu was.
func (c *View) AskReaction(id string) {
	const grid = composer.EmojiColumns * composer.EmojiCell
	c.Editor.ChooseEmoji(c.menuAt.AddXY(grid, grid*3/4), func(emoji string) { c.react(id, emoji) })
}

// react puts an emoji on a message. If the person has put it there, or on another picture of that album, it goes.
func (c *View) react(id, emoji string) {
	if i := c.List.Find(id); i >= 0 {
		for r := range c.List.Rows[i].Reactions.All() {
			if r.Mine && r.Emoji == emoji {
				id = c.List.Rows[i].ReactionTo(emoji)
			}
		}
	}
	c.Editor.React(id, emoji)
}

// popWithReactions opens the menu of a message, with the usual reactions at its top.
func (c *View) popWithReactions(id string, at fyne.Position, items []*fyne.MenuItem) {
	const air = 8
	on := c.Win.Canvas()
	menu := widget.NewPopUpMenu(fyne.NewMenu("", append([]*fyne.MenuItem{fyne.NewMenuItemSeparator(), fyne.NewMenuItemSeparator()}, items...)...), on)
	menu.OnDismiss = func() {
		menu.Hide()
		kit.Uncover(on)
		c.List.Animate()
	}
	menu.Items[0] = messages.NewUsualItem(func(emoji string) { // a menu cannot be made with other items than its own
		if menu.Dismiss(); emoji == "" {
			c.AskReaction(id)
		} else {
			c.react(id, emoji)
		}
	})
	menu.Refresh()
	menu.Resize(menu.MinSize())
	room := on.Size().Subtract(menu.MinSize())
	menu.ShowAtPosition(fyne.NewPos(max(min(at.X, room.Width-air), 0), max(min(at.Y, room.Height-air), 0)))
}

// PinItem is what the menu of a message offers to pin it or to unpin it.
func (c *View) PinItem(m *chat.Message) *fyne.MenuItem {
	if m.Pinned {
		return fyne.NewMenuItem(kit.Tr(phrase.Unpin), func() { c.Editor.Change(chat.Draft{Kind: chat.KindUnpinned, ReplyTo: m.ID}) })
	}
	return fyne.NewMenuItem(kit.Tr(phrase.Pin), func() {
		if len(c.shown.Pins) >= chat.MaxPins {
			c.Notice.Say(kit.Tr(phrase.PinsFull, locale.Args{"Count": chat.MaxPins}), "")
			return
		}
		c.Editor.Change(chat.Draft{Kind: chat.KindPinned, ReplyTo: m.ID})
	})
}

// askUnpin asks first, since the button of the bar looks as if it only closed the bar.
func (c *View) askUnpin(pin present.Quote) {
	c.AskSure(kit.Tr(phrase.UnpinTitle), "“"+pin.Text+"”", kit.Tr(phrase.Unpin), func(s *kit.Sheet) {
		s.Hide()
		c.Editor.Change(chat.Draft{Kind: chat.KindUnpinned, ReplyTo: pin.ID})
	})
}

// forgetDeleted takes the texts of messages that are deleted now from where they stand beside the list.
func (c *View) forgetDeleted() {
	c.Downloads.FollowViewer()
	if m := c.shown.Message(c.Editor.Reply.To.ID); m != nil && m.Deleted() {
		c.Editor.Answer(present.Quote{})
	}
	deleted := 0
	for i := range c.shown.Messages {
		if c.shown.Messages[i].Deleted() {
			deleted++
		}
	}
	if deleted != c.deleted {
		c.Search.SearchAgain()
	}
	c.deleted = deleted
}

// ChangeItems are what the menu of a message offers to change it.
func (c *View) ChangeItems(m *chat.Message) []*fyne.MenuItem {
	room, _ := c.shown.OpenedRoom()
	if !present.CanRead(m) || !present.MayWrite(&room) {
		return nil
	}
	items := []*fyne.MenuItem{fyne.NewMenuItem(kit.Tr(phrase.React), func() { c.AskReaction(m.ID) })}
	if present.Own(m) && m.Forwarded == "" {
		items = append(items, fyne.NewMenuItem(kit.Tr(phrase.Edit), func() { c.Editor.StartEdit(m) }))
	}
	if room.MayPin() && !m.Forgotten() {
		items = append(items, c.PinItem(m))
	}
	return items
}

// buildSeveral says what is done with the selected messages.
func (c *View) buildSeveral() {
	s := c.List.Several
	s.OnSave = func(messages []chat.Message) { c.Downloads.SaveFiles(c.shown.Room, messages) }
	s.OnFull = func() { c.Notice.Say(kit.Tr(phrase.SelectFull, locale.Args{"Count": messages.MaxSeveral}), "") }
	s.OnForward = func(messages []chat.Message) {
		c.dialogs.AskForward(c.shown.Room, c.shown.View.Username, messages, s.Clear)
	}
	s.OnDelete = func(messages []chat.Message) {
		room, _ := c.shown.OpenedRoom()
		c.dialogs.AskDelete(room, c.shown.View.Username, messages, func() {
			if s.Clear(); present.IndexOf(messages, c.Editor.Reply.To.ID) >= 0 {
				c.Editor.Answer(present.Quote{})
			}
		})
	}
	s.OnTurn = func() {
		room, _ := c.shown.OpenedRoom()
		s.MayDelete = room.State == chat.Joined
		s.Count.Min.Height = c.titled.MinSize().Height // nothing moves
		kit.SetVisible(s.Root, s.Active())
		kit.SetVisible(c.titled, !s.Active())
		c.head.Refresh()
		kit.Relayout(c.Root)
		c.OnDone()
	}
}
