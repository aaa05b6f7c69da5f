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
	request := &pb.ContinueRoomRequest{Room: o.Room, Without: o.Without, Notice: o.Notice}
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
