package reader

import (
	"context"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/view/cardview"
	"tertulia/internal/view/present"
)

// movePause is how long changes are batched while a card is open. A new message or a closed card ends the
// batch early.
const movePause = 250 * time.Millisecond

// Node is what a reader needs of a node.
type Node interface {
	present.Node
	cardview.Node
}

// Cards implements cardview.Node. The result depends on the person in ctx, so it bypasses the shared cache.
func (o *Own) Cards(ctx context.Context, q chat.CardQuery) ([]chat.Card, error) {
	cards, err := o.cards.Cards(ctx, q)
	for i := range cards {
		cards[i].Until = cards[i].Until.In(o.zone)
	}
	return cards, err
}

// Watch returns a channel that reports a room's changes until ctx is done, batched in the same way as for
// phones.
func (as *RoomCaches) Watch(ctx context.Context, room string) <-chan chat.Changes {
	_, changes := as.join(ctx, room)
	return changes
}

// urgentState is the part of a room's state whose changes must reach readers immediately. It is zero if all cards
// are final.
type urgentState struct {
	last         string   // ID of the newest message
	open, closed []string // IDs of the cards that are not final
}

// readUrgentState reads the current state, rechecking the cards listed in the previous state was.
func (a *roomCache) readUrgentState(was urgentState) (now urgentState) {
	ids := slices.Concat(was.open, was.closed)
	cards, _ := a.all.Node.Cards(a.ctx, chat.CardQuery{Room: a.room, Open: true, IDs: ids[:min(len(ids), chat.MaxCards)]}) // on error, no changes are deferred
	for i := range cards {
		if c := &cards[i]; !c.Closed {
			now.open = append(now.open, c.ID)
		} else if c.State != chat.Final {
			now.closed = append(now.closed, c.ID)
		}
	}
	if len(now.open) == 0 {
		return now
	}
	if r, _ := a.Node.Room(a.ctx, a.room); r.Last != nil {
		now.last = r.Last.ID
	}
	return now
}

// mayWait reports whether the changes between was and o can be deferred.
func (o urgentState) mayWait(was urgentState) bool {
	return len(o.open) > 0 && o.last == was.last && slices.Equal(o.open, was.open) && slices.Equal(o.closed, was.closed)
}
