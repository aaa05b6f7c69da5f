package rendezvous

import (
	"context"
	"crypto/ed25519"
	"errors"
	"log/slog"
	"math/rand/v2"
	"net/netip"
	"slices"
	"sync"
	"testing"
	"testing/cryptotest"
	"testing/synctest"
	"time"

	"tertulia/internal/bencode"
	"tertulia/internal/testing/dhttest"
	"tertulia/ordering"
	"tertulia/p2p/internal/mainline"
)

// router is the behaviour of a simulated home's NAT.
type router int

const (
	plain      router = iota // lets in only replies
	careless                 // like plain, but an unsolicited packet changes the port for its sender
	random                   // uses another port for each destination
	strict                   // like random, but a computer cannot open more ports, and no sweep hits those that it has
	forwarding               // lets everything in
	noUDP
)

const (
	listenPort   = 4001
	flowLifetime = 30 * time.Second
)

// world is an internet in virtual time.
type world struct {
	*testing.T
	dht *dhttest.DHT
	rtt time.Duration
	// isPublic gives the DHT's nodes delays of their own, and turns the log off.
	isPublic bool

	mu    sync.Mutex // also guards the computers
	homes []*computer
}

// play runs a story in a new world. Keys are seeded, because they decide which nodes hold an item. Delays stay
// random, so mustMeet logs how much of its time was needed.
func play(t *testing.T, story func(w *world)) {
	cryptotest.SetGlobalRandom(t, 1)
	synctest.Test(t, func(t *testing.T) {
		story(&world{T: t, dht: dhttest.New(10_000), rtt: 80 * time.Millisecond})
	})
}

func key(n byte) ed25519.PrivateKey {
	return ed25519.NewKeyFromSeed(append(make([]byte, 31), n))
}

func member(n byte) Channel { return Channel{Role: Member, Device: deviceOf(key(n))} }

// computer is one run of a device, in a home of its own. It implements Network.
type computer struct {
	*Finder
	w      *world
	cancel func()
	router router
	ip     netip.Addr
	flows  map[netip.AddrPort]flow
	strays map[netip.AddrPort]time.Time
	opened map[netip.AddrPort]*opening // by the address towards which the ports are open
	sent   int                         // packets, except those to the DHT
	peers  map[ordering.DeviceKey]bool
	heard  map[netip.Addr]bool // the sources of all packets that reached the router
	// If asked is not nil, the first reply of each DHT node has no item.
	asked map[netip.AddrPort]bool
}

// opening is the state of a call of OpenPorts.
type opening struct {
	ports []uint16
	hit   chan struct{}
}

type flow struct {
	port uint16
	used time.Time
}

func (w *world) start(n byte, r router, channels ...Channel) *computer {
	return w.startWithClock(n, r, 0, channels...)
}

func (w *world) startWithClock(n byte, r router, ahead time.Duration, channels ...Channel) *computer {
	c := &computer{
		w:      w,
		router: r,
		flows:  map[netip.AddrPort]flow{},
		strays: map[netip.AddrPort]time.Time{},
		opened: map[netip.AddrPort]*opening{},
		peers:  map[ordering.DeviceKey]bool{},
		heard:  map[netip.Addr]bool{},
	}
	dht := mainline.New(mainline.Config{Send: c.Send, Seeds: []string{dhttest.Seed}})
	log := slog.New(slog.NewTextHandler(w.Output(), &slog.HandlerOptions{Level: slog.LevelDebug})).With("device", n)
	if w.isPublic {
		log = slog.New(slog.DiscardHandler)
	}
	c.Finder = New(Config{Key: key(n), DHT: dht, Network: c, Changed: func() {}, Log: log})
	c.now = func() time.Time { return time.Now().Add(ahead) }
	c.SetChannels(channels)
	c.move(r)
	ctx, cancel := context.WithCancel(w.Context())
	c.cancel = cancel
	go c.Run(ctx)
	return c
}

// move gives the computer a new public address, which breaks its connections.
func (c *computer) move(r router) {
	c.w.mu.Lock()
	defer c.w.mu.Unlock()
	c.w.homes = append(c.w.homes, c)
	c.ip = netip.AddrFrom4([4]byte{192, 0, 2, byte(len(c.w.homes))})
	c.router = r
	clear(c.flows)
	clear(c.peers)
	for _, other := range c.w.homes {
		delete(other.peers, deviceOf(c.cfg.Key))
		other.ConnectionsChanged()
	}
}

func (c *computer) quit() {
	c.cancel()
	c.move(noUDP)
}

// leave returns the source address of an outgoing packet.
func (c *computer) leave(to netip.AddrPort) netip.AddrPort {
	f := c.flows[to]
	if time.Since(f.used) > flowLifetime {
		f.port = listenPort
		spoiled := c.router == careless && time.Since(c.strays[to]) < flowLifetime
		spread := len(c.flows) + int(to.Addr().As4()[3])*100
		switch {
		case c.router == strict:
			f.port = uint16(1 + spread%(lowestRandomPort-1))
		case spoiled || c.router == random:
			f.port = uint16(10_000 + spread)
		}
	}
	f.used = time.Now()
	c.flows[to] = f
	return netip.AddrPortFrom(c.ip, f.port)
}

// arrive returns the computer that a packet reaches, or nil.
func (w *world) arrive(from, to netip.AddrPort) *computer {
	for _, c := range w.homes {
		if c.ip != to.Addr() {
			continue
		}
		c.heard[from.Addr()] = true
		f := c.flows[from]
		if c.router == forwarding || f.port == to.Port() && time.Since(f.used) < flowLifetime {
			return c
		}
		if o := c.opened[from]; o != nil && slices.Contains(o.ports, to.Port()) {
			c.flows[from] = flow{port: to.Port(), used: time.Now()}
			delete(c.opened, from)
			close(o.hit)
		}
		c.strays[from] = time.Now()
	}
	return nil
}

func (c *computer) Send(packet []byte, to netip.AddrPort) error {
	c.w.mu.Lock()
	defer c.w.mu.Unlock()
	if c.router == noUDP {
		return nil
	}
	if to.Port() != dhttest.Port {
		c.sent++
	}
	from := c.leave(to)
	if reply := c.w.dht.Answer(packet, from, to); reply != nil {
		if c.asked != nil && !c.asked[to] {
			c.asked[to] = true
			delete(reply["r"].(bencode.Dict), "v")
		}
		rtt := c.w.rtt
		if c.w.isPublic {
			rtt = dhttest.RoundTrip(to)
		}
		time.AfterFunc(rtt, func() { c.cfg.DHT.Receive(bencode.Encode(nil, reply), to) })
	} else if other := c.w.arrive(from, to); other != nil {
		time.AfterFunc(c.w.rtt/2, func() { other.Receive(packet, from) })
	}
	return nil
}

func (c *computer) SendWithTTL(_ []byte, to netip.AddrPort, _ int) error {
	c.w.mu.Lock()
	defer c.w.mu.Unlock()
	c.leave(to)
	return nil
}

func (c *computer) OpenPorts(ctx context.Context, _ []byte, to netip.AddrPort, ports int, _ []int) error {
	o := &opening{hit: make(chan struct{})}
	for range ports {
		o.ports = append(o.ports, uint16(lowestRandomPort+rand.N(60_000)))
	}
	c.w.mu.Lock()
	if c.router == random {
		c.opened[to] = o
	}
	c.w.mu.Unlock()
	select {
	case <-o.hit:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (c *computer) Dial(_ context.Context, d ordering.DeviceKey, at netip.AddrPort) error {
	c.w.mu.Lock()
	defer c.w.mu.Unlock()
	other := c.w.arrive(c.leave(at), at)
	if other == nil || deviceOf(other.cfg.Key) != d {
		return errors.New("no answer")
	}
	c.peers[d] = true
	other.peers[deviceOf(c.cfg.Key)] = true
	c.ConnectionsChanged()
	other.ConnectionsChanged()
	return nil
}

func (c *computer) Connected(d ordering.DeviceKey) bool {
	c.w.mu.Lock()
	defer c.w.mu.Unlock()
	return c.peers[d]
}

func (*computer) Wants(ordering.DeviceKey) bool { return true }

func (*computer) DirectAddrs() []netip.AddrPort { return nil }

// meets reports whether the computer is connected to device n within the given virtual time.
func (c *computer) meets(n byte, within time.Duration) bool {
	d := deviceOf(key(n))
	for start := time.Now(); time.Since(start) < within && !c.Connected(d); {
		time.Sleep(time.Second)
	}
	return c.Connected(d)
}

func (c *computer) mustMeet(n byte, within time.Duration) {
	c.w.Helper()
	start := time.Now()
	if !c.meets(n, within) {
		c.w.Fatalf("device %d is not connected after %s", n, within)
	}
	c.w.Logf("met device %d after %s of %s", n, time.Since(start), within)
}

func (c *computer) traffic() int64 { return c.budget.traffic() }

func (c *computer) currentInbox() inboxKey { return c.ownRecord(announcement).inbox }
