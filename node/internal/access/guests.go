package access

import (
	"context"
	"net"
	"sync"

	"tertulia/chat"
)

// Connection limits for guests, which are clients on other machines.
const (
	maxGuestConns = 128
	MaxGrantConns = 32 // per grant
)

// Guests is a net.Listener for the connections of clients on other machines.
type Guests struct {
	arrived chan net.Conn
	closed  chan struct{}

	mu   sync.Mutex
	open map[string]int // number of connections per grant ID
}

// NewGuests returns a listener without connections.
func NewGuests() *Guests {
	return &Guests{arrived: make(chan net.Conn, maxGuestConns), closed: make(chan struct{}), open: make(map[string]int)}
}

// Accept implements net.Listener.
func (g *Guests) Accept() (net.Conn, error) {
	select {
	case c := <-g.arrived:
		return c, nil
	case <-g.closed:
		return nil, net.ErrClosed
	}
}

// Close implements net.Listener. It must be called only once.
func (g *Guests) Close() error {
	close(g.closed)
	return nil
}

// Addr implements net.Listener.
func (g *Guests) Addr() net.Addr { return guestAddr{id: "guests"} }

// HasCapacity reports whether the limits allow another connection for a grant.
func (g *Guests) HasCapacity(grant string) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.hasCapacity(grant)
}

// hasCapacity is HasCapacity for callers that hold g.mu.
func (g *Guests) hasCapacity(grant string) bool {
	all := 0
	for _, n := range g.open {
		all += n
	}
	return all < maxGuestConns && g.open[grant] < MaxGrantConns
}

// enter queues c for Accept, or closes it if it exceeds a limit or the queue is full. That can happen when
// several connections pass [Guests.HasCapacity] concurrently.
func (g *Guests) enter(c *guestConn) {
	g.mu.Lock()
	fits := g.hasCapacity(c.guest.ID)
	g.open[c.guest.ID]++ // even if c does not fit, because Close decrements the count
	g.mu.Unlock()
	if !fits {
		c.Close()
		return
	}
	select {
	case g.arrived <- c:
	default:
		c.Close()
	}
}

func (g *Guests) leave(grant string) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.open[grant]--
	if g.open[grant] == 0 {
		delete(g.open, grant)
	}
}

// guestAddr is the address of a guest.
type guestAddr struct {
	id    string
	guest *chat.Guest
}

func (guestAddr) Network() string { return "libp2p" }

func (a guestAddr) String() string { return a.id }

func (a guestAddr) Guest() *chat.Guest { return a.guest }

// guestConn is the connection of a guest.
type guestConn struct {
	net.Conn
	guest *chat.Guest
	left  func()
}

func (c *guestConn) RemoteAddr() net.Addr { return guestAddr{c.Conn.RemoteAddr().String(), c.guest} }

func (c *guestConn) Close() error {
	c.left()
	return c.Conn.Close()
}

// Serve queues a guest's connection for Accept, and closes it when ended, the context of the guest's grant,
// is done.
func (g *Guests) Serve(ended context.Context, c net.Conn, who *chat.Guest) {
	open, left := context.WithCancel(ended)
	guest := &guestConn{c, who, sync.OnceFunc(func() {
		left()
		g.leave(who.ID)
	})}
	context.AfterFunc(open, func() { guest.Close() })
	g.enter(guest)
}
