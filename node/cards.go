package node

import (
	"context"
	"io"

	"tertulia/chat"
	"tertulia/internal/card"
)

var _ chat.Cards = (*Node)(nil)

// Cards returns polls, lists of speakers, questions and minutes of a room, oldest first.
func (n *Node) Cards(ctx context.Context, q chat.CardQuery) ([]chat.Card, error) {
	return n.cards.Cards(ctx, q)
}

// Minutes writes what a card of chat.CardMinutes stands for.
func (n *Node) Minutes(context.Context, string, string, chat.MinutesForm, io.Writer) error {
	return card.ErrNoCard
}
