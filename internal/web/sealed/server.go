// Package sealed carries messages between a page and a node over plain HTTP, so that a listener reads nothing.
// A channel is one streamed answer down, and one POST after the other up: WebSockets to a bare address hang on
// some phones. docs/protocol.md#page has the format. The package knows no chat.
package sealed

import (
	"context"
	"crypto/ecdh"
	"crypto/rand"
	"errors"
	"io"
	"net"
	"net/http"
	"sync"
	"time"

	"github.com/flynn/noise"
)

// The routes of a Server, and what both sides mix into the handshake.
const (
	OpenPath = "/tertulia/v1/open"
	SayPath  = "/tertulia/v1/say"
	Prologue = "tertulia page v1"
)

// Suite is that of Noise_NX_25519_ChaChaPoly_SHA256.
var Suite = noise.NewCipherSuite(noise.DH25519, noise.CipherChaChaPoly, noise.HashSHA256)

// Limits of time.
const (
	heartbeat = 1500 * time.Millisecond // a page gives up a silent node after about two of them
	patience  = 30 * time.Second        // for one frame to be written or read
	silence   = time.Minute             // after which the channel of a silent page is closed

	trailerDelay = 50 * time.Millisecond // between the last message of a burst and the extra heartbeat
)

type channelID [16]byte

// Server opens channels. Set its exported fields before the first request.
type Server struct {
	Key     *ecdh.PrivateKey
	Serve   func(context.Context, *Conn) // the channel ends when it returns
	Max     int                          // channels
	MaxHost int                          // channels from one address

	mu     sync.Mutex
	open   map[channelID]*Conn
	byHost map[string]int
}

// Handle adds the routes to a mux.
func (s *Server) Handle(mux *http.ServeMux) {
	s.open, s.byHost = make(map[channelID]*Conn), make(map[string]int)
	for path, serve := range map[string]http.HandlerFunc{OpenPath: s.stream, SayPath: s.say} {
		mux.HandleFunc("POST "+path, func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Access-Control-Allow-Origin", "*") // the page of another member goes on here; no cookie counts
			serve(w, r)
		})
	}
}

// stream answers the first message of the handshake, and then has all that the node says.
func (s *Server) stream(w http.ResponseWriter, r *http.Request) {
	ctx, end := context.WithCancel(r.Context())
	defer end()
	c := newConn(ctx, w, r)
	var id channelID
	rand.Read(id[:])
	_ = c.control.SetReadDeadline(time.Now().Add(patience)) // the server's own writer has deadlines
	reply, err := s.handshake(c, r.Body, id)
	if err != nil {
		http.Error(w, "This is no handshake.", http.StatusBadRequest)
		return
	}
	_ = c.control.SetReadDeadline(time.Time{})
	host, _, _ := net.SplitHostPort(r.RemoteAddr)
	if !s.add(id, c, host) {
		http.Error(w, "This node serves too many pages.", http.StatusServiceUnavailable)
		return
	}
	defer s.remove(id, host)
	w.Header().Set("Content-Type", "application/octet-stream")
	w.Header().Set("X-Content-Type-Options", "nosniff")
	w.Header().Set("Cache-Control", "no-store, no-transform")
	w.Header().Set("X-Accel-Buffering", "no")
	if c.flush(append(make([]byte, lengthBytes), reply...)) != nil {
		return
	}
	var serving sync.WaitGroup
	serving.Go(func() {
		defer end()
		s.Serve(ctx, c)
	})
	c.beat()
	end()
	serving.Wait()
}

// handshake gives c its keys, and returns the second message.
func (s *Server) handshake(c *Conn, body io.Reader, id channelID) ([]byte, error) {
	first, err := io.ReadAll(io.LimitReader(body, int64(Suite.DHLen())+1))
	if err != nil || len(first) != Suite.DHLen() {
		return nil, errors.Join(errMalformed, err)
	}
	state, err := noise.NewHandshakeState(noise.Config{
		CipherSuite: Suite, Pattern: noise.HandshakeNX, Prologue: []byte(Prologue),
		StaticKeypair: noise.DHKey{Private: s.Key.Bytes(), Public: s.Key.PublicKey().Bytes()},
	})
	if err != nil {
		return nil, err
	}
	if _, _, _, err = state.ReadMessage(nil, first); err != nil {
		return nil, err
	}
	reply, in, out, err := state.WriteMessage(nil, id[:])
	c.in, c.out = in, out
	return reply, err
}

// say takes frames from a page. A listener knows the channel's id, so a wrong frame does not end the channel.
func (s *Server) say(w http.ResponseWriter, r *http.Request) {
	control := http.NewResponseController(w)
	_ = control.SetReadDeadline(time.Now().Add(patience))
	var id channelID
	_, err := io.ReadFull(r.Body, id[:])
	s.mu.Lock()
	c := s.open[id]
	s.mu.Unlock()
	if err != nil || c == nil {
		http.Error(w, "There is no such channel.", http.StatusGone)
		return
	}
	for err == nil {
		_ = control.SetReadDeadline(time.Now().Add(patience))
		err = c.receive(r.Body)
	}
	if _ = control.SetWriteDeadline(time.Now().Add(patience)); !errors.Is(err, io.EOF) {
		http.Error(w, "The frame was not taken.", http.StatusBadRequest)
		return
	}
	w.WriteHeader(http.StatusNoContent)
}

func (s *Server) add(id channelID, c *Conn, host string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.open) >= s.Max || s.byHost[host] >= s.MaxHost {
		return false
	}
	s.open[id] = c
	s.byHost[host]++
	return true
}

func (s *Server) remove(id channelID, host string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.open, id)
	if s.byHost[host]--; s.byHost[host] == 0 {
		delete(s.byHost, host)
	}
}
