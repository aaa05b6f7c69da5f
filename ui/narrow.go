package ui

import (
	"cmp"

	"fyne.io/fyne/v2"

	"tertulia/ui/internal/kit"
)

// minRoomWidth is what the open room needs beside the rooms.
const minRoomWidth float32 = 380

// The rooms can be dragged so much narrower and wider than sidebarWidth.
const maxNarrowing, maxWidening float32 = 60, 340

// sidebarWidth is the usual width of the rooms: larger text needs more.
func sidebarWidth() float32 { return 300 + 14*max(kit.TextSizeBody-14, 0) }

// panes lays out the rooms and the open room: side by side, or in a narrow
// window one of them, with a way back from the room to the rooms.
type panes struct {
	// OnChange is called when what is in the window has changed.
	OnChange func()
	// OnTurn is called after that, if the person went to the other pane.
	OnTurn func()
	// OnLayout is called when the panes are laid out, as after the window got another size. It may be nil.
	OnLayout func()
	size     func() fyne.Size // of both panes

	side, room fyne.CanvasObject
	back       fyne.CanvasObject // in room, the way to the rooms
	edge       fyne.CanvasObject // between the two
	width      float32           // of the rooms, as the person has dragged it; 0 = sidebarWidth
	narrow     bool
	rooms      bool // in a narrow window the rooms are shown
}

// Layout implements fyne.Layout.
func (p *panes) Layout(_ []fyne.CanvasObject, size fyne.Size) {
	if p.OnLayout != nil {
		defer p.OnLayout()
	}
	if narrow := size.Width < sidebarWidth()+minRoomWidth; narrow != p.narrow {
		p.narrow = narrow
		defer p.OnChange()
	}
	kit.SetVisible(p.back, p.narrow)
	kit.SetVisible(p.edge, !p.narrow)
	kit.SetVisible(p.side, !p.narrow || p.rooms)
	kit.SetVisible(p.room, !p.narrow || !p.rooms)
	if p.narrow {
		kit.Put(p.side, 0, 0, size.Width, size.Height)
		kit.Put(p.room, 0, 0, size.Width, size.Height)
		return
	}
	side := fitSide(cmp.Or(p.width, sidebarWidth()), size.Width)
	kit.Put(p.side, 0, 0, side, size.Height)
	kit.Put(p.room, side, 0, size.Width-side, size.Height)
	kit.Put(p.edge, side-kit.EdgeWidth/2, 0, kit.EdgeWidth, size.Height)
}

// fitSide returns the width nearest to wanted that the rooms can have in a window of a width.
func fitSide(wanted, window float32) float32 {
	return max(min(wanted, sidebarWidth()+maxWidening, window-minRoomWidth), sidebarWidth()-maxNarrowing)
}

// drag moves the edge between the panes to x, or as near as it can go.
func (p *panes) drag(x float32) {
	p.width = fitSide(float32(int(x)), p.size().Width) // between two pixels, text is blurred
	p.Layout(nil, p.size())
}

// MinSize implements fyne.Layout. It does not depend on the bars that are open: the toolkit would enlarge the window
// for them, and never shrink it again.
func (p *panes) MinSize([]fyne.CanvasObject) fyne.Size {
	return fyne.NewSize(kit.MinWidth, kit.MinHeight)
}

// showRooms is the way back in a narrow window.
func (p *panes) showRooms() { p.turn(true) }

// showRoomPane turns a narrow window to the open room.
func (p *panes) showRoomPane() { p.turn(false) }

func (p *panes) turn(rooms bool) {
	if rooms == p.rooms || rooms && !p.narrow {
		return
	}
	p.rooms = rooms
	p.Layout(nil, p.size())
	p.OnChange()
	p.OnTurn()
}

// paned follows what has come into the window or gone out of it.
func (w *Window) paned() {
	w.room.Search.InRoom.SetNarrow(w.panes.narrow)
	w.room.Header.SetNarrow(w.panes.narrow)
	w.listRooms()
	w.look()
}

func (w *Window) setFront(front bool) {
	w.front = front
	w.look()
}

// look tells the session whether the person is looking at the open room.
func (w *Window) look() {
	seen := w.front && !w.hidden && !w.pages.shared.Root.Visible() && !(w.panes.narrow && w.panes.rooms)
	if seen && !w.looking {
		w.room.ShowMissed()
	}
	w.looking, seen = seen, seen && !w.room.Seeking
	w.session.SetSeen(seen)
	w.room.SetFront(w.front && !w.hidden)
}
