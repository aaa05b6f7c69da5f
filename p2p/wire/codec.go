package wire

import (
	"bufio"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"slices"
	"unicode/utf8"

	"tertulia/ordering"
)

const (
	bufferSize = 32 << 10 // buffer size of a Reader or Writer
	lengthSize = 4
)

// Reader reads frames.
type Reader struct {
	// Reuse makes all frames share one buffer, so that a frame's byte slices are valid only until the next Read.
	Reuse bool

	r      *bufio.Reader
	shared *[]byte // a pointer keeps the type comparable
}

// NewReader returns a reader of the frames in r.
func NewReader(r io.Reader) *Reader {
	return &Reader{r: bufio.NewReaderSize(r, bufferSize), shared: new([]byte)}
}

// Read returns the next frame. The error is io.EOF at a frame boundary, an error of the stream, or an error
// from Decode. After ordering.ErrOversize the stream is unusable; after other Decode errors, reading can
// continue.
func (r *Reader) Read() (Frame, error) {
	var head [lengthSize]byte
	if _, err := io.ReadFull(r.r, head[:]); err != nil {
		return nil, err
	}
	n := binary.BigEndian.Uint32(head[:])
	if n > MaxFrame {
		return nil, fmt.Errorf("wire: read a frame of %d bytes: %w", n, ordering.ErrOversize)
	}
	b := r.buffer(int(n))
	if _, err := io.ReadFull(r.r, b); err != nil {
		if errors.Is(err, io.EOF) {
			err = io.ErrUnexpectedEOF
		}
		return nil, err
	}
	return Decode(b)
}

func (r *Reader) buffer(size int) []byte {
	if !r.Reuse {
		return make([]byte, size)
	}
	*r.shared = slices.Grow((*r.shared)[:0], size)
	return (*r.shared)[:size]
}

// Rest returns a reader for the data after the frames read so far.
func (r *Reader) Rest() io.Reader { return r.r }

// Writer writes frames to a buffer. Call Flush to send them.
type Writer struct {
	w     *bufio.Writer
	piece *[]byte // reused for encoding each FilePiece; a pointer keeps the type comparable
}

// NewWriter returns a writer to w.
func NewWriter(w io.Writer) *Writer {
	return &Writer{w: bufio.NewWriterSize(w, bufferSize), piece: new([]byte)}
}

// Write appends a frame to the buffer. If the frame exceeds a limit, which is a bug in the caller, Write
// writes nothing and returns ordering.ErrOversize.
func (w *Writer) Write(f Frame) error {
	b, err := w.encode(f)
	if err != nil {
		return err
	}
	if _, err := w.w.Write(binary.BigEndian.AppendUint32(w.w.AvailableBuffer(), uint32(len(b)))); err != nil {
		return err
	}
	_, err = w.w.Write(b)
	return err
}

func (w *Writer) encode(f Frame) (b []byte, err error) {
	if _, ok := f.(*FilePiece); !ok {
		return Encode(f)
	}
	*w.piece, err = appendFrame((*w.piece)[:0], f)
	return *w.piece, err
}

// Send writes a frame and flushes.
func (w *Writer) Send(f Frame) error {
	if err := w.Write(f); err != nil {
		return err
	}
	return w.Flush()
}

// Flush sends what was written.
func (w *Writer) Flush() error { return w.w.Flush() }

// Encode returns a frame's bytes, without its length.
func Encode(f Frame) ([]byte, error) { return appendFrame(nil, f) }

// appendFrame encodes a frame into the empty slice b.
func appendFrame(b []byte, f Frame) ([]byte, error) {
	c := coder{out: &ordering.Encoder{B: slices.Grow(b, sizeHint(f))}}
	c.out.U8(kinds[typeOf(f)])
	f.fields(&c)
	c.limit(len(c.out.B), MaxFrame)
	if c.in.Err != nil {
		return nil, fmt.Errorf("wire: encode %T: %w", f, c.in.Err)
	}
	return c.out.B, nil
}

// sizeHint returns about how many bytes a frame takes, to allocate them at once.
func sizeHint(f Frame) int {
	size := 128
	switch f := f.(type) {
	case *FilePiece:
		size += len(f.Data)
	case *FetchRun:
		size += f.Run.Size()
	case *Room:
		if p, ok := f.Msg.(*ordering.Push); ok {
			size += p.Run.Size()
		}
	}
	return size
}

// Decode parses a frame written by Encode. The frame may alias b. Errors wrap ordering.ErrUnknown,
// ErrMalformed or ErrOversize.
func Decode(b []byte) (Frame, error) {
	if len(b) > MaxFrame {
		return nil, fmt.Errorf("wire: read a frame of %d bytes: %w", len(b), ordering.ErrOversize)
	}
	c := coder{in: ordering.Decoder{B: b}}
	k := c.in.U8()
	if c.in.Err != nil {
		return nil, c.in.Err
	}
	if int(k) >= len(frames) || frames[k] == nil {
		return nil, fmt.Errorf("wire: read a frame of kind %d: %w", k, ordering.ErrUnknown)
	}
	f := frames[k]()
	f.fields(&c)
	if c.in.Err != nil {
		return nil, fmt.Errorf("wire: read %T: %w", f, c.in.Err)
	}
	return f, nil
}

// coder encodes fields to out or, if out is nil, decodes them from in, so that a single method describes each
// frame's layout. Encoding never modifies the frame, which may be shared. Limits and validity are checked in
// both directions, and the first error is kept in in.Err.
type coder struct {
	out *ordering.Encoder
	in  ordering.Decoder
}

func (c *coder) limit(n, limit int) {
	if n > limit {
		c.in.Fail(ordering.ErrOversize)
	}
}

// field writes or reads a value.
func field[T any](c *coder, v *T, write func(*ordering.Encoder, T), read func(*ordering.Decoder) T) {
	if c.out != nil {
		write(c.out, *v)
	} else {
		*v = read(&c.in)
	}
}

func (c *coder) flag(v *bool)  { field(c, v, (*ordering.Encoder).Flag, (*ordering.Decoder).Flag) }
func (c *coder) u8(v *uint8)   { field(c, v, (*ordering.Encoder).U8, (*ordering.Decoder).U8) }
func (c *coder) u64(v *uint64) { field(c, v, (*ordering.Encoder).U64, (*ordering.Decoder).U64) }
func (c *coder) origin(v *ordering.Origin) {
	field(c, v, (*ordering.Encoder).Origin, (*ordering.Decoder).Origin)
}
func (c *coder) id(v *ordering.EntryID) {
	field(c, v, (*ordering.Encoder).ID, (*ordering.Decoder).ID)
}
func (c *coder) run(v *ordering.Run) {
	field(c, v, (*ordering.Encoder).Run, (*ordering.Decoder).Run)
}
func (c *coder) vector(v *ordering.Vector) {
	field(c, v, (*ordering.Encoder).Vector, (*ordering.Decoder).Vector)
}

// fixed encodes or decodes a fixed-width value.
func (c *coder) fixed(v []byte) {
	if c.out != nil {
		c.out.Raw(v)
	} else {
		c.in.Fill(v)
	}
}

func (c *coder) bytes(v *[]byte, limit int) {
	c.limit(len(*v), limit)
	field(c, v, (*ordering.Encoder).Bytes, func(d *ordering.Decoder) []byte { return d.Bytes(limit) })
}

func (c *coder) text(v *string, limit int) {
	c.limit(len(*v), limit)
	field(c, v, (*ordering.Encoder).Str, func(d *ordering.Decoder) string { return d.Str(limit) })
	c.in.Check(utf8.ValidString(*v))
}

func (c *coder) name(v *string) {
	c.text(v, ordering.MaxName)
	c.in.Check(*v != "")
}

// time encodes or decodes a Unix time in milliseconds.
func (c *coder) time(v *int64) {
	field(c, v, func(e *ordering.Encoder, t int64) { e.U64(uint64(t)) }, func(d *ordering.Decoder) int64 {
		return int64(d.U64())
	})
}

// count encodes or decodes a 4-byte number that may not exceed limit.
func (c *coder) count(v *int, limit int) {
	field(c, v, func(e *ordering.Encoder, n int) { e.U32(uint32(n)) }, func(d *ordering.Decoder) int {
		return int(d.U32())
	})
	if *v < 0 { // overflow on a 32-bit machine
		c.in.Fail(ordering.ErrOversize)
	}
	c.limit(*v, limit)
}

// list encodes or decodes a list. width is the minimum encoded size of an item, which bounds the allocation
// by the size of the input.
func list[T any](c *coder, v *[]T, limit, width int, item func(*T)) {
	c.limit(len(*v), limit)
	if c.out != nil {
		c.out.U32(uint32(len(*v)))
	} else if n := c.in.Items(limit, width); n > 0 {
		*v = make([]T, n)
	}
	for i := range *v {
		item(&(*v)[i])
	}
}

func (c *coder) keys(v *[]ordering.RoomKey) {
	list(c, v, MaxRoomKeys, ordering.RoomKeySize, func(k *ordering.RoomKey) { c.fixed(k[:]) })
}

// rest encodes or decodes a message that fills the rest of the frame. When decoding, it returns the message.
func rest[T any](c *coder, m T, encode func(T) []byte, decode func([]byte) (T, error)) (read T) {
	if c.out != nil {
		c.out.Raw(encode(m))
		return read
	}
	read, err := decode(c.in.Raw(len(c.in.B)))
	c.in.Fail(err)
	return read
}

// pad appends zeros, which readers ignore, until the frame has size bytes.
func (c *coder) pad(size int) {
	for c.out != nil && len(c.out.B) < size {
		c.out.U8(0)
	}
}
