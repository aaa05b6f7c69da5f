package ui

import (
	"slices"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/chat/weblink"
)

// Sizes of a shelf.
const (
	shelfColumns         = 4  // of pictures
	shelfLinks           = 10 // of one message
	shelfPicture float32 = 164
	shelfRow     float32 = 60
	shelfGap     float32 = 6
	shelfArrow   float32 = 34 // the corner of a cell that goes to its message
)

// shelf shows pictures in a grid, or files or links in rows. A click or Enter opens one. Its arrow, or the
// space bar, goes to its message.
type shelf struct {
	paint
	OnFile           func(*chat.Message)
	OnLink           func(address string)
	OnMessage        func(id string)
	OnNewer, OnOlder func()

	scroll   *scroll // around the shelf
	pictures *album[fileRef]
	has      chat.Content // "" until the items are known
	items    []shelfItem
	marked   int
	focused  bool
}

type shelfItem struct {
	*chat.Message
	link string // "": the item is the file
}

func newShelf() *shelf {
	f := &shelf{}
	f.place = f.draw
	f.ExtendBaseWidget(f)
	f.scroll = newScroll(f)
	return f
}

func (f *shelf) clear() {
	f.set("", nil)
	f.scroll.ScrollToTop()
}

func (f *shelf) set(has chat.Content, found []chat.Message) {
	f.has, f.items = has, nil
	for i := range found {
		m := &found[i]
		if has == chat.HasLink {
			links := slices.Compact(weblink.In(visible(m.Text)))
			for _, address := range links[:min(len(links), shelfLinks)] {
				f.items = append(f.items, shelfItem{m, address})
			}
		} else if m.File != nil {
			f.items = append(f.items, shelfItem{Message: m})
		}
	}
	last := max(len(f.items)-1, 0)
	at, size := f.cell(last)
	f.marked, f.min.Height = min(f.marked, last), at.Y+size.Height+shelfGap
	f.scroll.Refresh()
	f.Refresh()
}

func (f *shelf) columns() int {
	if f.has == chat.HasPicture {
		return shelfColumns
	}
	return 1
}

func (f *shelf) cell(i int) (fyne.Position, fyne.Size) {
	n, height := f.columns(), shelfRow
	if n > 1 {
		height = shelfPicture
	}
	width := (f.Size().Width - 2*padEdge + shelfGap) / float32(n)
	return fyne.NewPos(padEdge+float32(i%n)*width, 2*shelfGap+float32(i/n)*height), fyne.NewSize(width-shelfGap, height-shelfGap)
}

func (f *shelf) open(i int, toMessage bool) {
	if i >= len(f.items) {
		return
	}
	switch item := f.items[i]; {
	case toMessage:
		f.OnMessage(item.ID)
	case item.link != "":
		f.OnLink(item.link)
	default:
		f.OnFile(item.Message)
	}
}

// Tapped implements fyne.Tappable.
func (f *shelf) Tapped(e *fyne.PointEvent) {
	for i := range f.items {
		at, size := f.cell(i)
		if in := e.Position.Subtract(at); in.X >= 0 && in.Y >= 0 && in.X < size.Width && in.Y < size.Height {
			f.mark(i)
			f.open(i, in.X > size.Width-shelfArrow && (f.columns() == 1 || in.Y > size.Height-shelfArrow))
			return
		}
	}
}

// Cursor implements desktop.Cursorable.
func (f *shelf) Cursor() desktop.Cursor { return desktop.PointerCursor }

// FocusGained implements fyne.Focusable.
func (f *shelf) FocusGained() {
	f.focused = true
	f.Refresh()
}

// FocusLost implements fyne.Focusable.
func (f *shelf) FocusLost() {
	f.focused = false
	f.Refresh()
}

// TypedRune implements fyne.Focusable. The space is taken here and not as a key, or the composer would get it.
func (f *shelf) TypedRune(r rune) {
	if r == ' ' {
		f.open(f.marked, true)
	}
}

// TypedKey implements fyne.Focusable.
func (f *shelf) TypedKey(e *fyne.KeyEvent) {
	switch e.Name {
	case fyne.KeyLeft:
		f.mark(f.marked - 1)
	case fyne.KeyRight:
		f.mark(f.marked + 1)
	case fyne.KeyUp:
		f.mark(f.marked - f.columns())
	case fyne.KeyDown:
		f.mark(f.marked + f.columns())
	case fyne.KeyPageUp:
		f.OnNewer()
	case fyne.KeyPageDown:
		f.OnOlder()
	case fyne.KeyReturn, fyne.KeyEnter:
		f.open(f.marked, false)
	default:
		passOn(f, e)
	}
}

func (f *shelf) mark(i int) {
	f.marked = max(min(i, len(f.items)-1), 0)
	at, size := f.cell(f.marked)
	f.scroll.ScrollToOffset(fyne.NewPos(0, max(min(f.scroll.Offset.Y, at.Y-shelfGap), at.Y+size.Height-f.scroll.Size().Height)))
	f.Refresh()
}

func (f *shelf) draw(whole fyne.Size) []fyne.CanvasObject {
	const icon = 18
	s := &sketch{}
	if f.has != "" && len(f.items) == 0 {
		t := ink{size: textSizeBody, color: colorMuted}.text(tr(textSharedNone))
		s.line(t, (whole.Width-t.MinSize().Width)/2, whole.Height/3)
	}
	for i, item := range slices.Backward(f.items) { // the album first reads what it was asked for last
		at, size := f.cell(i)
		ground := canvas.NewRectangle(theme.Color(colorBubble))
		if ground.CornerRadius = 8; f.focused && i == f.marked {
			ground.StrokeWidth, ground.StrokeColor = 2, theme.Color(theme.ColorNamePrimary)
		}
		s.add(ground, at.X, at.Y, size.Width, size.Height)
		arrow := size.Height / 2
		if f.has == chat.HasPicture {
			arrow = size.Height - shelfArrow/2
			f.drawPicture(s, item.Message, at, size)
		} else {
			item.drawRow(s, at, size)
		}
		s.add(canvas.NewImageFromResource(theme.NavigateNextIcon()), at.X+size.Width-(shelfArrow+icon)/2, at.Y+arrow-icon/2, icon, icon)
	}
	return s.objects
}

func (f *shelf) drawPicture(s *sketch, m *chat.Message, at fyne.Position, size fyne.Size) {
	const rim, pad = 4, 8
	small := ink{size: textSizeSmall, color: colorMuted}
	s.word(byWhom(m), small, at.X+pad, at.Y+size.Height-(shelfArrow+small.height())/2, size.Width-shelfArrow)
	if isPicture(m.File) && m.File.State == chat.FileHere {
		if p, _ := f.pictures.get(fileRef{m.RoomID, m.ID}); p != nil {
			picture := newImage(p, radiusCorner)
			picture.FillMode = canvas.ImageFillCover
			s.add(picture, at.X+rim, at.Y+rim, size.Width-2*rim, size.Height-shelfArrow)
			return
		}
	}
	drawDeed(s, m.File, at.AddXY(size.Width/2, size.Height/2))
	s.word(visibleLine(m.File.Name), ink{textSizeSmall, colorText, true}, at.X+pad, at.Y+pad, size.Width-2*pad)
	s.word(fileStatus(m.File), small, at.X+pad, at.Y+pad+small.height(), size.Width-2*pad)
}

func (item shelfItem) drawRow(s *sketch, at fyne.Position, size fyne.Size) {
	const pad = 12
	large, small := ink{size: textSizeBody, color: theme.ColorNameHyperlink}, ink{size: textSizeSmall, color: colorMuted}
	x, y := at.X+pad, at.Y+(size.Height-large.height()-small.height())/2
	width, more := size.Width-pad-shelfArrow, oneLine(item.Text)
	switch {
	case item.link == "":
		drawDeed(s, item.File, at.AddXY(pad+sizeFileSign/2, size.Height/2))
		x, width, more = x+sizeFileSign+pad, width-sizeFileSign-pad, fileStatus(item.File)
		s.line(ink{textSizeBody, colorText, true}.text(fitFileName(item.File.Name, width)), x, y)
	case isInvite(item.link) && inviteName(item.link) != "":
		s.word(inviteName(item.link), large, x, y, width)
	default:
		s.word(item.link, large, x, y, width)
	}
	s.word(byWhom(item.Message)+" · "+more, small, x, y+large.height(), width)
}

// drawDeed draws the sign of what a click on a file does.
func drawDeed(s *sketch, f *chat.File, middle fyne.Position) {
	sign := theme.NewPrimaryThemedResource(theme.Icon(fileDeeds[f.State].sign))
	s.add(canvas.NewImageFromResource(sign), middle.X-sizeFileSign/2, middle.Y-sizeFileSign/2, sizeFileSign, sizeFileSign)
}

func byWhom(m *chat.Message) string {
	return textOfMoment(m.Time.Local(), time.Now()) + " · " + visibleLine(m.Author())
}
