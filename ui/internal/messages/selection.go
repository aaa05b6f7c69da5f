package messages

import (
	"cmp"
	"image/color"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat/emoji"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
)

// caret is a position between two characters of a message. It remains valid when the list is scrolled,
// resized or given new rows.
type caret struct {
	key string // key of the message's row
	at  int    // byte offset in the displayed text
}

// extent is a range of text between two carets.
type extent struct{ from, to caret }

// unit is the granularity of a selection. For example, a double click selects by words.
type unit int

const (
	unitCharacter unit = iota
	unitWord
	unitLine
	unitMessage
)

// textSelection is the state of a mouse text selection, which extends from the press to the pointer.
type textSelection struct {
	pressed, reached extent
	unit             unit
	dragging         bool   // the button is down
	text             string // the selected text when the button was released

	Clicked time.Time // time of the last click
	where   fyne.Position
	blank   bool // the first click of the series hit empty space in a message row

	layer *fyne.Container // holds the highlight rectangles, above the rows
	marks []*canvas.Rectangle
}

// click records a click. Each quick repeat at the same spot selects a larger unit.
func (s *textSelection) click(at fyne.Position, now time.Time) {
	const (
		soon = 400 * time.Millisecond
		near = 4
	)
	moved := at.Subtract(s.where)
	if now.Sub(s.Clicked) < soon && max(moved.X, -moved.X, moved.Y, -moved.Y) < near {
		s.unit = min(s.unit+1, unitMessage)
	} else {
		s.unit = unitCharacter
	}
	s.Clicked, s.where = now, at
}

// press starts a selection at a point in the list, or extends the existing selection.
func (l *List) press(at fyne.Position, extend bool) {
	s := &l.Selection
	c, ok := l.caretAt(at)
	if !ok {
		return
	}
	s.dragging, s.text = true, ""
	s.reached = l.extentAt(c, s.unit)
	if !extend || s.pressed == (extent{}) {
		s.pressed = s.reached
	}
	l.drawSelection()
}

// extendSelection extends the selection to the pointer, and starts auto-scrolling if the pointer is above or below the
// view.
func (l *List) extendSelection(at fyne.Position) {
	s := &l.Selection
	s.where = at
	if c, ok := l.caretAt(at); ok {
		s.reached = l.extentAt(c, s.unit)
		l.drawSelection()
	}
	if l.beyond(at.Y) != 0 && !l.autoScrolling {
		l.autoScroll()
	}
}

// release ends the drag. The selected text can be copied even after its messages are unloaded.
func (l *List) release() {
	if l.Selection.dragging {
		l.Selection.dragging = false
		l.Selection.text = l.SelectedText()
	}
}

// beyond returns how far y is outside the view: positive above, negative below, 0 inside.
func (l *List) beyond(y float32) float32 {
	return max(-y, 0) - max(y-l.Size().Height, 0)
}

// autoScroll keeps scrolling while a drag stays above or below the view.
func (l *List) autoScroll() {
	const every = 50 * time.Millisecond
	by := l.beyond(l.Selection.where.Y)
	l.autoScrolling = l.Selection.dragging && by != 0
	if !l.autoScrolling {
		return
	}
	l.ScrollBy(by / 2)
	l.extendSelection(l.Selection.where)
	l.later(every, l.autoScroll)
}

// Unselect clears the text selection and reports whether there was one.
func (l *List) Unselect() bool {
	was := l.SelectedText() != ""
	s := &l.Selection
	s.pressed = extent{}
	s.reached = extent{}
	s.dragging = false
	s.text = ""
	l.drawSelection()
	return was
}

// point is a caret resolved to a row index.
type point struct{ row, at int }

func (p point) compare(to point) int { return cmp.Or(p.row-to.row, p.at-to.at) }

// selected returns the ends of the selection. ok is false if it is empty or if either end is not loaded.
func (l *List) selected() (from, to point, ok bool) {
	s := &l.Selection
	if s.pressed.from == s.reached.to && s.pressed.to == s.reached.from {
		return from, to, false // empty selection
	}
	for i, c := range []caret{s.pressed.from, s.pressed.to, s.reached.from, s.reached.to} {
		p := point{row: l.Find(c.key), at: c.at}
		if p.row < 0 {
			return from, to, false
		}
		if i == 0 || p.compare(from) < 0 {
			from = p
		}
		if i == 0 || p.compare(to) > 0 {
			to = p
		}
	}
	return from, to, from != to
}

// selectedOf returns the selected range of row i, in bytes of its shown text.
func (l *List) selectedOf(i int, from, to point) (begin, end int) {
	if i < from.row || i > to.row || l.Rows[i].Kind != rowview.RowMessage {
		return 0, 0
	}
	end = len(l.Shape(i).Whole)
	if i == from.row {
		begin = min(from.at, end)
	}
	if i == to.row {
		end = min(to.at, end)
	}
	return begin, end
}

// SelectedText returns the text to copy, or "". If it spans several messages, each includes its author and
// time.
func (l *List) SelectedText() string {
	from, to, ok := l.selected()
	if !ok {
		return l.Selection.text
	}
	var said []string
	for i := from.row; i <= to.row; i++ {
		begin, end := l.selectedOf(i, from, to)
		if begin == end {
			continue
		}
		s := l.Shape(i)
		text := s.Whole[begin:end]
		if begin == 0 && end == len(s.Whole) && s.row.Note == "" {
			text = markup.Visible(s.row.Body) // copy the full text, even if the message is collapsed
		}
		if from.row != to.row {
			text = s.row.WithByline(text)
		}
		said = append(said, text)
	}
	return strings.Join(said, "\n\n")
}

// IsSelected reports whether any text of the message is selected.
func (l *List) IsSelected(key string) bool {
	from, to, ok := l.selected()
	if i := l.Find(key); ok && i >= 0 {
		begin, end := l.selectedOf(i, from, to)
		return begin < end
	}
	return false
}

// drawSelection overlays highlights on the visible selected text, without redrawing any row.
func (l *List) drawSelection() {
	s := &l.Selection
	s.layer.Objects = s.layer.Objects[:0]
	from, to, ok := l.selected()
	ink := selectionInk()
	y := l.Offset
	for i := l.Anchor; ok && i < l.Last; i++ {
		m := l.Shape(i)
		if begin, end := l.selectedOf(i, from, to); begin < end {
			top := y + m.textTop(l.Metrics)
			first, last := m.linesBetween(-top, l.Size().Height-top)
			for n := first; n < last; n++ {
				line := &m.Lines[n]
				for j := range line.Runs {
					if left, width := line.Runs[j].Part(begin, end, m.Size); width > 0 {
						s.mark(ink, m.Top.X+kit.PadBubbleSide+left, top+line.Y, width, m.lineHeight(line, l.Metrics))
					}
				}
			}
		}
		y += m.Height
	}
	s.layer.Objects = append(s.layer.Objects, l.Several.marks()...)
	l.Bar.Refresh() // triggers a repaint
}

// mark adds a highlight rectangle.
func (s *textSelection) mark(ink color.Color, x, y, width, height float32) {
	n := len(s.layer.Objects)
	if n == len(s.marks) {
		s.marks = append(s.marks, canvas.NewRectangle(ink))
	}
	s.marks[n].FillColor = ink
	s.layer.Objects = append(s.layer.Objects, kit.Put(s.marks[n], x, y, width, height))
}

func selectionInk() color.Color { return faint(theme.Color(theme.ColorNamePrimary)) }

// faint returns a translucent version of c.
func faint(c color.Color) color.Color {
	red, green, blue, _ := c.RGBA()
	return color.NRGBA{R: uint8(red >> 8), G: uint8(green >> 8), B: uint8(blue >> 8), A: 0x58}
}

// caretAt returns the caret nearest to a point in the view, or false if the list has no messages.
func (l *List) caretAt(at fyne.Position) (caret, bool) {
	i, y := l.rowAt(min(max(at.Y, 0), l.Size().Height-1))
	if i >= 0 && l.Rows[i].Kind == rowview.RowMessage {
		s := l.Shape(i)
		return caret{s.row.Key, s.nearest(at.SubtractXY(s.Top.X+kit.PadBubbleSide, y+s.textTop(l.Metrics)))}, true
	}
	if i < 0 {
		i = l.Anchor
		if at.Y > l.Offset {
			i = l.Last
		}
	}
	for n := i; n < len(l.Rows); n++ {
		if l.Rows[n].Kind == rowview.RowMessage {
			return caret{l.Rows[n].Key, 0}, true
		}
	}
	for n := min(i, len(l.Rows)) - 1; n >= 0; n-- {
		if l.Rows[n].Kind == rowview.RowMessage {
			return caret{l.Rows[n].Key, len(l.Shape(n).Whole)}, true
		}
	}
	return caret{}, false
}

// nearest returns the byte offset of the character boundary nearest to a point in the text.
func (s *Shape) nearest(at fyne.Position) int {
	if at.Y < 0 {
		return 0
	}
	if at.Y >= s.text {
		return len(s.Whole)
	}
	n, _ := s.linesBetween(at.Y, at.Y)
	line := &s.Lines[n]
	if len(line.Runs) == 0 {
		return line.At
	}
	best, off := 0, float32(-1)
	for i := range line.Runs {
		r := &line.Runs[i]
		if d := max(r.X-at.X, at.X-r.X-r.Width, 0); off < 0 || d < off {
			best, off = i, d
		}
	}
	r := &line.Runs[best]
	return r.At + r.Nearest(at.X-r.X, s.Size)
}

// extentAt returns the word, line or message around c, depending on u, or an empty range for unitCharacter.
func (l *List) extentAt(c caret, u unit) extent {
	i := l.Find(c.key)
	if i < 0 {
		return extent{c, c}
	}
	text := l.Shape(i).Whole
	from, to := min(c.at, len(text)), min(c.at, len(text))
	switch u {
	case unitCharacter:
	case unitWord:
		from, to = wordAt(text, from)
	case unitLine:
		from = strings.LastIndexByte(text[:from], '\n') + 1
		if n := strings.IndexByte(text[to:], '\n'); n >= 0 {
			to += n
		} else {
			to = len(text)
		}
	case unitMessage:
		from, to = 0, len(text)
	}
	return extent{caret{c.key, from}, caret{c.key, to}}
}

// wordAt returns the range of the word at an offset, or of the next character if there is no word.
func wordAt(text string, at int) (from, to int) {
	other := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) && !emoji.IsMark(r) && r != '_' }
	from, to = strings.LastIndexFunc(text[:at], other), strings.IndexFunc(text[at:], other)
	if from < 0 {
		from = 0
	} else {
		_, width := utf8.DecodeRuneInString(text[from:])
		from += width
	}
	if to < 0 {
		to = len(text)
	} else {
		to += at
	}
	if from == to {
		to += emoji.FirstEnd(text[at:])
	}
	return from, to
}
