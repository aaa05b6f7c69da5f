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
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
)

// caret is a place between two characters of a message. It stays where it is when
// the list is scrolled or resized, or gets other rows.
type caret struct {
	key string // of the message's row
	at  int    // in what the message shows, in bytes
}

// extent is a stretch of text, from its first caret to its last.
type extent struct{ from, to caret }

// unit is what a selection grows by: a double click begins one of words.
type unit int

const (
	unitCharacter unit = iota
	unitWord
	unitLine
	unitMessage
)

// marking is the text that is selected with the mouse, from the press to the pointer.
type marking struct {
	pressed, reached extent
	unit             unit
	dragging         bool   // the button is down
	text             string // the selected text when the button was released

	Clicked time.Time // for the last time
	where   fyne.Position
	blank   bool // the first of these clicks was in the row of a message, and on nothing in it

	layer *fyne.Container // of the marks, over the rows
	marks []*canvas.Rectangle
}

// click counts the clicks that follow each other at one place.
func (s *marking) click(at fyne.Position, now time.Time) {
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

// press begins a selection at a place of the list, or extends the one there is.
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

// reach extends the selection to the pointer. Beyond an edge of the view, the
// list scrolls, and goes on while the pointer rests there.
func (l *List) reach(at fyne.Position) {
	s := &l.Selection
	s.where = at
	if c, ok := l.caretAt(at); ok {
		s.reached = l.extentAt(c, s.unit)
		l.drawSelection()
	}
	if l.beyond(at.Y) != 0 && !l.drifting {
		l.drift()
	}
}

// release ends the drag. The selected text can be copied even after its messages are unloaded.
func (l *List) release() {
	if l.Selection.dragging {
		l.Selection.dragging = false
		l.Selection.text = l.SelectedText()
	}
}

// beyond is how far y is above the view, or below it, then less than 0.
func (l *List) beyond(y float32) float32 {
	return max(-y, 0) - max(y-l.Size().Height, 0)
}

// drift scrolls on while the pointer rests beyond an edge.
func (l *List) drift() {
	const every = 50 * time.Millisecond
	by := l.beyond(l.Selection.where.Y)
	if l.drifting = l.Selection.dragging && by != 0; !l.drifting {
		return
	}
	l.ScrollBy(by / 2)
	l.reach(l.Selection.where)
	l.later(every, l.drift)
}

// Unselect ends the selection; false when there was none.
func (l *List) Unselect() bool {
	was := l.SelectedText() != ""
	s := &l.Selection
	s.pressed, s.reached, s.dragging, s.text = extent{}, extent{}, false, ""
	l.drawSelection()
	return was
}

// point is a caret that was looked up in the rows.
type point struct{ row, at int }

func (p point) compare(to point) int { return cmp.Or(p.row-to.row, p.at-to.at) }

// selected is where the selection begins and ends; false when nothing is
// selected, or when an end is in no row.
func (l *List) selected() (from, to point, ok bool) {
	s := &l.Selection
	if s.pressed.from == s.reached.to && s.pressed.to == s.reached.from {
		return from, to, false // between the same two characters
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
	if i < from.row || i > to.row || l.Rows[i].Kind != present.RowMessage {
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

// SelectedText is what to copy, "" when nothing is selected: of one message its
// text, of several also who wrote each and when.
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
			text = markup.Visible(s.row.Body) // a folded message shows less
		}
		if from.row != to.row {
			text = s.row.Signed(text)
		}
		said = append(said, text)
	}
	return strings.Join(said, "\n\n")
}

// IsSelected says that some of a message is selected.
func (l *List) IsSelected(key string) bool {
	from, to, ok := l.selected()
	if i := l.Find(key); ok && i >= 0 {
		begin, end := l.selectedOf(i, from, to)
		return begin < end
	}
	return false
}

// drawSelection lays marks over the selected text in view. No row is drawn anew.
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
	l.Bar.Refresh() // which makes the toolkit paint
}

// mark lays a mark over a place of the list.
func (s *marking) mark(ink color.Color, x, y, width, height float32) {
	n := len(s.layer.Objects)
	if n == len(s.marks) {
		s.marks = append(s.marks, canvas.NewRectangle(ink))
	}
	s.marks[n].FillColor = ink
	s.layer.Objects = append(s.layer.Objects, kit.Put(s.marks[n], x, y, width, height))
}

func selectionInk() color.Color { return faint(theme.Color(theme.ColorNamePrimary)) }

// faint returns a colour through which text can be read.
func faint(c color.Color) color.Color {
	red, green, blue, _ := c.RGBA()
	return color.NRGBA{R: uint8(red >> 8), G: uint8(green >> 8), B: uint8(blue >> 8), A: 0x58}
}

// caretAt finds the caret nearest to a place in the view; false when there is no
// message.
func (l *List) caretAt(at fyne.Position) (caret, bool) {
	i, y := l.rowAt(min(max(at.Y, 0), l.Size().Height-1))
	if i >= 0 && l.Rows[i].Kind == present.RowMessage {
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
		if l.Rows[n].Kind == present.RowMessage {
			return caret{l.Rows[n].Key, 0}, true
		}
	}
	for n := min(i, len(l.Rows)) - 1; n >= 0; n-- {
		if l.Rows[n].Kind == present.RowMessage {
			return caret{l.Rows[n].Key, len(l.Shape(n).Whole)}, true
		}
	}
	return caret{}, false
}

// nearest is the border between characters that is nearest to a place of the text.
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

// extentAt is the word, line or message around a caret, or the caret alone.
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

// wordAt is the word at a place of text, or the character after it.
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
