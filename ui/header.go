package ui

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
)

// header names the open room and says how it stands.
type header struct {
	OnInvite func()
	OnMenu   func(at fyne.Position)
	OnSearch func()
	OnShared func()
	OnAbout  func()

	OnNetwork func()

	root   *fyne.Container
	bar    *fyne.Container // what is in it
	title  *tappable
	invite *button
	room   chat.Room
}

func newHeader() *header {
	h := &header{}
	h.title = &tappable{paint: paint{place: h.place}, OnTap: func() { h.OnAbout() }}
	h.title.ExtendBaseWidget(h.title)
	h.invite = newButton(tr(textInvite), theme.ContentAddIcon(), func() { h.OnInvite() })
	h.invite.Importance = widget.HighImportance
	var more *button
	more = newIconButton(tr(textMore), theme.MoreVerticalIcon(), func() {
		at := fyne.CurrentApp().Driver().AbsolutePositionForObject(more)
		h.OnMenu(at.AddXY(0, more.Size().Height))
	})
	search := newIconButton(tr(textSearch), theme.SearchIcon(), func() { h.OnSearch() })
	shared := newIconButton(tr(textSharedPage), theme.FolderIcon(), func() { h.OnShared() })
	network := newIconButton(tr(textNetwork), networkIcon, func() { h.OnNetwork() })
	useless := func(b *button) bool {
		return h.room.State == chat.Archived && b != search || b == h.invite && !h.room.MayInvite() || b == network && h.room.Private()
	}
	h.bar = container.New(&folding{title: h.title, wanted: h.wanted, first: []*button{shared, network, h.invite, search}, useless: useless},
		h.title, h.invite, network, shared, search, more)
	h.root = container.NewStack(padded(5, 4, padEdge, 8, h.bar))
	return h
}

// folding lays out a title and, at its right, buttons. Where the title would have to
// be cut, buttons go first: the menu at the end has what they do.
type folding struct {
	title   fyne.CanvasObject
	wanted  func() fyne.Size   // of the title
	first   []*button          // to go, one after the other
	useless func(*button) bool // one of first that is not wanted, however much room there is
}

// Layout implements fyne.Layout.
func (f *folding) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	gap := theme.Padding()
	rest := size.Width
	for _, o := range objects {
		if o != f.title {
			rest -= o.MinSize().Width + gap
		}
	}
	for _, b := range f.first {
		folds := rest < f.wanted().Width || f.useless(b)
		if folds {
			rest += b.MinSize().Width + gap
		}
		show(b, !folds)
	}
	x := max(rest, 0)
	put(f.title, 0, 0, x, size.Height)
	for _, o := range objects {
		if m := o.MinSize(); o != f.title && o.Visible() {
			x += gap
			put(o, x, (size.Height-m.Height)/2, m.Width, m.Height)
			x += m.Width
		}
	}
}

// MinSize implements fyne.Layout.
func (f *folding) MinSize(objects []fyne.CanvasObject) fyne.Size {
	last := objects[len(objects)-1].MinSize()
	return fyne.NewSize(120+last.Width, max(f.wanted().Height, last.Height, f.first[0].MinSize().Height))
}

func (h *header) set(r chat.Room) {
	was := h.shown()
	h.room = r
	if h.shown() == was {
		return
	}
	enable(h.invite, mayWrite(&r))
	relayout(h.bar)
	h.title.Refresh()
}

// headline is what the header shows of a room.
type headline struct {
	id, name, state, about string
	muted, open, invites   bool
}

func (h *header) shown() headline {
	about, _ := h.about()
	return headline{h.room.ID, h.room.Name, roomState(&h.room), about, h.muted(), mayWrite(&h.room), h.room.MayInvite()}
}

const headerText = sizeAvatar + 2 + 12 // where it begins, after the face

// about is the line below the name, and its colour.
func (h *header) about() (string, fyne.ThemeColorName) {
	if typing := typingText(h.room.Typing); typing != "" && h.room.State == chat.Joined {
		return typing, theme.ColorNamePrimary
	}
	if unsettled(&h.room) {
		names, count := textOfEnough(&h.room.Waiting)
		return plural(pluralReturns, count, args{"Names": names}), colorOffline
	}
	return roomState(&h.room), colorMuted
}

// unsettled reports whether messages wait for their place until somebody's computer is on.
func unsettled(r *chat.Room) bool {
	return r.State == chat.Joined && r.Waiting.Reason == chat.WaitReturn && len(r.Waiting.Members) > 0 && r.HasTentative()
}

// wanted is the size of the title with nothing cut.
func (h *header) wanted() fyne.Size {
	name := textWidth(visibleLine(h.room.Name), textSizeHeading, fyne.TextStyle{Bold: true})
	if h.muted() {
		name += 8 + sizeMark
	}
	about := textWidth(roomState(&h.room), textSizeSmall, fyne.TextStyle{}) // which stays when somebody stops writing
	return fyne.NewSize(headerText+max(name, about)+8, max(52, textHeight(textSizeHeading)+textHeight(textSizeSmall)+6))
}

func (h *header) muted() bool { return h.room.Settings.Notify == chat.NotifyNone }

func (h *header) place(size fyne.Size) []fyne.CanvasObject {
	const across = sizeAvatar + 2
	s := &sketch{objects: face(roomFace(&h.room), h.room.Name, 0, (size.Height-across)/2, across)}
	about, color := h.about()
	name, below := ink{textSizeHeading, colorText, true}, ink{size: textSizeSmall, color: color}
	high := name.height()
	top := (size.Height - high - below.height()) / 2
	room := size.Width - headerText - 8
	if h.muted() {
		wide := s.word(visibleLine(h.room.Name), name, headerText, top, room-8-sizeMark)
		s.add(muteMark(), headerText+wide+8, top+(high-sizeMark)/2+1, sizeMark, sizeMark)
	} else {
		s.word(visibleLine(h.room.Name), name, headerText, top, room)
	}
	s.word(about, below, headerText, top+high, room)
	return s.objects
}

// typingText says who is writing, "" when nobody is.
func typingText(people []chat.Person) string {
	switch len(people) {
	case 0:
		return ""
	case 1:
		return tr(textTypingOne, args{"Name": visibleLine(people[0].Called())})
	case 2:
		return tr(textTypingTwo, args{"Name": visibleLine(people[0].Called()), "Other": visibleLine(people[1].Called())})
	}
	return textOfTyping(len(people))
}

// roomState says in words how a room stands.
func roomState(r *chat.Room) string {
	switch {
	case r.State == chat.Joining && r.Progress.Want > 0:
		return tr(textFetching, args{"Have": count(r.Progress.Have), "Want": count(r.Progress.Want)})
	case knocks(r):
		return tr(textKnocking)
	case r.State == chat.Joining:
		return tr(textJoining)
	case r.State == chat.Failed:
		return tr(textJoinFailed)
	case r.State == chat.Archived:
		return tr(textArchive)
	case r.Private() && r.Waiting.Reason != chat.WaitRemoved:
		return privateState(r)
	case !mayWrite(r):
		return tr(textRemoved)
	case r.Online > 1:
		return textOfMembers(r.Members) + ", " + tr(textOnline, args{"Count": count(uint64(r.Online))})
	}
	return textOfMembers(r.Members)
}

// orderAbout is the trade-off of an order, in one sentence.
func orderAbout(o chat.Order) string {
	switch o {
	case chat.Leader:
		return tr(textLeaderAbout)
	case chat.Lamport:
		return tr(textLamportAbout)
	}
	return ""
}
