package p2p

import (
	"net"
	"slices"
	"time"

	"github.com/libp2p/go-libp2p/core/peer"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"

	"tertulia/p2p/discovery"
	"tertulia/p2p/internal/linklocal"
	"tertulia/p2p/internal/netaddr"
)

// Estimates of the bytes that an unanswered attempt at one address costs.
const (
	synCost       = 80 // one TCP SYN, repeated at most once a second
	dnsCost       = 200
	streamCost    = 800    // a dial by TCP, by WebSocket or through a connected relay
	quicShortCost = 5_300  // four padded packets, within attemptShort
	quicCost      = 18_500 // fourteen padded packets
	// localKnockCost is a knock on the local network. It covers the refusal, and the ARP or neighbour discovery packets.
	localKnockCost = 250
)

// routes holds a peer's addresses by what it costs to dial them.
type routes struct {
	loopback []ma.Multiaddr // free, because no packet leaves this machine
	local    []ma.Multiaddr // on a subnet of this machine
	cheap    []ma.Multiaddr // the remote addresses that a knock tries
	costly   []ma.Multiaddr // the remote addresses that only a full dial tries
	// relays has the TCP addresses of the peer's relays to which this node has no connection. A knock tries these too.
	relays []peer.AddrInfo
}

func (b *base) routesTo(id peer.ID) (r routes) {
	subnets, _ := net.InterfaceAddrs() // without them, more addresses count as remote
	for _, a := range b.host.Peerstore().Addrs(id) {
		switch {
		case isThroughMember(a): // the member reports the peer's return, so knocks there would be wasted
		case manet.IsIPLoopback(a):
			r.loopback = append(r.loopback, a)
		case isOnLink(a, subnets):
			r.local = append(r.local, a)
		case b.isCheap(a):
			r.cheap = append(r.cheap, a)
		default:
			r.costly = append(r.costly, a)
		}
	}
	r.relays = b.relaysToKnockAt(r.costly)
	return r
}

// relaysToKnockAt returns the relays that addrs name with a TCP address, one address in each element. It leaves out
// members, which have searches of their own.
func (b *base) relaysToKnockAt(addrs []ma.Multiaddr) []peer.AddrInfo {
	return slices.DeleteFunc(discovery.Relays([]peer.AddrInfo{{Addrs: addrs}}), func(relay peer.AddrInfo) bool {
		isMember := b.host.ConnManager().IsProtected(relay.ID, discovery.MemberTag)
		return isMember || !slices.ContainsFunc(relay.Addrs, netaddr.IsTCP)
	})
}

// isThroughMember reports whether a was added by [connManager.prepareRelays]. Only such an address has no host.
func isThroughMember(a ma.Multiaddr) bool { return len(a) > 0 && a[0].Code() == ma.P_P2P }

// isOnLink reports whether packets to a pass no router. Those to the private address of another home do.
func isOnLink(a ma.Multiaddr, subnets []net.Addr) bool {
	ip, err := manet.ToIP(a)
	if err != nil || netaddr.IsRelayed(a) {
		return false
	}
	return linklocal.Is(a) || ip.IsLinkLocalUnicast() || slices.ContainsFunc(subnets, func(own net.Addr) bool {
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
	cheap, costly := len(r.cheap), len(r.costly)
	for _, a := range r.local {
		if netaddr.IsQUIC(a) {
			costly++
		} else {
			cheap++
		}
	}
	if wait <= attemptShort {
		return cheap*synCost + costly*quicShortCost
	}
	return cheap*streamCost + costly*quicCost
}

// localTargets returns the local addresses to try after the given number of failed knocks. A computer has several
// addresses on one network, and any of them reveals its return. So most knocks try only TCP over IPv4.
func (r routes) localTargets(fails int) []ma.Multiaddr {
	usual := slices.DeleteFunc(slices.Clone(r.local), func(a ma.Multiaddr) bool {
		return !netaddr.IsTCP(a) || !netaddr.IP(a).Is4()
	})
	if len(usual) == 0 || fails%patientEvery == 0 {
		return r.local
	}
	return usual
}

// localKnockCost estimates the average bytes of a knock on the local network.
func (r routes) localKnockCost() int {
	targets := 0
	for i := range patientEvery {
		targets += len(r.localTargets(i))
	}
	return targets * localKnockCost / patientEvery
}

// knockCost estimates the average bytes of a remote knock at a peer with the given round-trip time.
func (r routes) knockCost(rtt time.Duration) (bytes int) {
	syns := 0
	for i := range patientEvery {
		syns += 1 + int(knockTimeout(i, rtt)/time.Second)
	}
	targets := slices.Clone(r.cheap)
	for _, relay := range r.relays {
		targets = append(targets, relay.Addrs...)
	}
	for _, a := range targets {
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
