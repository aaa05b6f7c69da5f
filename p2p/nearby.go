package p2p

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"tertulia/ordering"
	"tertulia/p2p/discovery"
	"tertulia/p2p/internal/netaddr"
	"tertulia/p2p/wire"
)

// A peer on the local network that cannot be dialled is asked over mDNS to dial back, because desktop firewalls allow mDNS
// and outgoing connections. An answer without a connection reveals a firewall. In return, anybody on that network can make
// a node dial an address.

// Limits of neighbours, the nodes on the local network.
const (
	foundLasts        = 10 * time.Minute       // how long an mDNS discovery stays valid
	announcedPatience = 2 * time.Minute        // how long a peer that mDNS shows is dialled outside the budget
	maxFound          = 64                     // discovered nodes remembered
	maxNearby         = 16                     // non-members to dial
	greetAfter        = 200 * time.Millisecond // delay before dialling, to count the neighbours first
	greetLate         = time.Second            // longer delay that lets the other side dial first
	maxAskNearby      = 16                     // concurrent requests in Nearby
)

// heardNearby is called for each node discovered over mDNS.
func (n *Network) heardNearby(found discovery.Neighbour) {
	n.foundNearby(found)
	if !found.Arrived {
		return
	}
	for _, c := range n.host.Network().ConnsToPeer(found.ID) {
		if time.Since(c.Stat().Opened) > simultaneousOpenWindow {
			n.probe(c)
		}
	}
	n.dialling.interrupt(found.ID)
	n.news.broadcast()
}

// foundNearby records a discovered node, and dials it if it is a wanted peer or requests a dial-back.
// Non-members are dialled once, unless the network is crowded.
func (k *connManager) foundNearby(found discovery.Neighbour) {
	d, err := deviceOf(found.ID)
	if err != nil || d == k.self {
		return
	}
	// Let these addresses expire: they are unauthenticated, and become stale when a laptop changes networks.
	k.host.Peerstore().AddAddrs(found.ID, found.Addrs, foundLasts)
	p := k.peers
	p.mu.Lock()
	defer p.mu.Unlock()
	now := time.Now()
	maps.DeleteFunc(p.found, func(_ ordering.DeviceKey, at time.Time) bool { return now.Sub(at) > foundLasts })
	_, known := p.found[d]
	if known || len(p.found) < maxFound {
		p.found[d] = now
	}
	most := maxNearby
	if found.Calls {
		most = maxStrangers
	}
	switch l := p.links[d]; {
	case l != nil && l.wanted():
		isFirst := found.Arrived || !known || l.announced.IsZero()
		if isFirst && l.cur == nil {
			l.announced = now
		}
		// Keep the backoff on dial-back requests. Otherwise two nodes that cannot reach each other would
		// retry in a tight loop.
		if (!found.Calls || found.Arrived) && !l.isAnnouncedInVain() {
			l.retry.Wake()
		}
	case l != nil && l.member && !found.Calls: // an unwanted member is dialled only on request
	case l != nil && (l.cur != nil || l.greeting): // already connected, or about to be dialled
	case p.count((*link).usesNearbySlot) < most:
		l = p.link(d)
		l.nearby, l.greeting = true, true
		k.spawn(func() { k.greetNearby(l, found.Calls) })
	}
}

// isAnnouncedInVain reports whether mDNS has long shown a peer that cannot be reached, as when both ends have a firewall.
// The caller must hold peers.mu.
func (l *link) isAnnouncedInVain() bool {
	return !l.announced.IsZero() && time.Since(l.announced) > announcedPatience
}

// usesNearbySlot reports whether l counts against the limit of neighbours: the peer is being greeted, or is
// connected only because it is nearby. The caller must hold peers.mu.
func (l *link) usesNearbySlot() bool {
	if l.greeting {
		return true
	}
	return l.nearby && l.cur != nil && !l.wanted()
}

// greetNearby dials a neighbour once. The node with the larger key waits longer, and so dials only if the other
// one cannot.
func (k *connManager) greetNearby(l *link, called bool) {
	wait := greetAfter
	if called {
		wait = 0
	} else if k.self.Compare(l.device) > 0 {
		wait = greetLate
	}
	select {
	case <-time.After(wait):
	case <-k.ctx.Done():
	}
	k.peers.mu.Lock()
	awaitsSession := l.cur == nil && k.peers.links[l.device] == l
	crowded := len(k.peers.found) > maxNearby
	due := awaitsSession && (called || !crowded)
	k.peers.mu.Unlock()
	if due {
		if err := k.open(context.WithValue(k.ctx, noDialBack{}, true), l.device, attemptLong); err != nil {
			k.log.Debug("neighbour not reached", "peer", l.id, "err", err)
		}
	}
	k.peers.mu.Lock()
	defer k.peers.mu.Unlock()
	l.greeting = false
	k.peers.forget(l)
}

// forgetNeighbours clears the mDNS discoveries after a network change.
func (p *peers) forgetNeighbours() {
	p.mu.Lock()
	defer p.mu.Unlock()
	clear(p.found)
}

// neighbours lists the nodes on the local network: those that mDNS found, and those that are
// connected over it.
func (p *peers) neighbours() []ordering.DeviceKey {
	p.mu.Lock()
	defer p.mu.Unlock()
	near := maps.Clone(p.found)
	for d, l := range p.links {
		if s := l.session(); s != nil && netaddr.IsNear(s.Conn().RemoteMultiaddr()) && len(near) < maxFound {
			near[d] = time.Time{}
		}
	}
	return slices.Collect(maps.Keys(near))
}

// Neighbours lists the nodes on the local network.
func (c *client) Neighbours() []ordering.DeviceKey { return c.peers.neighbours() }

// Nearby asks the neighbours which rooms they offer, and returns the answers that come
// before ctx ends.
func (c *client) Nearby(ctx context.Context) map[ordering.DeviceKey]wire.NearbyReply {
	if c.cfg.NoMDNS {
		return nil
	}
	var mu sync.Mutex
	replies := map[ordering.DeviceKey]wire.NearbyReply{}
	var asked errgroup.Group
	asked.SetLimit(maxAskNearby)
	for _, d := range c.peers.neighbours() {
		asked.Go(func() error {
			reply, err := exchange[wire.NearbyReply](ctx, c, d, protocolNearby, &wire.NearbyRequest{}, requestWait)
			if err != nil {
				c.log.Debug("neighbour does not answer", "peer", PeerIDOf(d), "err", err)
				return nil
			}
			mu.Lock()
			defer mu.Unlock()
			replies[d] = reply
			return nil
		})
	}
	_ = asked.Wait()
	return replies
}
