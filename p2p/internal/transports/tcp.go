package transports

import (
	"context"
	"errors"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/transport"
	"github.com/libp2p/go-libp2p/p2p/transport/tcp"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"
)

// tcpTransport dials public addresses from its listening port, as NAT traversal requires, and private
// addresses from an ephemeral port. With a fixed port pair, two LAN peers that dial simultaneously would
// share one connection whose handshake fails, and a firewall that dropped one dial would drop later ones for
// minutes.
type tcpTransport struct {
	*tcp.TcpTransport
	private *tcp.TcpTransport
}

func newTCP(u transport.Upgrader, r network.ResourceManager) (*tcpTransport, error) {
	public, err1 := tcp.NewTCPTransport(u, r, nil)
	private, err2 := tcp.NewTCPTransport(u, r, nil, tcp.DisableReuseport())
	return &tcpTransport{public, private}, errors.Join(err1, err2)
}

// Dial implements transport.Transport.
func (t *tcpTransport) Dial(ctx context.Context, a ma.Multiaddr, id peer.ID) (transport.CapableConn, error) {
	return t.DialWithUpdates(ctx, a, id, nil)
}

// DialWithUpdates implements transport.DialUpdater.
func (t *tcpTransport) DialWithUpdates(
	ctx context.Context,
	a ma.Multiaddr,
	id peer.ID,
	updates chan<- transport.DialUpdate,
) (transport.CapableConn, error) {
	if manet.IsPrivateAddr(a) {
		return t.private.DialWithUpdates(ctx, a, id, updates)
	}
	return t.TcpTransport.DialWithUpdates(ctx, a, id, updates)
}
