package p2p

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/libp2p/go-libp2p/core/peer"
	"golang.org/x/sync/errgroup"

	"tertulia/ordering"
	"tertulia/p2p/discovery"
	"tertulia/p2p/wire"
)

// Limits of neighbours, the nodes on the local network.
const (
	foundLasts   = 10 * time.Minute       // a node counts as there since mDNS found it last
	maxFound     = 64                     // remembered
	maxNearby    = 16                     // strangers that are dialled
	greetAfter   = 200 * time.Millisecond // by then it is known how many there are
	maxAskNearby = 16                     // asked at a time
)

// foundNearby is called for each node that mDNS finds. A wanted peer is dialled again. Of two
// strangers, the one with the smaller key dials, once, unless the network is crowded.
func (k *keeper) foundNearby(info peer.AddrInfo) {
	d, err := deviceOf(info.ID)
	if err != nil || d == k.self {
		return
	}
	discovery.Remember(k.host, info)
	p := k.peers
	p.mu.Lock()
	defer p.mu.Unlock()
	now := time.Now()
	maps.DeleteFunc(p.found, func(_ ordering.DeviceKey, at time.Time) bool { return now.Sub(at) > foundLasts })
	if _, known := p.found[d]; known || len(p.found) < maxFound {
		p.found[d] = now
	}
	switch l := p.links[d]; {
	case l != nil && l.wanted():
		l.retry.wake()
	case l != nil && (l.member || l.cur != nil || l.nearby):
	case k.self.Compare(d) < 0 && p.count(func(l *link) bool { return l.nearby && !l.wanted() }) < maxNearby:
		l = p.link(d)
		l.nearby = true
		k.spawn(func() { k.greetNearby(l) })
	}
}

func (k *keeper) greetNearby(l *link) {
	select {
	case <-time.After(greetAfter):
	case <-k.ctx.Done():
	}
	k.peers.mu.Lock()
	crowded := len(k.peers.found) > maxNearby
	k.peers.mu.Unlock()
	if !crowded {
		err := k.open(k.ctx, l.device, attemptLong)
		if err == nil {
			return
		}
		k.log.Debug("neighbour not reached", "peer", l.id, "err", err)
	}
	k.peers.mu.Lock()
	defer k.peers.mu.Unlock()
	l.nearby = false
	k.peers.forget(l)
}

// neighbours lists the nodes on the local network: those that mDNS found, and those that are
// connected over it.
func (p *peers) neighbours() []ordering.DeviceKey {
	p.mu.Lock()
	defer p.mu.Unlock()
	near := maps.Clone(p.found)
	for d, l := range p.links {
		if s := l.session(); s != nil && isNear(s.Conn().RemoteMultiaddr()) && len(near) < maxFound {
			near[d] = time.Time{}
		}
	}
	return slices.Collect(maps.Keys(near))
}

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
