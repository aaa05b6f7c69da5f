package finder

import (
	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/layout"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/typeset"
)

// lowWindow is the height below which the filters are folded away at first.
const lowWindow = 520

var filterIcon = kit.PathIcon("filter", "M3 6h18v2H3zM6 11h12v2H6zM10 16h4v2h-4z")

// Bar lies across the open room: the field, the count and the steps from hit to hit. Its list of hits is apart, in
// Results, so that it covers no message.
type Bar struct {
	*kit.Picker
	OnResults func() // Results is wanted now, or not any more; may be nil

	Results      *fyne.Container // visible while there is a query
	ShowResults  *kit.Button     // for a window that has no space for Results beside the room
	Count        *widget.RichText
	Older, Newer *kit.Button

	search *Search
	hits   *present.Hits
	title  *widget.RichText // of Results
	row    *fyne.Container
	at     int // the hit that the list has marked for the last step
}

func newBar(s *Search) *Bar {
	const inSight = 4 // hits that a page key passes
	b := &Bar{Picker: kit.NewPicker(kit.Tr(phrase.SearchHint), inSight), search: s, at: -1}
	b.hits = s.newHits(b.fill)
	b.hits.Counts, b.hits.OnGo = true, func(m *chat.Message) { s.OnHit(m.ID) }
	b.OnType, b.OnPick, b.OnMore, b.OnKey = b.typed, b.hits.Go, b.hits.More, b.key

	button := func(label string, icon fyne.Resource, do func()) *kit.Button {
		return kit.NewIconButton(kit.Tr(label), icon, func() {
			do()
			s.Win.Canvas().Focus(b.Entry)
		})
	}
	b.Older = button(phrase.OlderHit, theme.MoveUpIcon(), func() { b.Step(1) })
	b.Newer = button(phrase.NewerHit, theme.MoveDownIcon(), func() { b.Step(-1) })
	filter := button(phrase.HitFilters, filterIcon, func() { b.showFilters(!s.Filters.root.Visible()) })
	b.ShowResults = kit.NewIconButton(kit.Tr(phrase.ListHits), theme.ListIcon(), nil)
	b.ShowResults.Hide()
	b.Count = kit.ParagraphOff("", theme.SizeNameCaptionText, kit.ColorMuted, false)
	b.row = container.NewBorder(nil, nil, nil, container.New(layout.NewCustomPaddedHBoxLayout(0), container.NewCenter(b.Count), b.Older, b.Newer, b.ShowResults, filter, b.Shut), b.Entry)
	b.Root = container.NewStack(kit.NewGround(theme.ColorNameHeaderBackground, 0),
		kit.Column(0, kit.Padded(6, 6, kit.PadEdge-4, 8, kit.Column(4, b.row, s.Filters.root)), widget.NewSeparator()))
	b.Root.Hide()

	b.title = kit.ParagraphOff("", theme.SizeNameCaptionText, kit.ColorMuted, true)
	shut := kit.NewIconButton(kit.Tr(phrase.Close), theme.CancelIcon(), func() { b.OnClose() })
	b.Results = container.NewBorder(kit.Column(0, container.NewBorder(nil, nil, nil, shut, b.title), b.None), nil, nil, nil, b.Box)
	b.Results.Hide()
	b.Older.Disable()
	b.Newer.Disable()
	return b
}

// Open shows the bar, and puts the cursor into its field.
func (b *Bar) Open() {
	c := b.search.Win.Canvas()
	if !b.Root.Visible() {
		b.Root.Show()
		b.showFilters(c.Size().Height >= lowWindow)
	}
	c.Focus(b.Entry)
}

func (b *Bar) showFilters(on bool) {
	kit.SetVisible(b.search.Filters.root, on || !b.search.Filters.Query.Empty()) // a filter in force stays in sight
	b.Root.Refresh()
	b.OnSize()
}

// SetNarrow says whether the window shows either the room or Results.
func (b *Bar) SetNarrow(narrow bool) {
	if b.ShowResults.Visible() != narrow {
		kit.SetVisible(b.ShowResults, narrow)
		b.row.Refresh()
	}
}

// Step goes to the next older hit, or to the next newer one if by is -1.
func (b *Bar) Step(by int) { b.hits.Step(by) }

// StepByKey is Step for a key that goes back with Shift.
func (b *Bar) StepByKey() {
	if kit.CurrentModifiers()&kit.Shift != 0 {
		b.Step(-1)
		return
	}
	b.Step(1)
}

// key steps on F3 and on Enter, unless the arrow keys have marked another hit for Enter.
func (b *Bar) key(e *fyne.KeyEvent) bool {
	enter := e.Name == fyne.KeyReturn || e.Name == fyne.KeyEnter
	steps := e.Name == fyne.KeyF3 || enter && (b.hits.Waiting || b.Chosen() == max(b.hits.At, 0))
	if steps {
		b.StepByKey()
	}
	return steps
}

func (b *Bar) typed(text string) {
	s := b.search
	q := s.Filters.Query
	q.Room = s.shown.Room
	q = s.parse(q, text)
	s.mark(q.Text)
	b.Rewind()
	b.hits.Find(q)
}

// fill shows the hits, their count, and where the person is among them.
func (b *Bar) fill() {
	const titleWidth = 210
	s, h := b.search, b.hits
	asked := b.Entry.Text != "" || !h.Query.Empty()
	if b.Results.Visible() != asked {
		room, _ := s.shown.OpenedRoom()
		title := kit.Tr(phrase.HitsIn, locale.Args{"Room": markup.VisibleLine(room.Name)})
		kit.SetParagraph(b.title, typeset.FitLine(title, titleWidth, kit.TextSizeSmall, true))
		if kit.SetVisible(b.Results, asked); b.OnResults != nil {
			b.OnResults()
		}
	}
	if h.Waiting { // the last hits stay for that moment, so that nothing flickers
		return
	}
	hits := s.shown.Names.Of(h.Listed())
	items := make([]kit.PickItem, len(hits))
	for i := range hits {
		items[i] = hitItem(&hits[i], h.Query.Text, markup.VisibleLine(hits[i].Author()), s.Calls.Now())
	}
	b.Limit = s.whyMore(h)
	b.Update(items, asked)
	kit.Relayout(b.Results)
	if b.at != h.At {
		b.at = h.At
		b.Choose(h.At)
	}
	kit.SetEnabled(b.Older, h.CanStep(1))
	kit.SetEnabled(b.Newer, h.CanStep(-1))
	if kit.SetParagraph(b.Count, h.Count(kit.Lang())) {
		b.row.Refresh()
	}
}
