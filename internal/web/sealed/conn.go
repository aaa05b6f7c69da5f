package sealed

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"github.com/flynn/noise"

	"tertulia/internal/async/wake"
)

// Frame types, stored in the first byte of the plaintext. An empty plaintext is a heartbeat.
const (
	PieceLast = 0 // last piece of a JSON message
	PieceMore = 1 // earlier piece of a JSON message
	PieceFile = 2 // bytes of a file
)

// Sizes, in bytes.
const (
	MaxPiece    = 60_000
	lengthBytes = 2
	tagBytes    = 16
)

var errMalformed = errors.New("sealed: malformed")

// Conn is the node's end of an encrypted channel. Only one goroutine may read, but any may write. Neither
// direction is buffered, so a slow side blocks the other.
type Conn struct {
	Request *http.Request // the request that opened the channel

	ctx     context.Context
	heard   wake.Signal // signals that a frame has arrived since the last receive
	trailer *time.Timer // fires trailerDelay after the last message
	pieces  chan []byte // decrypted frames, excluding heartbeats
	file    []byte      // unread remainder of the last PieceFile frame
	silent  atomic.Int32
	heardAt atomic.Int64 // when the last frame arrived, in Unix nanoseconds
	reading sync.Mutex   // guards the field in, and keeps pieces in order
	in      *noise.CipherState

	writing sync.Mutex // guards the fields below
	out     *noise.CipherState
	w       io.Writer
	control *http.ResponseController
}

func newConn(ctx context.Context, w http.ResponseWriter, r *http.Request) *Conn {
	return &Conn{
		Request: r, ctx: ctx, w: w, control: http.NewResponseController(w),
		pieces: make(chan []byte), heard: wake.New(), trailer: time.NewTimer(trailerDelay),
	}
}

// Heard returns when the page has last sent a frame.
func (c *Conn) Heard() time.Time { return time.Unix(0, c.heardAt.Load()) }

// WatchSilence calls report with true when the page has sent no frame for the duration limit, and with false when
// it sends one again. It returns when ctx ends. Only one goroutine may call it.
func (c *Conn) WatchSilence(ctx context.Context, limit time.Duration, report func(silent bool)) {
	timeout := time.NewTimer(limit)
	defer timeout.Stop()
	for silent := false; ; {
		was := silent
		select {
		case <-ctx.Done():
			return
		case <-timeout.C:
			silent = true
		case <-c.heard:
			silent = false
			timeout.Reset(limit)
		}
		if silent != was {
			report(silent)
		}
	}
}

// beat sends heartbeats until the channel closes or the page times out. Heartbeats of all channels are
// aligned, so that an idle node wakes only once per interval.
//
// An extra heartbeat follows each burst of messages, because some versions of WebKit withhold a chunk of a
// streamed response until the next chunk arrives (WebKit bug 322545).
func (c *Conn) beat() {
	untilBeat := func() time.Duration { return heartbeat - time.Duration(time.Now().UnixNano())%heartbeat }
	next := time.NewTimer(untilBeat())
	defer next.Stop()
	for time.Duration(c.silent.Load())*heartbeat < idleTimeout {
		select {
		case <-c.ctx.Done():
			return
		case <-c.trailer.C:
		case <-next.C:
			c.silent.Add(1)
			next.Reset(untilBeat())
		}
		if c.send(make([]byte, lengthBytes, lengthBytes+tagBytes)) != nil {
			return
		}
	}
}

// receive decrypts the next frame of a request body and passes it to the reader. It returns io.EOF at the end
// of the body.
func (c *Conn) receive(body io.Reader) error {
	var length [lengthBytes]byte
	if _, err := io.ReadFull(body, length[:]); err != nil {
		return err
	}
	frame := make([]byte, binary.BigEndian.Uint16(length[:]))
	if _, err := io.ReadFull(body, frame); err != nil {
		return errMalformed
	}
	c.reading.Lock()
	defer c.reading.Unlock()
	piece, err := c.in.Decrypt(frame[:0], nil, frame)
	if err != nil {
		return err
	}
	c.heard.Wake()
	c.heardAt.Store(time.Now().UnixNano())
	if c.silent.Store(0); len(piece) == 0 {
		return nil
	}
	select {
	case c.pieces <- piece:
		return nil
	case <-c.ctx.Done():
		return c.ctx.Err()
	}
}

func (c *Conn) next(ctx context.Context) ([]byte, error) {
	select {
	case piece := <-c.pieces:
		return piece, nil
	case <-ctx.Done():
		return nil, context.Cause(ctx)
	}
}

// Receive decodes the next JSON message, of at most limit bytes, into v. ctx must be cancelled when the
// channel closes.
func (c *Conn) Receive(ctx context.Context, limit int, v any) error {
	var message []byte
	for {
		piece, err := c.next(ctx)
		if err != nil {
			return err
		}
		if message = append(message, piece[1:]...); piece[0] > PieceMore || len(message) > limit {
			return errMalformed
		}
		if piece[0] == PieceLast {
			return json.Unmarshal(message, v)
		}
	}
}

// Read implements io.Reader for the bytes of a file. It never returns io.EOF: the caller knows the size.
func (c *Conn) Read(b []byte) (int, error) {
	for len(c.file) == 0 {
		piece, err := c.next(c.ctx)
		if err != nil {
			return 0, err
		}
		if piece[0] != PieceFile {
			return 0, errMalformed
		}
		c.file = piece[1:]
	}
	n := copy(b, c.file)
	c.file = c.file[n:]
	return n, nil
}

// Send sends v as a JSON message.
func (c *Conn) Send(v any) error {
	message, err := json.Marshal(v)
	if err != nil {
		return err
	}
	return c.sendPieces(message, PieceMore, PieceLast)
}

// Write implements io.Writer for the bytes of a file.
func (c *Conn) Write(b []byte) (int, error) {
	if err := c.sendPieces(b, PieceFile, PieceFile); err != nil {
		return 0, err
	}
	return len(b), nil
}

func (c *Conn) sendPieces(b []byte, kind, last byte) error {
	c.writing.Lock()
	defer c.writing.Unlock()
	for len(b) > 0 {
		n := min(len(b), MaxPiece)
		if n == len(b) {
			kind = last
		}
		frame := make([]byte, lengthBytes, lengthBytes+1+n+tagBytes)
		if err := c.encryptAndSend(append(append(frame, kind), b[:n]...)); err != nil {
			return err
		}
		b = b[n:]
	}
	c.trailer.Reset(trailerDelay)
	return nil
}

func (c *Conn) send(frame []byte) error {
	c.writing.Lock()
	defer c.writing.Unlock()
	return c.encryptAndSend(frame)
}

// encryptAndSend encrypts the bytes after the length prefix in place and sends the frame. The caller must hold
// c.writing.
func (c *Conn) encryptAndSend(frame []byte) error {
	frame, err := c.out.Encrypt(frame[:lengthBytes], nil, frame[lengthBytes:])
	if err != nil {
		return err
	}
	return c.flush(frame)
}

// flush fills in the length of a frame, and sends it.
func (c *Conn) flush(frame []byte) error {
	binary.BigEndian.PutUint16(frame, uint16(len(frame)-lengthBytes))
	_ = c.control.SetWriteDeadline(time.Now().Add(frameTimeout)) // net/http's ResponseWriter supports deadlines
	if _, err := c.w.Write(frame); err != nil {
		return err
	}
	return c.control.Flush()
}
