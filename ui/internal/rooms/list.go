// Package rooms shows rooms: their list, the header and the bars of the open one, and the sheets that
// make, change and leave a room. It does not know the list of messages or the editor.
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
	"tertulia/internal/markup"
	"tertulia/internal/present"
	"tertulia/internal/zone"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/network"
	"tertulia/ui/internal/pictures"
)

// List is the left side: the rooms, and the state of the network in words.
type List struct {
	OnOpen  func(room string) // id
	OnNew   func()
	OnJoin  func()
	OnNotes func()
	OnMenu  func(room chat.Room, at fyne.Position)
	// OnSettings is called for the settings of the program.
	OnSettings func()

	Root    *fyne.Container
	Search  *kit.Picker
	List    *kit.Choices
	Network *network.Line
	empty   *fyne.Container
	Rooms   []chat.Room
	open    string
	drafts  map[string]string // by room, but the open one
}

// NewList returns an empty list.
func NewList() *List {
	l := &List{Network: network.NewLine(), Search: kit.NewPicker(kit.Tr(phrase.SwitchHint), 4)}
	l.List = kit.NewChoices(
		func() int { return len(l.Rooms) },
		func() fyne.CanvasObject { return NewRoomCell(l) },
		func(i widget.ListItemID, o fyne.CanvasObject) {
			r := l.Rooms[i]
			o.(*RoomCell).set(r, r.ID == l.open, l.drafts[r.ID])
		},
	)
	l.List.OnChoose = func(i int) { l.OnOpen(l.Rooms[i].ID) }
	l.List.Begin = func() int { return max(l.index(l.open), 0) }
	create := kit.NewIconButton(kit.Tr(phrase.NewRoom), theme.ContentAddIcon(), func() { l.OnNew() })
	notes := kit.NewIconButton(kit.Tr(phrase.Notes), theme.DocumentIcon(), func() { l.OnNotes() })
	settings := kit.NewIconButton(kit.Tr(phrase.Settings), theme.SettingsIcon(), func() { l.OnSettings() })
	join := kit.NewButton(kit.Tr(phrase.JoinRoom), theme.LoginIcon(), func() { l.OnJoin() })
	title := kit.ParagraphOff(kit.Tr(phrase.Rooms), theme.SizeNameSubHeadingText, theme.ColorNameForeground, true)
	top := kit.Padded(9, 9, kit.PadEdge-8, 8, container.NewHBox(title, layout.NewSpacer(), container.NewCenter(notes), container.NewCenter(settings), container.NewCenter(create)))
	bottom := kit.Column(0, kit.Padded(6, 6, kit.PadEdge-4, kit.PadEdge-4, join), l.Network.Root)
	none := kit.Paragraph(kit.Tr(phrase.NoRoomsYet), theme.SizeNameText, kit.ColorMuted, false)
	l.empty = container.NewVBox(kit.Padded(0, 0, kit.PadEdge-8, 8, none))
	rooms := container.NewStack(l.empty, l.List, kit.NewWheel(&l.List.List))
	p := l.Search
	p.Root = container.NewBorder(p.None, nil, nil, nil, p.Box)
	field := container.NewBorder(nil, nil, nil, p.Shut, p.Entry)
	p.OnSize = func() { // the results take the place of the rooms
		searching := p.Entry.Text != ""
		kit.SetVisible(p.Root, searching)
		kit.SetVisible(rooms, !searching)
		if p.Shut.Visible() != searching {
			kit.SetVisible(p.Shut, searching)
			kit.Relayout(field)
		}
	}
	p.OnSize()
	top = kit.Column(0, top, kit.Padded(0, 8, kit.PadEdge-4, kit.PadEdge-4, field))
	l.Root = container.NewStack(kit.NewGround(kit.ColorSidebar, 0),
		container.NewBorder(nil, nil, nil, widget.NewSeparator(),
			container.NewBorder(top, bottom, nil, nil, kit.Padded(0, 0, 6, 6, container.NewStack(rooms, p.Root)))))
	return l
}

// Set shows the rooms of a snapshot, with the open one marked and the drafts of the others.
func (l *List) Set(s *present.Snapshot, open string, drafts map[string]string) {
	if l.Network.Set(s) {
		l.Root.Refresh()
	}
	v := &s.View
	if l.open == open && maps.Equal(l.drafts, drafts) && slices.EqualFunc(l.Rooms, v.Rooms, present.SameRoom) {
		return
	}
	marked := "" // where the arrow keys go on from
	switch {
	case l.open != open:
		marked = open
	case l.List.Focused && l.List.Marked < len(l.Rooms):
		marked = l.Rooms[l.List.Marked].ID
	}
	l.Rooms, l.open, l.drafts = v.Rooms, open, drafts
	kit.SetVisible(l.empty, len(l.Rooms) == 0)
	l.List.Refresh()
	if i := l.index(marked); i >= 0 {
		l.List.Highlight(i)
	}
}

// index is the place of a room in the list, -1 where it is not there.
func (l *List) index(room string) int {
	return slices.IndexFunc(l.Rooms, func(r chat.Room) bool { return r.ID == room })
}

// RoomCell is one room of the list. It takes both clicks: the toolkit gives a click
// to the topmost object that takes any, so that the list would not hear of one.
type RoomCell struct {
	kit.Paint
	list  *List
	Room  chat.Room
	open  bool
	draft string // the room's draft, while another room is open
	when  string // of the last message: it changes with the day
	faces int    // portraits.redraws when it was drawn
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
		when = kit.Lang().Moment(zone.Local(r.Last.Time), time.Now())
	}
	if c.open == open && c.draft == draft && c.when == when && c.faces == pictures.Portraits.Redraws && c.Room.Equal(&r) {
		return
	}
	c.Room, c.open, c.draft, c.when, c.faces = r, open, draft, when, pictures.Portraits.Redraws
	c.Refresh()
}

// Tapped implements fyne.Tappable.
func (c *RoomCell) Tapped(*fyne.PointEvent) { c.list.OnOpen(c.Room.ID) }

// TappedSecondary implements fyne.SecondaryTappable.
func (c *RoomCell) TappedSecondary(e *fyne.PointEvent) { c.list.OnMenu(c.Room, e.AbsolutePosition) }

// Draw returns the objects of the cell at a size.
func (c *RoomCell) Draw(size fyne.Size) []fyne.CanvasObject {
	const left, right, gap = 6 + kit.SizeAvatarRoom + 12, 8, 8
	r, s, ground := &c.Room, &kit.Sketch{}, kit.ColorSidebar
	if c.open {
		ground = theme.ColorNameSelection
		s.Objects = append(s.Objects, kit.ChosenGround(size))
	}
	s.Objects = append(s.Objects, kit.Face(present.RoomFace(r), r.Name, 6, (size.Height-kit.SizeAvatarRoom)/2, kit.SizeAvatarRoom)...)
	if r.State == chat.Joined && present.OthersOnline(r) {
		s.Objects = append(s.Objects, kit.Presence(kit.ColorOnline, ground, 6+kit.SizeAvatarRoom, (size.Height+kit.SizeAvatarRoom)/2)...)
	}

	clock, name := kit.Ink{Size: kit.TextSizeTiny, Color: kit.ColorMuted}, kit.Ink{Size: kit.TextSizeBody, Color: kit.ColorText, Bold: true}
	high := name.Height()
	upper := (size.Height - high - kit.TextHeight(kit.TextSizeSmall)) / 2
	lower := upper + high
	room := size.Width - left - right - gap - s.Ending(c.when, clock, size.Width-right, upper+(high-clock.Height())/2)
	muted := r.Settings.Notify == chat.NotifyNone
	if muted {
		room -= kit.SizeMark + gap
	}
	wide := s.Word(markup.VisibleLine(r.Name), name, left, upper, room)
	if muted {
		s.Add(kit.MuteMark(), left+wide+gap/2, upper+(high-kit.SizeMark)/2+1, kit.SizeMark, kit.SizeMark)
	}

	room = size.Width - left - right
	if r.Unread > 0 {
		room -= s.Badge(kit.Lang().Unread(r.Unread), muted, size.Width-right, lower) + gap
	}
	if r.Mentioned { // in colour also where the room is muted
		room -= s.Badge("@", false, left+room+gap/2, lower) + gap/2
	}
	who, text, tone := present.RoomPreview(kit.Lang(), r)
	color := network.ColorOf(tone)
	x := float32(left)
	if c.draft != "" && r.Unread == 0 {
		who, text, color = "", markup.VisibleLine(c.draft), kit.ColorMuted
		label := s.Word(kit.Tr(phrase.Draft)+" ", kit.Ink{Size: kit.TextSizeSmall, Color: theme.ColorNameError}, x, lower+1, room)
		x, room = x+label, room-label
	}
	s.Said(who, text, "", kit.Ink{Size: kit.TextSizeSmall, Color: color}, x, lower+1, room)
	return s.Objects
}

// RoomItem returns a room as an item of a picker.
func RoomItem(r *chat.Room) kit.PickItem {
	who, text, _ := present.RoomPreview(kit.Lang(), r)
	item := kit.PickItem{Title: markup.VisibleLine(r.Name), By: who, Text: text, Who: r.ID}
	if r.Unread > 0 {
		item.When = kit.Lang().NewMessages(r.Unread)
	}
	return item
}
