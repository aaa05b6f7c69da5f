package messages

import (
	"slices"

	"fyne.io/fyne/v2"

	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
)

// Edge is where the lower edge of a message in view is. The lower edge is what
// must not move: a row's upper part grows and shrinks with the rows before it.
type Edge struct {
	Key    string
	tail   bool
	Bottom float32
}

func sameEdge(a, b Edge) bool { return a.Key == b.Key && a.Bottom == b.Bottom }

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
		for id := range rows[i].IDs() {
			at[id] = i
		}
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

// Follow goes to the end and stays there.
func (l *List) Follow() {
	l.offer.hide()
	l.Lit = ""
	l.setStuck(true)
	l.settle()
}

// ScrollBy moves the rows down by dy pixels, at most by two heights of the view.
func (l *List) ScrollBy(dy float32) {
	l.Tip.Hide()
	l.offer.hide()
	limit := 2 * l.Size().Height
	l.Offset += min(max(dy, -limit), limit)
	if dy > 0 {
		l.Stuck = false
	}
	was := l.Stuck
	l.settle()
	l.dropThumbnails()
	if l.Stuck != was || dy > 0 {
		l.tellStuck()
	}
}

// Jump puts row i at the top of the view.
func (l *List) Jump(i int) {
	l.offer.hide()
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
	l.offer.hide()
	l.Stuck = false
	l.Anchor, l.Offset = i, top(i)
	l.settle()
	l.tellStuck()
	return true
}

// Place is the place of the view.
func (l *List) Place() present.Place {
	if edges := l.Reference(); !l.Stuck && len(edges) > 0 {
		return present.Place{ID: edges[0].Key, Bottom: edges[0].Bottom + l.Bars()}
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
		l.put(a.Key, func(i int) float32 { return a.Bottom - l.Bars() - l.Height(i) })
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
		keys = slices.AppendSeq(keys, l.Rows[i].IDs())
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

// Scrolled implements fyne.Scrollable.
func (l *List) Scrolled(e *fyne.ScrollEvent) { l.ScrollBy(kit.Notched(e).Scrolled.DY) }
