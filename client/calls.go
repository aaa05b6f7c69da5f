package client

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/google/uuid"

	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

// View returns an overview of the node: its identity, rooms, peers and warnings.
func (c *Client) View(ctx context.Context) (chat.View, error) {
	resp, err := call(ctx, c.service.View, &pb.ViewRequest{})
	view := schema.ChatView(resp)
	for _, r := range view.Rooms {
		c.unsent.markOwn(r.Last)
	}
	return view, err
}

// Page reads some messages of a room in predicted order.
func (c *Client) Page(ctx context.Context, q chat.PageQuery) (chat.Page, error) {
	resp, err := call(ctx, c.service.Page, &pb.PageRequest{
		Room:   q.Room,
		Before: []byte(q.Before),
		After:  []byte(q.After),
		Around: q.Around,
		Limit:  int64(q.Limit),

		AtUnixMs: schema.UnixMS(q.At),
	})
	messages := schema.ChatMessages(resp.GetMessages())
	for i := range messages {
		c.unsent.dropIfFinal(messages[i])
		c.unsent.markOwn(&messages[i])
	}
	return chat.Page{
		Messages: messages,
		Older:    resp.GetOlder(),
		Newer:    resp.GetNewer(),
		Total:    resp.GetTotal(),
	}, err
}

// Since returns up to limit messages that arrived after the given arrival number, in order of arrival.
func (c *Client) Since(ctx context.Context, room string, arrival uint64, limit int) ([]chat.Message, error) {
	resp, err := call(ctx, c.service.Since, &pb.SinceRequest{Room: room, Arrival: arrival, Limit: int64(limit)})
	return schema.ChatMessages(resp.GetMessages()), err
}

// Finals returns up to limit final messages whose index is greater than after.
func (c *Client) Finals(ctx context.Context, room string, after uint64, limit int) ([]chat.Message, error) {
	resp, err := call(ctx, c.service.Finals, &pb.FinalsRequest{Room: room, After: after, Limit: int64(limit)})
	return schema.ChatMessages(resp.GetMessages()), err
}

// Pins returns the pinned messages of a room, oldest first.
func (c *Client) Pins(ctx context.Context, room string) ([]chat.Message, error) {
	resp, err := call(ctx, c.service.Pins, &pb.PinsRequest{Room: room})
	pins := schema.ChatMessages(resp.GetMessages())
	for i := range pins {
		c.unsent.markOwn(&pins[i])
	}
	return pins, err
}

// Hide deletes messages on this node only. Other members keep them.
func (c *Client) Hide(ctx context.Context, room string, ids []string) error {
	_, err := call(ctx, c.service.Hide, &pb.HideRequest{Room: room, Ids: ids})
	return err
}

// Room looks up a room by name, id or unique id prefix.
func (c *Client) Room(ctx context.Context, ref string) (chat.Room, error) {
	resp, err := call(ctx, c.service.Room, &pb.RoomRequest{Room: ref})
	room := schema.ChatRoom(resp.GetRoom())
	c.unsent.markOwn(room.Last)
	return room, err
}

// Rooms returns the rooms of the node.
func (c *Client) Rooms(ctx context.Context) ([]chat.Room, error) {
	resp, err := call(ctx, c.service.Rooms, &pb.RoomsRequest{})
	return schema.ChatRooms(resp.GetRooms()), err
}

// CreateRoom creates a room.
func (c *Client) CreateRoom(ctx context.Context, name string, order chat.Order) (chat.Room, error) {
	resp, err := call(ctx, c.service.CreateRoom, &pb.CreateRoomRequest{Name: name, Ordering: string(order)})
	return schema.ChatRoom(resp.GetRoom()), err
}

// JoinRoom joins the room of an invite. It returns at once, while the node asks to be
// admitted.
func (c *Client) JoinRoom(ctx context.Context, invite string) (chat.Room, error) {
	resp, err := call(ctx, c.service.JoinRoom, &pb.JoinRoomRequest{Invite: invite})
	return schema.ChatRoom(resp.GetRoom()), err
}

// LeaveRoom leaves a room for good.
func (c *Client) LeaveRoom(ctx context.Context, room string) error {
	_, err := call(ctx, c.service.LeaveRoom, &pb.LeaveRoomRequest{Room: room})
	return err
}

// RemoveMember removes a device, named by name or peer id, from a room.
func (c *Client) RemoveMember(ctx context.Context, room, member string) error {
	_, err := call(ctx, c.service.RemoveMember, &pb.RemoveMemberRequest{Room: room, Member: member})
	return err
}

// PromoteMember makes a member, named by name or peer id, an administrator of a room.
func (c *Client) PromoteMember(ctx context.Context, room, member string) error {
	_, err := call(ctx, c.service.PromoteMember, &pb.PromoteMemberRequest{Room: room, Member: member})
	return err
}

// DemoteMember revokes a member's administrator rights.
func (c *Client) DemoteMember(ctx context.Context, room, member string) error {
	_, err := call(ctx, c.service.DemoteMember, &pb.DemoteMemberRequest{Room: room, Member: member})
	return err
}

// AcceptNewcomer lets in a newcomer, named by name or peer id, that asks to join a room.
func (c *Client) AcceptNewcomer(ctx context.Context, room, newcomer string) error {
	_, err := call(ctx, c.service.AcceptNewcomer, &pb.AcceptNewcomerRequest{Room: room, Newcomer: newcomer})
	return err
}

// RefuseNewcomer rejects a newcomer's request to join a room.
func (c *Client) RefuseNewcomer(ctx context.Context, room, newcomer string) error {
	_, err := call(ctx, c.service.RefuseNewcomer, &pb.RefuseNewcomerRequest{Room: room, Newcomer: newcomer})
	return err
}

// SetRule turns a rule of a room on or off.
func (c *Client) SetRule(ctx context.Context, room string, rule chat.Rule, on bool) error {
	_, err := call(ctx, c.service.SetRule, &pb.SetRuleRequest{Room: room, Rule: string(rule), On: on})
	return err
}

// SwitchOrder changes how a room reaches its final order.
func (c *Client) SwitchOrder(ctx context.Context, room string, order chat.Order) error {
	_, err := call(ctx, c.service.SwitchRoom, &pb.SwitchRoomRequest{Room: room, Ordering: string(order)})
	return err
}

// RecoverRoom lets a room resume ordering messages without voters that are permanently lost.
func (c *Client) RecoverRoom(ctx context.Context, room string) error {
	_, err := call(ctx, c.service.RecoverRoom, &pb.RecoverRoomRequest{Room: room})
	return err
}

// Invite creates an invite to a room and returns its link.
func (c *Client) Invite(ctx context.Context, o chat.InviteOptions) (string, error) {
	resp, err := call(ctx, c.service.Invite, &pb.InviteRequest{
		Room:      o.Room,
		ExpiresMs: o.Expires.Milliseconds(),
		Uses:      int64(o.Uses),
	})
	return resp.GetInvite(), err
}

// Invites returns the invites to a room that are valid now.
func (c *Client) Invites(ctx context.Context, room string) ([]chat.Invite, error) {
	resp, err := call(ctx, c.service.ListInvites, &pb.ListInvitesRequest{Room: room})
	return schema.ChatInvites(resp.GetInvites()), err
}

// RevokeInvite makes an invite invalid.
func (c *Client) RevokeInvite(ctx context.Context, room, id string) error {
	_, err := call(ctx, c.service.RevokeInvite, &pb.RevokeInviteRequest{Room: room, Id: id})
	return err
}

// Members returns the devices that may write in a room.
func (c *Client) Members(ctx context.Context, room string) ([]chat.Member, error) {
	resp, err := call(ctx, c.service.Members, &pb.MembersRequest{Room: room})
	return schema.ChatMembers(resp.GetMembers()), err
}

// Compare returns the verification code for two people in a room: the local user username, and person, given
// by name or id.
func (c *Client) Compare(ctx context.Context, room, username, person string) (chat.Comparison, error) {
	resp, err := call(ctx, c.service.Compare, &pb.CompareRequest{Room: room, Username: username, Person: person})
	return schema.ChatComparison(resp), err
}

// SetVerified sets or clears the node's record that person's verification code was compared and matched.
func (c *Client) SetVerified(ctx context.Context, room, person string, verified bool) error {
	_, err := call(ctx, c.service.SetVerified, &pb.SetVerifiedRequest{Room: room, Person: person, Verified: verified})
	return err
}

// Send sends a message and returns once the node has persisted it.
func (c *Client) Send(ctx context.Context, d chat.Draft) (chat.Sent, error) {
	o := c.SendAll(ctx, []chat.Draft{d})[0]
	return o.Sent, o.Err
}

// SendAll sends up to chat.MaxPage messages to one room, in order, and returns the outcome of each. After a
// temporary error, the node rejects the remaining messages too.
func (c *Client) SendAll(ctx context.Context, drafts []chat.Draft) []chat.Outcome {
	j, _ := c.unsent.kept()
	if j == nil {
		return c.sendAll(ctx, drafts)
	}
	drafts = slices.Clone(drafts)
	for i := range drafts {
		drafts[i].ClientID = cmp.Or(drafts[i].ClientID, uuid.NewString())
	}
	if err := errors.Join(j.Add(drafts...), j.Sync()); err != nil {
		return failed(len(drafts), err)
	}
	outcomes := c.sendAll(ctx, drafts)
	for i, o := range outcomes {
		if o.Err != nil && !chat.Temporary(o.Err) && !errors.Is(o.Err, ErrOver) {
			_ = j.Done(drafts[i]) // the caller gets the error, so never resend
		}
	}
	return outcomes
}

// failed returns count outcomes that all report err.
func failed(count int, err error) []chat.Outcome {
	return slices.Repeat([]chat.Outcome{{Err: err}}, count)
}

func (c *Client) sendAll(ctx context.Context, drafts []chat.Draft) []chat.Outcome {
	req := &pb.SendMessagesRequest{Messages: make([]*pb.SendMessageRequest, len(drafts))}
	for i, d := range drafts {
		req.Messages[i] = sendRequest(d)
	}
	service := c.service
	if c.writer != nil {
		service = c.writer.service
	}
	resp, err := call(ctx, service.SendMessages, req)
	if told := len(resp.GetOutcomes()); err == nil && told != len(drafts) {
		err = chat.Errorf(chat.CodeInternal,
			"The node returned results for %d messages instead of %d.", told, len(drafts))
	}
	if err != nil {
		return failed(len(drafts), err)
	}
	outcomes := make([]chat.Outcome, len(drafts))
	for i := range outcomes {
		o := resp.GetOutcomes()[i]
		outcomes[i].Sent = chatSent(o.GetSent())
		if o.GetError() != nil {
			outcomes[i].Err = schema.ChatDetail(o.GetError())
		}
	}
	c.explainCards(ctx, drafts, outcomes)
	return outcomes
}

func sendRequest(d chat.Draft) *pb.SendMessageRequest {
	return &pb.SendMessageRequest{
		Room:          d.Room,
		Username:      d.Username,
		Kind:          string(d.Kind),
		Text:          d.Text,
		ReplyTo:       d.ReplyTo,
		File:          d.File,
		Album:         d.Album,
		LinkPreview:   schema.LinkPreview(d.LinkPreview),
		Card:          schema.CardSpec(d.Card),
		Move:          schema.Move(d.Move),
		ForwardRoom:   d.Forward.Room,
		ForwardId:     d.Forward.ID,
		ClientId:      d.ClientID,
		Bot:           d.Bot,
		WrittenUnixMs: schema.UnixMS(d.Written),
	}
}

func chatSent(s *pb.SendMessageResponse) chat.Sent {
	return chat.Sent{ID: s.GetId(), ClientID: s.GetClientId(), Duplicate: s.GetDuplicate()}
}

// JoinUser announces that username has joined a room.
func (c *Client) JoinUser(ctx context.Context, room, username string) error {
	_, err := call(ctx, c.service.JoinUser, &pb.JoinUserRequest{Room: room, Username: username})
	return err
}

// LeaveUser announces that username has left a room.
func (c *Client) LeaveUser(ctx context.Context, room, username string) error {
	_, err := call(ctx, c.service.LeaveUser, &pb.LeaveUserRequest{Room: room, Username: username})
	return err
}

// SetUsername sets the name of the person who uses the node.
func (c *Client) SetUsername(ctx context.Context, name string) error {
	_, err := call(ctx, c.service.SetUsername, &pb.SetUsernameRequest{Username: name})
	return err
}

// MarkRead stores on the node the position up to which the user has read a room.
func (c *Client) MarkRead(ctx context.Context, room, position string) error {
	_, err := call(ctx, c.service.MarkRead, &pb.MarkReadRequest{Room: room, Position: []byte(position)})
	return err
}

// MarkKnownRead implements [chat.CarefulReading]. Nodes up to 0.4.0 treat it as MarkRead.
func (c *Client) MarkKnownRead(ctx context.Context, room, position, firstUnread string) error {
	req := &pb.MarkReadRequest{Room: room, Position: []byte(position), FirstUnread: &firstUnread}
	_, err := call(ctx, c.service.MarkRead, req)
	return err
}

// MarkSeen implements [chat.CarefulReading]. Nodes up to 0.4.0 ignore it.
func (c *Client) MarkSeen(ctx context.Context, room string, ids []string) error {
	_, err := call(ctx, c.service.MarkRead, &pb.MarkReadRequest{Room: room, Seen: ids})
	return err
}

// ConfirmRead sends the room a read receipt for all messages up to the message id.
func (c *Client) ConfirmRead(ctx context.Context, room, username, id string) error {
	_, err := call(ctx, c.service.ConfirmRead, &pb.ConfirmReadRequest{Room: room, Username: username, Id: id})
	return err
}

// Confirmations returns who has read message id. If id is empty, it returns the readers of username's latest
// final messages, oldest first.
func (c *Client) Confirmations(ctx context.Context, room, username, id string) ([]chat.Confirmation, error) {
	resp, err := call(ctx, c.service.Confirmations, &pb.ConfirmationsRequest{Room: room, Username: username, Id: id})
	return schema.ChatConfirmations(resp.GetConfirmations()), err
}

// Readers returns how far each person has read a room, sorted by name.
func (c *Client) Readers(ctx context.Context, room string) ([]chat.Reader, error) {
	resp, err := call(ctx, c.service.Readers, &pb.ReadersRequest{Room: room})
	return schema.ChatReaders(resp.GetReaders()), err
}

// Info returns the details of one message.
func (c *Client) Info(ctx context.Context, room, id string) (chat.Info, error) {
	resp, err := call(ctx, c.service.Info, &pb.InfoRequest{Room: room, Id: id})
	return schema.ChatInfo(resp), err
}

// RenameRoom changes the name of a room. Only an administrator of the room may rename it.
func (c *Client) RenameRoom(ctx context.Context, room, name string) error {
	_, err := call(ctx, c.service.RenameRoom, &pb.RenameRoomRequest{Room: room, Name: name})
	return err
}

// SetRoomSettings replaces the node's own settings of a room.
func (c *Client) SetRoomSettings(ctx context.Context, room string, s chat.RoomSettings) error {
	_, err := call(ctx, c.service.SetRoomSettings, &pb.SetRoomSettingsRequest{
		Room:     room,
		Settings: schema.RoomSettings(s),
	})
	return err
}

// Typing notifies the room that the user is typing.
func (c *Client) Typing(ctx context.Context, room string) error {
	_, err := call(ctx, c.service.Typing, &pb.TypingRequest{Room: room})
	return err
}

// Nearby returns the rooms that nodes on the same network offer.
func (c *Client) Nearby(ctx context.Context) ([]chat.Nearby, error) {
	resp, err := call(ctx, c.service.Nearby, &pb.NearbyRequest{})
	return schema.ChatNearby(resp.GetRooms()), err
}

// Search returns the messages that a query asks for, newest first.
func (c *Client) Search(ctx context.Context, q chat.SearchQuery) ([]chat.Message, error) {
	resp, err := call(ctx, c.service.Search, schema.Search(&q))
	found := schema.ChatMessages(resp.GetMessages())
	for i := range found {
		c.unsent.markOwn(&found[i])
	}
	return found, err
}

// Status returns what `tertulia status` shows.
func (c *Client) Status(ctx context.Context) (chat.Status, error) {
	resp, err := call(ctx, c.service.Status, &pb.StatusRequest{})
	return schema.ChatStatus(resp), err
}
