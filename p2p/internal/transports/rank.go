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
	quicHandicap  = 200 * time.Millisecond // dial delay for QUIC on private networks
	linkHandicap  = 100 * time.Millisecond // dial delay for link-local addresses
	relayHandicap = 250 * time.Millisecond // dial delay for relay addresses
	webHandicap   = 300 * time.Millisecond // dial delay for WebSocket, which is the slowest transport
)

// RankDials assigns a dial delay to each address. On private networks it prefers TCP, because the kernel
// closes a killed peer's TCP connections immediately, while QUIC needs a timeout. Public addresses use
// libp2p's ranking, which prefers QUIC for hole punching.
//
// Relays come last, starting with those already connected, because libp2p dials relays one at a time and
// waits long for a dead one.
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
		case netaddr.IsWeb(a):
			ranked = append(ranked, network.AddrDelay{Addr: a, Delay: webHandicap})
		case linklocal.Is(a): // prefer router-assigned addresses, which are more stable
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
