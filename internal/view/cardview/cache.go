package cardview

import (
	"context"
	"encoding/json"
	"reflect"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/async/memo"
	"tertulia/internal/locale"
)

// Node is the part of a node that this package needs to query cards.
type Node interface {
	Cards(ctx context.Context, q chat.CardQuery) ([]chat.Card, error)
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
	// Shared, if it is set, makes readers with equal views use the same pointers, and draws each result once for all.
	Shared *memo.Cache

	room  string
	held  []string // ids of the cards among the loaded messages
	cards []chat.Card
	fresh bool
	shown Shown
	drawn map[string]drawing // by the id of the view

	// awaited maps the id of each poll that was not final when last seen to its room. The reader's vote in
	// such a poll may still turn out to be too late.
	awaited map[string]string
}

// drawing is the view of a card, with what it was drawn from.
type drawing struct {
	card   *chat.Card
	reader Reader // with the time in whole minutes
	view   *View
	text   contents // of view; set only if views are shared
}

// contents is the JSON form of a view.
type contents string

// Changed invalidates the cache if c may affect the cards of the current room.
func (s *Cache) Changed(c chat.Changes) {
	if c.All || c.Node || c.Rooms[s.room] != "" {
		s.fresh = false
	}
}

// Read returns views of the room's open cards, and of the cards and posted results among messages. late lists
// the polls in which the reader's vote has just turned out to be too late to count. On error, Read returns
// the previous views.
func (s *Cache) Read(
	ctx context.Context,
	node Node,
	room string,
	messages []chat.Message,
	r Reader,
) (_ Shown, late []string, err error) {
	if room != s.room {
		s.room = room
		s.cards = nil
		s.shown = Shown{}
		s.fresh = false
	}
	var held []string
	hasResults := false
	for i := range messages {
		hasResults = hasResults || messages[i].Result != nil
		if messages[i].Card != "" {
			held = append(held, messages[i].ID)
		}
	}
	if !s.fresh || !slices.Equal(held, s.held) {
		late, err = s.fetch(ctx, node, held)
		if err != nil {
			return s.shown, nil, err
		}
	}
	if len(s.cards) == 0 && !hasResults {
		s.shown, s.drawn = Shown{}, nil
		return s.shown, late, nil
	}
	next, drawn := Shown{ByID: make(map[string]*View, len(s.cards))}, make(map[string]drawing, len(s.cards))
	add := func(v *View) {
		if v == nil {
			return
		}
		// A room uses only its newest agenda.
		isAgenda := func(other *View) bool { return other.Type == chat.CardAgenda }
		if isAgenda(v) && v.Docked && slices.ContainsFunc(next.Docked, isAgenda) {
			v = new(*v)
			v.Docked = false
		}
		if was := s.shown.ByID[v.ID]; was == v || reflect.DeepEqual(was, v) {
			v = was
		}
		next.ByID[v.ID] = v
		if v.Docked {
			next.Docked = append(next.Docked, v)
		}
	}
	thisMinute := r
	thisMinute.Now = r.Now.Truncate(time.Minute)
	// draw reuses the view of an unchanged card, because drawing all cards anew delays every message on many phones.
	draw := func(id string, c *chat.Card, anew func() *View) *View {
		d := s.drawn[id]
		mustRedraw := d.reader != thisMinute || c.Type == chat.CardMinutes // minutes depend on other cards
		if mustRedraw || (d.card != c && !reflect.DeepEqual(d.card, c)) {
			d = drawing{card: c, reader: thisMinute, view: anew()}
		}
		s.intern(&d)
		drawn[id] = d
		return d.view
	}
	for i := len(s.cards) - 1; i >= 0; i-- {
		c := &s.cards[i]
		older, newer := s.cards[:i], s.cards[i+1:]
		v := draw(c.ID, c, func() *View { return warnOfOpenVote(Of(c, r), older, r) })
		if v != nil && !c.Author.Blocked && awaitsPosting(c, messages, r.Now) {
			v = new(*v)
			v.Docked = true
		}
		add(withoutHeldRunOff(v, c, newer))
	}
	for i := range messages {
		m := s.withCurrentCount(&messages[i])
		anew := func() *View { return resultOf(m, r) }
		switch {
		case m.Result == nil:
		case s.Shared != nil:
			add(memo.Get(s.Shared, resultKey{m.ID, m.Result, r.Lang}, func() *View {
				return s.intern(&drawing{view: anew()})
			}))
		default:
			add(draw(m.ID, m.Result, anew))
		}
	}
	s.shown, s.drawn = next, drawn
	return next, late, nil
}

// awaitsPosting reports whether c is a vote that was closed lately, and whose final result is not among messages. Only the
// closing computer posts that result, and it may be off.
func awaitsPosting(c *chat.Card, messages []chat.Message, now time.Time) bool {
	if !c.Type.IsVote() || c.State != chat.Final || now.Sub(c.ClosedAt) >= provisionalTime {
		return false
	}
	postsResult := func(m chat.Message) bool { return m.Result != nil && m.ReplyTo == c.ID }
	return !slices.ContainsFunc(messages, postsResult)
}

// OwnVotes yields the ID of each open card of the last Read on which the reader has voted, with the ID of that vote.
func (s *Cache) OwnVotes(yield func(card, vote string) bool) {
	for i := range s.cards {
		if c := &s.cards[i]; c.OwnVote != "" && !c.Closed && !yield(c.ID, c.OwnVote) {
			return
		}
	}
}

// withCurrentCount returns m, or a copy with the cached card's count if m posts a provisional result of a vote. A message
// keeps the count from when it was loaded, which could contradict the card above it.
func (s *Cache) withCurrentCount(m *chat.Message) *chat.Message {
	isProvisional := m.Result != nil && m.Result.State != chat.Final
	if !isProvisional || !m.Result.Type.IsVote() {
		return m
	}
	i := slices.IndexFunc(s.cards, func(c chat.Card) bool { return c.ID == m.ReplyTo })
	if i < 0 || !s.cards[i].Closed {
		return m
	}
	current := *m
	current.Result = &s.cards[i]
	return &current
}

// intern replaces the view of d with the equal one that the other readers of s.Shared use, and returns it.
func (s *Cache) intern(d *drawing) *View {
	if s.Shared == nil || d.view == nil {
		return d.view
	}
	if d.text == "" {
		text, _ := json.Marshal(d.view) // a view always encodes, with all its fields
		d.text = contents(text)
	}
	d.view = memo.Get(s.Shared, d.text, func() *View { return d.view })
	return d.view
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
	s.held = held
	s.cards = cards
	s.awaited = awaited
	s.fresh = true
	return late, nil
}
