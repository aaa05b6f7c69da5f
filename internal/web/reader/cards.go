package reader

import (
	"context"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/view/cardview"
	"tertulia/internal/view/present"
)

// movePause is how long changes are gathered while a card is open, unless a message comes or a card closes.
const movePause = 250 * time.Millisecond

// Node is what a reader needs of a node.
type Node interface {
	present.Node
	cardview.Node
}

// Cards implements cardview.Node. The answer is that for the person of ctx, so no audience shares it.
func (o *Own) Cards(ctx context.Context, q chat.CardQuery) ([]chat.Card, error) {
	cards, err := o.cards.Cards(ctx, q)
	for i := range cards {
		cards[i].Until = cards[i].Until.In(o.zone)
	}
	return cards, err
}

// Watch tells of the changes of a room until ctx ends, at the pace of its phones.
func (as *Audiences) Watch(ctx context.Context, room string) <-chan chat.Changes {
	_, changes := as.join(ctx, room)
	return changes
}

// outline is what readers hear of at once. The zero value is that of a room where no card is under way.
type outline struct {
	last         string   // the newest message
	open, closed []string // the cards that are not final
}

// outlineAfter reads the outline that follows another.
func (a *audience) outlineAfter(was outline) (now outline) {
	ids := slices.Concat(was.open, was.closed)
	cards, _ := a.all.Node.Cards(a.ctx, chat.CardQuery{Room: a.room, Open: true, IDs: ids[:min(len(ids), chat.MaxCards)]}) // without them, nothing is held back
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

// mayWait reports whether the changes between two outlines can be told later.
func (o outline) mayWait(was outline) bool {
	return len(o.open) > 0 && o.last == was.last && slices.Equal(o.open, was.open) && slices.Equal(o.closed, was.closed)
}
