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
	MaxInviters     = 3
	maxInviterAddrs = 4 // per peer
)

// InviteAddrs selects up to [maxInviterAddrs] addresses for an invite and strips their peer IDs. It takes
// one address of each scope (see p2p.ReachOf) before a second of any. Loopback addresses are used only if
// there are no others. Apart from that, the first of addrs is always included.
func InviteAddrs(addrs []string) []string {
	var first, again []string // prefer a new host to a second address of the same host
	for _, a := range addrs {
		a = WithoutPeer(a)
		if slices.ContainsFunc(first, func(b string) bool { return hostOf(a) == hostOf(b) && p2p.ReachOf(a) == p2p.ReachOf(b) }) {
			again = append(again, a)
		} else {
			first = append(first, a)
		}
	}
	var by [p2p.ReachMachine + 1][]string
	for _, a := range append(first, again...) {
		reach := p2p.ReachOf(a)
		by[reach] = append(by[reach], a)
	}
	near := by[p2p.ReachMachine]
	by[p2p.ReachMachine] = nil
	var told []string
	for turn := range len(addrs) {
		for _, list := range by {
			if turn < len(list) {
				told = append(told, list[turn])
			}
		}
	}
	if len(told) == 0 {
		told = near
	}
	return told[:min(len(told), maxInviterAddrs)]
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
