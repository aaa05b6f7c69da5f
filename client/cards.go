package client

import (
	"context"
	"errors"
	"io"
	"sync"

	"connectrpc.com/connect"

	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
	"tertulia/internal/remote/guest"
)

var _ chat.Cards = (*Client)(nil)

// Cards returns a room's cards (polls, speaker lists, questions and minutes), oldest first. It fails with
// chat.CodeLater if the node is too old to support cards.
func (c *Client) Cards(ctx context.Context, q chat.CardQuery) ([]chat.Card, error) {
	resp, err := call(ctx, c.cards.Cards, &pb.CardsRequest{
		Room:     q.Room,
		Username: q.Username,
		Ids:      q.IDs,
		Open:     q.Open,
		Newest:   int64(q.Newest),
		Names:    q.Names,
		Roll:     q.Roll,
		Agenda:   q.Agenda,
	})
	return schema.ChatCards(resp.GetCards()), orNoCards(err)
}

// Minutes writes to w the meeting minutes of the card id, which has type chat.CardMinutes.
func (c *Client) Minutes(ctx context.Context, room, id string, form chat.MinutesForm, w io.Writer) error {
	req := &pb.MinutesRequest{Room: room, Id: id, Form: string(form)}
	return orNoCards(download(ctx, c.cards.Minutes, req, writeTo[*pb.MinutesResponse](w)))
}

// orNoCards returns schema.ErrNoCards if err shows that the node is too old for cards, and err otherwise.
// Such a node reports the service as unimplemented, or refuses it to a guest, which newer nodes never do.
func orNoCards(err error) error {
	told, _ := errors.AsType[*chat.Error](err)
	refusedToGuest := told != nil && told.Message == schema.Detail(guest.ErrRefused).GetMessage()
	if connect.CodeOf(err) == connect.CodeUnimplemented || refusedToGuest {
		return schema.ErrNoCards
	}
	return err
}

// explainCards replaces misleading errors in outcomes with schema.ErrNoCards. An older node rejects a card as
// an empty message.
func (c *Client) explainCards(ctx context.Context, drafts []chat.Draft, outcomes []chat.Outcome) {
	older := sync.OnceValue(func() bool {
		_, err := c.Cards(ctx, chat.CardQuery{Room: drafts[0].Room})
		return chat.CodeOf(err) == chat.CodeLater
	})
	for i, d := range drafts {
		err := outcomes[i].Err
		rejected := err != nil && chat.CodeOf(err) == chat.CodeInvalid
		needsCards := d.Card != nil || d.Move != nil
		if rejected && needsCards && older() {
			outcomes[i].Err = schema.ErrNoCards
		}
	}
}
