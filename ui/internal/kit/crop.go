package kit

import (
	"image"
	"image/draw"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/theme"
)

const (
	// MaxCropZoom is how far a Crop can enlarge its picture.
	MaxCropZoom = 4

	sizeCrop    = 112 // diameter in points
	cropKeyStep = 8   // points that an arrow key moves the picture
)

// Crop shows a square part of a picture in a circle. Dragging and the arrow keys move the picture.
type Crop struct {
	Paint
	source  *image.RGBA
	zoom    float64
	centre  fyne.Position // of the square, in pixels of source
	focused bool
}

// NewCrop returns a Crop without a picture. empty draws what it shows until it gets one.
func NewCrop(empty func(size float32) []fyne.CanvasObject) *Crop {
	c := &Crop{zoom: 1}
	c.Min = fyne.NewSquareSize(sizeCrop)
	c.Place = func(fyne.Size) []fyne.CanvasObject {
		if c.source == nil {
			return empty(sizeCrop)
		}
		ring := &canvas.Circle{StrokeColor: theme.Color(theme.ColorNamePrimary), StrokeWidth: 3, Hidden: !c.focused}
		return []fyne.CanvasObject{
			Put(NewImage(c.Square(), sizeCrop/2), 0, 0, sizeCrop, sizeCrop),
			Put(ring, 0, 0, sizeCrop, sizeCrop),
		}
	}
	c.ExtendBaseWidget(c)
	return c
}

// SetPicture shows the largest central square of p, which may be nil.
func (c *Crop) SetPicture(p *image.RGBA) {
	c.source, c.zoom = p, 1
	if p != nil {
		c.centre = fyne.NewPos(float32(p.Rect.Dx())/2, float32(p.Rect.Dy())/2)
	}
	c.Refresh()
}

// SetZoom sets the enlargement, from 1 to MaxCropZoom.
func (c *Crop) SetZoom(zoom float64) {
	c.zoom = zoom
	c.move(0, 0)
}

// side returns the side of the square, in pixels of source.
func (c *Crop) side() int {
	shorter := min(c.source.Rect.Dx(), c.source.Rect.Dy())
	return max(int(float64(shorter)/c.zoom), 1)
}

// move shifts the picture by a distance in points, and keeps the square inside it.
func (c *Crop) move(dx, dy float32) {
	if c.source == nil {
		return
	}
	side := float32(c.side())
	within := func(at float32, length int) float32 { return min(max(at, side/2), float32(length)-side/2) }
	c.centre.X = within(c.centre.X-dx*side/sizeCrop, c.source.Rect.Dx())
	c.centre.Y = within(c.centre.Y-dy*side/sizeCrop, c.source.Rect.Dy())
	c.Refresh()
}

// Square returns a copy of the part that is shown, or nil without a picture.
func (c *Crop) Square() *image.RGBA {
	if c.source == nil {
		return nil
	}
	side := c.side()
	corner := image.Pt(int(c.centre.X-float32(side)/2), int(c.centre.Y-float32(side)/2))
	square := image.NewRGBA(image.Rect(0, 0, side, side))
	draw.Draw(square, square.Rect, image.White, image.Point{}, draw.Src)
	draw.Draw(square, square.Rect, c.source, c.source.Rect.Min.Add(corner), draw.Over)
	return square
}

// Dragged implements fyne.Draggable.
func (c *Crop) Dragged(e *fyne.DragEvent) { c.move(e.Dragged.DX, e.Dragged.DY) }

// DragEnd implements fyne.Draggable.
func (c *Crop) DragEnd() {}

// Disabled implements fyne.Disableable, so that Tab skips a Crop without a picture.
func (c *Crop) Disabled() bool { return c.source == nil }

// Enable implements fyne.Disableable. Only SetPicture changes the state.
func (c *Crop) Enable() {}

// Disable implements fyne.Disableable. Only SetPicture changes the state.
func (c *Crop) Disable() {}

// FocusGained implements fyne.Focusable.
func (c *Crop) FocusGained() {
	c.focused = true
	c.Refresh()
	followFocus(c, 0)
}

// FocusLost implements fyne.Focusable.
func (c *Crop) FocusLost() {
	c.focused = false
	c.Refresh()
}

// TypedRune implements fyne.Focusable.
func (c *Crop) TypedRune(rune) {}

// TypedKey implements fyne.Focusable.
func (c *Crop) TypedKey(k *fyne.KeyEvent) {
	switch k.Name {
	case fyne.KeyLeft:
		c.move(-cropKeyStep, 0)
	case fyne.KeyRight:
		c.move(cropKeyStep, 0)
	case fyne.KeyUp:
		c.move(0, -cropKeyStep)
	case fyne.KeyDown:
		c.move(0, cropKeyStep)
	default:
		ForwardKey(c, k)
	}
}
