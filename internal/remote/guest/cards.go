package guest

import (
	"context"
	"io"

	"tertulia/chat"
)

// cards has the calls of [chat.Cards], which are open to every guest. As in allowed, the node is told who calls.
type cards struct {
	node  chat.Cards
	guest *chat.Guest
}

// LimitCards returns the cards of n as g may read them. A nil g is a client on this machine, and gets n.
func LimitCards(n chat.Cards, g *chat.Guest) chat.Cards {
	if g == nil {
		return n
	}
	return cards{n, g}
}

// Cards reads as the guest's person. Only an owner's link may name another.
func (c cards) Cards(ctx context.Context, q chat.CardQuery) ([]chat.Card, error) {
	if !c.guest.Owner || q.Username == "" {
		q.Username = c.guest.Username
	}
	return c.node.Cards(chat.WithGuest(ctx, c.guest), q)
}

func (c cards) Minutes(ctx context.Context, room, id string, form chat.MinutesForm, w io.Writer) error {
	return c.node.Minutes(chat.WithGuest(ctx, c.guest), room, id, form, w)
}
