// Package conversation puts the open room together: the header, the list of messages, the editor and the
// menu of a message. It tells the session which messages are in view. It does not know the list of rooms,
// the other pages or the settings.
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
	"tertulia/ui/internal/cards"
	"tertulia/ui/internal/composer"
	"tertulia/ui/internal/files"
	"tertulia/ui/internal/finder"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/messages"
	"tertulia/ui/internal/pictures"
	"tertulia/ui/internal/rooms"
	"tertulia/ui/internal/sheets"
)

// View is the open room: its header, its messages and the editor.
type View struct {
	*sheets.Host
	ways
	Editor    *composer.Editor
	Search    *finder.Search
	Downloads *files.Downloads
	Cards     *cards.Desk
	session   *present.Session
	shown     *present.Snapshot // the snapshot in the window
	dialogs   *messages.Dialogs

	InSight  func() bool       // reports whether nothing covers the messages
	OnChange func()            // other messages are in view
	OnJump   func()            // the list has gone where the snapshot says
	OnDone   func()            // the cursor can go back to its usual place
	OnInvite func(link string) // an invite or a mailbox link in a message was clicked

	Header  *rooms.Header
	titled  *fyne.Container // header and back
	head    *fyne.Container // that, or the bar of the selected messages
	Pins    *messages.PinBar
	Waiting *kit.Strip
	Door    *rooms.Door
	Advice  *kit.AdviceBar
	List    *messages.List
	hint    *widget.RichText // in place of messages where there are none
	Invite  *kit.Button      // below the hint, where the person is alone
	empty   *fyne.Container  // both
	Closed  *rooms.Closed    // in place of the editor where nobody can write
	Back    *kit.Button      // in a narrow window, the way to the rooms
	Root    *fyne.Container  // all of these

	menuAt  fyne.Position // where the menu of a message was last
	Listed  string        // the room whose messages are in list: a moment later than in shown
	away    bool          // the window is hidden, or has not the focus
	deleted int           // messages among those shown
}

// New lays out the open room of shown around its parts. Its callbacks are yet to be set.
func New(l *present.Session, shown *present.Snapshot, e *composer.Editor, s *finder.Search, files *files.Downloads, d *messages.Dialogs, desk *cards.Desk, thumbnails pictures.PictureNode) *View {
	c := &View{
		Host: d.Host, Editor: e, Search: s, Downloads: files, Cards: desk, session: l, shown: shown, dialogs: d,
		Header: rooms.NewHeader(), Waiting: kit.NewStrip(), Door: rooms.NewDoor(), Advice: kit.NewAdviceBar(), List: messages.NewList(),
		hint: kit.Paragraph("", theme.SizeNameText, kit.ColorMuted, false), Closed: rooms.NewClosed(),
	}
	c.List.ReadPicturesFrom(l.Calls, thumbnails, func() bool { return !c.away && c.InSight() })
	c.hint.Wrapping = fyne.TextWrapOff
	c.Invite = kit.NewButton(kit.Tr(phrase.Invite), nil, func() { c.Header.OnInvite() })
	c.Invite.Importance = widget.HighImportance
	c.Invite.Hide()
	c.empty = container.NewCenter(kit.Column(4, c.hint, container.NewCenter(c.Invite)))
	c.buildWays()
	c.Back = kit.NewIconButton(kit.Tr(phrase.Back), theme.NavigateBackIcon(), nil)
	c.Back.Hide()

	clip := container.NewClip(c.List)
	clip.ExtendBaseWidget(clip) // or it forgets a size it is given before it is asked for one
	middle := container.NewStack(clip, c.empty, c.corner, e.Overlay())
	c.Pins, c.List.Several = messages.NewPinBar(), messages.NewSeveral(c.List)
	c.titled = container.NewBorder(nil, nil, kit.Padded(0, 0, 6, -6, container.NewCenter(c.Back)), nil, c.Header.Root)
	c.head = container.NewStack(kit.NewGround(theme.ColorNameHeaderBackground, 0),
		container.NewBorder(nil, widget.NewSeparator(), nil, nil, container.NewStack(c.titled, c.List.Several.Root)))
	bottom := container.NewStack(kit.NewGround(theme.ColorNameHeaderBackground, 0),
		container.NewBorder(widget.NewSeparator(), nil, nil, nil, kit.Padded(9, 9, kit.PadEdge, kit.PadEdge, container.NewStack(c.Editor.Root, c.Closed.Root))))
	top := kit.Column(0, c.head, c.Cards.Bar.Root, c.Pins.Root, c.Waiting.Root, c.Door.Root, c.Advice.Root, c.Search.InRoom.Root)
	c.Root = container.New(kit.Frame{}, top, middle, bottom)
	c.List.Bars = func() float32 { return top.Size().Height - c.head.Size().Height }
	c.List.Covered = func() bool { return c.Win.Canvas().Overlays().Top() != nil }
	c.connect()
	return c
}

// connect says what the parts do among each other.
func (c *View) connect() {
	resize := func() {
		kit.Relayout(c.Root)
		c.Notice.Follow()
	}
	c.Notice.Over, c.Notice.Advice = c.List, c.Advice
	c.Advice.OnSize = func() {
		if resize(); c.Win.Canvas().Focused() == c.Advice.Close {
			c.OnDone()
		}
	}
	c.Editor.OnResize, c.Search.InRoom.OnSize, c.Door.OnResize = resize, resize, resize
	c.Editor.OnSent = c.sent
	c.Editor.Field.OnCopy, c.Editor.Field.OnPage = c.List.Copy, c.Paging
	c.Editor.Field.OnTyped = func() { c.session.Typing(c.shown.Room) }
	c.Pins.OnGo, c.Pins.OnUnpin = c.GoTo, c.askUnpin
	c.Search.OnHit, c.dialogs.OnMessage = c.GoTo, c.GoTo
	c.buildSeveral()
	c.List.Cards, c.Cards.OnRedraw, c.Cards.OnOpened = c.Cards, c.List.Redraw, c.sent
	c.Editor.Cards.OnTapped = c.cardsMenu

	c.List.OnOlder, c.List.OnNewer, c.List.OnEnd = c.session.LoadOlder, c.session.LoadNewer, c.toEnd
	c.List.OnHome = func() { c.session.GoToPage(chat.PageQuery{After: chat.BeforeAll}) }
	c.List.OnSeek = func(n uint64) {
		if room, ok := c.shown.OpenedRoom(); ok && room.Total > 0 && room.FinalIndex > room.Total { // corrections and reactions have an index, too
			n = uint64(float64(n) * float64(room.FinalIndex) / float64(room.Total))
		}
		c.session.GoToPage(chat.PageQuery{After: present.FinalPosition(n)})
	}
	c.List.OnStuck, c.List.OnView = c.Stuck, c.viewed
	c.List.OnMenu, c.List.OnQuote, c.List.OnReact = c.MessageMenu, c.GoTo, c.Editor.React
	c.List.OnFile = func(id string) {
		if m := c.shown.Message(id); m != nil && m.File != nil {
			c.Downloads.OpenFile(m)
		}
	}
	c.List.OnLink, c.List.OnNamedLink, c.List.OnDay = c.OpenLink, c.askLink, c.AskDay
	c.List.MayAnswer = func(id string) bool {
		m := c.shown.Message(id)
		return m != nil && c.MayAnswer(m)
	}
	c.List.OnReply = func(id string) { c.reply(c.shown.Message(id)) }
	c.List.OnAllReactions = func(id string, at fyne.Position) {
		c.menuAt = at
		c.AskReaction(id)
	}
	c.List.OnCode = func(code string) {
		c.App.Clipboard().SetContent(code)
		c.Notice.Tell(kit.Tr(phrase.Copied), "", c.Calls.Post)
	}
	c.List.OnFocus = func() { c.Win.Canvas().Focus(c.List) }
}

// SetFront says whether the window is shown and has the focus. Only then do GIFs move.
func (c *View) SetFront(front bool) {
	c.away = !front
	c.List.Animate()
	c.Downloads.SetFront(front)
	c.Cards.Redraw()
}

// Caption returns the message that files are sent with, and a function to call for each file that is sent.
// The text that is being written becomes the caption, and stays if nothing is sent.
func (c *View) Caption() (d chat.Draft, sent func()) {
	was := c.Editor.Draft()
	d = chat.Draft{Room: c.shown.Room, Username: c.shown.View.Username}
	if !was.Reply.Edits {
		d.Text, d.ReplyTo = was.Text, was.Reply.ID
	}
	return d, func() {
		if c.shown.Room != d.Room {
			return
		}
		if !was.Reply.Edits && c.Editor.Field.Text == was.Text {
			c.Editor.Field.SetText("")
			c.Editor.Answer(present.Quote{})
		}
		if c.session.NoteAnswer(); !c.shown.Skipped {
			c.session.GoToNewest()
		}
	}
}

// ShowHint says in place of messages why there are none.
func (c *View) ShowHint(r *chat.Room, empty bool) {
	text, invite := "", false
	switch {
	case !empty, !present.MayWrite(r): // the text in place of the composer says why
	case r.Kind == chat.Notes:
		text = kit.Tr(phrase.NotesHint)
	case r.Members+r.Phones <= 1 && !r.Private():
		text, invite = kit.Tr(phrase.Alone), present.MayInvite(r)
	default:
		text = kit.Tr(phrase.NoMessages)
	}
	if kit.SetParagraph(c.hint, text) || invite != c.Invite.Visible() {
		kit.SetVisible(c.Invite, invite)
		c.empty.Refresh()
	}
}

// AllowWriting has the composer there where one may write. It reports whether one may
// again.
func (c *View) AllowWriting(r *chat.Room, whyNot string) (again bool) {
	may := present.MayWrite(r)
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

// sent shows the message that the person has sent. After a jump past unread messages the list stays where it is.
func (c *View) sent() {
	c.session.NoteAnswer()
	if !c.shown.Skipped {
		c.ToNewest()
		return
	}
	if c.OnDone(); !c.List.Stuck {
		c.Notice.Tell(kit.Tr(phrase.SentBelow), "", c.Calls.Post)
	}
}

// ToNewest goes to the end of the room, where all counts as read.
func (c *View) ToNewest() {
	c.OnDone()
	c.toEnd()
}

func (c *View) toEnd() {
	if c.shown.Newer || c.shown.Skipped {
		c.session.GoToNewest()
		return
	}
	c.List.Follow()
}

// GoTo shows a message of the open room where it stands.
func (c *View) GoTo(id string) {
	c.session.GoToMessage(c.shown.Room, id)
}

// OpenLink opens an address in the browser; an invite or a mailbox link asks whether to use it.
func (c *View) OpenLink(link string) {
	if present.IsInvite(link) || strings.HasPrefix(link, messages.MailboxScheme) {
		c.OnInvite(link)
		return
	}
	to, err := weblink.ForBrowser(link)
	if err == nil {
		err = c.App.OpenURL(to)
	}
	if err != nil {
		c.Notice.Warn(kit.Tr(phrase.LinkFailed), link)
	}
}

// askLink shows where a named link leads, and opens it if the person wants that.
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

// MayAnswer reports whether the person can answer m.
func (c *View) MayAnswer(m *chat.Message) bool {
	room, _ := c.shown.OpenedRoom()
	return present.CanRead(m) && present.MayWrite(&room)
}

// AskDay asks for a day, beginning with the month of one as DayOf writes it,
// and goes to the first message of it or later.
func (c *View) AskDay(day string) {
	at, err := time.ParseInLocation(time.DateOnly, day, zone.Here())
	if err != nil {
		at = c.session.Now()
	}
	c.ChooseDay(kit.Tr(phrase.GoToDay), at, func(t time.Time) { c.session.GoToPage(chat.PageQuery{At: t}) })
}
