// Package kit has the theme and the general widgets of the window: fields, buttons, sheets, notices,
// pickers and drawing by hand. It knows no room, message or node.
package kit

import (
	"image"
	"image/color"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/layout"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/assets"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/monogram"
)

// Paint is a widget drawn by hand: place is called for every change of size
// or theme, and answers with what to draw.
type Paint struct {
	widget.BaseWidget

	Self  fyne.Widget // the widget that embeds this one
	Min   fyne.Size
	Place func(size fyne.Size) []fyne.CanvasObject
}

// ExtendBaseWidget is to be called with the widget that embeds p: only by that does
// the toolkit know what has to be painted anew.
func (p *Paint) ExtendBaseWidget(w fyne.Widget) {
	p.Self = w
	p.BaseWidget.ExtendBaseWidget(w)
}

// CreateRenderer implements fyne.Widget.
func (p *Paint) CreateRenderer() fyne.WidgetRenderer { return &PaintRenderer{Paint: p} }

// PaintRenderer draws a Paint.
type PaintRenderer struct {
	Paint   *Paint
	size    fyne.Size // for which the objects were placed
	objects []fyne.CanvasObject
}

// Layout keeps the objects where the size is the same: the toolkit asks for it when
// it meets an object for the first time, and would never come to rest.
func (r *PaintRenderer) Layout(size fyne.Size) {
	if r.objects == nil || size != r.size {
		r.size, r.objects = size, r.Paint.Place(size)
	}
}

// MinSize implements fyne.WidgetRenderer.
func (r *PaintRenderer) MinSize() fyne.Size { return r.Paint.Min }

// Objects implements fyne.WidgetRenderer.
func (r *PaintRenderer) Objects() []fyne.CanvasObject { return r.objects }

// Destroy implements fyne.WidgetRenderer.
func (r *PaintRenderer) Destroy() {}

// Refresh implements fyne.WidgetRenderer.
func (r *PaintRenderer) Refresh() {
	r.size = r.Paint.Size()
	r.objects = r.Paint.Place(r.size)
	canvas.Refresh(r.Paint.Self)
}

// Tappable is a paint that can be clicked.
type Tappable struct {
	Paint
	OnTap func()
}

// Tapped implements fyne.Tappable.
func (t *Tappable) Tapped(*fyne.PointEvent) { t.OnTap() }

// Cursor implements desktop.Cursorable.
func (t *Tappable) Cursor() desktop.Cursor { return desktop.PointerCursor }

// Put gives o a place and a size, and returns it.
func Put(o fyne.CanvasObject, x, y, w, h float32) fyne.CanvasObject {
	if t, ok := o.(*canvas.Text); ok {
		return PutText(t, x, y, w, h)
	}
	o.Resize(fyne.NewSize(w, h))
	o.Move(fyne.NewPos(x, y))
	return o
}

// SetText gives t a text and a colour, and returns it.
func SetText(t *canvas.Text, text string, c color.Color) *canvas.Text {
	t.Text, t.Color = text, c
	return t
}

// Ground is a plain area in a colour of the theme.
type Ground struct {
	widget.BaseWidget
	Name   fyne.ThemeColorName
	radius float32
}

// NewGround returns an area with round corners.
func NewGround(name fyne.ThemeColorName, radius float32) *Ground {
	g := &Ground{Name: name, radius: radius}
	g.ExtendBaseWidget(g)
	return g
}

// CreateRenderer implements fyne.Widget.
func (g *Ground) CreateRenderer() fyne.WidgetRenderer {
	r := &groundRenderer{ground: g, rect: canvas.NewRectangle(theme.Color(g.Name))}
	r.rect.CornerRadius = g.radius
	return r
}

type groundRenderer struct {
	ground *Ground
	rect   *canvas.Rectangle
}

func (r *groundRenderer) Layout(size fyne.Size)        { r.rect.Resize(size) }
func (r *groundRenderer) MinSize() fyne.Size           { return fyne.Size{} }
func (r *groundRenderer) Objects() []fyne.CanvasObject { return []fyne.CanvasObject{r.rect} }
func (r *groundRenderer) Destroy()                     {}
func (r *groundRenderer) Refresh() {
	r.rect.FillColor = theme.Color(r.ground.Name)
	r.rect.Refresh()
}

// Padded puts space around content, in pixels.
func Padded(top, bottom, left, right float32, content fyne.CanvasObject) fyne.CanvasObject {
	return container.New(layout.NewCustomPaddedLayout(top, bottom, left, right), content)
}

// Column stacks objects with a gap in pixels.
func Column(gap float32, objects ...fyne.CanvasObject) *fyne.Container {
	return container.New(layout.NewCustomPaddedVBoxLayout(gap), objects...)
}

// Paragraph is wrapped text of the theme's colours.
func Paragraph(text string, size fyne.ThemeSizeName, c fyne.ThemeColorName, bold bool) *widget.RichText {
	t := widget.NewRichText(&widget.TextSegment{Text: text, Style: widget.RichTextStyle{
		ColorName: c, SizeName: size, TextStyle: StyleFor(text, fyne.TextStyle{Bold: bold}),
	}})
	t.Wrapping = fyne.TextWrapWord
	return t
}

// ParagraphOff is a paragraph of one line.
func ParagraphOff(text string, size fyne.ThemeSizeName, c fyne.ThemeColorName, bold bool) *widget.RichText {
	t := Paragraph(text, size, c, bold)
	t.Wrapping = fyne.TextWrapOff
	return t
}

// SetParagraph gives a paragraph a text, and tells whether that is another.
func SetParagraph(t *widget.RichText, text string) bool {
	segment := t.Segments[0].(*widget.TextSegment)
	if segment.Text == text {
		return false
	}
	segment.Text, segment.Style.TextStyle = text, StyleFor(text, segment.Style.TextStyle)
	t.Refresh()
	return true
}

// SetEnabled enables or disables a widget.
func SetEnabled(w fyne.Disableable, on bool) {
	if on {
		w.Enable()
	} else {
		w.Disable()
	}
}

// FixedWidth gives its content a width and the height it then wants.
type FixedWidth float32

// Layout implements fyne.Layout.
func (w FixedWidth) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	for _, o := range objects {
		width := min(float32(w), size.Width)
		o.Resize(fyne.NewSize(width, size.Height))
		o.Move(fyne.NewPos((size.Width-width)/2, 0))
	}
}

// MinSize implements fyne.Layout.
func (w FixedWidth) MinSize(objects []fyne.CanvasObject) fyne.Size {
	size := fyne.NewSize(float32(w), 0)
	for _, o := range objects {
		size.Height = max(size.Height, o.MinSize().Height)
	}
	return size
}

// Relayout lays c out again after one of its objects came, went or changed
// size; unlike Refresh it draws nothing anew. The window is painted: an object that
// comes for the first time cannot ask for that itself, since the toolkit knows only
// what it has painted to be in a window.
func Relayout(c *fyne.Container) {
	c.Layout.Layout(c.Objects, c.Size())
	if c.Visible() {
		c.Hide()
		c.Show()
	}
}

// Frame puts its second object between the first, at the top, and the third,
// at the bottom, without gaps.
type Frame struct{}

// Layout implements fyne.Layout.
func (Frame) Layout(o []fyne.CanvasObject, size fyne.Size) {
	for _, edge := range []fyne.CanvasObject{o[0], o[2]} { // wrapped text is as high as its width makes it
		edge.Resize(fyne.NewSize(size.Width, edge.MinSize().Height))
	}
	top, bottom := o[0].MinSize().Height, o[2].MinSize().Height
	Put(o[0], 0, 0, size.Width, top)
	Put(o[1], 0, top, size.Width, max(size.Height-top-bottom, 0))
	Put(o[2], 0, size.Height-bottom, size.Width, bottom)
}

// MinSize implements fyne.Layout.
func (Frame) MinSize(objects []fyne.CanvasObject) fyne.Size {
	var size fyne.Size
	for _, o := range objects {
		m := o.MinSize()
		size = fyne.NewSize(max(size.Width, m.Width), size.Height+m.Height)
	}
	return size
}

// Tip is a line of words beside the pointer, over what else is drawn.
type Tip struct {
	Root *fyne.Container
	rect *canvas.Rectangle
	Text *canvas.Text
}

// NewTip returns a tip that is hidden.
func NewTip() *Tip {
	t := &Tip{rect: canvas.NewRectangle(color.Transparent), Text: NewText(TextSizeSmall)}
	t.rect.CornerRadius = 6
	t.Root = Bare(t.rect, t.Text)
	t.Root.Hide()
	return t
}

// Show puts text below at, its right edge there, within what it lies over. That has
// been painted, so it can ask for being painted again: the tip itself cannot.
func (t *Tip) Show(text string, at fyne.Position, over fyne.CanvasObject) {
	if t.Root.Visible() && t.Text.Text == text && t.Root.Position() == at {
		return
	}
	SetText(t.Text, text, theme.Color(theme.ColorNameBackground))
	t.rect.FillColor = theme.Color(theme.ColorNameForeground)
	m, area := t.Text.MinSize(), over.Size()
	w, h := m.Width+16, m.Height+8
	t.Root.Move(at)
	x := min(max(at.X-w, 4), max(area.Width-w-4, 4)) - at.X
	y := float32(4)
	if at.Y+y+h > area.Height {
		y = -h - 30
	}
	Put(t.rect, x, y, w, h)
	Put(t.Text, x+8, y+4, m.Width, m.Height)
	t.Root.Show()
	t.rect.Refresh()
	t.Text.Refresh()
	canvas.Refresh(over)
}

// Hide takes the tip away.
func (t *Tip) Hide() {
	if t.Root.Visible() {
		t.Root.Hide()
	}
}

// Whole lays out all that is in the window: the body, and over it the notice and
// the tip, which find their own places.
type Whole struct {
	// OnSize is called when the window has another size.
	OnSize func()
	// OnBare is called when the last menu or sheet over the window is gone.
	OnBare func()

	Tip  *Tip
	size fyne.Size
}

// Layout implements fyne.Layout.
func (l *Whole) Layout(o []fyne.CanvasObject, size fyne.Size) {
	Put(o[0], 0, 0, size.Width, size.Height)
	if notice, ok := o[1].(*fyne.Container); ok && notice.Visible() {
		notice.Layout.(noticeLayout).float(size)
	}
	if size != l.size {
		l.size = size
		l.OnSize()
		for _, p := range popupIn {
			if wholeOf(p.sheet.Canvas) == l {
				p.sheet.Fit()
			}
		}
	}
}

// wholeOf is the layout of all that is in c, nil where another is.
func wholeOf(c fyne.Canvas) *Whole {
	if content, ok := c.Content().(*fyne.Container); ok {
		if l, ok := content.Layout.(*Whole); ok {
			return l
		}
	}
	return nil
}

// Uncover is to be called when a menu or a sheet over c is gone.
func Uncover(c fyne.Canvas) {
	if l := wholeOf(c); l != nil && c.Overlays().Top() == nil {
		l.OnBare()
	}
}

// MinSize implements fyne.Layout. A notice never enlarges the window.
func (l *Whole) MinSize(o []fyne.CanvasObject) fyne.Size { return o[0].MinSize() }

// Strip is a line of calm words across the room; it is gone when there are none.
type Strip struct {
	Root   *fyne.Container
	Text   *widget.RichText
	Action *Button // beside the words; hidden until Offer
}

// NewStrip returns a strip without words.
func NewStrip() *Strip {
	s := &Strip{Text: Paragraph("", theme.SizeNameCaptionText, ColorNoticeText, false)}
	s.Action = NewButton("", nil, nil)
	s.Action.Importance = widget.LowImportance
	s.Action.Hide()
	line := container.NewBorder(nil, nil, nil, container.NewCenter(s.Action), Padded(-4, -4, 0, 0, container.New(middle{}, s.Text)))
	s.Root = container.NewStack(NewGround(ColorNotice, 0), Padded(0, 0, PadEdge-8, PadEdge-8, line))
	s.Root.Hide()
	return s
}

// Set tells whether the strip wants another height.
func (s *Strip) Set(text string) bool {
	if !SetParagraph(s.Text, text) {
		return false
	}
	s.Root.Hidden = text == ""
	s.Root.Refresh()
	return true
}

// Offer shows a button that calls do, or none if do is nil. It tells whether the button came or went.
func (s *Strip) Offer(label string, do func()) bool {
	if s.Action.OnTapped = do; s.Action.Visible() == (do != nil) && (do == nil || s.Action.Text == label) {
		return false
	}
	s.Action.SetText(label)
	SetVisible(s.Action, do != nil)
	s.Root.Refresh()
	return true
}

// Bare is a container that lays nothing out.
func Bare(objects ...fyne.CanvasObject) *fyne.Container {
	return &fyne.Container{Objects: objects}
}

// NewText returns an empty line with letters of a size.
func NewText(size float32) *canvas.Text {
	t := canvas.NewText("", color.Black)
	t.TextSize = size
	return t
}

// NetworkIcon is three members with a line between each two.
var NetworkIcon = theme.NewThemedResource(fyne.NewStaticResource("network.svg", []byte(
	`<svg xmlns="http://www.w3.org/2000/svg" width="24" height="24" viewBox="0 0 24 24"><path fill="#000000" d="`+
		`M12 2a3.2 3.2 0 1 0 0 6.4a3.2 3.2 0 1 0 0-6.4z`+
		`M5 15.4a3.2 3.2 0 1 0 0 6.4a3.2 3.2 0 1 0 0-6.4z`+
		`M19 15.4a3.2 3.2 0 1 0 0 6.4a3.2 3.2 0 1 0 0-6.4z`+
		`M9.8 7.2l1.6 0.8l-4.3 8.6l-1.6-0.8z M14.2 7.2l-1.6 0.8l4.3 8.6l1.6-0.8z M7 17.7h10v1.8h-10z`+
		`"/></svg>`)))

// PhoneIcon is a mobile phone.
var PhoneIcon = theme.NewThemedResource(fyne.NewStaticResource("phone.svg", []byte(
	`<svg xmlns="http://www.w3.org/2000/svg" width="24" height="24" viewBox="0 0 24 24"><path fill="#000000" d="`+
		`M8 2h8a2 2 0 0 1 2 2v16a2 2 0 0 1-2 2h-8a2 2 0 0 1-2-2v-16a2 2 0 0 1 2-2z M8 5v13h8v-13z`+
		`"/></svg>`)))

// SetVisible shows or hides o. It does nothing if o is so already.
func SetVisible(o fyne.CanvasObject, visible bool) {
	switch {
	case visible == o.Visible():
	case visible:
		o.Show()
	default:
		o.Hide()
	}
}

// AppIcon returns the program's icon.
func AppIcon() fyne.Resource { return fyne.NewStaticResource("icon.svg", assets.IconSVG) }

// Centered puts objects in the middle, a little above, at the size they want.
type Centered struct{}

// NewImage shows a picture that the graphics card scales: the toolkit would do that within a frame.
func NewImage(p image.Image, radius float32) *canvas.Image {
	return &canvas.Image{Image: p, ScaleMode: canvas.ImageScaleFastest, CornerRadius: radius}
}

// Small returns a paragraph in small, muted letters.
func Small(text string) *widget.RichText {
	return Paragraph(text, theme.SizeNameCaptionText, ColorMuted, false)
}

// Mono is text that is read letter by letter.
func Mono(text string) *widget.RichText {
	t := Paragraph(markup.VisibleLine(text), theme.SizeNameText, theme.ColorNameForeground, false)
	t.Segments[0].(*widget.TextSegment).Style.TextStyle.Monospace = true
	return t
}

// Initials is the first letter of name, for an avatar.
func Initials(name string) string { return monogram.Letter(name) }

// Layout implements fyne.Layout.
func (Centered) Layout(objects []fyne.CanvasObject, size fyne.Size) {
	for _, o := range objects {
		m := o.MinSize()
		m.Width = min(m.Width, size.Width)
		o.Resize(m)
		o.Move(fyne.NewPos((size.Width-m.Width)/2, max((size.Height-m.Height)*0.42, 0)))
	}
}

// MinSize implements fyne.Layout.
func (Centered) MinSize(objects []fyne.CanvasObject) fyne.Size {
	return layout.NewCenterLayout().MinSize(objects)
}
