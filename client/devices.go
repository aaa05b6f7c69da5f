package client

import (
	"context"

	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

// Devices lists the user's linked devices.
func (c *Client) Devices(ctx context.Context) ([]chat.Device, error) {
	resp, err := call(ctx, c.service.Devices, &pb.DevicesRequest{})
	return schema.ChatDevices(resp.GetDevices()), err
}

// LinkCode returns a single-use code for linking a new device to username.
func (c *Client) LinkCode(ctx context.Context, username string) (string, error) {
	resp, err := call(ctx, c.service.LinkCode, &pb.LinkCodeRequest{Username: username})
	return resp.GetCode(), err
}

// LinkDevice links the node, as a further device, to the person who created code.
func (c *Client) LinkDevice(ctx context.Context, code string) error {
	_, err := call(ctx, c.service.LinkDevice, &pb.LinkDeviceRequest{Code: code})
	return err
}

// RemoveDevice removes another device of the person, by its name or peer id.
func (c *Client) RemoveDevice(ctx context.Context, device string) error {
	_, err := call(ctx, c.service.RemoveDevice, &pb.RemoveDeviceRequest{Device: device})
	return err
}
