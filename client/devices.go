package client

import (
	"context"

	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

// Devices lists the devices of the node's person.
func (c *Client) Devices(ctx context.Context) ([]chat.Device, error) {
	resp, err := call(ctx, c.service.Devices, &pb.DevicesRequest{})
	return schema.ChatDevices(resp.GetDevices()), err
}

// LinkCode returns a code by which one new device becomes the person's.
func (c *Client) LinkCode(ctx context.Context, username string) (string, error) {
	resp, err := call(ctx, c.service.LinkCode, &pb.LinkCodeRequest{Username: username})
	return resp.GetCode(), err
}

// LinkDevice makes the node a device of the person who made a code.
func (c *Client) LinkDevice(ctx context.Context, code string) error {
	_, err := call(ctx, c.service.LinkDevice, &pb.LinkDeviceRequest{Code: code})
	return err
}

// RemoveDevice removes another device of the person, by its name or peer id.
func (c *Client) RemoveDevice(ctx context.Context, device string) error {
	_, err := call(ctx, c.service.RemoveDevice, &pb.RemoveDeviceRequest{Device: device})
	return err
}
