package terminal

import (
	"encoding/json"
	"regexp"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/internal/text/charset"
)

// objectPause limits the wait for the next line of an object, so that a program gets an answer to a stray {.
const objectPause = time.Second

var (
	jsonString = regexp.MustCompile(`"(\\.|[^"\\])*("|$)`)
	objectRest = regexp.MustCompile(`^\s*("[^"]*"\s*:|,\s*"|".*[,}]\s*$|[]}][]},\s]*$)`) // a field, a last value, or an end
	opening    = regexp.MustCompile(`^[{[][ \t]*$`)
	array      = regexp.MustCompile(`^\[\s*\{\s*"`) // of objects
	indented   = regexp.MustCompile(`^([\s"]|$)`)
)

// objects turns lines into inputs. It joins the lines of a JSON object whose first line is only a {, and
// those of an array, which parse refuses.
// Another object that is left open is refused at once, and so are the lines that look like its rest.
type objects struct {
	jsonMode bool
	send     func(input)

	depth  int    // braces and brackets that are open
	pretty bool   // the open object began with a { or [ alone
	held   []byte // its lines; nil once it is refused
}

// next returns the next line of text. It refuses the open object if the line is late.
func (o *objects) next(text *charset.Lines) (string, error) {
	if o.held != nil {
		refused := make(chan struct{})
		late := time.AfterFunc(objectPause, func() { o.flush(); close(refused) })
		defer func() {
			if !late.Stop() {
				<-refused
			}
		}()
	}
	return text.Next()
}

// add takes a line. problem is not nil if the line could not be read whole.
func (o *objects) add(line string, problem *input) {
	inside := o.depth > 0 && (objectRest.MatchString(line) || o.pretty && indented.MatchString(line))
	if !inside {
		o.flush()
		o.depth, o.pretty = 0, o.jsonMode && opening.MatchString(line)
	}
	if inside || o.pretty || o.jsonMode && strings.HasPrefix(line, "{") && !json.Valid([]byte(line)) {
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
		o.send(input{text: quote(line), problem: chat.Errorf(chat.CodeInvalid, "A line belongs to a refused JSON object and was not sent.").
			WithHint("Write each object on one line, of at most %d bytes.", maxLineBytes)})
	case o.pretty:
		if o.held = append(append(o.held, line...), '\n'); o.depth <= 0 {
			o.flush()
		}
	default:
		o.parse(line)
	}
}

// flush sends the lines that are held. They are refused unless they are a whole object.
func (o *objects) flush() {
	o.parse(strings.TrimSuffix(string(o.held), "\n"))
	o.held = nil
}

func (o *objects) parse(text string) {
	if in, ok := parse(text, o.jsonMode); ok {
		o.send(in)
	}
}
