package transports

import (
	"time"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/p2p/net/swarm"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"

	"tertulia/p2p/internal/linklocal"
	"tertulia/p2p/internal/netaddr"
)

const (
	quicHandicap  = 200 * time.Millisecond // on private networks
	linkHandicap  = 100 * time.Millisecond // of link-local addresses
	relayHandicap = 250 * time.Millisecond // after direct addresses
)

// RankDials prefers TCP on private networks: the kernel of a killed peer closes
// its TCP connections at once, while QUIC finds out by a time-out. Across the
// internet libp2p's own ranking holds, which prefers QUIC for its hole punching. Relays come
// last, and of them those first that this node is connected with: libp2p dials
// one relay after the other, and waits long for one that is gone.
func RankDials(addrs []ma.Multiaddr) []network.AddrDelay {
	var ranked []network.AddrDelay
	var public []ma.Multiaddr
	for _, a := range addrs {
		_, udpErr := a.ValueForProtocol(ma.P_UDP)
		switch {
		case netaddr.IsRelayed(a):
			after := relayHandicap
			if _, err := manet.ToIP(a); err == nil {
				after *= 2
			}
			ranked = append(ranked, network.AddrDelay{Addr: a, Delay: after})
		case linklocal.Is(a): // an address that a router gave outlasts more
			ranked = append(ranked, network.AddrDelay{Addr: a, Delay: linkHandicap})
		case !netaddr.IsNear(a):
			public = append(public, a)
		case udpErr == nil:
			ranked = append(ranked, network.AddrDelay{Addr: a, Delay: quicHandicap})
		default:
			ranked = append(ranked, network.AddrDelay{Addr: a})
		}
	}
	return append(ranked, swarm.DefaultDialRanker(public)...)
}
