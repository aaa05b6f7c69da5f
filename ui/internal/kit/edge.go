package kit

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
)

// EdgeWidth is how wide an Edge is for the pointer.
const EdgeWidth float32 = 8

// Edge is an invisible handle over the line between two panes. It is dragged sideways.
type Edge struct {
	Paint
	onDrag func(x float32)
	onEnd  func()
}

// NewEdge returns an edge. drag gets the pointer's distance from the left of the window, and end follows the last drag.
func NewEdge(drag func(x float32), end func()) *Edge {
	e := &Edge{onDrag: drag, onEnd: end}
	e.Place = func(fyne.Size) []fyne.CanvasObject { return nil }
	e.ExtendBaseWidget(e)
	return e
}

// Cursor implements desktop.Cursorable.
func (e *Edge) Cursor() desktop.Cursor { return desktop.HResizeCursor }

// Dragged implements fyne.Draggable.
func (e *Edge) Dragged(d *fyne.DragEvent) { e.onDrag(d.AbsolutePosition.X) }

// DragEnd implements fyne.Draggable.
func (e *Edge) DragEnd() { e.onEnd() }
