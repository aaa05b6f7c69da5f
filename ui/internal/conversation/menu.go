package conversation

import (
	"cmp"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/cardview"
	"tertulia/internal/view/present"
	"tertulia/internal/view/roomtext"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/composer"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/messages"
)

// AskReaction opens the emoji picker at the last menu position, to react to a message.
func (c *View) AskReaction(id string) {
	const grid = composer.EmojiColumns * composer.EmojiCell
	c.Editor.ChooseEmoji(c.menuAt.AddXY(grid, grid*3/4), func(emoji string) { c.react(id, emoji) })
}

// react adds a reaction to a message. If the user already reacted with that emoji, to this message or another
// picture of its album, it removes that reaction instead.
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

// captioned returns a copy of m. If m is a picture in an album, the copy has the album's caption.
func (c *View) captioned(m *chat.Message) *chat.Message {
	quoted := *m
	if i := c.List.Find(m.ID); i >= 0 && !c.List.Rows[i].Album.Empty() && !c.List.Rows[i].File.Alone {
		quoted.Text = c.List.Rows[i].Body
	}
	return &quoted
}

// reply starts a reply to m.
func (c *View) reply(m *chat.Message) { c.Editor.StartReply(c.captioned(m)) }

// quote starts a reply to m. If text of m is selected, the reply begins with that text as a quotation.
func (c *View) quote(m *chat.Message) {
	selected, text := c.List.IsSelected(m.ID), strings.TrimSpace(c.List.SelectedText())
	c.reply(m)
	if !selected || text == "" {
		return
	}
	c.List.Unselect()
	field := c.Editor.Field
	field.Replace(0, 0, "> "+strings.ReplaceAll(text, "\n", "\n> ")+"\n")
	field.Select(len(field.Text), len(field.Text))
}

// showReplies lists the replies to the row that has the message id.
func (c *View) showReplies(id string) {
	var reply func()
	if m := c.shown.Message(id); m != nil && c.MayAnswer(m) {
		reply = func() { c.reply(m) }
	}
	if i := c.List.Find(id); i >= 0 {
		c.dialogs.ShowReplies(c.shown, &c.List.Rows[i], reply)
	}
}

// MessageMenu opens a message's context menu at the given position. link is the URL under the pointer, or "".
func (c *View) MessageMenu(id, link string, at fyne.Position) { c.popMenu(id, link, at, false) }

// popMenu opens a message's context menu. With byKeys it adds a React item, because the row of emoji is not
// reachable by keyboard.
func (c *View) popMenu(id, link string, at fyne.Position, byKeys bool) {
	m := c.shown.Message(id)
	if m == nil {
		return
	}
	c.menuAt = at
	var items []*fyne.MenuItem
	add := func(wanted bool, label string, icon fyne.Resource, do func()) {
		if wanted {
			items = append(items, kit.Item(kit.Tr(label), icon, do))
		}
	}
	add(c.MayAnswer(m), phrase.Reply, theme.MailReplyIcon(), func() { c.quote(m) })
	add(c.MayAnswer(m) && c.List.IsSelected(id), phrase.QuotePart, kit.QuoteIcon, func() { c.quote(m) })
	add(m.Replies > 0, phrase.RepliesShow, theme.MailReplyAllIcon(), func() { c.showReplies(id) })
	add(c.MayAnswer(m) && byKeys, phrase.React, kit.ReactIcon, func() { c.AskReaction(id) })
	items = append(items, c.ChangeItems(m)...)
	add(c.List.IsSelected(id), phrase.CopyPart, theme.ContentCopyIcon(), func() { c.List.Copy(c.App.Clipboard()) })
	whole := c.captioned(m)
	add(rowview.CanRead(m) && whole.Text != "", phrase.Copy, theme.ContentCopyIcon(), func() {
		c.App.Clipboard().SetContent(cardview.TextOf(whole, kit.Lang()))
	})
	add(link != "", phrase.CopyLink, theme.MailAttachmentIcon(), func() { c.App.Clipboard().SetContent(link) })
	items = append(items, c.fileItems(m)...)
	var selected []chat.Message
	if c.List.Several.Has(id) {
		selected = c.List.Several.Messages
	}
	items = append(items, c.Cards.MessageItems(m, selected)...)
	room, _ := c.shown.OpenedRoom()
	items = append(items, c.List.Several.Items(m, &room)...)
	if len(items) > 0 {
		items = append(items, fyne.NewMenuItemSeparator())
	}
	add(true, phrase.Info, theme.InfoIcon(), func() { c.dialogs.ShowInfo(c.shown.Room, m) })
	c.endStepWith(id, items)

	var menu *widget.PopUpMenu
	var usual fyne.CanvasObject
	if c.MayAnswer(m) {
		usual = messages.NewQuickReactions(func(emoji string) {
			menu.Dismiss()
			if emoji == "" {
				c.AskReaction(id)
			} else {
				c.react(id, emoji)
			}
		})
	}
	menu = kit.PopMenuBelow(c.Win.Canvas(), at, usual, items...)
	hide := menu.OnDismiss
	menu.OnDismiss = func() {
		hide()
		c.List.Animate()
	}
}

// cardsMenu opens the menu for creating cards, at the composer's card button.
func (c *View) cardsMenu() {
	kit.PopMenu(c.Win.Canvas(), c.App.Driver().AbsolutePositionForObject(c.Editor.Cards), c.Cards.NewItems()...)
}

// openIcon is an arrow that leaves a box, for opening a file in another program.
var openIcon = kit.PathIcon("open", `M3 5h8v2H5v12h12v-6h2v8H3zM14 3h7v7h-2V6.4l-8 8L9.6 13l8-8H14z`)

// fileItems returns the menu items for m's attachment, with icons.
func (c *View) fileItems(m *chat.Message) []*fyne.MenuItem {
	icons := map[string]fyne.Resource{
		kit.Tr(phrase.PictureShow):      theme.VisibilityIcon(),
		kit.Tr(phrase.PictureCopy):      theme.MediaPhotoIcon(),
		kit.Tr(phrase.FileSave):         theme.DownloadIcon(),
		kit.Tr(phrase.FileReveal):       theme.FolderOpenIcon(),
		kit.Tr(phrase.FileSaveAs) + "…": theme.DocumentSaveIcon(),
		kit.Tr(phrase.Open):             openIcon,
		kit.Tr(phrase.VoicePlay):        theme.MediaPlayIcon(),
		kit.Tr(phrase.VoicePause):       theme.MediaPauseIcon(),
		kit.Tr(phrase.FileFetch):        theme.DownloadIcon(),
		kit.Tr(phrase.FileCancel):       theme.CancelIcon(),
		kit.Tr(phrase.FileAgain):        theme.ViewRefreshIcon(),
	}
	items := c.Downloads.FileItems(m)
	for _, item := range items {
		item.Icon = cmp.Or(item.Icon, icons[item.Label], theme.FileIcon())
	}
	return items
}

// PinItem returns the menu item that pins or unpins m.
func (c *View) PinItem(m *chat.Message) *fyne.MenuItem {
	if m.Pinned {
		return kit.Item(kit.Tr(phrase.Unpin), kit.PinIcon, func() {
			c.Editor.Change(chat.Draft{Kind: chat.KindUnpinned, ReplyTo: m.ID})
		})
	}
	return kit.Item(kit.Tr(phrase.Pin), kit.PinIcon, func() {
		if len(c.shown.Pins) >= chat.MaxPins {
			c.Notice.Info(kit.Tr(phrase.PinsFull, locale.Args{"Count": chat.MaxPins}), "")
			return
		}
		c.Editor.Change(chat.Draft{Kind: chat.KindPinned, ReplyTo: m.ID})
	})
}

// askUnpin confirms before unpinning, because the pin bar's button looks as if it only closed the bar.
func (c *View) askUnpin(pin rowview.Quote) {
	c.Confirm(kit.Tr(phrase.UnpinTitle), "“"+pin.Text+"”", kit.Tr(phrase.Unpin), func(s *kit.Sheet) {
		s.Hide()
		c.Editor.Change(chat.Draft{Kind: chat.KindUnpinned, ReplyTo: pin.ID})
	})
}

// forgetDeleted removes deleted messages from the picture viewer, the reply bar and the search results.
func (c *View) forgetDeleted() {
	c.Downloads.FollowViewer()
	if m := c.shown.Message(c.Editor.Reply.To.ID); m != nil && m.Deleted() {
		c.Editor.SetReply(rowview.Quote{})
	} else if m == nil {
		c.Editor.CheckReply()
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

// ChangeItems returns the menu items that edit and pin m, where allowed.
func (c *View) ChangeItems(m *chat.Message) []*fyne.MenuItem {
	room, _ := c.shown.OpenedRoom()
	if !rowview.MayAnswer(m) || !roomtext.MayWrite(&room) {
		return nil
	}
	var items []*fyne.MenuItem
	if rowview.MayEdit(m) {
		items = append(items, kit.Item(kit.Tr(phrase.Edit), theme.DocumentCreateIcon(), func() {
			c.Editor.StartEdit(m)
		}))
	}
	if room.MayPin() && !m.Forgotten() {
		items = append(items, c.PinItem(m))
	}
	return items
}

// buildMultiSelect connects the actions on selected messages.
func (c *View) buildMultiSelect() {
	s := c.List.Several
	s.OnSave = func(messages []chat.Message) { c.Downloads.SaveFiles(c.shown.Room, messages) }
	s.OnFull = func() { c.Notice.Info(kit.Tr(phrase.SelectFull, locale.Args{"Count": messages.MaxSelected}), "") }
	s.OnForward = func(messages []chat.Message) {
		c.dialogs.AskForward(c.shown.Room, c.shown.View.Username, messages, s.Clear)
	}
	s.OnDelete = func(messages []chat.Message) {
		room, _ := c.shown.OpenedRoom()
		c.dialogs.AskDelete(room, c.shown.View.Username, messages, func() {
			s.Clear()
			if present.IndexOf(messages, c.Editor.Reply.To.ID) >= 0 {
				c.Editor.SetReply(rowview.Quote{})
			}
		})
	}
	s.OnTurn = func() {
		room, _ := c.shown.OpenedRoom()
		s.MayDelete = room.State == chat.Joined
		s.Count.Min.Height = c.titled.MinSize().Height // match the header's height, so that the list does not shift
		kit.SetVisible(s.Root, s.Active())
		kit.SetVisible(c.titled, !s.Active())
		c.head.Refresh()
		kit.Relayout(c.Root)
		c.OnDone()
	}
}
