package node

import (
	"net"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"tertulia/internal/testing/memnet"
	"tertulia/internal/testing/testenv"
	"tertulia/p2p"
)

// drainTime lets the timeouts of libp2p's goroutines expire, because some of them outlive their node.
const drainTime = 5 * time.Minute

// virtualNetworks maps each test that runs in virtual time to its *memnet.Network.
var virtualNetworks sync.Map

// inVirtualTime runs a test whose clock advances only while all its goroutines wait. The nodes that the test starts
// share a fast in-memory network.
func inVirtualTime(t *testing.T, test func(t *testing.T)) {
	t.Helper()
	onVirtualNetwork(t, memnet.Quality{RoundTrip: time.Millisecond}, func(t *testing.T, _ *memnet.Network) { test(t) })
}

// onVirtualNetwork is like inVirtualTime, for a test that controls the network.
//
// The clock starts in 2000, and must stay behind the real one: libp2p numbers the address records of all nodes in
// the process by the latest time that it has seen.
func onVirtualNetwork(t *testing.T, quality memnet.Quality, test func(*testing.T, *memnet.Network)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		network := memnet.New(quality, 1)
		virtualNetworks.Store(t, network)
		t.Cleanup(func() {
			virtualNetworks.Delete(t)
			time.Sleep(drainTime)
		})
		test(t, network)
	})
}

// attachToVirtualNetwork gives a new node a host in the test's virtual network, if the test has one.
func attachToVirtualNetwork(t testing.TB, cfg *Config) {
	if network, ok := virtualNetworks.Load(t); ok && cfg.sockets == nil {
		cfg.sockets = network.(*memnet.Network).NewHost()
	}
}

// socketsOf returns the sockets of another program on the test's network, which may be virtual or real.
func socketsOf(t testing.TB) p2p.Sockets {
	if network, ok := virtualNetworks.Load(t); ok {
		return network.(*memnet.Network).NewHost()
	}
	return new(realSockets)
}

type realSockets struct{ net.Dialer }

func (*realSockets) Listen(address string) (net.Listener, error) { return net.Listen("tcp", address) }

func TestARoomAgreesAfterAPartitionAndAWeekOffOnALossyNetwork(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	shaky := memnet.Quality{RoundTrip: 100 * time.Millisecond, Loss: 0.02}
	onVirtualNetwork(t, shaky, func(t *testing.T, network *memnet.Network) {
		nodes := party(t, "n1", "n2", "n3")
		network.Partition(nodes[2].cfg.sockets.(*memnet.Host))
		for _, r := range nodes {
			r.say("apart")
		}
		time.Sleep(2 * time.Minute)
		if count := len(nodes[2].history()); count != 1 {
			t.Errorf("the separated node has %d messages", count)
		}
		network.Heal()
		time.Sleep(time.Minute) // longer than the pause between two dials
		sameLists(3, nodes...)

		for _, r := range nodes {
			r.stop()
		}
		time.Sleep(7 * 24 * time.Hour)
		for i, r := range nodes {
			nodes[i] = r.again()
		}
		for _, r := range nodes {
			r.untilFinal(r.say("back").ID)
		}
		sameLists(6, nodes...)
	})
}

// sentPerMinute lets a period pass, and returns how many bytes r has sent in each minute of it.
func (r *rig) sentPerMinute(period time.Duration) int {
	sockets := r.cfg.sockets.(*memnet.Host)
	before := sockets.Sent()
	time.Sleep(period)
	return (sockets.Sent() - before) / int(period.Minutes())
}
