package api

import (
	"context"

	"connectrpc.com/connect"

	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

// mailboxService implements the calls of [chat.Mailboxes]. guestGate keeps out guests without an owner's link.
type mailboxService struct {
	node chat.Mailboxes // nil if the node lacks these calls
}

func (s mailboxService) AddMailbox(
	ctx context.Context,
	req *connect.Request[pb.AddMailboxRequest],
) (*connect.Response[pb.AddMailboxResponse], error) {
	if s.node == nil {
		return nil, schema.ErrNoMailboxes
	}
	mailbox, err := s.node.AddMailbox(ctx, chat.MailboxOptions{
		Link:   req.Msg.GetLink(),
		Room:   req.Msg.GetRoom(),
		Settle: req.Msg.GetSettle(),
		Force:  req.Msg.GetForce(),
	})
	return connect.NewResponse(&pb.AddMailboxResponse{Mailbox: schema.Mailbox(mailbox)}), err
}

func (s mailboxService) ListMailboxes(
	ctx context.Context,
	req *connect.Request[pb.ListMailboxesRequest],
) (*connect.Response[pb.ListMailboxesResponse], error) {
	if s.node == nil {
		return nil, schema.ErrNoMailboxes
	}
	mailboxes, err := s.node.Mailboxes(ctx, req.Msg.GetRoom())
	return connect.NewResponse(&pb.ListMailboxesResponse{Mailboxes: schema.Mailboxes(mailboxes)}), err
}

func (s mailboxService) RemoveMailbox(
	ctx context.Context,
	req *connect.Request[pb.RemoveMailboxRequest],
) (*connect.Response[pb.RemoveMailboxResponse], error) {
	if s.node == nil {
		return nil, schema.ErrNoMailboxes
	}
	err := s.node.RemoveMailbox(ctx, req.Msg.GetRoom(), req.Msg.GetMailbox())
	return connect.NewResponse(&pb.RemoveMailboxResponse{}), err
}

func (s mailboxService) Settle(
	ctx context.Context,
	req *connect.Request[pb.SettleRequest],
) (*connect.Response[pb.SettleResponse], error) {
	if s.node == nil {
		return nil, schema.ErrNoMailboxes
	}
	err := s.node.Settle(ctx, chat.SettleOptions{
		Room:  req.Msg.GetRoom(),
		Who:   req.Msg.GetWho(),
		On:    req.Msg.GetOn(),
		Force: req.Msg.GetForce(),
	})
	return connect.NewResponse(&pb.SettleResponse{}), err
}

// mailboxAdminService implements the calls of [chat.MailboxAdmin]. guestGate keeps out guests without an owner's link.
type mailboxAdminService struct {
	node chat.MailboxAdmin // nil if the node lacks these calls
}

func (s mailboxAdminService) NewMailboxLink(
	ctx context.Context,
	req *connect.Request[pb.NewMailboxLinkRequest],
) (*connect.Response[pb.NewMailboxLinkResponse], error) {
	if s.node == nil {
		return nil, schema.ErrNoMailboxes
	}
	link, err := s.node.NewMailboxLink(ctx, req.Msg.GetLabel())
	return connect.NewResponse(&pb.NewMailboxLinkResponse{Link: schema.MailboxLink(link)}), err
}

func (s mailboxAdminService) ListMailboxLinks(
	ctx context.Context,
	_ *connect.Request[pb.ListMailboxLinksRequest],
) (*connect.Response[pb.ListMailboxLinksResponse], error) {
	if s.node == nil {
		return nil, schema.ErrNoMailboxes
	}
	links, err := s.node.MailboxLinks(ctx)
	return connect.NewResponse(&pb.ListMailboxLinksResponse{Links: schema.MailboxLinks(links)}), err
}

func (s mailboxAdminService) RevokeMailboxLink(
	ctx context.Context,
	req *connect.Request[pb.RevokeMailboxLinkRequest],
) (*connect.Response[pb.RevokeMailboxLinkResponse], error) {
	if s.node == nil {
		return nil, schema.ErrNoMailboxes
	}
	err := s.node.RevokeMailboxLink(ctx, req.Msg.GetId())
	return connect.NewResponse(&pb.RevokeMailboxLinkResponse{}), err
}

func (s mailboxAdminService) SetMailboxLimits(
	ctx context.Context,
	req *connect.Request[pb.SetMailboxLimitsRequest],
) (*connect.Response[pb.SetMailboxLimitsResponse], error) {
	if s.node == nil {
		return nil, schema.ErrNoMailboxes
	}
	err := s.node.SetMailboxLimits(ctx, req.Msg.GetRoom(), schema.ChatMailboxLimits(req.Msg.GetLimits()))
	return connect.NewResponse(&pb.SetMailboxLimitsResponse{}), err
}

func (s mailboxAdminService) DropKeptRoom(
	ctx context.Context,
	req *connect.Request[pb.DropKeptRoomRequest],
) (*connect.Response[pb.DropKeptRoomResponse], error) {
	if s.node == nil {
		return nil, schema.ErrNoMailboxes
	}
	err := s.node.DropKeptRoom(ctx, req.Msg.GetRoom())
	return connect.NewResponse(&pb.DropKeptRoomResponse{}), err
}
