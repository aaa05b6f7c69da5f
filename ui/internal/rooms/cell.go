package rooms

import (
	"slices"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/locale/zone"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/present"
	"tertulia/internal/view/roomtext"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/network"
	"tertulia/ui/internal/pictures"
)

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
	hovered bool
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

// ClickAction implements [kit.ClickTarget].
func (c *RoomCell) ClickAction() func() {
	if c.archive != nil {
		return nil
	}
	room := c.Room
	return func() { c.list.choose(room) }
}

func (c *RoomCell) set(r chat.Room, open bool, draft string) {
	when := ""
	if r.Last != nil {
		when = kit.Lang().ShortTime(zone.Local(r.Last.Time), time.Now())
	}
	isSameRoom := c.archive == nil && c.Room.Equal(&r)
	isSameText := c.draft == draft && c.when == when
	isSameLook := c.open == open && c.faces == pictures.Portraits.Redraws
	if isSameRoom && isSameText && isSameLook {
		return
	}
	c.Room = r
	c.open = open
	c.draft = draft
	c.when = when
	c.faces = pictures.Portraits.Redraws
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
	r := &c.Room
	s := &kit.Sketch{}
	ground := kit.ColorSidebar
	if c.hovered {
		hover := &canvas.Rectangle{FillColor: theme.Color(theme.ColorNameHover), CornerRadius: 8}
		s.Add(hover, 0, 0, size.Width, size.Height)
	}
	if c.archive != nil {
		return append(s.Objects, c.archive.draw(size)...)
	}
	if c.open {
		ground = theme.ColorNameSelection
		s.Objects = append(s.Objects, kit.HighlightBackground(size))
	}
	avatarTop := (size.Height - kit.SizeAvatarRoom) / 2
	avatar := kit.RoomAvatar(roomtext.RoomAvatarKey(r), r.Name, 6, avatarTop, kit.SizeAvatarRoom)
	s.Objects = append(s.Objects, avatar...)
	if r.State == chat.Joined && roomtext.OthersOnline(r) {
		dot := kit.Presence(kit.ColorOnline, ground, 6+kit.SizeAvatarRoom, (size.Height+kit.SizeAvatarRoom)/2)
		s.Objects = append(s.Objects, dot...)
	}

	clock := kit.Ink{Size: kit.TextSizeTiny, Color: kit.ColorMuted}
	name := kit.Ink{Size: kit.TextSizeBody, Color: kit.ColorText, Bold: true}
	high := name.Height()
	upper := (size.Height - high - kit.TextHeight(kit.TextSizeSmall)) / 2
	lower := upper + high
	clockWidth := s.RightAligned(c.when, clock, size.Width-right, upper+(high-clock.Height())/2)
	room := size.Width - left - right - gap - clockWidth
	room -= drawDeliveryStatus(s, rowview.LastDelivery(kit.Lang(), r), left+room+gap/2, upper+high/2)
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
	who, text, tone := rowview.RoomPreview(kit.Lang(), r)
	color := network.ColorOf(tone)
	x := float32(left)
	if c.draft != "" && r.Unread == 0 && roomtext.MayWrite(r) {
		who = ""
		text = rowview.PlainLine(kit.Lang(), markup.Cut(c.draft, maxDraftBytes))
		color = kit.ColorMuted
		draftInk := kit.Ink{Size: kit.TextSizeSmall, Color: theme.ColorNameError}
		label := s.Label(kit.Tr(phrase.Draft)+" ", draftInk, x, lower+1, room)
		x, room = x+label, room-label
	}
	s.Excerpt(who, text, "", kit.Ink{Size: kit.TextSizeSmall, Color: color}, x, lower+1, room)
	return s.Objects
}

// RoomItem returns a picker item for a room. A direct chat shows the contact if the contact has a tag or a warning.
func RoomItem(r *chat.Room, contacts []present.Contact) kit.PickItem {
	who, text, _ := rowview.RoomPreview(kit.Lang(), r)
	item := kit.PickItem{
		Key:   r.ID,
		Title: markup.VisibleLine(r.Name),
		By:    who,
		Text:  text,
		Who:   roomtext.RoomAvatarKey(r),
		Face:  true,
	}
	needsDetails := func(c present.Contact) bool { return c.Direct == r.ID && (c.Tag != "" || c.LeftBehind) }
	if i := slices.IndexFunc(contacts, needsDetails); i >= 0 {
		item.Title = contacts[i].Title()
		item.By = ""
		item.Text = contacts[i].Known(kit.Lang())
	}
	if r.Unread > 0 {
		item.When = kit.Lang().NewMessages(r.Unread)
	}
	return item
}
