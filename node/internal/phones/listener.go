package phones

import (
	"context"
	"errors"
	"maps"
	"net"
	"slices"
	"sync"
	"time"
)

// Delays used by Listener.
const (
	closeGrace       = time.Second            // grace period to notify pages that their link expired or was revoked
	acceptRetryDelay = 100 * time.Millisecond // retry delay after an error such as too many open files
)

// Listener is a net.Listener for the web page that accepts from a changing set of ports. It lives as long as
// the node.
type Listener struct {
	// Bind opens a TCP port. A simulated network replaces it before the first port is bound.
	Bind func(addr string) (net.Listener, error)

	arrived chan net.Conn
	closed  chan struct{}
	once    sync.Once
	tasks   sync.WaitGroup

	mu      sync.Mutex // guards the fields below
	ports   map[string]port
	conns   map[*conn]bool
	stopped bool
}

// port is a TCP port that is bound.
type port struct {
	net.Listener
	released chan struct{}
}

// conn is an accepted connection, which its Listener tracks until it is closed.
type conn struct {
	net.Conn
	of *Listener
}

// Close implements net.Conn.
func (c *conn) Close() error {
	c.of.mu.Lock()
	delete(c.of.conns, c)
	c.of.mu.Unlock()
	return c.Conn.Close()
}

// CloseWrite lets net/http deliver its response before it closes a connection that has unread data.
func (c *conn) CloseWrite() error {
	if tcp, ok := c.Conn.(*net.TCPConn); ok {
		return tcp.CloseWrite()
	}
	return errors.ErrUnsupported
}

func newListener() *Listener {
	return &Listener{
		Bind:    bindTCP,
		arrived: make(chan net.Conn),
		closed:  make(chan struct{}),
		ports:   make(map[string]port),
		conns:   make(map[*conn]bool),
	}
}

// bindTCP listens without TCP keep-alive, because the web server has a timeout for every state of a connection.
func bindTCP(addr string) (net.Listener, error) {
	return (&net.ListenConfig{KeepAlive: -1}).Listen(context.Background(), "tcp", addr)
}

// Accept implements net.Listener.
func (l *Listener) Accept() (net.Conn, error) {
	select {
	case c := <-l.arrived:
		return c, nil
	case <-l.closed:
		return nil, net.ErrClosed
	}
}

// Close implements net.Listener.
func (l *Listener) Close() error {
	l.once.Do(func() { close(l.closed) })
	return nil
}

// Addr implements net.Listener. Its port is 0 while none is bound.
func (l *Listener) Addr() net.Addr {
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(l.ports) == 0 {
		return &net.TCPAddr{}
	}
	return l.ports[slices.Min(slices.Collect(maps.Keys(l.ports)))].Addr()
}

// listenOn binds addrs and releases all other ports. If addrs is empty, open connections are closed after a
// grace period.
func (l *Listener) listenOn(addrs []string) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.stopped && len(addrs) > 0 {
		return net.ErrClosed
	}
	if len(addrs) == 0 && len(l.ports) > 0 {
		left := slices.Collect(maps.Keys(l.conns))
		time.AfterFunc(closeGrace, func() {
			for _, c := range left {
				c.Close()
			}
		})
	}
	// Release first: a port cannot be bound on loopback and on all interfaces at once.
	for addr, p := range l.ports {
		if !slices.Contains(addrs, addr) {
			p.Close()
			close(p.released)
			delete(l.ports, addr)
		}
	}
	for _, addr := range addrs {
		if _, bound := l.ports[addr]; bound {
			continue
		}
		tcp, err := l.Bind(addr)
		if err != nil {
			return err
		}
		p := port{tcp, make(chan struct{})}
		l.ports[addr] = p
		l.tasks.Go(func() { l.accept(p) })
	}
	return nil
}

// accept passes p's connections to Accept until p is released.
func (l *Listener) accept(p port) {
	for {
		tcp, err := p.Accept()
		if errors.Is(err, net.ErrClosed) {
			return
		}
		if err != nil {
			time.Sleep(acceptRetryDelay)
			continue
		}
		c := &conn{tcp, l}
		l.mu.Lock()
		l.conns[c] = true
		l.mu.Unlock()
		select {
		case l.arrived <- c:
		case <-l.closed:
			c.Close()
		case <-p.released:
			c.Close()
		}
	}
}

// stop permanently releases all ports and unblocks Accept.
func (l *Listener) stop() {
	l.mu.Lock()
	l.stopped = true
	l.mu.Unlock()
	_ = l.listenOn(nil) // cannot fail, as nothing is bound
	l.Close()
	l.tasks.Wait()
}
