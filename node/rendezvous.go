package node

import (
	"context"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/internal/async/backoff"
	"tertulia/node/internal/host"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/ordering"
)

// This file finds members through the DHT that the nodes form among themselves.

// Intervals and timeout of peer discovery through the DHT.
const (
	seekOften          = 30 * time.Second // the first pause between searches for a room without a connected member
	seekRarely         = 5 * time.Minute  // between checks while every room has a connected member
	reannounceInterval = 30 * time.Minute // between announcements of a room, and the longest pause between searches
	seekTimeout        = 20 * time.Second
)

// roomSearch is the schedule of the searches for the members of one room.
type roomSearch struct {
	next  time.Time
	pause time.Duration
}

// rendezvous is the state of [Node.discoverPeers].
type rendezvous struct {
	host          *host.Host
	offered       map[ordering.RoomID]time.Time // when each room was last announced
	searches      map[ordering.RoomID]roomSearch
	newestSession uint64
}

// discoverPeers periodically announces in the DHT the rooms with absent members. While a room has no connected member, it
// also looks up members there, and checks more often.
func (n *Node) discoverPeers(ctx context.Context) error {
	if n.cfg.NoDHT {
		return nil
	}
	z := rendezvous{host: n.host, offered: map[ordering.RoomID]time.Time{}, searches: map[ordering.RoomID]roomSearch{}}
	for wait := seekOften; ; {
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(wait):
		}
		wait = seekRarely
		z.restartForNewPeers()
		for _, r := range n.rooms.All() {
			v := r.View()
			switch {
			case !z.isNeededBy(v):
			case len(v.Connected) == 0:
				wait = seekOften
				z.searchIfDue(ctx, r)
			case !isComplete(v) && time.Since(z.offered[r.ID]) >= reannounceInterval:
				z.announce(ctx, r)
			}
		}
	}
}

// isNeededBy reports whether v is a group in which this device can meet other members.
func (z *rendezvous) isNeededBy(v *roomview.View) bool {
	if v.Meta.State != string(chat.Joined) || v.Private() {
		return false
	}
	return len(v.Members) >= 2 || len(z.host.Net.Peers()) > 0
}

// restartForNewPeers makes all searches due if a peer has connected since the last call. That peer may know more.
func (z *rendezvous) restartForNewPeers() {
	for _, peer := range z.host.Connections.Where(func(p host.Peer) bool { return p.Session > z.newestSession }) {
		z.newestSession = max(z.newestSession, peer.Session)
		clear(z.searches)
	}
}

// searchIfDue looks up the members of a room, and announces this device. The searches back off, because a member who returns
// makes a search of its own, which finds the announcement.
func (z *rendezvous) searchIfDue(ctx context.Context, r *replica.Room) {
	search := z.searches[r.ID]
	if time.Now().Before(search.next) {
		return
	}
	pause := max(seekOften, backoff.Double(search.pause, reannounceInterval))
	z.searches[r.ID] = roomSearch{next: time.Now().Add(pause), pause: pause}
	lookup, cancel := context.WithTimeout(ctx, seekTimeout)
	defer cancel()
	if _, err := z.host.Net.FindPeers(lookup, r.ID); err != nil {
		r.Log.Debug("rendezvous finds nobody", "err", err)
	}
	z.announce(ctx, r)
}

func (z *rendezvous) announce(ctx context.Context, r *replica.Room) {
	ctx, cancel := context.WithTimeout(ctx, seekTimeout)
	defer cancel()
	if err := z.host.Net.Provide(ctx, r.ID); err != nil {
		r.Log.Debug("rendezvous not offered", "err", err)
		return
	}
	z.offered[r.ID] = time.Now()
}

// isComplete reports whether all other members of a room are online, so that none of them searches the DHT. In a large
// room, most of them are connected only with peers of this node.
func isComplete(v *roomview.View) bool {
	for d := range v.Member {
		isOnline := v.Heard[d] || slices.Contains(v.Connected, d)
		if d != v.Origin.Device && !isOnline {
			return false
		}
	}
	return true
}
