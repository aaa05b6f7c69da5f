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

// voters are the check boxes of the people who may vote. They scroll with their form. Of a long list, the beginning
// is shown, and the field finds the others.
type voters struct {
	form   *form
	people []kit.PickItem
	out    map[string]bool // the keys of the people without a tick
	found  []kit.PickItem  // the people who match the field
	limit  int             // of boxes in the column

	all    *kit.Toggle
	count  *widget.RichText
	find   *kit.Entry
	column *fyne.Container
	none   *widget.RichText
	more   *kit.Button
}

// addVoters adds the boxes to a form, all ticked.
func (f *form) addVoters(people []kit.PickItem) *voters {
	v := &voters{
		form: f, people: people, out: map[string]bool{}, all: kit.NewToggle(kit.Tr(phrase.MeetEverybody), true),
		count: kit.SmallLine(""), find: kit.NewEntry(kit.Tr(phrase.SearchPeople)), column: kit.Column(-6), none: kit.Small(kit.Tr(phrase.Nothing)),
	}
	v.more = kit.NewButton("", nil, func() { v.show(v.limit + kit.CardsAtOnce) })
	v.more.Importance = widget.LowImportance
	v.all.OnChanged = func(on bool) { v.tick(on, people...) }
	v.find.OnChanged, v.find.OnSubmitted = func(string) { v.show(kit.CardsAtOnce) }, v.enter
	f.add(container.NewBorder(nil, nil, v.all, nil, v.count), kit.WheelPast(v.find), v.column, v.none, v.more)
	v.show(kit.CardsAtOnce)
	return v
}

// enter turns the tick of the first person who was found. In the empty field it sends the form.
func (v *voters) enter(text string) {
	if strings.TrimSpace(text) == "" {
		v.form.Action.OnTapped()
	} else if len(v.found) > 0 {
		v.tick(v.out[v.found[0].Key], v.found[0])
		v.find.TypedShortcut(&fyne.ShortcutSelectAll{}) // the next name replaces this one
	}
}

// show has a box for each of the first people who match the field.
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
	v.form.Content.Refresh() // the scroll bar
	if v.find.Text != "" {   // the first matches come into sight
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

// keys returns the keys of the people with a tick.
func (v *voters) keys() (keys []string) {
	for _, p := range v.people {
		if !v.out[p.Key] {
			keys = append(keys, p.Key)
		}
	}
	return keys
}
