package p2p

import (
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"net/netip"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/libp2p/go-libp2p"
	"github.com/libp2p/go-libp2p/core/host"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/p2p/host/peerstore/pstoremem"
	"github.com/libp2p/go-libp2p/p2p/net/swarm"

	"tertulia/internal/async/wake"
	"tertulia/ordering"
	"tertulia/p2p/discovery"
	"tertulia/p2p/internal/nat"
	"tertulia/p2p/internal/netaddr"
	"tertulia/p2p/internal/netid"
	"tertulia/p2p/internal/netwatch"
	"tertulia/p2p/wire"
)

const (
	stopGrace     = 700 * time.Millisecond // time allowed for sending Leaving frames at shutdown
	maxRemembered = 2048                   // size limit of each table that non-members can fill
)

// Network is a libp2p host and the protocols that run on it. Its methods are safe for concurrent use and may
// be called at any time, including from the Handler.
type Network struct {
	*base
	*peers        // known peers and their permissions
	*connManager  // dials peers and maintains sessions
	*records      // distributes signed addresses
	*client       // sends requests
	*server       // answers requests
	*gossip       // reaches members that are not directly connected
	*reservations // this node's reservations at relays
	*relay        // relays for other nodes
	*roamer       // handles network changes

	localNetworks *netid.Cache
}

// New returns a Network that is already listening. Use CheckListen first to detect unavailable addresses. Run
// must be called exactly once, even if only to stop, because it closes the host.
func New(cfg Config) (*Network, error) {
	if len(cfg.Key) != ed25519.PrivateKeySize || cfg.Handler == nil {
		return nil, errors.New("p2p: a key and a handler are needed")
	}
	if cfg.Log == nil {
		cfg.Log = slog.New(slog.DiscardHandler)
	}
	b := &base{
		cfg:     cfg,
		log:     cfg.Log,
		own:     netaddr.NewOwn(),
		started: make(chan struct{}),
		blamed:  map[ordering.DeviceKey]bool{},
	}
	copy(b.self[:], cfg.Key.Public().(ed25519.PublicKey))
	b.ctx, b.cancel = context.WithCancel(context.Background())
	bootstraps := b.infos(cfg.BootstrapAddrs)
	n, err := b.listen(bootstraps)
	if err != nil {
		b.cancel()
		close(b.started)
		return nil, err
	}
	n.seek(bootstraps)
	return n, nil
}

// listen makes the host and everything that listens on it.
func (b *base) listen(bootstraps []peer.AddrInfo) (n *Network, err error) {
	b.mdns = discovery.NewMDNS(idOf(b.self), func(found discovery.Neighbour) { n.heardNearby(found) })
	b.own.Name = dnsName(b.cfg)
	resolver, err := b.newResolver()
	if err != nil {
		return nil, err
	}
	store, err := pstoremem.NewPeerstore()
	if err != nil {
		return nil, fmt.Errorf("p2p: make the peerstore: %w", err)
	}
	probers := &outsideProbers{signedPeerstore: store}
	roaming := []libp2p.Option{
		libp2p.Peerstore(probers),
		libp2p.AddrsFactory(b.own.Renew),
		libp2p.SwarmOpts(swarm.WithDialRanker(b.rank)),
		resolver,
	}
	if !netaddr.OnlyLoopback(b.cfg.Listen) {
		roaming = append(roaming, libp2p.NATManager(b.mapPorts))
	}
	b.internet = newInternet(b)
	roaming = append(roaming, b.internet.sockets.Option())
	b.host, err = newHost(b.cfg, roaming...)
	if err != nil {
		return nil, err
	}
	probers.base.Store(b)
	b.own.ListensOn(b.host.Network().ListenAddresses())
	defer func() {
		if err != nil {
			err = errors.Join(err, b.host.Close())
		}
	}()
	b.punch, err = nat.NewPuncher(b.host)
	if err != nil {
		return nil, err
	}
	defer func() {
		if err != nil {
			err = errors.Join(err, b.punch.Close())
		}
	}()
	discovery.Remember(b.host, bootstraps...)
	g, err := newGossip(b)
	if err != nil {
		return nil, err
	}
	if !b.cfg.NoDHT {
		// The DHT adopts the bootstrap peers when seek connects them. Given their addresses, it would redial absent
		// ones every two minutes, outside the traffic budget.
		b.dht, err = discovery.NewRendezvous(b.host, b.cfg.Bootstrap, nil)
		if err != nil {
			return nil, fmt.Errorf("p2p: %w", err)
		}
	}
	p := newPeers(b)
	r := &records{base: b, peers: p, changed: wake.New(), signed: map[ordering.DeviceKey]discovery.Signed{}}
	hello := wire.Hello{BootID: rand.Uint64(), Instance: b.cfg.Instance, Name: b.cfg.Name, Version: b.cfg.Version}
	held, err := newReservations(b)
	if err != nil {
		return nil, err
	}
	if b.own.Name != "" {
		// Sign the addresses again. The host first did so before the ports for the DNS name were known.
		held.refreshAddrs()
	}
	k := &connManager{
		base:         b,
		peers:        p,
		records:      r,
		reservations: held,
		hello:        hello,
		dials:        make(chan struct{}, maxDials),
	}
	k.health.Store(&Health{DiskOK: true})
	s := newServer(b, p)
	s.handle(protocolPeer, anybody, k.accept)
	s.handle(protocolMove, anybody, k.takeOver)
	s.handleRequests()
	k.watchDirect()
	b.watchConnections()
	relay, err := newRelay(b, p)
	if err != nil {
		return nil, err
	}
	roam := &roamer{base: b, peers: p, reservations: held, announce: wake.New()}
	return &Network{b, p, k, r, &client{base: b, peers: p, slowest: fetchWindow}, s, g, held, relay, roam, new(netid.Cache)}, nil
}

// Run maintains the connections until ctx is done. It then notifies the peers, closes the host and waits for
// all goroutines, which takes at most 2 s if the Handler's methods return. It returns nil unless the host
// could not be closed.
func (n *Network) Run(ctx context.Context) error {
	close(n.started)
	n.watchIdentified()
	if !n.cfg.NoMDNS {
		n.spawn(n.keepAnnouncing)
	}
	if !netaddr.OnlyLoopback(n.cfg.Listen) {
		n.spawn(func() { n.own.Run(n.ctx, n.networkChanged) })
		n.spawn(n.keepPortsMapped)
		n.spawn(n.watchOwnAddrs)
	}
	if !n.cfg.NoDHT {
		if err := n.dht.Bootstrap(n.ctx); err != nil {
			n.log.Warn("dht does not start", "err", err)
		}
	}
	n.spawn(n.closeUnused)
	n.spawn(n.watchHubs)
	n.spawn(n.searchInternet)
	for again := recordsAgain; ctx.Err() == nil; {
		select {
		case <-ctx.Done():
		case <-n.changed:
		case <-time.After(again):
		}
		again = n.spread()
		select { // coalesce bursts of changes
		case <-ctx.Done():
		case <-time.After(recordsEvery):
		}
	}
	n.stopTasks()
	n.waitForGoodbyes()
	var err error
	if !n.cfg.NoDHT {
		err = n.dht.Close()
	}
	err = errors.Join(err, n.service.Close(), n.host.Close(), n.punch.Close())
	n.tasks.Wait()
	if err != nil {
		return fmt.Errorf("p2p: close the host: %w", err)
	}
	return nil
}

// LocalNetworks returns an opaque id for each Ethernet or Wi-Fi network that this computer is connected to. It may
// take a moment, to ask a router for its hardware address.
func (n *Network) LocalNetworks() []string {
	if n.cfg.Sockets == nil {
		return n.localNetworks.Current()
	}
	if simulated, ok := n.cfg.Sockets.(interface{ LocalNetworks() []string }); ok {
		return simulated.LocalNetworks()
	}
	return nil
}

// networkChanged reports a change of network, or a sleep, to the parts that depend on the network.
func (n *Network) networkChanged(old, now netwatch.State) {
	if old != nil {
		n.localNetworks.Changed()
	}
	n.handleNetworkChange(old, now)
	if old == nil || !slices.Equal(old.Routes(), now.Routes()) {
		n.internet.finder.NetworkChanged()
	}
}

// waitForGoodbyes waits until each session has sent its Leaving, for stopGrace at most.
func (n *Network) waitForGoodbyes() {
	grace := time.After(stopGrace)
	for _, s := range n.sessions() {
		select {
		case <-s.ended:
		case <-grace:
			return
		}
	}
}

// base holds the host and the state shared by all parts of a Network.
type base struct {
	cfg  Config
	log  *slog.Logger
	self ordering.DeviceKey
	host host.Host
	dht  discovery.Rendezvous // unset if Config.NoDHT

	epoch time.Time // time base of heartbeat ticks and SentNS; set by newGossip

	own   *netaddr.Own
	mdns  *discovery.MDNS // inactive if Config.NoMDNS
	ports *nat.PortMap    // nil if listening only on loopback
	punch *nat.Puncher

	dialledAt atomic.Pointer[netip.Addr] // see noteIncoming; nil until a peer has dialled the listening port

	bulkAnswers atomic.Int32 // bulk replies in progress, to all peers
	pushedAt    atomic.Int64 // when a run was last pushed to or by any peer, in nanoseconds since epoch

	internet  *internet
	dialling  dialling
	obstacles obstacles
	news      redialSignal

	ctx     context.Context // ends when Run is asked to stop
	cancel  context.CancelFunc
	started chan struct{}  // closed by Run
	tasks   sync.WaitGroup // Run waits for it

	twin sighting // last report of another process using this device key

	mu     sync.Mutex                  // also held while adding a task or canceling ctx
	blamed map[ordering.DeviceKey]bool // peers whose invalid input has been logged as a warning
}

// spawn runs f in a goroutine, once Run has begun. It returns false if Run is ending.
func (b *base) spawn(f func()) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.ctx.Err() != nil {
		return false
	}
	b.tasks.Go(func() {
		<-b.started
		f()
	})
	return true
}

// notifyCausesChanged calls Config.CausesChanged, because the result of Offline or Obstacles may have changed.
func (b *base) notifyCausesChanged() {
	if b.cfg.CausesChanged != nil {
		b.cfg.CausesChanged()
	}
}

func (b *base) stopTasks() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.cancel()
}

// refuse reports err as invalid input from d if it denotes malformed or oversized data. Transport errors are
// ignored.
func (b *base) refuse(d ordering.DeviceKey, err error) {
	switch {
	case errors.Is(err, ordering.ErrOversize):
		b.refused(d, ordering.Oversize, err)
	case errors.Is(err, ordering.ErrMalformed):
		b.refused(d, ordering.Malformed, err)
	}
}

// refused logs invalid input from d and reports it to the Handler. Only the first occurrence per device is a
// warning, so that a peer cannot flood the log.
func (b *base) refused(d ordering.DeviceKey, reason ordering.Reason, err error) {
	level := slog.LevelDebug
	b.mu.Lock()
	if !b.blamed[d] && len(b.blamed) < maxRemembered {
		b.blamed[d] = true
		level = slog.LevelWarn
	}
	b.mu.Unlock()
	b.log.Log(b.ctx, level, "refused what a peer sent", "peer", PeerIDOf(d), "reason", string(reason), "err", err)
	b.cfg.Handler.Refused(d, reason)
}
