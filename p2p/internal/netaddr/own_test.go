package netaddr

import (
	"net/netip"
	"testing"
	"time"

	ma "github.com/multiformats/go-multiaddr"
)

func TestRemovedInterfaceAddressIsDroppedFromOwnAddressesAtOnce(t *testing.T) {
	o := NewOwn()
	o.ListensOn([]ma.Multiaddr{ma.StringCast("/ip4/0.0.0.0/tcp/4001")})
	o.had[netip.MustParseAddr("192.0.2.7")] = time.Now()
	gone, mapped := ma.StringCast("/ip4/192.0.2.7/tcp/4001"), ma.StringCast("/ip4/198.51.100.7/tcp/4001")
	got := o.Renew([]ma.Multiaddr{gone, mapped})
	if ma.Contains(got, gone) || !ma.Contains(got, mapped) || !ma.Contains(got, ma.StringCast("/ip4/127.0.0.1/tcp/4001")) {
		t.Errorf("addresses: %v", got)
	}
}
