package api

import (
	"context"
	"time"

	"connectrpc.com/connect"

	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

func (s *service) Grant(
	ctx context.Context,
	req *connect.Request[pb.GrantRequest],
) (*connect.Response[pb.GrantResponse], error) {
	grant, secret, err := s.node(ctx).Grant(ctx, chat.GrantOptions{
		Kind:     chat.GrantKind(req.Msg.GetKind()),
		Username: req.Msg.GetUsername(),
		Room:     req.Msg.GetRoom(),
		Owner:    req.Msg.GetOwner(),
		Expires:  time.Duration(req.Msg.GetExpiresMs()) * time.Millisecond,
	})
	return connect.NewResponse(&pb.GrantResponse{Grant: schema.Grant(grant), Secret: secret}), err
}

func (s *service) ListGrants(
	ctx context.Context,
	req *connect.Request[pb.ListGrantsRequest],
) (*connect.Response[pb.ListGrantsResponse], error) {
	grants, err := s.node(ctx).Grants(ctx, chat.GrantKind(req.Msg.GetKind()))
	return connect.NewResponse(&pb.ListGrantsResponse{Grants: schema.Grants(grants)}), err
}

func (s *service) RevokeGrant(
	ctx context.Context,
	req *connect.Request[pb.RevokeGrantRequest],
) (*connect.Response[pb.RevokeGrantResponse], error) {
	err := s.node(ctx).RevokeGrant(ctx, req.Msg.GetId())
	return connect.NewResponse(&pb.RevokeGrantResponse{}), err
}
