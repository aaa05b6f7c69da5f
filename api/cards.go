package api

import (
	"cmp"
	"context"
	"slices"

	"connectrpc.com/connect"

	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
	"tertulia/internal/remote/guest"
)

const maxMinutesPart = 256 << 10 // bytes per response; gRPC clients accept 4 MiB by default

// cardService implements the calls that read cards.
type cardService struct {
	node chat.Cards // nil if the node lacks these calls
	open func() (release func(), err error)
}

func (s cardService) Cards(
	ctx context.Context,
	req *connect.Request[pb.CardsRequest],
) (*connect.Response[pb.CardsResponse], error) {
	if s.node == nil {
		return nil, schema.ErrNoCards
	}
	m := req.Msg
	cards, err := guest.LimitCards(s.node, chat.GuestOf(ctx)).Cards(ctx, chat.CardQuery{
		Room:     roomRef(m.GetRoom()),
		Username: m.GetUsername(),
		IDs:      m.GetIds(),
		Open:     m.GetOpen(),
		Newest:   int(m.GetNewest()),
		Names:    m.GetNames(),
		Roll:     m.GetRoll(),
		Agenda:   m.GetAgenda(),
	})
	return connect.NewResponse(&pb.CardsResponse{Cards: schema.Cards(cards)}), err
}

func (s cardService) Minutes(
	ctx context.Context,
	req *connect.Request[pb.MinutesRequest],
	stream *connect.ServerStream[pb.MinutesResponse],
) error {
	if s.node == nil {
		return schema.ErrNoCards
	}
	release, err := s.open()
	if err != nil {
		return err
	}
	defer release()
	form := cmp.Or(chat.MinutesForm(req.Msg.GetForm()), chat.MinutesPage)
	w := download(func(data []byte) error {
		for part := range slices.Chunk(data, maxMinutesPart) {
			if err := stream.Send(&pb.MinutesResponse{Data: part}); err != nil {
				return err
			}
		}
		return nil
	})
	node := guest.LimitCards(s.node, chat.GuestOf(ctx))
	return node.Minutes(ctx, roomRef(req.Msg.GetRoom()), req.Msg.GetId(), form, w)
}
