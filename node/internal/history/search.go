package history

import (
	"cmp"
	"context"
	"encoding/hex"
	"maps"
	"slices"
	"strings"

	"tertulia/chat"
	"tertulia/chat/search"
	"tertulia/internal/earlier"
	"tertulia/internal/meeting/card"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/storage"
)

// Search returns the messages that a query asks for, the newest first. A room includes the rooms that it continues.
func (h *History) Search(ctx context.Context, q chat.SearchQuery) ([]chat.Message, error) {
	if err := q.Has.Check(); err != nil {
		return nil, err
	}
	shown := h.rooms.Readable(ctx)
	if q.Room != "" {
		r, err := h.rooms.Find(ctx, q.Room)
		if err != nil {
			return nil, err
		}
		shown = []*replica.Room{r}
	}
	searched := slices.Clone(shown)
	successors := make(map[string]*replica.Room) // by the id of an earlier room
	for _, r := range shown {
		for _, old := range h.rooms.Predecessors(r) {
			searched = append(searched, old)
			successors[old.ID.String()] = r
		}
	}
	if q.Room != "" && q.ReplyTo != "" {
		var holder string
		holder, q.ReplyTo = earlier.Locate(shown[0].ID.String(), q.ReplyTo)
		r, err := h.rooms.Find(ctx, holder)
		if err != nil {
			return nil, err
		}
		searched = []*replica.Room{r}
	}
	found, err := h.searchIn(ctx, searched, q)
	for i := range found {
		if r := successors[found[i].RoomID]; r != nil {
			h.ShowIn(r, &found[i])
		}
	}
	return found, err
}

// searchIn is Search among the messages that were written in the given rooms.
func (h *History) searchIn(ctx context.Context, rooms []*replica.Room, q chat.SearchQuery) (_ []chat.Message, err error) {
	s := hitFilter{history: h, query: &q, rooms: rooms, known: map[messageIn]*corrected{}}
	filter := storage.Filter{Text: q.Text, Since: q.Since, Until: q.Until, Has: q.Has, Before: q.Before}
	if q.Room != "" && len(rooms) == 1 {
		filter.Room = &rooms[0].ID
	}
	if q.ReplyTo != "" {
		if q.Room == "" {
			return nil, chat.Errorf(chat.CodeInvalid, "To search for replies, specify the conversation to search in.")
		}
		filter.RepliesTo, err = h.repliedTo(ctx, s.rooms[0], q.ReplyTo)
		if err != nil {
			return nil, err
		}
	}
	if q.From != "" {
		filter.Persons, err = h.personsCalled(ctx, s.rooms, q.From)
		if err != nil {
			return nil, err
		}
	}
	var list []chat.Message
	limit := max(min(cmp.Or(q.Limit, 50), chat.MaxPage), 1)
	for page := limit; ; page = min(2*page, chat.MaxPage) {
		hits, err := h.host.Store.Search(ctx, filter, page)
		if err != nil {
			return nil, err
		}
		for i := range hits {
			if m, ok := s.messageFor(ctx, &hits[i]); ok && isFrom(&hits[i].Row, filter.Persons) {
				if result, ok := s.resultFor(ctx, &hits[i], &m, filter.Persons); ok {
					list = append(list, result)
				}
				list = append(list, m)
			}
			if len(list) >= limit {
				return list[:limit], nil
			}
		}
		if len(hits) < page {
			return list, nil
		}
		filter.Before = hits[page-1].Arrival
	}
}

// isFrom reports whether one of persons wrote row. A nil list stands for everybody.
func isFrom(row *storage.Row, persons []storage.PersonID) bool {
	return persons == nil || slices.Contains(persons, storage.PersonID(row.ClientKey[:]))
}

// hitFilter turns search index hits into messages. The index contains every version of an edited message, but
// only the current version may match.
type hitFilter struct {
	history *History
	query   *chat.SearchQuery
	rooms   []*replica.Room
	known   map[messageIn]*corrected // cache, so that an edited message is loaded only once
}

type messageIn struct {
	room *replica.Room
	id   ordering.EntryID
}

// corrected is a message that was found through one of its edits.
type corrected struct {
	chat.Message
	// due is set if the current text matches, the original did not, and the message is not listed yet.
	due bool
}

// messageFor returns the message that is listed in the place of a hit, if any.
func (s *hitFilter) messageFor(ctx context.Context, hit *storage.Hit) (m chat.Message, ok bool) {
	i := s.roomIndex(hit)
	if i < 0 { // not visible to the caller, such as a private room to a guest
		return m, false
	}
	if hit.Kind != ordering.LineEdited || hit.Line.ReplyTo == nil {
		m = s.history.MessageOf(ctx, s.rooms[i], hit.Row)
		needsRecheck := m.Edited || m.Result != nil || s.query.ReplyTo != ""
		return m, isFindable(&m) && (!needsRecheck || search.Matches(s.query, &m))
	}
	of := messageIn{s.rooms[i], *hit.Line.ReplyTo}
	if s.known[of] == nil {
		s.known[of] = s.read(ctx, of)
	}
	c := s.known[of]
	if !c.due || c.Text != hit.Line.Text || c.SenderID != hex.EncodeToString(hit.ClientKey[:8]) {
		return m, false
	}
	c.due = false
	c.Arrival = hit.Arrival
	return c.Message, true
}

// roomIndex returns the index in s.rooms of the room of a hit, or -1.
func (s *hitFilter) roomIndex(hit *storage.Hit) int {
	return slices.IndexFunc(s.rooms, func(r *replica.Room) bool { return r.ID == hit.Room })
}

// resultFor returns the posted result of a matching card, if the query matches the result's displayed text
// but not its indexed text, which lacks the question. The result is listed just before the card. It borrows
// the arrival number of the card's opening move, which is never a hit, so that a page can end between the
// two.
func (s *hitFilter) resultFor(
	ctx context.Context,
	hit *storage.Hit,
	found *chat.Message,
	from []storage.PersonID,
) (m chat.Message, ok bool) {
	arrival := hit.Arrival + 1
	if found.Card == "" || arrival == s.query.Before {
		return m, false
	}
	r := s.rooms[s.roomIndex(hit)]
	row, ok := s.history.postedResult(ctx, r, &hit.Row)
	if !ok || !isFrom(&row, from) {
		return m, false
	}
	m = s.history.MessageOf(ctx, r, row)
	if m.Result == nil || !isFindable(&m) {
		return m, false
	}
	matches := func(text string) bool { return search.Matches(s.query, &chat.Message{Text: text, Time: m.Time}) }
	listed := matches(row.Line.Text) && matches(m.Text) // the result is already a hit itself
	m.Arrival = arrival
	return m, !listed && s.query.Has == "" && matches(card.Report(m.Result, m.Result.Language))
}

func (s *hitFilter) read(ctx context.Context, of messageIn) *corrected {
	row, err := s.history.host.Store.Find(ctx, of.room.ID, ordering.OriginTag(of.id.Origin), of.id.Seq)
	if err != nil || row.Hidden {
		return &corrected{}
	}
	now := s.history.MessageOf(ctx, of.room, row)
	first := now
	first.Text = row.Line.Text
	return &corrected{now, isFindable(&now) && search.Matches(s.query, &now) && !search.Matches(s.query, &first)}
}

// isFindable reports whether m may appear in search results: it is a message or notice with content, and its
// sender is not blocked.
func isFindable(m *chat.Message) bool {
	isMessageOrNotice := m.Kind.Said() || m.Kind == chat.KindNotice
	hasContent := m.Text != "" || m.File != nil
	return isMessageOrNotice && hasContent && !m.Blocked
}

// personsCalled resolves name to people. It tries a person ID, then an exact name, then a name prefix.
func (h *History) personsCalled(ctx context.Context, rooms []*replica.Room, name string) ([]storage.PersonID, error) {
	if id, err := hex.DecodeString(name); err == nil && len(id) == len(storage.PersonID{}) {
		return []storage.PersonID{storage.PersonID(id)}, nil
	}
	var same, similar []storage.PersonID
	words := search.Words(name)
	for _, r := range rooms {
		authors, err := h.writersOf(ctx, r)
		if err != nil {
			return nil, err
		}
		for _, a := range authors {
			switch p := (chat.Person{Name: a.Name, ID: hex.EncodeToString(a.Person[:8])}); {
			case strings.EqualFold(p.Name, name) || p.HasKey(name):
				same = append(same, storage.PersonID(a.Person[:]))
			case len(words) > 0 && search.Begin(search.Words(p.Name), words):
				similar = append(similar, storage.PersonID(a.Person[:]))
			}
		}
	}
	switch {
	case same != nil:
		return same, nil
	case similar != nil:
		return similar, nil
	}
	return nil, chat.Errorf(chat.CodeNotFound, "Nobody here is called %q.", name).
		WithHint("Enter the person's current name, or the beginning of it.")
}

func (h *History) writersOf(ctx context.Context, r *replica.Room) ([]storage.Author, error) {
	if r.IsArchive() {
		return h.host.Store.Senders(ctx, r.ID)
	}
	v := r.View()
	authors := slices.Concat(slices.Collect(maps.Values(v.Authors))...)
	for _, p := range v.Phones.List {
		authors = append(authors, p.Author)
	}
	return authors, nil
}
