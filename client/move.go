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

// remotePatience detects a frozen node or a broken network within 3 s.
var remotePatience = patience{1500 * time.Millisecond, 1500 * time.Millisecond}

// ErrOver marks a permanent failure of the client, which retrying cannot fix.
var ErrOver = errors.New("client: going on is not possible")

// Remote dials one of several nodes on other machines that serve the same rooms.
type Remote func(ctx context.Context) (net.Conn, error)

// NewRemote returns a client that uses one node at a time, and fails over to the next when that node stops
// responding. A Remote must fail with a *chat.Error, using chat.CodeForbidden if its node will never admit
// this client. Close calls end.
func NewRemote(nodes []Remote, end func()) *Client {
	ctx, cancel := context.WithCancel(context.Background())
	m := &mover{nodes: nodes, turn: make(chan struct{}, 1), current: -1, open: make(map[*movingConn]bool)}
	c := newClient(m.dial, "", remotePatience)
	c.mover, m.unsent = m, &c.unsent
	c.writer = newClient(m.dialToWrite, "", remotePatience)
	m.moved = func() { m.tasks.Go(func() { c.handOver(ctx) }) }
	c.end = func() {
		cancel()
		m.tasks.Wait()
		c.writer.Close()
		end()
	}
	return c
}

// Move makes a remote client fail over to its next node.
func (c *Client) Move() {
	if c.mover != nil {
		c.mover.leave()
	}
}

// mover implements failover. It keeps all of a client's connections on one node at a time.
type mover struct {
	nodes  []Remote
	unsent *unsent
	moved  func()         // called after a failover or reconnect
	tasks  sync.WaitGroup // goroutines started by moved
	turn   chan struct{}  // semaphore that allows one dial at a time

	mu      sync.Mutex
	current int                  // index of the node used last; -1 = none
	open    map[*movingConn]bool // open connections to the current node
}

// dial connects to the current node if another connection to it is still open. Otherwise that node is
// presumed down, and the others are tried first.
func (m *mover) dial(ctx context.Context) (net.Conn, error) {
	c, err := m.connect(ctx)
	if err != nil {
		return nil, err // avoids a typed nil in the interface
	}
	return c, nil
}

// dialToWrite dials the connection used for sending messages. It first resubmits the messages that are not
// final yet, so that new ones cannot overtake them. Reads use another connection and are not delayed.
func (m *mover) dialToWrite(ctx context.Context) (net.Conn, error) {
	conn, err := m.connect(ctx)
	if err != nil {
		return nil, err
	}
	// Resubmit over a separate connection, because an HTTP/2 transport cannot hand its connection over.
	c := newClient(m.nodes[conn.node], "", remotePatience)
	defer c.Close()
	if err := m.unsent.handTo(ctx, c); err != nil {
		conn.Close()
		return nil, err
	}
	return conn, nil
}

func (m *mover) connect(ctx context.Context) (*movingConn, error) {
	select {
	case m.turn <- struct{}{}:
		defer func() { <-m.turn }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	m.mu.Lock()
	current, used := m.current, len(m.open) > 0
	m.mu.Unlock()
	if used {
		if c, err := m.nodes[current](ctx); err == nil {
			return m.enter(current, c), nil
		}
		m.leave()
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
func (m *mover) race(ctx context.Context, first int) (*movingConn, error) {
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
				return m.enter(a.node, a.conn), nil
			}
			if failures = append(failures, a.err); len(failures) == len(m.nodes) {
				return nil, worst(failures)
			}
			ask()
		}
	}
}

// worst picks the error to report when all dials failed. If every node denied access, the error wraps
// ErrOver.
func worst(failures []error) error {
	for _, err := range failures {
		if chat.CodeOf(err) != chat.CodeForbidden {
			return err
		}
	}
	told, _ := errors.AsType[*chat.Error](failures[0])
	return told.WithCause(ErrOver)
}

// enter registers c and makes node the current node, closing any connections to the previous one.
func (m *mover) enter(node int, c net.Conn) *movingConn {
	m.mu.Lock()
	moves := node != m.current || len(m.open) == 0
	m.mu.Unlock()
	if moves {
		m.leave()
		m.moved()
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	moving := &movingConn{c, m, node}
	m.current, m.open[moving] = node, true
	return moving
}

// leave closes the connections to the current node.
func (m *mover) leave() {
	m.mu.Lock()
	open := slices.Collect(maps.Keys(m.open))
	m.mu.Unlock()
	for _, c := range open {
		c.Close()
	}
}

// movingConn is a connection that unregisters from its [mover] when closed.
type movingConn struct {
	net.Conn
	mover *mover
	node  int
}

func (c *movingConn) Close() error {
	c.mover.mu.Lock()
	delete(c.mover.open, c)
	c.mover.mu.Unlock()
	return c.Conn.Close()
}
