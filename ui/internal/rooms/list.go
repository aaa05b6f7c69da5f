// Package rooms provides the room list, the header and bars of the open room, and the dialogs that create,
// configure and leave a room. It depends on neither the message list nor the editor.
package rooms

import (
	"cmp"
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
	"tertulia/internal/view/present"
	"tertulia/internal/view/roomtext"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/network"
)

// List is the sidebar with the rooms and the network status line.
type List struct {
	OnOpen   func(room string) // receives the room ID
	OnNew    func()
	OnJoin   func()
	OnNearby func()
	OnNotes  func()
	OnMenu   func(room chat.Room, at fyne.Position)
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
	Folders *Folders
	Network *network.StatusLine
	empty   *fyne.Container
	none    *widget.RichText  // says why the list is empty
	body    *fyne.Container   // shows either the rooms or search results
	results fyne.CanvasObject // results of the in-room search; may be nil

	Rooms      []chat.Room // in display order, without the "Archived" row
	all        []chat.Room
	archive    archiveRow
	steady     steadyRows
	unreadOnly bool
	first      int               // index in List of the first room
	opened     string            // the room that the session has open
	lifted     string            // see Lift
	open       string            // the room highlighted as open
	drafts     map[string]string // draft text by room ID, except for the open room
}

// NewList returns an empty list. later must run a function on the toolkit's goroutine after a delay.
func NewList(later func(time.Duration, func())) *List {
	l := &List{
		Network:  network.NewStatusLine(),
		Search:   kit.NewPicker(kit.Tr(phrase.SwitchHint), 4),
		Recorded: func() []string { return nil },
	}
	l.steady = steadyRows{later: later, reorder: func() {
		marked, _ := l.Marked()
		l.arrange(cmp.Or(marked.ID, l.open))
	}}
	l.Folders = newFolders(func() {
		l.archive.inside = false
		l.arrange(l.open)
		l.Root.Refresh() // the tabs may have appeared or gone
	})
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
	join := kit.NewButton(kit.Tr(phrase.Join), theme.LoginIcon(), func() { l.OnJoin() })
	nearby := kit.NewButton(kit.Tr(phrase.NearbyButton), kit.NetworkIcon, func() { l.OnNearby() })
	title := kit.ParagraphNoWrap(kit.Tr(phrase.Rooms), theme.SizeNameSubHeadingText, theme.ColorNameForeground, true)
	titleRow := container.NewHBox(title, layout.NewSpacer(),
		container.NewCenter(notes), container.NewCenter(settings), container.NewCenter(create))
	top := kit.Padded(9, 9, kit.PadEdge-8, 8, titleRow)
	joinRow := container.NewGridWithColumns(2, join, nearby)
	bottom := kit.Column(0, kit.Padded(6, 6, kit.PadEdge-4, kit.PadEdge-4, joinRow), l.Network.Root)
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
	searchRow := container.NewBorder(nil, nil, nil, l.Unread, field)
	top = kit.Column(0, top, kit.Padded(0, 8, kit.PadEdge-4, 8, searchRow), l.Folders.Root)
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
	isJustLifted := l.opened != s.Room && l.lifted == s.Room
	switch {
	case l.opened == s.Room:
	case l.drafts[s.Room] != "":
		l.lifted = s.Room
	case l.lifted != s.Room:
		l.lifted = ""
	}
	l.opened = s.Room
	if l.open == open && maps.Equal(l.drafts, drafts) && slices.EqualFunc(l.all, v.Rooms, roomtext.SameRoom) {
		return
	}
	marked, _ := l.Marked() // preserve the keyboard highlight
	if l.open != open {
		marked.ID = open
	}
	isNewRoom := open != "" && !roomtext.HasRoom(l.all, open)
	if isNewRoom {
		l.Folders.selected = ""
	}
	userHasMovedRoom := isNewRoom || isJustLifted || !isFiledAlike(l.all, v.Rooms)
	mayReorder := userHasMovedRoom || len(l.Rooms) == 0
	shown := l.Rooms
	l.all = v.Rooms
	l.open = open
	l.drafts = drafts
	l.sort()
	if !mayReorder {
		l.Rooms = l.steady.keep(shown, l.Rooms, l.all)
	}
	l.draw(marked.ID)
}

// Lift keeps a room at the top of the list while it is open, even if it has no messages. Rooms that are
// merely chosen in the list are not lifted, so that the list does not reorder under the pointer or keyboard.
func (l *List) Lift(room string) { l.lifted = room }

// arrange sorts and displays the rooms, with the keyboard highlight on the room marked.
func (l *List) arrange(marked string) {
	l.sort()
	l.draw(marked)
}

// sort chooses the rooms to list, and their order.
func (l *List) sort() {
	listed, archived := present.Arrange(l.all, append(slices.Collect(maps.Keys(l.drafts)), l.lifted)...)
	l.archive.names, l.archive.unread = present.ArchiveLine(archived)
	l.archive.inside = l.archive.inside && len(archived) > 0
	l.Rooms, l.first = listed, min(len(archived), 1)
	if l.archive.inside {
		l.Rooms = archived
	}
	if l.unreadOnly { // the open room stays, because reading it would otherwise remove it under the pointer
		l.Rooms = slices.DeleteFunc(slices.Concat(listed, archived), func(r chat.Room) bool {
			return !present.IsUnread(&r) && r.ID != l.open
		})
		l.first = 0
	}
	if l.Folders.selected != "" {
		if !l.unreadOnly {
			l.Rooms = slices.Concat(listed, archived)
		}
		l.Rooms = slices.DeleteFunc(l.Rooms, func(r chat.Room) bool { return l.Folders.hides(r.ID) })
		l.first = 0
	}
}

func (l *List) draw(marked string) {
	why := ""
	switch {
	case l.unreadOnly:
		why = phrase.NothingUnread
	case l.Folders.selected != "":
		why = phrase.FolderEmpty
	case len(l.all) == 0:
		why = phrase.NoRoomsYet
	}
	isEmpty := why != "" && l.first+len(l.Rooms) == 0
	if isEmpty {
		kit.SetParagraph(l.none, kit.Tr(why))
	}
	kit.SetVisible(l.empty, isEmpty)
	l.Folders.setRooms(l.all)
	l.Folders.draw()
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
	l.unreadOnly = on
	l.archive.inside = false
	l.Unread.Importance = widget.LowImportance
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
