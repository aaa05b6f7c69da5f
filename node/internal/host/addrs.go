package host

import (
	"slices"
	"strings"
	"time"

	"tertulia/node/invite"
	"tertulia/p2p"
)

// What an invite names, so that it stays short enough for a chat or a code.
const (
	MaxInviters     = 3
	maxInviterAddrs = 4 // of each
)

// WorthTelling returns addresses as an invite has them: without the peer's id, at most
// maxInviterAddrs, of each reach one before there is a second of any, and those of the
// loopback interface only where there are no others. The first of addrs is always among them.
func WorthTelling(addrs []string) []string {
	var first, again []string // a second way to one host is worth less than a way to another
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

// AddrsOf returns the full multiaddrs that an invite names; none if it cannot be
// read.
func AddrsOf(link string) []string {
	l, _ := invite.Parse(link, time.Time{}) // an expired one still names addresses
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
	return addr[:max(0, strings.LastIndex(addr, "/p2p/"))] // an address by way of another node names that one before
}
