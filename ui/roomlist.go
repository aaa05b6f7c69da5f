package ui

import (
	"maps"
	"slices"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/layout"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
)

// roomList is the left side: the rooms, and the state of the network in words.
type roomList struct {
	OnOpen  func(room string) // id
	OnNew   func()
	OnJoin  func()
	OnNotes func()
	OnMenu  func(room chat.Room, at fyne.Position)
	// OnSettings is called for the settings of the program.
	OnSettings func()

	root    *fyne.Container
	search  *picker
	list    *choices
	network *networkLine
	empty   *fyne.Container
	rooms   []chat.Room
	open    string
	drafts  map[string]string // by room, but the open one
}

func newRoomList() *roomList {
	l := &roomList{network: newNetworkLine(), search: newPicker(tr(textSwitchHint), 4)}
	l.list = newChoices(
		func() int { return len(l.rooms) },
		func() fyne.CanvasObject { return newRoomCell(l) },
		func(i widget.ListItemID, o fyne.CanvasObject) {
			r := l.rooms[i]
			o.(*roomCell).set(r, r.ID == l.open, l.drafts[r.ID])
		},
	)
	l.list.OnChoose = func(i int) { l.OnOpen(l.rooms[i].ID) }
	l.list.Begin = func() int { return max(l.index(l.open), 0) }
	create := newIconButton(tr(textNewRoom), theme.ContentAddIcon(), func() { l.OnNew() })
	notes := newIconButton(tr(textNotes), theme.DocumentIcon(), func() { l.OnNotes() })
	settings := newIconButton(tr(textSettings), theme.SettingsIcon(), func() { l.OnSettings() })
	join := newButton(tr(textJoinRoom), theme.LoginIcon(), func() { l.OnJoin() })
	title := paragraphOff(tr(textRooms), theme.SizeNameSubHeadingText, theme.ColorNameForeground, true)
	top := padded(9, 9, padEdge-8, 8, container.NewHBox(title, layout.NewSpacer(), container.NewCenter(notes), container.NewCenter(settings), container.NewCenter(create)))
	bottom := column(0, padded(6, 6, padEdge-4, padEdge-4, join), l.network.root)
	none := paragraph(tr(textNoRoomsYet), theme.SizeNameText, colorMuted, false)
	l.empty = container.NewVBox(padded(0, 0, padEdge-8, 8, none))
	rooms := container.NewStack(l.empty, l.list, newWheel(&l.list.List))
	p := l.search
	p.root = container.NewBorder(p.none, nil, nil, nil, p.box)
	field := container.NewBorder(nil, nil, nil, p.shut, p.entry)
	p.OnSize = func() { // what is found takes the place of the rooms
		searching := p.entry.Text != ""
		show(p.root, searching)
		show(rooms, !searching)
		if p.shut.Visible() != searching {
			show(p.shut, searching)
			relayout(field)
		}
	}
	p.OnSize()
	top = column(0, top, padded(0, 8, padEdge-4, padEdge-4, field))
	l.root = container.NewStack(newGround(colorSidebar, 0),
		container.NewBorder(nil, nil, nil, widget.NewSeparator(),
			container.NewBorder(top, bottom, nil, nil, padded(0, 0, 6, 6, container.NewStack(rooms, p.root)))))
	return l
}

func (l *roomList) set(s *state, open string, drafts map[string]string) {
	if l.network.set(s) {
		l.root.Refresh()
	}
	v := &s.view
	if l.open == open && maps.Equal(l.drafts, drafts) && slices.EqualFunc(l.rooms, v.Rooms, sameRoom) {
		return
	}
	marked := "" // where the arrow keys go on from
	switch {
	case l.open != open:
		marked = open
	case l.list.focused && l.list.marked < len(l.rooms):
		marked = l.rooms[l.list.marked].ID
	}
	l.rooms, l.open, l.drafts = v.Rooms, open, drafts
	show(l.empty, len(l.rooms) == 0)
	l.list.Refresh()
	if i := l.index(marked); i >= 0 {
		l.list.Highlight(i)
	}
}

// index is the place of a room in the list, -1 where it is not there.
func (l *roomList) index(room string) int {
	return slices.IndexFunc(l.rooms, func(r chat.Room) bool { return r.ID == room })
}

// roomCell is one room of the list. It takes both clicks: the toolkit gives a click
// to the topmost object that takes any, so that the list would not hear of one.
type roomCell struct {
	paint
	list  *roomList
	room  chat.Room
	open  bool
	draft string // what is being written there while another is open
	when  string // of the last message: it changes with the day
	faces int    // portraits.redraws when it was drawn
}

func newRoomCell(list *roomList) *roomCell {
	c := &roomCell{list: list}
	c.min = fyne.NewSize(180, max(60, textHeight(textSizeBody)+textHeight(textSizeSmall)+16))
	c.place = c.draw
	c.ExtendBaseWidget(c)
	return c
}

func (c *roomCell) set(r chat.Room, open bool, draft string) {
	when := ""
	if r.Last != nil {
		when = textOfMoment(r.Last.Time.Local(), time.Now())
	}
	if c.open == open && c.draft == draft && c.when == when && c.faces == portraits.redraws && c.room.Equal(&r) {
		return
	}
	c.room, c.open, c.draft, c.when, c.faces = r, open, draft, when, portraits.redraws
	c.Refresh()
}

// Tapped implements fyne.Tappable.
func (c *roomCell) Tapped(*fyne.PointEvent) { c.list.OnOpen(c.room.ID) }

// TappedSecondary implements fyne.SecondaryTappable.
func (c *roomCell) TappedSecondary(e *fyne.PointEvent) { c.list.OnMenu(c.room, e.AbsolutePosition) }

func (c *roomCell) draw(size fyne.Size) []fyne.CanvasObject {
	const left, right, gap = 6 + sizeAvatarRoom + 12, 8, 8
	r, s, ground := &c.room, &sketch{}, colorSidebar
	if c.open {
		ground = theme.ColorNameSelection
		s.objects = append(s.objects, chosenGround(size))
	}
	s.objects = append(s.objects, face(roomFace(r), r.Name, 6, (size.Height-sizeAvatarRoom)/2, sizeAvatarRoom)...)
	if r.State == chat.Joined && r.Online > 1 {
		s.objects = append(s.objects, presence(colorOnline, ground, 6+sizeAvatarRoom, (size.Height+sizeAvatarRoom)/2)...)
	}

	clock, name := ink{size: textSizeTiny, color: colorMuted}, ink{textSizeBody, colorText, true}
	high := name.height()
	upper := (size.Height - high - textHeight(textSizeSmall)) / 2
	lower := upper + high
	room := size.Width - left - right - gap - s.ending(c.when, clock, size.Width-right, upper+(high-clock.height())/2)
	muted := r.Settings.Notify == chat.NotifyNone
	if muted {
		room -= sizeMark + gap
	}
	wide := s.word(visibleLine(r.Name), name, left, upper, room)
	if muted {
		s.add(muteMark(), left+wide+gap/2, upper+(high-sizeMark)/2+1, sizeMark, sizeMark)
	}

	room = size.Width - left - right
	if r.Unread > 0 {
		room -= s.badge(count(uint64(r.Unread)), muted, size.Width-right, lower) + gap
	}
	if r.Mentioned { // in colour also where the room is muted
		room -= s.badge("@", false, left+room+gap/2, lower) + gap/2
	}
	who, text, color := roomPreview(r)
	x := float32(left)
	if c.draft != "" && r.Unread == 0 {
		who, text, color = "", visibleLine(c.draft), colorMuted
		label := s.word(tr(textDraft)+" ", ink{size: textSizeSmall, color: theme.ColorNameError}, x, lower+1, room)
		x, room = x+label, room-label
	}
	s.said(who, text, "", ink{size: textSizeSmall, color: color}, x, lower+1, room)
	return s.objects
}

// badge draws a number or a sign on a pill, up to right, and returns how wide it is.
func (s *sketch) badge(text string, muted bool, right, y float32) float32 {
	back, k := colorBadge, ink{textSizeTiny, theme.ColorNameForegroundOnPrimary, true}
	if muted {
		back, k.color = colorDay, colorDayText
	}
	words := k.text(text)
	m := words.MinSize()
	wide, high := max(m.Width+12, m.Height+4), m.Height+4
	pill := canvas.NewRectangle(theme.Color(back))
	pill.CornerRadius = high / 2
	s.add(pill, right-wide, y, wide, high)
	s.line(words, right-(wide+m.Width)/2, y+2)
	return wide
}

// roomPreview is what a room's cell says of it, after who said it.
func roomPreview(r *chat.Room) (who, text string, color fyne.ThemeColorName) {
	typing := typingText(r.Typing)
	switch {
	case r.State == chat.Joining, r.State == chat.Archived:
		return "", roomState(r), colorOffline
	case r.Waiting.Reason == chat.WaitRequest:
		return "", roomState(r), theme.ColorNamePrimary
	case directClosed(r), r.Private() && r.Last == nil:
		return "", roomState(r), colorMuted
	case !mayWrite(r):
		return "", roomState(r), theme.ColorNameError
	case len(r.Newcomers) > 0:
		return "", newcomerText(&r.Newcomers[0]), theme.ColorNamePrimary
	case typing != "":
		return "", typing, theme.ColorNamePrimary
	case r.Last == nil:
		return "", textOfMembers(r.Members), colorMuted
	}
	if who, text = preview(r.Last); r.Kind == chat.Notes || r.Kind == chat.Direct && r.Last.SenderID == r.With.ID {
		who = ""
	}
	return who, text, colorMuted
}

// networkLine says what is the matter with the connection, after a dot in its colour;
// while nothing is, it is gone.
type networkLine struct {
	root fyne.CanvasObject
	dot  *ground
	text *widget.RichText
	last string
}

func newNetworkLine() *networkLine {
	n := &networkLine{dot: newGround(colorOffline, 4), text: paragraph("", theme.SizeNameCaptionText, colorMuted, false)}
	dot := container.New(layout.NewGridWrapLayout(fyne.NewSize(8, 8)), n.dot)
	n.root = column(0, widget.NewSeparator(), padded(2, 2, padEdge, 4, container.NewBorder(nil, nil, container.NewCenter(dot), nil, n.text)))
	n.root.Hide()
	return n
}

// set tells whether the line came, went or changed.
func (n *networkLine) set(s *state) bool {
	text, dot := networkText(&s.view, &s.link)
	if text == n.last && n.dot.name == dot {
		return false
	}
	n.last, n.dot.name = text, dot
	n.dot.Refresh()
	setParagraph(n.text, text)
	show(n.root, text != "")
	return true
}
