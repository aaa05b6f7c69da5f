package apitest

import (
	"context"
	"log/slog"
	"net"
	"path/filepath"
	"testing"

	"tertulia/api"
)

// Server serves a node on a unix socket. A test can stop it and start it again.
type Server struct {
	t    testing.TB
	node api.Node
	path string
	stop context.CancelFunc
	done chan error

	hangUp context.CancelFunc // closes all connections
}

// Serve serves n until the test ends.
func Serve(t testing.TB, n api.Node) *Server {
	s := &Server{t: t, node: n, path: filepath.Join(t.TempDir(), "s")}
	s.Start()
	t.Cleanup(func() {
		s.hangUp() // else the server waits a second for its clients to go
		s.Stop()
	})
	return s
}

// Start serves again after Stop.
func (s *Server) Start() {
	l, err := net.Listen("unix", s.path)
	if err != nil {
		s.t.Fatal(err)
	}
	ctx, stop := context.WithCancel(context.Background())
	s.stop, s.done = stop, make(chan error, 1)
	var connected context.Context
	connected, s.hangUp = context.WithCancel(context.Background())
	go func() {
		s.done <- api.Serve(ctx, listener{l, connected}, api.NewHandler(s.node, slog.New(slog.DiscardHandler)))
	}()
}

// Stop shuts the server down gracefully, as a stopping node does.
func (s *Server) Stop() {
	if s.stop == nil {
		return
	}
	s.stop()
	s.stop = nil
	if err := <-s.done; err != nil {
		s.t.Error(err)
	}
}

// Address returns the server's address in the format of the file DIR/api.
func (s *Server) Address() string { return "unix:" + s.path }

// Dial connects to the server.
func (s *Server) Dial(ctx context.Context) (net.Conn, error) {
	return new(net.Dialer).DialContext(ctx, "unix", s.path)
}

// listener closes its connections when ctx ends.
type listener struct {
	net.Listener
	ctx context.Context
}

func (l listener) Accept() (net.Conn, error) {
	c, err := l.Listener.Accept()
	if err == nil {
		context.AfterFunc(l.ctx, func() { c.Close() })
	}
	return c, err
}
