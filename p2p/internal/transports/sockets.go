package transports

import (
	"context"
	"net"

	"github.com/libp2p/go-libp2p"
	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/transport"
	"github.com/libp2p/go-libp2p/p2p/transport/tcp"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"
)

// Sockets replaces the TCP sockets of the operating system. Addresses have the form IP:PORT.
type Sockets interface {
	Listen(address string) (net.Listener, error)
	DialContext(ctx context.Context, network, address string) (net.Conn, error)
}

// tcpOption returns the TCP transport, which uses the operating system if sockets is nil.
func tcpOption(sockets Sockets) libp2p.Option {
	if sockets == nil {
		return libp2p.Transport(newTCP)
	}
	dialler := tcp.WithDialerForAddr(func(ma.Multiaddr) (tcp.ContextDialer, error) { return sockets, nil })
	return libp2p.Transport(func(u transport.Upgrader, r network.ResourceManager) (*socketsTransport, error) {
		inner, err := tcp.NewTCPTransport(u, r, nil, dialler)
		return &socketsTransport{TcpTransport: inner, upgrader: u, sockets: sockets}, err
	})
}

// socketsTransport is libp2p's TCP transport on Sockets.
type socketsTransport struct {
	*tcp.TcpTransport
	upgrader transport.Upgrader
	sockets  Sockets
}

// Listen implements transport.Transport.
func (t *socketsTransport) Listen(a ma.Multiaddr) (transport.Listener, error) {
	l, err := ListenTCP(t.sockets, a)
	if err != nil {
		return nil, err
	}
	return t.upgrader.UpgradeGatedMaListener(t, t.upgrader.GateMaListener(l)), nil
}

// ListenTCP binds a TCP multiaddr. It uses the operating system if sockets is nil.
func ListenTCP(sockets Sockets, a ma.Multiaddr) (manet.Listener, error) {
	if sockets == nil {
		return manet.Listen(a)
	}
	_, address, err := manet.DialArgs(a)
	if err != nil {
		return nil, err
	}
	l, err := sockets.Listen(address)
	if err != nil {
		return nil, err
	}
	return manet.WrapNetListener(l)
}
