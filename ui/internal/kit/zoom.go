package kit

import (
	"image"
	"math"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"

	"tertulia/chat/picture"
)

// Limits of a Zoom.
const (
	MaxViewed = 4096 // longest side of a viewed picture, in pixels; safe on every GPU
	maxZoom   = 8    // points per image pixel
	zoomStep  = 1.25 // factor per key press or wheel notch
)

// Mipmaps returns p followed by successively halved copies (mipmaps). A GPU skips pixels when it shrinks an
// image by more than half.
func Mipmaps(p *image.RGBA) []*image.RGBA {
	const least = 600 // pixels on the longer side
	all := []*image.RGBA{p}
	for longer := max(p.Rect.Dx(), p.Rect.Dy()) / 2; longer >= least/2; longer /= 2 {
		all = append(all, picture.Shrink(all[len(all)-1], image.Pt(longer, longer)))
	}
	return all
}

// Zoom shows a picture that can be zoomed with the wheel and panned by dragging.
type Zoom struct {
	Paint
	OnBeside   func() // called for a click beside the picture
	OnKey      func(*fyne.KeyEvent)
	OnShortcut func(fyne.Shortcut)

	Image  *canvas.Image
	Sizes  []*image.RGBA // the result of [Mipmaps]; nil if there is no picture
	factor float32       // zoom factor; at 1 the whole picture fits
	shift  fyne.Position // offset of the picture's centre from the view's centre
}

// NewZoom returns a view without a picture.
func NewZoom() *Zoom {
	z := &Zoom{Image: NewImage(nil, 0), factor: 1}
	z.Place = z.draw
	z.ExtendBaseWidget(z)
	return z
}

// Set shows the picture whose sizes [Mipmaps] returned. nil clears the view.
func (z *Zoom) Set(sizes []*image.RGBA) {
	z.Sizes = sizes
	z.factor = 1
	z.Image.Image = nil
	z.Refresh()
}

// fitted returns the picture's size in pixels, and the points per pixel at zoom factor 1.
func (z *Zoom) fitted() (width, height, scale float32) {
	width, height = float32(z.Sizes[0].Rect.Dx()), float32(z.Sizes[0].Rect.Dy())
	return width, height, min(z.Size().Width/width, z.Size().Height/height, 1)
}

func (z *Zoom) draw(view fyne.Size) []fyne.CanvasObject {
	if z.Sizes == nil {
		return nil
	}
	w, h, scale := z.fitted()
	w, h = w*scale*z.factor, h*scale*z.factor
	overX, overY := max(w-view.Width, 0)/2, max(h-view.Height, 0)/2
	z.shift = fyne.NewPos(min(max(z.shift.X, -overX), overX), min(max(z.shift.Y, -overY), overY))
	pixels, best := w, z.Sizes[0]
	if c := fyne.CurrentApp().Driver().CanvasForObject(z); c != nil {
		pixels *= c.Scale()
	}
	for _, p := range z.Sizes {
		if float32(p.Rect.Dx()) >= pixels {
			best = p
		}
	}
	if z.Image.Image != best {
		z.Image.Image = best
		z.Image.Refresh()
	}
	return []fyne.CanvasObject{Put(z.Image, (view.Width-w)/2+z.shift.X, (view.Height-h)/2+z.shift.Y, w, h)}
}

// enlarge multiplies the zoom factor. The point at, relative to the centre of the view, stays fixed.
func (z *Zoom) enlarge(by float32, at fyne.Position) {
	if z.Sizes == nil {
		return
	}
	_, _, scale := z.fitted()
	factor := max(min(z.factor*by, maxZoom/scale), 1)
	by, z.factor = factor/z.factor, factor
	z.shift = fyne.NewPos(at.X+(z.shift.X-at.X)*by, at.Y+(z.shift.Y-at.Y)*by)
	z.Refresh()
}

func (z *Zoom) pan(by fyne.Delta) {
	z.shift = z.shift.Add(by)
	z.Refresh()
}

// Scrolled implements fyne.Scrollable.
func (z *Zoom) Scrolled(e *fyne.ScrollEvent) {
	const notch = 25 // points
	factor := float32(math.Pow(zoomStep, float64(e.Scrolled.DY/notch)))
	fromCentre := e.Position.SubtractXY(z.Size().Width/2, z.Size().Height/2)
	z.enlarge(factor, fromCentre)
}

// Dragged implements fyne.Draggable.
func (z *Zoom) Dragged(e *fyne.DragEvent) { z.pan(e.Dragged) }

// DragEnd implements fyne.Draggable.
func (z *Zoom) DragEnd() {}

// Tapped implements fyne.Tappable.
func (z *Zoom) Tapped(e *fyne.PointEvent) {
	in := e.Position.Subtract(z.Image.Position())
	size := z.Image.Size()
	outsideX := in.X < 0 || in.X > size.Width
	outsideY := in.Y < 0 || in.Y > size.Height
	if outsideX || outsideY {
		z.OnBeside()
	}
}

// FocusGained implements fyne.Focusable.
func (z *Zoom) FocusGained() {}

// FocusLost implements fyne.Focusable.
func (z *Zoom) FocusLost() {}

// TypedRune implements fyne.Focusable.
func (z *Zoom) TypedRune(r rune) {
	if by, ok := map[rune]float32{'+': zoomStep, '=': zoomStep, '-': 1 / zoomStep, '0': 0}[r]; ok {
		z.enlarge(by, fyne.Position{})
	}
}

// TypedKey implements fyne.Focusable. The arrows move a picture that is enlarged.
func (z *Zoom) TypedKey(e *fyne.KeyEvent) {
	const step = 80 // points
	arrows := map[fyne.KeyName]fyne.Delta{
		fyne.KeyLeft:  {DX: step},
		fyne.KeyRight: {DX: -step},
		fyne.KeyUp:    {DY: step},
		fyne.KeyDown:  {DY: -step},
	}
	if by, ok := arrows[e.Name]; ok && z.factor > 1.01 {
		z.pan(by)
		return
	}
	z.OnKey(e)
}

// TypedShortcut implements fyne.Shortcutable.
func (z *Zoom) TypedShortcut(s fyne.Shortcut) { z.OnShortcut(s) }
