package p2p

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"time"

	"github.com/libp2p/go-libp2p/core/network"

	"tertulia/ordering"
	"tertulia/p2p/internal/track"
	"tertulia/p2p/wire"
)

// conn is a stream of frames. It is reset when its context is done.
type conn struct {
	*track.Track
	r    *wire.Reader
	w    *wire.Writer
	wait time.Duration // timeout for a write that makes no progress
	stop func() bool   // detaches the stream from the context

	onRead func(bytes int, waited time.Duration) // optional callback for every read
}

func newConn(ctx context.Context, s network.Stream, wait time.Duration) *conn {
	c := &conn{Track: track.New(s), wait: wait}
	c.r, c.w = wire.NewReader(c), wire.NewWriter(c)
	c.stop = context.AfterFunc(ctx, func() { _ = c.Reset() })
	return c
}

// Read implements io.Reader.
func (c *conn) Read(b []byte) (int, error) {
	began := time.Now()
	n, err := c.Track.Read(b)
	if c.onRead != nil {
		c.onRead(n, time.Since(began))
	}
	return n, err
}

// Write writes b, and fails if it makes no progress for c.wait.
func (c *conn) Write(b []byte) (written int, err error) {
	for {
		n, err := c.WriteBy(b[written:], time.Now().Add(c.wait))
		written += n
		if late, ok := errors.AsType[net.Error](err); n == 0 || !ok || !late.Timeout() {
			return written, err
		}
	}
}

// end closes the stream, or resets it if err is not nil.
func (c *conn) end(err error) {
	c.stop()
	if err != nil || c.Close() != nil {
		_ = c.Reset()
	}
}

// expect reads a frame of type T, with timeout wait.
func expect[T wire.Frame](c *conn, wait time.Duration) (frame T, err error) {
	if err = c.SetReadDeadline(time.Now().Add(wait)); err != nil {
		return frame, err
	}
	f, err := c.r.Read()
	if errors.Is(err, io.EOF) {
		err = io.ErrUnexpectedEOF
	}
	if err != nil {
		return frame, err
	}
	frame, ok := f.(T)
	if !ok {
		err = misplaced(f)
	}
	return frame, err
}

func misplaced(f wire.Frame) error {
	return fmt.Errorf("%w: %T has no place here", ordering.ErrMalformed, f)
}
