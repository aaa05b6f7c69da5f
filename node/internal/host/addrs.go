package host

import (
	"slices"
	"strings"
	"time"

	"tertulia/node/invite"
	"tertulia/p2p"
)

// Limits that keep an invite short enough for a chat message or a QR code.
const (
	MaxInviters    = 3
	maxVariedAddrs = 4 // per peer; InviteAddrs adds up to four more for the internet
)

// InviteAddrs selects the addresses of one peer for an invite, and strips their peer IDs. It takes a few of different
// scopes, and at least one for each way in which a guest's network may reach the peer: WebSocket, public IPv4 by TCP
// and by QUIC, and public IPv6.
func InviteAddrs(addrs []string) []string {
	var plain, web []string
	for _, a := range addrs {
		a = WithoutPeer(a)
		switch {
		case strings.HasSuffix(a, "/ws"):
			web = append(web, a)
		case !strings.Contains(a, "/ws/p2p/"): // older versions cannot dial a relay by WebSocket
			plain = append(plain, a)
		}
	}
	told := variedAddrs(plain)
	if len(web) > 0 {
		// Second, because a room and a linked device store only the first few addresses of a mailbox.
		told = slices.Insert(told, min(1, len(told)), web[0])
	}
	for _, way := range []publicWay{{"/ip4/", "/tcp/"}, {"/ip4/", "/udp/"}, {"/ip6/", ""}} {
		if i := slices.IndexFunc(plain, way.matches); i >= 0 && !slices.ContainsFunc(told, way.matches) {
			told = append(told, plain[i])
		}
	}
	return told
}

// publicWay is a kind of public address other than WebSocket. An empty transport stands for any.
type publicWay struct{ family, transport string }

func (w publicWay) matches(addr string) bool {
	isPublic := p2p.ReachOf(addr) == p2p.ReachWorld && !strings.HasSuffix(addr, "/ws")
	return isPublic && strings.HasPrefix(addr, w.family) && strings.Contains(addr, w.transport)
}

// variedAddrs selects up to [maxVariedAddrs] addresses. It takes one address of each scope (see p2p.ReachOf) before a
// second of any. Loopback addresses are used only if there are no others. Apart from that, the first of addrs is
// always included.
func variedAddrs(addrs []string) []string {
	var first, again []string // prefer a new host to a second address of the same host
	for _, a := range addrs {
		sameHost := func(b string) bool { return hostOf(a) == hostOf(b) && p2p.ReachOf(a) == p2p.ReachOf(b) }
		if slices.ContainsFunc(first, sameHost) {
			again = append(again, a)
		} else {
			first = append(first, a)
		}
	}
	var byReach [p2p.ReachMachine + 1][]string
	for _, a := range append(first, again...) {
		reach := p2p.ReachOf(a)
		byReach[reach] = append(byReach[reach], a)
	}
	loopback := byReach[p2p.ReachMachine]
	byReach[p2p.ReachMachine] = nil
	var selected []string
	for turn := range len(addrs) {
		for _, list := range byReach {
			if turn < len(list) {
				selected = append(selected, list[turn])
			}
		}
	}
	if len(selected) == 0 {
		selected = loopback
	}
	return selected[:min(len(selected), maxVariedAddrs)]
}

// IsDialable reports whether a stranger in another network can probably dial addr directly. A global IPv6 address is
// usually behind a firewall, and a public UDP address may only be a router's mapping for outgoing packets.
func IsDialable(addr string) bool {
	if p2p.ReachOf(addr) != p2p.ReachWorld || strings.HasPrefix(addr, "/ip6/") {
		return false
	}
	return strings.HasPrefix(addr, "/dns") || strings.Contains(addr, "/tcp/")
}

// hostOf cuts the port and all after it off a multiaddr.
func hostOf(addr string) string {
	host, _, _ := strings.Cut(strings.Replace(addr, "/udp/", "/tcp/", 1), "/tcp/")
	return host
}

// AddrsOf returns the full multiaddrs in an invite link, or nil if the link cannot be parsed.
func AddrsOf(link string) []string {
	l, _ := invite.Parse(link, time.Time{}) // the zero time accepts expired invites too
	var addrs []string
	for _, p := range l.Peers {
		addrs = append(addrs, FullAddrs(p)...)
	}
	return addrs
}

// FullAddrs returns the multiaddrs of a peer, each with its id.
func FullAddrs(p invite.Peer) (addrs []string) {
	for _, a := range p.Addrs {
		addrs = append(addrs, a+"/p2p/"+p2p.PeerIDOf(p.Device))
	}
	return addrs
}

// WithoutPeer cuts the peer's id off a multiaddr.
func WithoutPeer(addr string) string {
	return addr[:max(0, strings.LastIndex(addr, "/p2p/"))] // a relayed address also contains the relay's ID
}
