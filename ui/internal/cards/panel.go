package cards

import (
	"image/color"
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/cardview"
	"tertulia/ui/internal/kit"
)

// panel is a dialog that shows a room's cards and updates them live. A card that closes while the dialog is
// open stays visible with its result. A vote that becomes due moves to the top.
type panel struct {
	*kit.Sheet
	controller *Controller
	room       string
	only       string           // ID of the card to show; "" for all open cards
	due        []*cardview.View // the votes that were due at the last update
	widgets    []*Widget
	body       *fyne.Container
	none       *widget.RichText
}

// ShowOpen opens a dialog with all open cards.
func (d *Controller) ShowOpen() {
	if room, ok := d.shown.OpenedRoom(); ok && (d.Offered(&room) || len(d.shown.Cards.Docked) > 0) {
		d.Show("")
	}
}

// Show opens a dialog with one card, expanded to all its items.
func (d *Controller) Show(id string) {
	if d.panel != nil {
		d.panel.Hide()
	}
	p := &panel{
		controller: d,
		room:       d.shown.Room,
		only:       id,
		body:       kit.Column(gap),
		none:       kit.Small(kit.Tr(phrase.MeetNone)),
	}
	title := phrase.MeetMenu
	if slices.ContainsFunc(d.shown.Cards.Docked, func(v *cardview.View) bool { return v.Type != chat.CardPoll }) {
		title = phrase.Meeting
	}
	p.Sheet = kit.NewSheet(d.Win, kit.Tr(title), kit.Tr(phrase.Close), "", p.body, nil)
	p.due = dueVotes(d.shown.Cards.Docked)
	kit.SetVisible(p.Title, id == "")
	if room, _ := d.shown.OpenedRoom(); id == "" && d.Offered(&room) {
		more := kit.NewMenuButton(d.NewItems)
		more.SetText(kit.Tr(phrase.MeetNew))
		p.Buttons.Objects = slices.Insert(p.Buttons.Objects, 0, fyne.CanvasObject(more))
	}
	d.panel, p.OnHide = p, func() { d.panel = nil }
	p.update()
	if len(p.widgets) > 0 {
		p.First = p.widgets[0]
	}
	p.Show()
}

func (p *panel) update() {
	shown := p.controller.shown
	if shown.Room != p.room {
		if p.Popup.OnTop() {
			p.Hide()
		}
		return
	}
	views, before := shown.Cards.Docked, len(p.widgets)
	if v := shown.Cards.ByID[p.only]; v != nil {
		views = []*cardview.View{v}
	} else if p.only != "" {
		views = nil
	}
	p.widgets = slices.DeleteFunc(p.widgets, func(f *Widget) bool { return shown.Cards.ByID[f.View.ID] == nil })
	changed := len(p.widgets) != before || len(p.body.Objects) == 0
	var due *Widget
	for _, v := range views { // a new card that is not due comes last, so that no button moves under the pointer
		if !slices.ContainsFunc(p.widgets, func(f *Widget) bool { return f.View.ID == v.ID }) {
			p.widgets, changed = append(p.widgets, newWidget(p.controller, p.Sheet, v, p.only != "")), true
			if due == nil && (v.Due || voting(v)) {
				due = p.widgets[len(p.widgets)-1]
			}
		}
	}
	if raised := p.raiseDue(); raised != nil {
		due, changed = raised, true
		p.Notice.Hide() // it was about an earlier vote
	}
	p.body.Objects = nil
	for _, f := range p.widgets {
		changed = f.set(shown.Cards.ByID[f.View.ID]) || changed
		p.body.Objects = append(p.body.Objects, f)
	}
	if len(p.widgets) == 0 {
		p.body.Objects = []fyne.CanvasObject{p.none}
	}
	if changed {
		p.Fit()
		kit.Relayout(p.body)
	}
	if due != nil && p.Popup.Visible() { // scroll to a new vote, so that it is not missed
		p.Reveal(due, 0, due.Min.Height)
		p.Reveal(due, 0, 0) // prefer the card's top if it does not fit
	}
}

func dueVotes(docked []*cardview.View) []*cardview.View {
	return slices.DeleteFunc(slices.Clone(docked), func(v *cardview.View) bool { return !v.Due || !v.Type.IsVote() })
}

// raiseDue puts the votes that have become due at the top. It returns the widget of the first, or nil.
func (p *panel) raiseDue() (top *Widget) {
	was := p.due
	p.due = dueVotes(p.controller.shown.Cards.Docked)
	for _, v := range slices.Backward(p.due) {
		if slices.ContainsFunc(was, func(old *cardview.View) bool { return old.ID == v.ID }) {
			continue
		}
		if at := slices.IndexFunc(p.widgets, func(f *Widget) bool { return f.View.ID == v.ID }); at >= 0 {
			top = p.widgets[at]
			p.widgets = slices.Delete(p.widgets, at, at+1)
		} else {
			top = newWidget(p.controller, p.Sheet, v, true)
		}
		p.widgets = slices.Insert(p.widgets, 0, top)
	}
	return top
}

// widgetPad is the space around the drawing in a Widget, in points.
const widgetPad float32 = 12

// Widget is the widget for a card in a dialog. The arrow keys select one of its clickable spots, and Enter or
// Space activates it.
type Widget struct {
	kit.Paint
	View *cardview.View

	controller *Controller
	sheet      *kit.Sheet
	look       LocalState
	drawn      *Drawing
	spots      []Spot
	chosen     string // key of the spot selected by keyboard
	focused    bool
	pointed    int // the index of the spot under the pointer, or -1
}

func newWidget(d *Controller, s *kit.Sheet, v *cardview.View, whole bool) *Widget {
	f := &Widget{View: v, controller: d, sheet: s, look: LocalState{whole: whole}, pointed: -1}
	f.Place = f.place
	f.ExtendBaseWidget(f)
	return f
}

// set displays v and reports whether the widget's height changed.
func (f *Widget) set(v *cardview.View) bool {
	look, high := f.controller.LocalState(v), f.Min.Height
	look.whole = f.look.whole
	same := v == f.View && f.drawn.Tick(look)
	f.View, f.look = v, look
	if !same {
		f.Refresh()
	}
	return f.Min.Height != high
}

func (f *Widget) place(size fyne.Size) []fyne.CanvasObject {
	if size.Width < 4*widgetPad {
		size.Width = kit.SizeForm
	}
	d := Draw(f.View, size.Width-2*widgetPad, f.look)
	high := d.Y + 2*widgetPad
	if voting(f.View) && f.drawn != nil && f.drawn.Width == d.Width { // an open poll never shrinks, so nothing moves under the pointer
		high = max(high, f.Min.Height)
	}
	f.drawn = d
	f.spots = d.Spots
	f.Min.Height = high
	if i := f.index(); f.focused && i >= 0 {
		s := &f.spots[i]
		d.Add(&canvas.Rectangle{
			FillColor:    color.Transparent,
			StrokeColor:  theme.Color(theme.ColorNamePrimary),
			StrokeWidth:  2,
			CornerRadius: radius + 2,
		},
			s.At.X-4, s.At.Y-3, s.Size.Width+8, s.Size.Height+6)
	}
	drawn := kit.Put(kit.Bare(d.Objects...), widgetPad, widgetPad, d.Width, d.Y)
	ground := &canvas.Rectangle{FillColor: theme.Color(theme.ColorNameHover), CornerRadius: kit.RadiusBubble}
	return []fyne.CanvasObject{kit.Put(ground, 0, 0, size.Width, f.Min.Height), drawn}
}

// index returns the index of the chosen spot, or -1.
func (f *Widget) index() int {
	return slices.IndexFunc(f.spots, func(s Spot) bool { return s.key == f.chosen })
}

func (f *Widget) press(i int) {
	if i < 0 {
		return
	}
	s := &f.spots[i]
	if s.all {
		f.look.whole = true
		f.Refresh()
		f.sheet.Fit()
		return
	}
	origin := f.controller.App.Driver().AbsolutePositionForObject(f)
	belowSpot := origin.Add(s.At).AddXY(widgetPad, widgetPad+s.Size.Height)
	f.controller.Press(f.View, s, belowSpot)
}

// Tapped implements fyne.Tappable.
func (f *Widget) Tapped(e *fyne.PointEvent) {
	f.press(SpotAt(f.spots, e.Position.SubtractXY(widgetPad, widgetPad)))
}

// Cursor implements desktop.Cursorable.
func (f *Widget) Cursor() desktop.Cursor {
	if f.pointed < 0 {
		return desktop.DefaultCursor
	}
	return desktop.PointerCursor
}

// MouseIn implements desktop.Hoverable.
func (f *Widget) MouseIn(e *desktop.MouseEvent) { f.MouseMoved(e) }

// MouseMoved implements desktop.Hoverable.
func (f *Widget) MouseMoved(e *desktop.MouseEvent) {
	f.pointed = SpotAt(f.spots, e.Position.SubtractXY(widgetPad, widgetPad))
}

// MouseOut implements desktop.Hoverable.
func (f *Widget) MouseOut() {}

// FocusGained implements fyne.Focusable.
func (f *Widget) FocusGained() {
	f.focused = true
	if !f.choose(f.index()) {
		f.choose(max(slices.IndexFunc(f.spots, func(s Spot) bool { return s.menu == nil }), 0))
	}
}

// FocusLost implements fyne.Focusable.
func (f *Widget) FocusLost() {
	f.focused = false
	f.Refresh()
}

// choose marks a spot and scrolls to it. It reports whether there is such a spot.
func (f *Widget) choose(i int) bool {
	if i < 0 || i >= len(f.spots) {
		return false
	}
	s := f.spots[i]
	f.chosen = s.key
	f.Refresh()
	f.sheet.Reveal(f, s.At.Y, s.Size.Height+2*widgetPad)
	return true
}

// TypedRune implements fyne.Focusable.
func (f *Widget) TypedRune(r rune) {
	if r == ' ' {
		f.press(f.index())
	}
}

// TypedKey implements fyne.Focusable.
func (f *Widget) TypedKey(k *fyne.KeyEvent) {
	by := map[fyne.KeyName]int{fyne.KeyDown: 1, fyne.KeyRight: 1, fyne.KeyUp: -1, fyne.KeyLeft: -1}[k.Name]
	switch {
	case k.Name == fyne.KeyReturn, k.Name == fyne.KeyEnter:
		f.press(f.index())
	case by == 0 || !f.choose(f.index()+by): // past the first or last spot, scroll the dialog
		kit.ForwardKey(f, k)
	}
}
