package api

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"tertulia/api/schema"
	pb "tertulia/api/tertulia/v1"
	"tertulia/chat"
	"tertulia/chat/jsonline"
)

// The plain HTTP API serves curl, and bots in languages without a client library. It uses the same JSON lines
// as `tertulia chat --json`:
//
//	GET  /v1/rooms/ROOM/messages   streams messages as they become final
//	POST /v1/rooms/ROOM/messages   sends a message
//	POST /v1/rooms/ROOM/files      sends a file; so does PUT, also to files/NAME
//	GET  /v1/rooms/ROOM/files/ID   downloads a message's file
//
// See docs/bots.md.

const (
	plainPingInterval = 20 * time.Second // idle time after which a stream sends a ping
	defaultBotName    = "bot"            // default username of a sender
)

const filesHint = "Upload files to /v1/rooms/ROOM/files, for example with curl -F file=@plan.pdf."

var (
	errEmpty = chat.Errorf(chat.CodeInvalid, "The message is empty.").
			WithHint(`Put the message in the text field: {"text":"…"} or text=…`)
	errFile = chat.Errorf(chat.CodeInvalid, "This endpoint does not accept files.").WithHint(filesHint)

	jsonStart = regexp.MustCompile(`^\s*'?\{\s*("|text\s*:)`) // also matches quotes mangled by Windows shells
)

func (s *service) handlePlain(mux *http.ServeMux) {
	mux.HandleFunc("GET /v1/rooms/{room}/messages", s.plain(s.streamPlain))
	mux.HandleFunc("POST /v1/rooms/{room}/messages", s.plain(s.sendPlain))
	mux.HandleFunc("POST /v1/rooms/{room}/files", s.plain(s.addPlain))
	mux.HandleFunc("PUT /v1/rooms/{room}/files", s.plain(s.addPlain))
	mux.HandleFunc("PUT /v1/rooms/{room}/files/{name}", s.plain(s.addPlain)) // curl -T adds the name to files/
	mux.HandleFunc("GET /v1/rooms/{room}/files/{id...}", s.plain(s.readPlain))
	mux.HandleFunc("/v1/", s.plain(func(_ http.ResponseWriter, r *http.Request) error {
		return chat.Errorf(chat.CodeNotFound, "There is no endpoint %s %s.", r.Method, r.URL.Path).
			WithHint("Use GET /v1/rooms/ROOM/messages to read messages, and POST to send one. " + filesHint)
	}))
}

// plain adapts answer to an http.HandlerFunc that reports any returned error to the client.
func (s *service) plain(answer func(http.ResponseWriter, *http.Request) error) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if err := answer(w, r); err != nil {
			logFault(s.log, r.Pattern, err)
			WriteError(w, httpStatus(chat.CodeOf(err)), err)
		}
	}
}

// WriteError writes err as a JSON response in the format of the plain HTTP API.
func WriteError(w http.ResponseWriter, status int, err error) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_ = jsonline.Write(w, errorLine(err)) // the client is gone if this fails
}

func errorLine(err error) jsonline.Error {
	told := schema.Detail(err)
	return jsonline.Error{Event: "error", Code: told.GetCode(), Message: told.GetMessage(), Hint: told.GetHint()}
}

func httpStatus(code chat.Code) int {
	switch code {
	case chat.CodeInvalid:
		return http.StatusBadRequest
	case chat.CodeNotFound:
		return http.StatusNotFound
	case chat.CodeAmbiguous, chat.CodeConflict:
		return http.StatusConflict
	case chat.CodeExpired:
		return http.StatusGone
	case chat.CodeForbidden:
		return http.StatusForbidden
	case chat.CodeUnreachable, chat.CodeBusy:
		return http.StatusServiceUnavailable
	case chat.CodeDisk:
		return http.StatusInsufficientStorage
	case chat.CodeLater:
		return http.StatusNotImplemented
	case chat.CodeInternal:
	}
	return http.StatusInternalServerError
}

// sendPlain sends a message. It responds once the message is persisted or, with until=final, once it is
// final.
func (s *service) sendPlain(w http.ResponseWriter, r *http.Request) error {
	d, err := plainDraft(r)
	if err != nil {
		return err
	}
	room := r.PathValue("room")
	forwards := d.Forward.ID != ""
	isTextOrEdit := d.Kind == "" || d.Kind == chat.KindEdited
	needsText := isTextOrEdit && d.Card == nil && !forwards
	switch {
	case needsText && strings.TrimSpace(d.Text) == "":
		return errEmpty
	case !forwards:
		d.Room = room
	case d.Room == "":
		return chat.Errorf(chat.CodeInvalid, "The room to forward the message to is missing.").
			WithHint(`Add "to":"ROOM".`)
	default:
		d.Forward.Room = room
	}
	return s.sendDraft(w, r, d, "")
}

// sendDraft sends d and writes the response. uncleaned is passed on as a warning that the attached file's
// metadata was not removed.
func (s *service) sendDraft(w http.ResponseWriter, r *http.Request, d chat.Draft, uncleaned chat.Uncleaned) error {
	sent, err := s.node(r.Context()).Send(r.Context(), d)
	if err != nil {
		return err
	}
	w.Header().Set("Content-Type", "application/json")
	if d.UntilFinal && sent.Index == 0 {
		w.WriteHeader(http.StatusAccepted)
	}
	line := jsonline.SentOf(sent)
	line.Uncleaned = uncleaned
	return jsonline.Write(w, line)
}

// plainDraft parses a request whose body is plain text, JSON or a form. Query parameters supply defaults for
// fields that the body omits.
func plainDraft(r *http.Request) (chat.Draft, error) {
	q, err := query(r, "username", "reply_to", "client_id", "until")
	if err != nil {
		return chat.Draft{}, err
	}
	body, err := readBody(r)
	if err != nil {
		return chat.Draft{}, err
	}
	said := jsonline.Said{
		Text:     string(body),
		Username: q.Get("username"),
		ReplyTo:  q.Get("reply_to"),
		ClientID: q.Get("client_id"),
	}
	asked := struct {
		*jsonline.Said
		Until string `json:"until"`
		File  any    `json:"file"` // valid in chat --json, but rejected here

		ClientID string `json:"clientId"` // Connect's camel-case spelling
		ReplyTo  string `json:"replyTo"`
	}{Said: &said, Until: q.Get("until")}
	actions := []string{"text", "edit", "delete", "react", "pin", "forward"}
	f, err := readForm(r, body, actions...)
	if err == nil && f != nil {
		options := []string{"username", "reply_to", "client_id", "until", "emoji", "on", "to"}
		body, err = f.asJSON(slices.Concat(actions, options)...)
	}
	if err != nil {
		return chat.Draft{}, err
	}
	var ofCard *chat.Draft
	if f != nil || isJSON(r, body, actions) {
		said.Text = ""
		if err := json.Unmarshal(body, &asked); err != nil {
			return chat.Draft{}, notJSON(err)
		}
		var problem *chat.Error
		ofCard, problem = jsonline.OfCard(body, time.Now())
		if problem != nil {
			return chat.Draft{}, problem
		}
	}
	if asked.File != nil && asked.File != "" {
		return chat.Draft{}, errFile
	}
	said.ClientID = cmp.Or(said.ClientID, asked.ClientID)
	said.ReplyTo = cmp.Or(said.ReplyTo, asked.ReplyTo)
	if ofCard == nil {
		return botDraft(said, asked.Until)
	}
	hasClosingTime := ofCard.Card != nil && !ofCard.Card.Until.IsZero()
	if hasClosingTime && asked.Until != "final" {
		asked.Until = q.Get("until") // the body's "until" was the card's closing time
	}
	d, err := botDraft(said, asked.Until)
	d.Kind = ofCard.Kind
	d.Text = ""
	d.ReplyTo = cmp.Or(ofCard.ReplyTo, d.ReplyTo)
	d.Card = ofCard.Card
	d.Move = ofCard.Move
	return d, err
}

func botDraft(said jsonline.Said, until string) (chat.Draft, error) {
	d := said.Draft()
	d.Username, d.Bot = cmp.Or(d.Username, defaultBotName), true
	d.UntilFinal = until == "final"
	if !d.UntilFinal && cmp.Or(until, "sent") != "sent" {
		return d, chat.Errorf(chat.CodeInvalid, "The parameter until must be sent or final, not %q.", until)
	}
	return d, nil
}

// readBody returns the body of a request without line breaks at its end.
func readBody(r *http.Request) ([]byte, error) {
	var body []byte
	var err error = &http.MaxBytesError{}
	// Reject an oversized body unread only if the client waits for "100 Continue". A client that is already
	// sending would miss an early response.
	if r.ContentLength <= maxRequestBytes || r.Header.Get("Expect") == "" {
		body, err = io.ReadAll(http.MaxBytesReader(nil, r.Body, maxRequestBytes))
	}
	if _, long := errors.AsType[*http.MaxBytesError](err); long {
		return nil, chat.Errorf(chat.CodeInvalid, "The request is longer than %d bytes.", maxRequestBytes).
			WithHint("Split a long text into several messages. " + filesHint)
	}
	if err != nil {
		return nil, &chat.Error{Code: chat.CodeInvalid, Message: "The request body is incomplete.", Err: err}
	}
	return decodeBody(r, body)
}

// notJSON returns the error for a body that json.Unmarshal refused. It names the mistake.
func notJSON(err error) error {
	mistake := err.Error()
	if e, ok := errors.AsType[*json.SyntaxError](err); ok {
		mistake = fmt.Sprintf("%v, at byte %d", e, e.Offset)
	} else if e, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
		field := cmp.Or(strings.TrimPrefix(e.Field, "Said."), "the body")
		mistake = fmt.Sprintf("%s cannot be a JSON %s", field, e.Value)
	}
	return chat.Errorf(chat.CodeInvalid, "The JSON in the request is invalid: %s.", mistake).
		WithHint(`Send {"text":"…"} with \" for a quote and \n for a line break, or plain text with Content-Type: text/plain.`)
}

// isJSON reports whether body is intended as JSON, even if malformed. Because curl labels every body as
// urlencoded by default, such bodies are judged by their content. A complete object followed by more text
// counts as plain text, unless it has a field listed in ours.
func isJSON(r *http.Request, body []byte, ours []string) bool {
	if kind := mediaType(r); kind != urlencoded {
		return kind == "application/json"
	}
	if bytes.HasPrefix(body, []byte("{")) && json.Valid(body) {
		return true
	}
	var first map[string]any
	return jsonStart.Match(body) && (json.NewDecoder(bytes.NewReader(body)).Decode(&first) != nil ||
		slices.ContainsFunc(ours, func(name string) bool { return first[name] != nil }))
}

// query returns the request's query parameters. It rejects unknown ones, because a typo could make a bot miss
// messages silently.
func query(r *http.Request, known ...string) (url.Values, error) {
	q := r.URL.Query()
	for name := range q {
		if !slices.Contains(known, name) {
			return nil, chat.Errorf(chat.CodeInvalid, "The parameter %q is unknown.", name).
				WithHint("Valid parameters are: %s", strings.Join(known, ", "))
		}
	}
	return q, nil
}

// streamPlain streams a room's messages until the client disconnects.
func (s *service) streamPlain(w http.ResponseWriter, r *http.Request) error {
	req, tentative, err := plainRequest(r)
	if err != nil {
		return err
	}
	room, err := s.node(r.Context()).Room(r.Context(), req.GetRoom())
	if err != nil {
		return err // fail while the HTTP status can still be set
	}
	if err := resumeInSuccessor(r, req, &room); err != nil {
		return err
	}
	release, err := s.open()
	if err != nil {
		return err
	}
	defer release()
	out := newPlainStream(w, r)
	var to receiver = out
	if room.Successor == "" {
		to = untilContinued{receiver: out, ctx: r.Context(), node: s.node(r.Context()), room: room.ID}
	}
	err = deliver(r.Context(), s.node(r.Context()), req, to, !tentative)
	if err = cmp.Or(context.Cause(r.Context()), err); out.write(errorLine(err), nil) == nil && out.send() == nil { // else the client is gone
		logFault(s.log, r.Pattern, err)
	}
	return nil
}

// plainRequest parses the parameters of a stream. The Last-Event-ID header, which a browser sends when it
// reconnects, overrides "from".
func plainRequest(r *http.Request) (req *pb.MessagesRequest, tentative bool, err error) {
	q, err := query(r, "from", "from_room", "tentative")
	if err != nil {
		return nil, false, err
	}
	req = &pb.MessagesRequest{Room: r.PathValue("room")}
	lastEventID := r.Header.Get("Last-Event-ID")
	if text := cmp.Or(lastEventID, q.Get("from")); text != "" {
		index, err := strconv.ParseUint(text, 10, 63)
		if err != nil {
			return nil, false, chat.Errorf(chat.CodeInvalid, "%q is not a valid message index.", text).
				WithHint("Message indexes start at 1.")
		}
		if lastEventID == "" {
			index = max(index, 1) - 1
		}
		// With Resume, unlike From, a node that is behind the client waits to catch up and repeats no
		// message.
		req.Resume = &pb.Cursor{Index: index}
	}
	if text := q.Get("tentative"); text != "" {
		tentative, err = strconv.ParseBool(text)
		if err != nil {
			return nil, false, chat.Errorf(chat.CodeInvalid,
				"The parameter tentative must be true or false, not %q.", text)
		}
	}
	return req, tentative, nil
}

// plainStream writes to one client, as JSON lines or as server-sent events.
type plainStream struct {
	*batch
	events    bool
	pingTimer *time.Timer // fires when a ping is due
}

func newPlainStream(w http.ResponseWriter, r *http.Request) plainStream {
	const events = "text/event-stream"
	p := plainStream{newBatch(w), strings.Contains(r.Header.Get("Accept"), events), time.NewTimer(plainPingInterval)}
	w.Header().Set("Content-Type", "application/x-ndjson")
	if p.events {
		w.Header().Set("Content-Type", events)
	}
	w.Header().Set("Cache-Control", "no-store")
	w.Header().Set("X-Accel-Buffering", "no") // stops nginx from buffering the stream
	return p
}

func (p plainStream) event(e *pb.MessagesResponse) error {
	a := e.GetAttached()
	if a == nil {
		return nil
	}
	return p.write(jsonline.Attached{
		Event:      "attached",
		NodeID:     a.GetNodeId(),
		PeerID:     a.GetPeerId(),
		Room:       a.GetRoom(),
		RoomID:     a.GetRoomId(),
		FinalIndex: a.GetFinalIndex(),
		Index:      a.GetIndex(),
	}, &a.Index)
}

func (p plainStream) message(m *chat.Message) error {
	l := jsonline.MessageOf(*m)
	return p.write(&l, l.Index)
}

func (p plainStream) await(changes <-chan chat.Changes) (chat.Changes, error) {
	err := p.send()
	for err == nil {
		select {
		case c, open := <-changes:
			return c, stoppingUnless(open)
		case <-p.pingTimer.C:
			err = cmp.Or(p.write(jsonline.Ping{Event: "ping"}, nil), p.send())
		}
	}
	return chat.Changes{}, err
}

// write writes event as one line. A non-nil index is that of the last final message delivered, and becomes
// the id of the server-sent event.
func (p plainStream) write(event any, index *uint64) error {
	p.pingTimer.Reset(plainPingInterval)
	if p.events {
		if index != nil {
			fmt.Fprintf(p, "id: %d\n", *index)
		}
		fmt.Fprint(p, "data: ")
		defer fmt.Fprintln(p)
	}
	return jsonline.Write(p, event)
}
