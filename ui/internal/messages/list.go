// Package messages implements the scrolling message list, together with selection, the bar of pinned
// messages, and the dialogs that describe, forward and delete messages.
//
// Package present builds the rows. [List] displays a window of them and requests more through callbacks. For
// each visible row it computes a [Shape], the cached layout, and binds that to a recycled rowView, which owns
// the canvas objects. Methods named lay… measure, and methods named bind… draw.
package messages

import (
	"image/color"
	"slices"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/widget"

	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/caches"
	"tertulia/ui/internal/cards"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/voice"
)

// Limits of the message list.
const (
	maxShapes   = 2000 // cached row layouts
	maxViews    = 120  // row views kept for reuse
	nearEndRows = 25   // distance from the end of the loaded rows that triggers loading more
)

// List is a virtualized list of variable-height rows: only the visible rows are measured and drawn. Its
// scroll position is the first visible row (Anchor) and that row's Offset.
//
// While Stuck is set, the list is pinned to the end and scrolls to show new rows. Otherwise the view stays
// still, wherever rows are inserted.
type List struct {
	widget.BaseWidget

	// OnOlder and OnNewer ask for rows beyond the loaded ones, at most once
	// until the next SetRows.
	OnOlder, OnNewer func()
	// OnStuck is called when the list becomes pinned to the end, or unpinned.
	OnStuck func(stuck bool)
	// OnView is called with the keys of the messages in view, topmost first.
	OnView func(keys []string)
	// OnMenu is called for a right click on a message; link is the address
	// under the pointer, "" when there is none.
	OnMenu func(key, link string, at fyne.Position)
	// OnLink is called for a click on a URL. OnDay is called for a click on a date separator, with the date
	// as YYYY-MM-DD.
	OnLink func(link string)
	OnDay  func(day string)
	// OnNamedLink is called for a click on a link whose text is not its URL.
	OnNamedLink func(link string)
	// OnQuote is called for a click on the quote in a reply, with the key of the quoted message.
	OnQuote func(key string)
	// OnReplies is called when the number of replies to a message is clicked.
	OnReplies func(id string)
	// OnReact is called for a click on an existing or suggested reaction.
	OnReact func(key, emoji string)
	// OnAllReactions is called to open the full emoji picker at a window position.
	OnAllReactions func(key string, at fyne.Position)
	// OnReply is called for a double click beside the text of a message.
	OnReply func(key string)
	// MayAnswer reports whether the person can reply and react to a message.
	MayAnswer func(key string) bool
	// OnFile is called for a click on the file of a message.
	OnFile func(key string)
	// OnCode is called with the text of a code block when its copy button is clicked.
	OnCode func(code string)
	// OnPerson is called for a click on an author's avatar or name.
	OnPerson func(id, name string)
	// OnHome and OnEnd request the start and the end of the history, which may not be loaded.
	OnHome, OnEnd func()
	// OnSeek requests the rows around the room's nth message (from 0) when the scroll bar is dragged beyond
	// the loaded rows. It is called at most once until the next SetRows, and again when the bar is released.
	OnSeek func(n uint64)
	// OnEscape is called for the Escape key.
	OnEscape func()
	// OnFocus is called when the list was clicked.
	OnFocus func()
	// OnTyped receives what is typed while the list has the focus.
	OnTyped func(rune)
	// OnShortcut receives the shortcuts that the list does not handle.
	OnShortcut func(fyne.Shortcut)
	// Bars returns the height of the bars between the header and the list. Saved scroll positions are
	// relative to the header, so they stay valid when bars appear or disappear.
	Bars func() float32
	// Covered reports whether a menu or dialog is open.
	Covered func() bool
	// Cards handles clicks on cards. It may be nil if no row has a card.
	Cards *cards.Controller
	// Player plays voice messages. If it is nil, a click opens them like other files.
	Player *voice.Player
	scrub  func(x float32) // nil unless the last press was on a waveform

	Rows         []rowview.Row
	Older, newer bool   // there is more beyond the loaded rows
	Before, All  uint64 // number of messages before the loaded rows, and in total; 0 = unknown
	messages     int    // number of messages in Rows
	AskedOlder   bool
	askedNewer   bool
	askedSeek    bool
	unfolded     map[string]bool // long messages shown in full, by key
	uncovered    map[string]bool // messages whose spoilers are shown, by key
	found        string          // the search query to highlight

	Anchor int     // index of the first row in view
	Offset float32 // y of the anchor row's top, relative to the view
	Stuck  bool

	shapes       map[string]Shape
	Metrics      Metrics
	themeVersion int // counts changes of theme
	gallery

	Views    map[string]*rowView // views of the visible rows, by row key
	spare    []*rowView
	content  *fyne.Container
	sweeper  fyne.CanvasObject // frees the textures of rows that have left the view
	Bar      *canvas.Rectangle
	barDrag  bool
	seek     uint64 // unloaded message (from 1) that the scroll bar is dragged to; 0 = none
	cursor   desktop.Cursor
	Tip      *kit.Tip
	plate    *nameplate
	hoverBar hoverBar
	hover    *kit.Hover // holds the reaction bar and the tooltip
	Lit      string     // ID of the highlighted message
	Last     int        // index after the last row in view

	Selection     textSelection
	Several       *MultiSelect // selection of whole messages; may be nil
	autoScrolling bool         // auto-scrolling during a drag past the top or bottom
	later         func(time.Duration, func())
}

// NewList returns an empty list that is pinned to the end.
func NewList() *List {
	l := &List{
		Bars:     func() float32 { return 0 },
		Covered:  func() bool { return false },
		Stuck:    true,
		shapes:   map[string]Shape{},
		Views:    map[string]*rowView{},
		content:  kit.Bare(),
		Bar:      canvas.NewRectangle(color.Transparent),
		Tip:      kit.NewTip(),
		plate:    newNameplate(),
		hoverBar: hoverBar{root: &fyne.Container{Hidden: true}},
		cursor:   desktop.DefaultCursor,
		later:    func(d time.Duration, do func()) { time.AfterFunc(d, func() { kit.Post(do) }) },
	}
	l.Selection.layer = kit.Bare()
	l.hover = kit.NewHover(kit.Bare(l.hoverBar.root, l.Tip.Root), func() bool { return l.Covered() })
	l.Bar.CornerRadius = 3
	l.sweeper = caches.NewSweeper()
	l.ExtendBaseWidget(l)
	return l
}

// SetRows replaces the rows. Unless the list is pinned to the end, the topmost visible message keeps its
// position. If that message has just become final, and so may have been reordered, a visible message whose
// state did not change is held in place instead.
func (l *List) SetRows(rows []rowview.Row, older, newer bool) {
	view := l.VisibleEdges()
	l.Rows = rows
	l.Older = older
	l.newer = newer
	l.AskedOlder, l.askedNewer, l.askedSeek = false, false, false
	l.count()
	if newer {
		l.setStuck(false)
	}
	if !l.Stuck {
		if i, e := stableAnchor(rows, view); i >= 0 {
			l.Anchor, l.Offset = i, e.Bottom-l.Shape(i).Height
		}
	}
	l.Tip.Hide()
	l.relayout()
	if !slices.EqualFunc(view, l.VisibleEdges(), sameEdge) { // another message may be under the pointer
		l.hoverBar.hide()
	}
}

// count recounts the messages in Rows, and drops the expanded and spoiler state of rows that are no longer
// loaded.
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

// SetFound highlights the matches of query. An empty query clears the highlighting.
func (l *List) SetFound(query string) {
	if query != l.found {
		l.found = query
		l.relayout()
	}
}

// Clear empties the list when switching rooms. stuck sets whether it is pinned to the end.
func (l *List) Clear(stuck bool) {
	l.Unselect()
	l.Rows = nil
	l.Anchor = 0
	l.Offset = 0
	l.Last = 0
	l.Lit = ""
	l.Before, l.All, l.seek = 0, 0, 0
	l.count()
	l.Tip.Hide()
	l.hoverBar.hide()
	l.setStuck(stuck)
	l.relayout()
}

// Find returns the index of the row with the given key or message ID, or -1.
func (l *List) Find(key string) int {
	for i := range l.Rows {
		if l.Rows[i].Has(key) {
			return i
		}
	}
	return -1
}

// Shape returns the layout of row i, from the cache if possible.
func (l *List) Shape(i int) Shape {
	r := l.Rows[i]
	l.sized(&r)
	s, ok := l.shapes[r.Key]
	foldChanged := s.Fold != "" && s.open != l.unfolded[r.Key]
	if !ok || s.row != r || foldChanged {
		if len(l.shapes) >= maxShapes {
			clear(l.shapes)
		}
		s = shapeOf(r, l.Size().Width, l.Metrics, l.unfolded[r.Key])
		l.shapes[r.Key] = s
	}
	if r.Private && !r.Mine && !l.Several.Active() { // no avatar or checkbox needs the margin
		s.Top.X = kit.PadEdge
	}
	return s
}

// Height returns the height of row i.
func (l *List) Height(i int) float32 { return l.Shape(i).Height }
