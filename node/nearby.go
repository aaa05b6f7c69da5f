package node

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"slices"
	"sync"
	"time"

	"tertulia/chat"
	"tertulia/node/invite"
	"tertulia/ordering"
	"tertulia/p2p/wire"
)

// Rooms nearby: a room may be offered to whoever is on the same network. The offer
// is an invite for that device alone, which this node keeps in memory and honours
// itself, so asking writes nothing into the room.

// Limits of offers.
const (
	maxOffers    = 256       // invites kept
	offerLasts   = time.Hour // and how long
	offerUses    = 4         // admissions by one, as a lost answer needs another try
	nearbyLasts  = 3 * time.Second
	nearbyAnswer = 5 * time.Second // for all nodes nearby to answer
)

// offer is an invite that was handed to a device nearby.
type offer struct {
	to    ordering.DeviceKey
	link  invite.Link
	until time.Time
	uses  int // that are left
}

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
	for d, reply := range n.net.Nearby(ctx) {
		for _, o := range reply.Offers {
			if r := n.room(o.Room); r != nil && r.view.Load().meta.State == string(chat.Joined) {
				continue
			}
			l, err := invite.Parse(o.Invite, time.Now())
			if err != nil || l.Room != o.Room || len(list) == chat.MaxNearby {
				continue
			}
			list = append(list, chat.Nearby{Room: roomName(o.Name, o.Room), RoomID: o.Room.String(), By: shownName(reply.By, ""), Invite: l.String(), Node: n.nameOf(d)})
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
	for _, r := range n.all() {
		v := r.view.Load()
		if !v.room.Settings.Nearby || !v.room.MayInvite() || !v.self || v.meta.State != string(chat.Joined) || v.member[d] || v.expelled(d) || len(reply.Offers) == wire.MaxOffers {
			continue
		}
		l, err := n.offers.to(d, invite.Link{Room: r.id, Name: v.meta.Name, Peers: n.inviters(v)[:1]}) // this node alone knows of the offer
		if err != nil {
			r.log.Debug("not offered nearby", "err", err)
			continue
		}
		reply.By = n.chosen()
		reply.Offers = append(reply.Offers, wire.Offer{Room: r.id, Name: v.meta.Name, Invite: l.String()})
	}
	return reply
}

// offers are the invites that were handed to devices nearby.
type offers struct {
	mu   sync.Mutex
	made map[ordering.InviteKey]offer
}

// to completes the link of an invite for a device, or finds the one it has.
func (f *offers) to(d ordering.DeviceKey, l invite.Link) (invite.Link, error) {
	now := time.Now()
	f.mu.Lock()
	defer f.mu.Unlock()
	for key, o := range f.made {
		switch {
		case !now.Before(o.until) || o.uses <= 0:
			delete(f.made, key)
		case o.to == d && o.link.Room == l.Room && o.until.Sub(now) > offerLasts/2:
			return o.link, nil
		}
	}
	if len(f.made) >= maxOffers {
		return l, chat.Errorf(chat.CodeBusy, "This node has made %d offers already.", maxOffers).WithHint("They end within an hour.")
	}
	rand.Read(l.Secret[:])
	l.Expires = time.UnixMilli(now.Add(offerLasts).UnixMilli())
	f.made[l.PublicKey()] = offer{to: d, link: l, until: l.Expires, uses: offerUses}
	return l, nil
}

// honour returns the request of a device with an offer as one by an invite of the room, which this
// node signs for it. Others can then check it. Any other request stays as it is.
func (n *Node) honour(ctx context.Context, r *room, req wire.JoinRequest) (wire.JoinRequest, error) {
	if !n.offers.holds(req.Origin.Device, r.id, req.Invite) {
		return req, nil
	}
	i, secret, err := r.openInvite(ctx, chat.InviteOptions{Expires: chat.InviteLife}, nil)
	req.Invite = i.Key
	copy(req.Proof[:], ed25519.Sign(invite.Link{Secret: secret}.Key(), joinProof(req, n.id.origin.Device)))
	return req, err
}

// holds reports whether a key is that of an offer to a device.
func (f *offers) holds(d ordering.DeviceKey, room ordering.RoomID, key ordering.InviteKey) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	o, ok := f.made[key]
	return ok && o.to == d && o.link.Room == room && o.uses > 0 && time.Now().Before(o.until)
}

// spend counts a use of an offer, if the key is that of one.
func (f *offers) spend(key ordering.InviteKey) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if o, ok := f.made[key]; ok {
		o.uses--
		f.made[key] = o
	}
}
