package charset

import (
	"bufio"
	"cmp"
	"errors"
	"io"

	"tertulia/chat"
)

// Lines reads a text as [NewReader] does, line by line. A bad line does not end it.
type Lines struct {
	decoder  *decoder
	maxBytes int
	skipping bool // the rest of a line that is too long
}

// NewLines returns the lines of r, each of at most maxBytes as UTF-8.
func NewLines(r io.Reader, maxBytes int) *Lines {
	return &Lines{decoder: newDecoder(r), maxBytes: maxBytes}
}

// Next returns the next line without its end, or io.EOF. With another error it returns the
// beginning of the line. After a [*chat.Error] or [bufio.ErrTooLong], more lines may follow.
func (l *Lines) Next() (string, error) {
	var line []byte
	var bad error
	for size := 0; ; {
		piece, err := l.decoder.next()
		ends := len(piece) > 0 && piece[len(piece)-1] == '\n'
		if ends {
			piece = piece[:len(piece)-1]
		}
		_, invalid := errors.AsType[*chat.Error](err)
		if l.skipping && (err == nil || invalid) {
			l.skipping = !ends
			continue
		}
		if size += len(piece); bad == nil {
			line = append(line, piece...)
		}
		switch {
		case invalid:
			bad, size = cmp.Or(bad, err), size+1
		case errors.Is(err, io.EOF) && size > 0:
			ends = true
		case err != nil:
			return string(line), err
		}
		if size > l.maxBytes {
			l.skipping = !ends
			return string(line), cmp.Or(bad, bufio.ErrTooLong)
		}
		if ends {
			return string(line), bad
		}
	}
}

// Finish waits for the \n that follows if the last line ended with \r. It is for a caller that
// leaves the rest of the source to another program.
func (l *Lines) Finish() {
	for d := l.decoder; d.afterCR; {
		if _, size, _ := d.peek(); size > 0 || !d.fill() {
			return
		}
	}
}
