// Package conversation assembles the view of the open room from the header, the message list, the editor and
// the message menu. It reports the visible messages to the session. It does not depend on the room list, the
// other pages or the settings.
package conversation

import (
	"strings"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/chat/weblink"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/locale/zone"
	"tertulia/internal/view/present"
	"tertulia/internal/view/roomtext"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/cards"
	"tertulia/ui/internal/composer"
	"tertulia/ui/internal/files"
	"tertulia/ui/internal/finder"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/messages"
	"tertulia/ui/internal/pictures"
	"tertulia/ui/internal/rooms"
	"tertulia/ui/internal/sheets"
	"tertulia/ui/internal/voice"
)

// View is the open room: its header, its messages and the editor.
type View struct {
	*sheets.Host
	navButtons
	reactionFinder
	Editor    *composer.Editor
	Search    *finder.Search
	Downloads *files.Downloads
	Cards     *cards.Controller
	session   *present.Session
	shown     *present.Snapshot // the currently displayed snapshot
	dialogs   *messages.Dialogs

	InSight       func() bool       // reports whether nothing covers the messages
	OnPlaceholder func(id string)   // the placeholder of an unsent file was clicked
	IsStandIn     func() bool       // reports whether the open room stands in for one that the node is still creating
	OnChange      func()            // the set of visible messages has changed
	OnJump        func()            // the list has scrolled to the snapshot's target
	OnDone        func()            // restores the default focus
	OnInvite      func(link string) // an invite or a mailbox link in a message was clicked

	Header   *rooms.Header
	titled   *fyne.Container // contains Header and Back
	head     *fyne.Container // contains titled, or the selection bar
	Pins     *messages.PinBar
	Playing  *voice.PlayerBar
	Waiting  *kit.Strip
	Door     *rooms.ApprovalBar
	Claims   *rooms.ClaimBar
	Internet *sheets.InternetQuestion
	Advice   *kit.AdviceBar
	List     *messages.List
	hint     *widget.RichText   // placeholder text for an empty room
	Invite   *kit.Button        // shown below the hint if the user is the only member
	empty    *fyne.Container    // contains hint and Invite
	Closed   *rooms.ReadOnlyBar // replaces the editor if the user cannot post
	Back     *kit.Button        // returns to the room list in a narrow window
	Root     *fyne.Container    // contains all the widgets above

	menuAt  fyne.Position // position of the last message menu
	Listed  string        // ID of the room in List; briefly lags behind shown.Room
	away    bool          // the window is hidden or unfocused
	deleted int           // number of deleted messages in the snapshot

	boxesIn        string // the room that shows the note about a missing font, or ""
	boxesExplained bool   // the user has closed that note
}

// New assembles the view of the room that is open in shown. The caller must set its callbacks.
func New(
	l *present.Session,
	shown *present.Snapshot,
	e *composer.Editor,
	s *finder.Search,
	files *files.Downloads,
	d *messages.Dialogs,
	desk *cards.Controller,
	thumbnails pictures.PictureNode,
) *View {
	c := &View{
		Host:      d.Host,
		Editor:    e,
		Search:    s,
		Downloads: files,
		Cards:     desk,
		session:   l,
		shown:     shown,
		dialogs:   d,
		Header:    rooms.NewHeader(),
		Waiting:   kit.NewStrip(),
		Door:      rooms.NewApprovalBar(d.Host),
		Claims:    rooms.NewClaimBar(d.Host),
		Advice:    kit.NewAdviceBar(),
		List:      messages.NewList(),
		hint:      kit.Paragraph("", theme.SizeNameText, kit.ColorMuted, false),
		Closed:    rooms.NewReadOnlyBar(d.Actions()),
		Playing:   voice.NewPlayerBar(),
	}
	c.List.ReadPicturesFrom(l.Calls, thumbnails, c.IsWatched)
	c.hint.Wrapping = fyne.TextWrapOff
	c.Invite = kit.NewButton(kit.Tr(phrase.Invite), nil, func() { c.Header.OnInvite() })
	c.Invite.Importance = widget.HighImportance
	c.Invite.Hide()
	c.empty = container.NewCenter(kit.Column(4, c.hint, container.NewCenter(c.Invite)))
	c.buildNavButtons()
	c.Back = kit.NewIconButton(kit.Tr(phrase.Back), theme.NavigateBackIcon(), nil)
	c.Back.Hide()

	clip := container.NewClip(c.List)
	clip.ExtendBaseWidget(clip) // otherwise it loses a size set before its first size query
	middle := container.NewStack(clip, c.empty, c.corner, e.Overlay())
	c.Pins, c.List.Several = messages.NewPinBar(), messages.NewMultiSelect(c.List)
	c.titled = container.NewBorder(nil, nil, kit.Padded(0, 0, 6, -6, container.NewCenter(c.Back)), nil, c.Header.Root)
	c.head = container.NewStack(kit.NewBackground(theme.ColorNameHeaderBackground, 0),
		container.NewBorder(nil, widget.NewSeparator(), nil, nil, container.NewStack(c.titled, c.List.Several.Root)))
	input := kit.Padded(9, 9, kit.PadEdge, kit.PadEdge, container.NewStack(c.Editor.Root, c.Closed.Root))
	bottom := container.NewStack(kit.NewBackground(theme.ColorNameHeaderBackground, 0),
		container.NewBorder(widget.NewSeparator(), nil, nil, nil, input))
	c.Internet = c.NewInternetQuestion(0)
	bars := newBars(func() { kit.Relayout(c.Root) }, c.Claims.Root, c.Door.Root, c.Cards.Bar.Root,
		c.Internet.Root, c.Waiting.Root, c.Playing.Root, c.Pins.Root, c.Advice.Root)
	bars.trouble = c.Waiting.Root
	top := kit.Column(0, c.head, bars.root, c.Search.InRoom.Root)
	c.Root = container.New(bars, top, middle, bottom)
	c.List.Bars = func() float32 { return top.Size().Height - c.head.Size().Height }
	c.List.Covered = func() bool { return c.Win.Canvas().Overlays().Top() != nil }
	c.connect()
	return c
}

// connect wires up the callbacks between the view's parts.
func (c *View) connect() {
	resize := func() {
		kit.Relayout(c.Root)
		c.Notice.Reposition()
	}
	c.Notice.Over, c.Notice.Advice = c.List, c.Advice
	c.Advice.OnSize = func() {
		resize()
		if c.Win.Canvas().Focused() == c.Advice.Close {
			c.OnDone()
		}
	}
	c.Editor.OnResize = resize
	c.Search.InRoom.OnSize = resize
	c.Door.OnResize = resize
	c.Internet.OnAnswer = func(err error) {
		sheets.Fail(c.Notice, err)
		c.OnDone()
	}
	c.Editor.OnSent = c.sent
	c.Playing.OnDone = func() { c.OnDone() }
	c.Editor.Field.OnCopy = c.List.Copy
	c.Editor.Field.OnPage = c.Paging
	c.Editor.Field.OnTyped = func() { c.session.Typing(c.shown.Room) }
	c.Pins.OnGo = c.GoTo
	c.Pins.OnUnpin = c.askUnpin
	c.Pins.IsMe = func(p chat.Person) bool { return p.Name == c.shown.View.Username && p.Tag == "" } // namesakes of the user have a tag
	c.Search.OnHit = c.GoTo
	c.dialogs.OnMessage = c.GoTo
	c.buildMultiSelect()
	c.List.Cards = c.Cards
	c.Cards.OnRedraw = c.List.Redraw
	c.Cards.OnOpened = c.sent
	c.Editor.Cards.OnTapped = c.cardsMenu

	c.List.OnOlder = c.session.LoadOlder
	c.List.OnNewer = c.session.LoadNewer
	c.List.OnEnd = c.toEnd
	c.List.OnHome = func() { c.session.GoToPage(chat.PageQuery{After: chat.BeforeAll}) }
	c.List.OnSeek = c.session.Seek
	c.List.OnStuck = c.SetAtEnd
	c.List.OnView = c.viewed
	c.List.OnMenu = c.MessageMenu
	c.List.OnQuote = c.GoTo
	c.List.OnReact = c.Editor.React
	c.List.OnFile = func(id string) {
		switch m := c.shown.Message(id); {
		case m == nil:
			c.OnPlaceholder(id)
		case m.File != nil:
			c.Downloads.OpenFile(m)
		}
	}
	c.List.OnLink = c.OpenLink
	c.List.OnNamedLink = c.askLink
	c.List.OnDay = c.AskDay
	c.List.MayAnswer = func(id string) bool {
		m := c.shown.Message(id)
		return m != nil && c.MayAnswer(m)
	}
	c.List.OnReplies = c.showReplies
	c.List.OnReply = func(id string) { c.reply(c.shown.Message(id)) }
	c.List.OnAllReactions = func(id string, at fyne.Position) {
		c.menuAt = at
		c.AskReaction(id)
	}
	c.List.OnCode = func(code string) {
		c.App.Clipboard().SetContent(code)
		c.Notice.InfoBriefly(kit.Tr(phrase.Copied), "", c.Calls.Post)
	}
	c.List.OnFocus = func() { c.Win.Canvas().Focus(c.List) }
}

// ShowPlayback updates the messages and the bar after a playback has changed.
func (c *View) ShowPlayback() {
	if c.Playing.Set(c.List.Player, c.shown) {
		kit.Relayout(c.Root)
		c.Notice.Reposition()
	}
	c.List.ShowPlayback()
}

// IsWatched reports whether the window is in front, and nothing covers the messages.
func (c *View) IsWatched() bool { return !c.away && c.InSight() }

// SetFront records whether the window is visible and focused. GIFs play only while it is.
func (c *View) SetFront(front bool) {
	c.away = !front
	c.List.Animate()
	c.Downloads.SetFront(front)
	c.Cards.Redraw()
}

// Caption returns the draft to send files with, and a function to call once they are on their way. The
// composer's text becomes the caption, and that function clears it.
func (c *View) Caption() (d chat.Draft, sent func()) {
	c.Editor.Previews.Flush() // the files must not overtake a message that waits for its link preview
	was := c.Editor.Draft()
	d = chat.Draft{Room: c.shown.Room, Username: c.shown.View.Username}
	if !was.Reply.Edits {
		d.Text, d.ReplyTo = was.Text, was.Reply.ID
	}
	return d, func() {
		if c.shown.Room != d.Room {
			if kept := c.Editor.Drafts[d.Room]; !was.Reply.Edits && !kept.Reply.Edits && kept.Text == was.Text {
				delete(c.Editor.Drafts, d.Room)
				c.Editor.OnOtherDraft()
				c.Editor.OnChange()
			}
			return
		}
		if !was.Reply.Edits && c.Editor.Field.Text == was.Text {
			c.Editor.Field.SetText("")
			c.Editor.SetReply(rowview.Quote{})
		}
		c.session.NoteAnswer()
		if !c.shown.Skipped {
			c.session.GoToNewest()
		}
	}
}

// ShowHint updates the placeholder text that an empty room shows.
func (c *View) ShowHint(r *chat.Room, empty bool) {
	text, invite := "", false
	switch {
	case !empty, !roomtext.MayWrite(r): // a read-only room has its explanation in place of the composer
	case r.Kind == chat.Notes:
		text = kit.Tr(phrase.NotesHint)
	case r.Members+r.Phones <= 1 && !r.Private():
		text, invite = kit.Tr(phrase.Alone), roomtext.MayInvite(r)
	default:
		text = kit.Tr(phrase.NoMessages)
	}
	if kit.SetParagraph(c.hint, text) || invite != c.Invite.Visible() {
		kit.SetVisible(c.Invite, invite)
		c.empty.Refresh()
	}
}

// AllowWriting shows the composer if the user may post in r, and whyNot otherwise. It reports whether the
// composer was just re-enabled.
func (c *View) AllowWriting(r *chat.Room, whyNot string) (again bool) {
	may := roomtext.MayWrite(r)
	if offered := c.Cards.Offered(r); offered != c.Editor.Cards.Visible() {
		kit.SetVisible(c.Editor.Cards, offered)
		c.Editor.Root.Refresh()
	}
	if c.Closed.Set(r, whyNot) {
		kit.SetVisible(c.Editor.Root, may)
		kit.Relayout(c.Root)
	}
	again = may && c.Editor.Field.Disabled()
	switch {
	case again:
		c.Editor.Field.Enable()
	case !may && !c.Editor.Field.Disabled():
		c.Editor.Field.Disable()
	}
	return again
}

// sent scrolls to the message that the user just sent, unless the user has jumped past unread messages.
func (c *View) sent() {
	if c.IsStandIn() {
		return
	}
	c.session.NoteAnswer()
	if !c.shown.Skipped {
		c.ToNewest()
		return
	}
	c.OnDone()
	if !c.List.Stuck {
		c.Notice.InfoBriefly(kit.Tr(phrase.SentBelow), "", c.Calls.Post)
	}
}

// ToNewest scrolls to the end of the room, which marks everything as read.
func (c *View) ToNewest() {
	c.OnDone()
	c.toEnd()
}

func (c *View) toEnd() {
	if c.shown.Newer || c.shown.Skipped || c.shown.Opening {
		c.session.GoToNewest()
		return
	}
	c.List.PinToEnd()
}

// GoTo scrolls to a message of the open room.
func (c *View) GoTo(id string) {
	c.session.GoToMessage(c.shown.Room, id)
}

// OpenLink opens a URL in the browser. Invite and mailbox links go to OnInvite instead.
func (c *View) OpenLink(link string) {
	if rowview.IsInvite(link) || strings.HasPrefix(link, messages.MailboxScheme) {
		c.OnInvite(link)
		return
	}
	to, err := weblink.ToOpen(link)
	if err == nil {
		err = c.App.OpenURL(to)
	}
	if err != nil {
		c.Notice.Warn(kit.Tr(phrase.LinkFailed), link)
	}
}

// askLink shows the real URL of a named link, and opens it after confirmation.
func (c *View) askLink(link string) {
	host, whole := messages.Address(link)
	var s *kit.Sheet
	body := kit.Column(0, kit.Paragraph(host, theme.SizeNameText, theme.ColorNameForeground, true), kit.Mono(whole))
	s = kit.NewSheet(c.Win, kit.Tr(phrase.AskOpenLink), kit.Tr(phrase.Cancel), kit.Tr(phrase.OpenTheLink), body, func() {
		s.Hide()
		c.OpenLink(link)
	})
	s.Show()
}

// MayAnswer reports whether the user can reply to m.
func (c *View) MayAnswer(m *chat.Message) bool {
	room, _ := c.shown.OpenedRoom()
	return rowview.MayAnswer(m) && roomtext.MayWrite(&room)
}

// AskDay opens a calendar at the month of day (YYYY-MM-DD), and scrolls to the first message on or after the
// chosen date.
func (c *View) AskDay(day string) {
	at, err := time.ParseInLocation(time.DateOnly, day, zone.Here())
	if err != nil {
		at = c.session.Now()
	}
	c.ChooseDay(kit.Tr(phrase.GoToDay), at, func(t time.Time) { c.session.GoToPage(chat.PageQuery{At: t}) })
}
