package p2p

import (
	"context"
	"net"
	"net/netip"
	"slices"
	"time"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/p2p/transport/quicreuse"
	ma "github.com/multiformats/go-multiaddr"

	"tertulia/ordering"
	"tertulia/p2p/internal/mainline"
	"tertulia/p2p/internal/netaddr"
	"tertulia/p2p/internal/udpmux"
)

// punchedAddrTTL is how long a punched address is dialled. Routers close an unused path after about this time.
const punchedAddrTTL = 20 * time.Second

// greetPunchedAfter leaves time for a member or a guest to open its session through a punched path.
const greetPunchedAfter = 3 * time.Second

// internetPaths gives a rendezvous.Finder access to the host. It implements rendezvous.Network.
type internetPaths struct {
	packetSender
	sockets *udpmux.Mux
	base    *base
	// These are set before the finder runs.
	peers *peers
	conns *connManager
}

// Wants reports whether to look for a member. A mailbox dials few members, but all of them must be able to find it.
func (p *internetPaths) Wants(d ordering.DeviceKey) bool {
	p.peers.mu.Lock()
	defer p.peers.mu.Unlock()
	l := p.peers.links[d]
	return p.base.cfg.Mailbox || l != nil && l.wanted()
}

func (p *internetPaths) Connected(d ordering.DeviceKey) bool { return hasConn(p.base.host, idOf(d)) }

// OpenPorts fails in a simulated network, which has no QUIC socket.
func (p *internetPaths) OpenPorts(ctx context.Context, packet []byte, to netip.AddrPort, ports int, ttls []int) error {
	return p.sockets.OpenPorts(ctx, packet, to, ports, ttls)
}

// DirectAddrs returns the local addresses of the QUIC sockets, IPv4 first, and then the ports that the router forwards.
func (p *internetPaths) DirectAddrs() []netip.AddrPort {
	var local, forwarded []netip.AddrPort
	for _, listener := range p.base.host.Network().ListenAddresses() {
		addr := quicAddr(listener)
		if addr.Addr().IsUnspecified() {
			addr = netip.AddrPortFrom(sourceIP(addr.Addr().Is4()), addr.Port())
		}
		if !addr.Addr().IsGlobalUnicast() {
			continue
		}
		local = append(local, addr)
		if p.base.ports == nil {
			continue
		}
		if mapped := quicAddr(p.base.ports.GetMapping(listener)); mainline.IsPublic(mapped.Addr()) {
			forwarded = append(forwarded, mapped)
		}
	}
	slices.SortFunc(local, netip.AddrPort.Compare)
	return append(local, slices.Compact(forwarded)...)
}

// quicAddr returns the IP address and port of a QUIC multiaddr, and the zero value for any other.
func quicAddr(a ma.Multiaddr) netip.AddrPort {
	udp, _, err := quicreuse.FromQuicMultiaddr(a)
	if err != nil {
		return netip.AddrPort{}
	}
	return netip.AddrPortFrom(netaddr.IP(a), uint16(udp.Port))
}

// sourceIP returns the address from which the system sends to the internet, or the zero value without a route. A
// computer has several IPv6 addresses, and a firewall opens only for this one. No packet is sent.
func sourceIP(ipv4 bool) netip.Addr {
	example := "[2001:db8::1]:9" // addresses for documentation match only the default route
	if ipv4 {
		example = "198.51.100.1:9"
	}
	conn, err := net.Dial("udp", example)
	if err != nil {
		return netip.Addr{}
	}
	defer conn.Close()
	return conn.LocalAddr().(*net.UDPAddr).AddrPort().Addr().Unmap()
}

// Dial connects through a punched path, and wakes everything that waits for the device.
func (p *internetPaths) Dial(ctx context.Context, d ordering.DeviceKey, at netip.AddrPort) error {
	addr, err := p.base.punchedAddr(at)
	if err != nil {
		return err
	}
	b, id := p.base, idOf(d)
	b.host.Peerstore().AddAddr(id, addr, punchedAddrTTL)
	b.dialling.interrupt(id) // dials of outdated addresses would delay this one
	if _, err := b.host.Network().DialPeer(network.WithForceDirectDial(ctx, "punched"), id); err != nil {
		return err
	}
	b.dialling.interrupt(id)
	p.peers.retry(d)
	b.news.broadcast()
	b.spawn(func() { p.conns.greetPunched(d) })
	return nil
}

// greetPunched opens a session with a device that was reached through the DHT, if neither side has done so. The two then
// do not know of each other, and have met in a group's channel.
func (k *connManager) greetPunched(d ordering.DeviceKey) {
	select {
	case <-time.After(greetPunchedAfter):
	case <-k.ctx.Done():
		return
	}
	k.peers.mu.Lock()
	l := k.peers.links[d]
	isUnknown := l == nil || l.cur == nil && !l.member && !l.wanted()
	k.peers.mu.Unlock()
	if !isUnknown || !hasConn(k.host, idOf(d)) {
		return
	}
	if err := k.open(context.WithValue(k.ctx, noDialBack{}, true), d, attemptLong); err != nil {
		k.log.Debug("no session through a punched path", "peer", idOf(d), "err", err)
	}
}
