// Package netwatch reads this computer's network interfaces and routes, and reports changes to them. It sends
// no packets.
package netwatch

import (
	"cmp"
	"net"
	"net/netip"
	"slices"
	"strings"

	"github.com/libp2p/go-netroute"
)

// Kind classifies an interface address. A lower Kind is more likely to reach other computers.
type Kind int

// Address kinds.
const (
	Default  Kind = iota // the source address of a default route
	Physical             // Ethernet or Wi-Fi
	Tunnel               // VPN
	Virtual              // a bridge for local containers or virtual machines
	Loopback
)

// Addr is an address of an interface that is up.
type Addr struct {
	netip.Prefix
	Interface int // interface index
	Kind      Kind
	Tunnelled bool       // the interface is a VPN, even if Kind is Default
	Running   bool       // the cable is plugged in, or Wi-Fi is connected
	Gateway   netip.Addr // set only if Kind is Default
}

// State has the addresses of this computer, the most useful first.
type State []Addr

// Online reports whether the computer is connected to a network. VPNs and container bridges do not count.
func (s State) Online() bool {
	return slices.ContainsFunc(s, func(a Addr) bool { return a.Running && a.Kind <= Physical && !a.Tunnelled })
}

// Index returns the index of ip in s, or -1.
func (s State) Index(ip netip.Addr) int {
	ip = ip.Unmap().WithZone("")
	return slices.IndexFunc(s, func(a Addr) bool { return a.Addr() == ip })
}

// Routes returns the source addresses of the default routes.
func (s State) Routes() State {
	return slices.DeleteFunc(slices.Clone(s), func(a Addr) bool { return a.Kind != Default })
}

// Read returns the current state, omitting anything that the system fails to report.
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
			if err != nil {
				continue
			}
			isLinkLocal := p.Addr().Is6() && p.Addr().IsLinkLocalUnicast()
			if kind > Physical && isLinkLocal { // every container adds such an address
				continue
			}
			a := Addr{
				Prefix:    p,
				Interface: i.Index,
				Kind:      kind,
				Tunnelled: kind == Tunnel,
				Running:   i.Flags&net.FlagRunning != 0,
			}
			if gateway, is := gateways[p.Addr()]; is && kind != Loopback {
				a.Kind, a.Gateway = Default, gateway
			}
			s = append(s, a)
		}
	}
	slices.SortFunc(s, func(a, b Addr) int {
		return cmp.Or(
			cmp.Compare(a.rank(), b.rank()),
			a.Addr().Compare(b.Addr()),
			cmp.Compare(a.Interface, b.Interface),
		)
	})
	return s
}

// rank orders addresses by kind, with disconnected interfaces last within each kind.
func (a Addr) rank() int {
	if a.Running {
		return 2 * int(a.Kind)
	}
	return 2*int(a.Kind) + 1
}

// defaultRoutes returns the gateways of the default routes, keyed by source address.
func defaultRoutes() map[netip.Addr]netip.Addr {
	gateways := map[netip.Addr]netip.Addr{}
	router, err := netroute.New()
	if err != nil {
		return nil
	}
	for _, far := range []string{"198.51.100.1", "2001:db8::1"} { // documentation addresses match only the default route
		_, via, from, err := router.Route(net.ParseIP(far))
		if source, ok := netip.AddrFromSlice(from); ok && err == nil {
			gateway, _ := netip.AddrFromSlice(via) // a tunnel has none
			gateways[source.Unmap()] = gateway.Unmap()
		}
	}
	return gateways
}

// There is no portable way to query an interface's purpose, so it is guessed from these conventional name
// prefixes.
var (
	guestNames = []string{
		"docker", "br-", "veth", "virbr", "vnet", "lxcbr", "lxdbr", "incusbr", "podman", "cni", "flannel", "cali",
		"vboxnet", "vmnet", "bridge1", "awdl", "llw", "anpi", "virtualbox", "vmware",
	}
	tunnelNames = []string{"tun", "utun", "wg", "vpn", "ipsec", "tailscale", "zt", "zerotier", "wireguard", "openvpn"}
)

func kindOf(i net.Interface) Kind {
	begins := func(prefix string) bool { return strings.HasPrefix(strings.ToLower(i.Name), prefix) }
	switch {
	case i.Flags&net.FlagLoopback != 0:
		return Loopback
	case slices.ContainsFunc(guestNames, begins):
		return Virtual
	case slices.ContainsFunc(tunnelNames, begins):
		return Tunnel
	}
	return Physical
}
