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

const nextNodeAfter = 300 * time.Millisecond // without an answer, the next node is asked too

// remotePatience notices a node that froze, or a broken network, within 3 s.
var remotePatience = patience{1500 * time.Millisecond, 1500 * time.Millisecond}

// ErrOver says that a client cannot go on, however often it tries.
var ErrOver = errors.New("client: going on is not possible")

// Remote is one of several nodes on other machines that serve the same rooms.
type Remote func(ctx context.Context) (net.Conn, error)

// NewRemote returns a client that uses one of several nodes, and the next one when that
// does not answer any more. A Remote returns a *chat.Error, with chat.CodeForbidden if the
// node will never let this client in. Close calls end.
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

// Move makes a remote client go on with the next of its nodes.
func (c *Client) Move() {
	if c.mover != nil {
		c.mover.leave()
	}
}

// mover connects with one node at a time.
type mover struct {
	nodes  []Remote
	unsent *unsent
	moved  func()         // called when another node is used
	tasks  sync.WaitGroup // what moved starts
	turn   chan struct{}  // has a token while somebody dials

	mu      sync.Mutex
	current int                  // the node that was used last; -1 = none
	open    map[*movingConn]bool // connections to it
}

// dial connects with the current node while there is a connection to it. Without one that
// node is lost, and the next ones come first.
func (m *mover) dial(ctx context.Context) (net.Conn, error) {
	c, err := m.connect(ctx)
	if err != nil {
		return nil, err // without a typed nil
	}
	return c, nil
}

// dialToWrite is dial for the messages of the client's person. The node first gets those
// that are not final, so that they keep their order. Nobody who reads waits for that.
func (m *mover) dialToWrite(ctx context.Context) (net.Conn, error) {
	conn, err := m.connect(ctx)
	if err != nil {
		return nil, err
	}
	c := newClient(m.nodes[conn.node], "", remotePatience) // HTTP/2 cannot give its connection away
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

// attempt is what came of asking a node.
type attempt struct {
	node int
	conn net.Conn
	err  error
}

// race asks the nodes one after the other, from first on, and does not wait long for the
// answer of one before it asks the next. It returns the first connection.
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

// worst returns the error that says most about why no node can be used.
func worst(failures []error) error {
	for _, err := range failures {
		if chat.CodeOf(err) != chat.CodeForbidden {
			return err
		}
	}
	told, _ := errors.AsType[*chat.Error](failures[0])
	return told.WithCause(ErrOver)
}

// enter notes a connection to a node. Those to another node are closed.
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

// movingConn is a connection that the mover knows while it is open.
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
