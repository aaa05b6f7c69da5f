// Package finder has the two fields that search, in the open room and in all rooms, and their filters.
// It reports what was picked, and does not know how the window goes there.
package finder

import (
	"errors"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/chat/search"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/markup"
	"tertulia/internal/present"
	"tertulia/internal/typed"
	"tertulia/internal/zone"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/rooms"
	"tertulia/ui/internal/sheets"
)

// Two fields search: one across the open room finds what was said there, one above the
// list of rooms finds rooms by name, and what was said in any of them.

// MaxHits limits a search.
const MaxHits = 100 // messages of one search

// SearchRoom searches the open room for text, with the chosen filters.
func (s *Search) SearchRoom(text string) {
	q := s.Filters.Query
	q.Room = s.shown.Room
	s.ask(q, text, func(hits []chat.Message) {
		s.hits = hits
		items := make([]kit.PickItem, len(hits))
		for i := range hits {
			items[i] = hitItem(&hits[i], s.Query.Text, markup.VisibleLine(hits[i].Author()), s.Calls.Now())
		}
		s.InRoom.Limit = s.whyMore(hits)
		s.InRoom.Set(items, text != "" || !q.Empty())
	})
}

// ask searches for q and what is typed; use gets what is found, unless another search was begun since.
func (s *Search) ask(q chat.SearchQuery, line string, use func([]chat.Message)) {
	if err := search.Parse(&q, line, zone.Local(s.Calls.Now())); err != nil { // a filter that is half typed finds nothing
		if _, two := errors.AsType[typed.AmbiguousError](err); two {
			s.Notice.Fail(err)
		}
		q = chat.SearchQuery{}
	}
	q.Limit = MaxHits
	s.Query, s.OnFound = q, use
	if q.Empty() {
		use(nil)
		return
	}
	s.run(q)
}

// Found takes the answer to a query. It ignores all but the last query.
func (s *Search) Found(q chat.SearchQuery, hits []chat.Message, err error) {
	switch {
	case q != s.Query:
	case err != nil && chat.CodeOf(err) != chat.CodeNotFound: // as a name that nobody has
		s.Notice.Fail(err)
	default:
		s.OnFound(s.shown.Names.Of(hits))
		s.renewOther()
	}
}

// renewOther repeats the search of a field that still speaks of messages which have been loaded since.
func (s *Search) renewOther() {
	for _, p := range []*kit.Picker{s.InRoom, s.Everywhere} {
		if p.Limit == kit.Tr(phrase.HitsLoading) && p.Entry.Text != "" && !slices.ContainsFunc(s.shown.View.Rooms, isLoading) {
			p.OnType(strings.TrimSpace(p.Entry.Text))
			return
		}
	}
}

func isLoading(r chat.Room) bool { return r.State == chat.Joining && r.Progress.Want > 0 }

// whyMore says why the last search may have more hits than these, or "".
func (s *Search) whyMore(hits []chat.Message) string {
	switch {
	case s.searchesLoading(s.shown.View.Rooms):
		return kit.Tr(phrase.HitsLoading)
	case len(hits) >= MaxHits:
		return kit.Tr(phrase.HitsNewest)
	}
	return ""
}

// searchesLoading reports whether the last search is in one of these rooms whose messages are on their way.
func (s *Search) searchesLoading(rooms []chat.Room) bool {
	return !s.Query.Empty() && slices.ContainsFunc(rooms, func(r chat.Room) bool {
		return isLoading(r) && (s.Query.Room == "" || s.Query.Room == r.ID)
	})
}

// buildSearch says what the field above the rooms does.
func (s *Search) buildSearch() {
	type found struct{ room, message string }
	var all []found
	p := s.Everywhere
	fill := func(text string, hits []chat.Message, searched bool) {
		var items []kit.PickItem
		all = all[:0]
		// The node lists hits as they arrived, and an import brings old messages late.
		hits = slices.SortedStableFunc(slices.Values(hits), func(a, b chat.Message) int { return b.Time.Compare(a.Time) })
		for i := range s.shown.View.Rooms {
			if r := &s.shown.View.Rooms[i]; text != "" && kit.Matches(r.Name, text) {
				items = append(items, rooms.RoomItem(r))
				all = append(all, found{room: r.ID})
			}
		}
		for i := range hits {
			m, where := &hits[i], markup.VisibleLine(hits[i].Room)
			if room, ok := present.FindRoom(s.shown.View.Rooms, m.RoomID); ok && room.State == chat.Archived {
				where = present.WithTag(where, kit.Tr(phrase.Archive)) // which often has the name of the room that it came from
			}
			items = append(items, hitItem(m, s.Query.Text, strings.TrimPrefix(markup.VisibleLine(m.Author())+", "+where, ", "), s.Calls.Now()))
			all = append(all, found{m.RoomID, m.ID})
		}
		p.Limit = s.whyMore(hits)
		p.Set(items, searched && text != "")
	}
	p.OnType = func(text string) {
		fill(text, nil, false)
		s.ask(chat.SearchQuery{}, text, func(hits []chat.Message) { fill(text, hits, true) })
	}
	p.OnPick = func(i int) {
		to := all[i]
		if to.message == "" {
			s.OnRoom(to.room)
			return
		}
		s.OnMessage(to.room, to.message)
	}
}

// Search has the two fields that search, and the last search of either.
type Search struct {
	*sheets.Host
	shown *present.Snapshot      // the snapshot in the window
	run   func(chat.SearchQuery) // the answer comes to Found

	OnRoom    func(room string)     // a room was picked
	OnMessage func(room, id string) // a message of any room was picked
	OnHit     func(id string)       // a message of the open room was picked

	InRoom     *kit.Picker // searches the open room
	Filters    *filters    // of that field
	Everywhere *kit.Picker // searches all rooms

	Query   chat.SearchQuery // the last asked
	OnFound func([]chat.Message)
	hits    []chat.Message // in the open room
}

// New makes the field for the open room, and gives its work to the field everywhere.
func New(h *sheets.Host, shown *present.Snapshot, run func(chat.SearchQuery), everywhere *kit.Picker) *Search {
	s := &Search{Host: h, shown: shown, run: run, Filters: newFilters(), Everywhere: everywhere}
	s.InRoom = newFinder(s.Filters.root)
	s.InRoom.OnType = s.SearchRoom
	s.InRoom.OnPick = func(i int) { s.OnHit(s.hits[i].ID) }
	s.buildFilters()
	s.buildSearch()
	return s
}

// EndRoomSearch empties the field for the open room and hides it.
func (s *Search) EndRoomSearch() {
	s.Filters.clear()
	s.InRoom.Clear()
	if s.Query.Room != "" {
		s.Query = chat.SearchQuery{}
	}
	s.InRoom.Root.Hide()
}

// SearchAgain repeats the last search, if there is one.
func (s *Search) SearchAgain() {
	if !s.Query.Empty() {
		s.run(s.Query)
	}
}

// RoomsChanged repeats the last search once its messages have been loaded. before are the rooms of the last snapshot.
func (s *Search) RoomsChanged(before []chat.Room) {
	if s.searchesLoading(before) && !s.searchesLoading(s.shown.View.Rooms) {
		s.SearchAgain()
	}
}
