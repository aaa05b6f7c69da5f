// Package gateway forwards the encrypted channels of web pages from a mailbox to the members that serve them.
//
// A member keeps one tunnel open to the mailbox for each room, and the gateway sends HTTP/2 requests through it. A
// page names its room, and its member by the fingerprint of that member's page key. The channel is encrypted between
// the page and the member, so the gateway sees only rooms, addresses, sizes and times.
//
// A page that has only just scanned a code does not know its room yet. It gets a short-lived channel, a door channel,
// through any tunnel of the member, reads the room's id there, and connects again.
package gateway

import (
	"context"
	"io"
	"maps"
	"net"
	"net/http"
	"net/netip"
	"slices"
	"sync"
	"time"

	"tertulia/internal/web/sealed"
)

// Limits of forwarded requests.
const (
	maxBodyBytes = 512 << 10

	bodyWait  = time.Minute      // time for a page to send a request's body
	writeWait = 30 * time.Second // time for a page to accept one piece of a response
	doorWait  = 20 * time.Second // lifetime of a door channel

	// maxStreams has room for the channels and the sending requests of a room, and for as many at the door.
	maxStreams = 4 * MaxRoomChannels
	// streamWindow is how much of one request or response is buffered while its reader is slow.
	streamWindow = 64 << 10
	// frameBytes is the least that HTTP/2 allows. net/http takes a buffer of one frame for each request that it sends.
	frameBytes = 16 << 10
	copyBytes  = 4 << 10
)

// Gateway is the set of tunnels at a mailbox. The zero value is ready to use.
type Gateway struct {
	Proxied bool // the mailbox is behind a proxy, so remote addresses do not identify clients

	channels, sending usage

	mu      sync.Mutex
	members map[string]map[string]*tunnel // by Route.Key, then by Route.Room
}

// Route says where a tunnel leads.
type Route struct {
	Key  string // the fingerprint of the member's page key
	Room string // the room's id
	Link string // the id of the mailbox link that added the room; all trial rooms share ""
}

type tunnel struct {
	Route
	conn *http.ClientConn
}

// HTTP2 returns the settings for both ends of a tunnel. The flow-control window of the tunnel has room for the
// windows of all its streams, so a request that is not being read never blocks another.
func HTTP2() *http.HTTP2Config {
	return &http.HTTP2Config{
		MaxConcurrentStreams:          maxStreams,
		MaxReadFrameSize:              frameBytes,
		MaxReceiveBufferPerStream:     streamWindow,
		MaxReceiveBufferPerConnection: maxStreams * streamWindow,
	}
}

// Protocols returns the protocols that both ends of a tunnel speak. The tunnel itself is encrypted already.
func Protocols() *http.Protocols {
	var p http.Protocols
	p.SetUnencryptedHTTP2(true)
	return &p
}

// Forward sends the requests for a route through conn. It returns when the tunnel breaks or ctx is done, and closes
// conn.
func (g *Gateway) Forward(ctx context.Context, to Route, conn net.Conn) {
	defer conn.Close()
	transport := &http.Transport{
		Protocols: Protocols(), HTTP2: HTTP2(),
		DialContext: func(context.Context, string, string) (net.Conn, error) { return conn, nil },
	}
	client, err := transport.NewClientConn(ctx, "http", "member:80")
	if err != nil {
		return
	}
	defer client.Close()
	ctx, broken := context.WithCancel(ctx)
	defer broken()
	client.SetStateHook(func(c *http.ClientConn) {
		if c.Err() != nil {
			broken()
		}
	})
	t := &tunnel{to, client}
	g.add(t)
	defer g.remove(t)
	if client.Err() == nil {
		<-ctx.Done()
	}
}

func (g *Gateway) add(t *tunnel) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.members == nil {
		g.members = make(map[string]map[string]*tunnel)
	}
	if g.members[t.Key] == nil {
		g.members[t.Key] = make(map[string]*tunnel)
	}
	g.members[t.Key][t.Room] = t
}

func (g *Gateway) remove(t *tunnel) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.members[t.Key][t.Room] == t { // a newer tunnel may have replaced this one
		delete(g.members[t.Key], t.Room)
	}
	if len(g.members[t.Key]) == 0 {
		delete(g.members, t.Key)
	}
}

// find returns a member's tunnel for a room. If there is none, it returns the tunnel for door channels, or nil. That
// is always the same tunnel, because all requests of a channel must take the same one.
func (g *Gateway) find(key, room string) *tunnel {
	g.mu.Lock()
	defer g.mu.Unlock()
	rooms := g.members[key]
	if t := rooms[room]; t != nil || len(rooms) == 0 {
		return t
	}
	return rooms[slices.Min(slices.Collect(maps.Keys(rooms)))]
}

// Handle adds the routes of the encrypted channel to a mux.
func (g *Gateway) Handle(mux *http.ServeMux) {
	mux.HandleFunc("POST "+sealed.OpenPath, func(w http.ResponseWriter, r *http.Request) { g.serve(w, r, &g.channels) })
	mux.HandleFunc("POST "+sealed.SayPath, func(w http.ResponseWriter, r *http.Request) { g.serve(w, r, &g.sending) })
}

// serve forwards one request, or refuses it at once if it exceeds a limit.
func (g *Gateway) serve(w http.ResponseWriter, r *http.Request, counted *usage) {
	sealed.SetHeaders(w.Header())
	query := r.URL.Query()
	t := g.find(query.Get("to"), query.Get("room"))
	if t == nil {
		w.WriteHeader(http.StatusBadGateway)
		return
	}
	var from netip.Prefix
	if !g.Proxied {
		from = networkOf(r.RemoteAddr)
	}
	ctx, shares := r.Context(), sharesOf(t.Route, from)
	if t.Room != query.Get("room") {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, doorWait)
		defer cancel()
		shares = doorShares(t.Route, from)
	}
	if reached := counted.acquire(shares); reached != "" {
		w.WriteHeader(http.StatusServiceUnavailable)
		_, _ = io.WriteString(w, string(reached)) // the page may have gone
		return
	}
	defer counted.release(shares)
	t.forward(ctx, w, r)
}

// forward passes a request and its response through the tunnel. No header passes in either direction: a member must
// not learn a phone's address, and must not be able to place content of its own on the mailbox's origin.
func (t *tunnel) forward(ctx context.Context, w http.ResponseWriter, r *http.Request) {
	control := http.NewResponseController(w)
	_ = control.SetReadDeadline(time.Now().Add(bodyWait)) // net/http's ResponseWriter supports deadlines
	_ = control.SetWriteDeadline(time.Now().Add(bodyWait + writeWait))
	body := http.MaxBytesReader(w, r.Body, maxBodyBytes)
	out, err := http.NewRequestWithContext(ctx, http.MethodPost, "http://member"+r.URL.Path, body)
	if err != nil {
		w.WriteHeader(http.StatusBadRequest)
		return
	}
	out.ContentLength = r.ContentLength // a known length needs only a buffer of that size
	answer, err := t.conn.RoundTrip(out)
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
