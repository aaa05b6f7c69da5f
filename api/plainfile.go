package api

import (
	"cmp"
	"io"
	"mime"
	"mime/multipart"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/internal/file/userfile"
)

// fileFields are the query parameters and form fields allowed in a file upload.
var fileFields = []string{"name", "text", "username", "reply_to", "client_id", "until", "keep_metadata", "album"}

// addPlain sends a file: the body of the request, or the one file in its form.
func (s *service) addPlain(w http.ResponseWriter, r *http.Request) error {
	release, err := s.open()
	if err != nil {
		return err
	}
	defer release()
	room, err := s.node(r.Context()).Room(r.Context(), r.PathValue("room"))
	if err != nil {
		return err
	}
	p, err := openPostedFile(r)
	if err != nil {
		return err
	}
	if _, err := p.draft(); err != nil { // validate before reading the file
		return err
	}
	o := chat.FileOptions{KeepMetadata: p.fields.Get("keep_metadata") == "true", Uncleaned: new(chat.Uncleaned)}
	file, err := s.node(r.Context()).AddFile(r.Context(), p.name, p.file, o)
	if err != nil {
		return err
	}
	if err := p.finish(); err != nil {
		return err
	}
	d, err := p.draft()
	if err != nil {
		return err
	}
	d.Room, d.File = room.ID, file
	return s.sendDraft(w, r, d, *o.Uncleaned)
}

// postedFile is a file upload that is read as a stream.
type postedFile struct {
	name   string
	file   io.Reader
	fields url.Values // query parameters and the form fields read so far
	form   form
	parts  *multipart.Reader // nil unless the body is a form
}

// openPostedFile reads a request up to the start of its file.
func openPostedFile(r *http.Request) (*postedFile, error) {
	q, err := query(r, fileFields...)
	if err != nil {
		return nil, err
	}
	p := &postedFile{name: r.PathValue("name"), file: r.Body, fields: q, form: form{}}
	limit := int64(userfile.MaxBytes)
	if mediaType(r) == formData {
		p.parts = partsOf(r, r.Body)
		limit += maxRequestBytes
	}
	if r.ContentLength > limit { // a client that waits for "100 Continue" sends nothing
		return nil, userfile.TooLarge(cmp.Or(q.Get("name"), p.name, "The file"))
	}
	if p.parts != nil {
		file, err := p.readFields()
		if err != nil {
			return nil, err
		}
		if file == nil {
			return nil, chat.Errorf(chat.CodeInvalid, "The form has no file.").WithHint(filesHint)
		}
		p.file = file
		p.name = cmp.Or(p.name, file.FileName())
	}
	p.name = cmp.Or(p.fields.Get("name"), p.name)
	if p.name == "" {
		return nil, chat.Errorf(chat.CodeInvalid, "The file has no name.").
			WithHint("Add the file name to the URL: files?name=plan.pdf")
	}
	return p, checkFields(url.Values{"name": {p.name}})
}

// readFields reads the form up to its next file, and returns that file or nil.
func (p *postedFile) readFields() (*multipart.Part, error) {
	file, err := p.form.readUntilFile(p.parts, fileFields)
	for name, value := range p.form {
		if err == nil && !slices.Contains(fileFields, name) {
			err = chat.Errorf(chat.CodeInvalid, "The field %q is unknown.", name).
				WithHint("Valid fields are: file, %s", strings.Join(fileFields, ", "))
		}
		p.fields.Set(name, strings.TrimRight(value, "\n"))
	}
	return file, err
}

// finish reads the form fields that follow the file.
func (p *postedFile) finish() error {
	if p.parts == nil {
		return nil
	}
	name, keep := p.fields.Get("name"), p.fields.Get("keep_metadata")
	file, err := p.readFields()
	switch {
	case file != nil:
		return chat.Errorf(chat.CodeInvalid, "The form has more than one file.").
			WithHint("Send each file in a separate request.")
	case name != p.fields.Get("name") || keep != p.fields.Get("keep_metadata"):
		return chat.Errorf(chat.CodeInvalid, "The fields name and keep_metadata must come before the file.").
			WithHint("Put the file last in the form.")
	}
	return err
}

func (p *postedFile) draft() (chat.Draft, error) {
	said := jsonline.Said{
		Text:     p.fields.Get("text"),
		Username: p.fields.Get("username"),
		ReplyTo:  p.fields.Get("reply_to"),
		ClientID: p.fields.Get("client_id"),
		Album:    p.fields.Get("album"),
	}
	return botDraft(said, p.fields.Get("until"))
}

// readPlain serves a message's file, waiting until the node has fetched it.
func (s *service) readPlain(w http.ResponseWriter, r *http.Request) error {
	release, err := s.open()
	if err != nil {
		return err
	}
	defer release()
	room, id := r.PathValue("room"), r.PathValue("id")
	info, err := s.node(r.Context()).Info(r.Context(), room, id)
	if err != nil {
		return err
	}
	if info.Message.Disappeared {
		return chat.ErrDisappeared
	}
	f := info.Message.File
	if f == nil {
		return chat.Errorf(chat.CodeNotFound, "This message has no attached file.")
	}
	h := w.Header()
	h.Set("Content-Disposition", mime.FormatMediaType("attachment", map[string]string{"filename": f.Name}))
	h.Set("Content-Type", "application/octet-stream") // keeps browsers from running untrusted content
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Content-Length", strconv.FormatInt(f.Size, 10))
	out := &writeTracker{ResponseWriter: w}
	if err = s.node(r.Context()).ReadFile(r.Context(), room, id, out); err == nil {
		return nil
	}
	if out.written {
		panic(http.ErrAbortHandler) // abort, so that the client sees the file is incomplete
	}
	clear(h)
	return err
}

// writeTracker notes whether anything was written.
type writeTracker struct {
	http.ResponseWriter
	written bool
}

func (c *writeTracker) Write(b []byte) (int, error) {
	c.written = true
	return c.ResponseWriter.Write(b)
}
