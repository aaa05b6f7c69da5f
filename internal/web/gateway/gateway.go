// Package gateway forwards the encrypted channels of web pages from a mailbox to the members that serve them.
//
// Each member keeps one tunnel open to the mailbox, and the gateway sends HTTP/2 requests through it. A page names
// its member by the fingerprint of that member's page key. The channel is encrypted between the page and the member,
// so the gateway sees only addresses, sizes and times.
package gateway

import (
	"context"
	"io"
	"net"
	"net/http"
	"sync"
	"time"

	"tertulia/internal/web/sealed"
)

// Limits of a gateway. An open page holds one request, and briefly a second one while it sends. Each member has its
// own limit and its own tunnel, so the phones of one member cannot use up what another's need.
const (
	MaxMemberRequests = 2048 // concurrent requests to one member
	maxHostRequests   = 1024 // concurrent requests from one IP address to one member
	maxBodyBytes      = 512 << 10

	bodyWait  = time.Minute      // time for a page to send a request's body
	writeWait = 30 * time.Second // time for a page to accept one piece of a response

	// streamWindow is how much of a response the gateway buffers for a slow page. The window of the whole tunnel has
	// room for all of them, so a slow page never blocks another.
	streamWindow = 64 << 10
	copyBytes    = 4 << 10
)

// Gateway is the set of tunnels at a mailbox. The zero value is ready to use.
type Gateway struct {
	Proxied bool // the mailbox is behind a proxy, so remote addresses do not identify clients

	mu      sync.Mutex
	members map[string]*member // by the fingerprint of the page key
}

// member is the tunnel to one member. Gateway.mu guards its counters.
type member struct {
	tunnel   *http.ClientConn
	requests int
	byHost   map[string]int
}

// Protocols returns the protocols that both ends of a tunnel speak. The tunnel itself is encrypted already.
func Protocols() *http.Protocols {
	var p http.Protocols
	p.SetUnencryptedHTTP2(true)
	return &p
}

// Forward sends the requests for key through conn. It returns when the tunnel breaks or ctx is done, and closes conn.
func (g *Gateway) Forward(ctx context.Context, key string, conn net.Conn) {
	defer conn.Close()
	transport := &http.Transport{
		Protocols:   Protocols(),
		DialContext: func(context.Context, string, string) (net.Conn, error) { return conn, nil },
		HTTP2:       &http.HTTP2Config{MaxReceiveBufferPerStream: streamWindow, MaxReceiveBufferPerConnection: MaxMemberRequests * streamWindow},
	}
	tunnel, err := transport.NewClientConn(ctx, "http", "member:80")
	if err != nil {
		return
	}
	defer tunnel.Close()
	ctx, broken := context.WithCancel(ctx)
	defer broken()
	tunnel.SetStateHook(func(c *http.ClientConn) {
		if c.Err() != nil {
			broken()
		}
	})
	m := &member{tunnel: tunnel, byHost: make(map[string]int)}
	g.mu.Lock()
	if g.members == nil {
		g.members = make(map[string]*member)
	}
	g.members[key] = m
	g.mu.Unlock()
	if tunnel.Err() == nil {
		<-ctx.Done()
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.members[key] == m { // a newer tunnel may have replaced this one
		delete(g.members, key)
	}
}

// Handle adds the routes of the encrypted channel to a mux.
func (g *Gateway) Handle(mux *http.ServeMux) {
	mux.HandleFunc("POST "+sealed.OpenPath, g.serve)
	mux.HandleFunc("POST "+sealed.SayPath, g.serve)
}

// serve forwards one request. No header passes in either direction: a member must not learn a phone's address, and
// must not be able to place content of its own on the mailbox's origin.
func (g *Gateway) serve(w http.ResponseWriter, r *http.Request) {
	sealed.SetHeaders(w.Header())
	host, _, _ := net.SplitHostPort(r.RemoteAddr)
	m, refusal := g.acquire(r.URL.Query().Get("to"), host)
	if m == nil {
		w.WriteHeader(refusal)
		return
	}
	defer g.release(m, host)
	control := http.NewResponseController(w)
	_ = control.SetReadDeadline(time.Now().Add(bodyWait)) // net/http's ResponseWriter supports deadlines
	_ = control.SetWriteDeadline(time.Now().Add(bodyWait + writeWait))
	out, err := http.NewRequestWithContext(r.Context(), http.MethodPost, "http://member"+r.URL.Path, http.MaxBytesReader(w, r.Body, maxBodyBytes))
	if err != nil {
		w.WriteHeader(http.StatusBadRequest)
		return
	}
	answer, err := m.tunnel.RoundTrip(out)
	if err != nil {
		w.WriteHeader(http.StatusBadGateway)
		return
	}
	defer answer.Body.Close()
	if answer.StatusCode != http.StatusOK {
		w.WriteHeader(max(answer.StatusCode, http.StatusNoContent)) // an informational status would not end the response
		return
	}
	_ = control.SetReadDeadline(time.Time{})
	_, _ = io.CopyBuffer(flushing{w, control}, answer.Body, make([]byte, copyBytes)) // either end may close the channel
}

// acquire counts a request to the member with this key. If it cannot, it returns the HTTP status of the refusal.
func (g *Gateway) acquire(key, host string) (m *member, refusal int) {
	g.mu.Lock()
	defer g.mu.Unlock()
	switch m = g.members[key]; {
	case m == nil:
		return nil, http.StatusBadGateway
	case m.requests >= MaxMemberRequests, m.byHost[host] >= maxHostRequests && !g.Proxied:
		return nil, http.StatusServiceUnavailable
	}
	m.requests++
	m.byHost[host]++
	return m, 0
}

func (g *Gateway) release(m *member, host string) {
	g.mu.Lock()
	defer g.mu.Unlock()
	m.requests--
	if m.byHost[host]--; m.byHost[host] == 0 {
		delete(m.byHost, host)
	}
}

// flushing sends each write to the page at once.
type flushing struct {
	w       io.Writer
	control *http.ResponseController
}

// Write implements io.Writer.
func (f flushing) Write(b []byte) (int, error) {
	_ = f.control.SetWriteDeadline(time.Now().Add(writeWait))
	n, err := f.w.Write(b)
	if err != nil {
		return n, err
	}
	return n, f.control.Flush()
}
