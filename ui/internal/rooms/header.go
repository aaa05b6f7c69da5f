package rooms

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/roomtext"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/typeset"
)

// Header shows the open room's name, status and toolbar buttons.
type Header struct {
	OnInvite func()
	OnMenu   func(at fyne.Position)
	OnSearch func()
	OnShared func()
	OnAbout  func()

	OnNetwork func()
	OnPhones  func()

	Root   *fyne.Container
	Bar    *fyne.Container // contains the title and buttons
	title  *kit.Tappable
	Invite *kit.Button
	Room   chat.Room
	remote roomtext.RemotePhones
	phones []string // IDs of the rooms with a valid phone code
	narrow bool     // the window is narrow
}

// NewHeader returns a header without a room.
func NewHeader() *Header {
	h := &Header{}
	h.title = &kit.Tappable{Paint: kit.Paint{Place: h.Place}, OnTap: func() { h.OnAbout() }}
	h.title.ExtendBaseWidget(h.title)
	h.Invite = kit.NewIconButton(kit.Tr(phrase.Invite), InviteIcon, func() { h.OnInvite() })
	var more *kit.Button
	more = kit.NewIconButton(kit.Tr(phrase.More), theme.MoreVerticalIcon(), func() {
		at := fyne.CurrentApp().Driver().AbsolutePositionForObject(more)
		h.OnMenu(at.AddXY(0, more.Size().Height))
	})
	search := kit.NewIconButton(kit.Tr(phrase.Search), theme.SearchIcon(), func() { h.OnSearch() })
	shared := kit.NewIconButton(kit.Tr(phrase.SharedPage), theme.FolderIcon(), func() { h.OnShared() })
	network := kit.NewIconButton(kit.Tr(phrase.Network), kit.NetworkIcon, func() { h.OnNetwork() })
	phones := kit.NewIconButton(kit.Tr(phrase.Phones), theme.NewPrimaryThemedResource(kit.PhoneIcon), func() {
		h.OnPhones()
	})
	useless := func(b *kit.Button) bool {
		if h.Room.State == chat.Archived {
			return b != search
		}
		switch b {
		case h.Invite:
			return !h.Room.MayInvite()
		case network:
			return h.Room.Private()
		case phones:
			return !h.toPhones()
		}
		return false
	}
	h.Bar = container.New(&headerLayout{
		title:   h.title,
		wanted:  h.wanted,
		first:   []*kit.Button{shared, network, h.Invite, search, phones},
		useless: useless,
	},
		h.title, phones, h.Invite, network, shared, search, more)
	h.Root = container.NewStack(kit.Padded(5, 4, kit.PadEdge, 8, h.Bar))
	return h
}

// headerLayout lays out a title with buttons on its right. It hides buttons before it truncates the title; their
// actions remain available in the menu at the end.
type headerLayout struct {
	title   fyne.CanvasObject
	wanted  func() fyne.Size       // the title's untruncated size
	first   []*kit.Button          // the buttons that may be hidden, in that order
	useless func(*kit.Button) bool // reports whether to hide a button regardless of space
}

// Layout implements fyne.Layout.
func (f *headerLayout) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	gap := theme.Padding()
	rest := size.Width
	for _, o := range objects {
		if o != f.title {
			rest -= o.MinSize().Width + gap
		}
	}
	for _, b := range f.first {
		if f.useless(b) {
			rest += b.MinSize().Width + gap
		}
	}
	for _, b := range f.first {
		folds := f.useless(b)
		if !folds && rest < f.wanted().Width {
			folds = true
			rest += b.MinSize().Width + gap
		}
		kit.SetVisible(b, !folds)
	}
	x := max(rest, 0)
	kit.Put(f.title, 0, 0, x, size.Height)
	for _, o := range objects {
		if m := o.MinSize(); o != f.title && o.Visible() {
			x += gap
			kit.Put(o, x, (size.Height-m.Height)/2, m.Width, m.Height)
			x += m.Width
		}
	}
}

// MinSize implements fyne.Layout.
func (f *headerLayout) MinSize(objects []fyne.CanvasObject) fyne.Size {
	last := objects[len(objects)-1].MinSize()
	return fyne.NewSize(120+last.Width, max(f.wanted().Height, last.Height, f.first[0].MinSize().Height))
}

// Set shows a room. remote counts its phones at other computers.
func (h *Header) Set(r chat.Room, remote roomtext.RemotePhones) {
	was := h.shown()
	h.Room, h.remote = r, remote
	h.redraw(was)
}

func (h *Header) redraw(was headline) {
	if h.shown() == was {
		return
	}
	label := kit.Tr(phrase.Invite)
	h.Invite.Text = ""
	h.Invite.Label = label
	h.Invite.Importance = widget.LowImportance
	if h.emphasizesInvite() {
		h.Invite.Text = label
		h.Invite.Label = ""
		h.Invite.Importance = widget.HighImportance
	}
	h.Invite.Refresh()
	kit.SetEnabled(h.Invite, roomtext.MayWrite(&h.Room))
	kit.Relayout(h.Bar)
	h.title.Refresh()
}

// headline holds the header's displayed values, to detect when it needs redrawing.
type headline struct {
	id, name, state, about                  string
	muted, timed, open, invites, emphasized bool
}

func (h *Header) shown() headline {
	about, _ := h.about()
	return headline{
		id:         h.Room.ID,
		name:       h.Room.Name,
		state:      h.state(),
		about:      about,
		muted:      h.muted(),
		timed:      h.Room.Timer > 0,
		open:       roomtext.MayWrite(&h.Room),
		invites:    h.Room.MayInvite(),
		emphasized: h.emphasizesInvite(),
	}
}

// emphasizesInvite reports whether the Invite button is emphasized, which it is while the user is the only member and
// the window is wide.
func (h *Header) emphasizesInvite() bool {
	return !h.narrow && roomtext.MayWrite(&h.Room) && h.Room.Members+h.Room.Phones <= 1
}

// SetNarrow sets whether the window is narrow.
func (h *Header) SetNarrow(narrow bool) {
	was := h.shown()
	h.narrow = narrow
	h.redraw(was)
}

// InviteIcon is a person and a plus.
var InviteIcon = kit.PathIcon("invite", "M5 8a4 4 0 1 0 8 0a4 4 0 1 0 -8 0zM1 20C1 16 4 14 9 14S17 16 17 20zM18 6h2v3h3v2h-3v3h-2v-3h-3v-2h3z")

const headerText = kit.SizeAvatar + 2 + 12 // x of the text, to the right of the avatar

// about returns the subtitle below the name, and its colour.
func (h *Header) about() (string, fyne.ThemeColorName) {
	if typing := roomtext.TypingText(kit.Lang(), h.Room.Typing); typing != "" && h.Room.State == chat.Joined {
		return typing, theme.ColorNamePrimary
	}
	return h.state(), kit.ColorMuted
}

// state returns the subtitle shown while nobody is typing.
func (h *Header) state() string {
	if h.Room.State == chat.Joined && h.Room.Members == 0 && roomtext.MayWrite(&h.Room) { // the node has not described the room yet
		return ""
	}
	if h.toPhones() {
		return h.remote.Subtitle(kit.Lang(), &h.Room) + " · " + kit.Tr(phrase.PhonesOpen)
	}
	if roomtext.WaitsAtMailbox(&h.Room) {
		return h.remote.Subtitle(kit.Lang(), &h.Room) + " · " + kit.Tr(phrase.MailboxKeeps)
	}
	return h.remote.Subtitle(kit.Lang(), &h.Room)
}

func (h *Header) toPhones() bool { return slices.Contains(h.phones, h.Room.ID) }

// SetPhones sets the IDs of the rooms that have a valid phone code.
func (h *Header) SetPhones(rooms []string) {
	was := h.shown()
	h.phones = rooms
	h.redraw(was)
}

// wanted returns the title's size without truncation.
func (h *Header) wanted() fyne.Size {
	name := typeset.TextWidth(markup.VisibleLine(h.Room.Name), kit.TextSizeHeading, fyne.TextStyle{Bold: true})
	name += float32(len(h.marks())) * (8 + kit.SizeMark)
	about := typeset.TextWidth(h.state(), kit.TextSizeSmall, fyne.TextStyle{}) // ignore the typing indicator, for a stable layout
	height := max(52, kit.TextHeight(kit.TextSizeHeading)+kit.TextHeight(kit.TextSizeSmall)+6)
	return fyne.NewSize(headerText+max(name, about)+8, height)
}

func (h *Header) muted() bool { return h.Room.Settings.Notify == chat.NotifyNone }

// marks returns the constructors of the small icons that follow the name.
func (h *Header) marks() (marks []func() *canvas.Image) {
	if h.Room.Timer > 0 {
		marks = append(marks, timerMark)
	}
	if h.muted() {
		marks = append(marks, kit.MuteMark)
	}
	return marks
}

// timerMark returns the icon for a room whose messages disappear.
func timerMark() *canvas.Image {
	mark := canvas.NewImageFromResource(theme.NewColoredResource(theme.HistoryIcon(), kit.ColorMuted))
	mark.FillMode = canvas.ImageFillContain
	return mark
}

// Place returns the objects of the title at a size.
func (h *Header) Place(size fyne.Size) []fyne.CanvasObject {
	const across = kit.SizeAvatar + 2
	avatar := kit.Avatar(roomtext.RoomAvatarKey(&h.Room), h.Room.Name, 0, (size.Height-across)/2, across)
	s := &kit.Sketch{Objects: avatar}
	about, color := h.about()
	name := kit.Ink{Size: kit.TextSizeHeading, Color: kit.ColorText, Bold: true}
	below := kit.Ink{Size: kit.TextSizeSmall, Color: color}
	high := name.Height()
	top := (size.Height - high - below.Height()) / 2
	room := size.Width - headerText - 8
	marks := h.marks()
	title := markup.VisibleLine(h.Room.Name)
	x := headerText + s.Label(title, name, headerText, top, room-float32(len(marks))*(8+kit.SizeMark))
	for _, mark := range marks {
		s.Add(mark(), x+8, top+(high-kit.SizeMark)/2+1, kit.SizeMark, kit.SizeMark)
		x += 8 + kit.SizeMark
	}
	s.Label(about, below, headerText, top+high, room)
	return s.Objects
}
