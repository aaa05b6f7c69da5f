package ui

import (
	"strings"
	_ "unsafe" // for go:linkname

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"tertulia/ui/internal/kit"
)

// Word is a text visible in the window, or the label of an icon button.
type Word struct {
	Text string
	X, Y int // centre of the text, in window pixels
}

// Words lists the visible texts in drawing order. While a menu or dialog is open, it lists only that
// overlay's texts. Tests that drive the mouse use it to find where to click.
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
		withinWidth := in.X >= 0 && in.X < clip.Width
		withinHeight := in.Y >= 0 && in.Y < clip.Height
		if text != "" && withinWidth && withinHeight {
			x, y := c.PixelCoordinateForPosition(middle)
			words = append(words, Word{text, x, y})
		}
		return false
	}, nil)
	return words
}

// walkVisible visits the visible objects under o, with their window position and clip rectangle, until a
// visit returns true. It links to the internal function that Fyne uses for hit testing.
//
//go:linkname walkVisible fyne.io/fyne/v2/internal/driver.WalkVisibleObjectTree
func walkVisible(
	o fyne.CanvasObject,
	before func(o fyne.CanvasObject, at, clipAt fyne.Position, clip fyne.Size) bool,
	after func(o fyne.CanvasObject, at fyne.Position, parent fyne.CanvasObject),
) bool
