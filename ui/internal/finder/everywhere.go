package finder

import (
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/present"
	"tertulia/internal/view/roomtext"
	"tertulia/internal/view/roster"
	"tertulia/ui/internal/kit"
	"tertulia/ui/internal/rooms"
)

// globalSearch implements the global search field above the room list. It lists matching rooms, then people,
// then messages.
type globalSearch struct {
	*Search
	hits *present.Hits

	text     string
	contacts []present.Contact // read when a search begins
	reading  bool              // contacts are loading
	picks    []func()          // the action of each listed item
}

func newGlobalSearch(s *Search) *globalSearch {
	e := &globalSearch{Search: s}
	e.hits = s.newHits(e.fill)
	e.hits.Counts = true
	p := s.Everywhere
	p.OnType = e.typed
	p.OnMore = e.hits.More
	p.OnPick = func(i int) { e.picks[i]() }
	return e
}

func (e *globalSearch) typed(text string) {
	if e.text == "" && text != "" && !e.reading {
		e.reading = true
		rooms.WithContacts(e.Calls, e.node, e.shown.View.Rooms, func(contacts []present.Contact, err error) {
			e.Notice.Fail(err)
			e.contacts, e.reading = contacts, false
			e.fill()
		})
	}
	e.text = text
	e.mark(e.InRoom.hits.Query.Text)
	e.Everywhere.Rewind()
	e.hits.Find(e.parse(chat.SearchQuery{}, text))
}

func (e *globalSearch) fill() {
	var items []kit.PickItem
	e.picks = nil
	under := ""
	add := func(heading string, item kit.PickItem, pick func()) {
		if heading != under {
			under, item.Heading = heading, heading
		}
		items = append(items, item)
		e.picks = append(e.picks, pick)
	}
	for _, r := range slices.Concat(present.Arrange(e.shown.View.Rooms)) {
		if e.text != "" && kit.Matches(r.Name, e.text) {
			add(kit.Tr(phrase.Rooms), rooms.RoomItem(&r, e.contacts), func() { e.OnRoom(r.ID) })
		}
	}
	listsPeople := e.text != "" && !e.reading
	for _, c := range e.contacts {
		if listsPeople && c.Direct == "" && kit.Matches(c.Called(), e.text) {
			add(kit.Tr(phrase.FoundPeople), rooms.ContactItem(&c), func() { e.OnPerson(c.ID, c.Called()) })
		}
	}
	if !e.reading { // wait for contacts, which would shift the messages under the pointer
		heading := kit.Tr(phrase.PageMessages) + " · " + e.hits.Count(kit.Lang())
		for _, m := range e.shown.Names.Of(e.hits.Listed()) {
			add(heading, hitItem(&m, e.hits.Query.Text, e.titleOf(&m), e.Calls.Now()), func() {
				e.mark(e.hits.Query.Text)
				e.OnMessage(m.RoomID, m.ID)
			})
		}
	}
	e.Everywhere.Limit = e.incompleteNote(e.hits)
	e.Everywhere.Update(items, e.text != "" && !e.hits.Waiting && !e.reading)
}

// titleOf returns the author and room of a message.
func (e *globalSearch) titleOf(m *chat.Message) string {
	where := markup.VisibleLine(m.Room)
	if room, ok := roomtext.FindRoom(e.shown.View.Rooms, m.RoomID); ok && room.State == chat.Archived {
		where = roster.WithTag(where, kit.Tr(phrase.Archive)) // an archive often has the same name as its original room
	}
	return strings.TrimPrefix(markup.VisibleLine(m.Author())+", "+where, ", ")
}
