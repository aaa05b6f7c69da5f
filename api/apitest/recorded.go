package apitest

import (
	"context"

	"tertulia/chat"
	"tertulia/internal/testing/fakenode"
)

// fake returns the underlying node. It is created on first use, so that a Node literal works without New.
func (n *Node) fake() *fakenode.Node {
	n.once.Do(func() {
		n.base = fakenode.New()
		n.base.RecordOnly = true
	})
	return n.base
}

// The following methods only record the call; see [Node.Calls].

func (n *Node) LinkDevice(ctx context.Context, code string) error {
	return n.fake().LinkDevice(ctx, code)
}

func (n *Node) RemoveDevice(ctx context.Context, d string) error {
	return n.fake().RemoveDevice(ctx, d)
}

func (n *Node) FetchFile(ctx context.Context, room, id string) error {
	return n.fake().FetchFile(ctx, room, id)
}

func (n *Node) CancelFile(ctx context.Context, room, id string) error {
	return n.fake().CancelFile(ctx, room, id)
}

func (n *Node) Hide(ctx context.Context, room string, ids []string) error {
	return n.fake().Hide(ctx, room, ids)
}

func (n *Node) MarkRead(ctx context.Context, room, position string) error {
	return n.fake().MarkRead(ctx, room, position)
}

func (n *Node) SetUsername(ctx context.Context, name string) error {
	return n.fake().SetUsername(ctx, name)
}

func (n *Node) SetPortrait(ctx context.Context, username string, jpeg []byte) error {
	return n.fake().SetPortrait(ctx, username, jpeg)
}

func (n *Node) Typing(ctx context.Context, room string) error {
	return n.fake().Typing(ctx, room)
}

func (n *Node) LeaveRoom(ctx context.Context, room string) error {
	return n.fake().LeaveRoom(ctx, room)
}

func (n *Node) RenameRoom(ctx context.Context, room, name string) error {
	return n.fake().RenameRoom(ctx, room, name)
}

func (n *Node) SwitchOrder(ctx context.Context, room string, order chat.Order) error {
	return n.fake().SwitchOrder(ctx, room, order)
}

func (n *Node) RecoverRoom(ctx context.Context, room string) error {
	return n.fake().RecoverRoom(ctx, room)
}

func (n *Node) SetRoomSettings(ctx context.Context, room string, s chat.RoomSettings) error {
	return n.fake().SetRoomSettings(ctx, room, s)
}

func (n *Node) RemoveMember(ctx context.Context, room, member string) error {
	return n.fake().RemoveMember(ctx, room, member)
}

func (n *Node) SetVerified(ctx context.Context, room, person string, verified bool) error {
	return n.fake().SetVerified(ctx, room, person, verified)
}

func (n *Node) SetBlocked(ctx context.Context, room, person string, blocked bool) error {
	return n.fake().SetBlocked(ctx, room, person, blocked)
}

func (n *Node) AnswerRequest(ctx context.Context, room string, accept bool) error {
	return n.fake().AnswerRequest(ctx, room, accept)
}

func (n *Node) PromoteMember(ctx context.Context, room, member string) error {
	return n.fake().PromoteMember(ctx, room, member)
}

func (n *Node) DemoteMember(ctx context.Context, room, member string) error {
	return n.fake().DemoteMember(ctx, room, member)
}

func (n *Node) AcceptNewcomer(ctx context.Context, room, newcomer string) error {
	return n.fake().AcceptNewcomer(ctx, room, newcomer)
}

func (n *Node) RefuseNewcomer(ctx context.Context, room, newcomer string) error {
	return n.fake().RefuseNewcomer(ctx, room, newcomer)
}

func (n *Node) SetRule(ctx context.Context, room string, rule chat.Rule, on bool) error {
	return n.fake().SetRule(ctx, room, rule, on)
}

func (n *Node) RevokeInvite(ctx context.Context, room, id string) error {
	return n.fake().RevokeInvite(ctx, room, id)
}
