package cards

import (
	"strings"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/widget"

	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/typeset"
)

// voters is the list of checkboxes that selects who may vote. It scrolls with its form. A long list is
// truncated, and a search field finds the other people.
type voters struct {
	form   *form
	people []kit.PickItem
	out    map[string]bool // unchecked people, by key
	found  []kit.PickItem  // people who match the search
	limit  int             // maximum number of checkboxes shown

	all    *kit.Toggle
	count  *widget.RichText
	find   *kit.Entry
	column *fyne.Container
	none   *widget.RichText
	more   *kit.Button
}

// addVoters adds the voter list to the form, with everybody checked.
func (f *form) addVoters(people []kit.PickItem) *voters {
	v := &voters{
		form:   f,
		people: people,
		out:    map[string]bool{},
		all:    kit.NewToggle(kit.Tr(phrase.MeetEverybody), true),
		count:  kit.SmallLine(""),
		find:   kit.NewEntry(kit.Tr(phrase.SearchPeople)),
		column: kit.Column(-6),
		none:   kit.Small(kit.Tr(phrase.Nothing)),
	}
	v.more = kit.NewButton("", nil, func() { v.show(v.limit + kit.CardsAtOnce) })
	v.more.Importance = widget.LowImportance
	v.all.OnChanged = func(on bool) { v.tick(on, people...) }
	v.find.OnChanged, v.find.OnSubmitted = func(string) { v.show(kit.CardsAtOnce) }, v.enter
	f.add(container.NewBorder(nil, nil, v.all, nil, v.count), kit.WheelPast(v.find), v.column, v.none, v.more)
	v.show(kit.CardsAtOnce)
	return v
}

// enter handles Enter in the search field: it toggles the first match, or submits the form if the field is
// empty.
func (v *voters) enter(text string) {
	if strings.TrimSpace(text) == "" {
		v.form.Action.OnTapped()
	} else if len(v.found) > 0 {
		v.tick(v.out[v.found[0].Key], v.found[0])
		v.find.TypedShortcut(&fyne.ShortcutSelectAll{}) // the next name replaces this one
	}
}

// show displays checkboxes for the first limit people who match the search.
func (v *voters) show(limit int) {
	v.limit, v.found = limit, nil
	for _, p := range v.people {
		if kit.Matches(p.Title, v.find.Text) {
			v.found = append(v.found, p)
		}
	}
	shown := min(len(v.found), limit)
	for i := len(v.column.Objects); i < shown; i++ {
		box := kit.NewToggle("", false)
		box.OnChanged = func(on bool) { v.tick(on, v.found[i]) }
		v.column.Objects = append(v.column.Objects, box)
	}
	v.column.Objects = v.column.Objects[:shown]
	v.more.SetText(kit.Tr(phrase.ShowMore, locale.Args{"Count": kit.Lang().Number(uint64(len(v.found) - shown))}))
	kit.SetVisible(v.more, len(v.found) > shown)
	kit.SetVisible(v.none, shown == 0)
	v.refresh()
	kit.Relayout(v.column)
	v.form.fit()
	v.form.Content.Refresh() // updates the scroll bar
	if v.find.Text != "" {   // scroll the first matches into view
		v.form.Reveal(v.find, 0, min(5*v.find.Size().Height, v.form.Canvas.Size().Height/3))
	}
}

func (v *voters) tick(on bool, people ...kit.PickItem) {
	for _, p := range people {
		v.out[p.Key] = !on
	}
	v.refresh()
}

func (v *voters) refresh() {
	for i, o := range v.column.Objects {
		box, p := o.(*kit.Toggle), &v.found[i]
		name := p.Title
		if p.Text != "" {
			name += " · " + p.Text
		}
		box.Text, box.Checked = typeset.FitLine(name, kit.SizeForm-3*sizeMark, kit.TextSizeBody, false), !v.out[p.Key]
		box.Refresh()
	}
	ticked := len(v.keys())
	kit.SetParagraph(v.count, kit.Tr(phrase.MeetTicked, locale.Args{"Some": ticked, "All": len(v.people)}))
	v.all.Checked = ticked == len(v.people)
	v.all.Refresh()
}

// keys returns the keys of the checked people.
func (v *voters) keys() (keys []string) {
	for _, p := range v.people {
		if !v.out[p.Key] {
			keys = append(keys, p.Key)
		}
	}
	return keys
}
