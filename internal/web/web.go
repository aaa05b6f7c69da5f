// Package web serves a node's conversations as a page, to phones and other browsers. Each open page has a sealed
// channel and a session of package present; the page only draws what that session shows. The node decides who
// may come in, and when the port is open.
package web

import (
	"context"
	"crypto/ecdh"
	"crypto/tls"
	"errors"
	"log/slog"
	"net"
	"net/http"
	"sync"
	"time"

	"tertulia/chat"
	"tertulia/internal/web/page"
	"tertulia/internal/web/reader"
	"tertulia/internal/web/sealed"
)

// Node is what the server needs of a node.
type Node interface {
	chat.Node
	chat.Phones
	chat.Cards

	PageListener() net.Listener
	PageKey() *ecdh.PrivateKey
	Door(ctx context.Context, secret string, local bool) (chat.Door, error)
	Visit(ctx context.Context, pass chat.Pass, waiting func(chat.Waiting)) (chat.Visit, error)
	PageServers(ctx context.Context, room string) []chat.PageServer
	Installers() []chat.Installer
}

// Config says how the page is served.
type Config struct {
	TLS     *tls.Config // nil: plain HTTP
	Proxied bool        // all pages come from the address of a proxy, which says nothing of them
	Log     *slog.Logger
}

// Limits of HTTP.
const (
	maxHeaderBytes = 16 << 10
	headerWait     = 10 * time.Second
	idleWait       = 45 * time.Second // longer than between two heartbeats of a page
)

type server struct {
	Config
	node      Node
	audiences reader.Audiences
	people    people
	pictures  *pictures
	visits    sync.Map       // of *visit, by ticket
	channels  sync.WaitGroup // counts connections, so it outlasts their channels
}

// Serve serves the page until ctx ends, and then returns nil.
func Serve(ctx context.Context, n Node, cfg Config) error {
	s := &server{Config: cfg, node: n, audiences: reader.Audiences{Node: n}, pictures: newPictures()}
	channels := &sealed.Server{Key: n.PageKey(), Serve: s.serveChannel, Max: maxChannels, MaxHost: maxHostChannels}
	connections := &connections{maxHost: maxHostConnections, open: &s.channels}
	if cfg.Proxied {
		channels.MaxHost, connections.maxHost = maxChannels, maxConnections
	}
	mux := http.NewServeMux()
	channels.Handle(mux)
	mux.HandleFunc("GET /installers/{$}", s.listInstallers)
	mux.HandleFunc("GET /installers/{name}", s.sendInstaller)
	mux.Handle("GET /", page.Handler())
	srv := &http.Server{
		Handler: mux, MaxHeaderBytes: maxHeaderBytes, ReadHeaderTimeout: headerWait, ReadTimeout: headerWait, WriteTimeout: idleWait, IdleTimeout: idleWait,
		BaseContext: func(net.Listener) context.Context { return ctx }, ConnState: connections.count,
		ErrorLog: slog.NewLogLogger(cfg.Log.Handler(), slog.LevelDebug),
	}
	l := n.PageListener()
	if cfg.TLS != nil {
		only := cfg.TLS.Clone()
		only.NextProtos = []string{"http/1.1"} // limits count connections
		l = tls.NewListener(l, only)
	}
	defer context.AfterFunc(ctx, func() { srv.Close() })()
	err := srv.Serve(l)
	srv.Close()
	s.channels.Wait()
	if ctx.Err() != nil || errors.Is(err, net.ErrClosed) {
		return nil
	}
	return err
}
