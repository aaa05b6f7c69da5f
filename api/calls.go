package api

import (
	"cmp"
	"context"
	"time"

	"connectrpc.com/connect"

	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
	"tertulia/internal/remote/guest"
)

func (s *service) SendMessage(
	ctx context.Context,
	req *connect.Request[pb.SendMessageRequest],
) (*connect.Response[pb.SendMessageResponse], error) {
	sent, err := s.node(ctx).Send(ctx, draft(req.Msg))
	return connect.NewResponse(sentMessage(sent)), err
}

func (s *service) SendMessages(
	ctx context.Context,
	req *connect.Request[pb.SendMessagesRequest],
) (*connect.Response[pb.SendMessagesResponse], error) {
	if len(req.Msg.GetMessages()) > chat.MaxPage {
		return nil, chat.Errorf(chat.CodeInvalid, "SendMessages accepts at most %d messages.", chat.MaxPage)
	}
	drafts := make([]chat.Draft, len(req.Msg.GetMessages()))
	for i, m := range req.Msg.GetMessages() {
		drafts[i] = draft(m)
	}
	resp := &pb.SendMessagesResponse{}
	for _, o := range s.node(ctx).SendAll(ctx, drafts) {
		resp.Outcomes = append(resp.Outcomes, s.outcome("SendMessages", o.Sent, o.Err))
	}
	return connect.NewResponse(resp), ctx.Err()
}

// outcome returns the result of sending one message in the given call, and logs an internal error.
func (s *service) outcome(call string, sent chat.Sent, err error) *pb.Outcome {
	if err != nil {
		logFault(s.log, call, err)
		return &pb.Outcome{Error: schema.Detail(err)}
	}
	return &pb.Outcome{Sent: sentMessage(sent)}
}

func draft(m *pb.SendMessageRequest) chat.Draft {
	from := chat.Source{Room: m.GetForwardRoom(), ID: m.GetForwardId()}
	return chat.Draft{
		Room:        roomRef(m.GetRoom()),
		Forward:     from,
		Username:    m.GetUsername(),
		Kind:        chat.Kind(m.GetKind()),
		Text:        m.GetText(),
		ReplyTo:     m.GetReplyTo(),
		File:        m.GetFile(),
		Album:       m.GetAlbum(),
		LinkPreview: schema.ChatLinkPreview(m.GetLinkPreview()),
		Card:        schema.ChatCardSpec(m.GetCard()),
		Move:        schema.ChatMove(m.GetMove()),
		ClientID:    m.GetClientId(),
		Bot:         m.GetBot(),
		Written:     schema.ChatTime(m.GetWrittenUnixMs()),
		UntilFinal:  m.GetUntilFinal(),
	}
}

func sentMessage(s chat.Sent) *pb.SendMessageResponse {
	return &pb.SendMessageResponse{Id: s.ID, ClientId: s.ClientID, Duplicate: s.Duplicate, Index: s.Index}
}

func (s *service) Page(
	ctx context.Context,
	req *connect.Request[pb.PageRequest],
) (*connect.Response[pb.PageResponse], error) {
	page, err := s.node(ctx).Page(ctx, chat.PageQuery{
		Room:   roomRef(req.Msg.GetRoom()),
		Before: string(req.Msg.GetBefore()),
		After:  string(req.Msg.GetAfter()),
		Around: req.Msg.GetAround(),
		At:     schema.ChatTime(req.Msg.GetAtUnixMs()),
		Limit:  int(req.Msg.GetLimit()),
	})
	return connect.NewResponse(&pb.PageResponse{
		Messages: schema.Messages(page.Messages),
		Older:    page.Older,
		Newer:    page.Newer,
		Total:    page.Total,
	}), err
}

func (s *service) Since(
	ctx context.Context,
	req *connect.Request[pb.SinceRequest],
) (*connect.Response[pb.SinceResponse], error) {
	messages, err := s.node(ctx).Since(ctx, roomRef(req.Msg.GetRoom()), req.Msg.GetArrival(), int(req.Msg.GetLimit()))
	return connect.NewResponse(&pb.SinceResponse{Messages: schema.Messages(messages)}), err
}

func (s *service) Finals(
	ctx context.Context,
	req *connect.Request[pb.FinalsRequest],
) (*connect.Response[pb.FinalsResponse], error) {
	messages, err := s.node(ctx).Finals(ctx, roomRef(req.Msg.GetRoom()), req.Msg.GetAfter(), int(req.Msg.GetLimit()))
	return connect.NewResponse(&pb.FinalsResponse{Messages: schema.Messages(messages)}), err
}

func (s *service) Pins(
	ctx context.Context,
	req *connect.Request[pb.PinsRequest],
) (*connect.Response[pb.PinsResponse], error) {
	pins, err := s.node(ctx).Pins(ctx, roomRef(req.Msg.GetRoom()))
	return connect.NewResponse(&pb.PinsResponse{Messages: schema.Messages(pins)}), err
}

func (s *service) Hide(
	ctx context.Context,
	req *connect.Request[pb.HideRequest],
) (*connect.Response[pb.HideResponse], error) {
	err := s.node(ctx).Hide(ctx, roomRef(req.Msg.GetRoom()), req.Msg.GetIds())
	return connect.NewResponse(&pb.HideResponse{}), err
}

func (s *service) History(
	ctx context.Context,
	req *connect.Request[pb.HistoryRequest],
) (*connect.Response[pb.HistoryResponse], error) {
	resp, err := history(ctx, s.node(ctx), req.Msg)
	return connect.NewResponse(resp), err
}

func (s *service) Search(
	ctx context.Context,
	req *connect.Request[pb.SearchRequest],
) (*connect.Response[pb.SearchResponse], error) {
	found, err := s.node(ctx).Search(ctx, schema.ChatSearch(req.Msg))
	return connect.NewResponse(&pb.SearchResponse{Messages: schema.Messages(found)}), err
}

func (s *service) Info(
	ctx context.Context,
	req *connect.Request[pb.InfoRequest],
) (*connect.Response[pb.InfoResponse], error) {
	info, err := s.node(ctx).Info(ctx, roomRef(req.Msg.GetRoom()), req.Msg.GetId())
	return connect.NewResponse(schema.Info(info)), err
}

func (s *service) MarkRead(
	ctx context.Context,
	req *connect.Request[pb.MarkReadRequest],
) (*connect.Response[pb.MarkReadResponse], error) {
	room, position := roomRef(req.Msg.GetRoom()), string(req.Msg.GetPosition())
	isCareful := s.reading != nil && guest.May(chat.GuestOf(ctx), "MarkRead")
	var err error
	switch {
	case isCareful && len(req.Msg.GetSeen()) > 0:
		err = s.reading.MarkSeen(ctx, room, req.Msg.GetSeen())
	case isCareful && req.Msg.FirstUnread != nil:
		err = s.reading.MarkKnownRead(ctx, room, position, req.Msg.GetFirstUnread())
	default:
		err = s.node(ctx).MarkRead(ctx, room, position)
	}
	return connect.NewResponse(&pb.MarkReadResponse{}), err
}

func (s *service) ConfirmRead(
	ctx context.Context,
	req *connect.Request[pb.ConfirmReadRequest],
) (*connect.Response[pb.ConfirmReadResponse], error) {
	err := s.node(ctx).ConfirmRead(ctx, roomRef(req.Msg.GetRoom()), req.Msg.GetUsername(), req.Msg.GetId())
	return connect.NewResponse(&pb.ConfirmReadResponse{}), err
}

func (s *service) Confirmations(
	ctx context.Context,
	req *connect.Request[pb.ConfirmationsRequest],
) (*connect.Response[pb.ConfirmationsResponse], error) {
	list, err := s.node(ctx).Confirmations(ctx, roomRef(req.Msg.GetRoom()), req.Msg.GetUsername(), req.Msg.GetId())
	return connect.NewResponse(&pb.ConfirmationsResponse{Confirmations: schema.Confirmations(list)}), err
}

func (s *service) Readers(
	ctx context.Context,
	req *connect.Request[pb.ReadersRequest],
) (*connect.Response[pb.ReadersResponse], error) {
	readers, err := s.node(ctx).Readers(ctx, roomRef(req.Msg.GetRoom()))
	return connect.NewResponse(&pb.ReadersResponse{Readers: schema.Readers(readers)}), err
}

func (s *service) JoinUser(
	ctx context.Context,
	req *connect.Request[pb.JoinUserRequest],
) (*connect.Response[pb.JoinUserResponse], error) {
	err := s.node(ctx).JoinUser(ctx, roomRef(req.Msg.GetRoom()), req.Msg.GetUsername())
	return connect.NewResponse(&pb.JoinUserResponse{}), err
}

func (s *service) LeaveUser(
	ctx context.Context,
	req *connect.Request[pb.LeaveUserRequest],
) (*connect.Response[pb.LeaveUserResponse], error) {
	err := s.node(ctx).LeaveUser(ctx, roomRef(req.Msg.GetRoom()), req.Msg.GetUsername())
	return connect.NewResponse(&pb.LeaveUserResponse{}), err
}

func (s *service) SetUsername(
	ctx context.Context,
	req *connect.Request[pb.SetUsernameRequest],
) (*connect.Response[pb.SetUsernameResponse], error) {
	err := s.node(ctx).SetUsername(ctx, req.Msg.GetUsername())
	return connect.NewResponse(&pb.SetUsernameResponse{}), err
}

func (s *service) Typing(
	ctx context.Context,
	req *connect.Request[pb.TypingRequest],
) (*connect.Response[pb.TypingResponse], error) {
	err := s.node(ctx).Typing(ctx, roomRef(req.Msg.GetRoom()))
	return connect.NewResponse(&pb.TypingResponse{}), err
}

func (s *service) Rooms(
	ctx context.Context,
	_ *connect.Request[pb.RoomsRequest],
) (*connect.Response[pb.RoomsResponse], error) {
	rooms, err := s.node(ctx).Rooms(ctx)
	return connect.NewResponse(&pb.RoomsResponse{Rooms: schema.Rooms(rooms)}), err
}

func (s *service) Room(
	ctx context.Context,
	req *connect.Request[pb.RoomRequest],
) (*connect.Response[pb.RoomResponse], error) {
	room, err := s.node(ctx).Room(ctx, roomRef(req.Msg.GetRoom()))
	return connect.NewResponse(&pb.RoomResponse{Room: schema.Room(room)}), err
}

func (s *service) CreateRoom(
	ctx context.Context,
	req *connect.Request[pb.CreateRoomRequest],
) (*connect.Response[pb.CreateRoomResponse], error) {
	order := chat.Order(req.Msg.GetOrdering())
	if order == "" {
		order = chat.Lamport
	}
	room, err := s.node(ctx).CreateRoom(ctx, req.Msg.GetName(), order)
	return connect.NewResponse(&pb.CreateRoomResponse{Room: schema.Room(room)}), err
}

func (s *service) JoinRoom(
	ctx context.Context,
	req *connect.Request[pb.JoinRoomRequest],
) (*connect.Response[pb.JoinRoomResponse], error) {
	room, err := s.node(ctx).JoinRoom(ctx, req.Msg.GetInvite())
	return connect.NewResponse(&pb.JoinRoomResponse{Room: schema.Room(room)}), err
}

func (s *service) Nearby(
	ctx context.Context,
	_ *connect.Request[pb.NearbyRequest],
) (*connect.Response[pb.NearbyResponse], error) {
	list, err := s.node(ctx).Nearby(ctx)
	return connect.NewResponse(&pb.NearbyResponse{Rooms: schema.Nearby(list)}), err
}

func (s *service) SetRoomSettings(
	ctx context.Context,
	req *connect.Request[pb.SetRoomSettingsRequest],
) (*connect.Response[pb.SetRoomSettingsResponse], error) {
	node := s.node(ctx)
	room := roomRef(req.Msg.GetRoom())
	given := cmp.Or(req.Msg.GetSettings(), new(pb.RoomSettings))
	// Older clients omit these fields, so keep their current values.
	omitsFlag := given.Pinned == nil || given.Archived == nil || given.MarkedUnread == nil
	if omitsFlag || given.MutedUntilUnixMs == nil || given.NearbyUntilUnixMs == nil {
		r, _ := node.Room(ctx, room) // SetRoomSettings below reports the error
		current := &r.Settings
		given.Pinned = cmp.Or(given.Pinned, &current.Pinned)
		given.Archived = cmp.Or(given.Archived, &current.Archived)
		given.MarkedUnread = cmp.Or(given.MarkedUnread, &current.MarkedUnread)
		given.MutedUntilUnixMs = cmp.Or(given.MutedUntilUnixMs, &current.MutedUntil)
		given.NearbyUntilUnixMs = cmp.Or(given.NearbyUntilUnixMs, &current.NearbyUntil)
	}
	err := node.SetRoomSettings(ctx, room, schema.ChatRoomSettings(given))
	return connect.NewResponse(&pb.SetRoomSettingsResponse{}), err
}

// LeaveRoom requires an explicit room, so that a forgotten field cannot change the default room. So do
// RenameRoom, SwitchRoom, RecoverRoom and the calls that change a member.

func (s *service) LeaveRoom(
	ctx context.Context,
	req *connect.Request[pb.LeaveRoomRequest],
) (*connect.Response[pb.LeaveRoomResponse], error) {
	if req.Msg.GetRoom() == "" {
		return nil, chat.Errorf(chat.CodeInvalid, "LeaveRoom needs a room.")
	}
	err := s.node(ctx).LeaveRoom(ctx, req.Msg.GetRoom())
	return connect.NewResponse(&pb.LeaveRoomResponse{}), err
}

func (s *service) RenameRoom(
	ctx context.Context,
	req *connect.Request[pb.RenameRoomRequest],
) (*connect.Response[pb.RenameRoomResponse], error) {
	if req.Msg.GetRoom() == "" {
		return nil, chat.Errorf(chat.CodeInvalid, "RenameRoom needs a room.")
	}
	err := s.node(ctx).RenameRoom(ctx, req.Msg.GetRoom(), req.Msg.GetName())
	return connect.NewResponse(&pb.RenameRoomResponse{}), err
}

func (s *service) SwitchRoom(
	ctx context.Context,
	req *connect.Request[pb.SwitchRoomRequest],
) (*connect.Response[pb.SwitchRoomResponse], error) {
	if req.Msg.GetRoom() == "" {
		return nil, chat.Errorf(chat.CodeInvalid, "SwitchRoom needs a room.")
	}
	err := s.node(ctx).SwitchOrder(ctx, req.Msg.GetRoom(), chat.Order(req.Msg.GetOrdering()))
	return connect.NewResponse(&pb.SwitchRoomResponse{}), err
}

func (s *service) RecoverRoom(
	ctx context.Context,
	req *connect.Request[pb.RecoverRoomRequest],
) (*connect.Response[pb.RecoverRoomResponse], error) {
	if req.Msg.GetRoom() == "" {
		return nil, chat.Errorf(chat.CodeInvalid, "RecoverRoom needs a room.")
	}
	err := s.node(ctx).RecoverRoom(ctx, req.Msg.GetRoom())
	return connect.NewResponse(&pb.RecoverRoomResponse{}), err
}

func (s *service) Members(
	ctx context.Context,
	req *connect.Request[pb.MembersRequest],
) (*connect.Response[pb.MembersResponse], error) {
	members, err := s.node(ctx).Members(ctx, roomRef(req.Msg.GetRoom()))
	return connect.NewResponse(&pb.MembersResponse{Members: schema.Members(members)}), err
}

func (s *service) Compare(
	ctx context.Context,
	req *connect.Request[pb.CompareRequest],
) (*connect.Response[pb.CompareResponse], error) {
	c, err := s.node(ctx).Compare(ctx, roomRef(req.Msg.GetRoom()), req.Msg.GetUsername(), req.Msg.GetPerson())
	return connect.NewResponse(schema.Comparison(c)), err
}

func (s *service) SetVerified(
	ctx context.Context,
	req *connect.Request[pb.SetVerifiedRequest],
) (*connect.Response[pb.SetVerifiedResponse], error) {
	err := s.node(ctx).SetVerified(ctx, roomRef(req.Msg.GetRoom()), req.Msg.GetPerson(), req.Msg.GetVerified())
	return connect.NewResponse(&pb.SetVerifiedResponse{}), err
}

func (s *service) RemoveMember(
	ctx context.Context,
	req *connect.Request[pb.RemoveMemberRequest],
) (*connect.Response[pb.RemoveMemberResponse], error) {
	if req.Msg.GetRoom() == "" || req.Msg.GetMember() == "" {
		return nil, chat.Errorf(chat.CodeInvalid, "RemoveMember needs a room and a member.")
	}
	err := s.node(ctx).RemoveMember(ctx, req.Msg.GetRoom(), req.Msg.GetMember())
	return connect.NewResponse(&pb.RemoveMemberResponse{}), err
}

func (s *service) PromoteMember(
	ctx context.Context,
	req *connect.Request[pb.PromoteMemberRequest],
) (*connect.Response[pb.PromoteMemberResponse], error) {
	if req.Msg.GetRoom() == "" || req.Msg.GetMember() == "" {
		return nil, chat.Errorf(chat.CodeInvalid, "PromoteMember needs a room and a member.")
	}
	err := s.node(ctx).PromoteMember(ctx, req.Msg.GetRoom(), req.Msg.GetMember())
	return connect.NewResponse(&pb.PromoteMemberResponse{}), err
}

func (s *service) DemoteMember(
	ctx context.Context,
	req *connect.Request[pb.DemoteMemberRequest],
) (*connect.Response[pb.DemoteMemberResponse], error) {
	if req.Msg.GetRoom() == "" || req.Msg.GetMember() == "" {
		return nil, chat.Errorf(chat.CodeInvalid, "DemoteMember needs a room and a member.")
	}
	err := s.node(ctx).DemoteMember(ctx, req.Msg.GetRoom(), req.Msg.GetMember())
	return connect.NewResponse(&pb.DemoteMemberResponse{}), err
}

func (s *service) AcceptNewcomer(
	ctx context.Context,
	req *connect.Request[pb.AcceptNewcomerRequest],
) (*connect.Response[pb.AcceptNewcomerResponse], error) {
	if req.Msg.GetRoom() == "" || req.Msg.GetNewcomer() == "" {
		return nil, chat.Errorf(chat.CodeInvalid, "AcceptNewcomer needs a room and a newcomer.")
	}
	err := s.node(ctx).AcceptNewcomer(ctx, req.Msg.GetRoom(), req.Msg.GetNewcomer())
	return connect.NewResponse(&pb.AcceptNewcomerResponse{}), err
}

func (s *service) RefuseNewcomer(
	ctx context.Context,
	req *connect.Request[pb.RefuseNewcomerRequest],
) (*connect.Response[pb.RefuseNewcomerResponse], error) {
	if req.Msg.GetRoom() == "" || req.Msg.GetNewcomer() == "" {
		return nil, chat.Errorf(chat.CodeInvalid, "RefuseNewcomer needs a room and a newcomer.")
	}
	err := s.node(ctx).RefuseNewcomer(ctx, req.Msg.GetRoom(), req.Msg.GetNewcomer())
	return connect.NewResponse(&pb.RefuseNewcomerResponse{}), err
}

func (s *service) SetRule(
	ctx context.Context,
	req *connect.Request[pb.SetRuleRequest],
) (*connect.Response[pb.SetRuleResponse], error) {
	if req.Msg.GetRoom() == "" || req.Msg.GetRule() == "" {
		return nil, chat.Errorf(chat.CodeInvalid, "SetRule needs a room and a rule.")
	}
	err := s.node(ctx).SetRule(ctx, req.Msg.GetRoom(), chat.Rule(req.Msg.GetRule()), req.Msg.GetOn())
	return connect.NewResponse(&pb.SetRuleResponse{}), err
}

func (s *service) Invite(
	ctx context.Context,
	req *connect.Request[pb.InviteRequest],
) (*connect.Response[pb.InviteResponse], error) {
	invite, err := s.node(ctx).Invite(ctx, chat.InviteOptions{
		Room:    roomRef(req.Msg.GetRoom()),
		Expires: time.Duration(req.Msg.GetExpiresMs()) * time.Millisecond,
		Uses:    int(req.Msg.GetUses()),
	})
	return connect.NewResponse(&pb.InviteResponse{Invite: invite}), err
}

func (s *service) ListInvites(
	ctx context.Context,
	req *connect.Request[pb.ListInvitesRequest],
) (*connect.Response[pb.ListInvitesResponse], error) {
	invites, err := s.node(ctx).Invites(ctx, roomRef(req.Msg.GetRoom()))
	return connect.NewResponse(&pb.ListInvitesResponse{Invites: schema.Invites(invites)}), err
}

func (s *service) RevokeInvite(
	ctx context.Context,
	req *connect.Request[pb.RevokeInviteRequest],
) (*connect.Response[pb.RevokeInviteResponse], error) {
	err := s.node(ctx).RevokeInvite(ctx, roomRef(req.Msg.GetRoom()), req.Msg.GetId())
	return connect.NewResponse(&pb.RevokeInviteResponse{}), err
}

func (s *service) View(
	ctx context.Context,
	_ *connect.Request[pb.ViewRequest],
) (*connect.Response[pb.ViewResponse], error) {
	view, err := s.node(ctx).View(ctx)
	return connect.NewResponse(schema.View(view)), err
}

func (s *service) Status(
	ctx context.Context,
	_ *connect.Request[pb.StatusRequest],
) (*connect.Response[pb.StatusResponse], error) {
	status, err := s.node(ctx).Status(ctx)
	return connect.NewResponse(schema.Status(status)), err
}
