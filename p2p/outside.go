package p2p

import (
	"net/netip"
	"slices"
	"sync/atomic"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/peerstore"
	"github.com/libp2p/go-libp2p/core/protocol"
	"github.com/libp2p/go-libp2p/p2p/protocol/autonatv2"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"

	"tertulia/p2p/internal/netaddr"
)

// Outside reports whether nodes in other networks can connect to this one directly. known is false until one
// of them has tried.
func (b *base) Outside() (reachable, known bool) {
	h, ok := b.host.(interface {
		ConfirmedAddrs() (reachable, unreachable, unknown []ma.Multiaddr)
	})
	if !ok {
		return false, false
	}
	yes, no, _ := h.ConfirmedAddrs()
	return len(yes) > 0, len(yes)+len(no) > 0
}

// signedPeerstore is a peerstore that also stores signed addresses, as libp2p's default peerstore does.
type signedPeerstore interface {
	peerstore.Peerstore
	peerstore.CertifiedAddrBook
}

// outsideProbers is a peerstore that hides the AutoNAT service of the peers in this node's own network. Their probes say nothing
// about other networks, and fail at a router without hairpinning. libp2p has no option for the choice of AutoNAT servers, but
// calls SupportsProtocols whenever a peer has connected.
type outsideProbers struct {
	signedPeerstore
	base atomic.Pointer[base] // nil until the host exists
}

// SupportsProtocols implements peerstore.ProtoBook.
func (o *outsideProbers) SupportsProtocols(id peer.ID, asked ...protocol.ID) ([]protocol.ID, error) {
	supported, err := o.signedPeerstore.SupportsProtocols(id, asked...)
	i := slices.Index(supported, autonatv2.DialProtocol)
	if i < 0 {
		return supported, err
	}
	if b := o.base.Load(); b == nil || b.isNeighbour(id) {
		supported = slices.Delete(supported, i, i+1)
	}
	return supported, err
}

// isNeighbour reports whether a peer has a connection from this node's own network.
func (b *base) isNeighbour(id peer.ID) bool {
	return slices.ContainsFunc(b.host.Network().ConnsToPeer(id), func(c network.Conn) bool {
		return b.isInOwnNetwork(c.RemoteMultiaddr())
	})
}

// isInOwnNetwork reports whether the remote address of a connection is a local address, or the public address of this node's router.
func (b *base) isInOwnNetwork(remote ma.Multiaddr) bool {
	if netaddr.IsRelayed(remote) {
		return false
	}
	ip := netaddr.IP(remote)
	hasSameIP := func(a ma.Multiaddr) bool { return netaddr.IP(a) == ip }
	isOwnRouter := ip == b.internet.dht.Mapping().Public.Addr() || slices.ContainsFunc(b.own.Mapped(), hasSameIP)
	return netaddr.IsNear(remote) || ip.IsValid() && isOwnRouter
}

// noteIncoming records the public IP address at which a peer in another network has dialled this node's listening port.
// observed is this node's address as that peer sees it.
func (b *base) noteIncoming(c network.Conn, observed ma.Multiaddr) {
	remote := c.RemoteMultiaddr()
	isIncoming := c.Stat().Direction == network.DirInbound && !netaddr.IsRelayed(remote)
	if !isIncoming || b.isInOwnNetwork(remote) {
		return
	}
	ip := netaddr.IP(observed)
	if !ip.Is4() || !haveSamePort(observed, c.LocalMultiaddr()) {
		return
	}
	if old := b.dialledAt.Swap(&ip); old == nil || *old != ip {
		b.notifyCausesChanged()
	}
}

// haveSamePort reports whether two addresses have the same TCP port, or the same UDP port.
func haveSamePort(a, b ma.Multiaddr) bool { return len(a) > 1 && len(b) > 1 && a[1].Equal(&b[1]) }

// bypassesRandomPorts reports whether a router that randomises ports, and has the address public, forwards a port to this node.
// Hole punching opens only random ports at such a router, so a connection to the listening port shows that the user has forwarded it.
func (b *base) bypassesRandomPorts(public netip.Addr) bool {
	if at := b.dialledAt.Load(); at != nil && *at == public {
		return true
	}
	return slices.ContainsFunc(b.own.Mapped(), manet.IsPublicAddr)
}
