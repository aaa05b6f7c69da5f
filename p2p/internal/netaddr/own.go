package netaddr

import (
	"cmp"
	"maps"
	"net"
	"net/netip"
	"slices"
	"sync"
	"time"

	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"

	"tertulia/p2p/internal/netwatch"
)

// formerLasts is how long a removed interface address is filtered out of the host's list, which libp2p
// refreshes only once a minute.
const formerLasts = 2 * time.Minute

// MaxAddrs is the maximum number of addresses of one node. Peers reject a signed record that has more.
const MaxAddrs = 32

// Own derives this node's addresses from the current network interfaces.
type Own struct {
	*netwatch.Watcher
	Name string // the DNS name of the node as SplitName reads it, or ""; set before the host starts
	// Mapping returns the address that a router forwards to a listen address, or nil. It is optional, and must be set
	// before the host starts.
	Mapping func(listen ma.Multiaddr) ma.Multiaddr

	mu     sync.Mutex
	listen []ma.Multiaddr           // the host's listen addresses; nil until ListensOn
	had    map[netip.Addr]time.Time // the addresses of interfaces, and when each was seen last
}

// NewOwn returns the addresses of a node that does not listen yet.
func NewOwn() *Own {
	return &Own{Watcher: netwatch.New(), had: map[netip.Addr]time.Time{}}
}

// ListensOn notes where the host listens.
func (o *Own) ListensOn(addrs []ma.Multiaddr) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.listen = slices.DeleteFunc(addrs, IsRelayed)
	slices.SortFunc(o.listen, ma.Multiaddr.Compare)
}

// Port returns the TCP port on which the node listens, or 0.
func (o *Own) Port() int {
	o.mu.Lock()
	defer o.mu.Unlock()
	for _, l := range o.listen {
		at, _ := manet.ToNetAddr(l) // nil for QUIC
		if tcp, ok := at.(*net.TCPAddr); ok {
			return tcp.Port
		}
	}
	return 0
}

// local returns the node's listen addresses on each interface, the most useful first. IPv6 link-local
// addresses are omitted, because they are meaningless without the dialler's zone.
func (o *Own) local() (addrs []ma.Multiaddr) {
	o.mu.Lock()
	defer o.mu.Unlock()
	for _, a := range o.State() {
		at, err := manet.FromIP(a.Addr().AsSlice())
		if err != nil || manet.IsIP6LinkLocal(at) {
			continue
		}
		for _, l := range o.listen {
			if ip := IP(l); ip == a.Addr() || ip.IsUnspecified() && ip.Is4() == a.Addr().Is4() {
				addrs = append(addrs, at.Encapsulate(l[1:]))
			}
		}
	}
	return addrs
}

// Mapped returns the addresses that a router forwards to this node.
func (o *Own) Mapped() (addrs []ma.Multiaddr) {
	if o.Mapping == nil {
		return nil
	}
	o.mu.Lock()
	listen := o.listen
	o.mu.Unlock()
	for _, l := range listen {
		if a := o.Mapping(l); a != nil {
			addrs = append(addrs, a)
		}
	}
	return addrs
}

// Announced returns the addresses for mDNS. The IPv6 loopback TCP address comes first, because for a node
// without other IPv6 addresses it reveals the port of the link-local ones.
func (o *Own) Announced() []ma.Multiaddr {
	addrs := o.local()
	isLoopbackTCP := func(a ma.Multiaddr) bool { return IP(a) == netip.IPv6Loopback() && a[1].Code() == ma.P_TCP }
	if i := slices.IndexFunc(addrs, isLoopbackTCP); i > 0 {
		return slices.Concat(addrs[i:i+1], addrs[:i], addrs[i+1:])
	}
	return addrs
}

// Renew is the host's address factory. It replaces the interface addresses in libp2p's list with the current
// ones, and adds the DNS and mapped addresses. Container bridge addresses are omitted if there is a better one,
// because on another computer they lead to the dialler itself.
func (o *Own) Renew(addrs []ma.Multiaddr) []ma.Multiaddr {
	state := o.State()
	now := time.Now()
	named := o.named()
	local := o.local()
	mapped := o.Mapped()
	if len(local) == 0 {
		return append(named, addrs...)
	}
	kindOf := func(a ma.Multiaddr) netwatch.Kind { return state[max(0, state.Index(IP(a)))].Kind }
	if len(state) > 0 && kindOf(local[0]) < netwatch.Virtual {
		local = slices.DeleteFunc(local, func(a ma.Multiaddr) bool { return kindOf(a) == netwatch.Virtual })
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	for _, a := range state {
		o.had[a.Addr()] = now
	}
	maps.DeleteFunc(o.had, func(_ netip.Addr, at time.Time) bool { return now.Sub(at) > formerLasts })
	others := slices.DeleteFunc(slices.Clone(addrs), func(a ma.Multiaddr) bool {
		_, had := o.had[IP(a)]
		isInterfaceAddr := had && !IsRelayed(a) && !IsWeb(a)
		return isInterfaceAddr || slices.ContainsFunc(mapped, a.Equal)
	})
	return limit(slices.Concat(named, mapped), local, others)
}

// limit joins three lists into one of at most MaxAddrs addresses. It shortens local first, down to half of that number,
// so that a computer with many interfaces keeps its relay and WebSocket addresses, which are in others.
func limit(first, local, others []ma.Multiaddr) []ma.Multiaddr {
	room := max(MaxAddrs/2, MaxAddrs-len(first)-len(others))
	all := slices.Concat(first, local[:min(len(local), room)], others)
	return all[:min(len(all), MaxAddrs)]
}

// Sort puts the most useful of this node's addresses first: those under its DNS name, then those of the default
// routes, then those at routers and relays, then those of other interfaces, and last those for WebSocket.
func (o *Own) Sort(addrs []ma.Multiaddr) []ma.Multiaddr {
	state := o.State()
	routes := len(state.Routes())
	rank := func(a ma.Multiaddr) int {
		if IsWeb(a) {
			return 2*len(state) + 1
		}
		if Name(a) != "" {
			return -1
		}
		if i := state.Index(IP(a)); i >= 0 && !IsRelayed(a) {
			return 2*i + 1
		}
		return 2 * routes
	}
	slices.SortStableFunc(addrs, func(a, b ma.Multiaddr) int { return cmp.Compare(rank(a), rank(b)) })
	return addrs
}
