// Package cards maintains the state of the cards (polls, lists, minutes) in a node's rooms. It replays stored
// moves, such as votes, validates new moves, and closes cards whose time is up. Package card defines the
// rules.
package cards

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"tertulia/chat"
	"tertulia/internal/async/wake"
	"tertulia/internal/earlier"
	"tertulia/internal/meeting/card"
	"tertulia/node/internal/history"
	"tertulia/node/internal/host"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/people"
	"tertulia/node/internal/registry"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
)

// Manager answers queries about cards, caches the recently used ones, and closes cards whose time is up.
type Manager struct {
	// Online returns the ids of the people who are connected to a room. The node sets it before the first call.
	Online func(ctx context.Context, room string) map[string]bool

	host    *host.Host
	people  *people.People
	rooms   *registry.Registry
	history *history.History
	started time.Time // when Run began; only Run uses it

	mu            sync.Mutex
	tables        map[ordering.RoomID]*roomCards
	due           map[ordering.RoomID]bool // rooms to check for cards to close and results to post
	awaitingFinal map[ordering.RoomID]bool // rooms that wait for a closing move to become final
	wake          wake.Signal
}

// New returns a [Manager] for the cards in the given rooms.
func New(h *host.Host, p *people.People, rooms *registry.Registry, lines *history.History) *Manager {
	return &Manager{
		host:          h,
		people:        p,
		rooms:         rooms,
		history:       lines,
		wake:          wake.New(),
		tables:        map[ordering.RoomID]*roomCards{},
		due:           map[ordering.RoomID]bool{},
		awaitingFinal: map[ordering.RoomID]bool{},
	}
}

// Cards returns cards of a room, oldest first. Only q.IDs can select cards of the rooms that it continues.
func (k *Manager) Cards(ctx context.Context, q chat.CardQuery) (list []chat.Card, err error) {
	r, err := k.rooms.Find(ctx, q.Room)
	if err != nil {
		return nil, err
	}
	if len(q.IDs) > chat.MaxCards || q.Newest < 0 || q.Newest > chat.MaxCards {
		return nil, chat.Errorf(chat.CodeInvalid, "At most %d cards can be read at once.", chat.MaxCards)
	}
	for _, old := range slices.Backward(k.rooms.Predecessors(r)) {
		cards, err := k.earlierCards(ctx, old, r, q)
		if err != nil {
			return nil, err
		}
		list = append(list, cards...)
	}
	q.IDs = slices.DeleteFunc(slices.Clone(q.IDs), earlier.Is)
	cards, err := k.cardsOf(ctx, r, q)
	return append(list, cards...), err
}

// earlierCards returns the cards of old that q names, as its successor shows them.
func (k *Manager) earlierCards(ctx context.Context, old, successor *replica.Room, q chat.CardQuery) ([]chat.Card, error) {
	named := chat.CardQuery{Username: q.Username, Names: q.Names}
	for _, id := range q.IDs {
		if _, idThere := earlier.Locate("", id); earlier.ID(idThere, old.ID.String()) == id {
			named.IDs = append(named.IDs, idThere)
		}
	}
	if len(named.IDs) == 0 {
		return nil, nil
	}
	cards, err := k.cardsOf(ctx, old, named)
	for i := range cards {
		c := &cards[i]
		c.ID = earlier.ID(c.ID, c.RoomID)
		c.ReplacedBy = earlier.ID(c.ReplacedBy, c.RoomID)
		c.RoomID = successor.ID.String()
	}
	return cards, err
}

// cardsOf returns the cards that q selects among those that were opened in r.
func (k *Manager) cardsOf(ctx context.Context, r *replica.Room, q chat.CardQuery) (list []chat.Card, err error) {
	reader := k.reader(ctx, r, q.Username)
	reader.Names = q.Names
	err = k.withRoomCards(ctx, r, func(t *roomCards) error {
		ids, err := t.named(ctx, q)
		if err != nil {
			return err
		}
		var boards []*board
		for _, id := range ids {
			b, err := t.board(ctx, id)
			if err != nil && chat.CodeOf(err) != chat.CodeNotFound {
				return err
			}
			if err == nil && !slices.Contains(boards, b) {
				boards = append(boards, b)
			}
		}
		slices.SortFunc(boards, func(a, b *board) int { return slices.Compare(a.message.Place(), b.message.Place()) })
		for _, b := range boards {
			c := b.show(r, b.withCurrentNames(r.View(), reader))
			if c.Type == chat.CardAgenda {
				if err := t.addVotes(ctx, &c); err != nil {
					return err
				}
			}
			if c.Type == chat.CardMinutes {
				c.ReplacedBy, err = t.replacementOf(ctx, b)
				if err != nil {
					return err
				}
			}
			c.Abandoned = b.isAbandoned(r.View())
			c.Overdue = !c.Closed && !c.Until.IsZero() && !k.host.Now().Before(c.Until)
			if o := t.overdue[c.ID]; o != nil && c.Overdue {
				c.AwaitedMailboxes, c.AwaitedMembers = o.mailboxes, o.members
			}
			list = append(list, c)
		}
		return nil
	})
	return list, err
}

// WithBoard calls f with the current state of a card. f must not retain the board.
func (k *Manager) WithBoard(ctx context.Context, r *replica.Room, id string, f func(*card.Board) error) error {
	return k.withRoomCards(ctx, r, func(t *roomCards) error {
		b, err := t.board(ctx, id)
		if err != nil {
			return err
		}
		return f(b.Board)
	})
}

// reader identifies the person on whose behalf cards are read. The key stays zero for a person who has never
// written, and so has made no move.
func (k *Manager) reader(ctx context.Context, r *replica.Room, username string) card.Reader {
	v := r.View()
	to := card.Reader{Admin: v.Room.Admin && host.IsOwner(ctx), Person: func(p card.Voter) chat.Person {
		person := v.PersonOf(p.Key, naming.Shown(p.Name, "?"))
		person.Blocked = k.people.Blocks.Hides(ctx, p.Key)
		return person
	}}
	username, _ = k.people.Person(ctx, username)
	if name, err := r.AuthorIn(ctx, cmp.Or(username, "?")); err == nil {
		if key, ok := k.people.UsedKey(ctx, name); ok {
			to.Key = people.PersonKey(key)
		}
	}
	return to
}

// withRoomCards calls f with exclusive access to the room's card cache, which it creates if necessary.
func (k *Manager) withRoomCards(ctx context.Context, r *replica.Room, f func(*roomCards) error) error {
	k.mu.Lock()
	t := k.tables[r.ID]
	v := r.View()
	if t == nil || t.room != r || t.origin != v.Origin || !slices.Equal(t.followed, v.Followed) {
		for id, other := range k.tables {
			if !other.room.IsArchive() && k.rooms.Room(id) == nil {
				delete(k.tables, id)
			}
		}
		t = &roomCards{
			room:     r,
			origin:   v.Origin,
			followed: v.Followed,
			store:    k.host.Store,
			history:  k.history,
			turn:     make(chan struct{}, 1),
			boards:   map[string]*board{},
		}
		k.tables[r.ID] = t
	}
	k.mu.Unlock()
	select {
	case t.turn <- struct{}{}:
		defer func() { <-t.turn }()
		return f(t)
	case <-ctx.Done():
		return ctx.Err()
	}
}
