package api

import (
	"context"

	"connectrpc.com/connect"

	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
	"tertulia/internal/capability"
)

// extendedService implements the calls of capability.Extended. guestGate keeps out guests without an owner's link.
type extendedService struct {
	node capability.Extended // nil if the node lacks these calls
}

func (s extendedService) ContinueRoom(
	ctx context.Context,
	req *connect.Request[pb.ContinueRoomRequest],
) (*connect.Response[pb.ContinueRoomResponse], error) {
	if s.node == nil {
		return nil, schema.ErrTooOld
	}
	o := chat.ContinueOptions{Room: req.Msg.GetRoom(), Without: req.Msg.GetWithout(), Notice: req.Msg.GetNotice()}
	room, err := s.node.ContinueRoom(ctx, o)
	return connect.NewResponse(&pb.ContinueRoomResponse{Room: schema.Room(room)}), err
}

func (s extendedService) FollowRoom(
	ctx context.Context,
	req *connect.Request[pb.FollowRoomRequest],
) (*connect.Response[pb.FollowRoomResponse], error) {
	if s.node == nil {
		return nil, schema.ErrTooOld
	}
	room, err := s.node.FollowRoom(ctx, roomRef(req.Msg.GetRoom()), req.Msg.GetSuccessor())
	return connect.NewResponse(&pb.FollowRoomResponse{Room: schema.Room(room)}), err
}

func (s extendedService) SyncWorkspace(
	ctx context.Context,
	req *connect.Request[pb.SyncWorkspaceRequest],
) (*connect.Response[pb.SyncWorkspaceResponse], error) {
	if s.node == nil {
		return nil, schema.ErrTooOld
	}
	merged, err := s.node.SyncWorkspace(ctx, schema.ChatWorkspace(req.Msg.GetBase()), schema.ChatWorkspace(req.Msg.GetEdited()))
	return connect.NewResponse(&pb.SyncWorkspaceResponse{Workspace: schema.Workspace(merged)}), err
}
