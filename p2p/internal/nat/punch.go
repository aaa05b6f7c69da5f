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

// PunchWait is the time for both routers to let a direct connection in.
const PunchWait = 3 * time.Second

// maxObserved is how many of its own public addresses a node keeps, as others saw them.
const maxObserved = 8

// Puncher gets direct connections through two routers: both nodes dial at the same moment, and each
// router takes the other side's packets for answers. libp2p does this once, when two nodes meet at a
// relay. A node that has just started may not know its public address by then. So this one can do it
// again.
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

// See notes under which address another node sees this one.
func (p *Puncher) See(own ma.Multiaddr) {
	if own == nil || !manet.IsPublicAddr(own) || netaddr.IsRelayed(own) {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.observed = append(slices.DeleteFunc(p.observed, own.Equal), own)
	p.observed = p.observed[max(0, len(p.observed)-maxObserved):]
}

// Forget drops the addresses that this node had behind another router.
func (p *Puncher) Forget() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.observed = nil
}

// public returns the addresses at which a router may let another node in.
func (p *Puncher) public(all []ma.Multiaddr) []ma.Multiaddr {
	p.mu.Lock()
	defer p.mu.Unlock()
	all = ma.Unique(slices.Concat(all, p.observed))
	return slices.DeleteFunc(all, func(a ma.Multiaddr) bool { return !manet.IsPublicAddr(a) })
}

// Connect looks for a direct way to a node that is connected through a relay. It waits until this one
// knows a public address of its own, or until ctx ends.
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
