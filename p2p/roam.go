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

	"tertulia/internal/async/backoff"
	"tertulia/internal/async/wake"
	"tertulia/p2p/internal/netaddr"
	"tertulia/p2p/internal/netwatch"
)

const (
	probeWait = 2500 * time.Millisecond // timeout of a liveness probe on a fast link
	mdnsFirst = 2 * time.Second         // initial retry delay if mDNS fails to start; doubles
	mdnsMost  = 5 * time.Minute
)

// roamer restores connectivity when the computer changes networks or wakes from sleep.
type roamer struct {
	*base
	peers        *peers
	reservations *reservations

	announce wake.Signal // restarts mDNS
	probing  sync.Map    // set of network.Conn being probed
}

// Woke notifies the network that the computer slept or the process was suspended.
func (r *roamer) Woke() { r.own.Woke() }

// Offline reports whether the computer is in no network. It is false for a node that listens on loopback alone.
func (r *roamer) Offline() bool {
	return !netaddr.OnlyLoopback(r.cfg.Listen) && !r.own.State().Online()
}

// handleNetworkChange restarts everything that depends on the network after a change. old is nil after a sleep.
func (r *roamer) handleNetworkChange(old, now netwatch.State) {
	r.log.Info("the network changed", "online", now.Online(), "slept", old == nil)
	r.reservations.refreshAddrs()
	r.announce.Wake()
	r.peers.doubtAll()
	if r.ports != nil && (old == nil || !slices.Equal(old.Routes(), now.Routes())) {
		r.ports.Renew()
		r.punch.Forget()
	}
	for _, c := range r.host.Network().Conns() {
		switch ip := netaddr.IP(c.LocalMultiaddr()); {
		case ip.IsLoopback() || !now.Online(): // connections can survive a brief outage
		case old.Index(ip) >= 0 && now.Index(ip) < 0:
			r.spawn(func() { _ = c.Close() }) // its local address is gone
		default:
			r.probe(c)
		}
	}
	r.obstacles.forget()
	r.peers.forgetNeighbours()
	r.dialling.interrupt("")
	r.peers.retryAll()
	r.news.broadcast()
	r.notifyCausesChanged()
}

// keepAnnouncing runs mDNS until Run ends, restarting it after each network change.
func (r *roamer) keepAnnouncing() {
	defer r.mdns.Stop()
	for pause := mdnsFirst; ; {
		var again <-chan time.Time
		if err := r.mdns.Start(r.own.Announced()); err != nil { // a network without multicast is no failure
			r.log.Debug("mdns does not start", "err", err)
			again, pause = time.After(pause), backoff.Double(pause, mdnsMost)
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

// probe closes a connection unless the peer responds on it within [probeWait]. Infrequent heartbeats would
// take long to detect a dead connection, which blocks redialling meanwhile.
func (r *roamer) probe(c network.Conn) {
	if _, already := r.probing.LoadOrStore(c, nil); already {
		return
	}
	r.spawn(func() {
		defer r.probing.Delete(c)
		wait := probeWait + r.peers.replyLag(c)
		if answers(r.ctx, c, wait) || r.ctx.Err() != nil || r.heardOn(c, wait) {
			return
		}
		r.log.Debug("a connection did not outlast a change of network", "peer", c.RemotePeer(), "addr", c.RemoteMultiaddr())
		_ = c.Close() // it may be closed already
	})
}

// answers reports whether the peer responds on a new stream within wait. A refusal counts as a response.
func answers(ctx context.Context, c network.Conn, wait time.Duration) bool {
	ctx, cancel := context.WithTimeout(network.WithAllowLimitedConn(ctx, "probe"), wait)
	defer cancel()
	if s, err := c.NewStream(ctx); err == nil {
		context.AfterFunc(ctx, func() { _ = s.Reset() })
		_ = multistream.SelectProtoOrFail(ping.ID, s)
	}
	return !errors.Is(ctx.Err(), context.DeadlineExceeded)
}

// heardOn reports whether the session on c received data during a probe, in which case the link is slow but
// alive.
func (r *roamer) heardOn(c network.Conn, wait time.Duration) bool {
	d, _ := deviceOf(c.RemotePeer()) // the zero value has no session
	s := r.peers.session(d)
	return s != nil && s.Conn() == c && time.Since(s.heardAt()) < wait/2
}

// redialSignal is a broadcast signal that a failed dial may now succeed.
type redialSignal struct {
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

func (n *redialSignal) broadcast() {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.next != nil {
		close(n.next)
		n.next = nil
	}
}
