// Package client reaches a node over its service: the same calls as on the node
// itself, over any connection.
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
	maxResponseBytes = 160 << 20 // one response: chat.MaxPage messages of chat.MaxTextBytes, and what is around them
)

// patience is how long a connection may be silent before a ping is sent, and how long the
// answer may take. A node on this computer dies with its connection, so that is only a
// second net.
type patience struct{ silence, answer time.Duration }

var localPatience = patience{15 * time.Second, 15 * time.Second}

// uncompressed asks for answers without compression. On one computer, compressing takes longer than sending.
var uncompressed = connect.WithAcceptCompression("gzip", nil, nil)

// Client is a node at the other end of a connection. It is safe for concurrent
// use. A call returns a *chat.Error when the node refuses or does not answer, and
// dials again when the connection is broken.
type Client struct {
	service      tertuliav1connect.ChatServiceClient
	files        tertuliav1connect.ChatServiceClient // the same without compression: most files are compressed
	phones       tertuliav1connect.PhoneServiceClient
	cards        tertuliav1connect.CardServiceClient
	mailboxes    tertuliav1connect.MailboxServiceClient
	mailboxAdmin tertuliav1connect.MailboxAdminServiceClient
	transport    *http.Transport
	unsent       unsent
	mover        *mover  // nil for a client of one node
	writer       *Client // sends messages; nil: this one does
	end          func()  // called by Close, if set
}

// New returns the client of the node that dial connects to.
func New(dial func(ctx context.Context) (net.Conn, error)) *Client {
	return newClient(dial, "", localPatience)
}

// newClient sends token, unless it is empty, with every call.
func newClient(dial func(ctx context.Context) (net.Conn, error), token string, p patience, options ...connect.ClientOption) *Client {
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
	const base = "http://localhost" // only a form: dial decides where calls go
	calls, limit := &http.Client{Transport: round}, connect.WithReadMaxBytes(maxResponseBytes)
	service := func(o ...connect.ClientOption) tertuliav1connect.ChatServiceClient {
		return tertuliav1connect.NewChatServiceClient(calls, base, append(o, limit)...)
	}
	return &Client{
		service:      service(options...),
		files:        service(uncompressed),
		phones:       tertuliav1connect.NewPhoneServiceClient(calls, base, limit),
		cards:        tertuliav1connect.NewCardServiceClient(calls, base, limit),
		mailboxes:    tertuliav1connect.NewMailboxServiceClient(calls, base, limit),
		mailboxAdmin: tertuliav1connect.NewMailboxAdminServiceClient(calls, base, limit),
		transport:    transport,
	}
}

// Close closes idle connections. Streams end with their contexts.
func (c *Client) Close() {
	c.transport.CloseIdleConnections()
	if c.end != nil {
		c.end()
	}
}

// call makes one unary call.
func call[Req, Resp any](ctx context.Context, method func(context.Context, *connect.Request[Req]) (*connect.Response[Resp], error), req *Req) (*Resp, error) {
	resp, err := method(ctx, connect.NewRequest(req))
	if err != nil {
		return nil, failure(ctx, err)
	}
	return resp.Msg, nil
}

// failure returns the error of a call: that of ctx if the caller ended it, else
// a *chat.Error.
func failure(ctx context.Context, err error) error {
	if ctx.Err() != nil {
		return ctx.Err()
	}
	return schema.ChatError(err)
}
