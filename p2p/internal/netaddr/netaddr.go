// Package netaddr tells where an address leads, and keeps the addresses of this node. It knows no peer and no connection.
package netaddr

import (
	"net"
	"net/netip"
	"slices"

	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"
)

// IsRelayed reports whether an address goes by way of another node.
func IsRelayed(a ma.Multiaddr) bool {
	_, err := a.ValueForProtocol(ma.P_CIRCUIT)
	return err == nil
}

// IsNear reports whether an address is a direct one of this machine or of a network that it is in.
// Home networks, too, may have public addresses.
func IsNear(a ma.Multiaddr) bool {
	if IsRelayed(a) || manet.IsPrivateAddr(a) {
		return !IsRelayed(a)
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
	raw, _ := manet.ToIP(a) // nil for a name
	ip, _ := netip.AddrFromSlice(raw)
	return ip.Unmap()
}
