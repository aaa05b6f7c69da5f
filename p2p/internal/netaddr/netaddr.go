// Package netaddr classifies multiaddrs, resolves DNS names and tracks this node's own addresses. It has no
// state of peers or connections.
package netaddr

import (
	"net"
	"net/netip"
	"slices"

	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"
)

// IsRelayed reports whether a is a relay circuit address.
func IsRelayed(a ma.Multiaddr) bool {
	_, err := a.ValueForProtocol(ma.P_CIRCUIT)
	return err == nil
}

// IsTCP reports whether a is a direct address for plain TCP.
func IsTCP(a ma.Multiaddr) bool { return len(a) == 2 && a[1].Code() == ma.P_TCP }

// IsQUIC reports whether a is a direct address for QUIC.
func IsQUIC(a ma.Multiaddr) bool {
	return len(a) == 3 && a[1].Code() == ma.P_UDP && a[2].Code() == ma.P_QUIC_V1
}

// IsPublicIP reports whether ip is routed on the internet.
func IsPublicIP(ip netip.Addr) bool {
	a, err := manet.FromIP(ip.AsSlice())
	return err == nil && manet.IsPublicAddr(a)
}

// IsNear reports whether a is a direct address that is private or on a subnet of this machine. The subnet
// check is needed because home networks can have public addresses. A WebSocket address is never near, because
// a reverse proxy makes every peer appear local.
func IsNear(a ma.Multiaddr) bool {
	if IsRelayed(a) || IsWeb(a) {
		return false
	}
	if manet.IsPrivateAddr(a) {
		return true
	}
	ip, err := manet.ToIP(a)
	if err != nil {
		return false
	}
	own, err := net.InterfaceAddrs()
	return err == nil && slices.ContainsFunc(own, func(n net.Addr) bool {
		network, ok := n.(*net.IPNet)
		return ok && network.Contains(ip)
	})
}

// OnlyLoopback reports whether there are addresses to listen on, and all are of the loopback interface.
func OnlyLoopback(listen []string) bool {
	for _, l := range listen {
		if a, err := ma.NewMultiaddr(l); err != nil || !manet.IsIPLoopback(a) {
			return false
		}
	}
	return len(listen) > 0
}

// IP returns the IP address with which a multiaddr begins, or the zero value.
func IP(a ma.Multiaddr) netip.Addr {
	raw, _ := manet.ToIP(a) // nil for a DNS name
	ip, _ := netip.AddrFromSlice(raw)
	return ip.Unmap()
}
