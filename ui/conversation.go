package ui

import (
	"fmt"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/layout"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/chat/weblink"
)

// conversation is the open room: its header, its messages and the editor.
type conversation struct {
	*host
	*editor
	*searcher
	*downloads
	loop    *loop
	shown   *state // the snapshot in the window
	dialogs *messageDialogs

	InSight  func() bool       // reports whether nothing covers the messages
	OnChange func()            // other messages are in view
	OnJump   func()            // the list has gone where the snapshot says
	OnDone   func()            // the cursor can go back to its usual place
	OnInvite func(link string) // an invite in a message was clicked

	header  *header
	titled  *fyne.Container // header and back
	head    *fyne.Container // that, or the bar of the selected messages
	pins    *pinBar
	waiting *strip
	door    *door
	list    *messageList
	hint    *widget.RichText // in place of messages where there are none
	newest  *widget.Button   // the way to the end
	corner  *fyne.Container  // of newest
	closed  *closed          // in place of the editor where nobody can write
	back    *button          // in a narrow window, the way to the rooms
	chat    *fyne.Container  // all of these

	menuAt  fyne.Position // where the menu of a message was last
	listed  string        // the room whose messages are in list: a moment later than in shown
	seeking bool          // the list is on its way to the first unread message, so nothing counts as read
	deleted int           // messages among those shown
}

// newConversation lays out the open room of shown around its parts. Its callbacks are yet to be set.
func newConversation(l *loop, shown *state, e *editor, s *searcher, files *downloads, d *messageDialogs, thumbnails pictureNode) *conversation {
	c := &conversation{
		host: d.host, editor: e, searcher: s, downloads: files, loop: l, shown: shown, dialogs: d,
		header: newHeader(), waiting: newStrip(), door: newDoor(), list: newMessageList(),
		hint: paragraph("", theme.SizeNameText, colorMuted, false), closed: newClosed(),
	}
	c.list.pictures = newThumbnails(l.caller, thumbnails, c.list.thumbnailRead)
	c.hint.Wrapping = fyne.TextWrapOff
	c.newest = widget.NewButtonWithIcon(tr(textNewMessages), theme.MoveDownIcon(), nil)
	c.newest.Hide()
	c.corner = container.NewVBox(layout.NewSpacer(), container.NewHBox(layout.NewSpacer(), padded(0, 10, 0, 22, c.newest)))
	c.back = newIconButton(tr(textBack), theme.NavigateBackIcon(), nil)
	c.back.Hide()

	clip := container.NewClip(c.list)
	clip.ExtendBaseWidget(clip) // or it forgets a size it is given before it is asked for one
	middle := container.NewStack(clip, container.NewCenter(c.hint), c.corner, e.overlay())
	c.pins, c.list.several = newPinBar(), newSeveral(c.list)
	c.titled = container.NewBorder(nil, nil, padded(0, 0, 6, -6, container.NewCenter(c.back)), nil, c.header.root)
	c.head = container.NewStack(newGround(theme.ColorNameHeaderBackground, 0),
		container.NewBorder(nil, widget.NewSeparator(), nil, nil, container.NewStack(c.titled, c.list.several.root)))
	bottom := container.NewStack(newGround(theme.ColorNameHeaderBackground, 0),
		container.NewBorder(widget.NewSeparator(), nil, nil, nil, padded(9, 9, padEdge, padEdge, container.NewStack(c.writing, c.closed.root))))
	c.chat = container.New(frame{}, column(0, c.head, c.pins.root, c.waiting.root, c.door.root, c.finder.root), middle, bottom)
	c.connect()
	return c
}

// connect says what the parts do among each other.
func (c *conversation) connect() {
	resize := func() { relayout(c.chat) }
	c.editor.OnResize, c.finder.OnSize, c.door.OnResize = resize, resize, resize
	c.editor.OnSent = func() {
		c.loop.noteAnswer()
		c.toNewest()
	}
	c.composer.OnCopy, c.composer.OnPage = c.list.copy, c.paging
	c.composer.OnTyped = func() { c.loop.typed(c.shown.room) }
	c.newest.OnTapped = c.toNew
	c.pins.OnGo, c.pins.OnUnpin = c.goTo, c.askUnpin
	c.searcher.OnHit, c.dialogs.OnMessage = c.goTo, c.goTo
	c.buildSeveral()

	c.list.OnOlder, c.list.OnNewer, c.list.OnEnd = c.loop.loadOlder, c.loop.loadNewer, c.loop.goToNewest
	c.list.OnHome = func() { c.loop.goToPage(chat.PageQuery{After: chat.BeforeAll}) }
	c.list.OnSeek = func(n uint64) {
		if room, ok := c.shown.openRoom(); ok && room.Total > 0 && room.FinalIndex > room.Total { // corrections and reactions have an index, too
			n = uint64(float64(n) * float64(room.FinalIndex) / float64(room.Total))
		}
		c.loop.goToPage(chat.PageQuery{After: finalPosition(n)})
	}
	c.list.OnStuck, c.list.OnView = c.stuck, c.viewed
	c.list.OnMenu, c.list.OnQuote, c.list.OnReact = c.messageMenu, c.goTo, c.react
	c.list.OnFile = func(id string) {
		if m := c.shown.message(id); m != nil && m.File != nil {
			c.openFile(m)
		}
	}
	c.list.OnLink, c.list.OnDay = c.openLink, c.askDay
	c.list.OnFocus = func() { c.win.Canvas().Focus(c.list) }
}

// caption returns the message that files are sent with, and a function to call for each file that is sent.
// The text that is being written becomes the caption, and stays if nothing is sent.
func (c *conversation) caption() (d chat.Draft, sent func()) {
	was := c.draft()
	d = chat.Draft{Room: c.shown.room, Username: c.shown.view.Username}
	if !was.reply.edits {
		d.Text, d.ReplyTo = was.text, was.reply.id
	}
	return d, func() {
		if c.shown.room != d.Room {
			return
		}
		if !was.reply.edits && c.composer.Text == was.text {
			c.composer.SetText("")
			c.answer(quote{})
		}
		c.loop.noteAnswer()
		c.loop.goToNewest()
	}
}

// showHint says in place of messages why there are none.
func (c *conversation) showHint(r *chat.Room, empty bool) {
	text := ""
	switch {
	case !empty, !mayWrite(r): // what stands in place of the composer says why
	case r.Kind == chat.Notes:
		text = tr(textNotesHint)
	case r.Members <= 1 && !r.Private():
		text = tr(textAlone)
	default:
		text = tr(textNoMessages)
	}
	setParagraph(c.hint, text)
}

// allowWriting has the composer there where one may write. It reports whether one may
// again.
func (c *conversation) allowWriting(r *chat.Room, whyNot string) (again bool) {
	may := mayWrite(r)
	if c.closed.set(r, whyNot) {
		show(c.writing, may)
		relayout(c.chat)
	}
	again = may && c.composer.Disabled()
	switch {
	case again:
		c.composer.Enable()
	case !may && !c.composer.Disabled():
		c.composer.Disable()
	}
	return again
}

// tellNew says on the way to the newest how many of them are new.
func (c *conversation) tellNew(n int) {
	text := tr(textNewMessages)
	if n > 0 {
		text = textOfNew(n)
	}
	if c.newest.Text != text {
		c.newest.SetText(text)
		c.corner.Refresh()
	}
}

// viewed is told which messages are in view, topmost first.
func (c *conversation) viewed(keys []string) {
	c.loop.setInView(c.listed, keys)
	c.OnChange()
}

// stuck is told whether the list follows the end.
func (c *conversation) stuck(stuck bool) {
	room := ""
	if stuck && !c.seeking { // else an older snapshot would call the loop back to the end
		room = c.listed
	}
	if c.loop.follow(room) != room && stuck {
		c.loop.lookAgain()
	}
	if stuck == c.newest.Visible() {
		show(c.newest, !stuck)
		c.corner.Refresh()
	}
}

func (c *conversation) toNewest() {
	c.win.Canvas().Focus(c.composer)
	if c.shown.newer {
		c.loop.goToNewest()
		return
	}
	c.list.follow()
}

// goTo shows a message of the open room where it stands.
func (c *conversation) goTo(id string) {
	c.loop.goToMessage(c.shown.room, id)
}

// finalPosition is that of the n-th final message of a room, 1 first.
func finalPosition(n uint64) string { return fmt.Sprintf("%s%016x", chat.BeforeAll, n) }

// openLink opens an address in the browser; an invite asks whether to join.
func (c *conversation) openLink(link string) {
	if isInvite(link) {
		c.OnInvite(link)
		return
	}
	to, err := weblink.ForBrowser(link)
	if err == nil {
		err = c.app.OpenURL(to)
	}
	if err != nil {
		c.notice.say(tr(textLinkFailed), link)
	}
}

func (c *conversation) messageMenu(id, link string, at fyne.Position) {
	m := c.shown.message(id)
	if m == nil {
		return
	}
	c.menuAt = at
	var items []*fyne.MenuItem
	if link != "" {
		items = append(items, fyne.NewMenuItem(tr(textCopyLink), func() { c.app.Clipboard().SetContent(link) }))
	}
	items = append(items, c.fileItems(m)...)
	if c.list.isSelected(id) {
		items = append(items, fyne.NewMenuItem(tr(textCopyPart), func() { c.list.copy(c.app.Clipboard()) }))
	}
	if c.mayAnswer(m) {
		items = append(items, fyne.NewMenuItem(tr(textReply), func() { c.startReply(m) }))
	}
	items = append(items, c.changeItems(m)...)
	if canRead(m) {
		items = append(items, fyne.NewMenuItem(tr(textCopy), func() { c.app.Clipboard().SetContent(m.Text) }))
	}
	room, _ := c.shown.openRoom()
	if items = append(items, c.list.several.items(m, &room)...); len(items) > 0 {
		items = append(items, fyne.NewMenuItemSeparator())
	}
	items = append(items, fyne.NewMenuItem(tr(textInfo), func() { c.dialogs.showInfo(c.shown.room, m) }))
	c.endStepWith(id, items)
	popMenu(c.win.Canvas(), at, items...)
}

func canRead(m *chat.Message) bool { return m.Kind.Said() && !m.Unreadable && !m.Deleted() }

func (c *conversation) mayAnswer(m *chat.Message) bool {
	room, _ := c.shown.openRoom()
	return canRead(m) && mayWrite(&room)
}
