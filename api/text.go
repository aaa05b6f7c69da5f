package api

import (
	"bytes"
	"encoding/json"
	"io"
	"mime"
	"net/http"
	"net/url"
	"strings"
	"unicode/utf8"

	"connectrpc.com/connect"

	"tertulia/api/schema"
	"tertulia/chat"
	"tertulia/internal/text/charset"
)

// This file converts request text to UTF-8, or rejects it. Uploaded files and binary protobuf are left alone.

// decodeBody returns a request body as UTF-8, without trailing newlines. It rejects JSON and form escapes
// that do not decode to valid Unicode.
func decodeBody(r *http.Request, raw []byte) ([]byte, error) {
	kind := mediaType(r)
	if strings.HasPrefix(kind, "multipart/") {
		return raw, nil
	}
	text, err := charset.Decode(raw)
	if err != nil {
		return nil, err
	}
	body := []byte(strings.TrimRight(text, "\n"))
	isForm := kind == urlencoded
	if kind == "application/json" || isForm && json.Valid(body) {
		return body, charset.CheckJSON(body)
	}
	form, _ := url.ParseQuery(text) // a body that is no form is plain text
	if form.Has("payload") || isForm && form.Has("text") {
		if err := checkFields(form); err != nil {
			return nil, err
		}
	}
	return body, charset.CheckJSON([]byte(form.Get("payload")))
}

func mediaType(r *http.Request) string {
	kind, _, _ := mime.ParseMediaType(r.Header.Get("Content-Type"))
	return kind
}

// checkFields returns an error unless the values of a form or a query are UTF-8.
func checkFields(fields url.Values) error {
	for name, values := range fields {
		if !utf8.ValidString(strings.Join(values, " ")) {
			return chat.Errorf(chat.CodeInvalid, "The value of %q is not UTF-8.", name).
				WithHint("Encode the text as UTF-8 before it is percent-encoded.")
		}
	}
	return nil
}

// requireUTF8URL refuses requests whose path or query is not UTF-8.
func requireUTF8URL(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		fields := r.URL.Query()
		fields.Add("path", r.URL.Path)
		if err := checkFields(fields); err != nil {
			WriteError(w, http.StatusBadRequest, err)
			return
		}
		next.ServeHTTP(w, r)
	})
}

// transcodeJSON converts uncompressed unary JSON requests to UTF-8 before Connect parses them. Compressed and
// streaming requests must already be UTF-8.
func transcodeJSON(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		uncompressedJSON := mediaType(r) == "application/json" && r.Header.Get("Content-Encoding") == ""
		if !uncompressedJSON || r.ContentLength > maxRequestBytes {
			next.ServeHTTP(w, r)
			return
		}
		body, err := io.ReadAll(io.LimitReader(r.Body, maxRequestBytes+1))
		if err == nil && len(body) <= maxRequestBytes { // Connect rejects longer bodies itself
			body, err = decodeBody(r, body)
		}
		if err != nil {
			_ = connect.NewErrorWriter().Write(w, r, schema.Error(err)) // the client is gone if this fails
			return
		}
		decoded := r.Clone(r.Context())
		decoded.Body = io.NopCloser(io.MultiReader(bytes.NewReader(body), r.Body))
		decoded.ContentLength = -1                             // unknown
		decoded.Header.Set("Content-Type", "application/json") // drops the original charset parameter
		next.ServeHTTP(w, decoded)
	})
}
