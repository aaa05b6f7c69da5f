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
// files that are known to be text and that the user cannot regenerate, such as a chat export.
func NewReaderWithoutNUL(r io.Reader) io.Reader {
	d := newDecoder(r)
	d.dropNUL = true
	return &reader{decoder: d}
}

// Decode decodes b like [NewReader]. On error it returns "".
func Decode(b []byte) (string, error) {
	d := &decoder{raw: b, sourceErr: io.EOF, line: 1, atLineStart: true}
	text, err := io.ReadAll(&reader{decoder: d})
	if err != nil {
		return "", err
	}
	return string(text), nil
}

// reader adapts a decoder to io.Reader.
type reader struct {
	*decoder
	text []byte // decoded and not yet delivered
	err  error  // sticky; returned once text is empty
}

func (r *reader) Read(p []byte) (int, error) {
	needsText := len(r.text) == 0 && len(p) > 0
	if needsText && r.err == nil {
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
	source    io.Reader
	buffer    []byte // backs raw
	raw       []byte // read and not yet decoded
	sourceErr error  // error or EOF from the source
	chunk     []byte // reused buffer for the result of next

	encoding    encoding
	line        int  // current line number, starting at 1
	atLineStart bool // no character of the current line has been decoded yet
	afterCR     bool // the previous character was CR, so a following LF belongs to the same line ending
	dropNUL     bool
}

func newDecoder(r io.Reader) *decoder {
	return &decoder{source: r, buffer: make([]byte, bufferBytes), line: 1, atLineStart: true}
}

// fill blocks until it has read more bytes. It returns false if the source has ended.
func (d *decoder) fill() bool {
	for d.sourceErr == nil {
		kept := copy(d.buffer, d.raw)
		var n int
		n, d.sourceErr = d.source.Read(d.buffer[kept:])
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
	d.chunk = d.chunk[:0]
	for len(d.chunk) < bufferBytes {
		if d.atLineStart {
			d.beginLine()
		} else if d.encoding == utf8Text && d.copyASCII() {
			continue
		}
		r, size, err := d.peek()
		if size == 0 { // no whole character is buffered
			if len(d.chunk) > 0 {
				break // return the text instead of blocking
			}
			if !d.fill() {
				return nil, d.endError()
			}
			continue
		}
		d.raw = d.raw[size:]
		if r == '\n' && d.afterCR {
			d.afterCR = false
			continue
		}
		if r == 0 && d.dropNUL {
			continue
		}
		endsLine := r == '\r' || r == '\n'
		d.afterCR = r == '\r'
		d.atLineStart = endsLine
		if err != nil {
			return d.chunk, err
		}
		if endsLine {
			d.line++
			return append(d.chunk, '\n'), nil
		}
		d.chunk = utf8.AppendRune(d.chunk, r)
	}
	return d.chunk, nil
}

// copyASCII is the fast path for printable ASCII. It reports whether it consumed any bytes.
func (d *decoder) copyASCII() bool {
	n := 0
	for _, c := range d.raw[:min(len(d.raw), bufferBytes)] {
		if c < ' ' || c >= utf8.RuneSelf {
			break
		}
		n++
	}
	d.chunk = append(d.chunk, d.raw[:n]...)
	d.raw = d.raw[n:]
	return n > 0
}

// beginLine consumes any BOMs at the start of a line. On the first line, it guesses the encoding if there is no
// BOM.
func (d *decoder) beginLine() {
	for {
		e, size, undecided := detectBOM(d.raw)
		if undecided && d.fill() {
			continue
		}
		if size == 0 {
			break
		}
		d.encoding = e
		d.raw = d.raw[size:]
	}
	if d.encoding == unknown {
		d.encoding = guess(d.readSample())
	}
}

// readSample reads until sampleBytes or a line ending are buffered, or the source ends. It returns at most
// sampleBytes, without consuming them.
func (d *decoder) readSample() []byte {
	for len(d.raw) < sampleBytes && !bytes.ContainsAny(d.raw, "\r\n") {
		if !d.fill() {
			break
		}
	}
	return d.raw[:min(len(d.raw), sampleBytes)]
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
	case utf32Text: // unsupported: stop reading, so that endError reports it
		d.raw = nil
		d.sourceErr = io.EOF
		return 0, 0, nil
	}
	switch {
	case utf16.IsSurrogate(r):
		err = halfCharacter(d.line)
	case r == 0 && size > 0:
		err = chat.Errorf(chat.CodeInvalid,
			"Line %d contains a NUL byte, so it is not valid text.", d.line).WithHint(saveHint)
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

// endError returns the error to report at the end of the source. If the last character is truncated, that is
// reported before io.EOF.
func (d *decoder) endError() error {
	e := d.encoding
	leftover := len(d.raw)

	// Reset the state, so that the next call returns the error of the source.
	d.encoding = utf8Text
	d.raw = nil

	switch {
	case e == utf32Text:
		return chat.Errorf(chat.CodeInvalid,
			"Line %d is encoded as UTF-32, which is not supported.", d.line).WithHint(saveHint)
	case leftover == 0 || !errors.Is(d.sourceErr, io.EOF):
		return d.sourceErr
	case e == utf8Text:
		return notUTF8(d.line)
	case leftover%2 == 1:
		return chat.Errorf(chat.CodeInvalid, "Line %d is invalid UTF-16: it has an odd number of bytes.", d.line).
			WithHint(damagedHint)
	}
	return halfCharacter(d.line)
}

const (
	saveHint    = "Save or send the text as UTF-8."
	damagedHint = "The text is truncated or damaged. Retype the affected part."
)

func notUTF8(line int) error {
	return chat.Errorf(chat.CodeInvalid, "Line %d is not UTF-8.", line).
		WithHint("It may be in an older encoding, such as Windows-1252 (ANSI). Save or send the text as UTF-8.")
}

func halfCharacter(line int) error {
	return chat.Errorf(chat.CodeInvalid, "Line %d contains an incomplete Unicode character (a lone surrogate).", line).
		WithHint(damagedHint)
}
