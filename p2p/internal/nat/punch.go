package nat

import (
	"context"
	"errors"
	"fmt"
	"net/netip"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/libp2p/go-libp2p/core/host"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/p2p/protocol/holepunch"
	"github.com/libp2p/go-libp2p/p2p/protocol/identify"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"

	"tertulia/p2p/internal/netaddr"
	"tertulia/p2p/internal/transports"
)

// PunchWait is the timeout of a direct dial during hole punching. A TCP handshake takes three round trips.
const PunchWait = 4 * transports.MaxRoundTrip

// maxObserved limits how many of this node's public addresses, as observed by peers, are kept.
const maxObserved = 8

// Puncher performs NAT hole punching: both nodes dial simultaneously, so each NAT treats the other side's
// packets as replies. libp2p tries this only once, when two nodes meet at a relay, but a node that has just
// started may not know its public address yet. Puncher allows retries.
type Puncher struct {
	host      punchHost
	service   *holepunch.Service
	observing atomic.Bool // ObserveAt is running

	mu       sync.Mutex
	observed []ma.Multiaddr // newest last
}

// punchHost is what a Puncher needs of libp2p's host.
type punchHost interface {
	host.Host
	IDService() identify.IDService
	AllAddrs() []ma.Multiaddr
}

// NewPuncher returns the puncher of a host. The caller closes it.
func NewPuncher(h host.Host) (*Puncher, error) {
	identified, ok := h.(punchHost)
	if !ok {
		return nil, errors.New("p2p: the host tells no addresses")
	}
	p := &Puncher{host: identified}
	// Until libp2p's service has seen an address, it polls, refuses requests, and blocks DirectConnect even beyond
	// Close. So it gets a placeholder, which candidateFilter replaces before any address is sent.
	placeholder := func() []ma.Multiaddr { return []ma.Multiaddr{manet.IP4Unspecified} }
	var err error
	p.service, err = holepunch.NewService(h, identified.IDService(), placeholder,
		holepunch.WithAddrFilter(candidateFilter(p.candidates)), holepunch.DirectDialTimeout(PunchWait))
	if err != nil {
		return nil, fmt.Errorf("p2p: prepare to pass routers: %w", err)
	}
	_ = p.service.DirectConnect(h.ID()) // waits until the service has started, and then fails at once
	return p, nil
}

// candidateFilter supplies this node's addresses for a punch. It implements holepunch.AddrFilter.
type candidateFilter func() []ma.Multiaddr

func (f candidateFilter) FilterLocal(peer.ID, []ma.Multiaddr) []ma.Multiaddr { return f() }

func (candidateFilter) FilterRemote(_ peer.ID, addrs []ma.Multiaddr) []ma.Multiaddr { return addrs }

// AddObserved records an address at which a peer observed this node.
func (p *Puncher) AddObserved(own ma.Multiaddr) {
	if own == nil || !manet.IsPublicAddr(own) {
		return
	}
	if netaddr.IsRelayed(own) || netaddr.IsWeb(own) {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.observed = append(slices.DeleteFunc(p.observed, own.Equal), own)
	p.observed = p.observed[max(0, len(p.observed)-maxObserved):]
}

// Forget drops the observed addresses, after the router has changed.
func (p *Puncher) Forget() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.observed = nil
}

// candidates returns this node's addresses for hole punching: the host's public addresses, and the observed ones.
func (p *Puncher) candidates() []ma.Multiaddr {
	p.mu.Lock()
	observed := slices.Clone(p.observed)
	p.mu.Unlock()
	guessed := guess(observed, portsOf(p.host.Network().ListenAddresses()))
	all := ma.Unique(slices.Concat(p.host.AllAddrs(), observed, guessed))
	return slices.DeleteFunc(all, func(a ma.Multiaddr) bool { return !manet.IsPublicAddr(a) })
}

// guess returns the listening ports at the IPv4 address that was observed last. Most routers keep the source port, so
// this covers a transport that no peer has observed.
func guess(observed []ma.Multiaddr, ports []port) (addrs []ma.Multiaddr) {
	for _, a := range slices.Backward(observed) {
		if ip := netaddr.IP(a); ip.Is4() {
			for _, p := range ports {
				addrs = append(addrs, p.at(netip.AddrPortFrom(ip, p.number)))
			}
			break
		}
	}
	return addrs
}

// Connect tries to connect directly to a relayed peer. It fails if this node knows no public address. If ctx is
// done first, the attempt continues until its own timeouts, or until the host and the Puncher are closed.
func (p *Puncher) Connect(ctx context.Context, id peer.ID) error {
	done := make(chan error, 1)
	go func() { done <- p.service.DirectConnect(id) }()
	select {
	case err := <-done:
		return err //nolint:wrapcheck // for the log
	case <-ctx.Done():
		return ctx.Err()
	}
}

// Close ends the service. Close the host first, or Close waits for unresponsive peers.
func (p *Puncher) Close() error { return p.service.Close() }
