// Package sealed provides a Noise-encrypted message channel between a web page and a node over plain HTTP,
// which protects against eavesdropping. The node sends on one streamed response, and the page sends
// sequential POST requests, because WebSockets to a bare IP address hang on some phones.
// docs/protocol/phones.md#page specifies the format. The package contains no chat logic.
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

// The routes of a Server, and the prologue of the Noise handshake.
const (
	OpenPath = "/tertulia/v1/open"
	SayPath  = "/tertulia/v1/say"
	Prologue = "tertulia page v1"
)

// Suite is the cipher suite of Noise_NX_25519_ChaChaPoly_SHA256.
var Suite = noise.NewCipherSuite(noise.DH25519, noise.CipherChaChaPoly, noise.HashSHA256)

// Intervals and timeouts.
const (
	// awayAfter is the silence after which a page is away. A page sends a frame at least every 5 s. Its channel stays
	// open for longer, so that a pause in the Wi-Fi does not abort its transfers.
	awayAfter = 8 * time.Second

	Heartbeat    = 1500 * time.Millisecond // a page disconnects after missing about two heartbeats
	frameTimeout = 30 * time.Second        // timeout for reading or writing one frame
	idleTimeout  = time.Minute             // the channel is closed if the page sends nothing for this long

	trailerDelay = 50 * time.Millisecond // delay of the extra heartbeat after a burst of messages
)

type channelID [16]byte

// Server accepts channels. Set its exported fields before the first request.
type Server struct {
	Key     *ecdh.PrivateKey
	Serve   func(context.Context, *Conn) // handles one channel, which is closed when Serve returns
	Max     int                          // maximum number of channels
	MaxHost int                          // maximum number of channels per remote address

	mu     sync.Mutex
	open   map[channelID]*Conn
	byHost map[string]int
	closed bool

	serving sync.WaitGroup // counts open channels
}

// Handle adds the routes to a mux.
func (s *Server) Handle(mux *http.ServeMux) {
	s.open, s.byHost = make(map[channelID]*Conn), make(map[string]int)
	for path, serve := range map[string]http.HandlerFunc{OpenPath: s.stream, SayPath: s.receiveFrames} {
		mux.HandleFunc("POST "+path, func(w http.ResponseWriter, r *http.Request) {
			SetHeaders(w.Header())
			serve(w, r)
		})
	}
}

// SetHeaders sets the response headers for OpenPath and SayPath.
func SetHeaders(h http.Header) {
	// Pages served by other members fail over to this node. Allowing any origin is safe because no cookies are used.
	h.Set("Access-Control-Allow-Origin", "*")
	h.Set("Content-Type", "application/octet-stream")
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Cache-Control", "no-store, no-transform")
	h.Set("X-Accel-Buffering", "no")
}

// Wait refuses new channels, and waits until all open ones have ended.
func (s *Server) Wait() {
	s.mu.Lock()
	s.closed = true
	s.mu.Unlock()
	s.serving.Wait()
}

// stream handles OpenPath. It completes the handshake, and then streams the node's frames in the response
// body.
func (s *Server) stream(w http.ResponseWriter, r *http.Request) {
	c := newConn(w, r)
	defer c.end()
	var id channelID
	rand.Read(id[:])
	_ = c.control.SetReadDeadline(time.Now().Add(frameTimeout)) // net/http's ResponseWriter supports deadlines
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
	defer c.close()
	if c.start(reply) == nil {
		s.Serve(c.ctx, c)
	}
}

// handshake reads the page's handshake message, sets c's keys and returns the reply.
func (s *Server) handshake(c *Conn, body io.Reader, id channelID) ([]byte, error) {
	first, err := io.ReadAll(io.LimitReader(body, int64(Suite.DHLen())+1))
	if err != nil || len(first) != Suite.DHLen() {
		return nil, errors.Join(errMalformed, err)
	}
	state, err := noise.NewHandshakeState(noise.Config{
		CipherSuite:   newSuite(s.Key),
		Pattern:       noise.HandshakeNX,
		Prologue:      []byte(Prologue),
		StaticKeypair: noiseKey(s.Key),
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

// receiveFrames handles SayPath, on which a page sends frames. An invalid frame does not close the channel, because an
// eavesdropper can see the channel id.
func (s *Server) receiveFrames(w http.ResponseWriter, r *http.Request) {
	control := http.NewResponseController(w)
	_ = control.SetReadDeadline(time.Now().Add(frameTimeout))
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
		_ = control.SetReadDeadline(time.Now().Add(frameTimeout))
		err = c.receive(r.Body)
	}
	if _ = control.SetWriteDeadline(time.Now().Add(frameTimeout)); !errors.Is(err, io.EOF) {
		http.Error(w, "The frame was not taken.", http.StatusBadRequest)
		return
	}
	w.WriteHeader(http.StatusNoContent)
}

func (s *Server) add(id channelID, c *Conn, host string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed || len(s.open) >= s.Max || s.byHost[host] >= s.MaxHost {
		return false
	}
	s.serving.Add(1)
	s.open[id] = c
	s.byHost[host]++
	return true
}

func (s *Server) remove(id channelID, host string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.serving.Done()
	delete(s.open, id)
	s.byHost[host]--
	if s.byHost[host] == 0 {
		delete(s.byHost, host)
	}
}
