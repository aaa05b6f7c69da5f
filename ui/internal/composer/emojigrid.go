package composer

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/canvas"
	"fyne.io/fyne/v2/driver/desktop"
	"fyne.io/fyne/v2/theme"

	"tertulia/chat/emoji/catalog"
	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/kit"
)

// Sizes of the grid of emoji.
const (
	EmojiColumns         = 10
	emojiRows            = 6 // visible rows
	EmojiCell    float32 = 36
)

// emojiGroups are the picker's tabs: recently used emoji, then the groups of the catalog.
var emojiGroups = [EmojiColumns]struct{ sign, name string }{
	{"🕘", phrase.EmojiLast},
	{"😀", phrase.EmojiFaces},
	{"👋", phrase.EmojiPeople},
	{"🐻", phrase.EmojiNature},
	{"🍎", phrase.EmojiFood},
	{"🚗", phrase.EmojiTravel},
	{"⚽", phrase.EmojiActivities},
	{"💡", phrase.EmojiObjects},
	{"🔣", phrase.EmojiSymbols},
	{"🏁", phrase.EmojiFlags},
}

// emojiGrid draws a row of tabs, a grid of emoji and the name of the highlighted emoji. It draws only the
// visible rows, because each emoji takes a millisecond.
type emojiGrid struct {
	kit.Paint
	OnPick   func(*catalog.Emoji)
	OnGroup  func() // called before a group is shown
	OnTapped func() // called for every click, which takes the focus from the field

	all     []*catalog.Emoji // padded with nil so that each group starts a row
	begins  []int            // index in all of each group's first emoji
	cells   []*catalog.Emoji // the displayed emoji: all, or the search results
	found   bool
	marked  int
	top     int // the first row in view
	pointed int // the tab under the pointer; -1: none
	wheel   kit.Notches
}

func newEmojiGrid(groups [][]*catalog.Emoji) *emojiGrid {
	g := &emojiGrid{pointed: -1}
	for _, group := range groups {
		for len(g.all)%EmojiColumns != 0 {
			g.all = append(g.all, nil)
		}
		g.begins, g.all = append(g.begins, len(g.all)), append(g.all, group...)
	}
	g.cells, g.Place = g.all, g.draw
	g.Min = fyne.NewSize(EmojiColumns*EmojiCell, (emojiRows+1)*EmojiCell+kit.TextHeight(kit.TextSizeSmall)+10)
	g.ExtendBaseWidget(g)
	return g
}

// find shows the emoji that match text, or all emoji if text is empty.
func (g *emojiGrid) find(text string) {
	g.cells = g.all
	g.found = text != ""
	g.marked = 0
	g.top = 0
	g.pointed = -1
	if g.found {
		g.cells = catalog.Find(text)
	}
	g.Refresh()
}

func (g *emojiGrid) group() int {
	next, _ := slices.BinarySearch(g.begins, g.marked+1)
	return next - 1
}

func (g *emojiGrid) showGroup(i int) {
	g.OnGroup()
	g.marked, g.top = g.begins[i], g.begins[i]/EmojiColumns
	g.Refresh()
}

// move moves the highlight by the given number of cells and keeps it in view.
func (g *emojiGrid) move(by int) {
	if len(g.cells) == 0 {
		return
	}
	past := -1 // direction in which to skip the padding after a group
	if by == 1 {
		past = 1
	}
	for g.marked = max(min(g.marked+by, len(g.cells)-1), 0); g.cells[g.marked] == nil; {
		g.marked += past
	}
	row := g.marked / EmojiColumns
	g.top, g.pointed = max(min(g.top, row), row+1-emojiRows), -1
	g.Refresh()
}

var emojiSteps = map[fyne.KeyName]int{
	fyne.KeyLeft: -1, fyne.KeyUp: -EmojiColumns, fyne.KeyPageUp: -EmojiColumns * emojiRows,
	fyne.KeyRight: 1, fyne.KeyDown: EmojiColumns, fyne.KeyPageDown: EmojiColumns * emojiRows,
}

// handleKey handles a key and reports whether the grid consumed it.
func (g *emojiGrid) handleKey(key fyne.KeyName) bool {
	switch n := len(g.begins); {
	case emojiSteps[key] != 0:
		g.move(emojiSteps[key])
	case key == fyne.KeyTab && kit.CurrentModifiers()&kit.Shift != 0:
		g.showGroup((g.group() + n - 1) % n)
	case key == fyne.KeyTab:
		g.showGroup((g.group() + 1) % n)
	case (key == fyne.KeyReturn || key == fyne.KeyEnter) && len(g.cells) > 0:
		g.OnPick(g.cells[g.marked])
	default:
		return false
	}
	return true
}

// at returns the indexes of the tab and the emoji at p, or -1 for none.
func (g *emojiGrid) at(p fyne.Position) (tab, cell int) {
	column, row := min(int(p.X/EmojiCell), EmojiColumns-1), int(p.Y/EmojiCell)-1
	if row < 0 {
		return column, -1
	}
	cell = (g.top+row)*EmojiColumns + column
	if row >= emojiRows || cell >= len(g.cells) || g.cells[cell] == nil {
		return -1, -1
	}
	return -1, cell
}

// Tapped implements fyne.Tappable.
func (g *emojiGrid) Tapped(e *fyne.PointEvent) {
	g.OnTapped()
	switch tab, cell := g.at(e.Position); {
	case tab >= 0:
		g.showGroup(tab)
	case cell >= 0:
		g.OnPick(g.cells[cell])
	}
}

// Scrolled implements fyne.Scrollable.
func (g *emojiGrid) Scrolled(e *fyne.ScrollEvent) {
	was := g.top
	g.top = max(min(g.top+g.wheel.Rows(e, EmojiCell), (len(g.cells)-1)/EmojiColumns+1-emojiRows), 0)
	g.move((g.top - was) * EmojiColumns)
}

// MouseIn implements desktop.Hoverable.
func (g *emojiGrid) MouseIn(*desktop.MouseEvent) {}

// MouseMoved implements desktop.Hoverable.
func (g *emojiGrid) MouseMoved(e *desktop.MouseEvent) {
	tab, cell := g.at(e.Position)
	if cell < 0 {
		cell = g.marked
	}
	if tab != g.pointed || cell != g.marked {
		g.pointed, g.marked = tab, cell
		g.Refresh()
	}
}

// MouseOut implements desktop.Hoverable.
func (g *emojiGrid) MouseOut() {}

func (g *emojiGrid) draw(size fyne.Size) []fyne.CanvasObject {
	const half, below = EmojiCell / 2, (emojiRows + 1) * EmojiCell
	s := &kit.Sketch{}
	rule := func(y float32) {
		s.Add(canvas.NewRectangle(theme.Color(theme.ColorNameSeparator)), 0, y, size.Width, 1)
	}
	for i, group := range emojiGroups {
		s.Emoji(group.sign, 14, float32(i)*EmojiCell+half, half-2)
	}
	first := g.top * EmojiColumns
	for i := first; i < min(first+emojiRows*EmojiColumns, len(g.cells)); i++ {
		x, y := float32(i%EmojiColumns)*EmojiCell, float32(i/EmojiColumns-g.top+1)*EmojiCell
		if i == first || !g.found && slices.Contains(g.begins, i) {
			rule(y - 1)
		}
		if i == g.marked {
			s.Add(kit.HighlightBackground(size), x, y, EmojiCell, EmojiCell-1)
		}
		if e := g.cells[i]; e != nil {
			s.Emoji(e.Text, 21, x+half, y+half)
		}
	}
	if !g.found {
		underline := canvas.NewRectangle(theme.Color(theme.ColorNamePrimary))
		s.Add(underline, float32(g.group())*EmojiCell+4, EmojiCell-3, EmojiCell-8, 2)
	}
	rule(below)
	s.Label(g.caption(), kit.Ink{Size: kit.TextSizeSmall, Color: kit.ColorMuted}, 6, below+5, size.Width-12)
	return s.Objects
}

func (g *emojiGrid) caption() string {
	switch {
	case g.pointed >= 0:
		return kit.Tr(emojiGroups[g.pointed].name)
	case len(g.cells) == 0:
		return kit.Tr(phrase.Nothing)
	}
	e := g.cells[g.marked]
	return emojiName(e) + "   :" + e.Codes[0] + ":"
}
