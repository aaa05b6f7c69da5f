package gateway

import (
	"net/netip"
	"sync"
)

// Limits of open channels. A page has one channel, plus one per file transfer. Each limit leaves part of the next
// one free, so that no address, room or mailbox link can lock out the others. The same limits apply separately to
// the requests in which pages send, so that the open pages of a full room can still write.
const (
	maxAddressChannels = 768  // of one room, from one IPv4 address or IPv6 network; fits a hall behind one router
	MaxRoomChannels    = 1024 // of one room, to all its members together
	maxLinkChannels    = 2048 // of all rooms that were added with one mailbox link
	maxChannels        = 8192 // of the whole mailbox
)

// A limit is the body of a response with status 503. The page turns it into a sentence.
type limit string

const (
	addressLimit limit = "address"
	roomLimit    limit = "room"
	linkLimit    limit = "link"
	mailboxLimit limit = "mailbox"
)

// A share is one counter of concurrent requests, and its maximum.
type share struct {
	limit   limit
	of      string // the room or the link
	address netip.Prefix
	max     int
}

// sharesOf returns the counters for a request to a room, narrowest first. An invalid address has no limit of its own.
func sharesOf(to Route, from netip.Prefix) []share {
	all := []share{
		{addressLimit, to.Room, from, maxAddressChannels},
		{limit: roomLimit, of: to.Room, max: MaxRoomChannels},
		{limit: linkLimit, of: to.Link, max: maxLinkChannels},
		{limit: mailboxLimit, max: maxChannels},
	}
	if !from.IsValid() {
		return all[1:]
	}
	return all
}

// doorShares returns the counters for a door channel through a tunnel. Door channels use up nothing of the tunnel's
// room and link: each member counts as a room, within a second allowance of the link.
func doorShares(via Route, from netip.Prefix) []share {
	return sharesOf(Route{Room: "door/" + via.Key, Link: "door/" + via.Link}, from)
}

// networkOf returns the IPv4 address or the IPv6 network of a remote address. A device can choose any IPv6 address
// within its /64.
func networkOf(remote string) netip.Prefix {
	at, _ := netip.ParseAddrPort(remote) // an invalid address gives an invalid prefix
	ip := at.Addr().Unmap()
	network, _ := ip.Prefix(min(ip.BitLen(), 64))
	return network
}

// usage counts concurrent requests. The zero value is ready to use.
type usage struct {
	mu   sync.Mutex
	used map[share]int
}

// acquire counts a request in all shares and returns "", or returns the first limit that is reached.
func (u *usage) acquire(shares []share) limit {
	u.mu.Lock()
	defer u.mu.Unlock()
	for _, s := range shares {
		if u.used[s] >= s.max {
			return s.limit
		}
	}
	if u.used == nil {
		u.used = make(map[share]int)
	}
	for _, s := range shares {
		u.used[s]++
	}
	return ""
}

func (u *usage) release(shares []share) {
	u.mu.Lock()
	defer u.mu.Unlock()
	for _, s := range shares {
		u.used[s]--
		if u.used[s] == 0 {
			delete(u.used, s)
		}
	}
}
