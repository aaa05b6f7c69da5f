package client

import (
	"cmp"
	"context"
	"time"

	"connectrpc.com/connect"

	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
	"tertulia/internal/remote/sendretry"
)

const (
	eventQueue = 256                    // events that wait for a slow reader; then the oldest is dropped
	minRedial  = 100 * time.Millisecond // pause before a broken stream is opened again; doubles
	maxRedial  = 2 * time.Second        // longest such pause
)

// Changes returns a channel with one place, for what changed at the node since the
// reader took something from there. Anything may have when the connection breaks or is
// back. The channel is closed when ctx ends.
func (c *Client) Changes(ctx context.Context) <-chan chat.Changes {
	changes := make(chan chat.Changes, 1)
	go func() {
		defer close(changes)
		follow(ctx, c.service.Changes, &pb.ChangesRequest{}, func(resp *pb.ChangesResponse) { schema.ChatChanges(resp).Tell(changes) },
			func(err error) { chat.Changes{All: true, Lost: err}.Tell(changes) })
	}()
	return changes
}

// Events returns what happens at the node. A reader that is too slow loses the oldest
// events. The channel is closed when ctx ends.
func (c *Client) Events(ctx context.Context) <-chan chat.Event {
	events := make(chan chat.Event, eventQueue)
	go func() {
		defer close(events)
		follow(ctx, c.service.Events, &pb.EventsRequest{}, func(e *pb.EventsResponse) {
			for {
				select {
				case events <- schema.ChatEvent(e):
					return
				default:
				}
				select {
				case <-events:
				default:
				}
			}
		}, func(error) {})
	}()
	return events
}

// follow reads a stream until ctx ends. When the stream breaks, or cannot be opened, it
// calls broken with the reason and opens the stream again.
func follow[Req, Resp any](ctx context.Context, open func(context.Context, *connect.Request[Req]) (*connect.ServerStreamForClient[Resp], error), req *Req, each func(*Resp), broken func(error)) {
	pause := minRedial
	for ctx.Err() == nil {
		stream, err := open(ctx, connect.NewRequest(req))
		if err == nil {
			for stream.Receive() {
				pause = minRedial
				each(stream.Msg())
			}
			err = cmp.Or(stream.Err(), errCut)
			stream.Close()
		}
		broken(failure(ctx, err))
		sendretry.Wait(ctx, pause)
		pause = min(2*pause, maxRedial)
	}
}
