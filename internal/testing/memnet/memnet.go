// Package memnet is an in-memory TCP network with delay, loss and partitions. It waits only on channels and timers, so
// it works in the virtual time of testing/synctest. It has no bandwidth limit, and a write never blocks. Only a [Home]
// has UDP.
package memnet

import (
	"math/rand/v2"
	"net/netip"
	"sync"
	"time"
)

const (
	firstEphemeralPort = 32768
	// headerBytes is the size of the IP and TCP headers of a packet.
	headerBytes = 52
	// retransmitDelay is added to the round trip for each loss of a write. It is Linux's minimum timeout.
	retransmitDelay = 200 * time.Millisecond
)

// Quality describes all links of a network.
type Quality struct {
	RoundTrip time.Duration
	Loss      float64 // the probability, below 1, that a write must be retransmitted
}

// Network connects hosts. Except for homes, they share one address space, so all of them can listen on loopback addresses.
type Network struct {
	mu               sync.Mutex // also guards the hosts, listeners and connections
	quality          Quality
	random           *rand.Rand
	listeners        map[netip.AddrPort]*listener
	homes            []*Home
	ports            uint16         // how many ephemeral ports were assigned
	isolated         map[*Host]bool // one side of the partition
	partitionChanged signal         // fires when the partition changes
}

// New returns a network without hosts. The seed determines the losses.
func New(quality Quality, seed uint64) *Network {
	return &Network{
		quality:   quality,
		random:    rand.New(rand.NewPCG(seed, 0)),
		listeners: map[netip.AddrPort]*listener{},
	}
}

// NewHost adds a computer to the network.
func (n *Network) NewHost() *Host { return &Host{network: n} }

// Partition separates the given hosts from all others, and ends any earlier partition. Dials and data between the two
// sides wait without an error, as they do when packets are dropped.
func (n *Network) Partition(side ...*Host) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.isolated = map[*Host]bool{}
	for _, h := range side {
		n.isolated[h] = true
	}
	n.partitionChanged.fire()
}

// Heal ends the partition.
func (n *Network) Heal() { n.Partition() }

// The caller of the remaining methods must hold n.mu.

// separates reports whether the partition lies between two hosts.
func (n *Network) separates(a, b *Host) bool { return n.isolated[a] != n.isolated[b] }

// arrivalTime returns when data that is sent now arrives.
func (n *Network) arrivalTime() time.Time {
	delay := n.quality.RoundTrip / 2
	for n.random.Float64() < n.quality.Loss {
		delay += n.quality.RoundTrip + retransmitDelay
	}
	return time.Now().Add(delay)
}

// ephemeralAddr returns ip with the next port from the upper half of the port range.
func (n *Network) ephemeralAddr(ip netip.Addr) netip.AddrPort {
	n.ports++
	return netip.AddrPortFrom(ip, firstEphemeralPort+n.ports%firstEphemeralPort)
}

// wait releases n.mu until event is closed or the partition changes. If until is not zero, it returns at that time at
// the latest.
func (n *Network) wait(event <-chan struct{}, until time.Time) {
	var timeout <-chan time.Time
	if !until.IsZero() {
		timeout = time.After(time.Until(until))
	}
	partitionChanged := n.partitionChanged.next()
	n.mu.Unlock()
	defer n.mu.Lock()
	select {
	case <-event:
	case <-partitionChanged:
	case <-timeout:
	}
}

// signal wakes all goroutines that wait for a change. The zero value is ready to use, and Network.mu guards it.
type signal struct{ waiters chan struct{} }

// next returns a channel that the next call of fire closes.
func (s *signal) next() <-chan struct{} {
	if s.waiters == nil {
		s.waiters = make(chan struct{})
	}
	return s.waiters
}

// fire wakes all goroutines that wait on a channel from next.
func (s *signal) fire() {
	if s.waiters != nil {
		close(s.waiters)
		s.waiters = nil
	}
}
