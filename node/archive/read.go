package archive

import (
	"bufio"
	"bytes"
	"encoding/json"
	"encoding/json/jsontext"
	"errors"
	"fmt"
	"io"
	"iter"
	"regexp"

	"tertulia/chat"
	"tertulia/internal/text/charset"
)

// Size limits for one JSON object and one string, in bytes. The longest message text, fully escaped, and the
// largest run are far below maxString. An object may contain many runs.
const (
	maxObject = 32 << 20
	maxString = 1 << 20
)

// Line is a record and the object that it was read from.
type Line struct {
	Record
	Object []byte // the record's JSON, compacted
}

// Read yields the records of a file that contains a JSON array or a sequence of JSON objects. The file may be
// UTF-8 or UTF-16, with or without a byte-order mark. The first error ends the iteration and names the line
// number.
func Read(file io.Reader) iter.Seq2[Line, error] {
	return func(yield func(Line, error) bool) {
		r, err := newReader(file)
		for err == nil {
			var line Line
			line, err = r.next()
			if err == nil && !yield(line, nil) {
				return
			}
		}
		if !errors.Is(err, io.EOF) {
			yield(Line{}, err)
		}
	}
}

// Decode parses one JSON object into a Line.
func Decode(object []byte) (Line, error) {
	line := Line{Object: object}
	err := json.Unmarshal(object, &line.Record)
	return line, err
}

type reader struct {
	text    *lineCounter
	objects *jsontext.Decoder
	array   bool
	read    int // number of objects read
}

// wrapped matches the start of a file that wraps all messages in one object, as Telegram's export does.
var wrapped = regexp.MustCompile(`"(messages|chats)"\s*:\s*[\[{]`)

func newReader(file io.Reader) (*reader, error) {
	r := &reader{text: &lineCounter{from: charset.NewReader(file)}}
	buffer := bufio.NewReader(r.text)
	r.objects = jsontext.NewDecoder(buffer, jsontext.AllowDuplicateNames(true), jsontext.AllowInvalidUTF8(true))
	begin, err := buffer.Peek(buffer.Size())
	if errors.Is(err, io.EOF) {
		err = nil
	}
	if err != nil && chat.CodeOf(err) != chat.CodeInvalid { // an encoding error recurs when parsing reaches it
		return nil, fmt.Errorf("archive: read: %w", err)
	}
	begin = bytes.TrimLeft(begin, " \t\r\n")
	r.array = bytes.HasPrefix(begin, []byte("["))
	switch {
	case len(begin) == 0 && err == nil:
		return nil, chat.Errorf(chat.CodeInvalid, "The file is empty.")
	case len(begin) == 0:
		return nil, withFormats(err)
	case !r.array && (begin[0] != '{' || wrapped.Match(begin)):
		return nil, errNoHistory
	}
	if r.array {
		if _, err := r.objects.ReadToken(); err != nil {
			return nil, r.mistake(err)
		}
	}
	return r, nil
}

var errNoHistory = withFormats(chat.Errorf(chat.CodeInvalid, "This is not the history of a room."))

// withFormats gives an error a hint that lists the formats that can be imported.
func withFormats(err error) error {
	told, ok := errors.AsType[*chat.Error](err)
	if !ok {
		return err
	}
	return told.WithHint(
		"Tertulia can import its own json and jsonl exports, the JSON histories of its two predecessors, WhatsApp’s " +
			"text export, Telegram’s result.json and Slack’s export. " +
			"For the last three, use the window or the import command; the API does not support them.")
}

// next returns the next line, or io.EOF when there is none.
func (r *reader) next() (Line, error) {
	r.text.limit = r.objects.InputOffset() + maxObject
	r.line() // discard the offsets of line breaks already passed
	if kind := r.objects.PeekKind(); kind == 0 || kind == ']' {
		return Line{}, r.end()
	}
	object, err := r.objects.ReadValue()
	if err != nil {
		return Line{}, r.mistake(err)
	}
	r.read++
	if charset.CheckJSON(object) != nil {
		return Line{}, r.wrong(
			"contains an incomplete Unicode character", "The text is truncated or damaged. Retype the affected part.")
	}
	var compact bytes.Buffer
	if err := json.Compact(&compact, object); err != nil {
		return Line{}, r.mistake(err)
	}
	line, err := Decode(compact.Bytes())
	bad, ok := errors.AsType[*json.UnmarshalTypeError](err)
	known := line.looksLikeRecord(r.read == 1)
	switch {
	case known && err == nil:
		return line, nil
	case !known && r.read == 1:
		return Line{}, errNoHistory
	case ok && bad.Field != "":
		return Line{}, chat.Errorf(chat.CodeInvalid,
			"Message %d (line %d) has a value of the wrong type (%s) in the field %q.",
			r.read, r.line(), bad.Value, bad.Field)
	}
	return Line{}, r.wrong(
		"is not a valid message", "A message must be a JSON object with type, sender, message, timestamp and msg_id.")
}

// end checks that the file is properly terminated, and returns io.EOF if so.
func (r *reader) end() error {
	if r.array {
		if _, err := r.objects.ReadToken(); err != nil {
			return r.mistake(err)
		}
		r.array = false
		r.objects.PeekKind() // reads up to the next token
		if len(bytes.TrimSpace(r.objects.UnreadBuffer())) > 0 {
			return r.wrong("is followed by unexpected data",
				"The file contains more data after the end of the JSON array.")
		}
	}
	if _, err := r.objects.ReadToken(); !errors.Is(err, io.EOF) { // PeekKind reports no errors
		return r.mistake(err)
	}
	return io.EOF
}

// line returns the line of the file where the last object ends.
func (r *reader) line() int { return r.text.at(r.objects.InputOffset()) }

func (r *reader) wrong(what, hint string) error {
	return chat.Errorf(chat.CodeInvalid, "Message %d (line %d) %s.", r.read, r.line(), what).WithHint("%s", hint)
}

// mistake converts a decoding error into a message for users, with the position in the file.
func (r *reader) mistake(err error) error {
	if limit, ok := errors.AsType[tooLarge](err); ok {
		return chat.Errorf(chat.CodeInvalid, "Message %d (after line %d) is larger than %d MB.",
			r.read+1, r.line(), int(limit>>20)).
			WithHint(
				"The text of a message can be at most %d bytes long. "+
					"Shorten the message in the file.", chat.MaxTextBytes)
	}
	if told, ok := errors.AsType[*chat.Error](err); ok {
		return told
	}
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		return chat.Errorf(chat.CodeInvalid, "The file ends unexpectedly after message %d (line %d).",
			r.read, r.line()).
			WithHint("The file may have been only partly copied. Copy or export it again.")
	}
	if bad, ok := errors.AsType[*jsontext.SyntacticError](err); ok {
		offset := max(bad.ByteOffset, r.objects.InputOffset())
		err := chat.Errorf(chat.CodeInvalid, "Line %d is not valid JSON: %s.", r.text.at(offset), bad.Err)
		if r.read == 0 {
			return withFormats(err)
		}
		return err
	}
	return fmt.Errorf("archive: read: %w", err)
}

// tooLarge is the error for an oversized object or string. Its value is the exceeded limit in bytes.
type tooLarge int

func (tooLarge) Error() string { return "archive: a part of the file is too large" }

// lineCounter is a reader that maps offsets to line numbers and fails on oversized objects or strings.
type lineCounter struct {
	from  io.Reader
	read  int64
	limit int64   // offset beyond which Read fails; 0 for no limit
	ends  []int64 // offsets of the line breaks not yet counted
	line  int     // number of line breaks counted

	quoted  int  // bytes of the string that is being read, with its quote; 0 outside of strings
	escaped bool // the last byte was a backslash that escapes the next
}

func (c *lineCounter) Read(b []byte) (int, error) {
	if c.limit > 0 && c.read > c.limit {
		return 0, tooLarge(maxObject)
	}
	if c.quoted > maxString {
		return 0, tooLarge(maxString)
	}
	n, err := c.from.Read(b)
	for i, sign := range b[:n] {
		switch {
		case sign == '\n':
			c.ends = append(c.ends, c.read+int64(i))
		case sign == '"' && !c.escaped && c.quoted > 0:
			c.quoted = 0
		case sign == '"' || c.quoted > 0:
			c.quoted++
		}
		c.escaped = sign == '\\' && !c.escaped
	}
	c.read += int64(n)
	return n, err
}

// at returns the 1-based line number of offset. Offsets must not decrease between calls.
func (c *lineCounter) at(offset int64) int {
	passed := 0
	for passed < len(c.ends) && c.ends[passed] < offset {
		passed++
	}
	c.line += passed
	c.ends = c.ends[passed:]
	return c.line + 1
}
