// Package messages draws the rows of a room in a list that measures only those in view. It also owns the
// selection, the bar of pins, and the sheets that describe, forward and delete messages. Package present
// makes the rows: the list asks for more through callbacks, and knows no node.
package messages

import (
	"image/color"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/internal/locale/phrase"
	"tertulia/internal/present"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/pictures"
	"tertulia/ui/internal/typeset"
)

// Limits of the message list.
const (
	maxShapes   = 2000 // rows whose measure is kept
	maxViews    = 120  // row views kept for reuse
	nearEndRows = 25   // so close to an end of the loaded rows, more are asked for
)

// List shows rows of unknown height, of which only those in view are
// measured and drawn. It keeps the row at the top of the view and where its
// upper edge is; all else follows from these two. While stuck to the end it
// follows new rows; while history is read nothing moves, whatever is added
// before, between or after the rows in view.
type List struct {
	widget.BaseWidget

	// OnOlder and OnNewer ask for rows beyond the loaded ones, at most once
	// until the next SetRows.
	OnOlder, OnNewer func()
	// OnStuck is called when the list begins or ceases to follow the end.
	OnStuck func(stuck bool)
	// OnView is called with the keys of the messages in view, topmost first.
	OnView func(keys []string)
	// OnMenu is called for a right click on a message; link is the address
	// under the pointer, "" when there is none.
	OnMenu func(key, link string, at fyne.Position)
	// OnLink is called for a click on an address, OnDay for one on a day, as
	// DayOf writes it.
	OnLink func(link string)
	OnDay  func(day string)
	// OnQuote is called with the key of an answered message whose quote was
	// clicked.
	OnQuote func(key string)
	// OnReact is called for a click on a reaction to a message.
	OnReact func(key, emoji string)
	// OnFile is called for a click on the file of a message.
	OnFile func(key string)
	// OnPerson is called for a click on an author's face.
	OnPerson func(id, name string)
	// OnHome and OnEnd ask for the ends of the room where they are not loaded.
	OnHome, OnEnd func()
	// OnSeek asks for the rows around the message number n of the room, 0 first,
	// to which the bar was dragged; at most once until the next SetRows, and
	// once more when the bar is let go.
	OnSeek func(n uint64)
	// OnEscape is called for the Escape key.
	OnEscape func()
	// OnFocus is called when the list was clicked.
	OnFocus func()
	// OnTyped receives what is typed while the list has the focus.
	OnTyped func(rune)
	// OnShortcut is called for shortcuts that are not the list's.
	OnShortcut func(fyne.Shortcut)

	Rows         []present.Row
	Older, newer bool   // there is more beyond the loaded rows
	Before, All  uint64 // messages of the room before the loaded ones, and in all; 0 = not told
	messages     int    // among rows
	AskedOlder   bool
	askedNewer   bool
	askedSeek    bool
	unfolded     map[string]bool // long messages shown in full, by key

	Anchor int     // index of the first row in view
	Offset float32 // of its upper edge below the upper edge of the view
	Stuck  bool

	shapes   map[string]Shape
	Metrics  Metrics
	look     int // counts changes of theme
	Pictures *pictures.Album[pictures.FileRef]

	Views   map[string]*rowView // in view, by row key
	spare   []*rowView
	content *fyne.Container
	Bar     *canvas.Rectangle
	barDrag bool
	seek    uint64 // where the bar was dragged to beyond the loaded rows, counted from 1; 0 = nowhere
	cursor  desktop.Cursor
	Tip     *kit.Tip
	Lit     string // key of the row that was jumped to
	Last    int    // index after the last row in view

	Selection marking
	Several   *Several // may be nil
	drifting  bool     // it scrolls while the pointer rests beyond an edge
	later     func(time.Duration, func())
}

// NewList returns an empty list that follows the end.
func NewList() *List {
	l := &List{
		Stuck:   true,
		shapes:  map[string]Shape{},
		Views:   map[string]*rowView{},
		content: kit.Bare(),
		Bar:     canvas.NewRectangle(color.Transparent),
		Tip:     kit.NewTip(),
		cursor:  desktop.DefaultCursor,
		later:   func(d time.Duration, do func()) { time.AfterFunc(d, func() { fyne.Do(do) }) },
	}
	l.Selection.layer = kit.Bare()
	l.Bar.CornerRadius = 3
	l.ExtendBaseWidget(l)
	return l
}

// SetRows replaces the rows. The message at the top of the view stays where it
// is, unless the list is stuck to the end. If that message has become final
// with this change, and so may have moved, one in view that has not stays
// instead.
func (l *List) SetRows(rows []present.Row, older, newer bool) {
	view := l.Reference()
	l.Rows, l.Older, l.newer = rows, older, newer
	l.AskedOlder, l.askedNewer, l.askedSeek = false, false, false
	l.count()
	if newer {
		l.setStuck(false)
	}
	if !l.Stuck {
		if i, e := steady(rows, view); i >= 0 {
			l.Anchor, l.Offset = i, e.Bottom-l.Shape(i).Height
		}
	}
	l.Tip.Hide()
	l.settle()
}

// count counts the messages among the rows, and forgets of those that are gone
// that they were unfolded.
func (l *List) count() {
	unfolded := map[string]bool{}
	l.messages = 0
	for i := range l.Rows {
		if r := &l.Rows[i]; r.IsMessage() {
			l.messages++
			if l.unfolded[r.Key] {
				unfolded[r.Key] = true
			}
		}
	}
	l.unfolded = unfolded
}

// Edge is where the lower edge of a message in view is. The lower edge is what
// must not move: a row's upper part grows and shrinks with the rows before it.
type Edge struct {
	Key    string
	tail   bool
	Bottom float32
}

// Reference lists the messages in view, topmost first.
func (l *List) Reference() []Edge {
	var edges []Edge
	y := l.Offset
	for i := l.Anchor; i < l.Last && i < len(l.Rows); i++ {
		y += l.Shape(i).Height
		if r := &l.Rows[i]; r.IsMessage() && y > 0 {
			edges = append(edges, Edge{Key: r.Key, tail: r.Tail, Bottom: y})
		}
	}
	return edges
}

// steady finds in rows the first of the messages in view that is as final as
// it was; when all became final, the first. The index is -1 when none is there.
func steady(rows []present.Row, view []Edge) (int, Edge) {
	at := make(map[string]int, len(rows))
	for i := range rows {
		at[rows[i].Key] = i
	}
	first, which := -1, Edge{}
	for _, e := range view {
		i, ok := at[e.Key]
		if ok && rows[i].Tail == e.tail {
			return i, e
		}
		if ok && first < 0 {
			first, which = i, e
		}
	}
	return first, which
}

// Clear empties the list for another room, of which it is to follow the end or
// not.
func (l *List) Clear(stuck bool) {
	l.Unselect()
	l.Rows, l.Anchor, l.Offset, l.Last, l.Lit = nil, 0, 0, 0, ""
	l.Before, l.All, l.seek = 0, 0, 0
	l.count()
	l.Tip.Hide()
	l.setStuck(stuck)
	l.settle()
}

// Follow goes to the end and stays there.
func (l *List) Follow() {
	l.Lit = ""
	l.setStuck(true)
	l.settle()
}

// ScrollBy moves the rows down by dy pixels, at most by two heights of the view.
func (l *List) ScrollBy(dy float32) {
	l.Tip.Hide()
	limit := 2 * l.Size().Height
	l.Offset += min(max(dy, -limit), limit)
	if dy > 0 {
		l.Stuck = false
	}
	was := l.Stuck
	l.settle()
	if l.Stuck != was || dy > 0 {
		l.tellStuck()
	}
}

// Jump puts row i at the top of the view.
func (l *List) Jump(i int) {
	l.Stuck = false
	l.Anchor, l.Offset = i, kit.PadList
	l.settle()
	l.tellStuck()
}

// spotlight lights the message key up, a third down the view.
func (l *List) spotlight(key string) {
	if l.put(key, func(int) float32 { return l.Size().Height / 3 }) {
		l.Lit = key
		l.settle()
	}
}

// put brings the row key to where its upper edge is to be; false when there is
// no such row.
func (l *List) put(key string, top func(i int) float32) bool {
	i := l.Find(key)
	if i < 0 {
		return false
	}
	l.Stuck = false
	l.Anchor, l.Offset = i, top(i)
	l.settle()
	l.tellStuck()
	return true
}

// Find is the index of the row key, -1 when there is none.
func (l *List) Find(key string) int {
	for i := range l.Rows {
		if l.Rows[i].Key == key {
			return i
		}
	}
	return -1
}

// Place is the place of the view.
func (l *List) Place() present.Place {
	if edges := l.Reference(); !l.Stuck && len(edges) > 0 {
		return present.Place{ID: edges[0].Key, Bottom: edges[0].Bottom}
	}
	return present.Place{}
}

// GoTo brings the view to where a says.
func (l *List) GoTo(a present.Aim) {
	switch a.Kind {
	case present.AimMessage:
		l.spotlight(a.Key)
	case present.AimUnread:
		l.put(present.UnreadKey, func(int) float32 { return l.Size().Height / 3 })
	case present.AimTop:
		l.put(a.Key, func(i int) float32 {
			y := kit.PadList
			for ; i > 0 && !l.Rows[i-1].IsMessage(); i-- {
				y += l.Height(i - 1)
			}
			return y
		})
	case present.AimPlace:
		l.put(a.Key, func(i int) float32 { return a.Bottom - l.Height(i) })
	case present.AimEnd:
		l.Follow()
	}
}

// unfold shows the long message in row i, whose upper edge is at y, in full or folded. On unfolding, the rows
// above stay in place. On folding, the rows below do.
func (l *List) unfold(i int, y float32) {
	key := l.Rows[i].Key
	bottom := y + l.Height(i)
	folds := l.unfolded[key]
	if l.unfolded[key] = !folds; folds {
		delete(l.unfolded, key)
	}
	delete(l.shapes, key)
	l.Stuck = false
	l.Anchor, l.Offset = i, y
	if folds {
		l.Offset = bottom - l.Height(i)
	}
	l.settle()
	l.tellStuck()
}

// Unlight takes the light off the message that was jumped to; false when there
// was none.
func (l *List) Unlight() bool {
	if l.Lit == "" {
		return false
	}
	l.Lit = ""
	l.settle()
	return true
}

func (l *List) setStuck(stuck bool) {
	if l.Stuck != stuck {
		l.Stuck = stuck
		l.tellStuck()
	}
}

func (l *List) tellStuck() {
	if l.OnStuck != nil {
		l.OnStuck(l.Stuck)
	}
}

// Shape measures row i, or finds what was measured before.
func (l *List) Shape(i int) Shape {
	r := l.Rows[i]
	s, ok := l.shapes[r.Key]
	if ok && s.row == r && (s.Fold == "" || s.open == l.unfolded[r.Key]) {
		return s
	}
	if len(l.shapes) >= maxShapes {
		clear(l.shapes)
	}
	s = shapeOf(r, l.Size().Width, l.Metrics, l.unfolded[r.Key])
	l.shapes[r.Key] = s
	return s
}

// Height returns the height of row i.
func (l *List) Height(i int) float32 { return l.Shape(i).Height }

// settle finds the rows in view from anchor and offset, corrects both at the
// ends, and draws.
func (l *List) settle() {
	n, view := len(l.Rows), l.Size().Height
	if n == 0 || view <= 0 || l.Size().Width <= 0 {
		l.draw(0, 0, 0)
		return
	}
	if l.Metrics == (Metrics{}) {
		l.Metrics = measureMetrics()
	}
	l.Anchor = min(max(l.Anchor, 0), n-1)
	if l.Stuck {
		l.Anchor = n - 1
		l.Offset = view - kit.PadList - l.Height(n-1)
	}
	top, y := l.up(l.Anchor, l.Offset)
	if top == 0 && y > kit.PadList {
		y = kit.PadList
	}
	for top < n-1 && y+l.Height(top) <= 0 {
		y += l.Height(top)
		top++
	}
	end, bottom := l.down(top, y, view)
	if end == n && bottom < view-kit.PadList {
		y += view - kit.PadList - bottom
		bottom = view - kit.PadList
		top, y = l.up(top, y)
	}
	l.Anchor, l.Offset, l.Last = top, y, end
	if end == n && !l.newer && bottom <= view-kit.PadList+0.5 {
		l.Stuck = true
	}
	l.draw(top, end, y)
	l.tellView()
	l.askForMore()
}

// up walks from row i, whose upper edge is at y, to the first row in view.
func (l *List) up(i int, y float32) (int, float32) {
	for i > 0 && y > 0 {
		i--
		y -= l.Height(i)
	}
	return i, y
}

// down walks from row i, whose upper edge is at y, to behind the last row in view.
func (l *List) down(i int, y, view float32) (int, float32) {
	for i < len(l.Rows) && y < view {
		y += l.Height(i)
		i++
	}
	return i, y
}

func (l *List) tellView() {
	if l.OnView == nil {
		return
	}
	keys := make([]string, 0, l.Last-l.Anchor)
	for i := l.Anchor; i < l.Last; i++ {
		if l.Rows[i].IsMessage() {
			keys = append(keys, l.Rows[i].Key)
		}
	}
	if len(keys) > 0 {
		l.OnView(keys)
	}
}

func (l *List) askForMore() {
	if l.Older && !l.AskedOlder && l.Anchor < nearEndRows && l.OnOlder != nil {
		l.AskedOlder = true
		l.OnOlder()
	}
	if l.newer && !l.askedNewer && l.Last > len(l.Rows)-nearEndRows && l.OnNewer != nil {
		l.askedNewer = true
		l.OnNewer()
	}
}

// draw shows rows top to end, the first at y.
func (l *List) draw(top, end int, y float32) {
	wanted := make(map[string]bool, end-top)
	for i := top; i < end; i++ {
		wanted[l.Rows[i].Key] = true
	}
	for key, v := range l.Views {
		if !wanted[key] {
			delete(l.Views, key)
			if len(l.spare) < maxViews {
				l.spare = append(l.spare, v)
			}
		}
	}
	width := l.Size().Width
	objects := make([]fyne.CanvasObject, 0, end-top)
	for i := top; i < end; i++ {
		s := l.Shape(i)
		v := l.Views[s.row.Key]
		if v == nil {
			v = l.take()
			l.Views[s.row.Key] = v
		}
		view := area{-y, l.Size().Height - y}
		isLit := s.row.Key == l.Lit
		if v.row != s.row || v.open != s.open || v.width != width || v.look != l.look || v.isLit != isLit || !v.shows(&s, l.Metrics, view) {
			v.isLit = isLit
			v.bind(s, width, l.Metrics, view)
			v.look = l.look
		}
		v.Root.Move(fyne.NewPos(0, y))
		objects = append(objects, v.Root)
		y += s.Height
	}
	l.content.Objects = objects
	l.drawBar(top, end)
	l.drawSelection()
}

func (l *List) take() *rowView {
	if n := len(l.spare); n > 0 {
		v := l.spare[n-1]
		l.spare = l.spare[:n-1]
		v.row = present.Row{}
		return v
	}
	v := newRowView()
	v.pictures = l.Pictures
	return v
}

// drawBar shows where in the room the view is. Its refresh also makes the
// toolkit paint: changing a container's objects alone does not.
func (l *List) drawBar(top, end int) {
	view := l.Size().Height
	perRow := float64(l.messages) / float64(max(len(l.Rows), 1))
	all := max(float64(l.All), float64(l.Before)+float64(l.messages))
	shown := float64(end-top) * perRow
	hidden := all - shown
	l.Bar.FillColor = theme.Color(theme.ColorNameScrollBar)
	if hidden < 1 || end-top >= len(l.Rows) && !l.Older && !l.newer {
		l.Bar.FillColor = color.Transparent
	}
	length := max(view*float32(shown/max(all, 1)), 28)
	share := float32(0)
	if hidden >= 1 {
		share = float32(min((float64(l.Before)+float64(top)*perRow)/hidden, 1))
	}
	if l.seek > 0 {
		share = float32(float64(l.seek-1) / all)
	}
	if l.Stuck {
		share = 1
	}
	l.Bar.Resize(fyne.NewSize(6, length))
	l.Bar.Move(fyne.NewPos(l.Size().Width-8, (view-length)*share))
	l.Bar.Refresh()
}

// Scrolled implements fyne.Scrollable.
func (l *List) Scrolled(e *fyne.ScrollEvent) { l.ScrollBy(kit.Notched(e).Scrolled.DY) }

// barWidth is that of the strip in which the bar is dragged.
const barWidth = 16

// MouseDown implements desktop.Mouseable. The toolkit's own double click is of no
// use: it would delay every single one.
func (l *List) MouseDown(e *desktop.MouseEvent) {
	if e.Button != desktop.MouseButtonPrimary || e.Position.X >= l.Size().Width-barWidth {
		return
	}
	l.focus()
	if l.Several.click(e.Position.Y, e.Modifier) {
		return
	}
	l.press(e.Position, e.Modifier&fyne.KeyModifierShift != 0, time.Now())
}

// MouseUp implements desktop.Mouseable.
func (l *List) MouseUp(*desktop.MouseEvent) { l.release() }

func (l *List) focus() {
	if l.OnFocus != nil {
		l.OnFocus()
	}
}

// Dragged implements fyne.Draggable: text is selected, or the bar follows the
// pointer, through all of the room.
func (l *List) Dragged(e *fyne.DragEvent) {
	if l.Selection.dragging {
		l.reach(e.Position)
		return
	}
	if len(l.Rows) == 0 || !l.barDrag && e.Position.X < l.Size().Width-barWidth {
		return
	}
	l.barDrag = true
	share := min(max(float64(e.Position.Y/max(l.Size().Height, 1)), 0), 1)
	if share == 1 && !l.newer {
		l.seek = 0
		l.Follow()
		return
	}
	all := max(l.All, l.Before+uint64(l.messages))
	n := min(uint64(share*float64(all)), max(all, 1)-1)
	if n >= l.Before && n < l.Before+uint64(l.messages) {
		l.seek = 0
		l.Jump(int(float64(n-l.Before) / float64(l.messages) * float64(len(l.Rows))))
		return
	}
	l.seek = n + 1
	l.drawBar(l.Anchor, l.Last)
	if !l.askedSeek && l.OnSeek != nil {
		l.askedSeek = true
		l.OnSeek(n)
	}
}

// DragEnd implements fyne.Draggable.
func (l *List) DragEnd() {
	if !l.barDrag {
		l.focus() // which letting the button go beyond the list takes away
	}
	l.release()
	l.barDrag = false
	if l.seek > 0 && l.OnSeek != nil {
		l.OnSeek(l.seek - 1)
	}
	l.seek = 0
}

// Spot is what is to be clicked at a place of the list.
type Spot int

// The spots.
const (
	SpotNone Spot = iota
	SpotLink
	SpotQuote
	SpotFold
	SpotFile
	SpotDay
	SpotFace
	SpotName
	SpotReaction
)

// SpotAt finds it, in row i, whose upper edge is at y; i is -1 where there is
// no row. A link is an address, or the emoji of a reaction.
func (l *List) SpotAt(at fyne.Position) (what Spot, link string, i int, y float32) {
	i, y = l.rowAt(at.Y)
	if i < 0 {
		return SpotNone, "", i, y
	}
	s := l.Shape(i)
	in := at.SubtractXY(0, y)
	if s.row.Kind == present.RowDay {
		if w := pillWidth(s.row.Text); in.Y >= kit.PadGroup && in.X >= (l.Size().Width-w)/2 && in.X <= (l.Size().Width+w)/2 {
			what = SpotDay
		}
		return what, "", i, y
	}
	if s.row.Kind == present.RowMessage && s.row.Last && !s.row.Mine && in.X >= kit.PadEdge && in.X < kit.PadEdge+kit.SizeAvatar && in.Y >= s.Height-kit.SizeAvatar {
		return SpotFace, "", i, y
	}
	if in.X < s.Top.X || in.X > s.Top.X+s.Bubble.Width {
		return SpotNone, "", i, y
	}
	if s.row.Kind == present.RowNamesake && in.Y >= s.Top.Y && in.Y <= s.Top.Y+s.Bubble.Height {
		return SpotName, "", i, y
	}
	if s.row.Kind != present.RowMessage {
		return SpotNone, "", i, y
	}
	if c := s.chipAt(in, l.Metrics); c != nil {
		return SpotReaction, c.Emoji, i, y
	}
	quote, text := s.QuoteTop(l.Metrics), s.textTop(l.Metrics)
	switch {
	case s.onFile(in, l.Metrics):
		what = SpotFile
	case s.onName(in, l.Metrics):
		what = SpotName
	case s.quote > 0 && in.Y >= quote && in.Y < quote+s.quote:
		what = SpotQuote
	case s.Fold != "" && in.Y >= text+s.text && in.Y < text+s.text+l.Metrics.body:
		what = SpotFold
	default:
		if link = s.linkAt(in, l.Metrics); link != "" {
			what = SpotLink
		}
	}
	return what, link, i, y
}

// Tapped implements fyne.Tappable.
func (l *List) Tapped(e *fyne.PointEvent) {
	l.focus()
	if l.Selection.unit != unitCharacter || l.Several != nil && l.Several.took {
		return // the first click has done it
	}
	tell := func(to func(string), what string) {
		if to != nil {
			to(what)
		}
	}
	switch what, link, i, y := l.SpotAt(e.Position); what {
	case SpotLink:
		tell(l.OnLink, link)
	case SpotQuote:
		tell(l.OnQuote, l.Rows[i].Quote.ID)
	case SpotFile:
		tell(l.OnFile, l.Rows[i].Key)
	case SpotDay:
		tell(l.OnDay, l.Rows[i].Day)
	case SpotFace, SpotName:
		l.Tip.Hide()
		if l.OnPerson != nil {
			l.OnPerson(l.Rows[i].Who, l.Rows[i].Name)
		}
	case SpotReaction:
		l.Tip.Hide()
		if l.OnReact != nil {
			l.OnReact(l.Rows[i].Key, link)
		}
	case SpotFold:
		l.unfold(i, y)
	case SpotNone:
	}
}

// TappedSecondary implements fyne.SecondaryTappable.
func (l *List) TappedSecondary(e *fyne.PointEvent) {
	l.Tip.Hide()
	what, link, i, _ := l.SpotAt(e.Position)
	if what != SpotLink {
		link = ""
	}
	if i >= 0 && l.Rows[i].IsMessage() && l.OnMenu != nil {
		l.OnMenu(l.Rows[i].Key, link, e.AbsolutePosition)
	}
}

// Cursor implements desktop.Cursorable.
func (l *List) Cursor() desktop.Cursor { return l.cursor }

// rowAt finds the row at a height of the view, and where its upper edge is; -1
// when there is none.
func (l *List) rowAt(at float32) (int, float32) {
	y := l.Offset
	for i := l.Anchor; i < l.Last; i++ {
		h := l.Height(i)
		if at >= y && at < y+h {
			return i, y
		}
		y += h
	}
	return -1, 0
}

// MouseIn implements desktop.Hoverable.
func (l *List) MouseIn(e *desktop.MouseEvent) { l.MouseMoved(e) }

// MouseMoved implements desktop.Hoverable: over the foot of a message a tip
// says where it stands, and over the mark after a name what that means.
func (l *List) MouseMoved(e *desktop.MouseEvent) {
	what, _, i, y := l.SpotAt(e.Position)
	switch {
	case what != SpotNone:
		l.cursor = desktop.PointerCursor
	case i >= 0 && l.Shape(i).hasText(e.Position.SubtractXY(0, y), l.Metrics):
		l.cursor = desktop.TextCursor
	default:
		l.cursor = desktop.DefaultCursor
	}
	if i < 0 || l.Rows[i].Kind != present.RowMessage {
		l.Tip.Hide()
		return
	}
	if what == SpotName && l.Rows[i].Verified {
		about := kit.Tr(phrase.VerifiedTip) // to the right of the pointer
		l.Tip.Show(about, e.Position.AddXY(typeset.TextWidth(about, kit.TextSizeSmall, fyne.TextStyle{}), l.Metrics.small), l)
		return
	}
	s := l.Shape(i)
	if what == SpotReaction {
		c := s.chipAt(e.Position.SubtractXY(0, y), l.Metrics)
		names := typeset.FitLine(c.names, l.Size().Width-24, kit.TextSizeSmall, false)
		l.Tip.Show(names, e.Position.AddXY(typeset.TextWidth(names, kit.TextSizeSmall, fyne.TextStyle{}), l.Metrics.small), l)
		return
	}
	right, foot := s.Top.X+s.Bubble.Width, y+s.Height
	left := right - kit.PadBubbleSide - typeset.TextWidth(s.row.Clock, kit.TextSizeTiny, fyne.TextStyle{}) - tickWidth
	if e.Position.X < left || e.Position.X > right || e.Position.Y < foot-l.Metrics.tiny-kit.PadBubbleTop {
		l.Tip.Hide()
		return
	}
	l.Tip.Show(typeset.FitLine(present.TipOf(kit.Lang(), &s.row), l.Size().Width-24, kit.TextSizeSmall, false), fyne.NewPos(right, foot), l)
}

// MouseOut implements desktop.Hoverable.
func (l *List) MouseOut() { l.Tip.Hide() }

// FocusGained implements fyne.Focusable.
func (l *List) FocusGained() {}

// FocusLost implements fyne.Focusable.
func (l *List) FocusLost() {}

// TypedRune implements fyne.Focusable.
func (l *List) TypedRune(r rune) {
	if r == ' ' && l.Several.Active() {
		l.Several.toggleLit()
	} else if l.OnTyped != nil {
		l.OnTyped(r)
	}
}

// TypedShortcut implements fyne.Shortcutable.
func (l *List) TypedShortcut(s fyne.Shortcut) {
	if c, ok := s.(*fyne.ShortcutCopy); ok {
		l.Copy(c.Clipboard)
		return
	}
	if l.OnShortcut != nil {
		l.OnShortcut(s)
	}
}

// Copy puts what is selected into the clipboard; false when nothing is.
func (l *List) Copy(to fyne.Clipboard) bool {
	text := l.SelectedText()
	if l.Several.Active() {
		text = l.Several.text()
	}
	if text != "" {
		to.SetContent(text)
	}
	return text != ""
}

// TypedKey implements fyne.Focusable: keys move the view.
func (l *List) TypedKey(e *fyne.KeyEvent) {
	if l.Several.key(e.Name) {
		return
	}
	const line = 40
	page := l.Size().Height - line
	switch e.Name {
	case fyne.KeyUp:
		l.ScrollBy(line)
	case fyne.KeyDown:
		l.ScrollBy(-line)
	case fyne.KeyPageUp:
		l.ScrollBy(page)
	case fyne.KeyPageDown:
		l.ScrollBy(-page)
	case fyne.KeyHome:
		if l.Older && l.OnHome != nil {
			l.OnHome()
			return
		}
		l.Jump(0)
	case fyne.KeyEnd:
		if !l.newer {
			l.Follow()
			return
		}
		if l.OnEnd != nil {
			l.OnEnd()
			return
		}
		l.Jump(len(l.Rows) - 1)
	case fyne.KeyEscape:
		if l.OnEscape != nil {
			l.OnEscape()
		}
	}
}

// CreateRenderer implements fyne.Widget.
func (l *List) CreateRenderer() fyne.WidgetRenderer { return &listRenderer{list: l} }

type listRenderer struct {
	list *List
	size fyne.Size
}

func (r *listRenderer) Layout(size fyne.Size) {
	l := r.list
	l.content.Resize(size)
	if size.Width != r.size.Width && len(l.Rows) > 0 && r.size.Width > 0 && l.Anchor < len(l.Rows) {
		// The first row in view keeps the share of it that is above the view.
		before := l.Shape(l.Anchor).Height
		clear(l.shapes)
		if before > 0 {
			l.Offset *= l.Height(l.Anchor) / before
		}
	}
	if r.size.Height > 0 {
		l.Offset += size.Height - r.size.Height // the bottom row stays in place
	}
	r.size = size
	l.settle()
}

func (r *listRenderer) MinSize() fyne.Size { return fyne.NewSize(200, 80) }

func (r *listRenderer) Objects() []fyne.CanvasObject {
	return []fyne.CanvasObject{r.list.content, r.list.Selection.layer, r.list.Bar, r.list.Tip.Root}
}

// Refresh is called when the theme changes: everything is measured and drawn anew.
func (r *listRenderer) Refresh() {
	l := r.list
	l.look++
	l.Metrics = Metrics{}
	clear(l.shapes)
	l.settle()
}

func (r *listRenderer) Destroy() {}

// ThumbnailRead draws the row of a picture anew.
func (l *List) ThumbnailRead(f pictures.FileRef) {
	if v := l.Views[f.ID]; v != nil {
		v.row = present.Row{}
		l.settle()
	}
}
