// Package nat implements NAT traversal by port mapping and hole punching. The caller decides which peers to
// connect to, and when.
package nat

import (
	"context"
	"iter"
	"log/slog"
	"maps"
	"net/netip"
	"sync"
	"time"

	ma "github.com/multiformats/go-multiaddr"

	"tertulia/internal/async/backoff"
	"tertulia/internal/async/wake"
	"tertulia/p2p/internal/netaddr"
	"tertulia/p2p/internal/netwatch"
)

const (
	// Bounds of the backoff for repeating a failed search for a router.
	routerFirst = 30 * time.Second
	routerMost  = time.Hour

	renewEvery = 30 * time.Second // interval of renewing the lease and reading the external IP address

	answerGrace = 750 * time.Millisecond // age of an unanswered search at which Await stops waiting for it
	maxAwait    = 3 * time.Second        // how long Await waits for a router that has answered
)

// PortMap asks the router to forward the node's ports, by UPnP, PCP or NAT-PMP. It replaces libp2p's manager, which
// asks for a new random port at each start, and so invalidates invites and stored addresses. It implements
// basichost.NATManager.
type PortMap struct {
	log   *slog.Logger
	state func() netwatch.State
	find  func(ctx context.Context, answered func()) iter.Seq[router]
	again wake.Signal // signals that the router may have changed

	mu       sync.Mutex
	external map[port]netip.AddrPort
	settled  chan struct{} // closed when the search in the current network is no longer worth waiting for
}

// NewPortMap returns a PortMap for the router of the default route in the current state.
func NewPortMap(state func() netwatch.State, log *slog.Logger) *PortMap {
	return &PortMap{
		log:   log,
		state: state,
		find: func(ctx context.Context, answered func()) iter.Seq[router] {
			return findRouters(ctx, state(), answered)
		},
		again:   wake.New(),
		settled: make(chan struct{}),
	}
}

// Run keeps the ports of the listen addresses mapped until ctx is done, and then removes the mappings. It calls
// changed whenever a result of GetMapping changes.
func (p *PortMap) Run(ctx context.Context, listen []ma.Multiaddr, changed func()) {
	defer p.settle()
	if len(portsOf(listen)) == 0 {
		return
	}
	var held *lease
	for pause := routerFirst; ; {
		if held == nil || held.renew(ctx) != nil && ctx.Err() == nil {
			held = p.acquire(ctx, portsOf(onRoutes(listen, p.state())))
		}
		if p.publish(held.addrs()) {
			changed()
		}
		p.settle()
		wait := pause
		pause = backoff.Double(pause, routerMost)
		if held != nil {
			wait, pause = renewEvery, routerFirst
		}
		select {
		case <-time.After(wait):
		case <-ctx.Done():
			held.release(ctx)
			return
		case <-p.again:
			p.unsettle()
			if p.publish(nil) {
				changed()
			}
			held.release(ctx)
			held, pause = nil, routerFirst
		}
	}
}

// acquire maps ports at the first router that agrees. It returns nil if there is none.
func (p *PortMap) acquire(ctx context.Context, ports []port) *lease {
	if len(ports) == 0 {
		return nil
	}
	unanswered := time.AfterFunc(answerGrace, p.settle)
	defer unanswered.Stop()
	for r := range p.find(ctx, func() { unanswered.Stop() }) {
		unanswered.Stop()
		l := newLease(r, ports)
		err := l.renew(ctx)
		if err == nil {
			return l
		}
		p.log.Debug("the router forwards no port", "err", err)
		unanswered.Reset(answerGrace)
	}
	return nil
}

// publish replaces the external addresses, and reports whether they changed.
func (p *PortMap) publish(external map[port]netip.AddrPort) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	same := maps.Equal(p.external, external)
	p.external = external
	return !same
}

// settle ends the wait of Await.
func (p *PortMap) settle() {
	p.mu.Lock()
	defer p.mu.Unlock()
	select {
	case <-p.settled:
	default:
		close(p.settled)
	}
}

// unsettle makes Await wait again. It must follow a call of settle.
func (p *PortMap) unsettle() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.settled = make(chan struct{})
}

// Await waits for the result of the first search for a router in the current network. Later searches do not delay it.
func (p *PortMap) Await(ctx context.Context) {
	p.mu.Lock()
	settled := p.settled
	p.mu.Unlock()
	select {
	case <-settled:
	case <-time.After(maxAwait):
	case <-ctx.Done():
	}
}

// Renew drops the mappings and searches for the router again, for example after a network change.
func (p *PortMap) Renew() { p.again.Wake() }

// GetMapping returns the external address that the router forwards to a listen address, or nil.
//
// Behind a second router the address is private, and serves the computers of that router's network. Any other address
// that is not public, such as one behind a provider's NAT, is useless and is not returned.
func (p *PortMap) GetMapping(listen ma.Multiaddr) ma.Multiaddr {
	internal, _ := portOf(listen) // the zero value is never mapped
	p.mu.Lock()
	external, found := p.external[internal]
	p.mu.Unlock()
	useful := netaddr.IsPublicIP(external.Addr()) || external.Addr().IsPrivate()
	if !found || !useful {
		return nil
	}
	return internal.at(external)
}

// HasDiscoveredNAT reports whether a router forwards a port.
func (p *PortMap) HasDiscoveredNAT() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return len(p.external) > 0
}

// Close does nothing, because Run removes the mappings.
func (*PortMap) Close() error { return nil }
