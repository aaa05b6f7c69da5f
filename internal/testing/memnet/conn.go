package memnet

import (
	"bytes"
	"io"
	"net"
	"net/netip"
	"os"
	"time"
)

// conn is one end of a connection. It implements net.Conn.
type conn struct {
	host *Host
	addr netip.AddrPort
	peer *conn

	incoming []segment // in the order of sending, so a lost segment delays the later ones
	deadline time.Time // of reads
	closed   bool
	changed  signal // wakes a blocked Read when one of the three fields above changes
}

// segment is the unread data of one write.
type segment struct {
	arrives time.Time
	data    []byte // nil marks the end of the stream
}

// Read blocks until the next segment has arrived, the deadline has passed, or this end is closed. Nothing arrives while
// a partition separates the two hosts.
func (c *conn) Read(p []byte) (int, error) {
	n := c.host.network
	n.mu.Lock()
	defer n.mu.Unlock()
	for !c.closed {
		if !c.deadline.IsZero() && !time.Now().Before(c.deadline) {
			return 0, os.ErrDeadlineExceeded
		}
		until := c.deadline // when to check again; zero means only after a change
		if len(c.incoming) > 0 && !n.separates(c.host, c.peer.host) {
			arrives := c.incoming[0].arrives
			if !time.Now().Before(arrives) {
				return c.readSegment(p)
			}
			if until.IsZero() || arrives.Before(until) {
				until = arrives
			}
		}
		n.wait(c.changed.next(), until)
	}
	return 0, net.ErrClosed
}

// readSegment moves data from the first incoming segment into p. The caller must hold Network.mu.
func (c *conn) readSegment(p []byte) (int, error) {
	first := &c.incoming[0]
	if first.data == nil {
		return 0, io.EOF
	}
	count := copy(p, first.data)
	first.data = first.data[count:]
	if len(first.data) == 0 {
		c.incoming = c.incoming[1:]
	}
	return count, nil
}

func (c *conn) Write(p []byte) (int, error) {
	c.host.network.mu.Lock()
	defer c.host.network.mu.Unlock()
	if c.closed {
		return 0, net.ErrClosed
	}
	if len(p) > 0 && !c.host.muted {
		c.host.sent += headerBytes + len(p)
		c.send(bytes.Clone(p))
	}
	return len(p), nil
}

// send queues data at the other end, or the end of the stream if data is nil. The caller must hold Network.mu.
func (c *conn) send(data []byte) {
	if c.peer.closed {
		return
	}
	s := segment{arrives: c.host.network.arrivalTime(), data: data}
	c.peer.incoming = append(c.peer.incoming, s)
	c.peer.changed.fire()
}

func (c *conn) Close() error {
	c.host.network.mu.Lock()
	defer c.host.network.mu.Unlock()
	c.shutDown()
	return nil
}

// shutDown closes this end, and sends the end of the stream to the other. The caller must hold Network.mu.
func (c *conn) shutDown() {
	c.closed = true
	c.changed.fire()
	c.send(nil)
}

func (c *conn) SetReadDeadline(t time.Time) error {
	c.host.network.mu.Lock()
	defer c.host.network.mu.Unlock()
	c.deadline = t
	c.changed.fire()
	return nil
}

func (c *conn) SetDeadline(t time.Time) error  { return c.SetReadDeadline(t) }
func (*conn) SetWriteDeadline(time.Time) error { return nil }
func (c *conn) LocalAddr() net.Addr            { return net.TCPAddrFromAddrPort(c.addr) }
func (c *conn) RemoteAddr() net.Addr           { return c.peer.LocalAddr() }
