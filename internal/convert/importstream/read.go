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

// maxRecordBytes is the maximum size of a record. Only records with the signatures of an export get
// close to it.
const maxRecordBytes = 32 << 20

var errTruncated = chat.Errorf(chat.CodeInvalid, "The file was only partly received.").WithHint("Send the file again.")

// Reader parses the input of a node's Import, which is either a stream of this package or a file of package
// archive.
type Reader struct {
	in        *bufio.Reader
	inFile    bool  // the current record's attachment has unread data
	chunkLeft int64 // bytes left in the current chunk of the attachment
}

// NewReader returns a Reader of r.
func NewReader(r io.Reader) *Reader { return &Reader{in: bufio.NewReaderSize(r, chunkBytes)} }

// Lines yields the records, and stops after the first error.
func (r *Reader) Lines(yield func(archive.Line, error) bool) {
	head, err := r.in.Peek(len(magic))
	if err != nil && !errors.Is(err, io.EOF) {
		yield(archive.Line{}, err)
		return
	}
	if string(head) != magic {
		archive.Read(r.in)(yield)
		return
	}
	_, _ = r.in.Discard(len(magic)) // cannot fail after Peek
	for {
		line, err := r.next()
		if errors.Is(err, io.EOF) {
			return
		}
		if !yield(line, err) || err != nil {
			return
		}
	}
}

// File returns the attachment of the most recently yielded record, or nil. It is valid until the next record.
func (r *Reader) File() io.Reader {
	if !r.inFile {
		return nil
	}
	return (*fileReader)(r)
}

// next skips any unread data of the previous attachment, and reads the next record. It returns io.EOF after the last
// record.
func (r *Reader) next() (archive.Line, error) {
	if _, err := io.Copy(io.Discard, (*fileReader)(r)); err != nil {
		return archive.Line{}, err
	}
	object, err := r.line()
	if err != nil {
		return archive.Line{}, err
	}
	if string(object)+"\n" == endLine {
		return archive.Line{}, io.EOF
	}
	line, err := archive.Decode(object)
	if err != nil || charset.CheckJSON(object) != nil {
		return archive.Line{}, errTruncated
	}
	following, err := r.in.Peek(1)
	r.inFile = err == nil && following[0] == '+' // the header of a chunk
	return line, eofAsTruncated(err)
}

// line returns the next line without its newline.
func (r *Reader) line() (line []byte, _ error) {
	for len(line) <= maxRecordBytes {
		part, err := r.in.ReadSlice('\n')
		line = append(line, part...)
		if err == nil {
			return line[:len(line)-1], nil
		}
		if !errors.Is(err, bufio.ErrBufferFull) {
			return nil, eofAsTruncated(err)
		}
	}
	return nil, errTruncated
}

// eofAsTruncated converts EOF to errTruncated. A stream has an explicit end marker, so EOF always means truncation.
func eofAsTruncated(err error) error {
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		return errTruncated
	}
	return err
}

// fileReader is a view of a Reader that reads the current record's attachment.
type fileReader Reader

// Read implements io.Reader.
func (f *fileReader) Read(b []byte) (int, error) {
	if f.inFile && f.chunkLeft == 0 {
		if err := f.beginChunk(); err != nil {
			return 0, err
		}
	}
	if !f.inFile {
		return 0, io.EOF
	}
	n, err := f.in.Read(b[:min(int64(len(b)), f.chunkLeft)])
	f.chunkLeft -= int64(n)
	return n, eofAsTruncated(err)
}

// beginChunk reads the line "+N" that announces a chunk of N bytes. An empty chunk ends the attachment.
func (f *fileReader) beginChunk() error {
	line, err := (*Reader)(f).line()
	if err != nil {
		return err
	}
	digits, isChunk := strings.CutPrefix(string(line), "+")
	size, err := strconv.ParseUint(digits, 10, 31)
	if !isChunk || err != nil {
		return errTruncated
	}
	f.chunkLeft = int64(size)
	f.inFile = size > 0
	return nil
}
