package client

import (
	"context"

	pb "tertulia/api/tertulia/v1"
)

// SetPortrait sets a person's profile picture, or removes it if jpeg is empty. Use picture.Portrait to
// prepare the image.
func (c *Client) SetPortrait(ctx context.Context, username string, jpeg []byte) error {
	_, err := call(ctx, c.service.SetPortrait, &pb.SetPortraitRequest{Username: username, Jpeg: jpeg})
	return err
}

// Portrait returns the profile picture of the person with the given id. View lists the available pictures.
func (c *Client) Portrait(ctx context.Context, person string) ([]byte, error) {
	resp, err := call(ctx, c.service.Portrait, &pb.PortraitRequest{Person: person})
	return resp.GetJpeg(), err
}
