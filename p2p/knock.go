package p2p

import (
	"context"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/peerstore"
	"github.com/libp2p/go-libp2p/core/transport"
	"github.com/libp2p/go-libp2p/p2p/net/swarm"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"

	"tertulia/election"
	"tertulia/p2p/internal/linklocal"
	"tertulia/p2p/internal/netaddr"
	"tertulia/p2p/internal/transports"
)

// A knock finds out cheaply whether an absent peer is back; see package redial. libp2p always dials all addresses of
// a peer, so a knock uses the transports directly, and closes the connection that it gets.

const (
	knockWait      = 900 * time.Millisecond // for TCP's first reply; the SYN would be repeated after a second
	knockHandshake = dialRoundTrips * election.MaxRTT
	maxKnockIPs    = 4 // IP addresses tried per DNS name
)

// knockTimeout returns how long to wait for the first reply, after the given number of failed knocks.
func knockTimeout(fails int, rtt time.Duration) time.Duration {
	if fails%patientEvery == 0 {
		rtt = election.MaxRTT
	}
	return knockWait + election.Lag(rtt)
}

// knock reports whether a peer answers at one of the addresses that the budget allows now. rtt is the expected
// round-trip time, or 0.
func (b *base) knock(ctx context.Context, id peer.ID, rtt time.Duration, s *search) bool {
	ctx, done := b.dialling.begin(ctx, id)
	defer done()
	var knocks sync.WaitGroup
	var answered atomic.Bool
	try := func(a ma.Multiaddr, firstReply, whole time.Duration) {
		knocks.Go(func() {
			limited, cancel := context.WithTimeout(ctx, whole)
			defer cancel()
			if b.answersAt(limited, id, a, firstReply) {
				answered.Store(true)
				done()
			}
		})
	}
	r := b.routesTo(id)
	near := r.loopback
	wait := knockTimeout(s.localKnocks, rtt) // a VPN's subnet can be slow
	if s.KnockLocally(time.Now(), r.localKnockCost()) {
		near = append(near, r.localTargets(s.localKnocks)...)
		s.localKnocks++
	}
	for _, a := range near {
		try(a, wait, dialRoundTrips*wait)
	}
	if s.Knock(time.Now(), r.knockCost(rtt)) {
		for _, named := range r.cheap {
			for _, a := range b.resolveTCP(ctx, named) {
				try(a, knockTimeout(s.knocks, rtt), knockHandshake)
			}
		}
		firstReply := knockTimeout(s.knocks, rtt)
		for _, relay := range r.relays {
			knocks.Go(func() {
				if err := b.reconnectRelay(ctx, relay, firstReply); err != nil {
					b.log.Debug("a relay answers, but does not connect", "peer", relay.ID, "err", err)
				}
			})
		}
		s.knocks++
	}
	knocks.Wait()
	return answered.Load() || hasConn(b.host, id)
}

// reconnectRelay knocks at a relay, and connects to it if it answers. Knocks go through a relay only while it is
// connected, and the budget may allow no full dial for hours. A relay that does not answer is no error.
func (b *base) reconnectRelay(ctx context.Context, relay peer.AddrInfo, firstReply time.Duration) error {
	ctx, cancel := context.WithTimeout(ctx, knockHandshake)
	defer cancel()
	for _, a := range b.resolveTCP(ctx, relay.Addrs[0]) {
		if b.answersAt(ctx, relay.ID, a, firstReply) {
			b.host.Peerstore().AddAddr(relay.ID, a, peerstore.TempAddrTTL)
			return b.connectOnce(ctx, relay.ID)
		}
	}
	return nil
}

// resolveTCP replaces the DNS name of a TCP address by IP addresses. Other transports resolve names themselves.
func (b *base) resolveTCP(ctx context.Context, a ma.Multiaddr) (resolved []ma.Multiaddr) {
	if !netaddr.IsTCP(a) || netaddr.IP(a).IsValid() {
		return []ma.Multiaddr{a}
	}
	lookup := b.cfg.LookupIP
	if lookup == nil {
		lookup = net.DefaultResolver.LookupIPAddr
	}
	ctx, cancel := context.WithTimeout(ctx, lookupWait)
	defer cancel()
	ips, _ := lookup(ctx, a[0].Value()) // the next knock tries again
	for _, ip := range ips[:min(len(ips), maxKnockIPs)] {
		if host, err := manet.FromIP(ip.IP); err == nil {
			resolved = append(resolved, host.Encapsulate(a[1:]))
		}
	}
	return resolved
}

// answersAt reports whether the peer completes a handshake at a. Over TCP and QUIC, it gives up unless the first
// reply arrives within firstReply.
func (b *base) answersAt(ctx context.Context, id peer.ID, a ma.Multiaddr, firstReply time.Duration) bool {
	if netaddr.IsQUIC(a) && !transports.ListensForQUIC(ctx, a, firstReply) {
		return false
	}
	t := b.host.Network().(*swarm.Swarm).TransportForDialing(a)
	if wrapper, ok := t.(linklocal.Transport); ok {
		t, a = wrapper.TCP, linklocal.Decode(a) // only the TCP transport reports the first reply
	}
	var conn transport.CapableConn
	var err error
	switch t := t.(type) {
	case nil:
		return false
	case transport.DialUpdater:
		dial, cancel := context.WithCancel(ctx)
		defer cancel()
		progress := make(chan transport.DialUpdate, 1)
		giveUp := time.AfterFunc(firstReply, func() {
			if len(progress) == 0 {
				cancel()
			}
		})
		defer giveUp.Stop()
		conn, err = t.DialWithUpdates(dial, a, id, progress)
	default:
		conn, err = t.Dial(ctx, a, id)
	}
	if err != nil {
		return false
	}
	_ = conn.Close() // it carried no data
	return true
}
