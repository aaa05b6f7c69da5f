package conversation

import (
	"fmt"
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/layout"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/kit"
)

// minStackHeight is the least height of the view, in points, at which bars are stacked.
const minStackHeight = 560

// bars holds the bars between the header and the messages, and is the layout of the whole view. A short view shows only one bar,
// with a button that steps to the next. A bar that has just appeared comes to the front,
// unless it would replace the more urgent bar that says why messages wait.
type bars struct {
	kit.Frame
	root, column *fyne.Container
	next         *kit.Button
	nextBox      fyne.CanvasObject
	slots        []*fyne.Container // each wraps one bar, so that hiding it leaves the bar's own visibility alone
	open         []*fyne.Container // the slots whose bars are visible
	front        *fyne.Container
	trouble      fyne.CanvasObject // the bar that says why messages wait
}

// newBars takes the bars, the most urgent first. relayout must lay out the view again.
func newBars(relayout func(), all ...fyne.CanvasObject) *bars {
	b := &bars{column: kit.Column(0)}
	for _, bar := range all {
		b.slots = append(b.slots, container.NewStack(bar))
		b.column.Add(b.slots[len(b.slots)-1])
	}
	b.next = kit.NewIconButton(kit.Tr(phrase.NextBar), nil, func() {
		b.front = b.open[(slices.Index(b.open, b.front)+1)%len(b.open)]
		relayout()
	})
	button := kit.Padded(0, -theme.Padding(), 4, 4, container.NewCenter(b.next))
	underlined := container.NewBorder(nil, widget.NewSeparator(), nil, nil, button)
	background := kit.NewBackground(theme.ColorNameHeaderBackground, 0)
	b.nextBox = kit.Padded(0, 0, -theme.Padding(), 0, container.NewStack(background, underlined))
	b.root = container.NewBorder(nil, nil, nil, b.nextBox, b.column)
	return b
}

// Layout implements fyne.Layout.
func (b *bars) Layout(o []fyne.CanvasObject, size fyne.Size) {
	open := slices.DeleteFunc(slices.Clone(b.slots), func(slot *fyne.Container) bool {
		return !slot.Objects[0].Visible()
	})
	appeared := slices.IndexFunc(open, func(slot *fyne.Container) bool { return !slices.Contains(b.open, slot) })
	front := slices.Index(open, b.front)
	wouldHideTrouble := front >= 0 && front < appeared && b.front.Objects[0] == b.trouble
	if appeared >= 0 && !wouldHideTrouble {
		b.front = open[appeared]
	} else if len(open) > 0 && front < 0 {
		b.front = open[0]
	}
	b.open = open
	one := len(open) > 1 && size.Height < minStackHeight
	for _, slot := range b.slots {
		slot.Hidden = one && slot != b.front
	}
	b.column.Layout = layout.NewCustomPaddedVBoxLayout(0)
	kit.SetVisible(b.nextBox, one)
	if one {
		b.column.Layout = layout.NewStackLayout() // stretches a bar that is lower than the button
		b.next.SetText(fmt.Sprintf("%d/%d", slices.Index(open, b.front)+1, len(open)))
	}
	for range 2 { // the height of wrapped text depends on its width
		b.Frame.Layout(o, size)
		for _, c := range []*fyne.Container{o[0].(*fyne.Container), b.root, b.column} {
			c.Layout.Layout(c.Objects, c.Size())
		}
	}
}
