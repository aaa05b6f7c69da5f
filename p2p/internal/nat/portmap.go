// Package nat implements NAT traversal by port mapping and hole punching. The caller decides which peers to
// connect to, and when.
package nat

import (
	"context"
	"sync/atomic"
	"time"

	basichost "github.com/libp2p/go-libp2p/p2p/host/basic"
	ma "github.com/multiformats/go-multiaddr"

	"tertulia/internal/async/backoff"
	"tertulia/internal/async/wake"
)

// Bounds of the backoff for repeating a failed router discovery.
const (
	routerFirst = time.Minute
	routerMost  = time.Hour
)

// PortMap asks the router to forward ports. libp2p's manager discovers the router only once, so PortMap
// restarts that manager when the router changes or was not found. It implements basichost.NATManager.
type PortMap struct {
	again  wake.Signal // signals that the router may have changed
	now    atomic.Pointer[basichost.NATManager]
	cancel context.CancelFunc
	done   chan struct{}
}

// NewPortMap returns a running PortMap that calls start to create each underlying manager.
func NewPortMap(start func() basichost.NATManager) *PortMap {
	ctx, cancel := context.WithCancel(context.Background())
	p := &PortMap{again: wake.New(), cancel: cancel, done: make(chan struct{})}
	go func() {
		defer close(p.done)
		for pause := routerFirst; ctx.Err() == nil; {
			m := start()
			p.now.Store(&m)
			pause = p.wait(ctx, m, pause)
			p.now.Store(nil)
			// Close before starting the next manager, whose mappings this would remove. Errors are harmless,
			// because mappings at an unreachable router expire.
			_ = m.Close()
		}
	}()
	return p
}

// wait blocks until m should be replaced, and returns the backoff for its successor.
func (p *PortMap) wait(ctx context.Context, m basichost.NATManager, pause time.Duration) time.Duration {
	for missed := time.After(pause); ; {
		select {
		case <-ctx.Done():
			return 0
		case <-p.again:
			return routerFirst
		case <-missed:
			if !m.HasDiscoveredNAT() {
				return backoff.Double(pause, routerMost)
			}
		}
	}
}

// Renew restarts router discovery, for example after a network change.
func (p *PortMap) Renew() { p.again.Wake() }

// GetMapping returns the external address that the router forwards to a, or nil.
func (p *PortMap) GetMapping(a ma.Multiaddr) ma.Multiaddr {
	if m := p.now.Load(); m != nil {
		return (*m).GetMapping(a)
	}
	return nil
}

// HasDiscoveredNAT reports whether a router has answered.
func (p *PortMap) HasDiscoveredNAT() bool {
	m := p.now.Load()
	return m != nil && (*m).HasDiscoveredNAT()
}

// Close removes the port mappings.
func (p *PortMap) Close() error {
	p.cancel()
	<-p.done
	return nil
}
