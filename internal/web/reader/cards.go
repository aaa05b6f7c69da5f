package reader

import (
	"context"

	"tertulia/chat"
	"tertulia/internal/view/cardview"
	"tertulia/internal/view/present"
)

// Node is what a reader needs of a node.
type Node interface {
	present.Node
	cardview.Node
}

// Cards implements cardview.Node.
func (o *Own) Cards(ctx context.Context, q chat.CardQuery) ([]chat.Card, error) {
	cards, err := o.cards.Cards(ctx, q)
	for i := range cards {
		cards[i].Until = cards[i].Until.In(o.zone)
	}
	return cards, err
}

// Cards implements cardview.Node. The result depends on the person in ctx, so it is not cached. A query for the open
// cards is skipped if the room is known to have none.
func (p *Phone) Cards(ctx context.Context, q chat.CardQuery) ([]chat.Card, error) {
	wantsSpecific := len(q.IDs) > 0 || q.Roll || q.Agenda
	onlyOpen := q.Open && !wantsSpecific && q.Newest <= 0
	if !onlyOpen || q.Room != p.cache.room || p.cache.mayHaveOpenCards() {
		return p.Own.Cards(ctx, q)
	}
	return nil, nil
}
