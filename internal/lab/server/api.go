package server

import (
	"bytes"
	"crypto/subtle"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"

	"tertulia/internal/lab"
	"tertulia/internal/lab/shiviz"
	"tertulia/internal/lab/timeline"
	"tertulia/internal/text/charset"
)

// maxEncodedBytes limits a request or a scene file. JSON escapes can make a scene six times as long, and
// UTF-16 with CRLF four times.
const maxEncodedBytes = 8 * timeline.MaxSceneSize

func tooLarge() error {
	return fmt.Errorf("the scene is larger than %d KiB", timeline.MaxSceneSize>>10)
}

// ReadScene reads a scene file in UTF-8 or UTF-16, with any line endings.
func ReadScene(r io.Reader) (string, error) {
	raw := &io.LimitedReader{R: r, N: maxEncodedBytes}
	scene, err := io.ReadAll(charset.NewReader(raw))
	if raw.N == 0 || len(scene) > timeline.MaxSceneSize {
		return "", tooLarge()
	}
	return string(scene), err
}

func sameSecret(a, b string) bool { return subtle.ConstantTimeCompare([]byte(a), []byte(b)) == 1 }

// api returns a handler that checks the secret, reads the body and runs call, one request at a time. If call
// returns an error, it must not have written a response.
func (s *Server) api(call func(w http.ResponseWriter, body []byte) error) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if !sameSecret(r.Header.Get("Authorization"), "Bearer "+s.secret) {
			w.Header().Set("WWW-Authenticate", "Bearer")
			refuse(w, http.StatusUnauthorized, "This address is incomplete or out of date. Open the lab again.")
			return
		}
		body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxEncodedBytes))
		if _, ok := errors.AsType[*http.MaxBytesError](err); ok {
			refuse(w, http.StatusRequestEntityTooLarge, tooLarge().Error())
			return
		}
		if err != nil {
			refuse(w, http.StatusBadRequest, "The request is incomplete.")
			return
		}
		select {
		case s.turn <- struct{}{}:
			defer func() { <-s.turn }()
		case <-r.Context().Done():
			return
		}
		if err := call(w, body); err != nil {
			refuse(w, http.StatusBadRequest, err.Error())
		}
	}
}

// describe sends the teaching material, the first scene and the limits.
func (s *Server) describe(w http.ResponseWriter, _ []byte) error {
	type description struct {
		Start
		Catalog lab.Catalog    `json:"catalog"`
		Limits  map[string]int `json:"limits"`
	}
	send(w, http.StatusOK, description{
		Start:   s.start,
		Catalog: lab.Load(),
		Limits: map[string]int{
			"minNodes":  timeline.MinNodes,
			"maxNodes":  timeline.MaxNodes,
			"sceneSize": timeline.MaxSceneSize,
			"text":      timeline.MaxText,
		},
	})
	return nil
}

// play sends the result of a [request].
func play(w http.ResponseWriter, body []byte) error {
	result, err := simulate(body)
	if err != nil {
		return err
	}
	send(w, http.StatusOK, result)
	return nil
}

// open sends the result of an uploaded scene file.
func open(w http.ResponseWriter, body []byte) error {
	scene, err := ReadScene(bytes.NewReader(body))
	if err != nil {
		return err
	}
	result, err := lab.Play(scene)
	if err != nil {
		return err
	}
	send(w, http.StatusOK, result)
	return nil
}

// export sends the result of a [request] as a ShiViz log.
func export(w http.ResponseWriter, body []byte) error {
	result, err := simulate(body)
	if err != nil {
		return err
	}
	w.Header().Set("Content-Type", "text/plain; charset=utf-8")
	_, _ = io.WriteString(w, shiviz.Log(result.Runs)) // fails only if the browser has disconnected
	return nil
}

// request asks to play a scene. If Ordering is set, a new scene with that many Nodes replaces Scene.
type request struct {
	Scene    string      `json:"scene"`
	Nodes    int         `json:"nodes"`
	Ordering string      `json:"ordering"`
	Rule     *string     `json:"rule"` // the rule to switch off, or "" for none; nil leaves the scene as it is
	Action   *lab.Action `json:"action"`
}

// simulate decodes a [request] and plays its scene.
func simulate(body []byte) (lab.Result, error) {
	var r request
	err := json.Unmarshal(body, &r)
	if err != nil {
		return lab.Result{}, fmt.Errorf("the request cannot be read: %w", err)
	}
	if r.Ordering != "" {
		r.Scene = lab.NewScene(r.Nodes, r.Ordering)
	}
	if r.Rule != nil {
		r.Scene, err = lab.WithRule(r.Scene, *r.Rule)
		if err != nil {
			return lab.Result{}, err
		}
	}
	if r.Action != nil {
		return lab.Act(r.Scene, *r.Action)
	}
	return lab.Play(r.Scene)
}

func send(w http.ResponseWriter, status int, value any) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(value) // fails only if the browser has disconnected
}

func refuse(w http.ResponseWriter, status int, reason string) {
	send(w, status, map[string]string{"error": reason})
}
