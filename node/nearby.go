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
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/p2p/wire"
)

// Waits of asking the nodes nearby.
const (
	nearbyLasts  = 3 * time.Second // for which an answer is good
	nearbyAnswer = 5 * time.Second // for all of them to answer
)

// nearby is what was found last.
type nearby struct {
	asking chan struct{} // one place: held while neighbours are asked, and guards the rest
	at     time.Time
	list   []chat.Nearby
}

// Nearby returns the rooms that nodes on the same network offer and this node is
// not in, by name.
func (n *Node) Nearby(ctx context.Context) ([]chat.Nearby, error) {
	select {
	case n.nearby.asking <- struct{}{}:
		defer func() { <-n.nearby.asking }()
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	if time.Since(n.nearby.at) < nearbyLasts {
		return slices.Clone(n.nearby.list), nil
	}
	ctx, cancel := context.WithTimeout(ctx, nearbyAnswer)
	defer cancel()
	var list []chat.Nearby
	for d, reply := range n.host.Net.Nearby(ctx) {
		for _, o := range reply.Offers {
			if r := n.rooms.Room(o.Room); r != nil && r.View().Meta.State == string(chat.Joined) {
				continue
			}
			l, err := invite.Parse(o.Invite, time.Now())
			if err != nil || l.Room != o.Room || len(list) == chat.MaxNearby {
				continue
			}
			list = append(list, chat.Nearby{Room: naming.OfRoom(o.Name, o.Room), RoomID: o.Room.String(), By: naming.Shown(reply.By, ""), Invite: l.String(), Node: n.rooms.NameOf(d)})
		}
	}
	slices.SortFunc(list, func(a, b chat.Nearby) int {
		return cmp.Or(cmp.Compare(a.Room, b.Room), cmp.Compare(a.RoomID, b.RoomID), cmp.Compare(a.By, b.By))
	})
	n.nearby.at, n.nearby.list = time.Now(), list
	return slices.Clone(list), nil
}

// ServeNearby answers a device on the same network. It is told who offers a room, and nothing
// where none is offered.
func (n handler) ServeNearby(_ context.Context, d ordering.DeviceKey) (reply wire.NearbyReply) {
	for _, r := range n.rooms.All() {
		v := r.View()
		if !v.Room.Settings.Nearby || !v.Room.MayInvite() || !v.Self || v.Meta.State != string(chat.Joined) || v.Member[d] || v.Expelled(d) || len(reply.Offers) == wire.MaxOffers {
			continue
		}
		l, err := n.offers.To(d, invite.Link{Room: r.ID, Name: v.Meta.Name, Peers: invites.Of(r).Inviters()[:1]}) // this node alone knows of the offer
		if err != nil {
			r.Log.Debug("not offered nearby", "err", err)
			continue
		}
		reply.By = n.people.Chosen()
		reply.Offers = append(reply.Offers, wire.Offer{Room: r.ID, Name: v.Meta.Name, Invite: l.String()})
	}
	return reply
}

// honour returns the request of a device with an offer as one by an invite of the room, which this
// node signs for it. Others can then check it. Any other request stays as it is.
func (n *Node) honour(ctx context.Context, r *replica.Room, req wire.JoinRequest) (wire.JoinRequest, error) {
	if !n.offers.Holds(req.Origin.Device, r.ID, req.Invite) {
		return req, nil
	}
	i, secret, err := invites.Of(r).OpenInvite(ctx, chat.InviteOptions{Expires: chat.InviteLife}, nil)
	req.Invite = i.Key
	copy(req.Proof[:], ed25519.Sign(invite.Link{Secret: secret}.Key(), replica.JoinProof(req, n.host.Device)))
	return req, err
}
