package p2p

import (
	"context"
	"testing"
	"time"

	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/transport"
	"github.com/libp2p/go-libp2p/p2p/net/swarm"
	ma "github.com/multiformats/go-multiaddr"

	"tertulia/p2p/internal/netaddr"
	"tertulia/p2p/internal/transports"
)

func TestLocalNodeCountsAsInternetReachableOnlyWithPublicDNSName(t *testing.T) {
	for name, want := range map[string]bool{"": false, "box.local": false, "box.example.org": true} {
		if got := start(t, 1, func(c *Config) { c.DNSName = name }).OpenToInternet(); got != want {
			t.Errorf("with the name %q: open is %t", name, got)
		}
	}
}

func TestMappedAddressCountsAsReachableOnlyIfPublic(t *testing.T) {
	for text, want := range map[string]bool{"/ip4/1.2.3.4/tcp/1": true, "/ip4/192.168.0.2/tcp/1": false} {
		external := ma.StringCast(text)
		b := &base{own: netaddr.NewOwn()}
		b.own.ListensOn([]ma.Multiaddr{ma.StringCast("/ip4/0.0.0.0/tcp/1")})
		if b.isOpen(external) {
			t.Errorf("%s is open without a mapping", external)
		}
		b.own.Mapping = func(ma.Multiaddr) ma.Multiaddr { return external }
		if got := b.isOpen(external); got != want {
			t.Errorf("mapped to %s: open is %t", external, got)
		}
	}
}

func TestRelayAddressCountsAsReachableOnlyViaBootstrapNode(t *testing.T) {
	for _, bootstrap := range []bool{false, true} {
		relay, x := start(t, 1, func(c *Config) { c.Bootstrap = bootstrap }), start(t, 2)
		x.Meet(relay.Addrs())
		x.await(t, "up", relay.Self())
		circuit := ma.StringCast("/ip4/1.2.3.4/tcp/1/p2p/" + PeerIDOf(relay.Self()) + "/p2p-circuit")
		for deadline := time.Now().Add(patience); x.isOpen(circuit) != bootstrap; time.Sleep(time.Millisecond) {
			if time.Now().After(deadline) {
				t.Fatalf("bootstrap is %t, and open is not", bootstrap)
			}
		}
	}
}

// deadlineProbe is a transport that records the deadline of a dial, and fails.
type deadlineProbe struct {
	transport.Transport
	deadline time.Time
}

func (*deadlineProbe) Protocols() []int { return []int{ma.P_SCTP} }

func (*deadlineProbe) Proxy() bool { return false }

func (*deadlineProbe) CanDial(a ma.Multiaddr) bool { return a[len(a)-1].Code() == ma.P_SCTP }

func (p *deadlineProbe) Dial(ctx context.Context, _ ma.Multiaddr, _ peer.ID) (transport.CapableConn, error) {
	p.deadline, _ = ctx.Deadline()
	return nil, swarm.ErrNoTransport
}

func TestDialTimeoutAllowsForTheSlowestLink(t *testing.T) {
	x, probe := start(t, 1), new(deadlineProbe)
	if err := x.host.Network().(*swarm.Swarm).AddTransport(probe); err != nil {
		t.Fatal(err)
	}
	far := peer.AddrInfo{ID: start(t, 2).host.ID(), Addrs: []ma.Multiaddr{ma.StringCast("/ip4/127.0.0.1/sctp/1")}}
	began := time.Now()
	x.host.Connect(t.Context(), far)
	if allowed := probe.deadline.Sub(began); allowed < 10*transports.MaxRoundTrip {
		t.Errorf("a dial has %v", allowed)
	}
}
