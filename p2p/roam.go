package p2p

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/p2p/protocol/ping"
	"github.com/multiformats/go-multistream"

	"tertulia/p2p/internal/netaddr"
	"tertulia/p2p/internal/netwatch"
	"tertulia/p2p/internal/wake"
)

const (
	probeWait = 2500 * time.Millisecond // for a sign of life on a connection that may be dead
	mdnsFirst = 2 * time.Second         // until mDNS is tried again after it failed to start; the pause doubles
	mdnsMost  = 5 * time.Minute
)

// roamer has the node follow its computer from network to network.
type roamer struct {
	*base
	peers  *peers
	places *places

	announce wake.Signal // mDNS is to start again
	probing  sync.Map    // of network.Conn
}

// Woke says that the computer slept, or that the program was stopped for a while.
func (r *roamer) Woke() { r.own.Woke() }

// Offline reports whether the computer is in no network. It is false for a node that listens on loopback alone.
func (r *roamer) Offline() bool {
	return !netaddr.OnlyLoopback(r.cfg.Listen) && !r.own.State().Online()
}

// follow starts again all that depends on the network. old is nil after a sleep.
func (r *roamer) follow(old, now netwatch.State) {
	r.log.Info("the network changed", "online", now.Online(), "slept", old == nil)
	r.places.tellAddrs()
	r.announce.Wake()
	if r.ports != nil && (old == nil || !slices.Equal(old.Routes(), now.Routes())) {
		r.ports.Renew()
		r.punch.Forget()
	}
	for _, c := range r.host.Network().Conns() {
		switch ip := netaddr.IP(c.LocalMultiaddr()); {
		case ip.IsLoopback() || !now.Online(): // a network that is gone for a moment comes back with its connections
		case old.Index(ip) >= 0 && now.Index(ip) < 0:
			r.spawn(func() { _ = c.Close() }) // nothing can be sent on it any more
		default:
			r.probe(c)
		}
	}
	r.obstacles.forget()
	r.peers.forgetNeighbours()
	r.dialling.interrupt("")
	r.peers.retryAll()
	r.news.tell()
	r.tellCauses()
}

// keepAnnouncing runs mDNS until Run ends, and starts it again in each network.
func (r *roamer) keepAnnouncing() {
	defer r.mdns.Stop()
	for pause := mdnsFirst; ; {
		var again <-chan time.Time
		if err := r.mdns.Start(r.own.Announced()); err != nil { // a network without multicast is no failure
			r.log.Debug("mdns does not start", "err", err)
			again, pause = time.After(pause), min(2*pause, mdnsMost)
		}
		select {
		case <-r.ctx.Done():
			return
		case <-r.announce:
			pause = mdnsFirst
		case <-again:
		}
	}
}

// probe closes a connection unless the peer answers on it soon. The heartbeats of a calm link would take long
// to tell, and no new connection is dialled meanwhile.
func (r *roamer) probe(c network.Conn) {
	if _, already := r.probing.LoadOrStore(c, nil); already {
		return
	}
	r.spawn(func() {
		defer r.probing.Delete(c)
		if answers(r.ctx, c) || r.ctx.Err() != nil || r.heardOn(c) {
			return
		}
		r.log.Debug("a connection did not outlast a change of network", "peer", c.RemotePeer(), "addr", c.RemoteMultiaddr())
		_ = c.Close() // it may be closed already
	})
}

// answers is false if nothing comes back on a new stream within probeWait. A refusal is an answer.
func answers(ctx context.Context, c network.Conn) bool {
	ctx, cancel := context.WithTimeout(network.WithAllowLimitedConn(ctx, "probe"), probeWait)
	defer cancel()
	if s, err := c.NewStream(ctx); err == nil {
		context.AfterFunc(ctx, func() { _ = s.Reset() })
		_ = multistream.SelectProtoOrFail(ping.ID, s)
	}
	return !errors.Is(ctx.Err(), context.DeadlineExceeded)
}

// heardOn reports whether a session on the connection has brought something during a probe. Then the link is
// only slow.
func (r *roamer) heardOn(c network.Conn) bool {
	d, _ := deviceOf(c.RemotePeer()) // the zero value has no session
	s := r.peers.session(d)
	return s != nil && s.Conn() == c && time.Since(s.heardAt()) < probeWait/2
}

// news tells waiters that a dial that failed may succeed now.
type news struct {
	mu   sync.Mutex
	next chan struct{}
}

// News returns a channel that is closed when the network changes, a neighbour arrives or a peer dials this node.
func (b *base) News() <-chan struct{} {
	b.news.mu.Lock()
	defer b.news.mu.Unlock()
	if b.news.next == nil {
		b.news.next = make(chan struct{})
	}
	return b.news.next
}

func (n *news) tell() {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.next != nil {
		close(n.next)
		n.next = nil
	}
}
