package p2p

import (
	"bytes"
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

// Limits of requests. Each request uses its own stream. On a slow link, the timeouts grow by [peers.replyLag].
const (
	requestWait = 10 * time.Second // idle timeout in either direction
	pieceWait   = time.Minute      // idle timeout for files, which older versions send in large chunks

	fetchWindow     = 20 * time.Second // time in which fetchLeastBytes or fetchLeastRuns must arrive
	fetchLeastBytes = 16 << 10
	fetchLeastRuns  = 64

	freshAfter = time.Millisecond // a faster read may return old buffered data

	maxFinalsAnswer = 1 << 24 // entries per Finals reply; a longer list needs another request
)

// client sends requests to other nodes.
type client struct {
	*base
	peers   *peers
	slowest time.Duration // fetchWindow, except in tests

	inviters joinSearches
}

// ask opens a stream to a peer and sends a request on it.
func (c *client) ask(ctx context.Context, d ordering.DeviceKey, id protocol.ID, req wire.Frame) (*conn, error) {
	s, err := c.dial(ctx, d, id)
	if err != nil {
		return nil, err
	}
	stream := newConn(ctx, s, frameWait(id)+c.peers.replyLag(s.Conn()))
	if err := errors.Join(stream.w.Send(req), s.CloseWrite()); err != nil {
		stream.end(err)
		return nil, fmt.Errorf("p2p: ask %s by %s: %w", PeerIDOf(d), id, err)
	}
	return stream, nil
}

// frameWait returns the idle timeout for a protocol's streams.
func frameWait(id protocol.ID) time.Duration {
	if id == protocolFile {
		return pieceWait
	}
	return requestWait
}

// exchange sends a request and returns its single reply frame, which must start to arrive within wait.
func exchange[T any, F interface {
	*T
	wire.Frame
}](
	ctx context.Context,
	c *client,
	d ordering.DeviceKey,
	id protocol.ID,
	req wire.Frame,
	wait time.Duration,
) (reply T, err error) {
	s, err := c.ask(ctx, d, id, req)
	if err != nil {
		return reply, err
	}
	wait += c.peers.replyLag(s.Conn())
	c.extendDeadline(d, s, &throughputCheck{window: wait}, wait)
	f, err := expect[F](s, wait)
	s.end(err)
	if err != nil {
		c.refuse(d, err)
		return reply, fmt.Errorf("p2p: ask %s by %s: %w", PeerIDOf(d), id, err)
	}
	return *f, nil
}

// extendDeadline makes each read on s move the read deadline to wait from now, or sooner if the throughput is
// too low. Fresh bytes also count as a sign of life for the session on the same connection.
func (c *client) extendDeadline(d ordering.DeviceKey, s *conn, rate *throughputCheck, wait time.Duration) {
	s.onRead = func(bytes int, waited time.Duration) {
		rate.wait(waited)
		rate.addBytes(bytes)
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

// Devices sends a link or sync request to another device of the same person.
func (c *client) Devices(
	ctx context.Context,
	to ordering.DeviceKey,
	req wire.DevicesRequest,
) (wire.DevicesReply, error) {
	return exchange[wire.DevicesReply](ctx, c, to, protocolDevice, &req, admitWait)
}

// Mail sends a request to a mailbox.
func (c *client) Mail(ctx context.Context, to ordering.DeviceKey, req wire.MailRequest) (wire.MailReply, error) {
	return exchange[wire.MailReply](ctx, c, to, protocolMail, &req, requestWait)
}

// Direct asks a member for a direct conversation.
func (c *client) Direct(ctx context.Context, to ordering.DeviceKey, req wire.DirectRequest) (wire.DirectReply, error) {
	return exchange[wire.DirectReply](ctx, c, to, protocolDirect, &req, requestWait)
}

// stream sends a request and passes each reply frame to take, until take reports the last one. It fails if
// take fails, ctx is done, or the stream is idle or too slow (see [throughputCheck]). If came is not nil, it is called
// with the size of every read.
func (c *client) stream(
	ctx context.Context,
	d ordering.DeviceKey,
	id protocol.ID,
	req wire.Frame,
	came func(bytes int),
	take func(wire.Frame) (last bool, err error),
) (err error) {
	s, err := c.ask(ctx, d, id, req)
	if err != nil {
		return err
	}
	defer func() { s.end(err) }()
	rate := throughputCheck{window: c.slowest + c.peers.replyLag(s.Conn())}
	if id == protocolFile {
		rate.window = pieceWait
		s.r.Reuse = true
	}
	c.extendDeadline(d, s, &rate, s.wait)
	if extend := s.onRead; came != nil {
		s.onRead = func(bytes int, waited time.Duration) {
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
		rate.addFrame(0)
		if rate.left() == 0 {
			return fmt.Errorf("p2p: ask %s by %s: %w", PeerIDOf(d), id, errSlow)
		}
	}
}

var errSlow = errors.New("the peer answers too slowly")

// throughputCheck enforces a minimum throughput on a multi-frame reply. Its time window restarts whenever enough data
// has arrived. Only time spent waiting for the network counts, not time spent in the consumer.
type throughputCheck struct {
	window, waited time.Duration
	runs, bytes    int // since the window began
}

// left returns the time remaining in the window. Zero means that the reply is too slow.
func (p *throughputCheck) left() time.Duration { return max(0, p.window-p.waited) }

func (p *throughputCheck) wait(d time.Duration) { p.waited += d }

// addFrame counts a received frame, and any of its bytes not yet passed to [throughputCheck.addBytes].
func (p *throughputCheck) addFrame(bytes int) {
	p.runs++
	p.addBytes(bytes)
}

func (p *throughputCheck) addBytes(bytes int) {
	p.bytes += bytes
	if p.left() > 0 && (p.runs >= fetchLeastRuns || p.bytes >= fetchLeastBytes) {
		*p = throughputCheck{window: p.window}
	}
}

// Fetch requests runs from a peer and calls each for them as they arrive. They are decoded but not verified.
// more reports whether the peer has further runs.
func (c *client) Fetch(
	ctx context.Context,
	from ordering.DeviceKey,
	req wire.FetchRequest,
	each func(ordering.Run) error,
) (more bool, err error) {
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

// File requests pieces of a file from a member, and calls each for those that the member has. If req.Count is
// 0, each receives the piece hashes instead.
func (c *client) File(
	ctx context.Context,
	from ordering.DeviceKey,
	req wire.FileRequest,
	each func(piece int, data []byte) error,
) error {
	return c.FileWithProgress(ctx, from, req, nil, each)
}

// FileWithProgress is like File, but also calls came, on the same goroutine, with the number of bytes of
// every read.
func (c *client) FileWithProgress(
	ctx context.Context,
	from ordering.DeviceKey,
	req wire.FileRequest,
	came func(bytes int),
	each func(piece int, data []byte) error,
) error {
	return c.FilePieces(ctx, from, req, came, func(piece int, data []byte) error {
		return each(piece, bytes.Clone(data))
	})
}

// FilePieces is like FileWithProgress, but data is valid only until each returns.
func (c *client) FilePieces(
	ctx context.Context,
	from ordering.DeviceKey,
	req wire.FileRequest,
	came func(bytes int),
	each func(piece int, data []byte) error,
) error {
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

// Finals requests a room's final order after an index. It calls each for consecutive parts, with the index of
// the part's first entry. A reply with a gap or more than [maxFinalsAnswer] entries is an error, but the
// parts already delivered remain valid.
func (c *client) Finals(
	ctx context.Context,
	from ordering.DeviceKey,
	req wire.FinalsRequest,
	each func(first uint64, part []ordering.Listed) error,
) error {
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
