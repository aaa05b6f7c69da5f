// Package netwatch tells which networks this computer is in, and when that changes. It knows
// nothing of peers, and sends no packet.
package netwatch

import (
	"cmp"
	"net"
	"net/netip"
	"slices"
	"strings"

	"github.com/libp2p/go-netroute"
)

// Kind says what an address is good for. A lower kind is more likely to reach other computers.
type Kind int

// The kinds.
const (
	Default  Kind = iota // the default route leaves by it
	Physical             // of a cable or a radio
	Tunnel               // of a VPN
	Guests               // of a network for the containers and virtual machines on this computer
	Loopback
)

// Addr is an address of an interface that is switched on.
type Addr struct {
	netip.Prefix
	Interface int // its index
	Kind      Kind
	Tunnelled bool       // its interface is a VPN's, whatever Kind says
	Running   bool       // the cable is in, or the radio is connected
	Gateway   netip.Addr // with Default
}

// State has the addresses of this computer, the most useful first.
type State []Addr

// Online reports whether the computer is in a network. A VPN or a bridge for containers alone is none.
func (s State) Online() bool {
	return slices.ContainsFunc(s, func(a Addr) bool { return a.Running && a.Kind <= Physical && !a.Tunnelled })
}

// Index returns the place of an address in s, or -1.
func (s State) Index(ip netip.Addr) int {
	ip = ip.Unmap().WithZone("")
	return slices.IndexFunc(s, func(a Addr) bool { return a.Addr() == ip })
}

// Routes returns the addresses by which the default routes leave.
func (s State) Routes() State {
	return slices.DeleteFunc(slices.Clone(s), func(a Addr) bool { return a.Kind != Default })
}

// Read returns the present state. It leaves out what the system does not tell.
func Read() (s State) {
	interfaces, _ := net.Interfaces()
	gateways := defaultRoutes()
	for _, i := range interfaces {
		if i.Flags&net.FlagUp == 0 {
			continue
		}
		kind := kindOf(i)
		addrs, _ := i.Addrs()
		for _, text := range addrs {
			p, err := netip.ParsePrefix(text.String())
			if err != nil || kind > Physical && p.Addr().Is6() && p.Addr().IsLinkLocalUnicast() { // each container brings one
				continue
			}
			a := Addr{Prefix: p, Interface: i.Index, Kind: kind, Tunnelled: kind == Tunnel, Running: i.Flags&net.FlagRunning != 0}
			if gateway, is := gateways[p.Addr()]; is && kind != Loopback {
				a.Kind, a.Gateway = Default, gateway
			}
			s = append(s, a)
		}
	}
	slices.SortFunc(s, func(a, b Addr) int {
		return cmp.Or(cmp.Compare(a.rank(), b.rank()), a.Addr().Compare(b.Addr()), cmp.Compare(a.Interface, b.Interface))
	})
	return s
}

// rank orders addresses by their kind, and those without a cable after the others of that kind.
func (a Addr) rank() int {
	if a.Running {
		return 2 * int(a.Kind)
	}
	return 2*int(a.Kind) + 1
}

// defaultRoutes returns the gateways of the default routes, by the address that each route leaves by.
func defaultRoutes() map[netip.Addr]netip.Addr {
	gateways := map[netip.Addr]netip.Addr{}
	router, err := netroute.New()
	if err != nil {
		return nil
	}
	for _, far := range []string{"198.51.100.1", "2001:db8::1"} { // reserved for documents, so no other route leads there
		_, via, from, err := router.Route(net.ParseIP(far))
		if source, ok := netip.AddrFromSlice(from); ok && err == nil {
			gateway, _ := netip.AddrFromSlice(via) // a tunnel has none
			gateways[source.Unmap()] = gateway.Unmap()
		}
	}
	return gateways
}

// No system tells in a common way what an interface is for, but the programs that make them keep to these names.
var (
	guestNames = []string{
		"docker", "br-", "veth", "virbr", "vnet", "lxcbr", "lxdbr", "incusbr", "podman", "cni", "flannel", "cali", "vboxnet", "vmnet",
		"bridge1", "awdl", "llw", "anpi", "virtualbox", "vmware",
	}
	tunnelNames = []string{"tun", "utun", "wg", "vpn", "ipsec", "tailscale", "zt", "zerotier", "wireguard", "openvpn"}
)

func kindOf(i net.Interface) Kind {
	begins := func(prefix string) bool { return strings.HasPrefix(strings.ToLower(i.Name), prefix) }
	switch {
	case i.Flags&net.FlagLoopback != 0:
		return Loopback
	case slices.ContainsFunc(guestNames, begins):
		return Guests
	case slices.ContainsFunc(tunnelNames, begins):
		return Tunnel
	}
	return Physical
}
