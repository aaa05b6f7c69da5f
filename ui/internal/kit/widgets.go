// Package kit provides the theme and the general-purpose widgets of the window. It does not depend on rooms,
// messages or nodes.
//
// [Sheet] is a modal dialog, [Row] and [Section] are its parts, [Notice] is a banner for results and errors, [Picker] a search field with a list of
// matches, and [Area] a multi-line text input. Custom widgets embed [Paint] and build their canvas objects
// with a [Sketch]. [Tr] translates text into the current language.
//
// Widgets and the package's variables must be used only on the toolkit's goroutine.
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

// Paint is the base of custom-drawn widgets. Place returns the objects to draw, and is called on every resize
// and refresh.
type Paint struct {
	widget.BaseWidget

	Self  fyne.Widget // the widget that embeds this one
	Min   fyne.Size
	Place func(size fyne.Size) []fyne.CanvasObject
}

// ExtendBaseWidget must be called with the widget that embeds p, so that Fyne repaints the right object.
func (p *Paint) ExtendBaseWidget(w fyne.Widget) {
	p.Self = w
	p.BaseWidget.ExtendBaseWidget(w)
}

// CreateRenderer implements fyne.Widget.
func (p *Paint) CreateRenderer() fyne.WidgetRenderer { return &PaintRenderer{Paint: p} }

// PaintRenderer draws a Paint.
type PaintRenderer struct {
	Paint   *Paint
	size    fyne.Size // the size that objects were laid out for
	objects []fyne.CanvasObject
}

// Layout reuses the objects if the size is unchanged. Fyne calls Layout whenever it sees a new object, so
// creating objects on every call would loop forever.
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

// Tappable is a clickable Paint.
type Tappable struct {
	Paint
	OnTap func()
}

// Tapped implements fyne.Tappable.
func (t *Tappable) Tapped(*fyne.PointEvent) { t.OnTap() }

// Cursor implements desktop.Cursorable.
func (t *Tappable) Cursor() desktop.Cursor { return desktop.PointerCursor }

// Put sets the position and size of o, and returns o.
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

// Background is a background rectangle in a theme colour.
type Background struct {
	widget.BaseWidget
	Name   fyne.ThemeColorName
	radius float32
}

// NewBackground returns a background with the given corner radius.
func NewBackground(name fyne.ThemeColorName, radius float32) *Background {
	g := &Background{Name: name, radius: radius}
	g.ExtendBaseWidget(g)
	return g
}

// CreateRenderer implements fyne.Widget.
func (g *Background) CreateRenderer() fyne.WidgetRenderer {
	r := &backgroundRenderer{ground: g, rect: canvas.NewRectangle(theme.Color(g.Name))}
	r.rect.CornerRadius = g.radius
	return r
}

type backgroundRenderer struct {
	ground *Background
	rect   *canvas.Rectangle
}

func (r *backgroundRenderer) Layout(size fyne.Size)        { r.rect.Resize(size) }
func (r *backgroundRenderer) MinSize() fyne.Size           { return fyne.Size{} }
func (r *backgroundRenderer) Objects() []fyne.CanvasObject { return []fyne.CanvasObject{r.rect} }
func (r *backgroundRenderer) Destroy()                     {}
func (r *backgroundRenderer) Refresh() {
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

// Paragraph returns word-wrapped text in a theme size and colour.
func Paragraph(text string, size fyne.ThemeSizeName, c fyne.ThemeColorName, bold bool) *widget.RichText {
	t := widget.NewRichText(&widget.TextSegment{Text: text, Style: widget.RichTextStyle{
		ColorName: c, SizeName: size, TextStyle: StyleFor(text, fyne.TextStyle{Bold: bold}),
	}})
	t.Wrapping = fyne.TextWrapWord
	return t
}

// ParagraphNoWrap is like Paragraph, but does not wrap.
func ParagraphNoWrap(text string, size fyne.ThemeSizeName, c fyne.ThemeColorName, bold bool) *widget.RichText {
	t := Paragraph(text, size, c, bold)
	t.Wrapping = fyne.TextWrapOff
	return t
}

// SetParagraph sets a paragraph's text and reports whether it changed.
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

// FixedWidth is a layout that gives its content a fixed width and the height that the content needs.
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

// Relayout lays out c again after a child was shown, hidden or resized. Unlike Refresh, it does not refresh
// the children. It also triggers a repaint, which a new child cannot do itself: Fyne associates an object
// with a window only after painting it once.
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
	for _, edge := range []fyne.CanvasObject{o[0], o[2]} { // set the width first, since the height of wrapped text depends on it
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

// Tip is a one-line tooltip.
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

// Show displays text below at, right-aligned to it and kept within the bounds of over. It requests the
// repaint through over, because a tooltip that has never been painted cannot request one.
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

// Hide hides the tooltip.
func (t *Tip) Hide() {
	if t.Root.Visible() {
		t.Root.Hide()
	}
}

// RootLayout is the root layout of the window: the body, with the notice and the tooltip floating above it.
type RootLayout struct {
	// OnSize is called when the window is resized.
	OnSize func()
	// OnBare is called when the last open menu or dialog closes.
	OnBare func()
	// OnCover is called when a dialog may have opened or closed. It may be nil.
	OnCover func()

	Tip  *Tip
	size fyne.Size
}

// Layout implements fyne.Layout.
func (l *RootLayout) Layout(o []fyne.CanvasObject, size fyne.Size) {
	Put(o[0], 0, 0, size.Width, size.Height)
	if notice, ok := o[1].(*fyne.Container); ok && notice.Visible() {
		notice.Layout.(noticeLayout).float(size)
	}
	if size != l.size {
		l.size = size
		l.OnSize()
		for _, p := range popupIn {
			if rootLayoutOf(p.sheet.Canvas) == l {
				p.sheet.Fit()
			}
		}
	}
}

// rootLayoutOf returns the root layout of c, or nil if that is not a [RootLayout].
func rootLayoutOf(c fyne.Canvas) *RootLayout {
	if content, ok := c.Content().(*fyne.Container); ok {
		if l, ok := content.Layout.(*RootLayout); ok {
			return l
		}
	}
	return nil
}

// CoverChanged must be called after a dialog on c opens. It calls OnCover.
func CoverChanged(c fyne.Canvas) {
	if l := rootLayoutOf(c); l != nil && l.OnCover != nil {
		l.OnCover()
	}
}

// OverlayClosed must be called after a menu or dialog on c closes. If it was the last, OverlayClosed calls OnBare.
func OverlayClosed(c fyne.Canvas) {
	CoverChanged(c)
	if l := rootLayoutOf(c); l != nil && c.Overlays().Top() == nil {
		l.OnBare()
	}
}

// MinSize implements fyne.Layout. A notice never enlarges the window.
func (l *RootLayout) MinSize(o []fyne.CanvasObject) fyne.Size { return o[0].MinSize() }

// Strip is a status banner across the conversation. It is hidden while its text is empty.
type Strip struct {
	Root   *fyne.Container
	Text   *widget.RichText
	Action *Button // hidden until [Strip.SetAction] sets an action
}

// NewStrip returns an empty, hidden strip.
func NewStrip() *Strip {
	s := &Strip{Text: Paragraph("", theme.SizeNameCaptionText, ColorNoticeText, false)}
	s.Action = NewButton("", nil, nil)
	s.Action.Importance = widget.LowImportance
	s.Action.Hide()
	words := Padded(-4, -4, 0, 0, container.New(middle{}, s.Text))
	line := container.NewBorder(nil, nil, nil, container.NewCenter(s.Action), words)
	s.Root = container.NewStack(NewBackground(ColorNotice, 0), Padded(0, 0, PadEdge-8, PadEdge-8, line))
	s.Root.Hide()
	return s
}

// Set sets the text and reports whether it changed, in which case the height may have changed too.
func (s *Strip) Set(text string) bool {
	if !SetParagraph(s.Text, text) {
		return false
	}
	s.Root.Hidden = text == ""
	s.Root.Refresh()
	return true
}

// SetAction shows a button that calls do, or hides it if do is nil. It reports whether the button's visibility or
// label changed.
func (s *Strip) SetAction(label string, do func()) bool {
	s.Action.OnTapped = do
	if s.Action.Visible() == (do != nil) && (do == nil || s.Action.Text == label) {
		return false
	}
	s.Action.SetText(label)
	SetVisible(s.Action, do != nil)
	s.Root.Refresh()
	return true
}

// Bare returns a container without a layout.
func Bare(objects ...fyne.CanvasObject) *fyne.Container {
	return &fyne.Container{Objects: objects}
}

// NewText returns an empty canvas text with the given font size.
func NewText(size float32) *canvas.Text {
	t := canvas.NewText("", color.Black)
	t.TextSize = size
	return t
}

// NetworkIcon shows three connected nodes.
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

// SetVisible shows or hides o, unless it is already in that state.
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

// Centered is a layout that places objects at their minimum size, slightly above the centre.
type Centered struct{}

// NewImage returns an image that the GPU scales. By default, Fyne would scale it in software while drawing a
// frame.
func NewImage(p image.Image, radius float32) *canvas.Image {
	return &canvas.Image{Image: p, ScaleMode: canvas.ImageScaleFastest, CornerRadius: radius}
}

// Small returns a paragraph in small, muted letters.
func Small(text string) *widget.RichText {
	return Paragraph(text, theme.SizeNameCaptionText, ColorMuted, false)
}

// Mono returns a monospace paragraph, for text that is read character by character.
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
