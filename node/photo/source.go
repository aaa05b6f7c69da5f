package photo

import (
	"cmp"
	"io"
)

const windowBytes = 64 << 10 // size of the read buffer

// source is a buffered random-access reader. It returns zeros beyond the end of the file and after an error,
// which no format accepts as valid structure.
type source struct {
	file io.ReaderAt
	size int64
	err  error // of the first read that failed

	window []byte // the bytes that were read last
	from   int64  // file offset of window
}

// bytes returns n bytes from the offset at. The caller must bound n and must not modify the result.
func (s *source) bytes(at, n int64) []byte {
	if at < s.from || at+n > s.from+int64(len(s.window)) {
		s.window, s.from = make([]byte, max(n, windowBytes)), at
		if there := min(int64(len(s.window)), s.size-at); there > 0 && s.err == nil {
			if got, err := s.file.ReadAt(s.window[:there], at); int64(got) < there {
				s.err = cmp.Or(err, io.ErrNoProgress)
			}
		}
	}
	return s.window[at-s.from:][:n:n]
}

func (s *source) byte(at int64) byte { return s.bytes(at, 1)[0] }

// begins reports whether a span begins with a text.
func (s *source) begins(part span, text string) bool {
	n := int64(len(text))
	return part.to-part.from >= n && string(s.bytes(part.from, n)) == text
}

// fields reads consecutive big-endian integers from a span.
type fields struct {
	file *source
	span      // the unread part
	bad  bool // a read passed the end, or a value exceeded maxNumber
}

func (s *source) fields(part span) *fields { return &fields{file: s, span: part} }

const maxNumber = 1 << 48 // so that sums of numbers do not overflow

// next reads an integer of size bytes, at most 8. Once a read has failed, it always returns 0.
func (f *fields) next(size int64) int64 {
	f.skip(size)
	if f.bad || size > 8 {
		f.bad = true
		return 0
	}
	var n uint64
	for _, b := range f.file.bytes(f.from-size, size) {
		n = n<<8 | uint64(b)
	}
	f.bad = n > maxNumber
	if f.bad {
		return 0
	}
	return int64(n)
}

// name reads a four-character code.
func (f *fields) name() string {
	f.skip(4)
	if f.bad {
		return ""
	}
	return string(f.file.bytes(f.from-4, 4))
}

func (f *fields) skip(size int64) {
	f.bad = f.bad || size > f.to-f.from
	if !f.bad {
		f.from += size
	}
}

// another returns a second source of the same file.
func (s *source) another() *source { return &source{file: s.file, size: s.size, err: s.err} }

// adopt takes over the error of another source.
func (s *source) adopt(other *source) { s.err = cmp.Or(s.err, other.err) }
