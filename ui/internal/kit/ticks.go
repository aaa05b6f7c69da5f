package kit

import "slices"

// Ticks is a picker in which several items are ticked. What is typed narrows the list, by the items' titles.
type Ticks struct {
	*Picker
	OnTick func()

	Ticked []PickItem // in the order of ticking
	all    []PickItem
}

// NewTicks returns a picker without items.
func NewTicks(hint string, most int) *Ticks {
	t := &Ticks{Picker: NewPicker(hint, most)}
	t.Root = Column(4, t.Entry, t.Box, t.None)
	t.OnPick = t.toggle
	t.OnType = func(text string) { t.Set(t.matching(text), true) }
	return t
}

// Offer sets the items. Their keys differ.
func (t *Ticks) Offer(all []PickItem) {
	t.all = all
	t.Update(t.matching(t.Entry.Text), true)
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
