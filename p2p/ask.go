package p2p

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/libp2p/go-libp2p/core/protocol"

	"tertulia/election"
	"tertulia/ordering"
	"tertulia/p2p/wire"
)

// Limits of requests. Each has a stream of its own.
const (
	requestWait = 10 * time.Second // for the next bytes, in either direction
	pieceWait   = time.Minute      // the same for a file: older programs send its pieces in large parts

	fetchWindow     = 20 * time.Second // of waiting; in it come fetchLeastBytes or fetchLeastRuns
	fetchLeastBytes = 16 << 10
	fetchLeastRuns  = 64

	freshAfter = time.Millisecond // a read that waited less may have got bytes that came long ago

	maxFinalsAnswer = 1 << 24 // places in all pages of an answer; a longer order takes another request
)

// client asks other nodes.
type client struct {
	*base
	peers   *peers
	slowest time.Duration // fetchWindow, except in tests
}

// ask opens a stream to a peer and sends a request on it.
func (c *client) ask(ctx context.Context, d ordering.DeviceKey, id protocol.ID, req wire.Frame) (*conn, error) {
	s, err := c.dial(ctx, d, id)
	if err != nil {
		return nil, err
	}
	stream := newConn(ctx, s, frameWait(id))
	if err := errors.Join(stream.w.Send(req), s.CloseWrite()); err != nil {
		stream.end(err)
		return nil, fmt.Errorf("p2p: ask %s by %s: %w", PeerIDOf(d), id, err)
	}
	return stream, nil
}

// frameWait says how long a stream of a protocol may stand still.
func frameWait(id protocol.ID) time.Duration {
	if id == protocolFile {
		return pieceWait
	}
	return requestWait
}

// exchange asks for one thing and returns the one frame that answers. Its first bytes come within wait.
func exchange[T any, F interface {
	*T
	wire.Frame
}](ctx context.Context, c *client, d ordering.DeviceKey, id protocol.ID, req wire.Frame, wait time.Duration) (reply T, err error) {
	s, err := c.ask(ctx, d, id, req)
	if err != nil {
		return reply, err
	}
	c.extendDeadline(d, s, &pace{window: wait}, wait)
	f, err := expect[F](s, wait)
	s.end(err)
	if err != nil {
		c.refuse(d, err)
		return reply, fmt.Errorf("p2p: ask %s by %s: %w", PeerIDOf(d), id, err)
	}
	return *f, nil
}

// extendDeadline has the deadline of an answer move on while its bytes come: to wait after the last ones, unless
// the pace is too slow before that. They are a sign of life for the session on the same connection.
func (c *client) extendDeadline(d ordering.DeviceKey, s *conn, rate *pace, wait time.Duration) {
	s.came = func(bytes int, waited time.Duration) {
		rate.wait(waited)
		rate.moved(bytes)
		_ = s.SetReadDeadline(time.Now().Add(min(wait, rate.left()))) // if the stream is broken, the next read fails
		if bytes == 0 || waited < freshAfter {
			return
		}
		if session := c.peers.session(d); session != nil && session.Conn() == s.Conn() {
			session.note((*election.Detector).Alive)
		}
	}
}

// Keys asks a member for room keys.
func (c *client) Keys(ctx context.Context, from ordering.DeviceKey, req wire.KeysRequest) (wire.KeysReply, error) {
	return exchange[wire.KeysReply](ctx, c, from, protocolKeys, &req, requestWait)
}

// Devices tells another device of the same person what this one knows.
func (c *client) Devices(ctx context.Context, to ordering.DeviceKey, req wire.DevicesRequest) (wire.DevicesReply, error) {
	return exchange[wire.DevicesReply](ctx, c, to, protocolDevice, &req, admitWait)
}

// Mail asks something of a mailbox.
func (c *client) Mail(ctx context.Context, to ordering.DeviceKey, req wire.MailRequest) (wire.MailReply, error) {
	return exchange[wire.MailReply](ctx, c, to, protocolMail, &req, requestWait)
}

// Direct asks a member for a direct conversation.
func (c *client) Direct(ctx context.Context, to ordering.DeviceKey, req wire.DirectRequest) (wire.DirectReply, error) {
	return exchange[wire.DirectReply](ctx, c, to, protocolDirect, &req, requestWait)
}

// stream asks for many frames and hands each to take, until that says that it was the last.
// It fails when take does, when ctx ends, when the stream stands still, and when fetchWindow
// of waiting brings too little. came, unless it is nil, is told of the bytes of every read.
func (c *client) stream(ctx context.Context, d ordering.DeviceKey, id protocol.ID, req wire.Frame, came func(bytes int), take func(wire.Frame) (last bool, err error)) (err error) {
	s, err := c.ask(ctx, d, id, req)
	if err != nil {
		return err
	}
	defer func() { s.end(err) }()
	rate := pace{window: c.slowest}
	if id == protocolFile {
		rate.window = pieceWait
	}
	c.extendDeadline(d, s, &rate, s.wait)
	if extend := s.came; came != nil {
		s.came = func(bytes int, waited time.Duration) {
			extend(bytes, waited)
			came(bytes)
		}
	}
	for {
		f, err := expect[wire.Frame](s, min(s.wait, rate.left()))
		if err != nil {
			c.refuse(d, err)
			if rate.left() == 0 {
				err = errors.Join(errSlow, err)
			}
			return fmt.Errorf("p2p: ask %s by %s: %w", PeerIDOf(d), id, cmp.Or(ctx.Err(), err))
		}
		last, err := take(f)
		if err != nil || last {
			return err
		}
		if rate.came(0); rate.left() == 0 {
			return fmt.Errorf("p2p: ask %s by %s: %w", PeerIDOf(d), id, errSlow)
		}
	}
}

var errSlow = errors.New("the peer answers too slowly")

// pace judges whether an answer of many frames comes fast enough. A window of waiting begins
// anew whenever enough has come. The time that the consumer takes does not count.
type pace struct {
	window, waited time.Duration
	runs, bytes    int // since the window began
}

// left returns how much waiting is left. With 0, the answer is too slow.
func (p *pace) left() time.Duration { return max(0, p.window-p.waited) }

func (p *pace) wait(d time.Duration) { p.waited += d }

// came counts a frame, and those of its bytes that moved has not counted.
func (p *pace) came(bytes int) {
	p.runs++
	p.moved(bytes)
}

func (p *pace) moved(bytes int) {
	p.bytes += bytes
	if p.left() > 0 && (p.runs >= fetchLeastRuns || p.bytes >= fetchLeastBytes) {
		*p = pace{window: p.window}
	}
}

// Fetch asks a peer for runs and hands each over in the order they come. They are decoded,
// not verified. more says that the peer has more than was asked for.
func (c *client) Fetch(ctx context.Context, from ordering.DeviceKey, req wire.FetchRequest, each func(ordering.Run) error) (more bool, err error) {
	err = c.stream(ctx, from, protocolFetch, &req, nil, func(f wire.Frame) (last bool, err error) {
		switch f := f.(type) {
		case *wire.FetchRun:
			return false, each(f.Run)
		case *wire.FetchEnd:
			more = f.More
			return true, nil
		}
		err = misplaced(f)
		c.refuse(from, err)
		return false, err
	})
	return more, err
}

// File asks a member for pieces of a file, and hands over those that it has; or, if req.Count is 0, their hashes.
func (c *client) File(ctx context.Context, from ordering.DeviceKey, req wire.FileRequest, each func(piece int, data []byte) error) error {
	return c.FileWithProgress(ctx, from, req, nil, each)
}

// FileWithProgress is File. It also tells came of the bytes of the answer as they arrive, on the same goroutine.
func (c *client) FileWithProgress(ctx context.Context, from ordering.DeviceKey, req wire.FileRequest, came func(bytes int), each func(piece int, data []byte) error) error {
	return c.stream(ctx, from, protocolFile, &req, came, func(f wire.Frame) (last bool, err error) {
		switch f := f.(type) {
		case *wire.FileHashes:
			return false, each(0, f.Hashes)
		case *wire.FilePiece:
			return false, each(f.Index, f.Data)
		case *wire.FetchEnd:
			return true, nil
		}
		err = misplaced(f)
		c.refuse(from, err)
		return false, err
	})
}

// Finals asks a peer for a room's final order after an index. It hands over each part with
// the index of its first entry, in order and without a gap. An answer with a gap, or of more
// than maxFinalsAnswer, is an error; the parts before it are good.
func (c *client) Finals(ctx context.Context, from ordering.DeviceKey, req wire.FinalsRequest, each func(first uint64, part []ordering.Listed) error) error {
	next := req.After + 1
	return c.stream(ctx, from, protocolFinals, &req, nil, func(f wire.Frame) (last bool, err error) {
		page, ok := f.(*wire.FinalsPage)
		if !ok || page.First != next {
			err = misplaced(f)
			c.refuse(from, err)
			return false, err
		}
		next += uint64(len(page.List))
		if next-req.After-1 > maxFinalsAnswer {
			return false, fmt.Errorf("p2p: %s sends more than %d places", PeerIDOf(from), maxFinalsAnswer)
		}
		if len(page.List) > 0 {
			err = each(page.First, page.List)
		}
		return !page.More, err
	})
}
