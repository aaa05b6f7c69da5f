package kit

import (
	"image/color"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/theme"

	"tertulia/internal/text/markup"
	"tertulia/ui/internal/typeset"
)

// Sketch collects canvas objects that are laid out from top to bottom at a known width. After drawing, Y is
// the total height. Fyne's wrapping text, in contrast, reports its height only after a layout pass.
type Sketch struct {
	Width   float32
	Y       float32
	Objects []fyne.CanvasObject
}

// Ink is a text style: size, colour and weight.
type Ink struct {
	Size  float32
	Color fyne.ThemeColorName
	Bold  bool
}

// Text returns s as a canvas text in this style.
func (k Ink) Text(s string) *canvas.Text {
	t := SetText(NewText(k.Size), s, theme.Color(k.Color))
	t.TextStyle.Bold = k.Bold
	return t
}

// Height returns the height of a line.
func (k Ink) Height() float32 { return TextHeight(k.Size) }

// TextHeight returns the line height for a font size.
func TextHeight(size float32) float32 { return fyne.MeasureText("M", size, fyne.TextStyle{}).Height }

// Add appends an object with the given position and size.
func (s *Sketch) Add(o fyne.CanvasObject, x, y, w, h float32) {
	if t, ok := o.(*canvas.Text); ok {
		s.Objects = append(s.Objects, PutText(t, x, y, w, h))
		return
	}
	s.Objects = append(s.Objects, Put(o, x, y, w, h))
}

// Label draws one line of text, truncated to width, and returns its width.
func (s *Sketch) Label(text string, k Ink, x, y, width float32) float32 {
	return s.Line(k.Text(typeset.FitLine(text, width, k.Size, k.Bold)), x, y)
}

// Line adds t at the given position and returns its width.
func (s *Sketch) Line(t *canvas.Text, x, y float32) float32 {
	m := t.MinSize()
	s.Add(t, x, y, m.Width, m.Height)
	return m.Width
}

// RightAligned draws one line of text, right-aligned at right, and returns its width.
func (s *Sketch) RightAligned(text string, k Ink, right, y float32) float32 {
	t := k.Text(text)
	return s.Line(t, right-t.MinSize().Width, y)
}

// Excerpt draws an author and a one-line excerpt of a message, highlighting the words that match query.
func (s *Sketch) Excerpt(who, text, query string, k Ink, x, y, width float32) {
	var line string
	if query == "" {
		line = typeset.CutLine(who+text, width, k.Size, false)
	} else {
		line = typeset.Excerpt(who+text, query, width, k.Size)
	}
	for _, part := range typeset.VisualRuns(who, line, query) {
		ink := k
		if part.Emphasis == markup.Bold {
			ink.Bold, ink.Color = true, theme.ColorNamePrimary
		}
		x += s.Line(ink.Text(part.Shown()), x, y)
	}
}

// Prose draws wrapped text at Y and advances Y past it.
func (s *Sketch) Prose(text string, k Ink, x, width float32) {
	s.Y += s.proseAt(text, k, x, s.Y, width)
}

// proseAt draws wrapped text and returns how high it is.
func (s *Sketch) proseAt(text string, k Ink, x, y, width float32) float32 {
	size := k.Size
	if k.Bold {
		size *= 1.08 // Wrap measures regular letters, which are narrower
	}
	lines, _ := typeset.Wrap(text, width, size)
	for i, line := range lines {
		t := k.Text(line)
		s.Add(t, x, y+float32(i)*k.Height(), t.MinSize().Width, k.Height())
	}
	return float32(len(lines)) * k.Height()
}

// Card calls draw and puts a rounded, padded background of the given width behind its output.
func (s *Sketch) Card(name fyne.ThemeColorName, x, width float32, draw func(x, width float32)) {
	const pad = 14
	ground := canvas.NewRectangle(theme.Color(name))
	ground.CornerRadius = RadiusBubble
	top := s.Y
	s.Objects = append(s.Objects, ground)
	s.Y += pad - 2
	draw(x+pad, width-2*pad)
	s.Y += pad - 2
	Put(ground, x, top, width, s.Y-top)
}

// Dot returns a filled circle or a ring, as used for online and offline.
func Dot(c color.Color, filled bool) *canvas.Circle {
	circle := canvas.NewCircle(color.Transparent)
	circle.StrokeColor, circle.StrokeWidth = c, 2
	if filled {
		circle.FillColor = c
	}
	return circle
}

// Board is a widget that displays a Sketch and takes its height from it.
type Board struct {
	Paint
	draw func(s *Sketch)
}

// NewBoard returns a board that calls draw whenever its width changes.
func NewBoard(draw func(s *Sketch)) *Board {
	b := &Board{draw: draw}
	b.Place = func(size fyne.Size) []fyne.CanvasObject { return b.Sketch(size.Width).Objects }
	b.ExtendBaseWidget(b)
	return b
}

// Sketch draws the content at the given width and sets the board's minimum height to match.
func (b *Board) Sketch(width float32) *Sketch {
	s := &Sketch{Width: width}
	b.draw(s)
	b.Min.Height = s.Y
	return s
}

// Badge draws short text on a pill, right-aligned at right, and returns its width.
func (s *Sketch) Badge(text string, muted bool, right, y float32) float32 {
	back, k := ColorBadge, Ink{TextSizeTiny, theme.ColorNameForegroundOnPrimary, true}
	if muted {
		back, k.Color = ColorDay, ColorDayText
	}
	words := k.Text(text)
	m := words.MinSize()
	wide, high := max(m.Width+12, m.Height+4), m.Height+4
	pill := canvas.NewRectangle(theme.Color(back))
	pill.CornerRadius = high / 2
	s.Add(pill, right-wide, y, wide, high)
	s.Line(words, right-(wide+m.Width)/2, y+2)
	return wide
}

// Emoji draws an emoji centred on (x, y).
func (s *Sketch) Emoji(text string, size, x, y float32) {
	t := Ink{Size: size, Color: ColorText}.Text(text)
	s.Line(t, x-t.MinSize().Width/2, y-t.MinSize().Height/2)
}

// Centred draws one line with its middle at x.
func (s *Sketch) Centred(text string, k Ink, x, y, width float32) {
	t := k.Text(typeset.FitLine(text, width, k.Size, k.Bold))
	s.Line(t, x-t.MinSize().Width/2, y)
}

// SizeCheck is the diameter, in points, of the circle that Check draws.
const SizeCheck = 20

// Check draws a circle, with a tick if it is on.
func (s *Sketch) Check(at fyne.Position, on bool) {
	if !on {
		s.Add(Dot(theme.Color(ColorMuted), false), at.X, at.Y, SizeCheck, SizeCheck)
		return
	}
	s.Add(Dot(theme.Color(theme.ColorNamePrimary), true), at.X, at.Y, SizeCheck, SizeCheck)
	for _, end := range []fyne.Position{at.AddXY(5, 10), at.AddXY(15, 6)} {
		s.Objects = append(s.Objects, &canvas.Line{
			Position1:   at.AddXY(8.5, 14),
			Position2:   end,
			StrokeWidth: 2,
			StrokeColor: theme.Color(theme.ColorNameForegroundOnPrimary),
		})
	}
}
