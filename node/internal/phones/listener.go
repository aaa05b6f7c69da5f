package phones

import (
	"errors"
	"maps"
	"net"
	"slices"
	"sync"
	"time"
)

// Waits of a Listener.
const (
	farewell    = time.Second            // in which pages are told that their address has ended
	acceptAgain = 100 * time.Millisecond // after an error, as when the program has too many open files
)

// Listener has the connections of pages. It lives as long as the node, while the ports behind it come and go.
type Listener struct {
	arrived chan net.Conn
	closed  chan struct{}
	once    sync.Once
	tasks   sync.WaitGroup

	mu      sync.Mutex // guards what follows
	ports   map[string]port
	conns   map[*conn]bool
	stopped bool
}

// port is a TCP port that is bound.
type port struct {
	net.Listener
	released chan struct{}
}

// conn is a connection that was accepted.
type conn struct {
	*net.TCPConn
	of *Listener
}

// Close implements net.Conn.
func (c *conn) Close() error {
	c.of.mu.Lock()
	delete(c.of.conns, c)
	c.of.mu.Unlock()
	return c.TCPConn.Close()
}

func newListener() *Listener {
	return &Listener{arrived: make(chan net.Conn), closed: make(chan struct{}), ports: make(map[string]port), conns: make(map[*conn]bool)}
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

// listenOn binds exactly these addresses. When none is left, the connections end soon after.
func (l *Listener) listenOn(addrs []string) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.stopped && len(addrs) > 0 {
		return net.ErrClosed
	}
	if len(addrs) == 0 && len(l.ports) > 0 {
		left := slices.Collect(maps.Keys(l.conns))
		time.AfterFunc(farewell, func() {
			for _, c := range left {
				c.Close()
			}
		})
	}
	for addr, p := range l.ports { // first, since the loopback interface and all interfaces exclude each other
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
		tcp, err := net.Listen("tcp", addr) //nolint:noctx // it does not wait
		if err != nil {
			return err
		}
		p := port{tcp, make(chan struct{})}
		l.ports[addr] = p
		l.tasks.Go(func() { l.accept(p) })
	}
	return nil
}

// accept hands on the connections of a port until it is released.
func (l *Listener) accept(p port) {
	for {
		tcp, err := p.Accept()
		if errors.Is(err, net.ErrClosed) {
			return
		}
		if err != nil {
			time.Sleep(acceptAgain)
			continue
		}
		c := &conn{tcp.(*net.TCPConn), l}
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

// stop releases the ports for good, and ends Accept.
func (l *Listener) stop() {
	l.mu.Lock()
	l.stopped = true
	l.mu.Unlock()
	_ = l.listenOn(nil) // only binding fails
	l.Close()
	l.tasks.Wait()
}
