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

// lowWindow is the window height below which the filters start collapsed.
const lowWindow = 520

var filterIcon = kit.PathIcon("filter", "M3 6h18v2H3zM6 11h12v2H6zM10 16h4v2h-4z")

// Bar is the search bar of the open room: a field, the hit count and previous/next buttons. The list of hits
// is a separate container, Results, so that it need not cover any message.
type Bar struct {
	*kit.Picker
	OnResults func() // called when Results is shown or hidden; may be nil

	Results      *fyne.Container // visible while there is a query
	ShowResults  *kit.Button     // switches to Results in a narrow window
	Count        *widget.RichText
	Older, Newer *kit.Button

	search *Search
	hits   *present.Hits
	title  *widget.RichText // heading of Results
	row    *fyne.Container
	at     int // the value of hits.At last highlighted in the list
}

func newBar(s *Search) *Bar {
	const inSight = 4 // hits skipped by Page Up and Page Down
	b := &Bar{Picker: kit.NewPicker(kit.Tr(phrase.SearchHint), inSight), search: s, at: -1}
	b.hits = s.newHits(b.fill)
	b.hits.Counts = true
	b.hits.OnGo = func(m *chat.Message) { s.OnHit(m.ID) }
	b.OnType = b.typed
	b.OnPick = b.hits.Go
	b.OnMore = b.hits.More
	b.OnKey = b.key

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
	b.Count = kit.ParagraphNoWrap("", theme.SizeNameCaptionText, kit.ColorMuted, false)
	controls := container.New(layout.NewCustomPaddedHBoxLayout(0),
		container.NewCenter(b.Count), b.Older, b.Newer, b.ShowResults, filter, b.Shut)
	b.row = container.NewBorder(nil, nil, nil, controls, b.Entry)
	b.Root = container.NewStack(kit.NewBackground(theme.ColorNameHeaderBackground, 0),
		kit.Column(0, kit.Padded(6, 6, kit.PadEdge-4, 8, kit.Column(4, b.row, s.Filters.root)), widget.NewSeparator()))
	b.Root.Hide()

	b.title = kit.ParagraphNoWrap("", theme.SizeNameCaptionText, kit.ColorMuted, true)
	shut := kit.NewIconButton(kit.Tr(phrase.Close), theme.CancelIcon(), func() { b.OnClose() })
	heading := container.NewBorder(nil, nil, nil, shut, b.title)
	b.Results = container.NewBorder(kit.Column(0, heading, b.None), nil, nil, nil, b.Box)
	b.Results.Hide()
	b.Older.Disable()
	b.Newer.Disable()
	return b
}

// Open shows the bar and focuses its field.
func (b *Bar) Open() {
	c := b.search.Win.Canvas()
	if !b.Root.Visible() {
		b.Root.Show()
		b.showFilters(c.Size().Height >= lowWindow)
	}
	c.Focus(b.Entry)
}

func (b *Bar) showFilters(on bool) {
	kit.SetVisible(b.search.Filters.root, on || !b.search.Filters.Query.Empty()) // active filters stay visible
	b.Root.Refresh()
	b.OnSize()
}

// SetNarrow sets whether the window is too narrow to show the room and Results together.
func (b *Bar) SetNarrow(narrow bool) {
	if b.ShowResults.Visible() != narrow {
		kit.SetVisible(b.ShowResults, narrow)
		b.row.Refresh()
	}
}

// Step goes to the next older hit, or to the next newer one if by is -1.
func (b *Bar) Step(by int) { b.hits.Step(by) }

// StepByKey goes to the next older hit, or to the next newer hit if Shift is held.
func (b *Bar) StepByKey() {
	if kit.CurrentModifiers()&kit.Shift != 0 {
		b.Step(-1)
		return
	}
	b.Step(1)
}

// key goes to the next hit on F3 or Enter and reports whether it did. If the arrow keys have highlighted
// another hit, Enter is left to pick that hit.
func (b *Bar) key(e *fyne.KeyEvent) bool {
	enter := e.Name == fyne.KeyReturn || e.Name == fyne.KeyEnter
	enterSteps := enter && (b.hits.Waiting || b.Chosen() == max(b.hits.At, 0))
	steps := e.Name == fyne.KeyF3 || enterSteps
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

// fill updates the list of hits, their count and the current position.
func (b *Bar) fill() {
	const titleWidth = 210
	s, h := b.search, b.hits
	asked := b.Entry.Text != "" || !h.Query.Empty()
	if b.Results.Visible() != asked {
		room, _ := s.shown.OpenedRoom()
		title := kit.Tr(phrase.HitsIn, locale.Args{"Room": markup.VisibleLine(room.Name)})
		kit.SetParagraph(b.title, typeset.FitLine(title, titleWidth, kit.TextSizeSmall, true))
		kit.SetVisible(b.Results, asked)
		if b.OnResults != nil {
			b.OnResults()
		}
	}
	if h.Waiting { // keep the previous hits while loading, to avoid flicker
		return
	}
	hits := s.shown.Names.Of(h.Listed())
	items := make([]kit.PickItem, len(hits))
	for i := range hits {
		items[i] = hitItem(&hits[i], h.Query.Text, markup.VisibleLine(hits[i].Author()), s.Calls.Now())
	}
	b.Limit = s.incompleteNote(h)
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
