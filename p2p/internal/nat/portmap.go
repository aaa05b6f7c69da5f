// Package nat gets connections through routers: it asks the router for a port, and punches holes. It does not know who is a
// member, nor when to try.
package nat

import (
	"context"
	"sync/atomic"
	"time"

	basichost "github.com/libp2p/go-libp2p/p2p/host/basic"
	ma "github.com/multiformats/go-multiaddr"

	"tertulia/p2p/internal/wake"
)

// A router that did not answer is looked for again, after a pause that doubles.
const (
	routerFirst = time.Minute
	routerMost  = time.Hour
)

// PortMap asks the router to let connections in. libp2p's own manager looks for a router once, so this one
// replaces that manager when the router changes or was not found. It implements basichost.NATManager.
type PortMap struct {
	again  wake.Signal // the router may be another one
	now    atomic.Pointer[basichost.NATManager]
	cancel context.CancelFunc
	done   chan struct{}
}

// NewPortMap starts with a first manager that start makes.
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
			_ = m.Close() // before the next, whose mappings it would remove; a router that is gone forgets them
		}
	}()
	return p
}

// wait returns when m is to be replaced, with the pause for the next one.
func (p *PortMap) wait(ctx context.Context, m basichost.NATManager, pause time.Duration) time.Duration {
	for missed := time.After(pause); ; {
		select {
		case <-ctx.Done():
			return 0
		case <-p.again:
			return routerFirst
		case <-missed:
			if !m.HasDiscoveredNAT() {
				return min(2*pause, routerMost)
			}
		}
	}
}

// Renew has the router looked for again: it may be another one.
func (p *PortMap) Renew() { p.again.Wake() }

// GetMapping returns the address under which the router passes connections on to a, or nil.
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

// Close gives the ports back.
func (p *PortMap) Close() error {
	p.cancel()
	<-p.done
	return nil
}
