package api

import (
	"context"

	"connectrpc.com/connect"

	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

// internetService implements the calls about the search for members in other networks. guestGate keeps out guests
// without an owner's link.
type internetService struct {
	node chat.Internet // nil if the node lacks these calls
}

func (s internetService) SetInternet(
	ctx context.Context,
	req *connect.Request[pb.SetInternetRequest],
) (*connect.Response[pb.SetInternetResponse], error) {
	if s.node == nil {
		return nil, schema.ErrNoInternet
	}
	err := s.node.SetInternet(ctx, req.Msg.GetOn())
	return connect.NewResponse(&pb.SetInternetResponse{}), err
}

func (s internetService) LinkReach(
	ctx context.Context,
	req *connect.Request[pb.LinkReachRequest],
) (*connect.Response[pb.LinkReachResponse], error) {
	if s.node == nil {
		return nil, schema.ErrNoInternet
	}
	reach, err := s.node.LinkReach(ctx, req.Msg.GetLink())
	return connect.NewResponse(&pb.LinkReachResponse{
		Scope:     string(reach.Scope),
		Internet:  string(reach.Internet),
		ViaKeeper: reach.ViaKeeper,
	}), err
}
