package sealed

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"io"
	"net"
	"net/http"
	"slices"
	"sync"
	"time"

	"github.com/flynn/noise"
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
	end     context.CancelFunc
	pieces  chan []byte // decrypted frames, excluding heartbeats
	file    []byte      // unread remainder of the last PieceFile frame
	silence silence
	reading sync.Mutex // guards the field in, and keeps pieces in order
	in      *noise.CipherState

	writing    sync.Mutex // guards the fields below
	out        *noise.CipherState
	w          io.Writer // nil once the response has ended
	control    *http.ResponseController
	beats      *time.Timer   // sends the next heartbeat; nil before start
	interval   time.Duration // between heartbeats
	deadline   time.Time     // the current write deadline
	noTrailers bool
}

func newConn(w http.ResponseWriter, r *http.Request) *Conn {
	c := &Conn{Request: r, w: w, control: http.NewResponseController(w), pieces: make(chan []byte), interval: Heartbeat}
	c.ctx, c.end = context.WithCancel(r.Context())
	return c
}

// start sends the reply to the handshake, and begins the heartbeats and the timeout for a silent page.
func (c *Conn) start(reply []byte) error {
	c.writing.Lock()
	defer c.writing.Unlock()
	c.beats = time.AfterFunc(c.untilBeat(), c.beat)
	c.silence.start(c.end)
	return c.flush(append(make([]byte, lengthBytes), reply...))
}

// close ends the channel. It returns once nothing more is written to the response.
func (c *Conn) close() {
	c.end()
	c.silence.stop()
	c.writing.Lock()
	defer c.writing.Unlock()
	c.beats.Stop()
	c.w = nil
}

// SetHeartbeat changes the interval of the heartbeats, which is [Heartbeat] at first. The caller must have told the page.
func (c *Conn) SetHeartbeat(interval time.Duration) {
	c.silence.expect(interval)
	c.writing.Lock()
	defer c.writing.Unlock()
	c.interval = interval
}

// OmitTrailers turns off the extra heartbeat that follows each burst of messages. Only WebKit needs that, because
// some of its versions withhold a chunk of a streamed response until the next chunk arrives (WebKit bug 322545).
func (c *Conn) OmitTrailers() {
	c.writing.Lock()
	defer c.writing.Unlock()
	c.noTrailers = true
}

// untilBeat returns the time until the next heartbeat. Heartbeats of all channels are aligned, so that an idle node
// wakes only once per interval.
func (c *Conn) untilBeat() time.Duration {
	left := c.interval - time.Duration(time.Now().UnixNano())%c.interval
	if c.interval > Heartbeat && left < c.interval/3 { // skipped, so that frequent messages replace most slow heartbeats
		return left + c.interval
	}
	return left
}

// beat sends a heartbeat and schedules the next.
func (c *Conn) beat() {
	c.writing.Lock()
	defer c.writing.Unlock()
	if c.encryptAndSend(make([]byte, lengthBytes, lengthBytes+tagBytes)) != nil {
		c.end()
		return
	}
	c.beats.Reset(c.untilBeat())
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
	c.silence.end()
	if len(piece) == 0 {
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
		message = append(message, piece[1:]...)
		if piece[0] > PieceMore || len(message) > limit {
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
	return c.SendJSON(message)
}

// SendJSON sends a message that is already encoded.
func (c *Conn) SendJSON(message []byte) error { return c.sendPieces(message, PieceMore, PieceLast) }

// Write implements io.Writer for the bytes of a file.
func (c *Conn) Write(b []byte) (int, error) {
	if err := c.sendPieces(b, PieceFile, PieceFile); err != nil {
		return 0, err
	}
	return len(b), nil
}

// frames holds the buffers in which frames are encrypted.
var frames = sync.Pool{New: func() any { return new([]byte) }}

func (c *Conn) sendPieces(b []byte, kind, last byte) error {
	frame := frames.Get().(*[]byte)
	defer frames.Put(frame)
	c.writing.Lock()
	defer c.writing.Unlock()
	for len(b) > 0 {
		n := min(len(b), MaxPiece)
		if n == len(b) {
			kind = last
		}
		*frame = slices.Grow((*frame)[:0], lengthBytes+1+n+tagBytes)
		if err := c.encryptAndSend(append(append((*frame)[:lengthBytes], kind), b[:n]...)); err != nil {
			return err
		}
		b = b[n:]
	}
	if c.noTrailers {
		c.beats.Reset(c.untilBeat())
	} else {
		c.beats.Reset(trailerDelay)
	}
	return nil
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
	if c.w == nil {
		return net.ErrClosed
	}
	binary.BigEndian.PutUint16(frame, uint16(len(frame)-lengthBytes))
	if time.Until(c.deadline) < frameTimeout { // setting the deadline for every frame is too slow with thousands of pages
		c.deadline = time.Now().Add(frameTimeout + frameTimeout/3)
		_ = c.control.SetWriteDeadline(c.deadline) // net/http's ResponseWriter supports deadlines
	}
	if _, err := c.w.Write(frame); err != nil {
		return err
	}
	return c.control.Flush()
}
