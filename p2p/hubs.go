package p2p

import (
	"slices"
	"time"

	"tertulia/ordering"
)

// The members of a large room meet at its hubs. While all hubs are off, two Distant members would never meet, so a node
// then dials all members, as a hub does.

// hubWait is how long a node tries to reach a hub before it dials all members. It covers a start, and a brief outage.
const hubWait = 10 * time.Second

// LargeRoom is a room in which this node is not a hub, and has Distant members.
type LargeRoom struct {
	Hubs    []ordering.DeviceKey // the members that stay connected with all others
	Members []ordering.DeviceKey
}

// LargeRooms replaces the rooms whose Distant members are dialled while none of their hubs is connected. It ignores
// devices that Members has not listed. The caller must not change rooms afterwards.
func (k *connManager) LargeRooms(rooms []LargeRoom) {
	k.peers.mu.Lock()
	defer k.peers.mu.Unlock()
	k.peers.largeRooms = rooms
	k.peers.checkHubs.Wake()
}

// watchHubs starts and stops the dialling of Distant members until Run ends.
func (k *connManager) watchHubs() {
	var waited <-chan time.Time // nil unless some member waits to be dialled
	for {
		isDue := false
		select {
		case <-k.ctx.Done():
			return
		case <-k.peers.checkHubs:
		case <-waited:
			isDue = true
		}
		switch isWaiting := k.updateFallbacks(isDue); {
		case !isWaiting:
			waited = nil
		case waited == nil:
			waited = time.After(hubWait)
		}
	}
}

// updateFallbacks stops dialling the Distant members whose rooms have a hub again. If isDue is set, it starts dialling
// the members of the rooms without a hub. Otherwise it reports whether any of those members is not dialled yet.
func (k *connManager) updateFallbacks(isDue bool) (isWaiting bool) {
	k.peers.mu.Lock()
	defer k.peers.mu.Unlock()
	withoutHub := k.peers.membersWithoutHub()
	for d, l := range k.peers.links {
		needed := l.member && withoutHub[d]
		switch {
		case needed == l.fallback:
		case !needed:
			l.fallback = false
			if !l.wanted() {
				l.retry.Wake()
				k.spawn(func() { k.closeIfDistant(l) })
			}
		case isDue:
			l.fallback = true
			k.start(l)
		default:
			isWaiting = true
		}
	}
	return isWaiting
}

// membersWithoutHub returns the members of the large rooms in which no hub is connected. The caller must hold p.mu.
func (p *peers) membersWithoutHub() map[ordering.DeviceKey]bool {
	// A suspected hub still counts. It may be overloaded, and then more dials would add to the load.
	isConnected := func(d ordering.DeviceKey) bool { return p.links[d].session() != nil }
	members := map[ordering.DeviceKey]bool{}
	for _, room := range p.largeRooms {
		if slices.ContainsFunc(room.Hubs, isConnected) {
			continue
		}
		for _, d := range room.Members {
			members[d] = true
		}
	}
	return members
}
