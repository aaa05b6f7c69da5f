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

func (w *Window) openFinder() {
	w.closeShared()
	w.closeNetwork()
	w.showRoomPane()
	w.finder.root.Show()
	relayout(w.chat)
	w.win.Canvas().Focus(w.finder.entry)
}

func (w *Window) closeFinder() {
	if !w.finder.root.Visible() {
		return
	}
	w.filters.clear()
	w.finder.clear()
	if w.query.Room != "" {
		w.query = chat.SearchQuery{}
	}
	w.finder.root.Hide()
	relayout(w.chat)
	w.home()
}

func (w *Window) searchRoom(text string) {
	q := w.filters.query
	q.Room = w.shown.room
	w.ask(q, text, func(hits []chat.Message) {
		w.hits = hits
		items := make([]pickItem, len(hits))
		for i := range hits {
			items[i] = hitItem(&hits[i], w.query.Text, visibleLine(hits[i].Author()), w.loop.now())
		}
		w.finder.limit = w.whyMore(hits)
		w.finder.set(items, text != "" || !q.Empty())
	})
}

// ask searches for q and what is typed; use gets what is found, unless another search was begun since.
func (w *Window) ask(q chat.SearchQuery, typed string, use func([]chat.Message)) {
	if search.Parse(&q, typed, w.loop.now()) != nil { // a filter that is half typed finds nothing
		q = chat.SearchQuery{}
	}
	q.Limit = maxHits
	w.query, w.onFound = q, use
	if q.Empty() {
		use(nil)
		return
	}
	w.loop.search(q)
}

func (w *Window) found(q chat.SearchQuery, hits []chat.Message, err error) {
	switch {
	case q != w.query:
	case err != nil && chat.CodeOf(err) != chat.CodeNotFound: // as a name that nobody has
		w.notice.fail(err)
	default:
		w.onFound(w.shown.names.of(hits))
		w.renewOther()
	}
}

// renewOther repeats the search of a field that still speaks of messages which have been loaded since.
func (w *Window) renewOther() {
	for _, p := range []*picker{w.finder, w.rooms.search} {
		if p.limit == tr(textHitsLoading) && p.entry.Text != "" && !slices.ContainsFunc(w.shown.view.Rooms, isLoading) {
			p.OnType(strings.TrimSpace(p.entry.Text))
			return
		}
	}
}

func isLoading(r chat.Room) bool { return r.State == chat.Joining && r.Progress.Want > 0 }

// whyMore says why the last search may have more hits than these, or "".
func (w *Window) whyMore(hits []chat.Message) string {
	switch {
	case w.searchesLoading(w.shown.view.Rooms):
		return tr(textHitsLoading)
	case len(hits) >= maxHits:
		return tr(textHitsNewest)
	}
	return ""
}

// searchesLoading reports whether the last search is in one of these rooms whose messages are on their way.
func (w *Window) searchesLoading(rooms []chat.Room) bool {
	return !w.query.Empty() && slices.ContainsFunc(rooms, func(r chat.Room) bool {
		return isLoading(r) && (w.query.Room == "" || w.query.Room == r.ID)
	})
}

// openSearch puts the cursor into the field above the rooms.
func (w *Window) openSearch() {
	w.closeFinder()
	w.showRooms()
	w.win.Canvas().Focus(w.rooms.search.entry)
}

// closeSearch shows the rooms again.
func (w *Window) closeSearch() {
	w.rooms.search.clear()
	w.home()
}

// buildSearch says what the field above the rooms does.
func (w *Window) buildSearch() {
	type found struct{ room, message string }
	var all []found
	p := w.rooms.search
	fill := func(text string, hits []chat.Message, searched bool) {
		var items []pickItem
		all = all[:0]
		for i := range w.shown.view.Rooms {
			if r := &w.shown.view.Rooms[i]; text != "" && matches(r.Name, text) {
				items = append(items, roomItem(r))
				all = append(all, found{room: r.ID})
			}
		}
		for i := range hits {
			m, where := &hits[i], visibleLine(hits[i].Room)
			if room, ok := roomIn(w.shown.view.Rooms, m.RoomID); ok && room.State == chat.Archived {
				where = withTag(where, tr(textArchive)) // which often has the name of the room that it came from
			}
			items = append(items, hitItem(m, w.query.Text, visibleLine(m.Author())+", "+where, w.loop.now()))
			all = append(all, found{m.RoomID, m.ID})
		}
		p.limit = w.whyMore(hits)
		p.set(items, searched && text != "")
	}
	p.OnType = func(text string) {
		fill(text, nil, false)
		w.ask(chat.SearchQuery{}, text, func(hits []chat.Message) { fill(text, hits, true) })
	}
	p.OnPick = func(i int) {
		to := all[i]
		if to.message == "" {
			w.closeSearch()
			w.openRoom(to.room)
			return
		}
		w.showRoomPane()
		w.loop.ask(want{kind: wantMessage, room: to.room, id: to.message})
	}
	p.OnClose, p.OnShortcut = w.closeSearch, w.shortcut
	p.OnDown = func() { w.win.Canvas().Focus(w.rooms.list) }
}
