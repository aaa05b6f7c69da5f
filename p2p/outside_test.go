package p2p

import (
	"net/netip"
	"slices"
	"testing"
	"time"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/p2p/protocol/autonatv2"
	ma "github.com/multiformats/go-multiaddr"

	"tertulia/p2p/internal/mainline"
	"tertulia/p2p/internal/netaddr"
)

func TestNeighbourIsNotAskedWhetherOtherNetworksReachTheNode(t *testing.T) {
	x, neighbour := start(t, 1), start(t, 2)
	x.Meet(neighbour.Addrs())
	x.await(t, "up", neighbour.Self())
	store, id := x.host.Peerstore(), neighbour.host.ID()
	for deadline := time.Now().Add(patience); ; time.Sleep(time.Millisecond) {
		if offered, _ := store.GetProtocols(id); slices.Contains(offered, autonatv2.DialProtocol) {
			break
		}
		if time.Now().After(deadline) {
			t.Fatal("the neighbour does not offer AutoNAT")
		}
	}
	got, err := store.SupportsProtocols(id, autonatv2.DialProtocol, protocolPeer)
	if err != nil || len(got) != 1 || got[0] != protocolPeer {
		t.Errorf("libp2p may use %v of the neighbour: %v", got, err)
	}
}

// behindRouter returns a base without a host, to which a router forwards the address mapped, unless that is "".
func behindRouter(mapped string) *base {
	b := &base{own: netaddr.NewOwn(), internet: &internet{dht: mainline.New(mainline.Config{})}}
	b.own.ListensOn([]ma.Multiaddr{ma.StringCast("/ip4/0.0.0.0/tcp/4001")})
	if mapped != "" {
		b.own.Mapping = func(ma.Multiaddr) ma.Multiaddr { return ma.StringCast(mapped) }
	}
	return b
}

func TestPeerAtTheOwnRoutersPublicAddressIsInTheOwnNetwork(t *testing.T) {
	b := behindRouter("/ip4/192.0.1.1/tcp/4001")
	for remote, want := range map[string]bool{
		"/ip4/192.168.0.2/tcp/1":           true,
		"/ip4/192.0.1.1/tcp/1":             true,
		"/ip4/192.0.1.2/tcp/1":             false,
		"/ip4/192.0.1.1/tcp/1/p2p-circuit": false,
		"/dns4/example.org/tcp/443/wss":    false,
	} {
		if got := b.isInOwnNetwork(ma.StringCast(remote)); got != want {
			t.Errorf("%s: %t", remote, got)
		}
	}
}

// fakeConn is a connection that has only addresses and a direction.
type fakeConn struct {
	network.Conn
	local, remote string
	direction     network.Direction
}

func (c fakeConn) LocalMultiaddr() ma.Multiaddr { return ma.StringCast(c.local) }

func (c fakeConn) RemoteMultiaddr() ma.Multiaddr { return ma.StringCast(c.remote) }

func (c fakeConn) Stat() (s network.ConnStats) {
	s.Direction = c.direction
	return s
}

func TestOnlyAConnectionFromOutsideToTheListeningPortShowsThatItIsForwarded(t *testing.T) {
	const tcp, quic = "/tcp/4001", "/udp/4001/quic-v1"
	const own, far = "/ip4/192.0.1.1", "/ip4/192.0.1.2"
	for _, c := range []struct {
		name                     string
		listen, remote, observed string
		direction                network.Direction
		want                     bool
	}{
		{"TCP", tcp, far + tcp, own + tcp, network.DirInbound, true},
		{"QUIC", quic, far + quic, own + quic, network.DirInbound, true},
		{"punched", quic, far + quic, own + "/udp/5555/quic-v1", network.DirInbound, false},
		{"outgoing", tcp, far + tcp, own + tcp, network.DirOutbound, false},
		{"neighbour", tcp, "/ip4/192.168.0.3" + tcp, own + tcp, network.DirInbound, false},
		{"relayed", tcp, far + tcp + "/p2p-circuit", own + tcp, network.DirInbound, false},
		{"at an earlier address", tcp, far + tcp, "/ip4/192.0.1.3" + tcp, network.DirInbound, false},
	} {
		b := behindRouter("")
		b.noteIncoming(fakeConn{local: "/ip4/192.168.0.2" + c.listen, remote: c.remote, direction: c.direction}, ma.StringCast(c.observed))
		if got := b.bypassesRandomPorts(netip.MustParseAddr("192.0.1.1")); got != c.want {
			t.Errorf("%s: forwarded is %t", c.name, got)
		}
	}
}

func TestMappedPortBypassesRandomPortsOnlyIfPublic(t *testing.T) {
	for mapped, want := range map[string]bool{"/ip4/192.0.1.1/tcp/1": true, "/ip4/10.0.0.1/tcp/1": false, "": false} {
		if got := behindRouter(mapped).bypassesRandomPorts(netip.MustParseAddr("192.0.1.1")); got != want {
			t.Errorf("mapped to %q: %t", mapped, got)
		}
	}
}
