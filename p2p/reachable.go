package p2p

import (
	"slices"

	"github.com/libp2p/go-libp2p/core/event"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/p2p/host/autonat"
	"github.com/libp2p/go-libp2p/p2p/host/eventbus"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"

	"tertulia/p2p/internal/netaddr"
)

// OpenToInternet reports whether this node has an address that a stranger in another network can dial unaided: a
// public IPv4 address of an interface, a port that a router with a public address forwards, a public DNS name or web
// address, or a reservation at a public relay that admits strangers. Config.CausesChanged is called when the result
// may have changed.
//
// An address that peers merely observed does not count. Neither does IPv6, which home routers block inbound.
func (b *base) OpenToInternet() bool {
	return slices.ContainsFunc(b.host.Addrs(), b.isOpen)
}

// isOpen reports whether strangers can dial a, which is an address of this node.
func (b *base) isOpen(a ma.Multiaddr) bool {
	switch ip := netaddr.IP(a); {
	case !manet.IsPublicAddr(a):
		return false
	case netaddr.IsRelayed(a):
		return b.relaysForStrangers(idOf(relayOf(a)))
	case netaddr.Name(a) != "", netaddr.IsWeb(a), slices.ContainsFunc(b.own.Mapped(), a.Equal):
		return true
	default:
		return ip.Is4() && b.own.State().Index(ip) >= 0
	}
}

// watchOwnAddrs calls Config.CausesChanged after each change of this node's addresses, until Run ends.
func (b *base) watchOwnAddrs() {
	changes, err := b.host.EventBus().Subscribe(new(event.EvtLocalAddressesUpdated), eventbus.Name("tertulia"))
	if err != nil {
		b.log.Warn("changes of the node's addresses are not reported", "err", err)
		return
	}
	defer changes.Close()
	for {
		select {
		case <-changes.Out():
			b.notifyCausesChanged()
		case <-b.ctx.Done():
			return
		}
	}
}

// relaysForStrangers reports whether a connected peer is a bootstrap node. In every version, only these offer the
// AutoNAT v1 service.
func (b *base) relaysForStrangers(id peer.ID) bool {
	offered, _ := b.host.Peerstore().SupportsProtocols(id, autonat.AutoNATProto) // nil if the peer is unknown
	return len(offered) > 0
}
