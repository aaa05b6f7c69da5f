package p2p

import (
	"net"
	"testing"

	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"

	"tertulia/p2p/internal/netaddr"
)

// TestLocalInterfaceAddressesAreNearAndRemoteOnesAreNot includes networks whose addresses are not private.
func TestLocalInterfaceAddressesAreNearAndRemoteOnesAreNot(t *testing.T) {
	own, err := net.InterfaceAddrs()
	if err != nil {
		t.Fatal(err)
	}
	for _, n := range own {
		a, err := manet.FromIP(n.(*net.IPNet).IP)
		if err != nil {
			t.Fatal(err)
		}
		if !netaddr.IsNear(a) {
			t.Errorf("%s is not near", a)
		}
	}
	for _, far := range []string{"/ip4/198.51.100.7/tcp/1", "/ip6/2001:db8::7/tcp/1", "/dns/example.org/tcp/1"} {
		if netaddr.IsNear(ma.StringCast(far)) {
			t.Errorf("%s is near", far)
		}
	}
}
