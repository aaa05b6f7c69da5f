package guest

import (
	"context"
	"io"

	"tertulia/chat"
)

// cards implements [chat.Cards], which every guest may call. Like allowed, it adds the guest to the context.
type cards struct {
	node  chat.Cards
	guest *chat.Guest
}

// LimitCards wraps n so that cards are read as the guest g. A nil g means a local client, and n is returned
// unchanged.
func LimitCards(n chat.Cards, g *chat.Guest) chat.Cards {
	if g == nil {
		return n
	}
	return cards{node: n, guest: g}
}

// Cards queries under the guest's username. Only a guest with an owner link may specify another.
func (c cards) Cards(ctx context.Context, q chat.CardQuery) ([]chat.Card, error) {
	if !c.guest.Owner || q.Username == "" {
		q.Username = c.guest.Username
	}
	return c.node.Cards(chat.WithGuest(ctx, c.guest), q)
}

func (c cards) Minutes(ctx context.Context, room, id string, form chat.MinutesForm, w io.Writer) error {
	return c.node.Minutes(chat.WithGuest(ctx, c.guest), room, id, form, w)
}
