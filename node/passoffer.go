package node

import (
	"context"
	"slices"

	"tertulia/node/internal/host"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/p2p/wire"
)

// offerAt identifies the offer of a successor at one device.
type offerAt struct {
	successor ordering.RoomID
	device    ordering.DeviceKey
}

// passOfferOn sends the offer of successor to the connected devices that it leaves behind, and to those that have yet to
// follow it. informed has the connection on which each was last sent the offer.
func (n *Node) passOfferOn(old, successor *replica.Room, informed map[offerAt]uint64) {
	v := successor.View()
	offer := old.View().OfferOf(successor.ID, v.Creator())
	if offer == nil {
		return
	}
	for d, peer := range n.host.Connections.Where(func(host.Peer) bool { return true }) {
		_, hasFollowed := v.Chains[d]
		isAwaited := v.Member[d] && !hasFollowed
		isLeftBehind := !v.Member[d] && slices.Contains(offer.Without, d)
		at := offerAt{successor.ID, d}
		if informed[at] == peer.Session || !isAwaited && !isLeftBehind {
			continue
		}
		informed[at] = peer.Session
		n.host.Go(func(ctx context.Context) {
			if _, err := n.host.Net.Mail(ctx, d, replica.OfferRequest(old.ID, offer)); err != nil {
				old.Log.Debug("could not pass the offer on", "peer", n.rooms.NameOf(d), "err", err)
			}
		})
	}
}

// serveOffer answers a [replica.OfferCall]. The reply is always the same.
func (n *Node) serveOffer(ctx context.Context, d ordering.DeviceKey, req wire.MailRequest) wire.MailReply {
	r := n.rooms.Room(req.Room)
	if r == nil || n.host.Mailbox {
		return wire.MailReply{}
	}
	v := r.View()
	isOpenGroup := !v.Private() && !v.IsLeft()
	isFromMember := v.Member[d] && !v.HasLeftBehind(d)
	if !isOpenGroup || !isFromMember {
		return wire.MailReply{}
	}
	if err := r.TakePassedOffer(ctx, req.Data); err != nil && ctx.Err() == nil {
		r.Log.Warn("could not store an offer to continue the room", "err", err)
	}
	return wire.MailReply{}
}
