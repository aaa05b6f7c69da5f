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
	o := chat.ContinueOptions{
		Room:      req.Msg.GetRoom(),
		Without:   req.Msg.GetWithout(),
		Notice:    req.Msg.GetNotice(),
		LostSince: schema.ChatTime(req.Msg.GetLostSinceUnixMs()),
		Preview:   req.Msg.GetPreview(),
	}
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

func (s extendedService) LinkCandidates(
	ctx context.Context,
	req *connect.Request[pb.LinkCandidatesRequest],
) (*connect.Response[pb.LinkCandidatesResponse], error) {
	if s.node == nil {
		return nil, schema.ErrTooOld
	}
	candidates, err := s.node.LinkCandidates(ctx, req.Msg.GetIsNew())
	reply := &pb.LinkCandidatesResponse{}
	for _, c := range candidates {
		reply.Candidates = append(reply.Candidates, schema.LinkCandidate(c))
	}
	return connect.NewResponse(reply), err
}

func (s extendedService) ConfirmLink(
	ctx context.Context,
	req *connect.Request[pb.ConfirmLinkRequest],
) (*connect.Response[pb.ConfirmLinkResponse], error) {
	if s.node == nil {
		return nil, schema.ErrTooOld
	}
	err := s.node.ConfirmLink(ctx, schema.ChatLinkCandidate(req.Msg.GetCandidate()))
	return connect.NewResponse(&pb.ConfirmLinkResponse{}), err
}

func (s extendedService) KeepGoing(
	ctx context.Context,
	req *connect.Request[pb.KeepGoingRequest],
) (*connect.Response[pb.KeepGoingResponse], error) {
	if s.node == nil {
		return nil, schema.ErrTooOld
	}
	k, err := s.node.KeepGoing(ctx, chat.KeepOptions{Room: req.Msg.GetRoom(), On: req.Msg.GetOn(), Settle: req.Msg.GetSettle()})
	return connect.NewResponse(&pb.KeepGoingResponse{Keeping: schema.Keeping(&k)}), err
}

func (s extendedService) GetKeeping(
	ctx context.Context,
	req *connect.Request[pb.GetKeepingRequest],
) (*connect.Response[pb.GetKeepingResponse], error) {
	if s.node == nil {
		return nil, schema.ErrTooOld
	}
	k, err := s.node.Keeping(ctx, req.Msg.GetRoom())
	return connect.NewResponse(&pb.GetKeepingResponse{Keeping: schema.Keeping(&k)}), err
}
