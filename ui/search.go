package ui

import (
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/chat/search"
)

// Two fields search: one across the open room finds what was said there, one above the
// list of rooms finds rooms by name, and what was said in any of them.

const maxHits = 100 // messages of one search

func (p *pages) openFinder() {
	p.closeShared()
	p.closeNetwork()
	p.panes.showRoomPane()
	p.room.finder.root.Show()
	relayout(p.room.chat)
	p.win.Canvas().Focus(p.room.finder.entry)
}

func (p *pages) closeFinder() {
	if !p.room.finder.root.Visible() {
		return
	}
	p.room.endRoomSearch()
	relayout(p.room.chat)
	p.OnDone()
}

func (s *searcher) searchRoom(text string) {
	q := s.filters.query
	q.Room = s.shown.room
	s.ask(q, text, func(hits []chat.Message) {
		s.hits = hits
		items := make([]pickItem, len(hits))
		for i := range hits {
			items[i] = hitItem(&hits[i], s.query.Text, visibleLine(hits[i].Author()), s.calls.now())
		}
		s.finder.limit = s.whyMore(hits)
		s.finder.set(items, text != "" || !q.Empty())
	})
}

// ask searches for q and what is typed; use gets what is found, unless another search was begun since.
func (s *searcher) ask(q chat.SearchQuery, typed string, use func([]chat.Message)) {
	if search.Parse(&q, typed, s.calls.now()) != nil { // a filter that is half typed finds nothing
		q = chat.SearchQuery{}
	}
	q.Limit = maxHits
	s.query, s.onFound = q, use
	if q.Empty() {
		use(nil)
		return
	}
	s.run(q)
}

func (s *searcher) found(q chat.SearchQuery, hits []chat.Message, err error) {
	switch {
	case q != s.query:
	case err != nil && chat.CodeOf(err) != chat.CodeNotFound: // as a name that nobody has
		s.notice.fail(err)
	default:
		s.onFound(s.shown.names.of(hits))
		s.renewOther()
	}
}

// renewOther repeats the search of a field that still speaks of messages which have been loaded since.
func (s *searcher) renewOther() {
	for _, p := range []*picker{s.finder, s.everywhere} {
		if p.limit == tr(textHitsLoading) && p.entry.Text != "" && !slices.ContainsFunc(s.shown.view.Rooms, isLoading) {
			p.OnType(strings.TrimSpace(p.entry.Text))
			return
		}
	}
}

func isLoading(r chat.Room) bool { return r.State == chat.Joining && r.Progress.Want > 0 }

// whyMore says why the last search may have more hits than these, or "".
func (s *searcher) whyMore(hits []chat.Message) string {
	switch {
	case s.searchesLoading(s.shown.view.Rooms):
		return tr(textHitsLoading)
	case len(hits) >= maxHits:
		return tr(textHitsNewest)
	}
	return ""
}

// searchesLoading reports whether the last search is in one of these rooms whose messages are on their way.
func (s *searcher) searchesLoading(rooms []chat.Room) bool {
	return !s.query.Empty() && slices.ContainsFunc(rooms, func(r chat.Room) bool {
		return isLoading(r) && (s.query.Room == "" || s.query.Room == r.ID)
	})
}

// openSearch puts the cursor into the field above the rooms.
func (p *pages) openSearch() {
	p.closeFinder()
	p.panes.showRooms()
	p.win.Canvas().Focus(p.room.everywhere.entry)
}

// closeSearch shows the rooms again.
func (p *pages) closeSearch() {
	p.room.everywhere.clear()
	p.OnDone()
}

// buildSearch says what the field above the rooms does.
func (s *searcher) buildSearch() {
	type found struct{ room, message string }
	var all []found
	p := s.everywhere
	fill := func(text string, hits []chat.Message, searched bool) {
		var items []pickItem
		all = all[:0]
		for i := range s.shown.view.Rooms {
			if r := &s.shown.view.Rooms[i]; text != "" && matches(r.Name, text) {
				items = append(items, roomItem(r))
				all = append(all, found{room: r.ID})
			}
		}
		for i := range hits {
			m, where := &hits[i], visibleLine(hits[i].Room)
			if room, ok := roomIn(s.shown.view.Rooms, m.RoomID); ok && room.State == chat.Archived {
				where = withTag(where, tr(textArchive)) // which often has the name of the room that it came from
			}
			items = append(items, hitItem(m, s.query.Text, visibleLine(m.Author())+", "+where, s.calls.now()))
			all = append(all, found{m.RoomID, m.ID})
		}
		p.limit = s.whyMore(hits)
		p.set(items, searched && text != "")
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

// searcher has the two fields that search, and the last search of either.
type searcher struct {
	*host
	shown *state                 // the snapshot in the window
	run   func(chat.SearchQuery) // the answer comes to Found

	OnRoom    func(room string)     // a room was picked
	OnMessage func(room, id string) // a message of any room was picked
	OnHit     func(id string)       // a message of the open room was picked

	finder     *picker  // searches the open room
	filters    *filters // of that field
	everywhere *picker  // searches all rooms

	query   chat.SearchQuery // the last asked
	onFound func([]chat.Message)
	hits    []chat.Message // in the open room
}

// newSearcher makes the field for the open room, and gives its work to the field everywhere.
func newSearcher(h *host, shown *state, run func(chat.SearchQuery), everywhere *picker) *searcher {
	s := &searcher{host: h, shown: shown, run: run, filters: newFilters(), everywhere: everywhere}
	s.finder = newFinder(s.filters.root)
	s.finder.OnType = s.searchRoom
	s.finder.OnPick = func(i int) { s.OnHit(s.hits[i].ID) }
	s.buildFilters()
	s.buildSearch()
	return s
}

// endRoomSearch empties the field for the open room and hides it.
func (s *searcher) endRoomSearch() {
	s.filters.clear()
	s.finder.clear()
	if s.query.Room != "" {
		s.query = chat.SearchQuery{}
	}
	s.finder.root.Hide()
}

// searchAgain repeats the last search, if there is one.
func (s *searcher) searchAgain() {
	if !s.query.Empty() {
		s.run(s.query)
	}
}

// roomsChanged repeats the last search once its messages have been loaded. before are the rooms of the last snapshot.
func (s *searcher) roomsChanged(before []chat.Room) {
	if s.searchesLoading(before) && !s.searchesLoading(s.shown.view.Rooms) {
		s.searchAgain()
	}
}
