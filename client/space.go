package client

import (
	"context"

	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

// Space reports the node's disk usage.
func (c *Client) Space(ctx context.Context) (chat.Space, error) {
	resp, err := call(ctx, c.service.Space, &pb.SpaceRequest{})
	return schema.ChatSpace(resp), err
}

// ClearFiles removes files from the node's disk. They can be fetched again.
func (c *Client) ClearFiles(ctx context.Context, what chat.Clearing) (chat.Cleared, error) {
	resp, err := call(ctx, c.service.ClearFiles, &pb.ClearFilesRequest{
		Room:  what.Room,
		Id:    what.Message,
		Force: what.Force,
	})
	return schema.ChatCleared(resp.GetCleared()), err
}

// SetFileLimits sets the age and size limits for stored files, and clears the files that exceed them.
func (c *Client) SetFileLimits(ctx context.Context, l chat.FileLimits) (chat.Cleared, error) {
	resp, err := call(ctx, c.service.SetFileLimits, &pb.SetFileLimitsRequest{Limits: schema.FileLimits(l)})
	return schema.ChatCleared(resp.GetCleared()), err
}

// DeleteRoom deletes a room that the node has left. With force, it does so even if other members may still
// need this copy.
func (c *Client) DeleteRoom(ctx context.Context, room string, force bool) error {
	_, err := call(ctx, c.service.DeleteRoom, &pb.DeleteRoomRequest{Room: room, Force: force})
	return err
}
