package cards

import (
	"cmp"
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/cardview"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/typeset"
)

// maxBarLabel is how wide the label of the bar's button may be, in points.
const maxBarLabel = 150

// Bar shows one open card above the conversation: the most urgent card that awaits the user's response or
// offers an action. Clicking the bar opens a dialog with all open cards.
type Bar struct {
	Root   *fyne.Container
	Line   *kit.Tappable
	Action *kit.Button
	All    *kit.Button

	controller *Controller
	view       *cardview.View
	count      int
	clock      string
	dial       timerText
	away       bool // hidden to make room for the search bar

	floor     string // name of the current speaker on another card
	floorTime string
	floorDial timerText

	current, alert *strip // see cardview.View
}

// strip is a line of text across the bar that is hidden while it is empty.
type strip struct {
	kit.Paint
	text string
}

func newStrip(ground fyne.ThemeColorName, ink func() kit.Ink, pad float32) *strip {
	l := &strip{}
	l.Min.Height = ink().Height() + 2*pad
	l.Place = func(size fyne.Size) []fyne.CanvasObject {
		s := &kit.Sketch{}
		s.Add(canvas.NewRectangle(theme.Color(ground)), 0, 0, size.Width, size.Height)
		s.Label(l.text, ink(), kit.PadEdge, pad, size.Width-2*kit.PadEdge)
		return s.Objects
	}
	l.ExtendBaseWidget(l)
	l.Hide()
	return l
}

// set reports whether the strip has appeared or disappeared.
func (l *strip) set(text string) bool {
	was := l.text
	l.text = text
	if text != was {
		kit.SetVisible(l, text != "")
		l.Refresh()
	}
	return (was == "") != (text == "")
}

func alertInk() kit.Ink {
	return kit.Ink{Size: 1.6 * kit.TextSizeBody, Color: theme.ColorNameForegroundOnPrimary, Bold: true}
}

func newBar(d *Controller) *Bar {
	b := &Bar{
		controller: d,
		Action:     kit.NewButton("", nil, nil),
		All:        kit.NewIconButton(kit.Tr(phrase.MeetOpen), theme.MenuDropDownIcon(), d.ShowOpen),
	}
	b.Line = &kit.Tappable{
		Paint: kit.Paint{Min: fyne.NewSize(120, 2*kit.TextHeight(kit.TextSizeSmall)+10), Place: b.place},
		OnTap: d.ShowOpen,
	}
	b.Line.ExtendBaseWidget(b.Line)
	line := container.NewBorder(nil, nil, nil, container.NewCenter(container.NewHBox(b.Action, b.All)), b.Line)
	b.current = newStrip(theme.ColorNameHover, headingInk, gap/2)
	b.alert = newStrip(theme.ColorNamePrimary, alertInk, 2*gap)
	rows := kit.Column(0, b.current, kit.Padded(0, 0, kit.PadEdge, 8, line), b.alert, widget.NewSeparator())
	b.Root = container.NewStack(kit.NewBackground(theme.ColorNameHeaderBackground, 0), rows)
	b.Root.Hide()
	return b
}

// MakeWay hides the bar while something else needs its space.
func (b *Bar) MakeWay(away bool) {
	b.away = away
	b.controller.Update()
}

// set updates the bar from the open cards and reports whether its visibility or height changed.
func (b *Bar) set(docked []*cardview.View) bool {
	was := b.Root.Visible()
	if len(docked) == 0 || b.away {
		b.view = nil
		kit.SetVisible(b.Root, false)
		return was
	}
	at := slices.IndexFunc(docked, func(v *cardview.View) bool { return v.Due || firstAction(v) != nil })
	v := docked[max(at, 0)]
	var current, alert string
	for _, o := range docked {
		alert = cmp.Or(alert, o.Alert)
		if o != v {
			current = cmp.Or(current, o.Current)
		}
	}
	resized := b.current.set(current)
	resized = b.alert.set(alert) || resized
	clock := b.controller.LocalState(v).clock
	floor, floorTime := "", ""
	if i := slices.IndexFunc(docked, func(o *cardview.View) bool { return o != v && speaker(o) != nil }); i >= 0 {
		floor, floorTime = speaker(docked[i]).Text, b.controller.clock(docked[i])
	}
	sameRoom := floor == b.floor && (clock == "") == (b.clock == "") && (floorTime == "") == (b.floorTime == "")
	b.clock = clock
	b.floor = floor
	b.floorTime = floorTime
	if v == b.view && len(docked) == b.count && !resized {
		b.dial.set(clock)
		b.floorDial.set(floorTime)
		if !sameRoom {
			b.Line.Refresh()
		}
		return false
	}
	b.view, b.count = v, len(docked)
	a := firstAction(v)
	label, primary := kit.Tr(phrase.BallotShow), true // by default, open the card so that the user can pick an option
	b.Action.OnTapped = func() { b.controller.showDue(v) }
	if a != nil {
		label, primary = a.Label, a.Primary
		b.Action.OnTapped = func() {
			b.controller.do(v, a)
			kit.OverlayClosed(b.controller.Win.Canvas()) // restores the focus, unless a dialog has opened
		}
	}
	b.Action.Text = typeset.FitLine(label, maxBarLabel, kit.TextSizeBody, true)
	b.Action.Importance = widget.MediumImportance
	if primary {
		b.Action.Importance = widget.HighImportance
	}
	kit.SetVisible(b.Action, a != nil || v.Due)
	b.Root.Show()
	b.Root.Refresh()
	return !was || resized
}

// firstAction returns the first action of v that makes a move and needs neither selected options nor a
// confirmation, or nil. The primary action of a card that is due may need a confirmation.
func firstAction(v *cardview.View) *cardview.Action {
	for i := range v.Actions {
		a := &v.Actions[i]
		makesMove := a.Do != "" && a.Do != chat.DoPropose
		needsInput := a.Needs == cardview.NeedsChoices
		mayConfirm := a.Primary && v.Due
		if !makesMove || needsInput {
			continue
		}
		if a.Sure == "" || mayConfirm {
			return a
		}
	}
	return nil
}

func (b *Bar) place(size fyne.Size) []fyne.CanvasObject {
	v := b.view
	if v == nil {
		return nil
	}
	const left, side = 30, 20
	s, high := &kit.Sketch{}, kit.TextHeight(kit.TextSizeSmall)
	top, right := size.Height/2-high, size.Width-gap
	icon := canvas.NewImageFromResource(theme.NewColoredResource(iconOf(v.Type), theme.ColorNamePrimary))
	s.Add(icon, 0, (size.Height-side)/2, side, side)
	b.dial, b.floorDial = timerText{}, timerText{}
	if ink := clockInk(b.clock); b.clock != "" {
		right -= b.dial.draw(s, b.clock, ink.Size, right, (size.Height-ink.Height())/2)
	}
	end := right
	if b.count > 1 {
		more := kit.Tr(phrase.MeetMore, locale.Args{"Count": b.count - 1})
		end -= s.RightAligned(more, small(kit.ColorMuted), right-gap, top) + 2*gap
	}
	titleInk := kit.Ink{Size: kit.TextSizeSmall, Color: theme.ColorNameHyperlink, Bold: true}
	x := left + s.Label(v.Title, titleInk, left, top, end-left) + gap
	if end-x > 40 && v.Kind != v.Title {
		s.Label(v.Kind, small(kit.ColorMuted), x, top, end-x)
	}
	if b.floorTime != "" {
		right -= b.floorDial.draw(s, b.floorTime, kit.TextSizeSmall, right-gap, top+high)
	}
	if room := (right - left) / 2; b.floor != "" && room > 40 {
		words := kit.Tr(phrase.SpeakSpeaks, locale.Args{"Name": b.floor})
		if typeset.TextWidth(words, kit.TextSizeSmall, fyne.TextStyle{}) > room {
			words = typeset.FitLine(b.floor, room, kit.TextSizeSmall, false)
		}
		right -= s.RightAligned(words, small(kit.ColorMuted), right-gap, top+high) + 2*gap
	}
	s.Label(v.Status, small(kit.ColorText), left, top+high, right-left)
	return s.Objects
}
