package ui

import (
	"cmp"
	"slices"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/theme"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
)

// filters are the buttons below the search of a room: by person, by date and by content.
type filters struct {
	People   func() []chat.Person
	AskDay   func(title string, use func(time.Time))
	OnChange func()

	root                  *fyne.Container
	person, date, content *button
	query                 chat.SearchQuery // what is chosen
	name                  string           // of query.From
}

var contentNames = map[chat.Content]string{
	"": textAnything, chat.HasFile: textHasFile, chat.HasPicture: textHasPicture, chat.HasLink: textHasLink,
}

func newFilters() *filters {
	f := &filters{}
	f.person, f.date, f.content = newMenuButton(f.persons), newMenuButton(f.dates), newMenuButton(f.contents)
	f.root = container.NewHBox(f.person, f.date, f.content)
	f.clear()
	return f
}

func newMenuButton(items func() []*fyne.MenuItem) *button {
	b := newButton("", theme.MenuDropDownIcon(), nil)
	b.IconPlacement = widget.ButtonIconTrailingText
	b.OnTapped = func() {
		driver := fyne.CurrentApp().Driver()
		popMenu(driver.CanvasForObject(b), driver.AbsolutePositionForObject(b).AddXY(0, b.Size().Height), items()...)
	}
	return b
}

func (f *filters) clear() {
	f.query = chat.SearchQuery{}
	f.label()
}

func (f *filters) changed() {
	f.label()
	f.OnChange()
}

// label has each button say what is chosen.
func (f *filters) label() {
	const widest = 100 // so that all three fit the narrowest window
	set := func(b *button, on bool, chosen, name string) {
		if b.Text, b.Importance = tr(name), widget.LowImportance; on {
			b.Text, b.Importance = fitLine(chosen, widest, textSizeBody, true), widget.HighImportance
		}
	}
	set(f.person, f.query.From != "", f.name, textByPerson)
	set(f.date, f.days() != "", f.days(), textByDate)
	set(f.content, f.query.Has != "", tr(contentNames[f.query.Has]), textByContent)
	f.root.Refresh()
}

// days names the chosen days in few letters, "" if there are none.
func (f *filters) days() string {
	short := func(t time.Time) string { return t.Format("2 ") + string([]rune(tr(t.Month().String()))[:3]) }
	since, until := f.query.Since, f.query.Until
	switch last := until.AddDate(0, 0, -1); {
	case since.IsZero() && until.IsZero():
		return ""
	case since.IsZero():
		return "… " + short(last)
	case until.IsZero():
		return short(since) + " …"
	case since.Equal(last):
		return short(since)
	default:
		return short(since) + "–" + short(last)
	}
}

func (f *filters) item(label string, set func()) *fyne.MenuItem {
	return fyne.NewMenuItem(label, func() {
		set()
		f.changed()
	})
}

func (f *filters) persons() []*fyne.MenuItem {
	items, people := []*fyne.MenuItem{f.item(tr(textAnybody), func() { f.query.From = "" })}, f.People()
	slices.SortStableFunc(people, func(a, b chat.Person) int { return cmp.Compare(a.Name, b.Name) })
	for _, p := range people {
		name := visibleLine(p.Called())
		items = append(items, f.item(name, func() { f.query.From, f.name = p.ID, name }))
	}
	return items
}

func (f *filters) dates() []*fyne.MenuItem {
	q := &f.query
	ask := func(title string, set func(day time.Time)) *fyne.MenuItem {
		return fyne.NewMenuItem(tr(title)+"…", func() {
			f.AskDay(tr(title), func(day time.Time) {
				set(day)
				f.changed()
			})
		})
	}
	return []*fyne.MenuItem{
		f.item(tr(textAnyDay), func() { q.Since, q.Until = time.Time{}, time.Time{} }),
		ask(textOnDay, func(day time.Time) { q.Since, q.Until = day, day.AddDate(0, 0, 1) }),
		ask(textSinceDay, func(day time.Time) {
			if q.Since = day; !day.Before(q.Until) {
				q.Until = time.Time{}
			}
		}),
		ask(textUntilDay, func(day time.Time) {
			if q.Until = day.AddDate(0, 0, 1); day.Before(q.Since) {
				q.Since = time.Time{}
			}
		}),
	}
}

func (f *filters) contents() (items []*fyne.MenuItem) {
	for _, c := range []chat.Content{"", chat.HasFile, chat.HasPicture, chat.HasLink} {
		items = append(items, f.item(tr(contentNames[c]), func() { f.query.Has = c }))
	}
	return items
}

// buildFilters says what the filters of the search in a room do.
func (s *searcher) buildFilters() {
	s.filters.People = s.shown.people
	s.filters.AskDay = func(title string, use func(time.Time)) { s.chooseDay(title, s.calls.now(), use) }
	s.filters.OnChange = func() {
		s.finder.entry.OnChanged(s.finder.entry.Text)
		s.win.Canvas().Focus(s.finder.entry)
	}
}
