package netid

import (
	"net"
	"net/netip"
	"slices"
	"testing"

	"tertulia/p2p/internal/netwatch"
)

// place is what a computer sees of its surroundings.
type place struct {
	state  netwatch.State
	router net.HardwareAddr
}

func (p place) ids(stay string) []string {
	return identify(p.state, func(netip.Addr) net.HardwareAddr { return p.router }, stay)
}

func TestOnlyTheSameNetworkHasTheSameIDAfterAChange(t *testing.T) {
	wifi := func(prefix, gateway string) netwatch.Addr {
		a := netwatch.Addr{Prefix: netip.MustParsePrefix(prefix), Interface: 2, Kind: netwatch.Physical, Running: true}
		if gateway != "" {
			a.Kind, a.Gateway = netwatch.Default, netip.MustParseAddr(gateway)
		}
		return a
	}
	vpn := netwatch.Addr{Prefix: netip.MustParsePrefix("10.8.0.2/24"), Interface: 5, Tunnelled: true, Running: true}
	docker := netwatch.Addr{Prefix: netip.MustParsePrefix("172.17.0.1/16"), Interface: 6, Kind: netwatch.Virtual, Running: true}
	ours, theirs := net.HardwareAddr{2, 0, 0, 0, 0, 1}, net.HardwareAddr{2, 0, 0, 0, 0, 2}
	usual := netwatch.State{wifi("192.168.1.7/24", "192.168.1.1"), wifi("2001:db8:1::7/64", ""), wifi("fe80::7/64", "")}
	renewed := netwatch.State{wifi("192.168.1.9/24", "192.168.1.1"), wifi("2001:db8:2::7/64", ""), docker}
	tunnelled := netwatch.State{vpn, wifi("192.168.1.7/24", "")}
	switched := netwatch.State{wifi("10.77.0.1/24", "")}
	unconfigured := netwatch.State{wifi("fe80::7/64", "")}

	for name, c := range map[string]struct {
		before, after place
		isSame        bool
	}{
		"new addresses at home":          {place{usual, ours}, place{renewed, ours}, true},
		"a café with the same addresses": {place{usual, ours}, place{usual, theirs}, false},
		"routers that do not answer":     {place{usual, nil}, place{usual, nil}, false},
		"a VPN hides the routers":        {place{tunnelled, ours}, place{tunnelled, theirs}, false},
		"a switch without a router":      {place{switched, nil}, place{switched, nil}, true},
		"only link-local addresses":      {place{unconfigured, nil}, place{unconfigured, nil}, false},
	} {
		before, after := c.before.ids("first"), c.after.ids("second")
		if len(before) != 1 || slices.Equal(before, after) != c.isSame {
			t.Errorf("%s: %q, and then %q", name, before, after)
		}
	}
}
