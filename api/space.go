package api

import (
	"context"

	"connectrpc.com/connect"

	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

func (s *service) Space(
	ctx context.Context,
	_ *connect.Request[pb.SpaceRequest],
) (*connect.Response[pb.SpaceResponse], error) {
	space, err := s.node(ctx).Space(ctx)
	return connect.NewResponse(schema.Space(space)), err
}

func (s *service) ClearFiles(
	ctx context.Context,
	req *connect.Request[pb.ClearFilesRequest],
) (*connect.Response[pb.ClearFilesResponse], error) {
	cleared, err := s.node(ctx).ClearFiles(ctx, chat.Clearing{
		Room:    roomRef(req.Msg.GetRoom()),
		Message: req.Msg.GetId(),
		Force:   req.Msg.GetForce(),
	})
	return connect.NewResponse(&pb.ClearFilesResponse{Cleared: schema.Cleared(cleared)}), err
}

func (s *service) SetFileLimits(
	ctx context.Context,
	req *connect.Request[pb.SetFileLimitsRequest],
) (*connect.Response[pb.SetFileLimitsResponse], error) {
	cleared, err := s.node(ctx).SetFileLimits(ctx, schema.ChatFileLimits(req.Msg.GetLimits()))
	return connect.NewResponse(&pb.SetFileLimitsResponse{Cleared: schema.Cleared(cleared)}), err
}

func (s *service) DeleteRoom(
	ctx context.Context,
	req *connect.Request[pb.DeleteRoomRequest],
) (*connect.Response[pb.DeleteRoomResponse], error) {
	err := s.node(ctx).DeleteRoom(ctx, roomRef(req.Msg.GetRoom()), req.Msg.GetForce())
	return connect.NewResponse(&pb.DeleteRoomResponse{}), err
}
