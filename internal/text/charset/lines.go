package charset

import (
	"bufio"
	"bytes"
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
	var (
		line       []byte // the text before the first invalid character
		invalidErr error  // the error for that character
		size       int    // bytes of the whole line so far; an invalid character counts as one
	)
	for {
		chunk, err := l.decoder.next()
		chunk, endsLine := bytes.CutSuffix(chunk, []byte("\n"))
		_, invalid := errors.AsType[*chat.Error](err)
		sourceEnded := err != nil && !invalid
		if l.skipping && !sourceEnded {
			l.skipping = !endsLine
			continue
		}
		size += len(chunk)
		if invalidErr == nil {
			line = append(line, chunk...)
		}
		switch {
		case invalid:
			invalidErr = cmp.Or(invalidErr, err)
			size++
		case errors.Is(err, io.EOF) && size > 0: // the last line has no line ending
			endsLine = true
		case err != nil:
			return string(line), err
		}
		if size > l.maxBytes {
			l.skipping = !endsLine
			return string(line), cmp.Or(invalidErr, bufio.ErrTooLong)
		}
		if endsLine {
			return string(line), invalidErr
		}
	}
}

// Finish reads the pending LF from the source if the last line ended with CR. Call it before leaving the rest
// of the source to another program.
func (l *Lines) Finish() {
	d := l.decoder
	if !d.afterCR {
		return
	}
	for {
		if _, size, _ := d.peek(); size > 0 {
			return
		}
		if !d.fill() {
			return
		}
	}
}
