package reader

import (
	"context"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/view/cardview"
	"tertulia/internal/view/present"
)

// Limits on how long a room's changes are batched. Every broadcast costs work for each phone.
const (
	// movePause applies while a card is open. A new message or a closed card ends the batch early.
	movePause = 250 * time.Millisecond
	// resultWait applies once a vote closes. Within moments the close becomes final, the result is posted, and that
	// message becomes final. The batch ends with the last of these steps, so that phones are updated once for all four.
	resultWait = 250 * time.Millisecond
)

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

// urgentState is the part of a room's state that decides how soon its changes must reach readers.
type urgentState struct {
	last         string   // ID of the newest message; read only while a card is open or closing
	open, closed []string // IDs of the cards that are not final
	awaitsResult bool     // a vote has just closed or become final, and the message with its result is not final yet
}

// readUrgentState reads the current state. was is the state at the last broadcast.
func (a *roomCache) readUrgentState(was urgentState) (now urgentState) {
	ids := slices.Concat(was.open, was.closed)
	cards, _ := a.all.Node.Cards(a.ctx, chat.CardQuery{Room: a.room, Open: true, IDs: ids[:min(len(ids), chat.MaxCards)]}) // on error, no changes are deferred
	var closing []string
	for i := range cards {
		c := &cards[i]
		if !c.Closed {
			now.open = append(now.open, c.ID)
			continue
		}
		if c.State != chat.Final {
			now.closed = append(now.closed, c.ID)
		}
		if c.Type.IsVote() && (c.State == chat.Final || slices.Contains(was.open, c.ID)) {
			closing = append(closing, c.ID)
		}
	}
	if len(now.open)+len(closing) == 0 {
		return now
	}
	now.awaitsResult = len(closing) > 0
	if r, _ := a.Node.Room(a.ctx, a.room); r.Last != nil {
		now.last = r.Last.ID
		if result := r.Last.Result; result != nil && r.Last.State == chat.Final && slices.Contains(closing, result.ID) {
			now.awaitsResult = false
		}
	}
	return now
}

// batch collects the changes of a room between two broadcasts.
type batch struct {
	changes chat.Changes
	was     urgentState // the state at the last broadcast
	began   time.Time   // the time of the last broadcast
	closed  time.Time   // when a vote was first seen to await its result, or zero
}

// delay returns how much longer the batch may be held back in the state now. If the result is not positive, the batch is due.
func (b *batch) delay(now urgentState) time.Duration {
	switch {
	case now.awaitsResult:
		if b.closed.IsZero() {
			b.closed = time.Now()
		}
		return resultWait - time.Since(b.closed)
	case len(now.open) > 0 && now.last == b.was.last && slices.Equal(now.open, b.was.open) && slices.Equal(now.closed, b.was.closed):
		return movePause - time.Since(b.began)
	}
	return 0
}

// SharedView implements cardview.Sharer for all phones of the room. The views are kept until the next broadcast.
func (p *Phone) SharedView(key any, draw func() *cardview.View) *cardview.View {
	v, _ := cached(&p.cache.views, key, func() (*cardview.View, error) { return draw(), nil })
	return v
}
