package nat

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/libp2p/go-libp2p/core/host"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/p2p/protocol/holepunch"
	"github.com/libp2p/go-libp2p/p2p/protocol/identify"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"

	"tertulia/p2p/internal/netaddr"
)

// PunchWait is the timeout of a direct dial during hole punching.
const PunchWait = 3 * time.Second

// maxObserved limits how many of this node's public addresses, as observed by peers, are kept.
const maxObserved = 8

// Puncher performs NAT hole punching: both nodes dial simultaneously, so each NAT treats the other side's
// packets as replies. libp2p tries this only once, when two nodes meet at a relay, but a node that has just
// started may not know its public address yet. Puncher allows retries.
type Puncher struct {
	service *holepunch.Service

	mu       sync.Mutex
	observed []ma.Multiaddr // newest last
}

// NewPuncher returns the puncher of a host. The caller closes it.
func NewPuncher(h host.Host) (*Puncher, error) {
	identified, ok := h.(interface {
		IDService() identify.IDService
		AllAddrs() []ma.Multiaddr
	})
	if !ok {
		return nil, errors.New("p2p: the host tells no addresses")
	}
	p := &Puncher{}
	var err error
	p.service, err = holepunch.NewService(h, identified.IDService(), func() []ma.Multiaddr { return p.public(identified.AllAddrs()) }, holepunch.DirectDialTimeout(PunchWait))
	if err != nil {
		return nil, fmt.Errorf("p2p: prepare to pass routers: %w", err)
	}
	return p, nil
}

// AddObserved records an address at which a peer observed this node.
func (p *Puncher) AddObserved(own ma.Multiaddr) {
	if own == nil || !manet.IsPublicAddr(own) || netaddr.IsRelayed(own) {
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

// public returns the candidates for hole punching: the public addresses in all, and the observed ones.
func (p *Puncher) public(all []ma.Multiaddr) []ma.Multiaddr {
	p.mu.Lock()
	defer p.mu.Unlock()
	all = ma.Unique(slices.Concat(all, p.observed))
	return slices.DeleteFunc(all, func(a ma.Multiaddr) bool { return !manet.IsPublicAddr(a) })
}

// Connect tries to connect directly to a relayed peer. It first waits until this node has a known public
// address, and gives up when ctx is done.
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

// Close ends the service.
func (p *Puncher) Close() error { return p.service.Close() }
