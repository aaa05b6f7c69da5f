// Package charset decodes user-supplied text. It detects UTF-8 and UTF-16, removes byte order marks (BOMs)
// and normalizes line endings.
//
// The output is always UTF-8 without a BOM, with LF line endings. Invalid input is never replaced. It causes
// a [*chat.Error] with [chat.CodeInvalid].
package charset

import (
	"bytes"
	"encoding/binary"
	"errors"
	"io"
	"unicode/utf16"
	"unicode/utf8"

	"tertulia/chat"
)

// bufferBytes is the maximum size of one read from the source.
const bufferBytes = 16 << 10

// NewReader returns a reader that decodes r, which may be UTF-8 or UTF-16 in either byte order, with or
// without a BOM. A BOM at the start of a later line is treated as the start of a concatenated file.
//
// On invalid input, the reader returns all preceding text and then fails permanently. It may read ahead, but
// never blocks for bytes beyond the end of a line.
func NewReader(r io.Reader) io.Reader { return &reader{decoder: newDecoder(r)} }

// NewReaderWithoutNUL is like [NewReader], but drops NUL characters instead of refusing them. It is for
// files that are known to be text, and that their owner cannot be asked to write again.
func NewReaderWithoutNUL(r io.Reader) io.Reader {
	d := newDecoder(r)
	d.dropNUL = true
	return &reader{decoder: d}
}

// Decode decodes b like [NewReader]. On error it returns "".
func Decode(b []byte) (string, error) {
	d := &decoder{raw: b, ended: io.EOF, line: 1, atStart: true}
	text, err := io.ReadAll(&reader{decoder: d})
	if err != nil {
		return "", err
	}
	return string(text), nil
}

type reader struct {
	*decoder
	text []byte // decoded and not yet delivered
	err  error
}

func (r *reader) Read(p []byte) (int, error) {
	if len(r.text) == 0 && r.err == nil && len(p) > 0 {
		r.text, r.err = r.next()
	}
	if len(r.text) == 0 {
		return 0, r.err
	}
	n := copy(p, r.text)
	r.text = r.text[n:]
	return n, nil
}

// decoder converts a source to chunks of UTF-8. It can continue after invalid input.
type decoder struct {
	source io.Reader
	buffer []byte
	raw    []byte // read and not yet decoded
	ended  error  // error or EOF from the source
	piece  []byte // reused buffer for the result of next

	encoding encoding
	line     int  // current line number, starting at 1
	atStart  bool // at the start of a line
	afterCR  bool
	dropNUL  bool
}

func newDecoder(r io.Reader) *decoder {
	return &decoder{source: r, buffer: make([]byte, bufferBytes), line: 1, atStart: true}
}

// fill blocks until it has read more bytes. It returns false if the source has ended.
func (d *decoder) fill() bool {
	for d.ended == nil {
		kept := copy(d.buffer, d.raw)
		var n int
		n, d.ended = d.source.Read(d.buffer[kept:])
		d.raw = d.buffer[:kept+n]
		if n > 0 {
			return true
		}
	}
	return false
}

// next returns the next chunk of text, and any error that directly follows it. A chunk never extends past a
// line ending, and is valid until the next call.
func (d *decoder) next() ([]byte, error) {
	d.piece = d.piece[:0]
	for len(d.piece) < bufferBytes {
		if d.atStart {
			d.begin()
		} else if d.encoding == utf8Text && d.copyASCII() {
			continue
		}
		r, size, err := d.peek()
		if size == 0 && len(d.piece) > 0 {
			break
		}
		if size == 0 && d.fill() {
			continue
		}
		if size == 0 {
			return nil, d.end()
		}
		d.raw = d.raw[size:]
		if r == '\n' && d.afterCR {
			d.afterCR = false
			continue
		}
		if r == 0 && d.dropNUL {
			continue
		}
		d.afterCR, d.atStart = r == '\r', r == '\r' || r == '\n'
		if err != nil {
			return d.piece, err
		}
		if d.atStart {
			d.line++
			return append(d.piece, '\n'), nil
		}
		d.piece = utf8.AppendRune(d.piece, r)
	}
	return d.piece, nil
}

// copyASCII is the fast path for printable ASCII. It reports whether it consumed any bytes.
func (d *decoder) copyASCII() bool {
	n := 0
	for n < min(len(d.raw), bufferBytes) && d.raw[n] >= ' ' && d.raw[n] < utf8.RuneSelf {
		n++
	}
	d.piece, d.raw = append(d.piece, d.raw[:n]...), d.raw[n:]
	return n > 0
}

// begin consumes any BOMs at the start of a line. On the first line, it guesses the encoding if there is no
// BOM.
func (d *decoder) begin() {
	for {
		e, size, undecided := mark(d.raw)
		if undecided && d.fill() {
			continue
		}
		if size == 0 {
			break
		}
		d.encoding, d.raw = e, d.raw[size:]
	}
	if d.encoding == unknown {
		for len(d.raw) < sampleBytes && !bytes.ContainsAny(d.raw, "\r\n") && d.fill() {
		}
		d.encoding = guess(d.raw[:min(len(d.raw), sampleBytes)])
	}
}

// peek returns the next character or a decoding error, and its size in bytes. The size is 0 if more input is
// needed.
func (d *decoder) peek() (r rune, size int, err error) {
	switch d.encoding {
	case utf8Text, unknown:
		if !utf8.FullRune(d.raw) {
			return 0, 0, nil
		}
		r, size = utf8.DecodeRune(d.raw)
		if r == utf8.RuneError && size == 1 {
			return r, size, notUTF8(d.line)
		}
	case utf16LE:
		r, size = peekUTF16(d.raw, binary.LittleEndian)
	case utf16BE:
		r, size = peekUTF16(d.raw, binary.BigEndian)
	case utf32Text:
		d.raw, d.ended = nil, io.EOF
		return 0, 0, nil
	}
	switch {
	case utf16.IsSurrogate(r):
		err = halfCharacter(d.line)
	case r == 0 && size > 0:
		err = chat.Errorf(chat.CodeInvalid, "Line %d has a NUL byte, so it is not text.", d.line).WithHint(saveHint)
	}
	return r, size, err
}

// peekUTF16 decodes the first character of b. An unpaired surrogate is returned as it is.
func peekUTF16(b []byte, order binary.ByteOrder) (r rune, size int) {
	if len(b) < 2 {
		return 0, 0
	}
	r = rune(order.Uint16(b))
	if !isHighSurrogate(r) {
		return r, 2
	}
	if len(b) < 4 {
		return 0, 0
	}
	if pair := utf16.DecodeRune(r, rune(order.Uint16(b[2:]))); pair != utf8.RuneError {
		return pair, 4
	}
	return r, 2
}

func isHighSurrogate(r rune) bool { return r >= 0xd800 && r < 0xdc00 }

// end returns the error to report at the end of the source. If the last character is truncated, that is
// reported before io.EOF.
func (d *decoder) end() error {
	e, rest := d.encoding, len(d.raw)
	d.encoding, d.raw = utf8Text, nil
	switch {
	case e == utf32Text:
		return chat.Errorf(chat.CodeInvalid, "Line %d is UTF-32, which cannot be read.", d.line).WithHint(saveHint)
	case rest == 0 || !errors.Is(d.ended, io.EOF):
		return d.ended
	case e == utf8Text:
		return notUTF8(d.line)
	case rest%2 == 1:
		return chat.Errorf(chat.CodeInvalid, "Line %d is UTF-16 with an odd number of bytes.", d.line).WithHint(damagedHint)
	}
	return halfCharacter(d.line)
}

const (
	saveHint    = "Save or send the text as UTF-8."
	damagedHint = "The text was cut or damaged. Write that place again."
)

func notUTF8(line int) error {
	return chat.Errorf(chat.CodeInvalid, "Line %d is not UTF-8.", line).
		WithHint("It may be in an older encoding, such as Windows-1252 (ANSI). Save or send the text as UTF-8.")
}

func halfCharacter(line int) error {
	return chat.Errorf(chat.CodeInvalid, "Line %d has half of a character (a lone surrogate).", line).WithHint(damagedHint)
}
