package ui

import (
	"strings"
	_ "unsafe" // for go:linkname

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"tertulia/ui/internal/kit"
)

// Word is a text that can be read in the window, or the name of a button that is a
// picture.
type Word struct {
	Text string
	X, Y int // its middle, in pixels of the window
}

// Words lists the texts in the window, in the order of drawing. While a
// menu or a sheet is open, only its words are there. Tests that use the window with
// a mouse find by them where to click.
func (w *Window) Words() []Word {
	c := w.win.Canvas()
	root := c.Overlays().Top()
	if root == nil {
		root = c.Content()
	}
	var words []Word
	walkVisible(root, func(o fyne.CanvasObject, at, clipAt fyne.Position, clip fyne.Size) bool {
		text := ""
		switch o := o.(type) {
		case *canvas.Text:
			text = strings.TrimSpace(o.Text)
		case *kit.Button:
			text = o.Label
		case *kit.Round:
			text = o.Label
		}
		middle := at.AddXY(o.Size().Width/2, o.Size().Height/2)
		in := middle.Subtract(clipAt)
		if text != "" && in.X >= 0 && in.Y >= 0 && in.X < clip.Width && in.Y < clip.Height {
			x, y := c.PixelCoordinateForPosition(middle)
			words = append(words, Word{text, x, y})
		}
		return false
	}, nil)
	return words
}

// walkVisible visits all that is drawn of an object, with its place in the window
// and the part of the window that it can be seen in, until one visit returns true.
// The toolkit finds by it what was clicked, and keeps it to itself.
//
//go:linkname walkVisible fyne.io/fyne/v2/internal/driver.WalkVisibleObjectTree
func walkVisible(o fyne.CanvasObject, before func(o fyne.CanvasObject, at, clipAt fyne.Position, clip fyne.Size) bool, after func(o fyne.CanvasObject, at fyne.Position, parent fyne.CanvasObject)) bool
