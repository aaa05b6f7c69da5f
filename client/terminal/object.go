package terminal

import (
	"encoding/json"
	"regexp"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/internal/text/charset"
)

// objectPause is the timeout for the next line of a multi-line JSON object, so that a stray { gets an error
// instead of blocking.
const objectPause = time.Second

var (
	jsonString = regexp.MustCompile(`"(\\.|[^"\\])*("|$)`)
	// objectRest matches a field, a last value or closing brackets.
	objectRest = regexp.MustCompile(`^\s*("[^"]*"\s*:|,\s*"|".*[,}]\s*$|[]}][]},\s]*$)`)
	opening    = regexp.MustCompile(`^[{[][ \t]*$`)
	array      = regexp.MustCompile(`^\[\s*\{\s*"`) // start of an array of objects
	indented   = regexp.MustCompile(`^([\s"]|$)`)
)

// jsonJoiner turns lines into inputs. It joins the lines of a pretty-printed JSON value that starts with { or [
// alone on a line; parse then rejects arrays. Any other unterminated object is rejected at once, as are
// following lines that look like part of it.
type jsonJoiner struct {
	jsonMode bool
	send     func(input)

	depth  int    // braces and brackets that are open
	pretty bool   // the open object began with a { or [ alone
	held   []byte // buffered lines of the open object; nil once it is rejected
}

// next returns the next line of text. It rejects the open object if no line arrives within objectPause.
func (o *jsonJoiner) next(text *charset.Lines) (string, error) {
	if o.held != nil {
		refused := make(chan struct{})
		late := time.AfterFunc(objectPause, func() {
			o.flush()
			close(refused)
		})
		defer func() {
			if !late.Stop() {
				<-refused
			}
		}()
	}
	return text.Next()
}

// add takes a line. problem is not nil if the line could not be read whole.
func (o *jsonJoiner) add(line string, problem *input) {
	inside := o.continuesObject(line)
	if !inside {
		o.flush()
		o.depth, o.pretty = 0, o.jsonMode && opening.MatchString(line)
	}
	if inside || o.pretty || o.startsBrokenObject(line) {
		bare := jsonString.ReplaceAllString(line, "")
		o.depth += strings.Count(bare, "{") - strings.Count(bare, "}")
		if o.pretty {
			o.depth += strings.Count(bare, "[") - strings.Count(bare, "]")
		}
	}
	switch {
	case problem != nil:
		o.held = nil
		o.send(*problem)
	case inside && (o.held == nil || len(o.held)+len(line) > maxLineBytes):
		o.flush()
		o.send(input{
			text: quote(line),
			problem: chat.Errorf(chat.CodeInvalid,
				"A line was not sent, because it is part of a rejected JSON object.").
				WithHint("Write each object on one line, of at most %d bytes.", maxLineBytes),
		})
	case o.pretty:
		o.held = append(append(o.held, line...), '\n')
		if o.depth <= 0 {
			o.flush()
		}
	default:
		o.parse(line)
	}
}

// continuesObject reports whether line belongs to a JSON object that an earlier line left open.
func (o *jsonJoiner) continuesObject(line string) bool {
	if o.depth <= 0 {
		return false
	}
	return objectRest.MatchString(line) || o.pretty && indented.MatchString(line)
}

// startsBrokenObject reports whether, in JSON mode, line begins an object but is not valid JSON by itself.
func (o *jsonJoiner) startsBrokenObject(line string) bool {
	return o.jsonMode && strings.HasPrefix(line, "{") && !json.Valid([]byte(line))
}

// flush parses the buffered lines and sends the result, which is an error unless they form a complete object.
func (o *jsonJoiner) flush() {
	o.parse(strings.TrimSuffix(string(o.held), "\n"))
	o.held = nil
}

func (o *jsonJoiner) parse(text string) {
	if in, ok := parse(text, o.jsonMode); ok {
		o.send(in)
	}
}
