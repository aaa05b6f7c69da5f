package host

import (
	"slices"
	"testing"

	"tertulia/node/invite"
	"tertulia/ordering"
)

func TestInviteKeepsAnAddressForEachKindOfNetwork(t *testing.T) {
	const web = "/dns/box.example.org/tcp/443/tls/ws"
	needed := []string{
		"/dns/box.example.org/tcp/1",
		"/ip4/192.168.0.2/tcp/1",
		"/ip6/2a00::1/tcp/1",
		"/ip4/1.2.3.4/tcp/1",
		"/ip4/1.2.3.4/udp/1/quic-v1",
		web,
	}
	spare := []string{"/ip4/172.17.0.1/tcp/1", "/ip6/2a00::2/tcp/1", "/ip6/2a00::3/tcp/1", "/ip4/10.8.0.6/tcp/1"}
	got := InviteAddrs(FullAddrs(invite.Peer{Addrs: slices.Concat(needed[:3], spare, needed[3:])}))
	for _, a := range needed {
		if !slices.Contains(got, a) {
			t.Errorf("%s is missing from %q", a, got)
		}
	}
	if len(got) > invite.MaxAddrs || slices.Index(got, web) >= ordering.MaxMailboxAddrs {
		t.Errorf("an invite or a room would drop some of %q", got)
	}
}
