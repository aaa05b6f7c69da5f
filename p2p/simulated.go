package p2p

import (
	"net"
	"net/netip"

	"github.com/libp2p/go-libp2p/p2p/transport/quicreuse"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"
	"github.com/quic-go/quic-go"
)

// packetSender sends the UDP packets of the internet search.
type packetSender interface {
	Send(packet []byte, to netip.AddrPort) error
	SendWithTTL(packet []byte, to netip.AddrPort, ttl int) error
}

// simulatedUDP is an optional interface of Config.Sockets. It replaces the QUIC socket in the internet search.
type simulatedUDP interface {
	packetSender
	OnPacket(receive func(packet []byte, from netip.AddrPort) bool)
}

// punchedAddr returns the multiaddr that dials a punched path. A simulated network has no QUIC, and uses TCP instead.
func (b *base) punchedAddr(at netip.AddrPort) (ma.Multiaddr, error) {
	if _, ok := b.cfg.Sockets.(simulatedUDP); ok {
		return manet.FromNetAddr(net.TCPAddrFromAddrPort(at))
	}
	return quicreuse.ToQuicMultiaddr(net.UDPAddrFromAddrPort(at), quic.Version1)
}
