package client

import (
	"context"

	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

var _ chat.RoomProfiles = (*Client)(nil)

// SetRoomDescription sets a group's description, or removes it if text is empty.
func (c *Client) SetRoomDescription(ctx context.Context, room, text string) error {
	_, err := call(ctx, c.roomProfiles.SetRoomDescription, &pb.SetRoomDescriptionRequest{Room: room, Text: text})
	return orTooOld(err, schema.ErrNoRoomProfiles)
}

// SetRoomPicture sets a group's picture, or removes it if jpeg is empty. Use picture.Portrait to prepare the image.
func (c *Client) SetRoomPicture(ctx context.Context, room string, jpeg []byte) error {
	_, err := call(ctx, c.roomProfiles.SetRoomPicture, &pb.SetRoomPictureRequest{Room: room, Jpeg: jpeg})
	return orTooOld(err, schema.ErrNoRoomProfiles)
}
