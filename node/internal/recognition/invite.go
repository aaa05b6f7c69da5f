package recognition

import (
	"context"
	"crypto/hmac"

	"tertulia/node/internal/invites"
	"tertulia/node/internal/replica"
	"tertulia/ordering"
	"tertulia/p2p/wire"
)

// ServeInvite answers a [replica.InviteCall]. The reply is empty unless the peer has a valid invite to one of this node's groups.
func (rc Recognizer) ServeInvite(ctx context.Context, peer ordering.DeviceKey, req wire.MailRequest) wire.MailReply {
	for _, r := range rc.candidates(peer) {
		if v := r.View(); v.Private() || v.Expelled(peer) { // only an administrator readmits a removed device
			continue
		}
		valid, _, _ := invites.Of(r).Invites(ctx) // none if the room has stopped
		for _, i := range valid {
			if want, proof := replica.InviteProofs(i.Key, peer, rc.Host.Device); hmac.Equal(req.Data, want) {
				return wire.MailReply{Data: proof}
			}
		}
	}
	return wire.MailReply{}
}
