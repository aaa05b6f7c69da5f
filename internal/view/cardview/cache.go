package cardview

import (
	"context"
	"reflect"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
)

// Node is the part of a node that this package needs to query cards.
type Node interface {
	Cards(ctx context.Context, q chat.CardQuery) ([]chat.Card, error)
}

// Sharer is optionally implemented by a [Node] that serves the same messages to many readers.
type Sharer interface {
	// SharedView returns the view for a comparable key. It calls draw only if no reader has asked for that key recently.
	SharedView(key any, draw func() *View) *View
}

// resultKey identifies the view of a posted result, which is the same for all readers of one language.
type resultKey struct {
	message string
	result  *chat.Card
	lang    locale.Language
}

// Shown holds the views of the cards that one reader sees in a room. A view keeps the same pointer for as
// long as its content is unchanged.
type Shown struct {
	ByID   map[string]*View
	Docked []*View // cards pinned above the conversation, newest first
}

// Cache caches the cards of the room that one reader has open, and reloads them when they may have changed.
type Cache struct {
	room  string
	held  []string // ids of the cards among the loaded messages
	cards []chat.Card
	fresh bool
	shown Shown
	final map[string]finalView // by the id of the view

	// awaited maps the id of each poll that was not final when last seen to its room. The reader's vote in
	// such a poll may still turn out to be too late.
	awaited map[string]string
}

// finalView is the view of a final card, with what it was drawn from.
type finalView struct {
	card   *chat.Card
	reader Reader // without the time
	view   *View
}

// Changed invalidates the cache if c may affect the cards of the current room.
func (s *Cache) Changed(c chat.Changes) {
	s.fresh = s.fresh && !c.All && !c.Node && c.Rooms[s.room] == ""
}

// Read returns views of the room's open cards, and of the cards and posted results among messages. late lists
// the polls in which the reader's vote has just turned out to be too late to count. On error, Read returns
// the previous views.
func (s *Cache) Read(ctx context.Context, node Node, room string, messages []chat.Message, r Reader) (_ Shown, late []string, err error) {
	if room != s.room {
		s.room, s.cards, s.shown, s.fresh = room, nil, Shown{}, false
	}
	var held []string
	for i := range messages {
		if messages[i].Card != "" {
			held = append(held, messages[i].ID)
		}
	}
	if !s.fresh || !slices.Equal(held, s.held) {
		if late, err = s.fetch(ctx, node, held); err != nil {
			return s.shown, nil, err
		}
	}
	next := Shown{ByID: make(map[string]*View, len(s.cards))}
	add := func(v *View) {
		if v == nil {
			return
		}
		if v.Type == chat.CardAgenda && v.Docked { // a room uses only its newest agenda
			v.Docked = !slices.ContainsFunc(next.Docked, func(newer *View) bool { return newer.Type == v.Type })
		}
		if was := s.shown.ByID[v.ID]; reflect.DeepEqual(was, v) {
			v = was
		}
		if next.ByID[v.ID] = v; v.Docked {
			next.Docked = append(next.Docked, v)
		}
	}
	final, timeless := map[string]finalView{}, r
	timeless.Now = time.Time{}
	// draw reuses the view of a final motion or election, because drawing all of them anew delays a result on many phones.
	draw := func(id string, c *chat.Card, anew func() *View) *View {
		if c == nil || c.Tally == nil || c.State != chat.Final {
			return anew()
		}
		f := s.final[id]
		if f.reader != timeless || !reflect.DeepEqual(f.card, c) {
			f = finalView{c, timeless, anew()}
		}
		final[id] = f
		return f.view
	}
	for i := len(s.cards) - 1; i >= 0; i-- {
		c := &s.cards[i]
		add(withoutHeldRunOff(draw(c.ID, c, func() *View { return warnOfOpenVote(Of(c, r), s.cards[:i], r) }), c, s.cards[i+1:]))
	}
	sharer, shares := node.(Sharer)
	for i := range messages {
		m := &messages[i]
		anew := func() *View { return resultOf(m, r) }
		if shares && m.Result != nil {
			add(sharer.SharedView(resultKey{m.ID, m.Result, r.Lang}, anew))
		} else {
			add(draw(m.ID, m.Result, anew))
		}
	}
	s.shown, s.final = next, final
	return next, late, nil
}

func (s *Cache) fetch(ctx context.Context, node Node, held []string) (late []string, err error) {
	ids := slices.Clone(held)
	for id, room := range s.awaited {
		if room == s.room && !slices.Contains(ids, id) {
			ids = append(ids, id)
		}
	}
	cards, err := node.Cards(ctx, chat.CardQuery{Room: s.room, IDs: ids[max(0, len(ids)-chat.MaxCards):], Open: true})
	if err != nil {
		return nil, err
	}
	awaited := map[string]string{}
	for id, room := range s.awaited {
		if room != s.room {
			awaited[id] = room
		}
	}
	for i := range cards {
		switch c := &cards[i]; {
		case c.Type.IsVote() && c.State != chat.Final:
			awaited[c.ID] = s.room
		case c.Late && s.awaited[c.ID] == s.room:
			late = append(late, c.ID)
		}
	}
	s.held, s.cards, s.awaited, s.fresh = held, cards, awaited, true
	return late, nil
}
