package p2p

import (
	"context"
	"errors"
	"fmt"
	"net"
	"time"

	"github.com/libp2p/go-libp2p/core/network"

	"tertulia/ordering"
	"tertulia/p2p/wire"
)

// A tunnel is a stream that a member opens to a mailbox, so that the mailbox can forward the requests of web pages
// to it. Because the member dials, a tunnel also works behind NAT. Each side sends one handshake frame, and the rest
// of the stream is opaque to this package.

// Tunnel opens a tunnel to a mailbox. If the reply is a refusal, the connection is nil. Otherwise the connection
// lasts until the caller closes it or ctx is done.
func (c *client) Tunnel(
	ctx context.Context,
	to ordering.DeviceKey,
	req wire.MailRequest,
) (net.Conn, wire.MailReply, error) {
	s, err := c.dial(ctx, to, protocolTunnel)
	if err != nil {
		return nil, wire.MailReply{}, err
	}
	stream := newConn(ctx, s, requestWait)
	var reply *wire.MailReply
	if err = stream.w.Send(&req); err == nil {
		reply, err = expect[*wire.MailReply](stream, requestWait)
	}
	if err != nil {
		stream.end(err)
		return nil, wire.MailReply{}, fmt.Errorf("p2p: open a tunnel to %s: %w", PeerIDOf(to), err)
	}
	if reply.Refused != "" {
		stream.end(nil)
		return nil, *reply, nil
	}
	tunnel, err := newTunnelConn(s, stream)
	return tunnel, *reply, err
}

// tunnel handles the handshake of a tunnel at a mailbox.
func (v *server) tunnel(s network.Stream, d ordering.DeviceKey, wait time.Duration, release func()) {
	defer release()
	stream := newConn(v.ctx, s, requestWait)
	req, err := expect[*wire.MailRequest](stream, wait)
	if err != nil {
		v.refuse(d, err)
		stream.end(err)
		return
	}
	reply, serve := v.cfg.Tunnel(d, *req)
	if err := stream.w.Send(&reply); err != nil || reply.Refused != "" {
		stream.end(err)
		return
	}
	if tunnel, err := newTunnelConn(s, stream); err == nil {
		serve(tunnel)
	}
}

// newTunnelConn adapts a stream to net.Conn after its handshake. Closing the connection resets the stream, which
// also ends a blocked read or write.
func newTunnelConn(s network.Stream, c *conn) (net.Conn, error) {
	tunnel, err := newClientConn(s, c, func() {
		c.stop()
		_ = s.Reset() // best effort
	})
	if err != nil {
		return nil, errors.Join(err, tunnel.Close())
	}
	return tunnel, nil
}
