package archive

import (
	"context"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/locale/zone"
	"tertulia/ui/internal/kit"
)

// daysField returns the dropdown for the period to export. It stores the start of the period in since, or the
// zero time for the whole history.
func (d *Dialogs) daysField(since *time.Time) *kit.Dropdown {
	// ask is the index of the option that opens a calendar. The chosen day becomes the next option.
	const ask = 3
	now := zone.Local(d.Calls.Now())
	today := time.Date(now.Year(), now.Month(), now.Day(), 0, 0, 0, 0, now.Location())
	starts, chosen := [...]time.Time{{}, today, today.AddDate(0, 0, -6), {}, today}, 0
	periods := []string{phrase.ExportAllDays, phrase.ExportToday, phrase.ExportWeek, phrase.ExportSinceDay}
	list := kit.Selection(periods, phrase.ExportAllDays, func(words string) string { return kit.Tr(words) }, nil)
	list.OnChanged = func(string) {
		if i := list.SelectedIndex(); i != ask {
			chosen, *since = i, starts[i]
			return
		}
		var s *kit.Sheet
		calendar := kit.NewCalendar(starts[ask+1], now, func(day time.Time) {
			starts[ask+1], chosen = day, ask+1
			label := kit.Tr(phrase.ExportSince, locale.Args{"Date": kit.Lang().Date(day, time.Time{})})
			list.Options = append(list.Options[:ask+1], label)
			s.Hide()
		})
		s = kit.NewSheet(d.Win, kit.Tr(phrase.ExportSinceDay), kit.Tr(phrase.Cancel), "", calendar.Root, nil)
		s.OnHide = func() { list.SetSelectedIndex(chosen) }
		s.Show()
	}
	return list
}

// recent wraps a Node and replaces messages older than since with hidden placeholders.
type recent struct {
	Node
	since time.Time
}

// Page implements Node.
func (r recent) Page(ctx context.Context, q chat.PageQuery) (chat.Page, error) {
	page, err := r.Node.Page(ctx, q)
	return hideIn(page, func(m *chat.Message) bool { return m.Time.Before(r.since) }), err
}

// hideIn replaces the messages that omit selects with hidden placeholders, which keep the positions for paging.
func hideIn(page chat.Page, omit func(*chat.Message) bool) chat.Page {
	page.Messages = slices.Clone(page.Messages)
	for i := range page.Messages {
		if m := &page.Messages[i]; omit(m) {
			*m = chat.Message{ID: m.ID, Position: m.Position, State: m.State, Hidden: true}
		}
	}
	return page
}
