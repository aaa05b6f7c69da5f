package transports

import (
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"sync"
	"time"

	"github.com/gorilla/websocket"
	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/transport"
	"github.com/libp2p/go-libp2p/p2p/net/swarm"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"
)

// ListenWeb makes a host accept the WebSocket requests that a web server passes to the returned handler. public is the
// server's WebSocket address. The host must have been made with Options.
//
// libp2p's own listener is not used, because it has to own the port and the HTTP server.
func ListenWeb(n network.Network, public ma.Multiaddr) (http.Handler, error) {
	if err := n.Listen(public); err != nil {
		return nil, fmt.Errorf("transports: listen on %s: %w", public, err)
	}
	return n.(*swarm.Swarm).TransportForListening(public).(*webTransport).listener, nil
}

// webListener turns HTTP requests into connections. It implements manet.Listener and http.Handler.
type webListener struct {
	public  ma.Multiaddr
	arrived chan manet.Conn
	closed  chan struct{}
	once    sync.Once
}

func newWebListener(public ma.Multiaddr) *webListener {
	return &webListener{public: public, arrived: make(chan manet.Conn), closed: make(chan struct{})}
}

func (l *webListener) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	upgrader := websocket.Upgrader{HandshakeTimeout: webHandshakeTimeout}
	socket, err := upgrader.Upgrade(w, r, nil)
	if err != nil {
		return // Upgrade has answered with an HTTP error
	}
	from, err := manet.FromNetAddr(socket.RemoteAddr())
	if err != nil {
		socket.Close()
		return
	}
	conn := &webConn{Conn: socket, local: l.public, remote: from.Encapsulate(l.public[2:])}
	select {
	case l.arrived <- conn:
	case <-l.closed:
		conn.Close()
	}
}

func (l *webListener) Accept() (manet.Conn, error) {
	select {
	case conn := <-l.arrived:
		return conn, nil
	case <-l.closed:
		return nil, transport.ErrListenerClosed
	}
}

func (l *webListener) Close() error {
	l.once.Do(func() { close(l.closed) })
	return nil
}

func (l *webListener) Multiaddr() ma.Multiaddr { return l.public }

func (*webListener) Addr() net.Addr { return &net.TCPAddr{} }

// webConn is an accepted WebSocket as a byte stream. It implements manet.Conn, for one reader at a time.
type webConn struct {
	*websocket.Conn
	local, remote ma.Multiaddr
	message       io.Reader  // the rest of the current message, or nil
	writing       sync.Mutex // the library's Conn allows one writer, and counts setting the deadline as writing
}

func (c *webConn) Read(b []byte) (n int, err error) {
	for n == 0 && err == nil && len(b) > 0 {
		if c.message == nil {
			_, c.message, err = c.NextReader()
			if err != nil {
				return 0, err
			}
		}
		n, err = c.message.Read(b)
		if errors.Is(err, io.EOF) {
			c.message, err = nil, nil
		}
	}
	return n, err
}

func (c *webConn) Write(b []byte) (int, error) {
	c.writing.Lock()
	defer c.writing.Unlock()
	if err := c.WriteMessage(websocket.BinaryMessage, b); err != nil {
		return 0, err
	}
	return len(b), nil
}

func (c *webConn) SetWriteDeadline(t time.Time) error {
	c.writing.Lock()
	defer c.writing.Unlock()
	return c.Conn.SetWriteDeadline(t)
}

func (c *webConn) SetDeadline(t time.Time) error {
	return errors.Join(c.SetReadDeadline(t), c.SetWriteDeadline(t))
}

func (c *webConn) LocalMultiaddr() ma.Multiaddr { return c.local }

func (c *webConn) RemoteMultiaddr() ma.Multiaddr { return c.remote }
