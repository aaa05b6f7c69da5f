package kit

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/internal/locale/phrase"
)

// Ticks is a picker in which several items are ticked. What is typed narrows the list, by the items' titles.
// After a tick no item is marked, and Enter goes to the sheet, until the person types or uses the arrows.
// Its height does not change with what is typed or ticked.
type Ticks struct {
	*Picker
	OnTick func()

	Ticked []PickItem // in the order of ticking
	all    []PickItem
	space  Tall   // for the list
	last   string // the key of the item that was ticked or unticked last
	hint   string // of the field while nothing is ticked
}

// NewTicks returns a picker without items.
func NewTicks(hint string, most int) *Ticks {
	t := &Ticks{Picker: NewPicker(hint, most)}
	t.Root = Column(4, t.Entry, container.NewStack(container.New(&t.space), t.Box, t.None))
	t.OnPick = t.toggle
	t.OnKey = t.key
	t.OnType = func(text string) {
		t.rest(text == "")
		t.Set(t.matching(text), true)
	}
	return t
}

// rest takes the mark away if that is wanted and something is ticked, and otherwise shows it. The field says so.
func (t *Ticks) rest(wanted bool) {
	bare := wanted && len(t.Ticked) > 0
	if bare == t.bare {
		return
	}
	hint := t.hint
	if t.bare = bare; bare {
		t.hint, hint = t.Entry.PlaceHolder, Hint(Tr(phrase.TicksEnter))
	}
	t.Entry.SetPlaceHolder(hint)
	t.List.RefreshItem(t.chosen)
}

// key takes the keys that do something else while no item is marked.
func (t *Ticks) key(k *fyne.KeyEvent) bool {
	if !t.bare {
		return false
	}
	switch k.Name {
	case fyne.KeyReturn, fyne.KeyEnter:
		PassOn(t.Entry, k)
		return true
	case fyne.KeyUp, fyne.KeyDown, fyne.KeyPageUp, fyne.KeyPageDown:
		t.rest(false)
		return t.chosen >= len(t.Items) || t.Items[t.chosen].Key != t.last // after a search the mark begins at the top
	}
	return false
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
	t.last = item.Key
	if item.Ticked = at < 0; item.Ticked {
		t.Ticked = append(t.Ticked, *item)
	} else {
		t.Ticked = slices.Delete(t.Ticked, at, at+1)
	}
	t.List.RefreshItem(i)
	if t.Entry.Text != "" {
		t.Entry.SetText("")
	}
	t.rest(true)
	t.OnTick()
}
