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

// conn is a stream of frames. It is broken off when its context ends.
type conn struct {
	*track.Track
	r    *wire.Reader
	w    *wire.Writer
	wait time.Duration // for the peer to take any written bytes
	stop func() bool   // forgets the context

	came func(bytes int, waited time.Duration) // is told of every read, unless it is nil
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
	if c.came != nil {
		c.came(n, time.Since(began))
	}
	return n, err
}

// Write fails if the peer takes nothing of b for too long.
func (c *conn) Write(b []byte) (written int, err error) {
	for {
		n, err := c.WriteBy(b[written:], time.Now().Add(c.wait))
		written += n
		if late, ok := errors.AsType[net.Error](err); n == 0 || !ok || !late.Timeout() {
			return written, err
		}
	}
}

// end closes the stream, or breaks it off after an error.
func (c *conn) end(err error) {
	c.stop()
	if err != nil || c.Close() != nil {
		_ = c.Reset()
	}
}

// expect reads a frame of one type, which has to come in time.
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
