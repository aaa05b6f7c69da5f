package mainline

import (
	"net/netip"
	"slices"
	"sync"
)

const (
	// maxObservations is small enough that the replies of one lookup outvote all earlier ones.
	maxObservations = minHolders + 1
	// randomPortsProof is how many nodes must each report an address that no other node reports, to show that ports are random.
	// The remaining nodes may agree by chance.
	randomPortsProof = 3
)

// Mapping describes how the client's socket appears on the internet.
type Mapping struct {
	// Public is the address that most nodes report, or the zero value if none has.
	Public netip.AddrPort
	// RandomPorts means that most nodes report a port of their own. The port of Public is then 0.
	RandomPorts bool
}

// Mapping returns the client's public address, according to the latest replies.
func (c *Client) Mapping() Mapping { return c.observer.mapping() }

// observer collects the source addresses that nodes report for the client's queries.
type observer struct {
	mu     sync.Mutex
	latest []observation // one for each node, newest first
}

type observation struct {
	by   netip.Addr
	addr netip.AddrPort
}

func (o *observer) add(by netip.Addr, addr netip.AddrPort) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.latest = slices.DeleteFunc(o.latest, func(old observation) bool { return old.by == by })
	o.latest = slices.Insert(o.latest, 0, observation{by: by, addr: addr})
	o.latest = o.latest[:min(len(o.latest), maxObservations)]
}

func (o *observer) mapping() Mapping {
	o.mu.Lock()
	defer o.mu.Unlock()
	if len(o.latest) == 0 {
		return Mapping{}
	}
	newest := o.latest[0].addr
	winner := newest
	votes := map[netip.AddrPort]int{}
	for _, seen := range o.latest {
		votes[seen.addr]++
		if votes[seen.addr] > votes[winner] {
			winner = seen.addr
		}
	}
	unique := 0
	for _, count := range votes {
		if count == 1 {
			unique++
		}
	}
	if unique >= randomPortsProof {
		return Mapping{Public: netip.AddrPortFrom(newest.Addr(), 0), RandomPorts: true}
	}
	return Mapping{Public: winner}
}
