package p2p

import (
	"context"
	"fmt"
	"net"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	p2pnet "github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	"github.com/libp2p/go-libp2p/p2p/protocol/circuitv2/proto"
	ma "github.com/multiformats/go-multiaddr"

	"tertulia/internal/testing/memnet"
	"tertulia/ordering"
)

// lan is a local network in virtual time. Its addresses are link-local, so they count as local on every machine.
type lan struct {
	*memnet.Network
	t      *testing.T
	hasDHT bool // for the nodes that start from now on
}

// onLAN runs a test in virtual time.
func onLAN(t *testing.T, test func(t *testing.T, network lan)) {
	synctest.Test(t, func(t *testing.T) {
		t.Cleanup(func() { time.Sleep(time.Minute) }) // lets the timers of closed connections expire
		test(t, lan{Network: memnet.New(memnet.Quality{RoundTrip: time.Millisecond}, 1), t: t})
	})
}

func lanAddr(seed byte) string { return fmt.Sprintf("/ip4/169.254.0.%d/tcp/4001", seed) }

func deviceOfSeed(seed byte) ordering.DeviceKey { return ordering.DeviceKey(testKey(seed)[32:]) }

// computer is a host of a lan that records its dials.
type computer struct {
	*memnet.Host
	mu          sync.Mutex
	dials       int
	isUnplugged bool // dials fail, but the node notices no change of network
}

func (c *computer) DialContext(ctx context.Context, network, address string) (net.Conn, error) {
	c.mu.Lock()
	if !strings.HasPrefix(address, "127.") {
		c.dials++
	}
	isUnplugged := c.isUnplugged
	c.mu.Unlock()
	if isUnplugged {
		return nil, syscall.EHOSTUNREACH
	}
	return c.Host.DialContext(ctx, network, address)
}

func (c *computer) setUnplugged(isUnplugged bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.isUnplugged = isUnplugged
}

// dialsDuring returns the number of dials that leave the computer while f runs.
func (c *computer) dialsDuring(f func()) int {
	count := func() int {
		c.mu.Lock()
		defer c.mu.Unlock()
		return c.dials
	}
	before := count()
	f()
	return count() - before
}

// start runs a node that others reach at lanAddr(seed), and that knows the addresses of the given members.
func (l lan) start(seed byte, members ...byte) (*node, *computer) {
	c := &computer{Host: l.NewHost()}
	x := start(l.t, seed, func(cfg *Config) {
		cfg.Listen = []string{"/ip4/127.0.0.1/tcp/0"} // a node on loopback does not watch the real network
		cfg.NoDHT = !l.hasDHT
		cfg.Sockets = listeningAt{c, fmt.Sprintf("169.254.0.%d:4001", seed)}
	})
	var devices []ordering.DeviceKey
	for _, m := range members {
		devices = append(devices, deviceOfSeed(m))
		x.remember(m)
	}
	x.keeps(devices)
	return x, c
}

// listeningAt binds a fixed address, whatever the node asks for.
type listeningAt struct {
	*computer
	address string
}

func (l listeningAt) Listen(string) (net.Listener, error) { return l.computer.Listen(l.address) }

func (x *node) remember(seed byte) {
	d := deviceOfSeed(seed)
	x.Remember(d, []string{lanAddr(seed) + "/p2p/" + PeerIDOf(d)})
}

func (x *node) isConnectedWith(seed byte) bool { return x.peers.session(deviceOfSeed(seed)) != nil }

func seeds(from, to byte) (all []byte) {
	for seed := from; seed <= to; seed++ {
		all = append(all, seed)
	}
	return all
}

func TestDialsOfAbsentNeighboursStayWithinTheBudget(t *testing.T) {
	onLAN(t, func(t *testing.T, network lan) {
		_, c := network.start(1, seeds(2, 30)...)
		time.Sleep(4 * time.Minute)
		dials := c.dialsDuring(func() { time.Sleep(20 * time.Minute) })
		if perDay := dials * localKnockCost * 24 * 3; perDay > 8e6 {
			t.Errorf("%d dials in 20 minutes cost %d bytes a day", dials, perDay)
		}
	})
}

func TestRelearningALocalAddressDoesNotRestartTheSearch(t *testing.T) {
	onLAN(t, func(t *testing.T, network lan) {
		a, c := network.start(1, 2)
		time.Sleep(6 * time.Minute)
		dials := c.dialsDuring(func() {
			for range 10 {
				a.remember(2)
				time.Sleep(redialSlow)
			}
		})
		if dials > 10 {
			t.Errorf("%d dials in five minutes", dials)
		}
	})
}

// The limits are the pauses between attempts, with their jitter.
func TestNeighbourIsFoundSoonAfterAnOutageThatNobodyNoticed(t *testing.T) {
	for outage, limit := range map[time.Duration]time.Duration{
		20 * time.Second:  redialMost * 5 / 4,
		150 * time.Second: redialMost * 5 / 4,
		time.Hour:         redialSlow * 5 / 4,
	} {
		onLAN(t, func(t *testing.T, network lan) {
			network.start(2) // it never dials
			a, c := network.start(1)
			c.setUnplugged(true)
			var members []ordering.DeviceKey
			for _, seed := range seeds(2, 5) {
				a.remember(seed)
				members = append(members, deviceOfSeed(seed))
			}
			a.keeps(members)
			time.Sleep(outage)
			c.setUnplugged(false)
			time.Sleep(limit + time.Second/10)
			if !a.isConnectedWith(2) {
				t.Errorf("no connection %v after an outage of %v", limit, outage)
			}
		})
	}
}

func TestKnocksDoNotGoThroughAMemberWhoWouldReportTheReturn(t *testing.T) {
	onLAN(t, func(t *testing.T, network lan) {
		between, _ := network.start(2, 1)
		a, _ := network.start(1, 2, 3)
		var requests atomic.Int32
		between.host.SetStreamHandler(proto.ProtoIDv2Hop, func(s p2pnet.Stream) {
			requests.Add(1)
			_ = s.Reset()
		})
		circuit := ma.StringCast("/p2p/" + between.host.ID().String()).Encapsulate(viaRelay)
		a.host.Peerstore().AddAddr(idOf(deviceOfSeed(3)), circuit, time.Hour)
		time.Sleep(4 * time.Minute)
		if requests.Swap(0) == 0 {
			t.Fatal("the full dials do not try the relay")
		}
		time.Sleep(5 * time.Minute)
		if n := requests.Load(); n > 0 {
			t.Errorf("the relay was asked %d times", n)
		}
	})
}

func TestMemberIsFoundAtItsReturnedRelayWithoutBudgetForFullDials(t *testing.T) {
	onLAN(t, func(t *testing.T, network lan) {
		a, _ := network.start(1)
		for a.redials.Begin(time.Now()).Dial(time.Now(), 100*quicCost) { // other searches have used up the budget
		}
		member, relayID := deviceOfSeed(2), PeerIDOf(deviceOfSeed(3))
		a.Remember(member, []string{lanAddr(3) + "/p2p/" + relayID + "/p2p-circuit/p2p/" + PeerIDOf(member)})
		a.keeps([]ordering.DeviceKey{member})
		time.Sleep(2 * time.Minute)

		start(t, 3, func(cfg *Config) {
			cfg.Listen, cfg.NoDHT, cfg.Bootstrap = []string{"/ip4/127.0.0.1/tcp/0"}, true, true
			cfg.Sockets = listeningAt{&computer{Host: network.NewHost()}, "169.254.0.3:4001"}
		})
		b, _ := network.start(2)
		b.Meet([]string{lanAddr(3) + "/p2p/" + relayID})
		time.Sleep(time.Second)
		if err := b.reservations.reserve(t.Context(), idOf(deviceOfSeed(3))); err != nil {
			t.Fatal(err)
		}
		time.Sleep(time.Minute)
		if !a.isConnectedWith(2) {
			t.Error("no connection a minute after the relay's return")
		}
	})
}

func TestDHTDoesNotDialAbsentMembers(t *testing.T) {
	onLAN(t, func(t *testing.T, network lan) {
		network.hasDHT = true
		absent, _ := network.start(3)
		between, _ := network.start(2)
		a, c := network.start(1, 2, 3)
		public := []string{"/ip4/11.0.0.3/tcp/4001/p2p/" + PeerIDOf(absent.Self())}
		between.Remember(absent.Self(), public)
		absent.remember(2)
		absent.keeps([]ordering.DeviceKey{between.Self()})
		time.Sleep(time.Second)
		if size := a.dht.RoutingTable().Size(); size != 2 {
			t.Fatalf("the routing table has %d nodes", size)
		}
		if err := absent.stop(); err != nil {
			t.Fatal(err)
		}
		time.Sleep(time.Second)
		a.Members(map[ordering.DeviceKey]LinkPriority{between.Self(): Calm, absent.Self(): Distant}) // ends the search
		a.Remember(absent.Self(), public)
		time.Sleep(time.Minute)
		dials := c.dialsDuring(func() {
			if err := a.Provide(t.Context(), testRoom); err != nil {
				t.Error(err)
			}
		})
		if dials > 0 {
			t.Errorf("an announcement made %d dials", dials)
		}
	})
}

func TestMostLocalKnocksTryOnlyTCPOverIPv4(t *testing.T) {
	tcp := ma.StringCast("/ip4/192.168.1.2/tcp/1")
	others := []ma.Multiaddr{ma.StringCast("/ip4/192.168.1.2/udp/1/quic-v1"), ma.StringCast("/ip6/fd00::2/tcp/1")}
	r := routes{local: append([]ma.Multiaddr{tcp}, others...)}
	if got := r.localTargets(1); len(got) != 1 || !got[0].Equal(tcp) {
		t.Errorf("a usual knock tries %v", got)
	}
	if got := r.localTargets(patientEvery); len(got) != len(r.local) {
		t.Errorf("a patient knock tries %v", got)
	}
	if got := (routes{local: others}).localTargets(1); len(got) != len(others) {
		t.Errorf("without TCP over IPv4, a knock tries %v", got)
	}
}

func TestKnockAtASilentQUICAddressSendsOneSmallPacket(t *testing.T) {
	silent, err := net.ListenUDP("udp", &net.UDPAddr{IP: net.IPv4(127, 0, 0, 1)})
	if err != nil {
		t.Fatal(err)
	}
	defer silent.Close()
	addr := ma.StringCast(fmt.Sprintf("/ip4/127.0.0.1/udp/%d/quic-v1", silent.LocalAddr().(*net.UDPAddr).Port))
	a := start(t, 1)
	absent := idOf(deviceOfSeed(2))
	a.learnAddrs(peer.AddrInfo{ID: absent, Addrs: []ma.Multiaddr{addr}})
	if a.knock(t.Context(), absent, 0, &search{Search: a.redials.Begin(time.Now()), localKnocks: 1}) {
		t.Error("the knock succeeded")
	}
	sent, packet := 0, make([]byte, 2000)
	for silent.SetReadDeadline(time.Now().Add(100*time.Millisecond)) == nil {
		n, err := silent.Read(packet)
		if err != nil {
			break
		}
		sent += n
	}
	if sent == 0 || sent > 100 {
		t.Errorf("the knock sent %d bytes", sent)
	}
}
