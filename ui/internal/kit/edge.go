package kit

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/driver/desktop"
)

// EdgeWidth is the width of an Edge's draggable area.
const EdgeWidth float32 = 8

// Edge is an invisible handle over the line between two panes. It is dragged sideways.
type Edge struct {
	Paint
	onDrag func(x float32)
	onEnd  func()
}

// NewEdge returns an edge that calls drag with the pointer's x in the window, and end when the drag finishes.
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
