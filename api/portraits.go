package api

import (
	"context"

	"connectrpc.com/connect"

	pb "tertulia/api/tertulia/v1"
)

func (s *service) SetPortrait(
	ctx context.Context,
	req *connect.Request[pb.SetPortraitRequest],
) (*connect.Response[pb.SetPortraitResponse], error) {
	err := s.node(ctx).SetPortrait(ctx, req.Msg.GetUsername(), req.Msg.GetJpeg())
	return connect.NewResponse(&pb.SetPortraitResponse{}), err
}

func (s *service) Portrait(
	ctx context.Context,
	req *connect.Request[pb.PortraitRequest],
) (*connect.Response[pb.PortraitResponse], error) {
	jpeg, err := s.node(ctx).Portrait(ctx, req.Msg.GetPerson())
	return connect.NewResponse(&pb.PortraitResponse{Jpeg: jpeg}), err
}
