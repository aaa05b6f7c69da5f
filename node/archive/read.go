package archive

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"iter"
	"unicode/utf8"

	"golang.org/x/text/encoding/unicode"

	"tertulia/chat"
)

// maxObject limits an object of a file, in bytes.
const maxObject = 32 << 20

// Line is a record and the object that it was read from.
type Line struct {
	Record
	Object []byte // without spaces around its fields
}

// Read yields the lines of a file: of an array, or one after the other. The file may be in UTF-8
// or UTF-16, with a byte-order mark or without. An error says in which line of the file the
// mistake is, and ends the reading.
func Read(file io.Reader) iter.Seq2[Line, error] {
	return func(yield func(Line, error) bool) {
		r, err := newReader(file)
		for err == nil {
			var line Line
			if line, err = r.next(); err == nil && !yield(line, nil) {
				return
			}
		}
		if !errors.Is(err, io.EOF) {
			yield(Line{}, err)
		}
	}
}

// Decode returns the line of an object.
func Decode(object []byte) (Line, error) {
	line := Line{Object: object}
	err := json.Unmarshal(object, &line.Record)
	return line, err
}

type reader struct {
	text    *lineCounter
	objects *json.Decoder
	array   bool
	read    int // objects
}

func newReader(file io.Reader) (*reader, error) {
	text, err := asUTF8(bufio.NewReader(file))
	if err != nil {
		return nil, fmt.Errorf("archive: read: %w", err)
	}
	r := &reader{text: &lineCounter{from: text}}
	buffer := bufio.NewReader(r.text)
	r.objects = json.NewDecoder(buffer)
	begin, err := buffer.Peek(buffer.Size())
	if err != nil && !errors.Is(err, io.EOF) {
		return nil, fmt.Errorf("archive: read: %w", err)
	}
	begin = bytes.TrimLeft(begin, " \t\r\n")
	r.array = bytes.HasPrefix(begin, []byte("["))
	switch {
	case len(begin) == 0:
		return nil, chat.Errorf(chat.CodeInvalid, "The file is empty.")
	case !r.array && begin[0] != '{':
		return nil, chat.Errorf(chat.CodeInvalid, "This is not the history of a room.").
			WithHint("It is a file that `tertulia export` made, or the JSON history of an earlier program.")
	}
	if r.array {
		if _, err := r.objects.Token(); err != nil {
			return nil, r.mistake(err)
		}
	}
	return r, nil
}

// asUTF8 returns what a file says as UTF-8, without its byte-order mark.
func asUTF8(file *bufio.Reader) (io.Reader, error) {
	begin, err := file.Peek(3)
	if err != nil && !errors.Is(err, io.EOF) {
		return nil, err
	}
	switch {
	case bytes.Equal(begin, []byte("\xef\xbb\xbf")):
		_, err = file.Discard(len(begin))
		return file, err
	case bytes.HasPrefix(begin, []byte("\xff\xfe")), bytes.HasPrefix(begin, []byte("\xfe\xff")):
		return unicode.UTF16(unicode.LittleEndian, unicode.ExpectBOM).NewDecoder().Reader(file), nil
	case len(begin) > 1 && begin[1] == 0: // a bracket as UTF-16
		return unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM).NewDecoder().Reader(file), nil
	case len(begin) > 1 && begin[0] == 0:
		return unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM).NewDecoder().Reader(file), nil
	}
	return file, nil
}

// next returns the next line, or io.EOF when there is none.
func (r *reader) next() (Line, error) {
	r.text.limit = r.objects.InputOffset() + maxObject
	if !r.objects.More() {
		return Line{}, r.end()
	}
	var object json.RawMessage
	if err := r.objects.Decode(&object); err != nil {
		return Line{}, r.mistake(err)
	}
	r.read++
	if !utf8.Valid(object) {
		return Line{}, r.wrong("has characters that are not UTF-8", "Save the file as UTF-8.")
	}
	var compact bytes.Buffer
	err := json.Compact(&compact, object)
	if err != nil {
		return Line{}, r.mistake(err)
	}
	line, err := Decode(compact.Bytes())
	if err != nil {
		if bad, ok := errors.AsType[*json.UnmarshalTypeError](err); ok && bad.Field != "" {
			return Line{}, chat.Errorf(chat.CodeInvalid, "Message %d (line %d) has a %s as its %q.", r.read, r.line(), bad.Value, bad.Field)
		}
		return Line{}, r.wrong("is not a message", "A message is a JSON object with type, sender, message, timestamp and msg_id.")
	}
	return line, nil
}

// end checks that nothing is missing at the end of the file.
func (r *reader) end() error {
	if r.array {
		if _, err := r.objects.Token(); err != nil {
			return r.mistake(err)
		}
		r.array = false
		if r.objects.More() {
			return r.wrong("is not the last thing in the file", "The file goes on after the end of its array.")
		}
	}
	return io.EOF
}

// line returns the line of the file where the last object ends.
func (r *reader) line() int { return r.text.at(r.objects.InputOffset()) }

func (r *reader) wrong(what, hint string) error {
	return chat.Errorf(chat.CodeInvalid, "Message %d (line %d) %s.", r.read, r.line(), what).WithHint("%s", hint)
}

// mistake says where the file cannot be read.
func (r *reader) mistake(err error) error {
	if errors.Is(err, errObject) {
		return chat.Errorf(chat.CodeInvalid, "Message %d (after line %d) has more than %d MB.", r.read+1, r.line(), maxObject>>20)
	}
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		return chat.Errorf(chat.CodeInvalid, "The file ends in the middle, after message %d (line %d).", r.read, r.line()).
			WithHint("It was not copied whole. Copy or export it again.")
	}
	if bad, ok := errors.AsType[*json.SyntaxError](err); ok {
		return chat.Errorf(chat.CodeInvalid, "Line %d is not JSON: %s.", r.text.at(max(bad.Offset, r.objects.InputOffset())), bad)
	}
	return fmt.Errorf("archive: read: %w", err)
}

var errObject = errors.New("archive: an object is too large")

// lineCounter finds the line of an offset, and ends a file whose objects are too large.
type lineCounter struct {
	from  io.Reader
	read  int64
	limit int64   // 0: none yet
	ends  []int64 // offsets of line breaks that were read and not passed
	line  int     // of those that were passed
}

func (c *lineCounter) Read(b []byte) (int, error) {
	if c.limit > 0 && c.read > c.limit {
		return 0, errObject
	}
	n, err := c.from.Read(b)
	for i, sign := range b[:n] {
		if sign == '\n' {
			c.ends = append(c.ends, c.read+int64(i))
		}
	}
	c.read += int64(n)
	return n, err
}

// at returns the line of an offset, from 1. The offsets asked for ascend.
func (c *lineCounter) at(offset int64) int {
	passed := 0
	for passed < len(c.ends) && c.ends[passed] < offset {
		passed++
	}
	c.line += passed
	c.ends = c.ends[passed:]
	return c.line + 1
}
