// Package web serves a node's rooms as a web page for phones and other browsers.
//
// Each open page has an encrypted channel (package sealed) and its own [present.Session] on the node. Package
// view converts the session's snapshots to incremental updates, and the page only renders them. File
// transfers use separate channels, authorized by the session's ticket. Rate limits apply per person. The node
// decides who is admitted and when the port is open.
//
// A page sends its person's key to the node, which supplies the page's code anyway. The channel runs over plain HTTP
// because phones reject self-signed certificates; docs/security.md#phones says what an attacker can do as a result.
package web

import (
	"context"
	"crypto/ecdh"
	"crypto/tls"
	"errors"
	"log/slog"
	"net"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"tertulia/chat"
	"tertulia/internal/web/gateway"
	"tertulia/internal/web/page"
	"tertulia/internal/web/reader"
	"tertulia/internal/web/sealed"
)

// Node is what the server needs of a node.
type Node interface {
	ownerNode
	claimNode
	pushNode
	chat.Cards
	chat.PhoneReading

	PageListener() net.Listener
	PageKey() *ecdh.PrivateKey
	Door(ctx context.Context, secret string, local bool) (chat.Door, error)
	Visit(ctx context.Context, pass chat.Pass, waiting func(chat.Waiting)) (chat.Visit, error)
	PageServers(ctx context.Context, room string) []chat.PageServer
	OfflinePageServers(ctx context.Context, room string) []chat.PageServer
	Removals(ctx context.Context, room string) (ids []string, next string)
	PhoneMessage(ctx context.Context, room, clientID string) (id string)
	PageTunnels() <-chan chat.PageTunnel
	ForwardsPages() bool
	WebPeers() http.Handler
	Installers() []chat.Installer
}

// Config says how the page is served.
type Config struct {
	TLS     *tls.Config // nil: plain HTTP
	Proxied bool        // behind a proxy, so remote addresses do not identify clients
	Log     *slog.Logger

	pushTransport http.RoundTripper // test hook: replaces the connections to push services
	minCrowd      int               // test hook: replaces the constant
	helloWait     time.Duration     // test hook: replaces the constant
	copyClock     func() time.Time  // test hook: replaces time.Now in the rate limit for copies
}

// HTTP server limits.
const (
	maxHeaderBytes = 16 << 10
	headerWait     = 10 * time.Second
	idleWait       = 45 * time.Second // must exceed a page's heartbeat interval
	maxStreams     = 128              // HTTP/2 requests on one connection; a browser's tabs and transfers share it
	maxUnreadBytes = 256 << 10        // buffered request bodies on one HTTP/2 connection
)

type server struct {
	Config
	node       Node
	roomCaches reader.RoomCaches
	quotas     quotaTable
	pictures   *pictureCache
	pusher     *pusher
	sessions   sync.Map       // active page sessions, by ticket
	channels   sync.WaitGroup // counts open connections, which outlive their channels
}

// withPeers passes the WebSocket requests for the root path to peers, unless that is nil. They come from other nodes;
// the page uses no WebSocket.
func withPeers(files, peers http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if peers != nil && r.URL.Path == "/" && strings.EqualFold(r.Header.Get("Upgrade"), "websocket") {
			peers.ServeHTTP(w, r)
			return
		}
		files.ServeHTTP(w, r)
	})
}

// Serve serves the page until ctx ends, and then returns nil.
func Serve(ctx context.Context, n Node, cfg Config) error {
	if cfg.copyClock == nil {
		cfg.copyClock = time.Now
	}
	s := &server{Config: cfg, node: n, roomCaches: reader.RoomCaches{Node: n}, pictures: newPictureCache()}
	var err error
	s.pusher, err = newPusher(ctx, n, cfg, &s.sessions)
	if err != nil {
		return err
	}
	channels := &sealed.Server{Key: n.PageKey(), Serve: s.serveChannel, Max: maxChannels, MaxHost: maxHostChannels}
	connections := &connections{maxHost: maxHostConnections, open: &s.channels}
	if cfg.Proxied {
		channels.MaxHost, connections.maxHost = maxChannels, maxConnections
	}
	mux := http.NewServeMux()
	forwarding := &gateway.Gateway{Proxied: cfg.Proxied}
	if n.ForwardsPages() {
		forwarding.Handle(mux)
	} else {
		channels.Handle(mux)
	}
	tasksCtx, stopTasks := context.WithCancel(ctx)
	s.channels.Go(func() { s.serveTunnels(tasksCtx, forwarding) })
	s.channels.Go(func() { s.pusher.run(tasksCtx) })
	mux.HandleFunc("GET /installers/{$}", s.listInstallers)
	mux.HandleFunc("GET /installers/{name}", s.sendInstaller)
	mux.Handle("GET /", withPeers(page.Handler(), n.WebPeers()))
	srv := &http.Server{
		Handler:           mux,
		MaxHeaderBytes:    maxHeaderBytes,
		ReadHeaderTimeout: headerWait,
		ReadTimeout:       headerWait,
		WriteTimeout:      idleWait,
		IdleTimeout:       idleWait,
		BaseContext:       func(net.Listener) context.Context { return ctx },
		ConnState:         connections.count,
		ErrorLog:          slog.NewLogLogger(cfg.Log.Handler(), slog.LevelDebug),
	}
	l := n.PageListener()
	if cfg.TLS != nil {
		only := cfg.TLS.Clone()
		// A member offers no HTTP/2, because the limits count connections. Other protocols stay, such as that of an ACME
		// challenge; the server closes their connections after the handshake.
		others := slices.DeleteFunc(slices.Clone(only.NextProtos), func(p string) bool { return p == "h2" })
		only.NextProtos = append([]string{"http/1.1"}, others...)
		// A mailbox limits requests instead, and saves memory if a page needs one connection instead of two.
		if n.ForwardsPages() {
			srv.HTTP2 = &http.HTTP2Config{
				MaxConcurrentStreams:          maxStreams,
				MaxReceiveBufferPerConnection: maxUnreadBytes,
			}
			only.NextProtos = append([]string{"h2"}, only.NextProtos...)
		}
		l = tls.NewListener(l, only)
	}
	defer context.AfterFunc(ctx, func() { srv.Close() })()
	err = srv.Serve(l)
	srv.Close()
	stopTasks()
	s.channels.Wait()
	if ctx.Err() != nil || errors.Is(err, net.ErrClosed) {
		return nil
	}
	return err
}
