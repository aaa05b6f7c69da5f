package ui

import (
	"fmt"
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/layout"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/chat/weblink"
)

// conversation has the widgets of the open room.
type conversation struct {
	header   *header
	titled   *fyne.Container // header and back
	head     *fyne.Container // that, or the bar of the selected messages
	pins     *pinBar
	waiting  *strip
	door     *door
	finder   *picker
	filters  *filters // of finder
	list     *messageList
	hint     *widget.RichText // in place of messages where there are none
	newest   *widget.Button   // the way to the end
	corner   *fyne.Container  // of newest
	writing  *fyne.Container  // the composer and what belongs to it
	composer *composer
	clip     *button // sends a file
	reply    *replyBar
	left     *counter
	smiley   *button         // writes an emoji
	menuAt   fyne.Position   // where the menu of a message was last
	closed   *closed         // in place of writing where nobody can write
	back     *button         // in a narrow window, the way to the rooms
	chat     *fyne.Container // all of these

	sending *sendSheet // nil unless it is open
	saved   savedFiles
	viewer  *viewer // the same
}

func newConversation() *conversation {
	c := &conversation{
		header: newHeader(), waiting: newStrip(), door: newDoor(), filters: newFilters(), list: newMessageList(),
		hint: paragraph("", theme.SizeNameText, colorMuted, false), composer: newComposer(), reply: newReplyBar(), left: newCounter(), closed: newClosed(),
	}
	c.finder = newFinder(c.filters.root)
	c.hint.Wrapping = fyne.TextWrapOff
	c.newest = widget.NewButtonWithIcon(tr(textNewMessages), theme.MoveDownIcon(), nil)
	c.newest.Hide()
	c.corner = container.NewVBox(layout.NewSpacer(), container.NewHBox(layout.NewSpacer(), padded(0, 10, 0, 22, c.newest)))
	c.back = newIconButton(tr(textBack), theme.NavigateBackIcon(), nil)
	c.back.Hide()

	send := newIconButton(tr(textSend), theme.MailSendIcon(), c.composer.send)
	send.Importance = widget.HighImportance
	c.clip = newIconButton(tr(textSendFile), theme.MailAttachmentIcon(), nil)
	c.smiley = newIconButton(tr(textEmoji), smileyIcon, nil)
	write := container.NewBorder(nil, nil, container.NewVBox(layout.NewSpacer(), c.clip), container.NewVBox(layout.NewSpacer(), container.NewHBox(c.smiley, send)), c.composer)
	c.writing = column(6, c.reply.root, write, c.left.root)

	clip := container.NewClip(c.list)
	clip.ExtendBaseWidget(clip) // or it forgets a size it is given before it is asked for one
	messages := container.NewStack(clip, container.NewCenter(c.hint), c.corner, c.composer.completion.list.root)
	c.pins, c.list.several = newPinBar(), newSeveral(c.list)
	c.titled = container.NewBorder(nil, nil, padded(0, 0, 6, -6, container.NewCenter(c.back)), nil, c.header.root)
	c.head = container.NewStack(newGround(theme.ColorNameHeaderBackground, 0),
		container.NewBorder(nil, widget.NewSeparator(), nil, nil, container.NewStack(c.titled, c.list.several.root)))
	bottom := container.NewStack(newGround(theme.ColorNameHeaderBackground, 0),
		container.NewBorder(widget.NewSeparator(), nil, nil, nil, padded(9, 9, padEdge, padEdge, container.NewStack(c.writing, c.closed.root))))
	c.chat = container.New(frame{}, column(0, c.head, c.pins.root, c.waiting.root, c.door.root, c.finder.root), messages, bottom)
	c.composer.OnGrow = func() { relayout(c.chat) }
	c.finder.OnSize = func() { relayout(c.chat) }
	c.composer.OnLeft = func(bytes int) {
		if c.left.set(bytes) {
			relayout(c.chat)
		}
	}
	c.composer.OnCopy = c.list.copy
	return c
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

// buildChat makes the widgets of the open room, and says what they do.
func (w *Window) buildChat() {
	w.conversation = newConversation()
	w.back.OnTapped, w.newest.OnTapped = w.showRooms, w.toNew
	w.header.OnInvite, w.header.OnMenu = w.forOpen(w.dialogs.showInvite), w.openMenu
	w.header.OnSearch, w.header.OnAbout, w.header.OnNetwork = w.openFinder, w.forOpen(w.dialogs.showRoom), w.openNetwork
	w.closed.OnInvite, w.closed.OnRemove = func() { w.dialogs.askJoin("") }, w.forOpen(w.dialogs.askLeave)
	w.closed.direct.connect(w)
	w.door.OnAnswer = func(who chat.Newcomer, yes bool, done func()) {
		w.dialogs.answer(w.shown.room, who, yes, done)
	}
	w.door.OnResize = func() { relayout(w.chat) }
	w.reply.OnCancel = func() { w.answer(quote{}) }
	w.pins.OnGo, w.pins.OnUnpin = w.goTo, w.askUnpin
	w.buildSeveral()

	w.finder.OnType, w.finder.OnClose, w.finder.OnShortcut = w.searchRoom, w.closeFinder, w.shortcut
	w.finder.OnPick = func(i int) { w.goTo(w.hits[i].ID) }
	w.buildFilters()
	w.buildCompletion()

	w.list.OnOlder = func() { w.loop.ask(want{kind: wantOlder}) }
	w.list.OnNewer = func() { w.loop.ask(want{kind: wantNewer}) }
	w.list.OnEnd = func() { w.loop.ask(want{kind: wantNewest}) }
	w.list.OnHome = func() { w.goToPage(chat.PageQuery{After: chat.BeforeAll}) }
	w.list.OnSeek = func(n uint64) {
		if room, ok := w.shown.openRoom(); ok && room.Total > 0 && room.FinalIndex > room.Total { // corrections and reactions have an index, too
			n = uint64(float64(n) * float64(room.FinalIndex) / float64(room.Total))
		}
		w.goToPage(chat.PageQuery{After: finalPosition(n)})
	}
	w.list.OnStuck, w.list.OnView = w.stuck, w.viewed
	w.list.OnMenu, w.list.OnQuote = w.messageMenu, w.goTo
	w.list.OnReact, w.composer.OnEditLast = w.react, w.editLast
	w.clip.OnTapped, w.composer.OnPaste = w.chooseFile, w.paste
	w.list.pictures = newThumbnails(w.loop, w.list.thumbnailRead)
	w.list.OnFile = func(id string) {
		if m := w.message(id); m != nil && m.File != nil {
			w.openFile(m)
		}
	}
	w.win.SetOnDropped(w.dropped)
	w.list.OnLink, w.list.OnDay = w.openLink, w.askDay
	w.list.OnPerson = func(id, name string) {
		w.forOpen(func(room chat.Room) { w.dialogs.showAuthor(room, id, name) })()
	}
	w.list.OnFocus = func() { w.win.Canvas().Focus(w.list) }
	w.list.OnEscape, w.list.OnTyped, w.list.OnShortcut = w.escape, w.typedRune, w.typedShortcut

	w.composer.OnSend, w.composer.OnPage = w.send, w.paging
	w.composer.OnEscape, w.composer.OnShortcut = w.escape, w.shortcut
	w.composer.OnTyped = func() { w.loop.typed(w.shown.room) }
	w.composer.OnTooLong = func() {
		w.notice.say(tr(textTooLong), tr(textTooLongHint, args{"Size": textOfSize(maxComposerBytes)}))
	}
	changed := w.composer.OnChanged
	w.composer.OnChanged = func(text string) {
		changed(text)
		w.keep()
	}
}

// viewed is told which messages are in view, topmost first.
func (w *Window) viewed(keys []string) {
	now := &inView{w.listed, keys}
	was := w.loop.inView.Swap(now)
	if (was.room != now.room || !slices.Equal(was.ids, now.ids)) && !w.loop.moved.Swap(true) {
		w.loop.ask(want{kind: wantRead})
	}
	w.keep()
}

// stuck is told whether the list follows the end.
func (w *Window) stuck(stuck bool) {
	room := ""
	if stuck && !w.seeking { // else an older snapshot would call the loop back to the end
		room = w.listed
	}
	if w.loop.follow(room) != room && stuck {
		w.loop.ask(want{kind: wantLook})
	}
	if stuck == w.newest.Visible() {
		show(w.newest, !stuck)
		w.corner.Refresh()
	}
}

func (w *Window) toNewest() {
	w.win.Canvas().Focus(w.composer)
	if w.shown.newer {
		w.loop.ask(want{kind: wantNewest})
		return
	}
	w.list.follow()
}

// goTo shows a message of the open room where it stands.
func (w *Window) goTo(id string) {
	w.loop.ask(want{kind: wantMessage, room: w.shown.room, id: id})
}

// goToPage shows the first message of a page of the open room.
func (w *Window) goToPage(q chat.PageQuery) {
	w.loop.ask(want{kind: wantPage, page: q})
}

// finalPosition is that of the n-th final message of a room, 1 first.
func finalPosition(n uint64) string { return fmt.Sprintf("%s%016x", chat.BeforeAll, n) }

// openLink opens an address in the browser; an invite asks whether to join.
func (w *Window) openLink(link string) {
	if isInvite(link) {
		w.dialogs.askJoin(link)
		return
	}
	to, err := weblink.ForBrowser(link)
	if err == nil {
		err = w.app.OpenURL(to)
	}
	if err != nil {
		w.notice.say(tr(textLinkFailed), link)
	}
}

func (w *Window) messageMenu(id, link string, at fyne.Position) {
	m := w.message(id)
	if m == nil {
		return
	}
	w.menuAt = at
	var items []*fyne.MenuItem
	if link != "" {
		items = append(items, fyne.NewMenuItem(tr(textCopyLink), func() { w.app.Clipboard().SetContent(link) }))
	}
	items = append(items, w.fileItems(m)...)
	if w.list.isSelected(id) {
		items = append(items, fyne.NewMenuItem(tr(textCopyPart), func() { w.list.copy(w.app.Clipboard()) }))
	}
	if w.mayAnswer(m) {
		items = append(items, fyne.NewMenuItem(tr(textReply), func() { w.startReply(m) }))
	}
	items = append(items, w.changeItems(m)...)
	if canRead(m) {
		items = append(items, fyne.NewMenuItem(tr(textCopy), func() { w.app.Clipboard().SetContent(m.Text) }))
	}
	room, _ := w.shown.openRoom()
	if items = append(items, w.list.several.items(m, &room)...); len(items) > 0 {
		items = append(items, fyne.NewMenuItemSeparator())
	}
	items = append(items, fyne.NewMenuItem(tr(textInfo), func() { w.dialogs.showInfo(w.shown.room, m) }))
	w.endStepWith(id, items)
	popMenu(w.win.Canvas(), at, items...)
}

func canRead(m *chat.Message) bool { return m.Kind.Said() && !m.Unreadable && !m.Deleted() }

func (w *Window) mayAnswer(m *chat.Message) bool {
	room, _ := w.shown.openRoom()
	return canRead(m) && mayWrite(&room)
}

func (w *Window) message(id string) *chat.Message {
	if i := indexIn(w.shown.messages, id); i >= 0 {
		return &w.shown.messages[i]
	}
	return nil
}
