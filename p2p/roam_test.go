package p2p

import (
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/core/protocol"
	"github.com/libp2p/go-libp2p/core/transport"
	"github.com/libp2p/go-libp2p/p2p/net/swarm"
	"github.com/libp2p/go-libp2p/p2p/protocol/circuitv2/pb"
	"github.com/libp2p/go-libp2p/p2p/protocol/circuitv2/proto"
	"github.com/libp2p/go-libp2p/p2p/protocol/circuitv2/util"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"

	"tertulia/election"
	"tertulia/internal/async/wake"
	"tertulia/ordering"
	"tertulia/p2p/discovery"
	"tertulia/p2p/internal/netaddr"
	"tertulia/p2p/wire"
)

// asNeighbour is what mDNS reports of a node that has just started.
func (x *node) asNeighbour() discovery.Neighbour {
	return discovery.Neighbour{AddrInfo: peer.AddrInfo{ID: x.host.ID(), Addrs: x.host.Addrs()}, Arrived: true}
}

// deadEnd returns an address that takes connections and never answers, and tells of each.
func deadEnd(t *testing.T) (ma.Multiaddr, <-chan net.Conn) {
	t.Helper()
	l, err := manet.Listen(ma.StringCast(onTCP[0]))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	taken := make(chan net.Conn, 64)
	go func() {
		for c, err := l.Accept(); err == nil; c, err = l.Accept() {
			taken <- c
		}
	}()
	return l.Multiaddr(), taken
}

func TestHangingDialDoesNotBlockConnectionByNewRoute(t *testing.T) {
	for name, overtake := range map[string]func(a, b *node){
		"the peer is heard at a new address": func(a, b *node) { a.heardNearby(b.asNeighbour()) },
		"the peer dials":                     func(a, b *node) { b.Meet(a.Addrs()) },
		"the network changes": func(a, b *node) {
			a.Remember(b.Self(), b.Addrs())
			a.handleNetworkChange(nil, a.own.State())
		},
	} {
		t.Run(name, func(t *testing.T) {
			a, b := start(t, 2), start(t, 1)
			old, taken := deadEnd(t)
			discovery.Remember(a.host, peer.AddrInfo{ID: b.host.ID(), Addrs: []ma.Multiaddr{old}})
			ctx, cancel := context.WithTimeout(t.Context(), patience)
			defer cancel()
			news, done := a.News(), make(chan error, 1)
			go func() { done <- a.connect(ctx, b.Self(), protocolJoin) }()
			hanging := <-taken
			defer hanging.Close()
			overtake(a, b)
			if err := <-done; err != nil {
				t.Error(err)
			}
			<-news
		})
	}
}

func TestNodeWithLargerKeyAlsoDialsLANNeighbour(t *testing.T) {
	a, b := start(t, 1), start(t, 2)
	if a.Self().Compare(b.Self()) < 0 {
		a, b = b, a
	}
	a.heardNearby(b.asNeighbour())
	b.await(t, "up", a.Self())
}

func TestCallingNeighbourIsDialledEvenBeyondMaxNearby(t *testing.T) {
	a, b := start(t, 1), start(t, 2)
	a.peers.mu.Lock()
	for i := range byte(maxNearby + 1) {
		a.peers.found[ordering.DeviceKey{i}] = time.Now()
	}
	a.peers.mu.Unlock()
	calls := b.asNeighbour()
	calls.Calls = true
	a.heardNearby(calls)
	b.await(t, "up", a.Self())
}

func TestAPeerThatLostItsStreamGetsANewOne(t *testing.T) {
	a, b := start(t, 1), start(t, 2)
	if a.Self().Compare(b.Self()) > 0 {
		a, b = b, a
	}
	a.Meet(b.Addrs()) // the stream of the smaller key, which wins where two are opened at once
	a.await(t, "up", b.Self())
	old := a.session(b.Self())
	a.peers.mu.Lock()
	longestWindow := simultaneousOpenWindow + election.ReplyLag(election.MaxRTT) // the round trip may be unmeasured
	old.link.began = old.link.began.Add(-longestWindow)
	a.peers.mu.Unlock()
	s, err := b.dial(t.Context(), a.Self(), protocolPeer)
	if err != nil {
		t.Fatal(err)
	}
	c := newConn(t.Context(), s, patience)
	if err := c.w.Send(b.helloTo(a.Self())); err != nil {
		t.Fatal(err)
	}
	if _, err := expect[*wire.Hello](c, patience); err != nil {
		t.Errorf("the new stream is refused: %v", err)
	}
}

func TestProbeClosesOnlyDeadConnection(t *testing.T) {
	a := start(t, 1)
	alive, _ := stranger(t, 2, a)
	dead, _ := stranger(t, 3, a)
	eventually(t, "both are connected", func() bool { return hasConn(a.host, alive.ID()) && hasConn(a.host, dead.ID()) })
	dead.Network().SetStreamHandler(func(network.Stream) {})
	if !answers(t.Context(), a.host.Network().ConnsToPeer(alive.ID())[0], probeWait) {
		t.Error("a peer that is there does not answer")
	}
	a.probe(a.host.Network().ConnsToPeer(dead.ID())[0])
	eventually(t, "the dead connection is closed", func() bool {
		time.Sleep(10 * time.Millisecond)
		return !hasConn(a.host, dead.ID())
	})
}

// nowhere is a transport whose dials fail without a packet.
type nowhere struct{ transport.Transport }

func (nowhere) Dial(context.Context, ma.Multiaddr, peer.ID) (transport.CapableConn, error) {
	return nil, errors.New("it is off")
}

func (nowhere) CanDial(a ma.Multiaddr) bool { return a[len(a)-1].Code() == ma.P_UTP }

func (nowhere) Protocols() []int { return []int{ma.P_UTP} }

func (nowhere) Proxy() bool { return false }

func TestFailedDialsDoNotTriggerBlackHoleDetection(t *testing.T) {
	a, off := start(t, 1), ordering.DeviceKey(testKey(2)[32:])
	s, at := a.host.Network().(*swarm.Swarm), ma.StringCast("/ip6/2600::1/udp/1/utp")
	if err := s.AddTransport(nowhere{}); err != nil {
		t.Fatal(err)
	}
	discovery.Remember(a.host, peer.AddrInfo{ID: idOf(off), Addrs: []ma.Multiaddr{at}})
	for range 250 {
		if err := a.connect(t.Context(), off, protocolPeer); err == nil || errors.Is(err, swarm.ErrDialRefusedBlackHole) {
			t.Fatal(err)
		}
	}
}

func TestRelayReservationToleratesClockSkew(t *testing.T) {
	for _, off := range []time.Duration{-5 * time.Hour, 5 * time.Hour} {
		a := start(t, 1)
		relay, _ := stranger(t, 2, a)
		var asked atomic.Int32
		relay.SetStreamHandler(proto.ProtoIDv2Hop, func(s network.Stream) {
			defer s.Close()
			asked.Add(1)
			ends, at := uint64(time.Now().Add(off+reservationTTL).Unix()), ma.StringCast("/ip4/127.0.0.1/tcp/1/p2p/"+relay.ID().String())
			util.NewDelimitedReader(s, maxReservationReply).ReadMsg(&pb.HopMessage{})
			util.NewDelimitedWriter(s).WriteMsg(&pb.HopMessage{
				Type: pb.HopMessage_STATUS.Enum(), Status: pb.Status_OK.Enum(), Reservation: &pb.Reservation{Expire: &ends, Addrs: [][]byte{at.Bytes()}},
			})
		})
		eventually(t, "it is connected", func() bool { return hasConn(a.host, relay.ID()) })
		for range 2 {
			if err := a.reserve(t.Context(), relay.ID()); err != nil {
				t.Fatalf("%v off: %v", off, err)
			}
		}
		a.reservations.mu.Lock()
		a.reservations.kept[relay.ID()].taken = time.Now().Add(-reservationRenewAfter)
		a.reservations.mu.Unlock()
		if err := a.reserve(t.Context(), relay.ID()); err != nil || asked.Load() != 2 {
			t.Errorf("%v off: asked %d times, want once and for one renewal: %v", off, asked.Load(), err)
		}
		eventually(t, "it is found at the relay", func() bool { return slices.ContainsFunc(a.host.Addrs(), netaddr.IsRelayed) })
	}
}

func TestProtocolVersionMismatchIsReportedAsConnectionObstacle(t *testing.T) {
	for version, want := range map[int]error{1: ErrOlder, 3: ErrNewer} {
		told := wake.New()
		a := start(t, 1, func(c *Config) { c.CausesChanged = told.Wake })
		other, err := newHost(Config{Key: testKey(2), Listen: onTCP, Log: a.log})
		if err != nil {
			t.Fatal(err)
		}
		defer other.Close()
		other.SetStreamHandler(protocol.ID(fmt.Sprint("/tertulia/peer/", version)), func(s network.Stream) { s.Reset() })
		d := ordering.DeviceKey(testKey(2)[32:])
		discovery.Remember(a.host, peer.AddrInfo{ID: other.ID(), Addrs: other.Addrs()})
		a.keeps([]ordering.DeviceKey{d})
		select {
		case <-told:
		case <-time.After(patience):
		}
		if got := a.Obstacles()[d].Cause; !errors.Is(got, want) {
			t.Errorf("version %d: %v, want %v", version, got, want)
		}
	}
}

func TestFirewallIsReportedOnlyForNodeStillAnnouncingItself(t *testing.T) {
	var o obstacles
	closed, walled, began := ordering.DeviceKey{1}, ordering.DeviceKey{2}, time.Now()
	now := began
	for ; now.Sub(began) < 2*blockedAfter; now = now.Add(time.Second) {
		o.unreached(now, closed, began.Add(time.Second), 4001)
		if changed := o.unreached(now, walled, now, 4002); changed != (now.Sub(began) == blockedAfter) {
			t.Errorf("after %v: changed = %t", now.Sub(began), changed)
		}
	}
	if got := o.list(now, 4003); len(got) != 1 || got[walled] != (Obstacle{ErrBlocked, 4002, 4003}) {
		t.Errorf("obstacles: %v", got)
	}
	if got := o.list(now.Add(obstacleLasts), 4003); len(got) > 0 {
		t.Errorf("long after the last dial: %v", got)
	}
	if !o.reached(walled, false) || len(o.list(now, 4003)) > 0 {
		t.Error("the obstacle outlasts a connection")
	}
}
