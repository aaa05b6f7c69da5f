package client

import (
	"context"
	"time"

	"connectrpc.com/connect"

	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
)

var (
	_ chat.Timers          = (*Client)(nil)
	_ chat.LastingExporter = (*Client)(nil)
)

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

// ExportLasting is like Export, but leaves out the content of disappearing messages. With a node that cannot do that,
// it succeeds only if the room has no such messages.
func (c *Client) ExportLasting(ctx context.Context, room string, tentative bool, each func(object []byte) error) error {
	request := &pb.ExportRequest{Room: room, Tentative: tentative, NoDisappearing: true}
	checked := false
	return download(ctx, c.service.Export, request, func(part *pb.ExportResponse) error {
		if !part.GetNoDisappearing() && !checked {
			if err := c.History(ctx, HistoryQuery{Room: room, Tentative: tentative}, refuseDisappearing); err != nil {
				return err
			}
			checked = true
		}
		return eachObject(part, each)
	})
}

func refuseDisappearing(m chat.Message) error {
	if m.WillDisappear() {
		return chat.Errorf(chat.CodeInvalid, "This version cannot leave disappearing messages out of an export.").
			WithHint("Update Tertulia on the node's computer.")
	}
	return nil
}

// orTooOld returns tooOld if the node is too old to implement the call, and err otherwise.
func orTooOld(err, tooOld error) error {
	if connect.CodeOf(err) == connect.CodeUnimplemented {
		return tooOld
	}
	return err
}
