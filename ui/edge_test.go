package ui

import (
	"testing"

	"fyne.io/fyne/v2"
)

func TestTheListIsDraggedWiderWithinLimitsAndKeepsItsWidth(t *testing.T) {
	_, s := inRooms(t)
	w := s.win
	w.win.Resize(fyne.NewSize(1100, 680))
	for _, c := range [][2]float32{{0, 240}, {1090, 640}, {450, 450}} {
		w.panes.edge.(fyne.Draggable).Dragged(&fyne.DragEvent{PointEvent: fyne.PointEvent{AbsolutePosition: fyne.NewPos(c[0], 9)}})
		if got := w.rooms.Root.Size().Width; got != c[1] || w.panes.room.Position().X != got {
			t.Errorf("dragged to %v, the list is %v wide, want %v", c[0], got, c[1])
		}
	}
	var kept State
	w.session.source.KeepState = func(s State) { kept = s }
	if w.panes.edge.(fyne.Draggable).DragEnd(); kept.ListWidth != 450 {
		t.Errorf("a width of %v is kept", kept.ListWidth)
	}
	w.win.Resize(fyne.NewSize(700, 680))
	if got := w.panes.room.Size().Width; got != minRoomWidth {
		t.Errorf("a small window leaves the room %v", got)
	}
	w.win.Resize(fyne.NewSize(1100, 680))
	if w.rebuild(); w.rooms.Root.Size().Width != 450 {
		t.Errorf("in the end, the list is %v wide", w.rooms.Root.Size().Width)
	}
}
