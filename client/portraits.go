package client

import (
	"context"

	pb "tertulia/api/tertulia/v1"
)

// SetPortrait gives a person a profile picture, or removes it if there is none. picture.Portrait makes one.
func (c *Client) SetPortrait(ctx context.Context, username string, jpeg []byte) error {
	_, err := call(ctx, c.service.SetPortrait, &pb.SetPortraitRequest{Username: username, Jpeg: jpeg})
	return err
}

// Portrait returns a profile picture that View lists, by the id of its person.
func (c *Client) Portrait(ctx context.Context, person string) ([]byte, error) {
	resp, err := call(ctx, c.service.Portrait, &pb.PortraitRequest{Person: person})
	return resp.GetJpeg(), err
}
