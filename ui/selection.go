package ui

import (
	"cmp"
	"image/color"
	"sort"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat/emoji"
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

// marking is the text that is marked with the mouse: from what was pressed to
// what the pointer reached.
type marking struct {
	pressed, reached extent
	unit             unit
	dragging         bool   // the button is down
	text             string // what was selected when the button was let go

	clicked time.Time // for the last time
	where   fyne.Position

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
	if now.Sub(s.clicked) < soon && max(moved.X, -moved.X, moved.Y, -moved.Y) < near {
		s.unit = min(s.unit+1, unitMessage)
	} else {
		s.unit = unitCharacter
	}
	s.clicked, s.where = now, at
}

// press begins a selection at a place of the list, or extends the one there is.
func (l *messageList) press(at fyne.Position, extend bool, now time.Time) {
	s := &l.selection
	s.click(at, now)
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
func (l *messageList) reach(at fyne.Position) {
	s := &l.selection
	s.where = at
	if c, ok := l.caretAt(at); ok {
		s.reached = l.extentAt(c, s.unit)
		l.drawSelection()
	}
	if l.beyond(at.Y) != 0 && !l.drifting {
		l.drift()
	}
}

// release ends the dragging. What is selected then can be copied also when its
// messages are no longer loaded.
func (l *messageList) release() {
	if l.selection.dragging {
		l.selection.dragging = false
		l.selection.text = l.selectedText()
	}
}

// beyond is how far y is above the view, or below it, then less than 0.
func (l *messageList) beyond(y float32) float32 {
	return max(-y, 0) - max(y-l.Size().Height, 0)
}

// drift scrolls on while the pointer rests beyond an edge.
func (l *messageList) drift() {
	const every = 50 * time.Millisecond
	by := l.beyond(l.selection.where.Y)
	if l.drifting = l.selection.dragging && by != 0; !l.drifting {
		return
	}
	l.scrollBy(by / 2)
	l.reach(l.selection.where)
	l.later(every, l.drift)
}

// unselect ends the selection; false when there was none.
func (l *messageList) unselect() bool {
	was := l.selectedText() != ""
	s := &l.selection
	s.pressed, s.reached, s.dragging, s.text = extent{}, extent{}, false, ""
	l.drawSelection()
	return was
}

// point is a caret that was looked up in the rows.
type point struct{ row, at int }

func (p point) compare(to point) int { return cmp.Or(p.row-to.row, p.at-to.at) }

// selected is where the selection begins and ends; false when nothing is
// selected, or when an end is in no row.
func (l *messageList) selected() (from, to point, ok bool) {
	s := &l.selection
	if s.pressed.from == s.reached.to && s.pressed.to == s.reached.from {
		return from, to, false // between the same two characters
	}
	for i, c := range []caret{s.pressed.from, s.pressed.to, s.reached.from, s.reached.to} {
		p := point{row: l.find(c.key), at: c.at}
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

// selectedOf is what of row i is selected, in bytes of what it shows.
func (l *messageList) selectedOf(i int, from, to point) (begin, end int) {
	if i < from.row || i > to.row || l.rows[i].kind != rowMessage {
		return 0, 0
	}
	end = len(l.shape(i).whole)
	if i == from.row {
		begin = min(from.at, end)
	}
	if i == to.row {
		end = min(to.at, end)
	}
	return begin, end
}

// selectedText is what to copy, "" when nothing is selected: of one message its
// text, of several also who wrote each and when.
func (l *messageList) selectedText() string {
	from, to, ok := l.selected()
	if !ok {
		return l.selection.text
	}
	var said []string
	for i := from.row; i <= to.row; i++ {
		begin, end := l.selectedOf(i, from, to)
		if begin == end {
			continue
		}
		s := l.shape(i)
		text := s.whole[begin:end]
		if begin == 0 && end == len(s.whole) && s.row.note == "" {
			text = visible(s.row.body) // a folded message shows less
		}
		if from.row != to.row {
			text = s.row.signed(text)
		}
		said = append(said, text)
	}
	return strings.Join(said, "\n\n")
}

// signed is a text of the row below who wrote it, and when.
func (r *row) signed(text string) string {
	return withTag(r.name, r.tag) + ", [" + time.Unix(r.at, 0).Format("2006-01-02 15:04") + "]\n" + text
}

// isSelected says that some of a message is selected.
func (l *messageList) isSelected(key string) bool {
	from, to, ok := l.selected()
	if i := l.find(key); ok && i >= 0 {
		begin, end := l.selectedOf(i, from, to)
		return begin < end
	}
	return false
}

// drawSelection lays marks over the selected text in view. No row is drawn anew.
func (l *messageList) drawSelection() {
	s := &l.selection
	s.layer.Objects = s.layer.Objects[:0]
	from, to, ok := l.selected()
	ink := selectionInk()
	y := l.offset
	for i := l.anchor; ok && i < l.last; i++ {
		m := l.shape(i)
		if begin, end := l.selectedOf(i, from, to); begin < end {
			top := y + m.textTop(l.metrics)
			first, last := m.linesBetween(-top, l.Size().Height-top)
			for n := first; n < last; n++ {
				line := &m.lines[n]
				for j := range line.runs {
					if left, width := line.runs[j].part(begin, end, m.size); width > 0 {
						s.mark(ink, m.top.X+padBubbleSide+left, top+line.y, width, m.lineHeight(line, l.metrics))
					}
				}
			}
		}
		y += m.height
	}
	s.layer.Objects = append(s.layer.Objects, l.several.marks()...)
	l.bar.Refresh() // which makes the toolkit paint
}

// mark lays a mark over a place of the list.
func (s *marking) mark(ink color.Color, x, y, width, height float32) {
	n := len(s.layer.Objects)
	if n == len(s.marks) {
		s.marks = append(s.marks, canvas.NewRectangle(ink))
	}
	s.marks[n].FillColor = ink
	s.layer.Objects = append(s.layer.Objects, put(s.marks[n], x, y, width, height))
}

func selectionInk() color.Color {
	red, green, blue, _ := theme.Color(theme.ColorNamePrimary).RGBA()
	return color.NRGBA{R: uint8(red >> 8), G: uint8(green >> 8), B: uint8(blue >> 8), A: 0x58}
}

// part is where the bytes of r between two places of the message are drawn.
func (r *run) part(begin, end int, size float32) (left, width float32) {
	begin, end = max(begin-r.at, 0), min(end-r.at, len(r.text))
	if begin >= end {
		return 0, 0
	}
	a, b := r.edge(begin, size), r.edge(end, size)
	return r.x + min(a, b), max(a, b) - min(a, b)
}

// edge is where the border before byte n of r is drawn.
func (r *run) edge(n int, size float32) float32 {
	x := r.width
	if n < len(r.text) {
		x = textWidth(r.text[:n], size, r.style())
	}
	if r.level.right() {
		return r.width - x
	}
	return x
}

// nearest is the border between characters of r that is nearest to x.
func (r *run) nearest(x, size float32) int {
	ends := []int{0}
	for n := 0; n < len(r.text); {
		n += emoji.FirstEnd(r.text[n:])
		ends = append(ends, n)
	}
	sign := float32(1)
	if r.level.right() {
		sign = -1
	}
	i := sort.Search(len(ends), func(i int) bool { return (r.edge(ends[i], size)-x)*sign >= 0 })
	if i == len(ends) || i > 0 && (x-r.edge(ends[i-1], size))*sign < (r.edge(ends[i], size)-x)*sign {
		i--
	}
	return ends[i]
}

// caretAt finds the caret nearest to a place in the view; false when there is no
// message.
func (l *messageList) caretAt(at fyne.Position) (caret, bool) {
	i, y := l.rowAt(min(max(at.Y, 0), l.Size().Height-1))
	if i >= 0 && l.rows[i].kind == rowMessage {
		s := l.shape(i)
		return caret{s.row.key, s.nearest(at.SubtractXY(s.top.X+padBubbleSide, y+s.textTop(l.metrics)))}, true
	}
	if i < 0 {
		i = l.anchor
		if at.Y > l.offset {
			i = l.last
		}
	}
	for n := i; n < len(l.rows); n++ {
		if l.rows[n].kind == rowMessage {
			return caret{l.rows[n].key, 0}, true
		}
	}
	for n := min(i, len(l.rows)) - 1; n >= 0; n-- {
		if l.rows[n].kind == rowMessage {
			return caret{l.rows[n].key, len(l.shape(n).whole)}, true
		}
	}
	return caret{}, false
}

// nearest is the border between characters that is nearest to a place of the text.
func (s *shape) nearest(at fyne.Position) int {
	if at.Y < 0 {
		return 0
	}
	if at.Y >= s.text {
		return len(s.whole)
	}
	n, _ := s.linesBetween(at.Y, at.Y)
	line := &s.lines[n]
	if len(line.runs) == 0 {
		return line.at
	}
	best, off := 0, float32(-1)
	for i := range line.runs {
		r := &line.runs[i]
		if d := max(r.x-at.X, at.X-r.x-r.width, 0); off < 0 || d < off {
			best, off = i, d
		}
	}
	r := &line.runs[best]
	return r.at + r.nearest(at.X-r.x, s.size)
}

// extentAt is the word, line or message around a caret, or the caret alone.
func (l *messageList) extentAt(c caret, u unit) extent {
	i := l.find(c.key)
	if i < 0 {
		return extent{c, c}
	}
	text := l.shape(i).whole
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
