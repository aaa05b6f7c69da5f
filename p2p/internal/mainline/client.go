// Package mainline reads and writes mutable items (BEP 44) in the Mainline DHT of BitTorrent, over IPv4. The client is
// read-only in the sense of BEP 43: it answers no queries and stores nothing for others. It sends packets only during
// the calls of a [Slot].
//
// Replies are untrusted. A reply must come from the queried address and repeat a random transaction ID, an item must
// have a valid signature, and a lookup has a fixed limit of queries.
//
// The existing Go libraries are not used because they serve strangers by default, or trust the lengths in a packet.
package mainline

import (
	"context"
	"crypto/rand"
	"errors"
	"net"
	"net/netip"
	"sync"
	"sync/atomic"
	"time"

	lru "github.com/hashicorp/golang-lru/v2"
	"golang.org/x/time/rate"

	"tertulia/internal/bencode"
)

const (
	queryTimeout = 5 * time.Second        // allows for a round trip of 3 s
	minPatience  = 500 * time.Millisecond // see Client.patience
	maxKnown     = 512                    // nodes that are remembered

	// libtorrent ignores an IP address for five minutes after 50 packets in 10 s. These limits for each node leave
	// more than half of that allowance to other computers behind the same router.
	queriesPerSecond = 1.2
	queryBurst       = 12

	// PacketOverhead is the size of the Ethernet, IP and UDP headers of a packet, in bytes.
	PacketOverhead = 42
)

// ErrNoAnswer means that no node has given a usable reply in time.
var ErrNoAnswer = errors.New("mainline: no node answers")

// Config configures a Client.
type Config struct {
	// Send transmits a UDP packet. The packets that arrive at the same socket must be passed to Client.Receive.
	Send func(packet []byte, to netip.AddrPort) error
	// Seeds, each as HOST:PORT, are contacted when no known node answers.
	Seeds []string
	// LookupIP resolves the names of seeds.
	LookupIP func(ctx context.Context, name string) ([]net.IPAddr, error)
}

// Client is a client of the DHT. It is safe for concurrent use.
type Client struct {
	cfg      Config
	known    *lru.Cache[netip.AddrPort, contact] // nodes that answered their latest query
	limiters *lru.Cache[netip.AddrPort, *rate.Limiter]
	observer observer
	traffic  atomic.Int64

	mu      sync.Mutex
	pending map[transaction]chan<- reply
	rtt     time.Duration    // moving average over all nodes
	hints   []netip.AddrPort // see AddNodes; newest first
}

// transaction identifies a query that awaits its reply.
type transaction struct {
	node netip.AddrPort
	id   string
}

// New returns a client.
func New(cfg Config) *Client {
	c := &Client{cfg: cfg, pending: map[transaction]chan<- reply{}}
	c.known, _ = lru.New[netip.AddrPort, contact](maxKnown) // fails only for a size below 1
	c.limiters, _ = lru.New[netip.AddrPort, *rate.Limiter](maxKnown)
	return c
}

// Traffic returns how many bytes the client has sent and received, including packet headers.
func (c *Client) Traffic() int64 { return c.traffic.Load() }

// Receive handles an incoming packet, and reports whether the packet was a reply from the DHT. It does not block.
func (c *Client) Receive(packet []byte, from netip.AddrPort) bool {
	if len(packet) == 0 || packet[0] != 'd' || packet[len(packet)-1] != 'e' {
		return false
	}
	r, err := parseReply(packet)
	if err != nil {
		return false
	}
	if waiting := c.takePending(transaction{node: from, id: r.transaction}); waiting != nil {
		c.traffic.Add(int64(len(packet) + PacketOverhead))
		waiting <- r
	}
	return true
}

// takePending ends a transaction, and returns the buffered channel for its reply, or nil if it has ended before.
func (c *Client) takePending(t transaction) chan<- reply {
	c.mu.Lock()
	defer c.mu.Unlock()
	waiting := c.pending[t]
	delete(c.pending, t)
	return waiting
}

// awaitTurn waits until the rate limit allows another query to a node.
func (c *Client) awaitTurn(ctx context.Context, node netip.AddrPort) error {
	limiter := rate.NewLimiter(queriesPerSecond, queryBurst)
	if existing, found, _ := c.limiters.PeekOrAdd(node, limiter); found {
		limiter = existing
	}
	return limiter.Wait(ctx)
}

// query is like exchange, but first waits for the rate limit.
func (c *Client) query(ctx context.Context, node contact, method string, args bencode.Dict) (reply, error) {
	if err := c.awaitTurn(ctx, node.addr); err != nil {
		return reply{}, err
	}
	return c.exchange(ctx, node, method, args)
}

// queryHolder is like query, for a node that has answered before. It gives up as soon as the reply is overdue.
func (c *Client) queryHolder(ctx context.Context, h *holder, method string, args bencode.Dict) (reply, error) {
	if err := c.awaitTurn(ctx, h.addr); err != nil {
		return reply{}, err
	}
	ctx, cancel := context.WithTimeout(ctx, max(c.patience(), 2*h.reply.rtt))
	defer cancel()
	return c.exchange(ctx, h.contact, method, args)
}

// exchange sends a query and waits for the reply. It adds the client's ID to args.
func (c *Client) exchange(ctx context.Context, node contact, method string, args bencode.Dict) (reply, error) {
	// libtorrent adds the sender of a put to its routing table even if the sender is read-only. The farthest ID
	// belongs into a bucket that is already full. Having no fixed ID also keeps nodes from recognizing this client
	// at a new address.
	ownID := node.id.opposite()
	args["id"] = string(ownID[:])

	var random [4]byte
	rand.Read(random[:])
	t := transaction{node: node.addr, id: string(random[:])}
	answer := make(chan reply, 1)
	c.mu.Lock()
	c.pending[t] = answer
	c.mu.Unlock()
	defer c.takePending(t)

	packet := bencode.Encode(nil, bencode.Dict{"t": t.id, "y": "q", "q": method, "a": args, "ro": int64(1)})
	sent := time.Now()
	if err := c.cfg.Send(packet, node.addr); err != nil {
		return reply{}, errors.Join(ErrNoAnswer, err)
	}
	c.traffic.Add(int64(len(packet) + PacketOverhead))
	select {
	case <-ctx.Done():
		return reply{}, ctx.Err()
	case <-time.After(queryTimeout):
		return reply{}, ErrNoAnswer
	case r := <-answer:
		if r.refused {
			return reply{}, ErrNoAnswer
		}
		r.rtt = time.Since(sent)
		c.recordReply(node.addr, r)
		return r, nil
	}
}

func (c *Client) recordReply(from netip.AddrPort, r reply) {
	c.known.Add(from, contact{id: r.id, addr: from})
	if mayRefer(from, r.observed) {
		c.observer.add(from.Addr(), r.observed)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.rtt == 0 {
		c.rtt = r.rtt
	}
	c.rtt += (r.rtt - c.rtt) / 4
}

// patience returns how long to wait for a node before going on without it. Many listed nodes have left the DHT, so
// waiting for each timeout would make a lookup take minutes.
func (c *Client) patience() time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	return max(minPatience, 3*c.rtt)
}

// mayRefer reports whether a node's reply may name an address. A public node must not direct packets into the local
// network. A node of a private DHT may name addresses of its own kind.
func mayRefer(node, to netip.AddrPort) bool {
	switch ip := to.Addr(); {
	case to.Port() == 0:
		return false
	case ip.IsLoopback():
		return node.Addr().IsLoopback()
	case ip.IsPrivate():
		return node.Addr().IsPrivate()
	}
	return IsPublic(to.Addr())
}
