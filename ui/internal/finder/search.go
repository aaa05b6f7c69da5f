// Package finder has the two fields that search, in the open room and in all rooms, and their filters.
// It reports what was picked, and does not know how the window goes there.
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

// Node is what the fields need of a node.
type Node interface {
	present.MembersNode
	Search(ctx context.Context, q chat.SearchQuery) ([]chat.Message, error)
}

// Search has the two fields. One across the open room finds what was said there. One above the list of rooms finds
// rooms and people by name, and what was said in any room.
type Search struct {
	*sheets.Host
	node  Node
	shown *present.Snapshot // the snapshot in the window

	OnRoom    func(room string)     // a room was picked
	OnPerson  func(id string)       // a person was picked who has no room yet
	OnMessage func(room, id string) // a message of any room was picked
	OnHit     func(id string)       // the person went to a hit in the open room
	OnWords   func(text string)     // the words to mark in the open room have changed; may be nil

	InRoom     *Bar        // searches the open room
	Filters    *filters    // of that field
	Everywhere *kit.Picker // searches all rooms
	all        *everywhere
}

// New makes the field for the open room, and gives its work to the field everywhere.
func New(h *sheets.Host, shown *present.Snapshot, node Node, field *kit.Picker) *Search {
	s := &Search{Host: h, node: node, shown: shown, Filters: newFilters(), Everywhere: field}
	s.InRoom, s.all = newBar(s), newEverywhere(s)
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

// parse adds what is typed to a query. A filter that is half typed finds nothing.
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

// whyMore says why a search may not list all that the person looks for, or "".
func (s *Search) whyMore(h *present.Hits) string {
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

// searchesLoading reports whether a search is in one of these rooms whose messages are on their way.
func searchesLoading(h *present.Hits, rooms []chat.Room) bool {
	return !h.Query.Empty() && slices.ContainsFunc(rooms, func(r chat.Room) bool {
		return r.State == chat.Joining && r.Progress.Want > 0 && (h.Query.Room == "" || h.Query.Room == r.ID)
	})
}

// EndRoomSearch empties the field for the open room and hides it.
func (s *Search) EndRoomSearch() {
	s.Filters.clear()
	s.InRoom.Clear()
	s.InRoom.OnType("")
	s.InRoom.Root.Hide()
}

// SearchAgain repeats the searches, since messages have changed.
func (s *Search) SearchAgain() {
	s.InRoom.hits.Again()
	s.all.hits.Again()
}

// RoomsChanged repeats a search once its messages have been loaded. before are the rooms of the last snapshot.
func (s *Search) RoomsChanged(before []chat.Room) {
	for _, h := range []*present.Hits{s.InRoom.hits, s.all.hits} {
		if searchesLoading(h, before) && !searchesLoading(h, s.shown.View.Rooms) {
			h.Again()
		}
	}
}
