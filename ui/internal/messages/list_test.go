package messages

import (
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"sort"
	"strings"
	"testing"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/test"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/testing/fakenode"
	"tertulia/internal/testing/testenv"
	"tertulia/internal/view/present"
	"tertulia/internal/view/rowview"
	"tertulia/ui/internal/drawtest"
	"tertulia/ui/internal/kit"
)

func newListWindow(t testing.TB) (*List, fyne.Window) {
	app := drawtest.NewApp(t)
	app.Settings().SetTheme(kit.NewTheme("system", "teal", locale.English))
	l := NewList()
	win := test.NewTempWindow(t, l)
	win.SetPadded(false)
	win.Resize(fyne.NewSize(700, 500))
	return l, win
}

// edges is where the lower edge of each message in view is.
func edges(l *List) map[string]float32 {
	out := map[string]float32{}
	for _, e := range l.VisibleEdges() {
		out[e.Key] = e.Bottom
	}
	return out
}

// check fails when what is drawn has a gap, an overlap, or leaves view empty.
func check(t *testing.T, l *List, after string) {
	t.Helper()
	if len(l.Rows) == 0 {
		return
	}
	view := l.Size().Height
	if got, want := len(l.content.Objects), l.Last-l.Anchor; got != want {
		t.Fatalf("%s: %d rows drawn, want %d", after, got, want)
	}
	y := l.content.Objects[0].Position().Y
	first := y
	for i, o := range l.content.Objects {
		if d := o.Position().Y - y; d > drawtest.Slack || d < -drawtest.Slack {
			t.Fatalf("%s: row %d is at %.1f, the one before ends at %.1f", after, l.Anchor+i, o.Position().Y, y)
		}
		fresh := shapeOf(l.Rows[l.Anchor+i], l.Size().Width, l.Metrics, l.unfolded[l.Rows[l.Anchor+i].Key]).Height
		if d := o.Size().Height - fresh; d > drawtest.Slack || d < -drawtest.Slack {
			t.Fatalf("%s: row %d is %.1f high, should be %.1f", after, l.Anchor+i, o.Size().Height, fresh)
		}
		y += o.Size().Height
	}
	if first > drawtest.Slack && l.Anchor > 0 {
		t.Fatalf("%s: gap of %.1f above row %d", after, first, l.Anchor)
	}
	if y < view-kit.PadList-drawtest.Slack {
		t.Fatalf("%s: gap of %.1f below row %d of %d", after, view-y, l.Last, len(l.Rows))
	}
	if l.Last == len(l.Rows) && y < view-kit.PadList-drawtest.Slack {
		t.Fatalf("%s: the last row ends at %.1f of %.1f", after, y, view)
	}
	if l.Stuck && (l.Last != len(l.Rows) || y > view-kit.PadList+drawtest.Slack || y < view-kit.PadList-drawtest.Slack) {
		t.Fatalf("%s: stuck, but the end is at %.1f of %.1f", after, y, view)
	}
	if len(l.shapes) > maxShapes || len(l.spare) > maxViews {
		t.Fatalf("%s: %d measures and %d spare views kept", after, len(l.shapes), len(l.spare))
	}
}

// world is a room whose window the list shows.
type world struct {
	node  *fakenode.Node
	feed  present.Feed
	list  *List
	next  int
	early int
	view  []string // in view
}

func (w *world) at() string {
	if len(w.view) == 0 {
		return ""
	}
	return w.view[0]
}

func newWorld(t testing.TB, l *List, count int) *world {
	n := fakenode.New()
	n.Messages["r"] = fakenode.Messages(count)
	w := &world{node: n, feed: present.Feed{Node: n}, list: l, next: count}
	l.OnView = func(keys []string) { w.view = keys }
	if _, err := w.feed.Open(t.Context(), "r", ""); err != nil {
		t.Fatal(err)
	}
	w.set()
	return w
}

func rowsOf(messages []chat.Message) []rowview.Row {
	return rowview.MessageRange{Messages: messages, Now: fakenode.Start}.Rows()
}

func (w *world) set() {
	var room chat.Room
	for i := range chat.MaxMerges {
		room.Merges = append(room.Merges, chat.Merge{Before: fmt.Sprintf("m/%d", 2999-i/2*7), Count: i})
	}
	w.list.SetRows(rowview.MessageRange{Messages: w.feed.Messages, Unread: "m/2989", Room: room, Now: fakenode.Start}.Rows(), w.feed.Older, w.feed.Newer)
}

// vary gives messages every look that a message can have.
func vary(messages []chat.Message) {
	for i := range messages {
		m := &messages[i]
		switch i % 19 {
		case 3:
			m.Text = strings.Repeat("a line\n", 20+i%40)
		case 7:
			m.Text = "see https://example.org/a?b=c and `code` here:\n```go\nfunc f() {\n    return\n}\n```\nquite so"
		case 11:
			m.Kind = chat.KindJoined
		case 13:
			m.Kind = chat.KindUnknown
		case 17:
			m.Text = strings.Repeat("a long tale ", 600)
		}
	}
}

// turnFold unfolds or folds one of the long messages in view, and fails when
// what must stay has moved.
func turnFold(t *testing.T, l *List, after string) {
	t.Helper()
	y := l.Offset
	for i := l.Anchor; i < l.Last; i++ {
		s := l.Shape(i)
		if s.Fold == "" {
			y += s.Height
			continue
		}
		key := l.Rows[i].Key
		l.unfold(i, y)
		at, bottom := l.Offset, float32(0)
		for j := l.Anchor; j <= i; j++ {
			bottom = at + l.Height(j)
			at = bottom
		}
		top := bottom - l.Height(i)
		if d := top - y; l.unfolded[key] && (d > drawtest.Slack || d < -drawtest.Slack) {
			t.Fatalf("%s: unfolding moved the beginning by %.1f", after, d)
		}
		if d := bottom - y - s.Height; !l.unfolded[key] && bottom > 0 && l.Anchor > 0 && l.Last < len(l.Rows) && (d > drawtest.Slack || d < -drawtest.Slack) {
			t.Fatalf("%s: folding moved the end by %.1f", after, d)
		}
		return
	}
}

func (w *world) append() {
	m := fakenode.Message(w.next, []string{"Alice", "Bob"}[w.next%2])
	w.next++
	w.node.Messages["r"] = append(w.node.Messages["r"], m)
}

// insert puts a message before one of the last ten of the tail.
func (w *world) insert(r *rand.Rand) {
	all := w.node.Messages["r"]
	w.early++
	m := fakenode.Message(w.next, "Dan")
	m.ID = fmt.Sprintf("early/%d", w.early)
	if i := max(len(all)-1-r.IntN(10), 0); all[i].State == chat.Tentative {
		// After all[i], and after what was put there before.
		m.Time = all[i].Time
		m.Position = all[i].Position + "-"
		for j := i + 1; j < len(all) && all[j].Position <= m.Position; j++ {
			m.Position += "-"
		}
	}
	w.node.Messages["r"] = append(all, m)
	fakenode.SortRoom(w.node.Messages["r"])
}

// finish makes up to count messages of the tail final: most from its front, in
// order, some from further back, ahead of their turn.
func (w *world) finish(r *rand.Rand, count int) {
	all := w.node.Messages["r"]
	for range count {
		tail := finalsOf(all)
		if tail == len(all) {
			return
		}
		i := tail
		if r.IntN(3) == 0 {
			i += r.IntN(len(all) - tail)
		}
		m := all[i]
		fakenode.Finalize(&m, uint64(tail)+1)
		m.Late = r.IntN(5) == 0
		copy(all[tail+1:i+1], all[tail:i])
		all[tail] = m
	}
}

// finalsOf counts the final messages of a room in order.
func finalsOf(all []chat.Message) int {
	return sort.Search(len(all), func(i int) bool { return all[i].State == chat.Tentative })
}

func TestListHasNoGapAndNeverJumps(t *testing.T) {
	testenv.Slow(t)
	kinds := map[rowview.RowKind]bool{} // that came into view
	for seed := range uint64(4) {
		t.Run(fmt.Sprintf("seed %d", seed), func(t *testing.T) { roam(t, seed, kinds) })
	}
	for _, k := range []rowview.RowKind{rowview.RowMessage, rowview.RowSystem, rowview.RowDay, rowview.RowMerge, rowview.RowUnread} {
		if !kinds[k] {
			t.Errorf("no row of kind %d came into view", k)
		}
	}
}

func roam(t *testing.T, seed uint64, kinds map[rowview.RowKind]bool) {
	l, win := newListWindow(t)
	w := newWorld(t, l, 3000)
	vary(w.node.Messages["r"])
	for i := range 2900 {
		fakenode.Finalize(&w.node.Messages["r"][i], uint64(i)+1)
	}
	r := rand.New(rand.NewPCG(seed, 1))
	ctx := t.Context()
	var older, newer bool
	l.OnOlder, l.OnNewer = func() { older = true }, func() { newer = true }
	check(t, l, "open")
	folds := 0
	if !l.Stuck {
		t.Fatal("a room does not open at its end")
	}
	for step := range 800 {
		after := fmt.Sprintf("seed %d step %d", seed, step)
		stuck, before, was := l.Stuck, l.VisibleEdges(), l.Rows
		still := false // nothing in view may move
		var err error
		for i := l.Anchor; i < l.Last; i++ {
			kinds[l.Rows[i].Kind] = true
		}
		switch k := r.IntN(26); {
		case k < 9:
			after += " scroll"
			l.ScrollBy(float32(r.NormFloat64() * 400))
		case k < 11:
			after, still = after+" append", true
			for range 1 + r.IntN(12) {
				w.append()
			}
			err = w.feed.Reload(ctx, chat.BeforeTentative, l.Stuck, w.view)
		case k < 13:
			after, still = after+" insert", true
			w.insert(r)
			err = w.feed.Reload(ctx, chat.BeforeTentative, l.Stuck, w.view)
		case k < 15 && older:
			after, still, older = after+" older", true, false
			err = w.feed.LoadOlder(ctx, w.at())
		case k < 16 && newer:
			after, still, newer = after+" newer", true, false
			err = w.feed.LoadNewer(ctx, w.at())
		case k < 17:
			after += " resize"
			win.Resize(fyne.NewSize(float32(320+r.IntN(700)), float32(150+r.IntN(800))))
		case k < 18:
			after += " keys"
			l.TypedKey(&fyne.KeyEvent{Name: []fyne.KeyName{fyne.KeyHome, fyne.KeyEnd, fyne.KeyPageUp, fyne.KeyPageDown}[r.IntN(4)]})
		case k < 19:
			after += " drag"
			l.Dragged(&fyne.DragEvent{PointEvent: fyne.PointEvent{Position: fyne.NewPos(l.Size().Width-2, r.Float32()*l.Size().Height)}})
			l.DragEnd()
		case k < 22:
			after, still = after+" finish", true
			from := present.FinalPosition(uint64(finalsOf(w.node.Messages["r"])) + 1)
			w.finish(r, 1+r.IntN(12))
			err = w.feed.Reload(ctx, from, l.Stuck, w.view)
		case k < 25:
			after += " fold"
			turnFold(t, l, after)
			folds += len(l.unfolded)
		default:
			after += " show"
			l.spotlight(l.Rows[r.IntN(len(l.Rows))].Key)
		}
		if err != nil {
			t.Fatal(err)
		}
		if still {
			w.set()
		}
		check(t, l, after)
		if still && !stuck {
			sameEdges(t, l, before, was, after)
		}
		if still && stuck && !l.newer && !l.Stuck {
			t.Fatalf("%s: no longer follows the end", after)
		}
	}
	if folds == 0 {
		t.Errorf("seed %d: no long message was unfolded", seed)
	}
}

// sameEdges fails when what must not move has moved: the topmost message in
// view that did not become final just now, or, when all of them did, the topmost.
func sameEdges(t *testing.T, l *List, before []Edge, was []rowview.Row, after string) {
	t.Helper()
	if len(before) == 0 {
		return
	}
	tentative := func(rows []rowview.Row, key string) bool {
		i := slices.IndexFunc(rows, func(r rowview.Row) bool { return r.Key == key })
		return i >= 0 && rows[i].Tentative
	}
	top := before[0]
	for _, e := range before {
		if tentative(was, e.Key) == tentative(l.Rows, e.Key) {
			top = e
			break
		}
	}
	y, ok := edges(l)[top.Key]
	if !ok {
		t.Fatalf("%s: message %s left the view", after, top.Key)
	}
	if d := y - top.Bottom; d > drawtest.Slack || d < -drawtest.Slack {
		t.Fatalf("%s: message %s moved by %.1f", after, top.Key, d)
	}
}

// Settling without moving changes no height: the rows stay pixel by pixel.
func TestFinalizingMessagesDoesNotShiftRows(t *testing.T) {
	l, _ := newListWindow(t)
	w := newWorld(t, l, 60)
	for name, prepare := range map[string]func(){"at the end": func() {}, "in history": func() { l.ScrollBy(300) }} {
		prepare()
		before := edges(l)
		if len(before) < 3 {
			t.Fatalf("%s: only %d messages in view", name, len(before))
		}
		for i := range w.node.Messages["r"][:finalsOf(w.node.Messages["r"])+30] {
			fakenode.Finalize(&w.node.Messages["r"][i], uint64(i)+1)
		}
		if err := w.feed.Reload(t.Context(), chat.BeforeAll, l.Stuck, w.view); err != nil {
			t.Fatal(err)
		}
		w.set()
		if now := edges(l); !maps.Equal(now, before) {
			t.Errorf("%s: settling moved rows from %v to %v", name, before, now)
		}
		check(t, l, name)
	}
	if i := present.IndexOf(w.feed.Messages, "m/59"); w.feed.Messages[i].State != chat.Final {
		t.Error("the last message did not settle")
	}
}

// The line at the top of the view becomes final ahead of its turn, and leaves:
// those below it stay where they are.
func TestReorderedMessageDoesNotShiftOtherVisibleRows(t *testing.T) {
	l, _ := newListWindow(t)
	w := newWorld(t, l, 90)
	l.ScrollBy(600)
	before := l.VisibleEdges()
	if len(before) < 4 || l.Stuck {
		t.Fatalf("%d messages in view", len(before))
	}
	all := w.node.Messages["r"]
	fakenode.Finalize(&all[present.IndexOf(all, before[0].Key)], 1)
	fakenode.SortRoom(all)
	if err := w.feed.Reload(t.Context(), chat.BeforeAll, l.Stuck, w.view); err != nil {
		t.Fatal(err)
	}
	w.set()
	check(t, l, "moved")
	now := edges(l)
	for _, e := range before[1:] {
		if d := now[e.Key] - e.Bottom; d > drawtest.Slack || d < -drawtest.Slack {
			t.Errorf("%s moved from %.1f to %.1f", e.Key, e.Bottom, now[e.Key])
		}
	}
}

func TestListReachesBothEnds(t *testing.T) {
	l, _ := newListWindow(t)
	w := newWorld(t, l, 3000)
	older, newer := false, false
	l.OnOlder, l.OnNewer = func() { older = true }, func() { newer = true }
	l.AskedOlder = false
	for steps := 0; l.Anchor > 0 || l.Offset < kit.PadList-drawtest.Slack || w.feed.Older; steps++ {
		if steps > 20000 {
			t.Fatal("the beginning is never reached")
		}
		l.ScrollBy(300)
		if older {
			older = false
			if err := w.feed.LoadOlder(t.Context(), w.at()); err != nil {
				t.Fatal(err)
			}
			w.set()
		}
	}
	check(t, l, "at the beginning")
	if y := l.content.Objects[0].Position().Y; y < kit.PadList-drawtest.Slack || l.Rows[1].Key != "m/0" {
		t.Errorf("the beginning is at %.1f, row %q", y, l.Rows[1].Key)
	}
	for steps := 0; !l.Stuck; steps++ {
		if steps > 20000 {
			t.Fatal("the end is never reached")
		}
		l.ScrollBy(-300)
		if newer {
			newer = false
			if err := w.feed.LoadNewer(t.Context(), w.at()); err != nil {
				t.Fatal(err)
			}
			w.set()
		}
	}
	check(t, l, "at the end")
	if got := l.Rows[len(l.Rows)-1].Key; got != "m/2999" {
		t.Errorf("the end is %s, want m/2999", got)
	}
}

func TestShortConversationSitsAtTheBottom(t *testing.T) {
	l, _ := newListWindow(t)
	newWorld(t, l, 2)
	check(t, l, "two messages")
	if !l.Stuck || l.content.Objects[0].Position().Y < 0 {
		t.Error("two messages do not fit the view")
	}
}

func TestMessageWhoseEdgeAloneIsVisibleIsNotInView(t *testing.T) {
	l, _ := newListWindow(t)
	w := newWorld(t, l, 100)
	last := w.view[len(w.view)-1]
	l.ScrollBy(l.Height(len(l.Rows)-1) + kit.PadList - 3)
	if _, isDrawn := edges(l)[last]; !isDrawn || slices.Contains(w.view, last) {
		t.Errorf("the last message is drawn: %t; in view are %v", isDrawn, w.view)
	}
}

func TestNoticeAmongTheVisibleMessagesPushesNoneOffTheBottom(t *testing.T) {
	l, _ := newListWindow(t)
	w := newWorld(t, l, 100)
	l.ScrollBy(300)
	last := w.view[len(w.view)-1]
	before := edges(l)[last]
	notice := rowview.Row{Key: "merge", Kind: rowview.RowMerge, Text: "Members were apart"}
	l.SetRows(slices.Insert(slices.Clone(l.Rows), l.Find(last)-1, notice), l.Older, false)
	if after := edges(l)[last]; after != before {
		t.Errorf("the last visible message has moved from %.0f to %.0f", before, after)
	}
}

// synthetic is a room of any length that exists only as far as it is looked at.
type synthetic struct {
	fakenode.Node
	total int
}

func (n *synthetic) Page(_ context.Context, q chat.PageQuery) (chat.Page, error) {
	low, high := max(n.total-q.Limit, 0), n.total
	index := func(position string) (i int) {
		_, _ = fmt.Sscanf(position, "01%d", &i)
		return i / 10
	}
	switch {
	case q.Before != "":
		high = index(q.Before)
		low = max(high-q.Limit, 0)
	case q.After != "":
		low = index(q.After) + 1
		high = min(low+q.Limit, n.total)
	}
	p := chat.Page{Older: low > 0, Newer: high < n.total, Total: uint64(n.total)}
	for i := low; i < high; i++ {
		p.Messages = append(p.Messages, fakenode.Message(i, []string{"Alice", "Bob", "Carol"}[i/2%3]))
	}
	return p, nil
}

func BenchmarkList(b *testing.B) {
	for _, total := range []int{1_000, 100_000, 1_000_000} {
		n := &synthetic{total: total}
		ctx := b.Context()
		open := func(b *testing.B) (*List, *present.Feed) {
			l, _ := newListWindow(b)
			f := &present.Feed{Node: n}
			return l, f
		}
		set := func(l *List, f *present.Feed) { l.SetRows(rowsOf(f.Messages), f.Older, f.Newer) }
		b.Run(fmt.Sprintf("open/%d", total), func(b *testing.B) {
			l, f := open(b)
			for b.Loop() {
				l.Clear(true)
				clear(l.shapes)
				_, _ = f.Open(ctx, "r", "")
				set(l, f)
			}
		})
		b.Run(fmt.Sprintf("page/%d", total), func(b *testing.B) {
			l, f := open(b)
			_, _ = f.Open(ctx, "r", "")
			set(l, f)
			for b.Loop() {
				if !f.Older {
					_ = f.LoadNewest(ctx)
				}
				_ = f.LoadOlder(ctx, "")
				l.Jump(0)
				set(l, f)
			}
		})
		b.Run(fmt.Sprintf("wheel/%d", total), func(b *testing.B) {
			l, f := open(b)
			_, _ = f.Open(ctx, "r", "")
			set(l, f)
			dy := float32(40)
			for b.Loop() {
				if l.ScrollBy(dy); l.Anchor == 0 || l.Stuck {
					dy = -dy
				}
			}
		})
		b.Run(fmt.Sprintf("append/%d", total), func(b *testing.B) {
			l, f := open(b)
			grown := &synthetic{total: total}
			f.Node = grown
			_, _ = f.Open(ctx, "r", "")
			set(l, f)
			var layout time.Duration
			for b.Loop() {
				grown.total++
				_ = f.Reload(ctx, chat.BeforeAll, true, nil)
				rows := rowsOf(f.Messages)
				began := time.Now()
				l.SetRows(rows, f.Older, f.Newer)
				layout += time.Since(began)
			}
			b.ReportMetric(float64(layout.Nanoseconds())/float64(b.N), "layout-ns/op")
		})
	}
}

func TestMessageWithOnlyItsLowerEdgeVisibleIsNotInView(t *testing.T) {
	l, _ := newListWindow(t)
	w := newWorld(t, l, 200)
	l.ScrollBy(300)
	top := l.VisibleEdges()[1]
	l.ScrollBy(5 - top.Bottom)
	if edge := l.VisibleEdges()[0]; edge.Key != top.Key || slices.Contains(w.view, top.Key) {
		t.Errorf("the topmost edge is %+v, and in view are %q", edge, w.view)
	}
}
