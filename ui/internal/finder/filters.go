package finder

import (
	"cmp"
	"slices"
	"time"

	"fyne.io/fyne/v2"
	"fyne.io/fyne/v2/container"
	"fyne.io/fyne/v2/widget"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/typeset"
)

// filters holds the buttons that filter the in-room search by person, date and content.
type filters struct {
	People   func() []chat.Person
	AskDay   func(title string, use func(time.Time))
	OnChange func()

	root                  *fyne.Container
	person, date, content *kit.Button
	Query                 chat.SearchQuery // the chosen filters
	name                  string           // display name for Query.From
}

var contentNames = map[chat.Content]string{
	"": phrase.Anything, chat.HasFile: phrase.HasFile, chat.HasPicture: phrase.HasPicture, chat.HasLink: phrase.HasLink,
}

func newFilters() *filters {
	f := &filters{}
	f.person = kit.NewMenuButton(f.Persons)
	f.date = kit.NewMenuButton(f.Dates)
	f.content = kit.NewMenuButton(f.Contents)
	f.root = container.NewHBox(f.person, f.date, f.content)
	f.clear()
	return f
}

func (f *filters) clear() {
	f.Query = chat.SearchQuery{}
	f.label()
}

func (f *filters) changed() {
	f.label()
	f.OnChange()
}

// label sets each button's text to its current filter.
func (f *filters) label() {
	const widest = 100 // so that all three fit the narrowest window
	set := func(b *kit.Button, on bool, chosen, name string) {
		b.Text, b.Importance = kit.Tr(name), widget.LowImportance
		if on {
			b.Text, b.Importance = typeset.FitLine(chosen, widest, kit.TextSizeBody, true), widget.HighImportance
		}
	}
	set(f.person, f.Query.From != "", f.name, phrase.ByPerson)
	set(f.date, f.days() != "", f.days(), phrase.ByDate)
	set(f.content, f.Query.Has != "", kit.Tr(contentNames[f.Query.Has]), phrase.ByContent)
	f.root.Refresh()
}

// days returns a short label for the chosen date range, or "" if there is none.
func (f *filters) days() string {
	short := func(t time.Time) string { return t.Format("2 ") + string([]rune(kit.Tr(t.Month().String()))[:3]) }
	since, until := f.Query.Since, f.Query.Until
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

func (f *filters) Persons() []*fyne.MenuItem {
	items, people := []*fyne.MenuItem{f.item(kit.Tr(phrase.Anybody), func() { f.Query.From = "" })}, f.People()
	slices.SortStableFunc(people, func(a, b chat.Person) int { return cmp.Compare(a.Name, b.Name) })
	for _, p := range people {
		name := markup.VisibleLine(p.Called())
		items = append(items, f.item(name, func() { f.Query.From, f.name = p.ID, name }))
	}
	return items
}

func (f *filters) Dates() []*fyne.MenuItem {
	q := &f.Query
	ask := func(title string, set func(day time.Time)) *fyne.MenuItem {
		return fyne.NewMenuItem(kit.Tr(title)+"…", func() {
			f.AskDay(kit.Tr(title), func(day time.Time) {
				set(day)
				f.changed()
			})
		})
	}
	return []*fyne.MenuItem{
		f.item(kit.Tr(phrase.AnyDay), func() { q.Since, q.Until = time.Time{}, time.Time{} }),
		ask(phrase.OnDay, func(day time.Time) { q.Since, q.Until = day, day.AddDate(0, 0, 1) }),
		ask(phrase.SinceDay, func(day time.Time) {
			q.Since = day
			if !day.Before(q.Until) {
				q.Until = time.Time{}
			}
		}),
		ask(phrase.UntilDay, func(day time.Time) {
			q.Until = day.AddDate(0, 0, 1)
			if day.Before(q.Since) {
				q.Since = time.Time{}
			}
		}),
	}
}

func (f *filters) Contents() (items []*fyne.MenuItem) {
	for _, c := range []chat.Content{"", chat.HasFile, chat.HasPicture, chat.HasLink} {
		items = append(items, f.item(kit.Tr(contentNames[c]), func() { f.Query.Has = c }))
	}
	return items
}

// buildFilters connects the callbacks of the in-room search filters.
func (s *Search) buildFilters() {
	s.Filters.People = s.shown.People
	s.Filters.AskDay = func(title string, use func(time.Time)) { s.ChooseDay(title, s.Calls.Now(), use) }
	s.Filters.OnChange = func() {
		s.InRoom.Entry.OnChanged(s.InRoom.Entry.Text)
		s.Win.Canvas().Focus(s.InRoom.Entry)
	}
}
