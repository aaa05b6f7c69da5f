package client

import (
	"context"

	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
	"tertulia/internal/capability"
)

var _ capability.Extended = (*Client)(nil)

// ContinueRoom creates a successor of a group, offers it to all members but those in o.Without, and follows it. It returns
// the successor.
func (c *Client) ContinueRoom(ctx context.Context, o chat.ContinueOptions) (chat.Room, error) {
	request := &pb.ContinueRoomRequest{
		Room:            o.Room,
		Without:         o.Without,
		Notice:          o.Notice,
		LostSinceUnixMs: schema.UnixMS(o.LostSince),
		Preview:         o.Preview,
	}
	reply, err := call(ctx, c.extended.ContinueRoom, request)
	return schema.ChatRoom(reply.GetRoom()), orTooOld(err, schema.ErrTooOld)
}

// FollowRoom agrees to the offer of the room with the ID successor, and returns that room.
func (c *Client) FollowRoom(ctx context.Context, room, successor string) (chat.Room, error) {
	reply, err := call(ctx, c.extended.FollowRoom, &pb.FollowRoomRequest{Room: room, Successor: successor})
	return schema.ChatRoom(reply.GetRoom()), orTooOld(err, schema.ErrTooOld)
}

// SyncWorkspace records how a window has changed its drafts and folders from base to edited, and returns them merged with those
// of the person's linked devices. base is the last result that the window has taken over.
func (c *Client) SyncWorkspace(ctx context.Context, base, edited chat.Workspace) (chat.Workspace, error) {
	request := &pb.SyncWorkspaceRequest{Base: schema.Workspace(base), Edited: schema.Workspace(edited)}
	reply, err := call(ctx, c.extended.SyncWorkspace, request)
	return schema.ChatWorkspace(reply.GetWorkspace()), orTooOld(err, schema.ErrTooOld)
}

// LinkCandidates lists the computers on the local network with which the node can be linked. isNew says that the node is on the
// new computer. The other one must have an unused LinkCode.
func (c *Client) LinkCandidates(ctx context.Context, isNew bool) (list []chat.LinkCandidate, err error) {
	reply, err := call(ctx, c.extended.LinkCandidates, &pb.LinkCandidatesRequest{IsNew: isNew})
	for _, candidate := range reply.GetCandidates() {
		list = append(list, schema.ChatLinkCandidate(candidate))
	}
	return list, orTooOld(err, schema.ErrTooOld)
}

// ConfirmLink states that the user's other computer shows the number of a candidate. On the new computer, it waits until the
// other one has confirmed too, and then acts like LinkDevice.
func (c *Client) ConfirmLink(ctx context.Context, candidate chat.LinkCandidate) error {
	_, err := call(ctx, c.extended.ConfirmLink, &pb.ConfirmLinkRequest{Candidate: schema.LinkCandidate(candidate)})
	return orTooOld(err, schema.ErrTooOld)
}

// KeepGoing makes the node a keeper of a group, or ends that.
func (c *Client) KeepGoing(ctx context.Context, o chat.KeepOptions) (chat.Keeping, error) {
	reply, err := call(ctx, c.extended.KeepGoing, &pb.KeepGoingRequest{Room: o.Room, On: o.On, Settle: o.Settle})
	return schema.ChatKeeping(reply.GetKeeping()), orTooOld(err, schema.ErrTooOld)
}

// Keeping reports what the node and others do to keep a group going.
func (c *Client) Keeping(ctx context.Context, room string) (chat.Keeping, error) {
	reply, err := call(ctx, c.extended.GetKeeping, &pb.GetKeepingRequest{Room: room})
	return schema.ChatKeeping(reply.GetKeeping()), orTooOld(err, schema.ErrTooOld)
}
