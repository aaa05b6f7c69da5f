package client

import (
	"cmp"
	"context"
	"time"

	"connectrpc.com/connect"

	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
	"tertulia/internal/async/backoff"
	"tertulia/internal/remote/sendretry"
)

const (
	eventQueue = 256                    // buffered events; the oldest is dropped on overflow
	minRedial  = 100 * time.Millisecond // initial backoff for reopening a stream; doubles
	maxRedial  = 2 * time.Second        // maximum backoff
)

// Changes returns a buffered channel that reports what changed on the node since the last receive. When the
// connection breaks or is restored, it reports that everything may have changed. The channel is closed when
// ctx ends.
func (c *Client) Changes(ctx context.Context) <-chan chat.Changes {
	changes := make(chan chat.Changes, 1)
	go func() {
		defer close(changes)
		follow(ctx, c.service.Changes, &pb.ChangesRequest{}, func(resp *pb.ChangesResponse) {
			schema.ChatChanges(resp).Tell(changes)
		},
			func(err error) { chat.Changes{All: true, Lost: err}.Tell(changes) })
	}()
	return changes
}

// Events returns a channel of the node's events. A slow reader loses the oldest events. The channel is closed
// when ctx ends.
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
func follow[Req, Resp any](
	ctx context.Context,
	open func(context.Context, *connect.Request[Req]) (*connect.ServerStreamForClient[Resp], error),
	req *Req,
	each func(*Resp),
	broken func(error),
) {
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
		pause = backoff.Double(pause, maxRedial)
	}
}
