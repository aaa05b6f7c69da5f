package web

import (
	"context"
	"log/slog"
	"net"
	"net/http"
	"slices"
	"sync"

	"tertulia/chat"
	"tertulia/internal/web/gateway"
	"tertulia/internal/web/sealed"
)

// serveTunnels serves the node's tunnels until ctx is done. A mailbox forwards requests through them, and a member
// answers those requests.
func (s *server) serveTunnels(ctx context.Context, g *gateway.Gateway) {
	var tunnels sync.WaitGroup
	defer tunnels.Wait()
	for {
		select {
		case <-ctx.Done():
			return
		case t := <-s.node.PageTunnels():
			if s.node.ForwardsPages() {
				tunnels.Go(func() { g.Forward(ctx, gateway.Route{Key: t.Key, Room: t.Room, Link: t.Link}, t.Conn) })
			} else {
				tunnels.Go(func() { s.answerTunnel(ctx, t) })
			}
		}
	}
}

// answerTunnel serves the channels that a mailbox forwards, until the tunnel breaks or ctx is done.
func (s *server) answerTunnel(ctx context.Context, t chat.PageTunnel) {
	ctx, broken := context.WithCancel(context.WithValue(ctx, mailboxOrigin{}, t.Origin))
	defer broken()
	channels := &sealed.Server{
		Key:     s.node.PageKey(),
		Serve:   s.serveChannel,
		Max:     maxTunnelChannels,
		MaxHost: maxTunnelChannels,
	}
	mux := http.NewServeMux()
	channels.Handle(mux)
	srv := &http.Server{
		Handler:           mux,
		Protocols:         gateway.Protocols(),
		MaxHeaderBytes:    maxHeaderBytes,
		ReadHeaderTimeout: headerWait,
		HTTP2:             gateway.HTTP2(),
		BaseContext:       func(net.Listener) context.Context { return ctx },
		ErrorLog:          slog.NewLogLogger(s.Log.Handler(), slog.LevelDebug),
	}
	_ = srv.Serve(&tunnelListener{conn: tunnelConn{t.Conn, broken}, done: ctx.Done()}) // returns once ctx is done
	t.Conn.Close()
	channels.Wait()
}

// tunnelConn reports that the HTTP server has closed a tunnel.
type tunnelConn struct {
	net.Conn
	closed func()
}

// Close implements net.Conn.
func (c tunnelConn) Close() error {
	c.closed()
	return c.Conn.Close()
}

// tunnelListener is a net.Listener that accepts one connection, and fails once done is closed.
type tunnelListener struct {
	conn     net.Conn
	done     <-chan struct{}
	accepted bool
}

// Accept implements net.Listener.
func (l *tunnelListener) Accept() (net.Conn, error) {
	if !l.accepted {
		l.accepted = true
		return l.conn, nil
	}
	<-l.done
	return nil, net.ErrClosed
}

// Close implements net.Listener.
func (*tunnelListener) Close() error { return nil }

// Addr implements net.Listener.
func (l *tunnelListener) Addr() net.Addr { return l.conn.LocalAddr() }

// mailboxOrigin is the context key for the web address of the mailbox that has forwarded a channel.
type mailboxOrigin struct{}

// forwardedBy returns the web address of the mailbox that has forwarded a channel, or "" for a direct channel.
func forwardedBy(ctx context.Context) string {
	origin, _ := ctx.Value(mailboxOrigin{}).(string)
	return origin
}

// mayForward reports whether the mailbox at origin may forward a page to d. Only that mailbox's own rooms qualify.
// The owner's page and projectors never do, because the mailbox could replace their code.
func (s *server) mayForward(ctx context.Context, origin string, d chat.Door) bool {
	if d.Mine || d.Projector {
		return false
	}
	return slices.ContainsFunc(s.node.PageServers(ctx, d.RoomID), func(x chat.PageServer) bool {
		return x.Mailbox && x.Origin == origin
	})
}

// mailboxOf returns the web address of a room's mailbox, or "" if it has none.
func (s *server) mailboxOf(ctx context.Context, room string) string {
	for _, x := range s.node.PageServers(ctx, room) {
		if x.Mailbox {
			return x.Origin
		}
	}
	return ""
}
