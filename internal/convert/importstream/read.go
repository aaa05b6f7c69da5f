package importstream

import (
	"bufio"
	"errors"
	"io"
	"strconv"
	"strings"

	"tertulia/chat"
	"tertulia/internal/text/charset"
	"tertulia/node/archive"
)

// maxRecord is the maximum size of a record, in bytes. Only records with the signatures of an export get
// close to it.
const maxRecord = 32 << 20

var errBroken = chat.Errorf(chat.CodeInvalid, "The file broke off before its end.").WithHint("Send it again.")

// Reader parses the input of a node's Import, which is either a stream of this package or a file of package
// archive.
type Reader struct {
	in     *bufio.Reader
	inFile bool  // the current record's attachment has unread data
	rest   int64 // bytes left in the current chunk of the attachment
}

// NewReader returns a Reader of r.
func NewReader(r io.Reader) *Reader { return &Reader{in: bufio.NewReaderSize(r, partBytes)} }

// Lines yields the records, and stops after the first error.
func (r *Reader) Lines(yield func(archive.Line, error) bool) {
	begin, err := r.in.Peek(len(magic))
	if err != nil && !errors.Is(err, io.EOF) {
		yield(archive.Line{}, err)
		return
	}
	if string(begin) != magic {
		archive.Read(r.in)(yield)
		return
	}
	_, _ = r.in.Discard(len(magic)) // cannot fail after Peek
	for {
		line, err := r.next()
		if errors.Is(err, io.EOF) || !yield(line, err) || err != nil {
			return
		}
	}
}

// File returns the attachment of the most recently yielded record, or nil. It is valid until the next record.
func (r *Reader) File() io.Reader {
	if !r.inFile {
		return nil
	}
	return (*parts)(r)
}

// next returns io.EOF after the last record.
func (r *Reader) next() (archive.Line, error) {
	if _, err := io.Copy(io.Discard, (*parts)(r)); err != nil {
		return archive.Line{}, err
	}
	object, err := r.line()
	if err != nil {
		return archive.Line{}, err
	}
	if string(object)+"\n" == end {
		return archive.Line{}, io.EOF
	}
	line, err := archive.Decode(object)
	if err != nil || charset.CheckJSON(object) != nil {
		return archive.Line{}, errBroken
	}
	sign, err := r.in.Peek(1)
	r.inFile = err == nil && sign[0] == '+'
	return line, early(err)
}

// line returns the next line without its newline.
func (r *Reader) line() (line []byte, _ error) {
	for len(line) <= maxRecord {
		part, err := r.in.ReadSlice('\n')
		line = append(line, part...)
		if err == nil {
			return line[:len(line)-1], nil
		}
		if !errors.Is(err, bufio.ErrBufferFull) {
			return nil, early(err)
		}
	}
	return nil, errBroken
}

// early converts EOF to errBroken. A stream has an explicit end marker, so EOF always means truncation.
func early(err error) error {
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		return errBroken
	}
	return err
}

// parts reads the chunks of the current record's attachment.
type parts Reader

// Read implements io.Reader.
func (p *parts) Read(b []byte) (int, error) {
	if p.inFile && p.rest == 0 {
		line, err := (*Reader)(p).line()
		if err != nil {
			return 0, err
		}
		digits, isPart := strings.CutPrefix(string(line), "+")
		size, err := strconv.ParseUint(digits, 10, 31)
		if !isPart || err != nil {
			return 0, errBroken
		}
		p.rest, p.inFile = int64(size), size > 0
	}
	if !p.inFile {
		return 0, io.EOF
	}
	n, err := p.in.Read(b[:min(int64(len(b)), p.rest)])
	p.rest -= int64(n)
	return n, early(err)
}
