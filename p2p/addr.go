package p2p

import (
	"context"
	"errors"
	"fmt"
	"net/netip"
	"slices"

	"github.com/libp2p/go-libp2p/core/crypto"
	"github.com/libp2p/go-libp2p/core/network"
	"github.com/libp2p/go-libp2p/core/peer"
	ma "github.com/multiformats/go-multiaddr"
	manet "github.com/multiformats/go-multiaddr/net"

	"tertulia/ordering"
	"tertulia/p2p/discovery"
	"tertulia/p2p/internal/linklocal"
	"tertulia/p2p/internal/netaddr"
	"tertulia/p2p/internal/netwatch"
)

// PeerIDOf returns the libp2p peer ID of a device key.
func PeerIDOf(d ordering.DeviceKey) string { return idOf(d).String() }

func idOf(d ordering.DeviceKey) peer.ID {
	k, _ := crypto.UnmarshalEd25519PublicKey(d[:]) // fails only if the length is wrong
	id, _ := peer.IDFromPublicKey(k)
	return id
}

func deviceOf(id peer.ID) (d ordering.DeviceKey, err error) {
	k, err := id.ExtractPublicKey()
	if err != nil {
		return d, fmt.Errorf("p2p: peer id: %w", err)
	}
	raw, err := k.Raw()
	if err != nil || k.Type() != crypto.Ed25519 || len(raw) != len(d) {
		return d, errors.New("p2p: a peer's identity is not an Ed25519 key")
	}
	copy(d[:], raw)
	return d, nil
}

// CheckAddr returns an error unless addr is a valid multiaddr without a trailing /p2p/ component, the form
// used in invites.
func CheckAddr(addr string) error {
	m, err := ma.NewMultiaddr(addr)
	if err != nil {
		return fmt.Errorf("p2p: address %q: %w", addr, err)
	}
	if len(m) == 0 || m[len(m)-1].Protocol().Code == ma.P_P2P {
		return fmt.Errorf("p2p: address %q is empty or ends with /p2p/", addr)
	}
	return nil
}

// IsFullAddr reports whether addr is a multiaddr that ends with /p2p/ and a device's id.
func IsFullAddr(addr string) bool {
	_, err := peer.AddrInfoFromString(addr)
	return err == nil
}

// Reach is the scope from which an address can be dialled.
type Reach int

// Address scopes, the most useful first.
const (
	ReachWorld   Reach = iota // a public address
	ReachNetwork              // a local network address
	ReachBridge               // in a range typically used for container bridges
	ReachRelay                // relayed through another node
	ReachMachine              // a loopback address
)

var bridges = netip.MustParsePrefix("172.16.0.0/12")

// ReachOf returns the reach of a multiaddr.
func ReachOf(addr string) Reach {
	a, err := ma.NewMultiaddr(addr)
	if err != nil {
		return ReachMachine
	}
	ip, _ := a.ValueForProtocol(ma.P_IP4) // empty if the address is not IPv4
	v4, _ := netip.ParseAddr(ip)
	switch {
	case netaddr.IsRelayed(a):
		return ReachRelay
	case manet.IsIPLoopback(a):
		return ReachMachine
	case bridges.Contains(v4):
		return ReachBridge
	case manet.IsPrivateAddr(a):
		return ReachNetwork
	}
	return ReachWorld
}

// relayOf returns the relay device of an address, or the zero value if it is direct.
func relayOf(a ma.Multiaddr) (d ordering.DeviceKey) {
	for _, relay := range discovery.Relays([]peer.AddrInfo{{Addrs: []ma.Multiaddr{a}}}) {
		d, _ = deviceOf(relay.ID) // zero if the key is not Ed25519
	}
	return d
}

// infos parses full multiaddrs. It skips unusable ones and logs a warning.
func (b *base) infos(addrs []string) []peer.AddrInfo {
	infos, left, why := discovery.Infos(addrs)
	if left > 0 {
		b.log.Warn("addresses are left out", "count", left, "err", why)
	}
	return infos
}

// Addrs returns this node's full multiaddrs. Addresses with its DNS name or on the default route come first,
// and loopback addresses last. Among those at routers and relays, the ones that strangers can dial come first.
func (b *base) Addrs() []string {
	var open, others []ma.Multiaddr
	for _, a := range b.host.Addrs() {
		if b.isOpen(a) {
			open = append(open, a)
		} else {
			others = append(others, a)
		}
	}
	return discovery.Full(peer.AddrInfo{ID: b.host.ID(), Addrs: b.own.Sort(append(open, others...))})
}

// AddrsOf returns a device's latest signed addresses or, if there are none, all its known addresses. DNS
// addresses and those currently in use come first.
func (b *base) AddrsOf(d ordering.DeviceKey) []string {
	info := discovery.Latest(b.host, idOf(d))
	var used, others []ma.Multiaddr
	conns := b.host.Network().ConnsToPeer(info.ID)
	inUse := func(a ma.Multiaddr) bool {
		return slices.ContainsFunc(conns, func(c network.Conn) bool {
			return netaddr.IP(c.RemoteMultiaddr()) == netaddr.IP(a)
		})
	}
	for _, a := range info.Addrs {
		switch {
		case linklocal.Is(a):
		case netaddr.Name(a) != "", inUse(a):
			used = append(used, a)
		default:
			others = append(others, a)
		}
	}
	return discovery.Full(peer.AddrInfo{ID: info.ID, Addrs: append(used, others...)})
}

var errNoDHT = errors.New("p2p: the DHT is switched off")

// Provide advertises in the DHT that this node is in a room. It must be repeated every few hours.
func (b *base) Provide(ctx context.Context, room ordering.RoomID) error {
	if b.cfg.NoDHT {
		return errNoDHT
	}
	return b.dht.Provide(ctx, room)
}

// NetworkAddrs returns this computer's network addresses, the most useful first, or nil if it is offline.
func NetworkAddrs() (addrs []netip.Addr) {
	state := netwatch.Read()
	for _, a := range state {
		if state.Online() && a.Running && a.Kind <= netwatch.Tunnel {
			addrs = append(addrs, a.Addr())
		}
	}
	return addrs
}

// PhoneIPs returns the IPv4 addresses at which phones may reach this computer, the most likely first: private
// Ethernet or Wi-Fi addresses, then public ones, then VPNs and container bridges.
func PhoneIPs() (ips []netip.Addr) { return phoneIPs(netwatch.Read()) }

func phoneIPs(state netwatch.State) (ips []netip.Addr) {
	rank := func(a netwatch.Addr) int {
		switch {
		case a.Kind == netwatch.Virtual:
			return 3
		case a.Tunnelled:
			return 2
		case !a.Addr().IsPrivate():
			return 1
		}
		return 0
	}
	slices.SortStableFunc(state, func(a, b netwatch.Addr) int { return rank(a) - rank(b) })
	for _, a := range state {
		if a.Running && a.Addr().Is4() && a.Kind != netwatch.Loopback {
			ips = append(ips, a.Addr())
		}
	}
	return ips
}

// NearIP returns a device's IPv4 address on a local network shared with this node, or the zero value. It
// returns a loopback address only if the device is connected through it and has no other.
func (b *base) NearIP(d ordering.DeviceKey) (ip netip.Addr) {
	for _, c := range b.host.Network().ConnsToPeer(idOf(d)) {
		if a := c.RemoteMultiaddr(); netaddr.IsNear(a) && netaddr.IP(a).Is4() {
			ip = netaddr.IP(a)
			if !ip.IsLoopback() {
				return ip
			}
		}
	}
	for _, a := range discovery.Latest(b.host, idOf(d)).Addrs {
		if at := netaddr.IP(a); at.Is4() && !at.IsLoopback() && netaddr.IsNear(a) {
			return at
		}
	}
	return ip
}
