package client

import (
	"context"
	"net"
	"net/http"

	"connectrpc.com/connect"

	"tertulia/api/schema"
	"tertulia/api/tertulia/v1/tertuliav1connect"
)

// newLocalClient returns the client of a node on this computer. It can save one file at a time over a separate
// HTTP/1.1 connection, which saves HTTP/2's copies and goroutine switches. A remote node needs HTTP/2, whose pings
// detect a dead connection.
func newLocalClient(dial func(ctx context.Context) (net.Conn, error), token string) *Client {
	c := newClient(dial, token, localPingTimeouts, uncompressed)
	var round http.RoundTripper = &http.Transport{DialContext: c.transport.DialContext, DisableKeepAlives: true}
	if token != "" {
		round = bearer{token, round}
	}
	c.saving = make(chan tertuliav1connect.ChatServiceClient, 1)
	c.saving <- tertuliav1connect.NewChatServiceClient(&http.Client{Transport: round}, baseURL,
		uncompressed, connect.WithCodec(schema.PartCodec{}), connect.WithReadMaxBytes(maxResponseBytes))
	return c
}

// savingService returns the service for saving a file: the separate connection if there is one and it is free, and
// otherwise the shared one. The caller must call release afterwards.
func (c *Client) savingService() (service tertuliav1connect.ChatServiceClient, release func()) {
	select {
	case service = <-c.saving:
		return service, func() { c.saving <- service }
	default:
		return c.files, func() {}
	}
}
