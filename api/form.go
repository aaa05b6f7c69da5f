package api

import (
	"bytes"
	"encoding/hex"
	"encoding/json"
	"errors"
	"io"
	"maps"
	"mime"
	"mime/multipart"
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"tertulia/chat"
	"tertulia/internal/charset"
)

const (
	urlencoded = "application/x-www-form-urlencoded"
	formData   = "multipart/form-data"
)

var (
	firstField = regexp.MustCompile(`^[\w-]+=`)
	escape     = regexp.MustCompile(`\+|%[0-9A-Fa-f]{2}`)
)

// form has the fields of a form by their names.
type form map[string]string

// readForm returns the form that body is, or nil. curl says that everything is a form, so an
// urlencoded body is one only if it has one of the fields that say something.
func readForm(r *http.Request, body []byte, saying ...string) (form, error) {
	kind, params, _ := mime.ParseMediaType(r.Header.Get("Content-Type"))
	if kind == formData {
		return readParts(multipart.NewReader(bytes.NewReader(body), params["boundary"]))
	}
	if kind != urlencoded {
		return nil, nil
	}
	return readPairs(body, saying...)
}

// readPairs is readForm for an urlencoded body. A % that begins no escape stays, as in browsers.
func readPairs(body []byte, saying ...string) (form, error) {
	unescape := func(s []byte) []byte {
		return escape.ReplaceAllFunc(s, func(e []byte) []byte {
			if b, _ := hex.AppendDecode(nil, e[1:]); len(b) > 0 {
				return b
			}
			return []byte(" ")
		})
	}
	says := func(name string) bool {
		return bytes.HasPrefix(body, []byte(name+"=")) || bytes.Contains(body, []byte("&"+name+"="))
	}
	if !firstField.Match(body) || !slices.ContainsFunc(saying, says) {
		return nil, nil
	}
	f := form{}
	for pair := range bytes.FieldsFuncSeq(body, func(r rune) bool { return r == '&' }) {
		name, value, _ := bytes.Cut(pair, []byte("="))
		if err := f.add(string(unescape(name)), unescape(value)); err != nil {
			return nil, err
		}
	}
	return f, nil
}

func readParts(parts *multipart.Reader) (form, error) {
	for f := (form{}); ; {
		part, err := parts.NextPart()
		if err == io.EOF { //nolint:errorlint // a form that breaks off wraps it
			return f, nil
		}
		var value []byte
		if err == nil {
			value, err = io.ReadAll(part)
		}
		if err != nil {
			return nil, chat.Errorf(chat.CodeInvalid, "The form cannot be read.").WithCause(err)
		}
		if err := f.add(part.FormName(), value); err != nil {
			if e, ok := errors.AsType[*chat.Error](err); ok && part.FileName() != "" {
				return nil, e.WithHint("A file is the body of: POST /v1/rooms/ROOM/files?name=NAME")
			}
			return nil, err
		}
	}
}

func (f form) add(name string, value []byte) (err error) {
	if _, twice := f[name]; twice {
		return chat.Errorf(chat.CodeInvalid, "The form has the field %q twice.", name)
	}
	f[name], err = charset.Decode(value)
	return err
}

// asJSON returns the form as a JSON object, where the field on is a truth value. It refuses a field that
// is not known: that is often the rest of a text with an & in it.
func (f form) asJSON(known ...string) ([]byte, error) {
	object := map[string]any{}
	for _, name := range slices.Sorted(maps.Keys(f)) {
		if !slices.Contains(known, name) {
			return nil, chat.Errorf(chat.CodeInvalid, "There is no field %q.", name).
				WithHint("There are: %s. An & in a text is written %%26, as by curl --data-urlencode.", strings.Join(known, ", "))
		}
		object[name] = strings.TrimRight(f[name], "\n")
		if on, err := strconv.ParseBool(f[name]); name == "on" && err == nil {
			object[name] = on
		}
	}
	return json.Marshal(object)
}
