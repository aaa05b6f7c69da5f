package client

import (
	"context"
	"time"

	"connectrpc.com/connect"

	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

var _ chat.Timers = (*Client)(nil)

// SetTimer makes the messages that are written in a room from now on disappear after d. 0 turns that off.
func (c *Client) SetTimer(ctx context.Context, room string, d time.Duration) error {
	if err := chat.CheckTimer(d); err != nil {
		return err
	}
	_, err := call(ctx, c.timers.SetTimer, &pb.SetTimerRequest{Room: room, Seconds: schema.TimerSeconds(d)})
	return orTooOld(err, schema.ErrNoTimers)
}

// IgnoringTimer returns the names of the members whose version is known to lack disappearing messages.
func (c *Client) IgnoringTimer(ctx context.Context, room string) ([]string, error) {
	reply, err := call(ctx, c.timers.IgnoringTimer, &pb.IgnoringTimerRequest{Room: room})
	return reply.GetMembers(), orTooOld(err, schema.ErrNoTimers)
}

// orTooOld returns tooOld if the node is too old to implement the call, and err otherwise.
func orTooOld(err, tooOld error) error {
	if connect.CodeOf(err) == connect.CodeUnimplemented {
		return tooOld
	}
	return err
}
