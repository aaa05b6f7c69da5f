package cards

import (
	"cmp"
	"fmt"
	"image/color"
	"math/bits"
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/theme"

	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/cardview"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/typeset"
)

// How many items a card shows before the user expands it.
const (
	maxChoices = 10
	maxItems   = 5
	minFolded  = 3 // the fewest items that are worth hiding behind a link
)

// Sizes in points.
const (
	gap        float32 = 6
	sizeMark   float32 = kit.SizeCheck
	sizeMenu   float32 = 26
	sizeUpvote float32 = 38
	radius     float32 = 8

	maxMenuHead float32 = 220
	minNames    float32 = 40 // the least width in which voters are named
)

// Width returns the preferred width of a card in a message bubble.
func Width() float32 { return 24 * kit.TextSizeBody }

// LocalState is the window-local state of a card, which is not part of its cardview.View. The checked options and
// the countdown do not affect the card's size.
type LocalState struct {
	ticks  uint64 // bitmask of checked items
	ballot int    // index of the ballot on screen, for the holder of proxies
	clock  string
	whole  bool // expanded to show all items
}

// Drawing is a card laid out at a given width.
type Drawing struct {
	kit.Sketch
	Spots []Spot // in keyboard navigation order

	view *cardview.View
	look LocalState
	dial timerText
}

// Spot is a clickable region of a Drawing. One of its last five fields is set.
type Spot struct {
	At    fyne.Position
	Size  fyne.Size
	key   string // an identifier that is stable when items are reordered
	about string // the text of the item whose menu it opens

	action *cardview.Action
	menu   []cardview.Action
	tick   uint64 // the bit of the item to toggle
	ballot int    // the number of the ballot to show, counting from 1
	all    bool
}

// SpotAt returns the index of the spot at the given position, or -1. Where spots overlap, the later one wins.
func SpotAt(spots []Spot, at fyne.Position) int {
	for i, spot := range slices.Backward(spots) {
		in := at.Subtract(spot.At)
		withinWidth := in.X >= 0 && in.X < spot.Size.Width
		withinHeight := in.Y >= 0 && in.Y < spot.Size.Height
		if withinWidth && withinHeight {
			return i
		}
	}
	return -1
}

func small(c fyne.ThemeColorName) kit.Ink { return kit.Ink{Size: kit.TextSizeSmall, Color: c} }
func bold(c fyne.ThemeColorName) kit.Ink {
	return kit.Ink{Size: kit.TextSizeBody, Color: c, Bold: true}
}

// Draw draws a view. Y of the result is its height.
func Draw(v *cardview.View, width float32, look LocalState) *Drawing {
	v = v.WithBallot(look.ballot)
	d := &Drawing{Sketch: kit.Sketch{Width: width}, view: v, look: look}
	head := width
	if len(v.More) > 0 {
		head -= sizeMenu
	}
	if v.Topic != "" {
		d.Prose(v.Topic, headingInk(), 0, head)
	}
	if v.Kind != "" {
		d.Prose(v.Kind, small(kit.ColorClock), 0, head)
	}
	if v.Title != "" {
		d.Prose(v.Title, bold(kit.ColorText), 0, head)
		d.Y += gap / 2
	}
	if v.Text != "" {
		d.Prose(v.Text, kit.Ink{Size: kit.TextSizeBody, Color: kit.ColorText}, 0, width)
		d.Y += gap / 2
	}
	if v.Read != nil {
		d.link(v.Read.Label, Spot{key: "read", action: v.Read})
	}
	d.ballots()
	d.items()
	d.Y += gap / 2
	if v.Verdict != "" {
		ink := bold(theme.ColorNameError)
		if v.Carried {
			ink.Color = theme.ColorNameHyperlink
		}
		d.Prose(v.Verdict, ink, 0, width)
	}
	status := width
	if v.ClosesMS != 0 && d.dial.text == nil {
		status -= d.dial.draw(&d.Sketch, look.clock, kit.TextSizeSmall, width, d.Y)
	}
	if v.Status != "" {
		d.Prose(v.Status, small(kit.ColorText), 0, status)
	}
	if v.Warning != "" {
		d.Prose(v.Warning, small(theme.ColorNameError), 0, width)
	}
	for _, note := range v.Notes {
		d.Prose(note, kit.Ink{Size: kit.TextSizeTiny, Color: kit.ColorClock}, 0, width)
	}
	d.buttons()
	d.menu("menu", "", v.More, 0)
	d.Y += gap / 2
	return d
}

func (d *Drawing) items() {
	items, most := d.view.Items, maxItems
	first := max(slices.IndexFunc(items, func(item cardview.Item) bool { return item.Strong }), 0) // a folded list shows its current item
	if len(items) > 0 && isVoteOption(&items[0]) {
		most, first = maxChoices, 0
	}
	if !d.look.whole && d.view.Seats == 0 && len(items) >= most+minFolded { // an election must hide no candidate
		items = items[min(first, len(items)-most):][:most]
	}
	for i := range items {
		d.item(&items[i], 1<<i)
	}
	if all := len(d.view.Items); len(items) < all {
		label := kit.Tr(phrase.MeetShowAll, locale.Args{"Count": kit.Lang().Number(uint64(all))})
		d.link(label, Spot{key: "all", all: true})
	}
	if d.view.Seats > 0 && takesChoices(d.view) {
		count := kit.Tr(phrase.ElectionChosen, locale.Args{"Some": bits.OnesCount64(d.look.ticks), "All": d.view.Seats})
		if d.look.ballot < len(d.view.Ballots) {
			count = d.view.Ballots[d.look.ballot].Label + " · " + count
		}
		d.Label(count, headingInk(), 0, d.Y, d.Width)
		d.Y += headingInk().Height()
	}
}

// isVoteOption reports whether item has a result bar, a radio button or a checkbox.
func isVoteOption(item *cardview.Item) bool {
	return item.Bar || item.Mark == cardview.MarkRadio || item.Mark == cardview.MarkCheck
}

func headingInk() kit.Ink {
	return kit.Ink{Size: kit.TextSizeSmall, Color: theme.ColorNameHyperlink, Bold: true}
}

// link draws a line of clickable text.
func (d *Drawing) link(text string, s Spot) {
	ink := kit.Ink{Size: kit.TextSizeBody, Color: theme.ColorNameHyperlink}
	d.Label(text, ink, 0, d.Y+gap/2, d.Width)
	d.spot(s, 0, d.Y, d.Width, ink.Height()+gap)
	d.Y += ink.Height() + gap
}

// ballots draws a tab for each ballot of the holder of proxies, two to a line.
func (d *Drawing) ballots() {
	wide, high := (d.Width-gap)/2, kit.TextHeight(kit.TextSizeSmall)+12
	for i, b := range d.view.Ballots {
		if i%2 == 0 {
			d.Y += high + gap
		}
		ground, ink := theme.ColorNamePressed, kit.Ink{Size: kit.TextSizeSmall, Color: kit.ColorText, Bold: true}
		if i == d.look.ballot {
			ground, ink.Color = theme.ColorNamePrimary, theme.ColorNameForegroundOnPrimary
		}
		x := float32(i%2) * (wide + gap)
		y := d.Y - high - gap/2
		tick := float32(0)
		d.patch(ground, radius, x, y, wide, high)
		if len(b.Chosen) > 0 {
			tick = high / 2
			d.icon(theme.ConfirmIcon(), ink.Color, x+gap/2, y+high/4, tick)
		}
		d.Centred(b.Label, ink, x+(wide+tick)/2, y+6, wide-tick-gap)
		d.spot(Spot{key: "ballot " + b.For, ballot: i + 1}, x, y, wide, high)
	}
}

func (d *Drawing) item(item *cardview.Item, bit uint64) {
	if item.Heading != "" {
		d.Y += gap / 2
		d.Prose(item.Heading, headingInk(), 0, d.Width)
	}
	top := d.Y
	d.Y += gap * 2 / 3
	ink := kit.Ink{Size: kit.TextSizeBody, Color: kit.ColorText, Bold: item.Strong}
	switch {
	case item.Faint:
		ink.Color = kit.ColorClock
	case item.Chosen && item.Mark == "":
		ink.Color = theme.ColorNameHyperlink
	}
	left, least := d.mark(item, bit, ink.Height())
	left += float32(item.Indent) * 3 * gap
	right := d.Width
	if len(item.More) > 0 {
		right -= sizeMenu + gap
	}
	detail, end := kit.Ink{Size: kit.TextSizeTiny, Color: kit.ColorClock}, right-d.figure(item, ink, right)
	// The voters' names take what the option leaves of its line, so that all rows are equally high. The menu lists them in full.
	isPollOption := item.Bar && item.Mark != "" && d.view.Seats == 0
	inline := isPollOption && len(d.view.More) > 0
	room := end - left - typeset.TextWidth(item.Text, ink.Size, fyne.TextStyle{Bold: ink.Bold}) - 2*gap
	if inline && item.Detail != "" && room >= minNames {
		d.Label(item.Detail, detail, end-room, d.Y+ink.Height()-detail.Height()-1, room)
	}
	d.Prose(item.Text, ink, left, end-left)
	if item.Bar {
		d.Y += 2
		d.patch(theme.ColorNamePressed, 2.5, left, d.Y, right-left, 5)
		if item.Percent > 0 {
			d.patch(theme.ColorNamePrimary, 2.5, left, d.Y, max((right-left)*float32(min(item.Percent, 100))/100, 5), 5)
		}
		d.Y += 7
	}
	if item.Detail != "" && !inline {
		d.Prose(item.Detail, detail, left, right-left)
	}
	d.Y = max(d.Y, least) + gap*2/3
	switch {
	case item.Mark == cardview.MarkCheck && takesChoices(d.view):
		d.spot(Spot{key: "item " + item.ID, tick: bit}, 0, top, right, d.Y-top)
	case item.Mark != cardview.MarkUpvote && item.Tap != nil:
		d.spot(Spot{key: "item " + item.ID, action: item.Tap}, 0, top, right, d.Y-top)
	}
	d.menu("menu "+item.ID, item.Text, item.More, top+gap/6)
}

// mark draws the control in front of an item. It returns the x where the item's text begins, and the y that
// the item must extend to (0 if none).
func (d *Drawing) mark(item *cardview.Item, bit uint64, line float32) (left, bottom float32) {
	y := d.Y + (line-sizeMark)/2
	switch {
	case item.Grade == cardview.Right:
		d.Check(fyne.NewPos(0, y), true)
	case item.Grade == cardview.Wrong:
		if item.Chosen {
			d.patch(theme.ColorNameError, sizeMark/2, 0, y, sizeMark, sizeMark)
			d.icon(theme.CancelIcon(), theme.ColorNameForegroundOnError, 2, y+2, sizeMark-4)
		}
	case item.Mark == cardview.MarkRadio:
		if item.Chosen || item.Tap != nil {
			d.Check(fyne.NewPos(0, y), item.Chosen && d.look.ticks == 0) // ticks replace an abstention
		}
	case item.Mark == cardview.MarkCheck:
		open := takesChoices(d.view)
		box := &canvas.Rectangle{
			FillColor:    color.Transparent,
			StrokeColor:  theme.Color(kit.ColorMuted),
			StrokeWidth:  2,
			CornerRadius: 5,
		}
		switch ticked := d.look.ticks&bit != 0; {
		case item.Chosen && (ticked || !open): // only a submitted vote fills the box
			d.patch(theme.ColorNamePrimary, 5, 0, y, sizeMark, sizeMark)
			d.icon(theme.ConfirmIcon(), theme.ColorNameForegroundOnPrimary, 2, y+2, sizeMark-4)
		case open && ticked:
			box.StrokeColor = theme.Color(theme.ColorNamePrimary)
			d.Add(box, 0, y, sizeMark, sizeMark)
			d.icon(theme.ConfirmIcon(), theme.ColorNamePrimary, 2, y+2, sizeMark-4)
		case open:
			d.Add(box, 0, y, sizeMark, sizeMark)
		}
	case item.Mark == cardview.MarkUpvote:
		ground, ink := theme.ColorNamePressed, kit.Ink{Size: kit.TextSizeSmall, Color: kit.ColorText, Bold: true}
		if item.Tap == nil {
			ground, ink.Color = theme.ColorNameHover, kit.ColorClock
		} else if item.Chosen {
			ground, ink.Color = theme.ColorNamePrimary, theme.ColorNameForegroundOnPrimary
		}
		high := ink.Height() + 19
		d.patch(ground, radius, 0, d.Y, sizeUpvote, high)
		d.icon(theme.MenuDropUpIcon(), ink.Color, (sizeUpvote-24)/2, d.Y-2, 24)
		d.Centred(item.Count, ink, sizeUpvote/2, d.Y+16, sizeUpvote)
		if item.Tap != nil {
			d.spot(Spot{key: "item " + item.ID, action: item.Tap}, 0, d.Y, sizeUpvote, high)
		}
		return sizeUpvote + 10, d.Y + high
	default:
		return 0, 0
	}
	return sizeMark + 10, 0
}

// figure draws the countdown or count at the end of an item's first line, and returns its width.
func (d *Drawing) figure(item *cardview.Item, ink kit.Ink, right float32) float32 {
	switch {
	case item.EndsMS != 0:
		return d.dial.draw(&d.Sketch, d.look.clock, ink.Size, right, d.Y)
	case item.Mark == cardview.MarkUpvote || item.Count == "":
		return 0
	}
	wide := d.RightAligned(item.Count, bold(ink.Color), right, d.Y) + gap
	if item.Share != "" {
		share := small(kit.ColorClock)
		wide += d.RightAligned(item.Share, share, right-wide, d.Y+ink.Height()-share.Height()-1) + gap
	}
	if item.Share != "" { // reserve a fixed width, so that wrapping does not depend on the counts
		return max(wide, typeset.TextWidth("100% 000", ink.Size, fyne.TextStyle{Bold: true}))
	}
	return wide
}

// clockInk returns the text style of a countdown, which is red in overtime.
func clockInk(clock string) kit.Ink {
	if clock != "" && clock[0] == '+' {
		return bold(theme.ColorNameError)
	}
	return bold(kit.ColorText)
}

// buttons draws the actions side by side if their labels fit, and else one below the other.
func (d *Drawing) buttons() {
	actions, high := d.view.Actions, kit.TextHeight(kit.TextSizeBody)+12
	across := max(len(actions), 1)
	wide := (d.Width+gap)/float32(across) - gap
	for i := range actions {
		if typeset.TextWidth(actions[i].Label, kit.TextSizeBody, fyne.TextStyle{Bold: true})+2*gap > wide {
			across, wide = 1, d.Width
		}
	}
	for i := range actions {
		a := &actions[i]
		if i%across == 0 {
			d.Y += gap + high
		}
		x := float32(i%across) * (wide + gap)
		y := d.Y - high
		ground := theme.ColorNamePressed
		ink := bold(kit.ColorText)
		idle := a.Needs == cardview.NeedsChoices && d.look.ticks == chosen(d.view) // the checked options equal the submitted vote
		if idle {
			ground, ink.Color = theme.ColorNameHover, kit.ColorClock
		} else if a.Primary {
			ground, ink.Color = theme.ColorNamePrimary, theme.ColorNameForegroundOnPrimary
		}
		d.patch(ground, radius, x, y, wide, high)
		label := a.Label
		if idle && d.look.ticks != 0 {
			label = kit.Tr(phrase.PollYouVoted)
		}
		d.Centred(label, ink, x+wide/2, y+6, wide-gap)
		key := fmt.Sprint("button ", len(actions)-i, cmp.Or(a.Sure, string(a.Needs)))
		d.spot(Spot{key: key, action: a}, x, y, wide, high)
	}
}

// menu draws the button of a menu at the right edge, unless the menu is empty.
func (d *Drawing) menu(key, about string, actions []cardview.Action, y float32) {
	if len(actions) > 0 {
		d.icon(theme.MoreVerticalIcon(), kit.ColorClock, d.Width-sizeMenu+4, y+4, sizeMenu-8)
		d.spot(Spot{key: key, about: about, menu: actions}, d.Width-sizeMenu, y, sizeMenu, sizeMenu)
	}
}

func (d *Drawing) spot(s Spot, x, y, w, h float32) {
	s.At, s.Size = fyne.NewPos(x, y), fyne.NewSize(w, h)
	d.Spots = append(d.Spots, s)
}

func (d *Drawing) patch(fill fyne.ThemeColorName, corner, x, y, w, h float32) {
	d.Add(&canvas.Rectangle{FillColor: theme.Color(fill), CornerRadius: corner}, x, y, w, h)
}

func (d *Drawing) icon(icon fyne.Resource, ink fyne.ThemeColorName, x, y, size float32) {
	d.Add(canvas.NewImageFromResource(theme.NewColoredResource(icon, ink)), x, y, size, size)
}

// voting reports whether v is an open vote. Such a card keeps a stable height, so that nothing moves under
// the pointer. The full list of voters, which has no menu, does not count.
func voting(v *cardview.View) bool {
	hasBars := len(v.Items) > 0 && v.Items[0].Bar
	return !v.Closed && len(v.More) > 0 && hasBars
}

// takesChoices reports whether the user can check items of v.
func takesChoices(v *cardview.View) bool {
	for i := range v.Actions {
		if v.Actions[i].Needs == cardview.NeedsChoices {
			return true
		}
	}
	return false
}

// chosen returns a bitmask of the items that the user has voted for.
func chosen(v *cardview.View) (ticks uint64) {
	for i := range v.Items {
		if v.Items[i].Mark == cardview.MarkCheck && v.Items[i].Chosen {
			ticks |= 1 << i
		}
	}
	return ticks
}
