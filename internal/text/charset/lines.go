package charset

import (
	"bufio"
	"cmp"
	"errors"
	"io"

	"tertulia/chat"
)

// Lines decodes text like [NewReader], one line at a time. It can continue after an invalid line.
type Lines struct {
	decoder  *decoder
	maxBytes int
	skipping bool // discarding the rest of an overlong line
}

// NewLines returns a line reader for r. maxBytes limits the length of a decoded line.
func NewLines(r io.Reader, maxBytes int) *Lines {
	return &Lines{decoder: newDecoder(r), maxBytes: maxBytes}
}

// Next returns the next line without its line ending, or io.EOF. On any other error it returns the start of
// the line. Reading can continue after a [*chat.Error] or [bufio.ErrTooLong].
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
		size += len(piece)
		if bad == nil {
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

// Finish reads the pending LF from the source if the last line ended with CR. Call it before leaving the rest
// of the source to another program.
func (l *Lines) Finish() {
	for d := l.decoder; d.afterCR; {
		if _, size, _ := d.peek(); size > 0 || !d.fill() {
			return
		}
	}
}
