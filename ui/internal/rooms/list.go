// Package rooms provides the room list, the header and bars of the open room, and the dialogs that create,
// configure and leave a room. It depends on neither the message list nor the editor.
package rooms

import (
	"maps"
	"slices"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/layout"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/locale/zone"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/network"
	"tertulia/ui/internal/pictures"
)

// List is the sidebar with the rooms and the network status line.
type List struct {
	OnOpen  func(room string) // receives the room ID
	OnNew   func()
	OnJoin  func()
	OnNotes func()
	OnMenu  func(room chat.Room, at fyne.Position)
	// OnSettings is called when the settings button is pressed.
	OnSettings func()
	// OnAgain is called, before OnOpen, when the user chooses the room that is already open.
	OnAgain func(chat.Room)
	// Recorded returns the IDs of the rooms with an unsent recording, which counts as a draft.
	Recorded func() []string

	Root    *fyne.Container
	Search  *kit.Picker
	List    *kit.Choices
	Unread  *kit.Button // turns the filter for unread rooms on and off
	Network *network.StatusLine
	empty   *fyne.Container
	none    *widget.RichText  // says why the list is empty
	body    *fyne.Container   // shows either the rooms or search results
	results fyne.CanvasObject // results of the in-room search; may be nil

	Rooms      []chat.Room // in display order, without the "Archived" row
	all        []chat.Room
	archive    archiveRow
	unreadOnly bool
	first      int               // index in List of the first room
	opened     string            // the room that the session has open
	lifted     string            // see Lift
	open       string            // the room highlighted as open
	drafts     map[string]string // draft text by room ID, except for the open room
}

// NewList returns an empty list.
func NewList() *List {
	l := &List{Network: network.NewStatusLine(), Search: kit.NewPicker(kit.Tr(phrase.SwitchHint), 4), Recorded: func() []string { return nil }}
	l.List = kit.NewChoices(
		func() int { return l.first + len(l.Rooms) },
		func() fyne.CanvasObject { return NewRoomCell(l) },
		func(i widget.ListItemID, o fyne.CanvasObject) {
			if i < l.first {
				o.(*RoomCell).setArchive(l.archive)
				return
			}
			r := l.Rooms[i-l.first]
			o.(*RoomCell).set(r, r.ID == l.open, l.drafts[r.ID])
		},
	)
	l.List.OnChoose = func(i int) {
		if i < l.first {
			l.ShowArchived(!l.archive.inside)
			return
		}
		l.choose(l.Rooms[i-l.first])
	}
	l.List.Begin = func() int { return max(l.index(l.open), 0) }
	create := kit.NewIconButton(kit.Tr(phrase.NewRoom), theme.ContentAddIcon(), func() { l.OnNew() })
	notes := kit.NewIconButton(kit.Tr(phrase.Notes), kit.NotesIcon, func() { l.OnNotes() })
	settings := kit.NewIconButton(kit.Tr(phrase.Settings), theme.SettingsIcon(), func() { l.OnSettings() })
	join := kit.NewButton(kit.Tr(phrase.JoinRoom), theme.LoginIcon(), func() { l.OnJoin() })
	title := kit.ParagraphNoWrap(kit.Tr(phrase.Rooms), theme.SizeNameSubHeadingText, theme.ColorNameForeground, true)
	top := kit.Padded(9, 9, kit.PadEdge-8, 8, container.NewHBox(title, layout.NewSpacer(), container.NewCenter(notes), container.NewCenter(settings), container.NewCenter(create)))
	bottom := kit.Column(0, kit.Padded(6, 6, kit.PadEdge-4, kit.PadEdge-4, join), l.Network.Root)
	l.none = kit.Paragraph(kit.Tr(phrase.NoRoomsYet), theme.SizeNameText, kit.ColorMuted, false)
	l.empty = container.NewVBox(kit.Padded(0, 0, kit.PadEdge-8, 8, l.none))
	l.Unread = kit.NewIconButton(kit.Tr(phrase.OnlyUnread), filterIcon, func() { l.ShowUnreadOnly(!l.unreadOnly) })
	rooms := container.NewStack(l.empty, l.List, kit.NewWheel(&l.List.List))
	p := l.Search
	p.Root = container.NewBorder(p.None, nil, nil, nil, p.Box)
	field := container.NewBorder(nil, nil, nil, p.Shut, p.Entry)
	l.body = container.NewStack(rooms, container.NewStack(), p.Root)
	p.OnSize = func() {
		searching := p.Entry.Text != ""
		l.UpdateBody()
		if p.Shut.Visible() != searching {
			kit.SetVisible(p.Shut, searching)
			kit.Relayout(field)
		}
	}
	p.OnSize()
	top = kit.Column(0, top, kit.Padded(0, 8, kit.PadEdge-4, 8, container.NewBorder(nil, nil, nil, l.Unread, field)))
	l.Root = container.NewStack(kit.NewBackground(kit.ColorSidebar, 0),
		container.NewBorder(nil, nil, nil, widget.NewSeparator(),
			container.NewBorder(top, bottom, nil, nil, kit.Padded(0, 0, 6, 6, l.body))))
	return l
}

// SetResults installs the view with the results of the in-room search.
func (l *List) SetResults(results fyne.CanvasObject) {
	l.results = results
	l.body.Objects[1].(*fyne.Container).Add(results)
}

// UpdateBody chooses what the sidebar shows: the global search results if there is a query, else the in-room
// results if they are visible, else the rooms.
func (l *List) UpdateBody() {
	front := 0
	switch {
	case l.Search.Entry.Text != "":
		front = 2
	case l.results != nil && l.results.Visible():
		front = 1
	}
	for i, o := range l.body.Objects {
		kit.SetVisible(o, i == front)
	}
	kit.Relayout(l.body)
	kit.Relayout(l.body.Objects[1].(*fyne.Container))
}

// Set shows the rooms of a snapshot, highlighting the open room and previewing the drafts of the others. It adds
// the unsent recordings to drafts.
func (l *List) Set(s *present.Snapshot, open string, drafts map[string]string) {
	if l.Network.Set(s) {
		l.Root.Refresh()
	}
	for _, room := range l.Recorded() {
		if room != s.Room {
			drafts[room] = kit.Tr(phrase.VoiceMessage)
		}
	}
	v := &s.View
	switch {
	case l.opened == s.Room:
	case l.drafts[s.Room] != "":
		l.lifted = s.Room
	case l.lifted != s.Room:
		l.lifted = ""
	}
	l.opened = s.Room
	if l.open == open && maps.Equal(l.drafts, drafts) && slices.EqualFunc(l.all, v.Rooms, present.SameRoom) {
		return
	}
	marked, _ := l.Marked() // preserve the keyboard highlight
	if l.open != open {
		marked.ID = open
	}
	l.all, l.open, l.drafts = v.Rooms, open, drafts
	l.arrange(marked.ID)
}

// Lift keeps a room at the top of the list while it is open, even if it has no messages. Rooms that are
// merely chosen in the list are not lifted, so that the list does not reorder under the pointer or keyboard.
func (l *List) Lift(room string) { l.lifted = room }

// arrange sorts and displays the rooms, with the keyboard highlight on the room marked.
func (l *List) arrange(marked string) {
	listed, archived := present.Arrange(l.all, append(slices.Collect(maps.Keys(l.drafts)), l.lifted)...)
	l.archive.names, l.archive.unread = present.ArchiveLine(archived)
	l.archive.inside = l.archive.inside && len(archived) > 0
	if l.Rooms, l.first = listed, min(len(archived), 1); l.archive.inside {
		l.Rooms = archived
	}
	why := phrase.NoRoomsYet
	if l.unreadOnly { // the open room stays, because reading it would otherwise remove it under the pointer
		l.Rooms = slices.DeleteFunc(slices.Concat(listed, archived), func(r chat.Room) bool { return !present.IsUnread(&r) && r.ID != l.open })
		l.first, why = 0, phrase.NothingUnread
	}
	kit.SetParagraph(l.none, kit.Tr(why))
	kit.SetVisible(l.empty, l.first+len(l.Rooms) == 0 && (l.unreadOnly || len(l.all) == 0))
	l.List.Refresh()
	if i := l.index(marked); i >= 0 {
		l.List.Highlight(i)
	}
}

// ShowUnreadOnly turns the filter for unread rooms on or off, and reports whether that changed it.
func (l *List) ShowUnreadOnly(on bool) bool {
	if l.unreadOnly == on {
		return false
	}
	l.unreadOnly, l.archive.inside, l.Unread.Importance = on, false, widget.LowImportance
	if on {
		l.Unread.Importance = widget.HighImportance
	}
	l.Unread.Refresh()
	l.arrange(l.open)
	return true
}

// ShowArchived switches between the archived and the normal rooms, and reports whether the view changed. The normal
// rooms are shown without the filter.
func (l *List) ShowArchived(on bool) bool {
	was := l.archive.inside
	if was == on {
		return l.ShowUnreadOnly(false)
	}
	l.archive.inside = on
	l.arrange("")
	l.List.Highlight(0)
	return l.archive.inside != was
}

// Marked returns the room with the keyboard highlight. ok is false unless the list is focused.
func (l *List) Marked() (room chat.Room, ok bool) {
	if i := l.List.Marked - l.first; l.List.Focused && i >= 0 && i < len(l.Rooms) {
		return l.Rooms[i], true
	}
	return room, false
}

func (l *List) choose(room chat.Room) {
	if room.ID == l.opened {
		l.OnAgain(room)
	}
	l.OnOpen(room.ID)
}

// index returns a room's index in List, or -1.
func (l *List) index(room string) int {
	if i := slices.IndexFunc(l.Rooms, func(r chat.Room) bool { return r.ID == room }); i >= 0 {
		return l.first + i
	}
	return -1
}

// The left and right text margins of a list cell, and the gap between its elements.
const cellLeft, cellRight, cellGap = 6 + kit.SizeAvatarRoom + 12, 8, 8

// maxDraftBytes is how much of a draft is used for its preview in the list.
const maxDraftBytes = 1024

// RoomCell is a row of the list: a room, or the "Archived" row. It must handle left clicks as well as right
// clicks, because Fyne sends both to the topmost object that handles either.
type RoomCell struct {
	kit.Paint
	list    *List
	Room    chat.Room
	archive *archiveRow // non-nil for the "Archived" row
	open    bool
	draft   string // the room's draft, while another room is open
	when    string // formatted time of the last message; depends on today's date
	faces   int    // Portraits.Redraws at the last draw
}

// NewRoomCell returns a cell of list.
func NewRoomCell(list *List) *RoomCell {
	c := &RoomCell{list: list}
	c.Min = fyne.NewSize(180, max(60, kit.TextHeight(kit.TextSizeBody)+kit.TextHeight(kit.TextSizeSmall)+16))
	c.Place = c.Draw
	c.ExtendBaseWidget(c)
	return c
}

func (c *RoomCell) set(r chat.Room, open bool, draft string) {
	when := ""
	if r.Last != nil {
		when = kit.Lang().ShortTime(zone.Local(r.Last.Time), time.Now())
	}
	if c.archive == nil && c.open == open && c.draft == draft && c.when == when && c.faces == pictures.Portraits.Redraws && c.Room.Equal(&r) {
		return
	}
	c.Room, c.open, c.draft, c.when, c.faces = r, open, draft, when, pictures.Portraits.Redraws
	c.archive = nil
	c.Refresh()
}

func (c *RoomCell) setArchive(a archiveRow) {
	if c.archive == nil || *c.archive != a {
		c.archive = &a
		c.Refresh()
	}
}

// Tapped implements fyne.Tappable.
func (c *RoomCell) Tapped(*fyne.PointEvent) {
	if c.archive != nil {
		c.list.ShowArchived(!c.archive.inside)
		return
	}
	c.list.choose(c.Room)
}

// TappedSecondary implements fyne.SecondaryTappable.
func (c *RoomCell) TappedSecondary(e *fyne.PointEvent) {
	if c.archive == nil {
		c.list.OnMenu(c.Room, e.AbsolutePosition)
	}
}

// Draw returns the objects of the cell at a size.
func (c *RoomCell) Draw(size fyne.Size) []fyne.CanvasObject {
	const left, right, gap = cellLeft, cellRight, cellGap
	if c.archive != nil {
		return c.archive.draw(size)
	}
	r, s, ground := &c.Room, &kit.Sketch{}, kit.ColorSidebar
	if c.open {
		ground = theme.ColorNameSelection
		s.Objects = append(s.Objects, kit.HighlightBackground(size))
	}
	s.Objects = append(s.Objects, kit.RoomAvatar(present.RoomAvatarKey(r), r.Name, 6, (size.Height-kit.SizeAvatarRoom)/2, kit.SizeAvatarRoom)...)
	if r.State == chat.Joined && present.OthersOnline(r) {
		s.Objects = append(s.Objects, kit.Presence(kit.ColorOnline, ground, 6+kit.SizeAvatarRoom, (size.Height+kit.SizeAvatarRoom)/2)...)
	}

	clock, name := kit.Ink{Size: kit.TextSizeTiny, Color: kit.ColorMuted}, kit.Ink{Size: kit.TextSizeBody, Color: kit.ColorText, Bold: true}
	high := name.Height()
	upper := (size.Height - high - kit.TextHeight(kit.TextSizeSmall)) / 2
	lower := upper + high
	room := size.Width - left - right - gap - s.RightAligned(c.when, clock, size.Width-right, upper+(high-clock.Height())/2)
	room -= drawDeliveryStatus(s, present.LastDelivery(kit.Lang(), r), left+room+gap/2, upper+high/2)
	muted := r.Settings.Notify == chat.NotifyNone
	if muted {
		room -= kit.SizeMark + gap
	}
	wide := s.Label(markup.VisibleLine(r.Name), name, left, upper, room)
	if muted {
		s.Add(kit.MuteMark(), left+wide+gap/2, upper+(high-kit.SizeMark)/2+1, kit.SizeMark, kit.SizeMark)
	}

	room = size.Width - left - right
	if r.Settings.Pinned {
		s.Add(mutedIcon(pinIcon), left+room-kit.SizeMark, lower+3, kit.SizeMark, kit.SizeMark)
		room -= kit.SizeMark + gap/2
	}
	if present.IsUnread(r) {
		count := "" // an empty badge is a dot
		if r.Unread > 0 {
			count = kit.Lang().Unread(r.Unread)
		}
		room -= s.Badge(count, muted, left+room, lower) + gap
	}
	if r.Mentioned { // coloured even if the room is muted
		room -= s.Badge("@", false, left+room+gap/2, lower) + gap/2
	}
	who, text, tone := present.RoomPreview(kit.Lang(), r)
	color := network.ColorOf(tone)
	x := float32(left)
	if c.draft != "" && r.Unread == 0 && present.MayWrite(r) {
		who, text, color = "", present.PlainLine(kit.Lang(), markup.Cut(c.draft, maxDraftBytes)), kit.ColorMuted
		label := s.Label(kit.Tr(phrase.Draft)+" ", kit.Ink{Size: kit.TextSizeSmall, Color: theme.ColorNameError}, x, lower+1, room)
		x, room = x+label, room-label
	}
	s.Excerpt(who, text, "", kit.Ink{Size: kit.TextSizeSmall, Color: color}, x, lower+1, room)
	return s.Objects
}

// RoomItem returns a picker item for a room. A direct chat uses the contact's title if the contact has a tag.
func RoomItem(r *chat.Room, contacts []present.Contact) kit.PickItem {
	who, text, _ := present.RoomPreview(kit.Lang(), r)
	item := kit.PickItem{Key: r.ID, Title: markup.VisibleLine(r.Name), By: who, Text: text, Who: present.RoomAvatarKey(r), Face: true}
	if i := slices.IndexFunc(contacts, func(c present.Contact) bool { return c.Direct == r.ID && c.Tag != "" }); i >= 0 {
		item.Title, item.By, item.Text = contacts[i].Title(), "", contacts[i].Known(kit.Lang())
	}
	if r.Unread > 0 {
		item.When = kit.Lang().NewMessages(r.Unread)
	}
	return item
}
