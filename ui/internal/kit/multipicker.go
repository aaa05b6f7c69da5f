package kit

import (
	"slices"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/internal/locale/phrase"
)

// MultiPicker is a Picker for selecting several items. Typing filters the items by title. After an item is checked,
// the highlight disappears and Enter submits the dialog, until the user types or presses an arrow key. The
// height stays constant.
type MultiPicker struct {
	*Picker
	OnTick func()

	Ticked []PickItem // in the order checked
	all    []PickItem
	space  FixedHeight // reserves the list's height
	last   string      // key of the last toggled item
	hint   string      // the field's normal placeholder
}

// NewMultiPicker returns a picker without items.
func NewMultiPicker(hint string, most int) *MultiPicker {
	t := &MultiPicker{Picker: NewPicker(hint, most)}
	t.Root = Column(4, t.Entry, container.NewStack(container.New(&t.space), t.Box, t.None))
	t.OnPick = t.toggle
	t.OnKey = t.key
	t.OnType = func(text string) {
		t.hideHighlight(text == "")
		t.Set(t.matching(text), true)
	}
	return t
}

// hideHighlight hides the highlight if wanted is true and an item is checked, and shows it otherwise. While it is
// hidden, the placeholder explains what Enter does.
func (t *MultiPicker) hideHighlight(wanted bool) {
	bare := wanted && len(t.Ticked) > 0
	if bare == t.noHighlight {
		return
	}
	hint := t.hint
	t.noHighlight = bare
	if bare {
		t.hint, hint = t.Entry.PlaceHolder, Hint(Tr(phrase.TicksEnter))
	}
	t.Entry.SetPlaceHolder(hint)
	t.List.RefreshItem(t.chosen)
}

// key handles Enter and the navigation keys while no item is highlighted.
func (t *MultiPicker) key(k *fyne.KeyEvent) bool {
	if !t.noHighlight {
		return false
	}
	switch k.Name {
	case fyne.KeyReturn, fyne.KeyEnter:
		ForwardKey(t.Entry, k)
		return true
	case fyne.KeyUp, fyne.KeyDown, fyne.KeyPageUp, fyne.KeyPageDown:
		t.hideHighlight(false)
		return t.chosen >= len(t.Items) || t.Items[t.chosen].Key != t.last // after a search, only reveal the highlight on the first item
	}
	return false
}

// SetItems sets the items, whose keys must be unique.
func (t *MultiPicker) SetItems(all []PickItem) {
	t.all = all
	t.space.Height = float32(max(min(len(all), t.Most), 1)) * (PickHeight + theme.Padding())
	t.Update(t.matching(t.Entry.Text), true)
}

// FitInto reduces the number of visible items until the body of s no longer scrolls. OnSize must call s.Fit.
func (t *MultiPicker) FitInto(s *Sheet) {
	for t.Most > 1 && s.scrolls() {
		t.Most--
		t.SetItems(t.all)
	}
	s.scroll.Refresh()
}

// SmallLine returns small text truncated to one line, so that changing it does not affect the layout.
func SmallLine(text string) *widget.RichText {
	line := Small(text)
	line.Wrapping, line.Truncation = fyne.TextWrapOff, fyne.TextTruncateEllipsis
	return line
}

func (t *MultiPicker) matching(text string) (items []PickItem) {
	for _, item := range t.all {
		if Matches(item.Title, text) {
			item.Tickable, item.Ticked = true, t.index(item.Key) >= 0
			items = append(items, item)
		}
	}
	return items
}

func (t *MultiPicker) index(key string) int {
	return slices.IndexFunc(t.Ticked, func(item PickItem) bool { return item.Key == key })
}

func (t *MultiPicker) toggle(i int) {
	item := &t.Items[i]
	at := t.index(item.Key)
	t.last = item.Key
	item.Ticked = at < 0
	if item.Ticked {
		t.Ticked = append(t.Ticked, *item)
	} else {
		t.Ticked = slices.Delete(t.Ticked, at, at+1)
	}
	t.List.RefreshItem(i)
	if t.Entry.Text != "" {
		t.Entry.SetText("")
	}
	t.hideHighlight(true)
	t.OnTick()
}
