// Package client is the Go client of a node's API. A [Client] offers the same methods as the node itself.
//
// [Local] connects to the node of a data directory, [New] uses any dial function, and [NewRemote] fails over
// between several nodes. [Client.Attach] opens a [Stream] of a room's messages, whose [Cursor] lets a later
// stream resume without gaps or duplicates, even on another node.
package client

import (
	"context"
	"net"
	"net/http"
	"time"

	"connectrpc.com/connect"

	"tertulia/api/schema"
	"tertulia/api/tertulia/v1/tertuliav1connect"
)

const (
	// maxResponseBytes fits chat.MaxPage messages of chat.MaxTextBytes each, plus overhead.
	maxResponseBytes = 160 << 20

	baseURL = "http://localhost" // placeholder; dial chooses the real destination
)

// pingTimeouts holds the HTTP/2 keepalive timeouts: the idle time before a ping, and the time allowed for its
// reply. For a local node they are only a fallback, because the connection closes when the node dies.
type pingTimeouts struct{ silence, answer time.Duration }

var localPingTimeouts = pingTimeouts{15 * time.Second, 15 * time.Second}

// uncompressed disables response compression, which on a local connection takes longer than sending the data.
var uncompressed = connect.WithAcceptCompression("gzip", nil, nil)

// Client calls a node over a connection, and redials if the connection breaks. It is safe for concurrent use.
// Its methods return a *chat.Error if the node rejects a call or is unreachable.
type Client struct {
	service tertuliav1connect.ChatServiceClient
	// files is service without compression, because most files are already compressed.
	files        tertuliav1connect.ChatServiceClient
	phones       tertuliav1connect.PhoneServiceClient
	claims       tertuliav1connect.ClaimServiceClient
	signOuts     tertuliav1connect.SignOutServiceClient
	timers       tertuliav1connect.TimerServiceClient
	extended     tertuliav1connect.ExtendedServiceClient
	internet     tertuliav1connect.InternetServiceClient
	roomProfiles tertuliav1connect.RoomProfileServiceClient
	cards        tertuliav1connect.CardServiceClient
	mailboxes    tertuliav1connect.MailboxServiceClient
	mailboxAdmin tertuliav1connect.MailboxAdminServiceClient
	transport    *http.Transport
	unsent       unsent
	failover     *failover // nil unless created by NewRemote
	writer       *Client   // separate client for sending messages, or nil
	onClose      func()    // called by Close, if set

	saving chan tertuliav1connect.ChatServiceClient // holds the service of newLocalClient while it is unused
}

// New returns the client of the node that dial connects to.
func New(dial func(ctx context.Context) (net.Conn, error)) *Client {
	return newClient(dial, "", localPingTimeouts)
}

// newClient returns a client that sends token, if not empty, with every call.
func newClient(
	dial func(ctx context.Context) (net.Conn, error),
	token string,
	p pingTimeouts,
	options ...connect.ClientOption,
) *Client {
	var protocols http.Protocols
	protocols.SetUnencryptedHTTP2(true)
	transport := &http.Transport{
		Protocols:   &protocols,
		DialContext: func(ctx context.Context, _, _ string) (net.Conn, error) { return dial(ctx) },
		HTTP2:       &http.HTTP2Config{SendPingTimeout: p.silence, PingTimeout: p.answer},
	}
	var round http.RoundTripper = transport
	if token != "" {
		round = bearer{token, transport}
	}
	calls, limit := &http.Client{Transport: round}, connect.WithReadMaxBytes(maxResponseBytes)
	service := func(o ...connect.ClientOption) tertuliav1connect.ChatServiceClient {
		return tertuliav1connect.NewChatServiceClient(calls, baseURL, append(o, limit)...)
	}
	return &Client{
		service:      service(options...),
		files:        service(uncompressed, connect.WithCodec(schema.PartCodec{})),
		phones:       tertuliav1connect.NewPhoneServiceClient(calls, baseURL, limit),
		timers:       tertuliav1connect.NewTimerServiceClient(calls, baseURL, limit),
		extended:     tertuliav1connect.NewExtendedServiceClient(calls, baseURL, limit),
		internet:     tertuliav1connect.NewInternetServiceClient(calls, baseURL, limit),
		roomProfiles: tertuliav1connect.NewRoomProfileServiceClient(calls, baseURL, limit),
		claims:       tertuliav1connect.NewClaimServiceClient(calls, baseURL, limit),
		signOuts:     tertuliav1connect.NewSignOutServiceClient(calls, baseURL, limit),
		cards:        tertuliav1connect.NewCardServiceClient(calls, baseURL, limit),
		mailboxes:    tertuliav1connect.NewMailboxServiceClient(calls, baseURL, limit),
		mailboxAdmin: tertuliav1connect.NewMailboxAdminServiceClient(calls, baseURL, limit),
		transport:    transport,
	}
}

// Close closes idle connections. Streams end with their contexts.
func (c *Client) Close() {
	c.transport.CloseIdleConnections()
	if c.onClose != nil {
		c.onClose()
	}
}

// call makes one unary call.
func call[Req, Resp any](
	ctx context.Context,
	method func(context.Context, *connect.Request[Req]) (*connect.Response[Resp], error),
	req *Req,
) (*Resp, error) {
	resp, err := method(ctx, connect.NewRequest(req))
	if err != nil {
		return nil, failure(ctx, err)
	}
	return resp.Msg, nil
}

// failure converts the error of a failed call. It returns ctx.Err() if ctx is done, and a *chat.Error
// otherwise.
func failure(ctx context.Context, err error) error {
	if ctx.Err() != nil {
		return ctx.Err()
	}
	return schema.ChatError(err)
}
