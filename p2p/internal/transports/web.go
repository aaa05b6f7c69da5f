package transports

import (
	"context"
	"fmt"

	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/transport"
	"github.com/libp2p/go-libp2p/p2p/transport/websocket"
	ma "github.com/multiformats/go-multiaddr"
)

// webTransport is libp2p's WebSocket transport, for networks that let only web traffic out. It dials through the proxy
// in HTTPS_PROXY or HTTP_PROXY. It binds no port, but accepts connections from a web server; see ListenWeb.
type webTransport struct {
	*websocket.WebsocketTransport
	upgrader transport.Upgrader
	listener *webListener // set by Listen
}

func newWeb(u transport.Upgrader) (*webTransport, error) {
	// The dialler gets no resource manager, because it would not release its share after the panic that Dial catches.
	// The swarm limits the dials and their streams.
	dialler, err := websocket.New(u, nil, nil, websocket.WithHandshakeTimeout(webHandshakeTimeout))
	return &webTransport{WebsocketTransport: dialler, upgrader: u}, err
}

// SkipResolve implements transport.SkipResolver. A computer behind a proxy often cannot resolve names, so the name has
// to reach the proxy.
func (*webTransport) SkipResolve(context.Context, ma.Multiaddr) bool { return true }

// Dial implements transport.Transport.
func (t *webTransport) Dial(ctx context.Context, a ma.Multiaddr, id peer.ID) (_ transport.CapableConn, err error) {
	defer func() {
		// gorilla/websocket v1.5.3 panics if a proxy refuses with a status line that has no reason phrase.
		if cause := recover(); cause != nil {
			err = fmt.Errorf("transports: dial %s: %v", a, cause)
		}
	}()
	conn, err := t.WebsocketTransport.Dial(ctx, a, id)
	if err != nil {
		return nil, err
	}
	return dialledConn{conn, a}, nil
}

// dialledConn reports the dialled address as its remote address, instead of the proxy's.
type dialledConn struct {
	transport.CapableConn
	remote ma.Multiaddr
}

func (c dialledConn) RemoteMultiaddr() ma.Multiaddr { return c.remote }

// Listen implements transport.Transport.
func (t *webTransport) Listen(a ma.Multiaddr) (transport.Listener, error) {
	t.listener = newWebListener(a)
	return t.upgrader.UpgradeGatedMaListener(t, t.upgrader.GateMaListener(t.listener)), nil
}
