package files

import (
	"slices"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat"
	"tertulia/chat/weblink"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/locale/zone"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/pictures"
)

// Sizes and limits of a [Gallery].
const (
	galleryColumns         = 4  // columns in the picture grid
	galleryLinks           = 10 // maximum links listed per message
	galleryPicture float32 = 164
	galleryRow     float32 = 60
	galleryGap     float32 = 6
	galleryArrow   float32 = 34 // size of the cell's "go to message" arrow
)

// Gallery shows pictures in a grid, or files or links in rows. A click or Enter opens an item. The item's arrow
// or the space bar jumps to its message.
type Gallery struct {
	kit.Paint
	OnFile           func(*chat.Message)
	OnLink           func(address string)
	OnMessage        func(id string)
	OnNewer, OnOlder func()

	scroll   *kit.Scroll // the enclosing scroll container
	Pictures *pictures.Cache[pictures.FileRef]
	has      chat.Content // kind of content shown; "" until loaded
	Items    []galleryItem
	marked   int
	focused  bool
}

type galleryItem struct {
	*chat.Message
	link string // "" if the item is the message's file
}

func newGallery() *Gallery {
	f := &Gallery{}
	f.Place = f.draw
	f.ExtendBaseWidget(f)
	f.scroll = kit.NewScroll(f)
	return f
}

// Clear removes all items.
func (f *Gallery) Clear() {
	f.set("", nil)
	f.scroll.ScrollToTop()
}

func (f *Gallery) set(has chat.Content, found []chat.Message) {
	f.has, f.Items = has, nil
	for i := range found {
		m := &found[i]
		if has == chat.HasLink {
			links := slices.Compact(weblink.In(markup.Visible(m.Text)))
			for _, address := range links[:min(len(links), galleryLinks)] {
				f.Items = append(f.Items, galleryItem{m, address})
			}
		} else if m.File != nil {
			f.Items = append(f.Items, galleryItem{Message: m})
		}
	}
	last := max(len(f.Items)-1, 0)
	at, size := f.Cell(last)
	f.marked, f.Min.Height = min(f.marked, last), at.Y+size.Height+galleryGap
	f.scroll.Refresh()
	f.Refresh()
}

func (f *Gallery) columns() int {
	if f.has == chat.HasPicture {
		return galleryColumns
	}
	return 1
}

// Cell returns the position and size of item i.
func (f *Gallery) Cell(i int) (fyne.Position, fyne.Size) {
	n, height := f.columns(), galleryRow
	if n > 1 {
		height = galleryPicture
	}
	width := (f.Size().Width - 2*kit.PadEdge + galleryGap) / float32(n)
	column, row := float32(i%n), float32(i/n)
	corner := fyne.NewPos(kit.PadEdge+column*width, 2*galleryGap+row*height)
	return corner, fyne.NewSize(width-galleryGap, height-galleryGap)
}

func (f *Gallery) open(i int, toMessage bool) {
	if i >= len(f.Items) {
		return
	}
	switch item := f.Items[i]; {
	case toMessage:
		f.OnMessage(item.ID)
	case item.link != "":
		f.OnLink(item.link)
	default:
		f.OnFile(item.Message)
	}
}

// Tapped implements fyne.Tappable.
func (f *Gallery) Tapped(e *fyne.PointEvent) {
	for i := range f.Items {
		at, size := f.Cell(i)
		in := e.Position.Subtract(at)
		inColumn := in.X >= 0 && in.X < size.Width
		inRow := in.Y >= 0 && in.Y < size.Height
		if inColumn && inRow {
			f.mark(i)
			onArrow := in.X > size.Width-galleryArrow && (f.columns() == 1 || in.Y > size.Height-galleryArrow)
			f.open(i, onArrow)
			return
		}
	}
}

// Cursor implements desktop.Cursorable.
func (f *Gallery) Cursor() desktop.Cursor { return desktop.PointerCursor }

// FocusGained implements fyne.Focusable.
func (f *Gallery) FocusGained() {
	f.focused = true
	f.Refresh()
}

// FocusLost implements fyne.Focusable.
func (f *Gallery) FocusLost() {
	f.focused = false
	f.Refresh()
}

// TypedRune implements fyne.Focusable. Space is handled here rather than in TypedKey, because its character
// would otherwise reach the composer.
func (f *Gallery) TypedRune(r rune) {
	if r == ' ' {
		f.open(f.marked, true)
	}
}

// TypedKey implements fyne.Focusable.
func (f *Gallery) TypedKey(e *fyne.KeyEvent) {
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
		kit.ForwardKey(f, e)
	}
}

func (f *Gallery) mark(i int) {
	f.marked = max(min(i, len(f.Items)-1), 0)
	at, size := f.Cell(f.marked)
	offset := min(f.scroll.Offset.Y, at.Y-galleryGap)             // show the cell's top
	offset = max(offset, at.Y+size.Height-f.scroll.Size().Height) // and its bottom
	f.scroll.ScrollToOffset(fyne.NewPos(0, offset))
	f.Refresh()
}

func (f *Gallery) draw(whole fyne.Size) []fyne.CanvasObject {
	const icon = 18
	s := &kit.Sketch{}
	if f.has != "" && len(f.Items) == 0 {
		t := kit.Ink{Size: kit.TextSizeBody, Color: kit.ColorMuted}.Text(kit.Tr(phrase.SharedNone))
		s.Line(t, (whole.Width-t.MinSize().Width)/2, whole.Height/3)
	}
	for i, item := range slices.Backward(f.Items) { // the thumbnail cache loads the latest request first
		at, size := f.Cell(i)
		ground := canvas.NewRectangle(theme.Color(kit.ColorBubble))
		ground.CornerRadius = 8
		if f.focused && i == f.marked {
			ground.StrokeWidth, ground.StrokeColor = 2, theme.Color(theme.ColorNamePrimary)
		}
		s.Add(ground, at.X, at.Y, size.Width, size.Height)
		arrow := size.Height / 2
		if f.has == chat.HasPicture {
			arrow = size.Height - galleryArrow/2
			f.drawPicture(s, item.Message, at, size)
		} else {
			item.drawRow(s, at, size)
		}
		arrowIcon := canvas.NewImageFromResource(theme.NavigateNextIcon())
		s.Add(arrowIcon, at.X+size.Width-(galleryArrow+icon)/2, at.Y+arrow-icon/2, icon, icon)
	}
	return s.Objects
}

func (f *Gallery) drawPicture(s *kit.Sketch, m *chat.Message, at fyne.Position, size fyne.Size) {
	const rim, pad = 4, 8
	small := kit.Ink{Size: kit.TextSizeSmall, Color: kit.ColorMuted}
	s.Label(byWhom(m), small, at.X+pad, at.Y+size.Height-(galleryArrow+small.Height())/2, size.Width-galleryArrow)
	if rowview.IsPicture(m.File) && m.File.State == chat.FileHere {
		if p, _ := f.Pictures.Get(pictures.FileRef{Room: m.RoomID, ID: m.ID}); p != nil {
			picture := kit.NewImage(p, kit.RadiusCorner)
			picture.FillMode = canvas.ImageFillCover
			s.Add(picture, at.X+rim, at.Y+rim, size.Width-2*rim, size.Height-galleryArrow)
			return
		}
	}
	drawActionIcon(s, m.File, at.AddXY(size.Width/2, size.Height/2))
	bold := kit.Ink{Size: kit.TextSizeSmall, Color: kit.ColorText, Bold: true}
	s.Label(markup.VisibleLine(m.File.Name), bold, at.X+pad, at.Y+pad, size.Width-2*pad)
	s.Label(rowview.FileStatus(kit.Lang(), m.File), small, at.X+pad, at.Y+pad+small.Height(), size.Width-2*pad)
}

func (item galleryItem) drawRow(s *kit.Sketch, at fyne.Position, size fyne.Size) {
	const pad = 12
	large := kit.Ink{Size: kit.TextSizeBody, Color: theme.ColorNameHyperlink}
	small := kit.Ink{Size: kit.TextSizeSmall, Color: kit.ColorMuted}
	x, y := at.X+pad, at.Y+(size.Height-large.Height()-small.Height())/2
	width := size.Width - pad - galleryArrow
	more := rowview.OneLine(kit.Lang(), item.Text)
	switch {
	case item.link == "":
		drawActionIcon(s, item.File, at.AddXY(pad+SizeFileSign/2, size.Height/2))
		x = x + SizeFileSign + pad
		width = width - SizeFileSign - pad
		more = rowview.FileStatus(kit.Lang(), item.File)
		bold := kit.Ink{Size: kit.TextSizeBody, Color: kit.ColorText, Bold: true}
		s.Line(bold.Text(FitFileName(item.File.Name, width)), x, y)
	case rowview.IsInvite(item.link) && rowview.InviteName(kit.Lang(), item.link) != "":
		s.Label(rowview.InviteName(kit.Lang(), item.link), large, x, y, width)
	default:
		s.Label(item.link, large, x, y, width)
	}
	s.Label(byWhom(item.Message)+" · "+more, small, x, y+large.Height(), width)
}

// drawActionIcon draws the icon of the action that a click on the file performs.
func drawActionIcon(s *kit.Sketch, f *chat.File, middle fyne.Position) {
	sign := theme.NewPrimaryThemedResource(theme.Icon(FileActions[f.State].Sign))
	icon := canvas.NewImageFromResource(sign)
	s.Add(icon, middle.X-SizeFileSign/2, middle.Y-SizeFileSign/2, SizeFileSign, SizeFileSign)
}

func byWhom(m *chat.Message) string {
	return kit.Lang().ShortTime(zone.Local(m.Time), time.Now()) + " · " + markup.VisibleLine(m.Author())
}
