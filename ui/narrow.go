package ui

import (
	"cmp"
	"time"

	"fyne.io/fyne/v2"

	"tertulia/ui/internal/kit"
)

// minRoomWidth is the minimum width of the conversation pane next to the room list.
const minRoomWidth float32 = 380

// How much narrower and wider than sidebarWidth the user can drag the room list.
const maxNarrowing, maxWidening float32 = 60, 340

// sidebarWidth returns the default width of the room list, which grows with the text size.
func sidebarWidth() float32 { return 300 + 14*max(kit.TextSizeBody-14, 0) }

// panes lays out the room list and the open room side by side. A narrow window shows only one of them, with a
// back button that returns to the list.
type panes struct {
	// OnChange is called when the set of visible panes changes.
	OnChange func()
	// OnTurn is called after OnChange if the user switched to the other pane.
	OnTurn func()
	// OnLayout is called after each layout, for example after a resize. It may be nil.
	OnLayout func()
	size     func() fyne.Size // total size of both panes

	side, room fyne.CanvasObject
	back       fyne.CanvasObject // the back button in the room pane
	edge       fyne.CanvasObject // the draggable divider
	width      float32           // dragged width of the room list; 0 = sidebarWidth
	narrow     bool
	rooms      bool // a narrow window shows the room list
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

// fitSide clamps the wanted width of the room list to the range allowed for the given window width.
func fitSide(wanted, window float32) float32 {
	return max(min(wanted, sidebarWidth()+maxWidening, window-minRoomWidth), sidebarWidth()-maxNarrowing)
}

// drag moves the edge between the panes to x, or as near as it can go.
func (p *panes) drag(x float32) {
	p.width = fitSide(float32(int(x)), p.size().Width) // fractional positions blur text
	p.Layout(nil, p.size())
}

// MinSize implements fyne.Layout. It does not depend on the bars that are open: the toolkit would enlarge the window
// for them, and never shrink it again.
func (p *panes) MinSize([]fyne.CanvasObject) fyne.Size {
	return fyne.NewSize(kit.MinWidth, kit.MinHeight)
}

// showRooms switches a narrow window to the room list.
func (p *panes) showRooms() { p.switchPane(true) }

// showRoomPane switches a narrow window to the open room.
func (p *panes) showRoomPane() { p.switchPane(false) }

func (p *panes) switchPane(rooms bool) {
	if rooms == p.rooms || rooms && !p.narrow {
		return
	}
	p.rooms = rooms
	p.Layout(nil, p.size())
	p.OnChange()
	p.OnTurn()
}

// panesChanged updates the views after the visible panes have changed.
func (w *Window) panesChanged() {
	w.room.Search.InRoom.SetNarrow(w.panes.narrow)
	w.room.Header.SetNarrow(w.panes.narrow)
	if room, isOpen := w.shown.OpenedRoom(); isOpen && w.isOffline() {
		banner, _ := w.roomTexts(&room)
		if w.room.Waiting.Set(banner) {
			kit.Relayout(w.room.Root)
		}
	}
	w.listRooms()
	w.updateVisibility()
}

// enterForeground is called when the window gets the focus.
func (w *Window) enterForeground() {
	w.attachInputMethod()
	w.watchInput()
	w.setFront(true)
}

func (w *Window) setFront(front bool) {
	w.front = front
	w.updateVisibility()
}

// uncoveredDelay is how long the messages must be free of dialogs before they count as seen. One dialog often leads to another.
const uncoveredDelay = 300 * time.Millisecond

// overlaysChanged is called when a dialog, a menu or the picture viewer has opened or closed.
func (w *Window) overlaysChanged() {
	if !w.looking {
		w.uncoverings++
		w.session.later(uncoveredDelay, func() {
			w.uncoverings--
			w.updateVisibility()
		})
	}
	w.updateVisibility()
}

// updateVisibility updates the session with whether the user can currently see the open room.
func (w *Window) updateVisibility() {
	inFront := w.front && !w.hidden
	onlyRoomList := w.panes.narrow && w.panes.rooms
	seen := inFront && !w.attention.isIdle && !onlyRoomList && !w.pages.coversMessages()
	seen = seen && !kit.SheetOpen(w.win.Canvas()) && w.room.Downloads.Viewer == nil
	if seen && !w.looking {
		w.room.ShowMissed()
	}
	w.looking = seen
	isSettled := w.uncoverings == 0 && !w.room.Seeking
	w.session.SetSeen(seen && isSettled && !w.showsStandIn()) // behind a stand-in, the session has another room open
	w.room.SetFront(inFront)
}
