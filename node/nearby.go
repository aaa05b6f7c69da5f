package node

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"slices"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/invites"
	"tertulia/node/internal/naming"
	"tertulia/node/internal/replica"
	"tertulia/node/internal/roomview"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/p2p/wire"
)

// Timing of room discovery on the local network.
const (
	nearbyCacheTTL = 3 * time.Second // lifetime of the cached result
	nearbyTimeout  = 5 * time.Second // timeout for all neighbours' replies
)

// nearby caches the rooms last discovered on the local network.
type nearby struct {
	asking chan struct{} // a lock (buffer of one), held during a query; guards the fields below
	at     time.Time
	list   []chat.Nearby
}

// Nearby returns the rooms offered on the local network that this node has not joined, sorted by name.
func (n *Node) Nearby(ctx context.Context) ([]chat.Nearby, error) {
	select {
	case n.nearby.asking <- struct{}{}:
		defer func() { <-n.nearby.asking }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	if n.host.Since(n.nearby.at) < nearbyCacheTTL {
		return slices.Clone(n.nearby.list), nil
	}
	ctx, cancel := context.WithTimeout(ctx, nearbyTimeout)
	defer cancel()
	var list []chat.Nearby
	for d, reply := range n.host.Net.Nearby(ctx) {
		for _, o := range reply.Offers {
			if r := n.rooms.Room(o.Room); r != nil && r.View().Meta.State == string(chat.Joined) {
				continue
			}
			l, err := invite.Parse(o.Invite, n.host.Now())
			if err != nil || l.Room != o.Room || len(list) == chat.MaxNearby {
				continue
			}
			list = append(list, chat.Nearby{
				Room:   naming.OfRoom(o.Name, o.Room),
				RoomID: o.Room.String(),
				By:     naming.Shown(reply.By, ""),
				Invite: l.String(),
				Node:   n.rooms.NameOf(d),
			})
		}
	}
	slices.SortFunc(list, func(a, b chat.Nearby) int {
		return cmp.Or(cmp.Compare(a.Room, b.Room), cmp.Compare(a.RoomID, b.RoomID), cmp.Compare(a.By, b.By))
	})
	n.nearby.at, n.nearby.list = n.host.Now(), list
	return slices.Clone(list), nil
}

// ServeNearby returns the rooms that this node offers to a device on the local network. The reply includes
// the user's name only if it offers a room.
func (n handler) ServeNearby(ctx context.Context, d ordering.DeviceKey) (reply wire.NearbyReply) {
	for _, r := range n.rooms.All() {
		v := r.View()
		if !isOfferedNearby(v, d) || len(reply.Offers) == wire.MaxOffers || !n.visibility.Allows(ctx, v) {
			continue
		}
		onlySelf := invites.Of(r).Inviters()[:1] // no other node can redeem the offer
		l, err := n.offers.To(d, invite.Link{Room: r.ID, Name: v.Meta.Name, Peers: onlySelf})
		if err != nil {
			r.Log.Debug("not offered nearby", "err", err)
			continue
		}
		reply.By = n.people.Chosen()
		reply.Offers = append(reply.Offers, wire.Offer{Room: r.ID, Name: v.Meta.Name, Invite: l.String()})
	}
	return reply
}

// isOfferedNearby reports whether this node may offer the room of v to the device d on the local network.
func isOfferedNearby(v *roomview.View, d ordering.DeviceKey) bool {
	if !v.Room.Settings.Nearby || !v.Room.MayInvite() {
		return false
	}
	joined := v.Self && v.Meta.State == string(chat.Joined)
	return joined && !v.Member[d] && !v.Expelled(d)
}

// withdrawOffers ends the offers of a room that is no longer visible. Under RuleAsk the offers are kept, because newcomers who
// await approval still need them.
func (n *Node) withdrawOffers(r *replica.Room) {
	if !slices.Contains(r.View().Room.Rules, chat.RuleAsk) {
		n.offers.Withdraw(r.ID)
	}
}

// redeemOffer converts a join request based on one of this node's nearby offers into a request signed with a
// regular invite, which other members can verify. Other requests are returned unchanged.
func (n *Node) redeemOffer(ctx context.Context, r *replica.Room, req wire.JoinRequest) (wire.JoinRequest, error) {
	if !n.offers.Holds(req.Origin.Device, r.ID, req.Invite) {
		return req, nil
	}
	i, secret, err := invites.Of(r).OpenInvite(ctx, chat.InviteOptions{Expires: chat.InviteLife}, nil)
	req.Invite = i.Key
	copy(req.Proof[:], ed25519.Sign(invite.Link{Secret: secret}.Key(), replica.JoinProof(req, n.host.Device)))
	return req, err
}
