// Package netid tells apart the local networks that this computer is connected to. Many networks use the same
// addresses, so a network with a router is identified by the router's hardware address too.
package netid

import (
	"crypto/rand"
	"fmt"
	"net"
	"net/netip"
	"slices"
	"sync"
	"time"

	"tertulia/p2p/internal/netwatch"
)

// maxAge is how long a result is reused. The system does not report every change, such as that of a router's hardware
// address.
const maxAge = 3 * time.Second

// Cache identifies the current networks. Its zero value is ready for use, and it is safe for concurrent use.
type Cache struct {
	mu     sync.Mutex
	stay   string // a random name for the time since the last change of network
	readAt time.Time
	ids    []string
}

// Changed must be called after a change of network, or a sleep.
func (c *Cache) Changed() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.stay = ""
	c.readAt = time.Time{}
}

// Current returns an opaque id for each Ethernet or Wi-Fi network that the computer is connected to. If a network's router
// cannot be identified, its id lasts only until the next change of network or the next start.
func (c *Cache) Current() []string {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.stay == "" {
		c.stay = rand.Text()
	}
	if time.Since(c.readAt) >= maxAge {
		c.ids = identify(netwatch.Read(), routerHardware, c.stay)
		c.readAt = time.Now()
	}
	return c.ids
}

// identify returns the sorted ids of the networks in state. hardwareOf returns the hardware address of a router, or nil.
func identify(state netwatch.State, hardwareOf func(netip.Addr) net.HardwareAddr, stay string) (ids []string) {
	// A VPN that takes the default route hides the routers.
	hidesRouters := slices.ContainsFunc(state.Routes(), func(a netwatch.Addr) bool { return a.Tunnelled })
	for _, a := range state {
		if !identifiesNetwork(state, a) {
			continue
		}
		id := a.Masked().String()
		switch {
		case a.Addr().IsLinkLocalUnicast(): // every network has these addresses
			id = fmt.Sprint(id, " at interface ", a.Interface, " during ", stay)
		case a.Addr().Is6(): // the prefix is unique
		case a.Gateway.IsValid():
			if router := hardwareOf(a.Gateway); router != nil {
				id += " behind " + router.String()
			} else {
				id += " during " + stay
			}
		case hidesRouters:
			id += " during " + stay
		}
		ids = append(ids, id)
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}

// identifiesNetwork reports whether a belongs to a connected Ethernet or Wi-Fi interface that has no steadier address.
func identifiesNetwork(state netwatch.State, a netwatch.Addr) bool {
	isSteadier := func(other netwatch.Addr) bool { return other.Interface == a.Interface && rank(other) < rank(a) }
	isPhysical := a.Kind <= netwatch.Physical && !a.Tunnelled
	return a.Running && isPhysical && !slices.ContainsFunc(state, isSteadier)
}

// rank is lower for an address that identifies a network better. Providers change IPv6 prefixes often.
func rank(a netwatch.Addr) int {
	switch {
	case a.Addr().IsLinkLocalUnicast():
		return 3
	case a.Addr().Is6():
		return 2
	case !a.Gateway.IsValid():
		return 1
	}
	return 0
}
