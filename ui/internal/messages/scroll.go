package messages

import (
	"slices"

	"fyne.io/fyne/v2"

	"tertulia/internal/view/present"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/kit"
)

// Edge records the bottom position of a visible message. Scroll anchoring uses the bottom, because a row's
// upper part grows and shrinks depending on the preceding rows.
type Edge struct {
	Key       string
	tentative bool
	index     int // in Rows
	Bottom    float32
}

func sameEdge(a, b Edge) bool { return a.Key == b.Key && a.Bottom == b.Bottom }

// VisibleEdges returns the positions of the visible messages, topmost first.
func (l *List) VisibleEdges() []Edge {
	var edges []Edge
	y := l.Offset
	for i := l.Anchor; i < l.Last && i < len(l.Rows); i++ {
		y += l.Shape(i).Height
		if r := &l.Rows[i]; r.IsMessage() && y > 0 {
			edges = append(edges, Edge{Key: r.Key, tentative: r.Tentative, index: i, Bottom: y})
		}
	}
	return edges
}

// stableAnchor picks the scroll anchor in the new rows: the first previously visible message whose tentative or
// final state is unchanged, or else the first that is still present. The index is -1 if none is present.
//
// If only a notice was inserted among the visible messages, the last one is the anchor. The notice would otherwise push a message
// off the screen that has just counted as read.
func stableAnchor(rows []rowview.Row, view []Edge) (int, Edge) {
	at := make(map[string]int, len(rows))
	for i := range rows {
		for id := range rows[i].IDs() {
			at[id] = i
		}
	}
	if gainsOnlyNotices(rows, at, view) {
		last := view[len(view)-1]
		return at[last.Key], last
	}
	first, which := -1, Edge{}
	for _, e := range view {
		i, ok := at[e.Key]
		if ok && rows[i].Tentative == e.tentative {
			return i, e
		}
		if ok && first < 0 {
			first, which = i, e
		}
	}
	return first, which
}

// gainsOnlyNotices reports whether rows has the messages of view in the same order, with more rows but no other messages
// between them. at maps the key of a message to its index in rows.
func gainsOnlyNotices(rows []rowview.Row, at map[string]int, view []Edge) bool {
	if len(view) == 0 {
		return false
	}
	top, bottom := view[0], view[len(view)-1]
	from, hasTop := at[top.Key]
	to := at[bottom.Key]
	if !hasTop || to-from <= bottom.index-top.index {
		return false
	}
	messages := slices.DeleteFunc(slices.Clone(rows[from:to+1]), func(r rowview.Row) bool { return !r.IsMessage() })
	return slices.EqualFunc(messages, view, func(r rowview.Row, e Edge) bool { return r.Key == e.Key })
}

// PinToEnd scrolls to the end and pins the list there.
func (l *List) PinToEnd() {
	l.hoverBar.hide()
	l.Lit = ""
	l.setStuck(true)
	l.relayout()
}

// ScrollBy moves the rows down by dy pixels, at most by two heights of the view.
func (l *List) ScrollBy(dy float32) {
	l.Tip.Hide()
	l.hoverBar.hide()
	limit := 2 * l.Size().Height
	l.Offset += min(max(dy, -limit), limit)
	if dy > 0 {
		l.Stuck = false
	}
	was := l.Stuck
	l.relayout()
	l.dropThumbnails()
	if l.Stuck != was || dy > 0 {
		l.tellStuck()
	}
}

// Jump puts row i at the top of the view.
func (l *List) Jump(i int) {
	l.hoverBar.hide()
	l.Stuck = false
	l.Anchor, l.Offset = i, kit.PadList
	l.relayout()
	l.tellStuck()
}

// spotlight highlights a message and scrolls it to a third of the way down the view.
func (l *List) spotlight(key string) {
	if l.put(key, func(int) float32 { return l.Size().Height / 3 }) {
		l.Lit = key
		l.relayout()
	}
}

// put scrolls so that the row with key starts at the y returned by top. It reports false if there is no such
// row.
func (l *List) put(key string, top func(i int) float32) bool {
	i := l.Find(key)
	if i < 0 {
		return false
	}
	l.hoverBar.hide()
	l.Stuck = false
	l.Anchor, l.Offset = i, top(i)
	l.relayout()
	l.tellStuck()
	return true
}

// Place returns the scroll position, or the zero Place if the list is pinned to the end.
func (l *List) Place() present.Place {
	if edges := l.VisibleEdges(); !l.Stuck && len(edges) > 0 {
		return present.Place{ID: edges[0].Key, Bottom: edges[0].Bottom + l.Bars()}
	}
	return present.Place{}
}

// GoTo scrolls to the target a.
func (l *List) GoTo(a present.ScrollTarget) {
	switch a.Kind {
	case present.ScrollToMessage:
		l.spotlight(a.Key)
	case present.ScrollToUnread:
		l.put(rowview.UnreadKey, func(int) float32 { return l.Size().Height / 3 })
	case present.ScrollToTop:
		l.put(a.Key, func(i int) float32 {
			y := kit.PadList
			for ; i > 0 && !l.Rows[i-1].IsMessage(); i-- {
				y += l.Height(i - 1)
			}
			return y
		})
	case present.ScrollToPlace:
		l.put(a.Key, func(i int) float32 { return a.Bottom - l.Bars() - l.Height(i) })
	case present.ScrollToEnd:
		l.PinToEnd()
	}
}

// unfold expands or collapses the long message in row i, whose top is at y. Expanding keeps the rows above in
// place, and collapsing keeps the rows below in place.
func (l *List) unfold(i int, y float32) {
	key := l.Rows[i].Key
	bottom := y + l.Height(i)
	folds := l.unfolded[key]
	l.unfolded[key] = !folds
	if folds {
		delete(l.unfolded, key)
	}
	delete(l.shapes, key)
	l.Stuck = false
	l.Anchor, l.Offset = i, y
	if folds {
		l.Offset = bottom - l.Height(i)
	}
	l.relayout()
	l.tellStuck()
}

// ClearHighlight clears the highlight and reports whether there was one.
func (l *List) ClearHighlight() bool {
	if l.Lit == "" {
		return false
	}
	l.Lit = ""
	l.relayout()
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

// relayout computes the visible rows from Anchor and Offset, clamps both at the ends of the list, and draws.
func (l *List) relayout() {
	n := len(l.Rows)
	view := l.Size().Height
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
	l.Anchor = top
	l.Offset = y
	l.Last = end
	if end == n && !l.newer && bottom <= view-kit.PadList+0.5 {
		l.Stuck = true
	}
	l.draw(top, end, y)
	l.tellView(bottom - view)
	l.askForMore()
}

// up walks up from row i, whose top is at y, and returns the first visible row and its top.
func (l *List) up(i int, y float32) (int, float32) {
	for i > 0 && y > 0 {
		i--
		y -= l.Height(i)
	}
	return i, y
}

// down walks down from row i, whose top is at y, and returns the index and y just past the last visible row.
func (l *List) down(i int, y, view float32) (int, float32) {
	for i < len(l.Rows) && y < view {
		y += l.Height(i)
		i++
	}
	return i, y
}

const (
	legibleShare  = 0.8 // how much of a short row must be visible before its text can be read
	legibleHeight = 60  // how much of a tall row must be visible before any of its content is
)

// isLegible reports whether row i can be read, although a part of the given height is outside the view.
func (l *List) isLegible(i int, hidden float32) bool {
	height := l.Height(i)
	return height-hidden >= min(height*legibleShare, legibleHeight)
}

// tellView reports the messages in view. overhang is how far the last row extends below the view. The first and the last
// row are left out until their text is visible.
func (l *List) tellView(overhang float32) {
	if l.OnView == nil {
		return
	}
	start, end := l.Anchor, l.Last
	if end > start+1 && !l.isLegible(end-1, overhang) {
		end--
	}
	if end > start+1 && !l.isLegible(start, -l.Offset) {
		start++
	}
	keys := make([]string, 0, end-start)
	for i := start; i < end; i++ {
		keys = slices.AppendSeq(keys, l.Rows[i].IDs())
	}
	if len(keys) > 0 {
		l.OnView(keys)
	}
}

func (l *List) askForMore() {
	needsOlder := l.Older && l.Anchor < nearEndRows
	if needsOlder && !l.AskedOlder && l.OnOlder != nil {
		l.AskedOlder = true
		l.OnOlder()
	}
	needsNewer := l.newer && l.Last > len(l.Rows)-nearEndRows
	if needsNewer && !l.askedNewer && l.OnNewer != nil {
		l.askedNewer = true
		l.OnNewer()
	}
}

// Scrolled implements fyne.Scrollable.
func (l *List) Scrolled(e *fyne.ScrollEvent) { l.ScrollBy(kit.Notched(e).Scrolled.DY) }
