package client

import (
	"context"
	"errors"
	"maps"
	"net"
	"slices"
	"sync"
	"time"

	"tertulia/chat"
)

const nextNodeAfter = 300 * time.Millisecond // delay before the next node is dialled in parallel

// remotePingTimeouts detects a frozen node or a broken network within 3 s.
var remotePingTimeouts = pingTimeouts{1500 * time.Millisecond, 1500 * time.Millisecond}

// ErrOver marks a permanent failure of the client, which retrying cannot fix.
var ErrOver = errors.New("client: going on is not possible")

// Remote dials one of several nodes on other machines that serve the same rooms.
type Remote func(ctx context.Context) (net.Conn, error)

// NewRemote returns a client that uses one node at a time, and fails over to the next when that node stops
// responding. A Remote must fail with a *chat.Error, using chat.CodeForbidden if its node will never admit
// this client. Close calls end.
func NewRemote(nodes []Remote, end func()) *Client {
	ctx, cancel := context.WithCancel(context.Background())
	m := &failover{nodes: nodes, dialSem: make(chan struct{}, 1), current: -1, open: make(map[*failoverConn]bool)}
	c := newClient(m.dial, "", remotePingTimeouts)
	c.failover, m.unsent = m, &c.unsent
	c.writer = newClient(m.dialToWrite, "", remotePingTimeouts)
	m.onSwitch = func() { m.tasks.Go(func() { c.resubmitWithRetry(ctx) }) }
	c.onClose = func() {
		cancel()
		m.tasks.Wait()
		c.writer.Close()
		end()
	}
	return c
}

// Move makes a remote client fail over to its next node.
func (c *Client) Move() {
	if c.failover != nil {
		c.failover.closeAll()
	}
}

// failover implements failover. It keeps all of a client's connections on one node at a time.
type failover struct {
	nodes    []Remote
	unsent   *unsent
	onSwitch func()         // called after a failover or reconnect
	tasks    sync.WaitGroup // goroutines started by moved
	dialSem  chan struct{}  // semaphore that allows one dial at a time

	mu      sync.Mutex
	current int                    // index of the node used last; -1 = none
	open    map[*failoverConn]bool // open connections to the current node
}

// dial connects to the current node if another connection to it is still open. Otherwise that node is
// presumed down, and the others are tried first.
func (m *failover) dial(ctx context.Context) (net.Conn, error) {
	c, err := m.connect(ctx)
	if err != nil {
		return nil, err // avoids a typed nil in the interface
	}
	return c, nil
}

// dialToWrite dials the connection used for sending messages. It first resubmits the messages that are not
// final yet, so that new ones cannot overtake them. Reads use another connection and are not delayed.
func (m *failover) dialToWrite(ctx context.Context) (net.Conn, error) {
	conn, err := m.connect(ctx)
	if err != nil {
		return nil, err
	}
	// Resubmit over a separate connection, because an HTTP/2 transport cannot hand its connection over.
	c := newClient(m.nodes[conn.node], "", remotePingTimeouts)
	defer c.Close()
	if err := m.unsent.resubmitTo(ctx, c); err != nil {
		conn.Close()
		return nil, err
	}
	return conn, nil
}

func (m *failover) connect(ctx context.Context) (*failoverConn, error) {
	select {
	case m.dialSem <- struct{}{}:
		defer func() { <-m.dialSem }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	m.mu.Lock()
	current, used := m.current, len(m.open) > 0
	m.mu.Unlock()
	if used {
		if c, err := m.nodes[current](ctx); err == nil {
			return m.register(current, c), nil
		}
		m.closeAll()
	}
	return m.race(ctx, current+1)
}

// attempt is the result of dialling one node.
type attempt struct {
	node int
	conn net.Conn
	err  error
}

// race dials the nodes in order, starting at index first, and returns the first connection established. It
// starts another dial every nextNodeAfter, and whenever one fails.
func (m *failover) race(ctx context.Context, first int) (*failoverConn, error) {
	ctx, cancel := context.WithCancel(ctx)
	results := make(chan attempt)
	asked, answered := 0, 0
	defer func() {
		cancel()
		for ; answered < asked; answered++ {
			if late := <-results; late.err == nil {
				late.conn.Close()
			}
		}
	}()
	ask := func() {
		if asked < len(m.nodes) {
			node := (first + asked) % len(m.nodes)
			asked++
			go func() {
				conn, err := m.nodes[node](ctx)
				results <- attempt{node, conn, err}
			}()
		}
	}
	next := time.NewTicker(nextNodeAfter)
	defer next.Stop()
	var failures []error
	for ask(); ; {
		select {
		case <-next.C:
			ask()
		case a := <-results:
			answered++
			if a.err == nil {
				return m.register(a.node, a.conn), nil
			}
			failures = append(failures, a.err)
			if len(failures) == len(m.nodes) {
				return nil, pickDialError(failures)
			}
			ask()
		}
	}
}

// pickDialError picks the error to report when all dials failed. If every node denied access, the error wraps
// ErrOver.
func pickDialError(failures []error) error {
	for _, err := range failures {
		if chat.CodeOf(err) != chat.CodeForbidden {
			return err
		}
	}
	told, _ := errors.AsType[*chat.Error](failures[0])
	return told.WithCause(ErrOver)
}

// register registers c and makes node the current node, closing any connections to the previous one.
func (m *failover) register(node int, c net.Conn) *failoverConn {
	m.mu.Lock()
	moves := node != m.current || len(m.open) == 0
	m.mu.Unlock()
	if moves {
		m.closeAll()
		m.onSwitch()
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	moving := &failoverConn{c, m, node}
	m.current, m.open[moving] = node, true
	return moving
}

// closeAll closes the connections to the current node.
func (m *failover) closeAll() {
	m.mu.Lock()
	open := slices.Collect(maps.Keys(m.open))
	m.mu.Unlock()
	for _, c := range open {
		c.Close()
	}
}

// failoverConn is a connection that unregisters from its [failover] when closed.
type failoverConn struct {
	net.Conn
	failover *failover
	node     int
}

func (c *failoverConn) Close() error {
	c.failover.mu.Lock()
	delete(c.failover.open, c)
	c.failover.mu.Unlock()
	return c.Conn.Close()
}
