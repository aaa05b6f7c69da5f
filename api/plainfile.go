package api

import (
	"mime"
	"net/http"
	"strconv"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/internal/userfile"
)

// addPlain sends a file: the body of the request.
func (s *service) addPlain(w http.ResponseWriter, r *http.Request) error {
	q, err := query(r, "name", "text", "username", "reply_to", "client_id", "until", "keep_metadata")
	if err != nil {
		return err
	}
	if q.Get("name") == "" {
		return chat.Errorf(chat.CodeInvalid, "The file has no name.").WithHint("Name it in the address: files?name=plan.pdf")
	}
	if r.ContentLength > userfile.MaxBytes { // a client that waits for "100 Continue" sends nothing
		return userfile.TooLarge(q.Get("name"))
	}
	if mediaType(r) == formData {
		return chat.Errorf(chat.CodeInvalid, "The file is the body of the request, not a part of a form.").WithHint("Use curl --data-binary @FILE instead of -F.")
	}
	release, err := s.open()
	if err != nil {
		return err
	}
	defer release()
	room, err := s.node(r.Context()).Room(r.Context(), r.PathValue("room"))
	if err != nil {
		return err
	}
	said := jsonline.Said{Text: q.Get("text"), Username: q.Get("username"), ReplyTo: q.Get("reply_to"), ClientID: q.Get("client_id")}
	d, err := botDraft(said, q.Get("until"))
	if err != nil {
		return err
	}
	d.Room = room.ID
	o := chat.FileOptions{KeepMetadata: q.Get("keep_metadata") == "true", Uncleaned: new(chat.Uncleaned)}
	if d.File, err = s.node(r.Context()).AddFile(r.Context(), q.Get("name"), r.Body, o); err != nil {
		return err
	}
	return s.sendDraft(w, r, d, *o.Uncleaned)
}

// readPlain writes the file of a message, once it is here.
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
	f := info.Message.File
	if f == nil {
		return chat.Errorf(chat.CodeNotFound, "No file comes with this message.")
	}
	h := w.Header()
	h.Set("Content-Disposition", mime.FormatMediaType("attachment", map[string]string{"filename": f.Name}))
	h.Set("Content-Type", "application/octet-stream") // a browser is not to run what somebody sends
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Content-Length", strconv.FormatInt(f.Size, 10))
	out := &counted{ResponseWriter: w}
	if err = s.node(r.Context()).ReadFile(r.Context(), room, id, out); err == nil {
		return nil
	}
	if out.written {
		panic(http.ErrAbortHandler) // the client sees that the file is not whole
	}
	clear(h)
	return err
}

// counted notes whether anything was written.
type counted struct {
	http.ResponseWriter
	written bool
}

func (c *counted) Write(b []byte) (int, error) {
	c.written = true
	return c.ResponseWriter.Write(b)
}
