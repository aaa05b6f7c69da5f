package chatexport

import (
	"bytes"
	"encoding/json"
	"encoding/json/jsontext"
	"errors"
	"io"
	"strings"

	"golang.org/x/text/transform"

	"tertulia/chat"
	"tertulia/internal/text/charset"
)

// maxDepth limits the nesting depth of skipped values.
const maxDepth = 1000

// jsonReader streams a JSON file of any size. It keeps only one value in memory, of at most maxRowBytes.
type jsonReader struct {
	name    string
	decoder *jsontext.Decoder
	text    io.Reader
	failure error          // sticky error from reading text
	read    int64          // bytes passed to the decoder
	limit   int64          // value of read beyond which the current value is too large
	lines   int            // newlines passed to the decoder
	raw     jsontext.Value // the value most recently passed to decode
}

var errValueTooLarge = errors.New("chatexport: a value is too large")

// readJSON opens a file and calls read to consume its top-level value. Trailing data is an error.
func (s *source) readJSON(name string, read func(*jsonReader) error) error {
	f, err := s.Open(name)
	if err != nil {
		return err
	}
	defer f.Close()
	text := transform.NewReader(charset.NewReader(f), hexEscapes{})
	j := &jsonReader{name: name, text: text}
	j.decoder = jsontext.NewDecoder(j, jsontext.AllowDuplicateNames(true), jsontext.AllowInvalidUTF8(true))
	if err := read(j); err != nil {
		return err
	}
	j.peek() // reads up to the next token
	if len(bytes.TrimSpace(j.decoder.UnreadBuffer())) > 0 {
		return j.notJSON(j.nextLine())
	}
	if !errors.Is(j.failure, io.EOF) {
		return j.explain(j.failure)
	}
	return nil
}

// Read implements io.Reader for the decoder. It counts the lines, and limits the size of a value.
func (j *jsonReader) Read(b []byte) (n int, err error) {
	if j.read > j.limit && j.failure == nil {
		j.failure = errValueTooLarge
	}
	b = b[:min(len(b), maxRowBytes/16)]
	for n < len(b) && j.failure == nil {
		var more int
		more, j.failure = j.text.Read(b[n:])
		n += more
	}
	if n == 0 {
		return 0, j.failure
	}
	j.read += int64(n)
	j.lines += bytes.Count(b[:n], []byte("\n"))
	return n, nil
}

// resetLimit allows the decoder to read maxRowBytes beyond its current position.
func (j *jsonReader) resetLimit() { j.limit = j.decoder.InputOffset() + maxRowBytes }

// peek returns the kind of the next token without consuming it. It returns 0 at the end of the file, and after an error.
func (j *jsonReader) peek() jsontext.Kind {
	j.resetLimit()
	return j.decoder.PeekKind()
}

// token consumes the next token, which is valid until the next call.
func (j *jsonReader) token() (jsontext.Token, error) {
	j.resetLimit()
	t, err := j.decoder.ReadToken()
	return t, j.explain(err)
}

// object calls each for every key of the next object, and each must consume the key's value. A value that is
// not an object is skipped.
func (j *jsonReader) object(each func(key string) error) error {
	return j.items('{', func() error {
		t, err := j.token()
		if err != nil {
			return err
		}
		return each(t.String())
	})
}

// array calls each to consume every element of the next array. A value that is not an array is skipped.
func (j *jsonReader) array(each func() error) error { return j.items('[', each) }

// items calls each for every item of the next value, which is skipped unless it begins with opening.
func (j *jsonReader) items(opening jsontext.Kind, each func() error) error {
	if j.peek() != opening {
		return j.skip()
	}
	if _, err := j.token(); err != nil {
		return err
	}
	for kind := j.peek(); kind != '}' && kind != ']' && kind != 0; kind = j.peek() {
		if err := each(); err != nil {
			return err
		}
	}
	_, err := j.token()
	return err
}

// skip discards the next value, whatever its size.
func (j *jsonReader) skip() error {
	outside := j.decoder.StackDepth()
	for {
		if _, err := j.token(); err != nil {
			return err
		}
		depth := j.decoder.StackDepth() - outside
		if depth <= 0 {
			return nil
		}
		if depth > maxDepth {
			return errUnknown
		}
	}
}

// decode decodes the next value into v, or only validates it if v is nil.
func (j *jsonReader) decode(v any) error {
	j.resetLimit()
	value, err := j.decoder.ReadValue()
	if err != nil {
		return j.explain(err)
	}
	j.raw = append(j.raw[:0], value...)
	if charset.CheckJSON(j.raw) != nil {
		return chat.Errorf(chat.CodeInvalid,
			"%s contains an incomplete Unicode character (a lone surrogate) in the message that "+
				"ends on line %d.", j.name, j.line()).
			WithHint("The text is truncated or damaged. Retype the affected part.")
	}
	if v != nil && json.Unmarshal(j.raw, v) != nil {
		return j.notMessage()
	}
	return nil
}

// line returns the line number of the decoder's current position.
func (j *jsonReader) line() int { return j.lineOf(j.decoder.UnreadBuffer()) }

// nextLine returns the number of the line in which the next value begins.
func (j *jsonReader) nextLine() int {
	return j.lineOf(bytes.TrimLeft(j.decoder.UnreadBuffer(), " \t\r\n,:"))
}

// lineOf returns the number of the line in which rest begins. rest must be a suffix of the bytes read so far.
func (j *jsonReader) lineOf(rest []byte) int { return j.lines - bytes.Count(rest, []byte("\n")) + 1 }

// explain converts a decoder error to a user-facing error.
func (j *jsonReader) explain(err error) error {
	if errors.Is(err, errValueTooLarge) {
		return rowTooLarge(j.name, j.nextLine())
	}
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		return unreadable(j.name, io.ErrUnexpectedEOF)
	}
	if told, ok := errors.AsType[*chat.Error](err); ok { // the decoder wraps the errors of its reader
		return told
	}
	if mistake, ok := errors.AsType[*jsontext.SyntacticError](err); ok {
		rest := j.decoder.UnreadBuffer()
		invalidBytes := min(max(j.read-mistake.ByteOffset, 0), int64(len(rest)))
		return j.notJSON(j.lineOf(rest[int64(len(rest))-invalidBytes:]))
	}
	return err
}

func (j *jsonReader) notJSON(line int) error {
	return chat.Errorf(chat.CodeInvalid, "%s contains invalid JSON on line %d.", j.name, line).
		WithHint("The file was changed or damaged. Export it again.")
}

func (j *jsonReader) notMessage() error {
	return chat.Errorf(chat.CodeInvalid,
		"%s contains an item that is not a message with a timestamp, on or before line %d.", j.name, j.line()).
		WithHint(formatsHint)
}

// hexEscapes rewrites escapes such as \x01 to \u0001. Telegram writes control characters that way, although
// it is invalid JSON.
type hexEscapes struct{ transform.NopResetter }

// Transform implements [transform.Transformer]. Each step copies either the text before the next backslash, or one
// escape.
func (hexEscapes) Transform(dst, src []byte, atEOF bool) (written, read int, err error) {
	for read < len(src) {
		space := len(dst) - written
		in, _, _ := bytes.Cut(src[read:], []byte(`\`))
		in = in[:min(len(in), space)]
		if len(in) == 0 {
			in = src[read:min(read+2, len(src))] // a backslash and the escaped character
		}
		out := in
		if string(in) == `\x` {
			out = []byte(`\u00`)
		}
		switch {
		case len(out) > space:
			return written, read, transform.ErrShortDst
		case string(in) == `\` && !atEOF:
			return written, read, transform.ErrShortSrc
		}
		written += copy(dst[written:], out)
		read += len(in)
	}
	return written, read, nil
}

// scalar decodes a JSON string or number as text, because the type of some fields varies between export
// versions. Any other value becomes "".
type scalar string

func (s *scalar) UnmarshalJSON(b []byte) error {
	first := b[0]
	isString := first == '"'
	isNumber := first == '-' || (first >= '0' && first <= '9')
	switch {
	case isString && !bytes.Contains(b, []byte(`\`)): // fast path: there is nothing to unescape
		*s = scalar(b[1 : len(b)-1])
	case isString:
		return json.Unmarshal(b, (*string)(s))
	case isNumber:
		*s = scalar(b)
	}
	return nil
}

// join joins the texts that are not empty.
func join[T ~string](separator string, texts ...T) string {
	var b strings.Builder
	for _, text := range texts {
		if text != "" && b.Len() > 0 {
			b.WriteString(separator)
		}
		b.WriteString(string(text))
	}
	return b.String()
}
