package api

import (
	"context"

	"connectrpc.com/connect"

	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

// claimService implements the calls about people who use several browsers. guestGate keeps out guests without an
// owner's link.
type claimService struct {
	node chat.Claims // nil if the node lacks these calls
}

func (s claimService) ConfirmClaim(
	ctx context.Context,
	req *connect.Request[pb.ConfirmClaimRequest],
) (*connect.Response[pb.ConfirmClaimResponse], error) {
	if s.node == nil {
		return nil, schema.ErrNoClaims
	}
	err := s.node.ConfirmClaim(ctx, roomRef(req.Msg.GetRoom()), req.Msg.GetPerson(), req.Msg.GetNumber())
	return connect.NewResponse(&pb.ConfirmClaimResponse{}), err
}

func (s claimService) RefuseClaim(
	ctx context.Context,
	req *connect.Request[pb.RefuseClaimRequest],
) (*connect.Response[pb.RefuseClaimResponse], error) {
	if s.node == nil {
		return nil, schema.ErrNoClaims
	}
	err := s.node.RefuseClaim(ctx, roomRef(req.Msg.GetRoom()), req.Msg.GetPerson())
	return connect.NewResponse(&pb.RefuseClaimResponse{}), err
}

func (s claimService) MergePeople(
	ctx context.Context,
	req *connect.Request[pb.MergePeopleRequest],
) (*connect.Response[pb.MergePeopleResponse], error) {
	if s.node == nil {
		return nil, schema.ErrNoClaims
	}
	err := s.node.MergePeople(ctx, roomRef(req.Msg.GetRoom()), req.Msg.GetPerson(), req.Msg.GetInto())
	return connect.NewResponse(&pb.MergePeopleResponse{}), err
}

// signOutService implements the call for lost phones.
type signOutService struct {
	node chat.SignOuts // nil if the node lacks the call
}

func (s signOutService) SignOut(
	ctx context.Context,
	req *connect.Request[pb.SignOutRequest],
) (*connect.Response[pb.SignOutResponse], error) {
	if s.node == nil {
		return nil, schema.ErrNoSignOuts
	}
	err := s.node.SignOut(ctx, roomRef(req.Msg.GetRoom()), req.Msg.GetPerson(), req.Msg.GetNumber())
	return connect.NewResponse(&pb.SignOutResponse{}), err
}
