package memnet

import (
	"context"
	"net"
	"net/netip"
	"strings"
	"syscall"
	"time"
)

// Host is one computer of a Network.
type Host struct {
	network *Network
	muted   bool
	sent    int
	public  netip.Addr // valid only for a Home
}

// Sent returns how many bytes the host has sent. Each write, dial and packet includes an estimate for its headers.
func (h *Host) Sent() int {
	h.network.mu.Lock()
	defer h.network.mu.Unlock()
	return h.sent
}

// resolve returns the address by which the network knows the place that the host calls addr.
func (h *Host) resolve(addr netip.AddrPort) netip.AddrPort {
	if h.public.IsValid() && addr.Addr().IsLoopback() {
		return netip.AddrPortFrom(h.public, addr.Port())
	}
	return addr
}

// Mute discards all that the host writes from now on, as if its program had been killed. Peers still notice when a
// connection is closed.
func (h *Host) Mute() {
	h.network.mu.Lock()
	defer h.network.mu.Unlock()
	h.muted = true
}

// Listen binds an address of the form IP:PORT. Port 0 selects a free port, and an empty IP means 127.0.0.1.
func (h *Host) Listen(address string) (net.Listener, error) {
	if strings.HasPrefix(address, ":") {
		address = "127.0.0.1" + address
	}
	addr, err := netip.ParseAddrPort(address)
	if err != nil {
		return nil, err
	}
	n := h.network
	n.mu.Lock()
	defer n.mu.Unlock()
	if addr.Port() == 0 {
		addr = n.ephemeralAddr(addr.Addr())
	}
	if n.listeners[h.resolve(addr)] != nil {
		return nil, syscall.EADDRINUSE
	}
	l := &listener{host: h, addr: addr}
	n.listeners[h.resolve(addr)] = l
	return l, nil
}

// DialContext connects to a listener, which takes at least one round trip.
func (h *Host) DialContext(ctx context.Context, _, address string) (net.Conn, error) {
	addr, err := netip.ParseAddrPort(address)
	if err != nil {
		return nil, err
	}
	n := h.network
	n.mu.Lock()
	defer n.mu.Unlock()
	h.sent += headerBytes
	replyArrives := n.arrivalTime().Add(n.quality.RoundTrip / 2)
	for ctx.Err() == nil {
		l := n.listeners[h.resolve(addr)]
		switch {
		case time.Now().Before(replyArrives):
			n.wait(ctx.Done(), replyArrives)
		case l == nil:
			return nil, syscall.ECONNREFUSED
		case n.separates(h, l.host):
			n.wait(ctx.Done(), time.Time{})
		default:
			return l.connect(h), nil
		}
	}
	return nil, ctx.Err()
}

// listener implements net.Listener.
type listener struct {
	host    *Host
	addr    netip.AddrPort
	backlog []*conn // connections that are not yet accepted
	closed  bool
	changed signal // wakes a blocked Accept when backlog or closed changes
}

// connect queues one end of a new connection, and returns the other. The caller must hold Network.mu.
func (l *listener) connect(from *Host) *conn {
	client := &conn{host: from, addr: from.resolve(from.network.ephemeralAddr(l.addr.Addr()))}
	client.peer = &conn{host: l.host, addr: l.host.resolve(l.addr), peer: client}
	l.backlog = append(l.backlog, client.peer)
	l.changed.fire()
	return client
}

func (l *listener) Addr() net.Addr { return net.TCPAddrFromAddrPort(l.addr) }

func (l *listener) Accept() (net.Conn, error) {
	n := l.host.network
	n.mu.Lock()
	defer n.mu.Unlock()
	for !l.closed {
		if len(l.backlog) > 0 {
			c := l.backlog[0]
			l.backlog = l.backlog[1:]
			return c, nil
		}
		n.wait(l.changed.next(), time.Time{})
	}
	return nil, net.ErrClosed
}

func (l *listener) Close() error {
	n := l.host.network
	n.mu.Lock()
	defer n.mu.Unlock()
	if l.closed {
		return nil
	}
	l.closed = true
	delete(n.listeners, l.host.resolve(l.addr))
	for _, c := range l.backlog {
		c.shutDown()
	}
	l.changed.fire()
	return nil
}
