package p2p

import (
	"context"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/transport"
	"github.com/libp2p/go-libp2p/p2p/net/swarm"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"

	"tertulia/election"
	"tertulia/p2p/internal/netaddr"
)

// A knock finds out cheaply whether an absent peer is back; see package redial. libp2p always dials all addresses of
// a peer, so a knock uses the transports directly, and closes the connection that it gets.

const (
	knockWait      = 900 * time.Millisecond // for TCP's first reply; the SYN would be repeated after a second
	knockHandshake = dialRoundTrips * election.MaxRTT
	maxKnockIPs    = 4 // IP addresses tried per DNS name
)

// Estimates of the bytes that an unanswered attempt at one address costs.
const (
	synCost       = 80 // one TCP SYN, repeated at most once a second
	dnsCost       = 200
	streamCost    = 800    // a dial by TCP, by WebSocket or through a connected relay
	quicShortCost = 5_300  // four padded packets, within attemptShort
	quicCost      = 18_500 // fourteen padded packets
)

// routes holds a peer's addresses by what it costs to dial them.
type routes struct {
	local  []ma.Multiaddr // on a subnet of this machine, and so free
	remote []ma.Multiaddr
	cheap  []ma.Multiaddr // the subset of remote that a knock tries
}

func (b *base) routesTo(id peer.ID) (r routes) {
	subnets, _ := net.InterfaceAddrs() // without them, more addresses count as remote
	for _, a := range b.host.Peerstore().Addrs(id) {
		if isOnLink(a, subnets) {
			r.local = append(r.local, a)
			continue
		}
		r.remote = append(r.remote, a)
		if b.isCheap(a) {
			r.cheap = append(r.cheap, a)
		}
	}
	return r
}

// isOnLink reports whether packets to a pass no router. Those to the private address of another home do.
func isOnLink(a ma.Multiaddr, subnets []net.Addr) bool {
	ip, err := manet.ToIP(a)
	if err != nil {
		return false
	}
	return ip.IsLoopback() || ip.IsLinkLocalUnicast() || slices.ContainsFunc(subnets, func(own net.Addr) bool {
		subnet, ok := own.(*net.IPNet)
		return ok && subnet.Contains(ip)
	})
}

// isCheap reports whether a can be dialled without a QUIC handshake.
func (b *base) isCheap(a ma.Multiaddr) bool {
	if netaddr.IsRelayed(a) {
		relay, _ := a.ValueForProtocol(ma.P_P2P) // if it is missing, Decode fails
		id, err := peer.Decode(relay)
		return err == nil && hasConn(b.host, id)
	}
	_, err := a.ValueForProtocol(ma.P_TCP)
	return err == nil
}

// dialCost estimates the bytes of a full dial with the given timeout.
func (r routes) dialCost(wait time.Duration) int {
	expensive := len(r.remote) - len(r.cheap)
	if wait <= attemptShort {
		return len(r.cheap)*synCost + expensive*quicShortCost
	}
	return len(r.cheap)*streamCost + expensive*quicCost
}

// knockCost estimates the average bytes of a knock at a peer with the given round-trip time.
func (r routes) knockCost(rtt time.Duration) (bytes int) {
	syns := 0
	for i := range patientEvery {
		syns += 1 + int(knockTimeout(i, rtt)/time.Second)
	}
	for _, a := range r.cheap {
		switch {
		case !netaddr.IsTCP(a):
			bytes += streamCost
		case netaddr.IP(a).IsValid():
			bytes += syns * synCost / patientEvery
		default:
			bytes += syns*synCost/patientEvery + dnsCost
		}
	}
	return bytes
}

// knockTimeout returns how long to wait for the first reply, after the given number of failed knocks.
func knockTimeout(fails int, rtt time.Duration) time.Duration {
	if fails%patientEvery == 0 {
		rtt = election.MaxRTT
	}
	return knockWait + election.Lag(rtt)
}

// knock reports whether a peer answers at a local address or, if the budget allows, at a cheap remote one. rtt is
// the expected round-trip time, or 0.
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
	for _, a := range r.local {
		wait := knockTimeout(s.fails, rtt) // a VPN's subnet can be slow
		try(a, wait, dialRoundTrips*wait)
	}
	if s.Knock(time.Now(), r.knockCost(rtt)) {
		for _, named := range r.cheap {
			for _, a := range b.resolveTCP(ctx, named) {
				try(a, knockTimeout(s.knocks, rtt), knockHandshake)
			}
		}
		s.knocks++
	}
	knocks.Wait()
	return answered.Load() || hasConn(b.host, id)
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

// answersAt reports whether the peer completes a handshake at a. Over TCP, it gives up unless the first reply arrives
// within firstReply.
func (b *base) answersAt(ctx context.Context, id peer.ID, a ma.Multiaddr, firstReply time.Duration) bool {
	var conn transport.CapableConn
	var err error
	switch t := b.host.Network().(*swarm.Swarm).TransportForDialing(a).(type) {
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
