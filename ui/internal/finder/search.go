// Package finder implements the in-room search, its filters and the global search. It reports the picked
// result through callbacks and leaves navigation to the window.
package finder

import (
	"context"
	"errors"
	"slices"

	"tertulia/chat"
	"tertulia/chat/search"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/locale/zone"
	"tertulia/internal/text/userinput"
	"tertulia/internal/view/present"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/sheets"
)

// Node is the part of a node that searching uses.
type Node interface {
	present.MembersNode
	Search(ctx context.Context, q chat.SearchQuery) ([]chat.Message, error)
}

// Search owns the two search fields. The in-room field finds messages in the open room. The global field,
// above the room list, finds rooms and people by name, and messages in any room.
type Search struct {
	*sheets.Host
	node  Node
	shown *present.Snapshot // the currently displayed snapshot

	OnRoom    func(room string)     // a room was picked
	OnPerson  func(id, name string) // a person without a direct chat was picked
	OnMessage func(room, id string) // a message of any room was picked
	OnHit     func(id string)       // the person went to a hit in the open room
	OnWords   func(text string)     // the words to highlight in the open room have changed; may be nil

	InRoom     *Bar        // searches the open room
	Filters    *filters    // filters for InRoom
	Everywhere *kit.Picker // searches all rooms
	all        *globalSearch
}

// New creates the in-room search bar, and connects field as the global search.
func New(h *sheets.Host, shown *present.Snapshot, node Node, field *kit.Picker) *Search {
	s := &Search{Host: h, node: node, shown: shown, Filters: newFilters(), Everywhere: field}
	s.InRoom, s.all = newBar(s), newGlobalSearch(s)
	s.InRoom.Later, s.Everywhere.Later = s.later, s.later
	s.buildFilters()
	return s
}

// later runs f after the current event.
func (s *Search) later(f func()) {
	s.Calls.Do(func(context.Context) error { return nil }, func(error) { f() })
}

// newHits returns a search that has no query yet.
func (s *Search) newHits(changed func()) *present.Hits {
	return &present.Hits{Calls: s.Calls, Search: s.node.Search, OnChange: changed, OnFail: s.Notice.Fail, At: -1}
}

// parse adds the typed words and filters to q. If line cannot be parsed, as with a half-typed filter, it
// returns an empty query.
func (s *Search) parse(q chat.SearchQuery, line string) chat.SearchQuery {
	err := search.Parse(&q, line, zone.Local(s.Calls.Now()))
	if err == nil {
		return q
	}
	if _, two := errors.AsType[userinput.AmbiguousError](err); two {
		s.Notice.Fail(err)
	}
	return chat.SearchQuery{}
}

func (s *Search) mark(text string) {
	if s.OnWords != nil {
		s.OnWords(text)
	}
}

// incompleteNote returns a note on why the results may be incomplete, or "".
func (s *Search) incompleteNote(h *present.Hits) string {
	switch {
	case h.Query.Text != "" && len(search.Words(h.Query.Text)) == 0:
		return kit.Tr(phrase.HitsNoWords)
	case searchesLoading(h, s.shown.View.Rooms):
		return kit.Tr(phrase.HitsLoading)
	case h.Full():
		return kit.Tr(phrase.HitsNewest)
	}
	return ""
}

// searchesLoading reports whether the search covers a room whose history is still downloading.
func searchesLoading(h *present.Hits, rooms []chat.Room) bool {
	return !h.Query.Empty() && slices.ContainsFunc(rooms, func(r chat.Room) bool {
		loading := r.State == chat.Joining && r.Progress.Want > 0
		searched := h.Query.Room == "" || h.Query.Room == r.ID
		return loading && searched
	})
}

// EndRoomSearch clears and hides the in-room search bar.
func (s *Search) EndRoomSearch() {
	s.Filters.clear()
	s.InRoom.Clear()
	s.InRoom.OnType("")
	s.InRoom.Root.Hide()
}

// SearchAgain repeats both searches. Call it when messages have changed.
func (s *Search) SearchAgain() {
	s.InRoom.hits.Again()
	s.all.hits.Again()
}

// RoomsChanged repeats a search once the rooms that it covers have finished downloading. before holds the
// rooms of the previous snapshot.
func (s *Search) RoomsChanged(before []chat.Room) {
	for _, h := range []*present.Hits{s.InRoom.hits, s.all.hits} {
		if searchesLoading(h, before) && !searchesLoading(h, s.shown.View.Rooms) {
			h.Again()
		}
	}
}
