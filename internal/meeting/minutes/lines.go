package minutes

import (
	"bufio"
	"bytes"
	"errors"
	"io"
)

// Limits that only a damaged page exceeds.
const (
	maxLine  = 16 << 20 // bytes; the longest line names all who were present
	maxLines = 1 << 20
)

const pageEnds = "</body></html>"

// readLines returns the lines of a page without their trailing white space, and without a byte order mark or blank
// lines at the end. It stops at the first other line after the end of the page, so appended data takes no memory.
func readLines(page io.Reader) (lines []string, err error) {
	limited := &io.LimitedReader{R: page, N: MaxPage + 1}
	in := bufio.NewScanner(limited)
	in.Buffer(nil, maxLine)
	in.Split(splitLines)
	for n, ended := 1, false; in.Scan(); n++ {
		line := bytes.TrimRight(in.Bytes(), " \t")
		if n == 1 {
			line = bytes.TrimPrefix(line, []byte("\uFEFF"))
		}
		switch {
		case n == 1 && (bytes.HasPrefix(line, []byte("\xff\xfe")) || bytes.HasPrefix(line, []byte("\xfe\xff"))):
			return nil, &Fault{Line: 1, Reason: "The file was saved as UTF-16, but minutes must be UTF-8."}
		case n > maxLines:
			return nil, &Fault{Line: n, Reason: "The file has too many lines to be valid minutes."}
		case ended && len(line) == 0:
		case ended:
			return append(lines, string(line)), nil
		default:
			lines, ended = append(lines, string(line)), string(line) == pageEnds
		}
	}
	switch {
	case errors.Is(in.Err(), bufio.ErrTooLong):
		return nil, &Fault{Line: len(lines) + 1, Reason: "The line is too long to be part of valid minutes."}
	case limited.N == 0:
		return nil, &Fault{Line: len(lines), Reason: "The file is too large to be valid minutes."}
	}
	return lines, in.Err()
}

// splitLines is a bufio.SplitFunc for lines that end in LF, CR, CR LF, or the CR CR LF that a double conversion leaves.
func splitLines(data []byte, atEOF bool) (advance int, line []byte, err error) {
	i := bytes.IndexAny(data, "\r\n")
	switch {
	case !atEOF && (i < 0 || len(data)-i < len("\r\r\n")), len(data) == 0:
		return 0, nil, nil
	case i < 0:
		return len(data), data, nil
	}
	for _, end := range []string{"\r\r\n", "\r\n"} {
		if bytes.HasPrefix(data[i:], []byte(end)) {
			return i + len(end), data[:i], nil
		}
	}
	return i + 1, data[:i], nil
}
