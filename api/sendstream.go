package api

import (
	"cmp"
	"context"
	"errors"
	"io"
	"net/http"
	"sync"
	"time"

	"connectrpc.com/connect"

	pb "tertulia/api/tertulia/v1"
)

// maxStreamSends is how many messages of one SendStream the node handles at once. Further requests wait in the
// connection's buffer.
const maxStreamSends = maxConnStreams

// SendStream handles each request like a call of SendMessage. The calls share one HTTP request, and responses
// that are ready together share one write.
func (s *service) SendStream(
	ctx context.Context,
	stream *connect.BidiStream[pb.SendStreamRequest, pb.SendStreamResponse],
) error {
	release, err := s.open()
	if err != nil {
		return err
	}
	defer release()
	out := batchOf(ctx)
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	responses := make(chan *pb.SendStreamResponse, maxStreamSends)
	var readErr error
	go func() {
		defer close(responses)
		readErr = s.sendEach(ctx, stream.Receive, responses)
	}()
	if err := respond(ctx, stream, out, responses); err != nil {
		cancel()
		_ = http.NewResponseController(out).SetReadDeadline(time.Unix(0, 1)) // ends a blocked Receive
		// Wait for the senders.
		for range responses {
		}
		return err
	}
	return cmp.Or(ctx.Err(), readErr)
}

// respond writes responses until the channel is closed, and flushes whenever no further response is ready.
func respond(
	ctx context.Context,
	stream *connect.BidiStream[pb.SendStreamRequest, pb.SendStreamResponse],
	out *batch,
	responses <-chan *pb.SendStreamResponse,
) (err error) {
	for err == nil {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case r, open := <-responses:
			if !open {
				return nil
			}
			err = stream.Send(r)
			if err == nil && len(responses) == 0 {
				err = out.send()
			}
		}
	}
	return err
}

// sendEach sends the messages that receive returns, concurrently. It returns when receive has failed or ended and
// every message has its response. The goroutines are reused, because growing a new stack for each message is slow.
func (s *service) sendEach(
	ctx context.Context,
	receive func() (*pb.SendStreamRequest, error),
	responses chan<- *pb.SendStreamResponse,
) error {
	var senders sync.WaitGroup
	defer senders.Wait()
	requests := make(chan *pb.SendStreamRequest)
	defer close(requests)
	node := s.node(ctx)
	sendRequests := func() {
		for req := range requests {
			sent, err := node.Send(ctx, draft(req.GetMessage()))
			if err != nil && ctx.Err() != nil {
				continue // the stream ends with the cause
			}
			responses <- &pb.SendStreamResponse{Tag: req.GetTag(), Outcome: s.outcome("SendStream", sent, err)}
		}
	}
	for started := 0; ctx.Err() == nil; {
		req, err := receive()
		if errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
		select {
		case requests <- req:
			continue
		default:
		}
		if started < maxStreamSends {
			started++
			senders.Go(sendRequests)
		}
		requests <- req
	}
	return ctx.Err()
}
