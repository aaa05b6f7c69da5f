package nat

import (
	"encoding/binary"
	"fmt"
	"net/netip"
	"slices"

	ma "github.com/multiformats/go-multiaddr"

	"tertulia/p2p/internal/netaddr"
	"tertulia/p2p/internal/netwatch"
)

// port is a port on which the node listens.
type port struct {
	protocol string // "tcp", or "udp" for QUIC
	number   uint16
}

// portOf returns the port of a listen address. ok is false unless a router can forward to it: the address must be
// plain TCP or QUIC, on IPv4, and not loopback.
func portOf(listen ma.Multiaddr) (_ port, ok bool) {
	ip := netaddr.IP(listen)
	isPlain := netaddr.IsTCP(listen) || netaddr.IsQUIC(listen)
	if !isPlain || !ip.Is4() || ip.IsLoopback() {
		return port{}, false
	}
	return port{listen[1].Protocol().Name, binary.BigEndian.Uint16(listen[1].RawValue())}, true
}

func portsOf(listen []ma.Multiaddr) (ports []port) {
	for _, l := range listen {
		if p, ok := portOf(l); ok {
			ports = append(ports, p)
		}
	}
	return ports
}

// onRoutes returns the listen addresses that a router's packets reach. The router forwards to the source address of a default
// route, so a socket that is bound to another address, such as that of a VPN, does not count.
func onRoutes(listen []ma.Multiaddr, state netwatch.State) []ma.Multiaddr {
	return slices.DeleteFunc(slices.Clone(listen), func(l ma.Multiaddr) bool {
		ip := netaddr.IP(l)
		return !ip.IsUnspecified() && state.Routes().Index(ip) < 0
	})
}

// at returns the multiaddr of p's transport at an external address, which must be IPv4.
func (p port) at(external netip.AddrPort) ma.Multiaddr {
	text := fmt.Sprintf("/ip4/%s/%s/%d", external.Addr(), p.protocol, external.Port())
	if p.protocol == "udp" {
		text += "/quic-v1"
	}
	return ma.StringCast(text)
}

// The sequence of external ports to ask for. Changing it would move the ports that invites contain.
const (
	fallbackPorts = 4
	fallbackStep  = 1009
	lowestPort    = 1024 // most routers refuse lower ones
)

// candidates returns the external ports to ask for, in order: the port's own number, then fallbacks that depend only
// on that number. A restarted node therefore gets the same port again.
func (p port) candidates() []uint16 {
	numbers := []uint16{p.number}
	for i := range fallbackPorts {
		offset := (int(p.number) + i*fallbackStep) % (1<<16 - lowestPort)
		numbers = append(numbers, uint16(lowestPort+offset))
	}
	return numbers
}
