package api

import (
	"bytes"
	"encoding/hex"
	"encoding/json"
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
	"tertulia/internal/text/charset"
)

const (
	urlencoded = "application/x-www-form-urlencoded"
	formData   = "multipart/form-data"
)

var (
	firstField = regexp.MustCompile(`^[\w-]+=`)
	laterField = regexp.MustCompile(`&[\w-]+=`)
	escape     = regexp.MustCompile(`%[0-9A-Fa-f]{2}`)
)

var errForm = chat.Errorf(chat.CodeInvalid, "The form cannot be read.")

// form maps the field names of an HTTP form to their values.
type form map[string]string

// readForm parses body as a form, or returns nil if it is not one. The form must have at least one of the
// content fields listed in saying.
//
// Because curl labels every body as urlencoded by default, such a body counts as a form only if it has a
// content field, or several fields including one that this API defines.
func readForm(r *http.Request, body []byte, saying ...string) (f form, err error) {
	switch kind := mediaType(r); {
	case kind == formData:
		f = form{}
		var file *multipart.Part
		file, err = f.readUntilFile(partsOf(r, bytes.NewReader(body)), saying)
		if file != nil {
			err = errFile
		}
	case kind == urlencoded && laterField.Match(body):
		f, err = readPairs(body, append([]string{"username", "client_id", "reply_to"}, saying...)...)
	case kind == urlencoded:
		f, err = readPairs(body, saying...)
	}
	if err == nil && f != nil && !slices.ContainsFunc(saying, f.has) {
		err = errEmpty
	}
	return f, err
}

// unescape decodes a form field's name or value. An invalid % escape is kept, as in browsers. If s contains
// white space, it was never encoded, so any + is kept too.
func unescape(s []byte) []byte {
	if !bytes.ContainsAny(s, " \t\n") {
		s = bytes.ReplaceAll(s, []byte("+"), []byte(" "))
	}
	return escape.ReplaceAllFunc(s, func(e []byte) []byte {
		b, _ := hex.AppendDecode(nil, e[1:])
		return b
	})
}

// readPairs parses an urlencoded body. It returns nil unless the body has at least one of the named fields.
func readPairs(body []byte, names ...string) (form, error) {
	says := func(name string) bool {
		return bytes.HasPrefix(body, []byte(name+"=")) || bytes.Contains(body, []byte("&"+name+"="))
	}
	if !firstField.Match(body) || !slices.ContainsFunc(names, says) {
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

func partsOf(r *http.Request, body io.Reader) *multipart.Reader {
	_, params, _ := mime.ParseMediaType(r.Header.Get("Content-Type"))
	return multipart.NewReader(body, params["boundary"])
}

// readUntilFile adds multipart fields to f until it reaches a file, which it returns unread. It returns nil
// at the end of the form. A part named in fields is treated as a field even if it has a file name.
func (f form) readUntilFile(parts *multipart.Reader, fields []string) (*multipart.Part, error) {
	for left := int64(maxRequestBytes); left > 0; {
		part, err := parts.NextPart()
		if err == io.EOF { //nolint:errorlint // a form that breaks off wraps it
			return nil, nil
		} else if err != nil {
			return nil, errForm.WithCause(err)
		}
		name := part.FormName()
		if name == "file" || part.FileName() != "" && !slices.Contains(fields, name) {
			return part, nil
		}
		value, err := io.ReadAll(io.LimitReader(part, left))
		if err != nil {
			return nil, errForm.WithCause(err)
		}
		left -= int64(len(name) + len(value))
		if left > 0 {
			if err := f.add(name, value); err != nil {
				return nil, err
			}
		}
	}
	return nil, chat.Errorf(chat.CodeInvalid, "The fields of the form are longer than %d bytes.", maxRequestBytes)
}

func (f form) has(name string) bool {
	_, ok := f[name]
	return ok
}

func (f form) add(name string, value []byte) (err error) {
	if f.has(name) {
		return chat.Errorf(chat.CodeInvalid, "The form has the field %q twice.", name)
	}
	f[name], err = charset.Decode(value)
	return err
}

// asJSON encodes the form as a JSON object, with the field "on" as a boolean. It rejects unknown fields,
// which often result from an unescaped & in the text.
func (f form) asJSON(known ...string) ([]byte, error) {
	object := map[string]any{}
	for _, name := range slices.Sorted(maps.Keys(f)) {
		if name == "file" {
			return nil, errFile
		}
		if !slices.Contains(known, name) {
			return nil, chat.Errorf(chat.CodeInvalid, "The field %q is unknown.", name).
				WithHint(
					"Valid fields are: %s. Encode an & in a text as %%26, for example with curl "+
						"--data-urlencode.", strings.Join(known, ", "))
		}
		object[name] = strings.TrimRight(f[name], "\n")
		if on, err := strconv.ParseBool(f[name]); name == "on" && err == nil {
			object[name] = on
		}
	}
	return json.Marshal(object)
}
