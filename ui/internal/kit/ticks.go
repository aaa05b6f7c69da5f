package kit

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"
)

// Ticks is a picker in which several items are ticked. What is typed narrows the list, by the items' titles.
// Its height does not change with what is typed or ticked.
type Ticks struct {
	*Picker
	OnTick func()

	Ticked []PickItem // in the order of ticking
	all    []PickItem
	space  Tall // for the list
}

// NewTicks returns a picker without items.
func NewTicks(hint string, most int) *Ticks {
	t := &Ticks{Picker: NewPicker(hint, most)}
	t.Root = Column(4, t.Entry, container.NewStack(container.New(&t.space), t.Box, t.None))
	t.OnPick = t.toggle
	t.OnType = func(text string) { t.Set(t.matching(text), true) }
	return t
}

// Offer sets the items. Their keys differ.
func (t *Ticks) Offer(all []PickItem) {
	t.all = all
	t.space.Height = float32(max(min(len(all), t.Most), 1)) * (PickHeight + theme.Padding())
	t.Update(t.matching(t.Entry.Text), true)
}

// FitInto shows fewer items at once, until the body of a sheet need not scroll. OnSize must fit the sheet.
func (t *Ticks) FitInto(s *Sheet) {
	for t.Most > 1 && s.scrolls() {
		t.Most--
		t.Offer(t.all)
	}
	s.scroll.Refresh()
}

// SmallLine is a small text that keeps to one line, so that other words move nothing.
func SmallLine(text string) *widget.RichText {
	line := Small(text)
	line.Wrapping, line.Truncation = fyne.TextWrapOff, fyne.TextTruncateEllipsis
	return line
}

func (t *Ticks) matching(text string) (items []PickItem) {
	for _, item := range t.all {
		if Matches(item.Title, text) {
			item.Tickable, item.Ticked = true, t.index(item.Key) >= 0
			items = append(items, item)
		}
	}
	return items
}

func (t *Ticks) index(key string) int {
	return slices.IndexFunc(t.Ticked, func(item PickItem) bool { return item.Key == key })
}

func (t *Ticks) toggle(i int) {
	item := &t.Items[i]
	at := t.index(item.Key)
	if item.Ticked = at < 0; item.Ticked {
		t.Ticked = append(t.Ticked, *item)
	} else {
		t.Ticked = slices.Delete(t.Ticked, at, at+1)
	}
	t.List.RefreshItem(i)
	if t.Entry.Text != "" {
		t.Entry.SetText("")
	}
	t.OnTick()
}
