// Package messages draws the rows of a room in a list that measures only those in view. It also owns the
// selection, the bar of pins, and the sheets that describe, forward and delete messages. Package present
// makes the rows: the list asks for more through callbacks, and knows no node.
package messages

import (
	"image/color"
	"slices"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/widget"

	"tertulia/internal/view/present"
	"tertulia/ui/internal/caches"
	"tertulia/ui/internal/cards"
	"tertulia/ui/internal/kit"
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
	// OnNamedLink is called for a click on words that stand for an address.
	OnNamedLink func(link string)
	// OnQuote is called with the key of an answered message whose quote was
	// clicked.
	OnQuote func(key string)
	// OnReact is called for a click on a reaction to a message, or on one that is offered.
	OnReact func(key, emoji string)
	// OnAllReactions is called to choose among all emoji, at a place of the window.
	OnAllReactions func(key string, at fyne.Position)
	// OnReply is called for a double click beside the text of a message.
	OnReply func(key string)
	// MayAnswer reports whether the person can reply and react to a message.
	MayAnswer func(key string) bool
	// OnFile is called for a click on the file of a message.
	OnFile func(key string)
	// OnCode is called with a block of code whose button was clicked.
	OnCode func(code string)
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
	// Bars returns the height of the bars between the header and the list. A place is measured from the header,
	// so it holds whichever bars come or go.
	Bars func() float32
	// Covered reports whether a menu or a sheet is over the window.
	Covered func() bool
	// Cards does what is pressed on a card. It may be nil if no row has one.
	Cards *cards.Desk

	Rows         []present.Row
	Older, newer bool   // there is more beyond the loaded rows
	Before, All  uint64 // messages of the room before the loaded ones, and in all; 0 = not told
	messages     int    // for which the rows stand
	AskedOlder   bool
	askedNewer   bool
	askedSeek    bool
	unfolded     map[string]bool // long messages shown in full, by key
	uncovered    map[string]bool // messages whose spoilers are shown, by key
	found        string          // the query whose hits are marked

	Anchor int     // index of the first row in view
	Offset float32 // of its upper edge below the upper edge of the view
	Stuck  bool

	shapes  map[string]Shape
	Metrics Metrics
	look    int // counts changes of theme
	gallery

	Views   map[string]*rowView // in view, by row key
	spare   []*rowView
	content *fyne.Container
	sweeper fyne.CanvasObject // frees the textures of rows that have left the view
	Bar     *canvas.Rectangle
	barDrag bool
	seek    uint64 // where the bar was dragged to beyond the loaded rows, counted from 1; 0 = nowhere
	cursor  desktop.Cursor
	Tip     *kit.Tip
	plate   *nameplate
	offer   offer
	hover   *kit.Hover // the offer and the tip
	Lit     string     // ID of the message that was jumped to
	Last    int        // index after the last row in view

	Selection marking
	Several   *Several // may be nil
	drifting  bool     // it scrolls while the pointer rests beyond an edge
	later     func(time.Duration, func())
}

// NewList returns an empty list that follows the end.
func NewList() *List {
	l := &List{
		Bars:    func() float32 { return 0 },
		Covered: func() bool { return false },
		Stuck:   true,
		shapes:  map[string]Shape{},
		Views:   map[string]*rowView{},
		content: kit.Bare(),
		Bar:     canvas.NewRectangle(color.Transparent),
		Tip:     kit.NewTip(),
		plate:   newNameplate(),
		offer:   offer{root: &fyne.Container{Hidden: true}},
		cursor:  desktop.DefaultCursor,
		later:   func(d time.Duration, do func()) { time.AfterFunc(d, func() { fyne.Do(do) }) },
	}
	l.Selection.layer = kit.Bare()
	l.hover = kit.NewHover(kit.Bare(l.offer.root, l.Tip.Root), func() bool { return l.Covered() })
	l.Bar.CornerRadius = 3
	l.sweeper = caches.NewSweeper()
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
	if !slices.EqualFunc(view, l.Reference(), sameEdge) { // another message may be under the pointer
		l.offer.hide()
	}
}

// count counts the messages among the rows, and forgets of those that are gone
// that they were unfolded or uncovered.
func (l *List) count() {
	unfolded, uncovered := map[string]bool{}, map[string]bool{}
	l.messages = 0
	for i := range l.Rows {
		r := &l.Rows[i]
		for range r.IDs() {
			l.messages++
		}
		if l.unfolded[r.Key] {
			unfolded[r.Key] = true
		}
		if l.uncovered[r.Key] {
			uncovered[r.Key] = true
		}
	}
	l.unfolded, l.uncovered = unfolded, uncovered
}

// SetFound marks what a query finds in the messages. "" marks nothing.
func (l *List) SetFound(query string) {
	if query != l.found {
		l.found = query
		l.settle()
	}
}

// Clear empties the list for another room, of which it is to follow the end or
// not.
func (l *List) Clear(stuck bool) {
	l.Unselect()
	l.Rows, l.Anchor, l.Offset, l.Last, l.Lit = nil, 0, 0, 0, ""
	l.Before, l.All, l.seek = 0, 0, 0
	l.count()
	l.Tip.Hide()
	l.offer.hide()
	l.setStuck(stuck)
	l.settle()
}

// Find is the index of the row that has a key or a message, -1 when there is none.
func (l *List) Find(key string) int {
	for i := range l.Rows {
		if l.Rows[i].Has(key) {
			return i
		}
	}
	return -1
}

// Shape measures row i, or finds what was measured before.
func (l *List) Shape(i int) Shape {
	r := l.Rows[i]
	l.sized(&r)
	s, ok := l.shapes[r.Key]
	if !ok || s.row != r || s.Fold != "" && s.open != l.unfolded[r.Key] {
		if len(l.shapes) >= maxShapes {
			clear(l.shapes)
		}
		s = shapeOf(r, l.Size().Width, l.Metrics, l.unfolded[r.Key])
		l.shapes[r.Key] = s
	}
	if r.Private && !r.Mine && !l.Several.Active() { // neither a face nor a circle needs the margin
		s.Top.X = kit.PadEdge
	}
	return s
}

// Height returns the height of row i.
func (l *List) Height(i int) float32 { return l.Shape(i).Height }
