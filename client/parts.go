package client

import (
	"context"
	"errors"
	"io"

	"connectrpc.com/connect"
)

const uploadBytes = 256 << 10 // chunk size of an upload

// upload streams a file in chunks. The node takes all fields other than the chunk from the first request.
func upload[Req, Resp any](
	ctx context.Context,
	method func(context.Context) *connect.ClientStreamForClient[Req, Resp],
	file io.Reader,
	request func(part []byte) *Req,
) (*Resp, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel() // else the node waits for the rest of a file that cannot be read
	stream := method(ctx)
	part := make([]byte, uploadBytes)
	for end := false; !end; {
		n, err := io.ReadFull(file, part)
		end = errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF)
		if err != nil && !end {
			return nil, err
		}
		if stream.Send(request(part[:n])) != nil {
			break // CloseAndReceive returns the node's error
		}
	}
	resp, err := stream.CloseAndReceive()
	if err != nil {
		return nil, failure(ctx, err)
	}
	return resp.Msg, nil
}

// download calls take for each message of a streamed response, stopping at the first error.
func download[Req, Resp any](
	ctx context.Context,
	method func(context.Context, *connect.Request[Req]) (*connect.ServerStreamForClient[Resp], error),
	req *Req,
	take func(*Resp) error,
) error {
	return downloadInto(ctx, method, req, func() *Resp { return new(Resp) }, take)
}

// downloadInto is like download, but decodes each message into the result of next.
func downloadInto[Req, Resp any](
	ctx context.Context,
	method func(context.Context, *connect.Request[Req]) (*connect.ServerStreamForClient[Resp], error),
	req *Req,
	next func() *Resp,
	take func(*Resp) error,
) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	stream, err := method(ctx, connect.NewRequest(req))
	if err != nil {
		return failure(ctx, err)
	}
	defer stream.Close()
	conn, err := stream.Conn()
	for err == nil {
		message := next()
		if err = conn.Receive(message); err != nil {
			break
		}
		if err := take(message); err != nil {
			cancel() // else Close waits until the node has sent everything
			return err
		}
	}
	if errors.Is(err, io.EOF) {
		return nil
	}
	return failure(ctx, err)
}

// writeTo returns a function that writes the parts of a download to w.
func writeTo[Resp interface{ GetData() []byte }](w io.Writer) func(Resp) error {
	return func(part Resp) error {
		_, err := w.Write(part.GetData())
		return err
	}
}
