package phones

import (
	"image/color"
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/layout"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/action"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheets"
	"tertulia/ui/internal/typeset"
)

// code shows the join address as a QR code and as text, or the reason why there is none.
type code struct {
	link string // "" while none is shown

	root       *fyne.Container
	picture    *kit.QrPicture
	square     *kit.Tappable
	cover      *kit.Button // shown instead of the QR code
	trouble    *kit.Remark
	address    fyne.CanvasObject
	typed      *widget.RichText
	copier     *kit.Button
	fullscreen *fullscreenCode
}

func newCode(h *sheets.Host, title, copyLabel string) *code {
	c := &code{
		picture:    kit.NewQRPicture(),
		square:     &kit.Tappable{},
		cover:      kit.NewButton("", theme.VisibilityIcon(), nil),
		trouble:    kit.NewRemark(),
		typed:      kit.Mono(""),
		fullscreen: newFullscreenCode(h.Win.Canvas(), markup.VisibleLine(title)),
	}
	c.square.OnTap = c.fullscreen.open
	c.square.Place = func(size fyne.Size) []fyne.CanvasObject {
		return []fyne.CanvasObject{kit.Put(c.picture.Raster, 0, 0, size.Width, size.Height)}
	}
	c.square.ExtendBaseWidget(c.square)
	c.cover.Importance = widget.HighImportance
	background := kit.NewBackground(theme.ColorNameInputBackground, 10)
	layers := container.NewStack(background, container.NewCenter(c.cover), c.square)
	c.root = container.NewGridWrap(c.square.Min, layers)
	c.copier = kit.NewIconButton(copyLabel, theme.ContentCopyIcon(), func() {
		h.App.Clipboard().SetContent(c.link)
		c.copier.SetIcon(theme.ConfirmIcon())
	})
	enlarge := kit.NewIconButton(kit.Tr(phrase.PhonesEnlarge), theme.ViewFullScreenIcon(), c.fullscreen.open)
	c.address = kit.Padded(0, 0, 8, 0, container.NewStack(kit.NewBackground(theme.ColorNameInputBackground, 10),
		container.NewBorder(nil, nil, nil, container.NewCenter(kit.Column(0, c.copier, enlarge)), c.typed)))
	return c
}

func (c *code) resize(side float32) {
	c.square.Min = fyne.NewSquareSize(side)
	c.root.Layout = layout.NewGridWrapLayout(c.square.Min)
	kit.Relayout(c.root)
}

func (c *code) show(link, warning string) { c.set(link, warning, "") }

// withhold hides the QR code, and shows an optional reason and an optional button labelled cover.
func (c *code) withhold(reason, cover string) { c.set("", reason, cover) }

func (c *code) set(link, reason, cover string) {
	if link != c.link {
		c.link = link
		c.picture.SetExact(link)
		c.fullscreen.set(link)
		c.copier.SetIcon(theme.ContentCopyIcon())
		kit.SetParagraph(c.typed, strings.Join(action.Typed(link), "\n"))
	}
	c.trouble.Set(reason, true)
	c.cover.SetText(cover)
	kit.SetVisible(c.cover, cover != "")
	kit.SetVisible(c.square, link != "")
	kit.SetVisible(c.address, link != "")
}

// fullscreenCode is a full-window QR code, for use with a projector. A click or a key closes it.
type fullscreenCode struct {
	kit.Tappable
	canvas  fyne.Canvas
	title   string
	advice  string // how to scan the code
	picture *kit.QrPicture
	link    string
	waiting int // number of people waiting for approval
	shown   bool
	below   func(*fyne.KeyEvent) // the key handler to restore on close
}

func newFullscreenCode(c fyne.Canvas, title string) *fullscreenCode {
	w := &fullscreenCode{canvas: c, title: title, picture: kit.NewQRPicture()}
	w.OnTap, w.Place = w.close, w.draw
	w.ExtendBaseWidget(w)
	return w
}

func (w *fullscreenCode) set(link string) {
	w.link = link
	if link == "" {
		w.close()
	}
	w.picture.SetExact(link)
	w.Refresh()
}

func (w *fullscreenCode) setWaiting(n int) {
	if n != w.waiting {
		w.waiting = n
		w.Refresh()
	}
}

func (w *fullscreenCode) open() {
	w.shown, w.below = true, w.canvas.OnTypedKey()
	w.Resize(w.canvas.Size())
	w.canvas.Overlays().Add(w)
	w.canvas.SetOnTypedKey(func(*fyne.KeyEvent) { w.close() })
}

func (w *fullscreenCode) close() {
	if w.shown {
		w.shown = false
		w.canvas.Overlays().Remove(w)
		w.canvas.SetOnTypedKey(w.below)
	}
}

// draw draws black on white in every theme. The text scales with the window.
func (w *fullscreenCode) draw(size fyne.Size) []fyne.CanvasObject {
	if size.IsZero() {
		return nil
	}
	s := &kit.Sketch{}
	letters := min(size.Height/24, size.Width/48)
	line := func(text string, y float32, style fyne.TextStyle) {
		t := kit.SetText(kit.NewText(letters), text, color.Black)
		t.TextStyle = style
		s.Line(t, (size.Width-t.MinSize().Width)/2, y)
	}
	edge := 3.25 * letters
	s.Add(canvas.NewRectangle(color.White), 0, 0, size.Width, size.Height)
	s.Add(w.picture.Raster, 0, edge, size.Width, size.Height-2*edge)
	line(typeset.FitLine(w.title, size.Width, letters, true), letters/2, fyne.TextStyle{Bold: true})
	line(strings.Join(action.Typed(w.link), ""), size.Height-edge, fyne.TextStyle{})
	letters *= 0.7
	line(w.advice, edge-1.75*letters, fyne.TextStyle{})
	foot := kit.Tr(phrase.PhonesWallLeave)
	if w.waiting > 0 {
		foot = kit.Tr(phrase.PhonesWaiting, count(w.waiting)) + " · " + foot
	}
	line(foot, size.Height-2*letters, fyne.TextStyle{})
	return s.Objects
}
