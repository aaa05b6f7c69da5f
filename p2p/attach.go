package p2p

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"slices"
	"time"

	"github.com/libp2p/go-libp2p"
	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/gologshim"
	"github.com/libp2p/go-libp2p/p2p/protocol/holepunch"

	"tertulia/election"
	"tertulia/ordering"
	"tertulia/p2p/discovery"
	"tertulia/p2p/internal/nat"
	"tertulia/p2p/internal/transports"
	"tertulia/p2p/wire"
)

// Clients on other machines use a node's API over a libp2p stream. Each side sends one handshake frame, and
// the rest of the stream carries the API.

// clientConn adapts a client's stream to net.Conn. Both ends use it.
type clientConn struct {
	network.Stream
	rest  io.Reader // the stream's data after the handshake
	close func()    // called once the stream is closed
}

func newClientConn(s network.Stream, c *conn, closed func()) (*clientConn, error) {
	return &clientConn{s, c.r.Rest(), closed}, s.SetDeadline(time.Time{})
}

func (c *clientConn) Read(b []byte) (int, error) { return c.rest.Read(b) }

func (c *clientConn) Close() error {
	err := c.Stream.Close()
	if err != nil {
		err = c.Reset()
	}
	c.close()
	return err
}

func (c *clientConn) LocalAddr() net.Addr { return peerAddr(c.Conn().LocalPeer()) }

func (c *clientConn) RemoteAddr() net.Addr { return peerAddr(c.Conn().RemotePeer()) }

// peerAddr is a peer as a net.Addr.
type peerAddr peer.ID

func (peerAddr) Network() string { return "libp2p" }

func (a peerAddr) String() string { return peer.ID(a).String() }

// attach handles the handshake of a remote client. The client occupies a slot for unknown peers until it is
// admitted.
func (v *server) attach(s network.Stream, d ordering.DeviceKey, wait time.Duration, release func()) {
	defer release()
	c := newConn(v.ctx, s, requestWait)
	req, err := expect[*wire.AttachRequest](c, wait)
	if err != nil {
		v.refuse(d, err)
		c.end(err)
		return
	}
	reply, serve := v.cfg.Handler.AdmitClient(v.ctx, *req)
	err = c.w.Send(&reply)
	if err != nil || reply.Refused != "" {
		c.end(err)
		return
	}
	// Protect the connection, because libp2p closes those beyond connsLow, starting with unknown peers.
	id, tag := s.Conn().RemotePeer(), s.ID()
	v.host.ConnManager().Protect(id, tag)
	client, err := newClientConn(s, c, func() {
		c.stop()
		v.host.ConnManager().Unprotect(id, tag)
	})
	if err != nil {
		client.Close()
		return
	}
	serve(client)
}

// Dialer connects a client to nodes on other machines. It joins no rooms and is not discoverable.
type Dialer struct{ base }

// clientDialWait is the timeout for dialling, including NAT traversal and relays, and for the handshake.
const clientDialWait = (dialRoundTrips + 1) * election.MaxRTT

// NewDialer returns a dialer for nodes with these addresses. The caller closes it.
func NewDialer(addrs []string, log *slog.Logger) (*Dialer, error) {
	gologshim.SetDefaultHandler(quietHandler{log.Handler()})
	holePunching := libp2p.EnableHolePunching(holepunch.DirectDialTimeout(nat.PunchWait))
	opts := append(transports.Options(writeWait, nil), libp2p.EnableRelay(), holePunching)
	relayed := slices.ContainsFunc(addrs, func(a string) bool { return ReachOf(a) == ReachRelay })
	if relayed { // hole punching needs a listening port
		opts = append(opts, libp2p.ListenAddrStrings(listenAddrs(Config{})...))
	} else {
		opts = append(opts, libp2p.NoListenAddrs)
	}
	h, err := libp2p.New(opts...)
	if err != nil {
		return nil, fmt.Errorf("p2p: start the host of a client: %w", err)
	}
	return &Dialer{base{log: log, host: h, mdns: discovery.NewMDNS(h.ID(), nil)}}, nil
}

// Close ends the connections.
func (d *Dialer) Close() error { return d.host.Close() }

// Dial connects to a node at the multiaddrs addrs and requests access to its API. If the reply is a refusal,
// the connection is nil.
func (d *Dialer) Dial(
	ctx context.Context,
	node ordering.DeviceKey,
	addrs []string,
	req wire.AttachRequest,
) (net.Conn, wire.AttachReply, error) {
	ctx, cancel := context.WithTimeout(ctx, clientDialWait)
	defer cancel()
	full := make([]string, len(addrs))
	for i, a := range addrs {
		full[i] = a + "/p2p/" + PeerIDOf(node)
	}
	discovery.Remember(d.host, d.infos(full)...)
	s, err := d.dial(ctx, node, protocolAttach)
	if err != nil {
		return nil, wire.AttachReply{}, err
	}
	c := newConn(ctx, s, requestWait)
	reply, err := attach(c, req)
	if !c.stop() {
		err = errors.Join(err, ctx.Err())
	}
	if err != nil || reply.Refused != "" {
		c.end(err)
		d.forget(node)
		return nil, reply, err
	}
	client, err := newClientConn(s, c, func() { d.forget(node) })
	return client, reply, err
}

func attach(c *conn, req wire.AttachRequest) (wire.AttachReply, error) {
	if err := c.w.Send(&req); err != nil {
		return wire.AttachReply{}, err
	}
	reply, err := expect[*wire.AttachReply](c, requestWait)
	if err != nil {
		return wire.AttachReply{}, err
	}
	return *reply, nil
}

// forget closes the connection to a node unless a client still uses it. An idle connection can die unnoticed,
// so the next Dial should open a new one.
func (d *Dialer) forget(node ordering.DeviceKey) {
	for _, c := range d.host.Network().ConnsToPeer(idOf(node)) {
		for _, s := range c.GetStreams() {
			if s.Protocol() == protocolAttach {
				return
			}
		}
	}
	_ = d.host.Network().ClosePeer(idOf(node)) // the connection is unused, so errors do not matter
}
