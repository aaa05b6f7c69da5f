package api

import (
	"context"

	"connectrpc.com/connect"

	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
)

func (s *service) OpenDirect(
	ctx context.Context,
	req *connect.Request[pb.OpenDirectRequest],
) (*connect.Response[pb.OpenDirectResponse], error) {
	room, err := s.node(ctx).OpenDirect(ctx, req.Msg.GetRoom(), req.Msg.GetUsername(), req.Msg.GetPerson())
	return connect.NewResponse(&pb.OpenDirectResponse{Room: schema.Room(room)}), err
}

func (s *service) AnswerRequest(
	ctx context.Context,
	req *connect.Request[pb.AnswerRequestRequest],
) (*connect.Response[pb.AnswerRequestResponse], error) {
	err := s.node(ctx).AnswerRequest(ctx, req.Msg.GetRoom(), req.Msg.GetAccept())
	return connect.NewResponse(&pb.AnswerRequestResponse{}), err
}

func (s *service) SetBlocked(
	ctx context.Context,
	req *connect.Request[pb.SetBlockedRequest],
) (*connect.Response[pb.SetBlockedResponse], error) {
	err := s.node(ctx).SetBlocked(ctx, req.Msg.GetRoom(), req.Msg.GetPerson(), req.Msg.GetBlocked())
	return connect.NewResponse(&pb.SetBlockedResponse{}), err
}
