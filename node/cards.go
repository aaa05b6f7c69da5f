package node

import (
	"context"
	"io"

	"tertulia/chat"
)

var _ chat.Cards = (*Node)(nil)

// Cards returns polls, lists of speakers, questions and minutes of a room, oldest first.
func (n *Node) Cards(ctx context.Context, q chat.CardQuery) ([]chat.Card, error) {
	return n.cards.Cards(ctx, q)
}

// Minutes writes the meeting minutes of the chat.CardMinutes card id to w, in the given format.
func (n *Node) Minutes(ctx context.Context, room, id string, form chat.MinutesForm, w io.Writer) error {
	return n.cards.Minutes(ctx, room, id, form, w)
}

// onlinePeople returns the ids of the people who are connected to a room, on a computer or on a phone.
func (n *Node) onlinePeople(ctx context.Context, room string) map[string]bool {
	online := map[string]bool{}
	members, _ := n.Members(ctx, room) // on error, nobody counts as online
	for _, p := range chat.OnlinePeople(members) {
		online[p.ID] = true
	}
	return online
}
